import type { ReactNode } from 'react';
import type { Frame } from '../../model/frame.ts';
import { briefProcessName } from '../../model/names.ts';
import { formatDuration, formatTimeToMs } from '../../model/time.ts';
import { totalDurationOf } from '../../model/waterfall.ts';
import type { LagRow, LagWaterfall, TimeInterval, WriteLatencyWaterfall } from '../../model/waterfall.ts';
import { lagSampleOfRef } from '../base/refs.ts';
import { usePage, useUi } from '../state/context.ts';
import { showTool } from '../state/tools.ts';
import { say } from '../strings/index.ts';
import { Button } from '../widgets/controls.tsx';
import { ClusterViewSwitchInTitle } from '../widgets/cluster-view-switch.tsx';
import { DeselectButton } from '../widgets/deselect-button.tsx';
import { lagRowName, lagRowReason, lagSentence } from './lag-text.ts';
import {
  waterfallRowName,
  waterfallRowReason,
  latencySentence,
  waitTotalsOf,
  waterfallStrings,
} from './write-text.ts';
import './waterfall.css';

/** The inspector panel that breaks down the selected write's latency, or the selected lag, into a waterfall of steps and causes. */
export function WaterfallPanel() {
  const { waterfall, frame, isLag } = useUi((state) => ({
    waterfall: state.waterfall,
    frame: state.shown,
    isLag: lagSampleOfRef(state.selection) !== null,
  }));
  if (waterfall === null || frame === null)
    return <p className="p-[14px] text-xs text-ink-3">{say.inspector.waiting}</p>;
  if (waterfall === 'missing')
    return <Panel sentence={(isLag ? waterfallStrings().lag : waterfallStrings()).missing} />;
  return 'request' in waterfall ? (
    <OfWrite write={waterfall} frame={frame} />
  ) : (
    <OfLag lag={waterfall} frame={frame} />
  );
}

function OfWrite({ write, frame }: { write: WriteLatencyWaterfall; frame: Frame }) {
  const { controller } = usePage();
  const words = waterfallStrings();
  const hasStartTs = write.rows.some(({ phase }) => phase !== null && phase !== 'start-ts');
  const followWrite = async () => {
    await controller.followTxnOf({ request: write.request, until: write.to });
    showTool(controller, null);
  };
  return (
    <Panel sentence={latencySentence(write, frame)}>
      <ol aria-label={words.table}>
        {write.rows.map((row) => (
          <Row
            key={waterfallRowName(row)}
            bars={row.bars}
            whole={{ from: write.at, to: write.to }}
            reason={waterfallRowReason(row, write, frame)}
          >
            <b data-failed={row.error !== null || undefined}>{waterfallRowName(row)}</b>
            {row.count > 1 && <b> ×{row.count}</b>}
            {row.stores.length > 0 && ` · ${row.stores.map(briefProcessName).join(', ')}`}
          </Row>
        ))}
      </ol>
      <footer>
        {waitTotalsOf(write).map(({ is, us }) => (
          <Total key={is} is={is} name={words.waits[is].name} us={us} />
        ))}
        <small>{words.began(write.request, formatTimeToMs(write.at))}</small>
        {hasStartTs && (
          <Button className="min-h-[24px]" onClick={() => void followWrite()}>
            {words.follow}
          </Button>
        )}
      </footer>
    </Panel>
  );
}

function OfLag({ lag, frame }: { lag: LagWaterfall; frame: Frame }) {
  const words = waterfallStrings();
  const lagRange = { from: lag.at - lag.us, to: lag.at };
  return (
    <Panel sentence={lagSentence(lag, frame)}>
      <ol aria-label={words.table}>
        {lag.rows.map((row) => (
          <Row
            key={row.cause?.says.join() ?? ''}
            bars={row.bars.map((bar) => ({ ...bar, is: kindOf(row) }))}
            whole={lagRange}
            reason={lagRowReason(row, lag, frame)}
          >
            <b data-failed={row.isFailure || undefined}>{lagRowName(row, frame)}</b>
          </Row>
        ))}
      </ol>
      <footer>
        {[...new Set(lag.rows.map(kindOf))].map((is) => (
          <Total
            key={is}
            is={is}
            name={words.lag.kinds[is]}
            us={totalDurationOf(lag.rows.flatMap((row) => (kindOf(row) === is ? row.bars : [])))}
          />
        ))}
        {lagRange.from >= 0 && <small>{words.lag.began(formatTimeToMs(lagRange.from))}</small>}
      </footer>
    </Panel>
  );
}

function kindOf({ cause, isFailure }: LagRow): 'usual' | 'failure' | 'step' {
  if (cause === null) return 'usual';
  return isFailure ? 'failure' : 'step';
}

function Panel({ sentence, children }: { sentence: string; children?: ReactNode }) {
  return (
    <div className="waterfall" data-view="inspector">
      <header>
        <ClusterViewSwitchInTitle />
        <h3>{sentence}</h3>
        <DeselectButton />
      </header>
      {children}
    </div>
  );
}

interface RowProps {
  readonly bars: readonly (TimeInterval & { readonly is: string })[];
  /** The time range that the full width of the row's track represents. */
  readonly whole: TimeInterval;
  readonly reason: string;
  /** The row's label. */
  readonly children: ReactNode;
}

function Row({ bars, whole, reason, children }: RowProps) {
  const { controller } = usePage();
  const now = useUi((state) => state.shownAt);
  const percentOf = (us: number) => `${(100 * us) / (whole.to - whole.from)}%`;
  // Clamp the seek target to 0, since a changefeed's start ts can lie before the run began.
  const at = Math.max(0, bars[0]?.from ?? whole.to);
  return (
    <li>
      <button
        type="button"
        title={waterfallStrings().seek(formatTimeToMs(at))}
        onClick={() => void controller.seek(at)}
      >
        <span>{children}</span>
        <span className="num text-ink text-right whitespace-nowrap">
          {formatDuration(totalDurationOf(bars))}
        </span>
        <span className="waterfall-track" aria-hidden="true">
          {bars.map(({ is, from, to }) => (
            <i
              className="absolute inset-y-0 min-w-0.5"
              key={from}
              data-wait={is}
              style={{ left: percentOf(from - whole.from), width: percentOf(to - from) }}
            />
          ))}
          {whole.from <= now && now < whole.to && (
            <i
              className="absolute inset-y-0 min-w-0.5"
              data-playhead=""
              style={{ left: percentOf(now - whole.from) }}
            />
          )}
        </span>
        <span className="waterfall-reason">{reason}</span>
      </button>
    </li>
  );
}

/** A legend entry: a colour, the kind of wait that it represents, and that kind's total time. */
function Total({ is, name, us }: { is: string; name: string; us: number }) {
  return (
    <span>
      <i data-wait={is} /> {name} <b className="num">{formatDuration(us)}</b>
    </span>
  );
}
