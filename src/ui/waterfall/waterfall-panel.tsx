import { X } from 'lucide-react';
import type { Frame } from '../../model/frame.ts';
import { withStageNames } from '../../model/log.ts';
import { formatDuration, formatMoment } from '../../model/time.ts';
import { durationOf } from '../../model/waterfall.ts';
import type { Waterfall, WaterfallRow } from '../../model/waterfall.ts';
import { usePage, useUi } from '../state/context.ts';
import { showTool } from '../state/tools.ts';
import { say } from '../strings/index.ts';
import { rowName, rowReason, sentenceOf, totalsOf, wordsNow } from './words.ts';
import './waterfall.css';

/** Why the selected write took as long as it did. */
export function WaterfallPanel() {
  const { controller } = usePage();
  const { write, frame } = useUi((state) => ({ write: state.waterfall, frame: state.shown }));
  const words = wordsNow();
  if (write === null || frame === null)
    return <p className="p-[14px] text-xs text-ink-3">{say.inspector.waiting}</p>;
  return (
    <div className="waterfall" data-view="inspector">
      <header>
        <h3>{write === 'missing' ? words.missing : sentenceOf(write, frame)}</h3>
        <button
          type="button"
          className="btn btn-ghost min-h-[24px] px-1"
          aria-label={say.inspector.close}
          title={say.inspector.close}
          onClick={() => controller.select(null)}
        >
          <X size={14} />
        </button>
      </header>
      {write !== 'missing' && (
        <>
          <ol aria-label={words.table}>
            {write.rows.map((row) => (
              <Row key={rowName(row)} row={row} write={write} frame={frame} />
            ))}
          </ol>
          <Totals write={write} />
        </>
      )}
    </div>
  );
}

function Row({ row, write, frame }: { row: WaterfallRow; write: Waterfall; frame: Frame }) {
  const { controller } = usePage();
  const now = useUi((state) => state.shownAt);
  const { bars, count, stores, error } = row;
  const share = (us: number) => `${(100 * us) / (write.to - write.at)}%`;
  const at = bars[0]?.from ?? write.to;
  return (
    <li>
      <button
        type="button"
        title={wordsNow().seek(formatMoment(at))}
        onClick={() => void controller.seek(at)}
      >
        <span className="waterfall-step">
          <b data-failed={error !== null || undefined}>{rowName(row)}</b>
          {count > 1 && <b> ×{count}</b>}
          {stores.length > 0 && ` · ${withStageNames(stores.join(', '))}`}
        </span>
        <span className="waterfall-time num">{formatDuration(durationOf(bars))}</span>
        <span className="waterfall-track" aria-hidden="true">
          {bars.map(({ is, from, to }) => (
            <i key={from} data-wait={is} style={{ left: share(from - write.at), width: share(to - from) }} />
          ))}
          {write.at <= now && now < write.to && (
            <i data-playhead="" style={{ left: share(now - write.at) }} />
          )}
        </span>
        <span className="waterfall-reason">{rowReason(row, write, frame)}</span>
      </button>
    </li>
  );
}

/** The key to the colours, with the time of each. */
function Totals({ write }: { write: Waterfall }) {
  const { controller } = usePage();
  const words = wordsNow();
  const hasStartTs = write.rows.some(({ phase }) => phase !== null && phase !== 'start-ts');
  const follow = async () => {
    await controller.followTxnOf({ request: write.request, until: write.to });
    showTool(controller, null);
  };
  return (
    <footer>
      {totalsOf(write).map(({ is, us }) => (
        <span key={is}>
          <i data-wait={is} /> {words.waits[is].name} <b className="num">{formatDuration(us)}</b>
        </span>
      ))}
      <small>{words.began(write.request, formatMoment(write.at))}</small>
      {hasStartTs && (
        <button type="button" className="btn min-h-[24px]" onClick={() => void follow()}>
          {words.follow}
        </button>
      )}
    </footer>
  );
}
