import { nameOfSpan } from '../../../model/catalogue.ts';
import type { CaptureRow, CaptureSpanRow, Frame } from '../../../model/frame.ts';
import { age, count } from '../../strings/format.ts';
import { refTo } from '../../base/refs.ts';
import { describe } from '../../state/describe.ts';
import type { Rect } from '../../base/geometry.ts';
import { known, tsMs } from '../../subjects/layout-tide.ts';
import { useUi } from '../../state/context.ts';
import { say } from '../../strings/index.ts';
import { Card, Health } from './card.tsx';
import { Zone } from './zone.tsx';

export function CaptureCard({
  frame,
  row,
  box,
  nowMs,
}: {
  frame: Frame;
  row: CaptureRow;
  box: Rect;
  nowMs: number;
}) {
  const perColumn = Math.max(1, Math.floor((box.h - 34) / 20));
  const columns = box.w > 350 && row.spans.length > perColumn ? 2 : 1;
  // What does not fit is counted in the place of the last line.
  const places = perColumn * columns;
  const shown = row.spans.slice(0, row.spans.length > places ? places - 1 : places);
  return (
    <Card
      box={box}
      refName={refTo.capture(row.process)}
      name={describe(frame, refTo.capture(row.process))?.name ?? row.process}
      down={row.health === 'down'}
      paused={row.health === 'paused'}
    >
      <div className="flex w-full items-baseline gap-2">
        <span className="text-xs font-semibold whitespace-nowrap">{row.process}</span>
        {row.owner && (
          <span className="rounded-full border border-ink px-[6px] text-2xs leading-[14px] font-medium">
            {say.lane.owner}
          </span>
        )}
        <Health health={row.health} />
        <Zone frame={frame} zone={row.az} />
        <span className="ml-auto flex items-baseline gap-3 overflow-hidden text-2xs whitespace-nowrap text-ink-3">
          <span>
            {say.lane.sorter} <Queue length={row.sorterDepth} colour="var(--s-1)" />{' '}
            <span className="num text-ink-2">{count(row.sorterDepth)}</span>
          </span>
          <span>
            {say.lane.sink} <Queue length={row.sinkInFlight} colour="var(--s-2)" />{' '}
            <span className="num text-ink-2">{count(row.sinkInFlight)}</span>
          </span>
        </span>
      </div>
      <div
        className={`mt-[5px] grid w-full min-h-0 gap-x-4 ${columns === 2 ? 'grid-cols-2' : 'grid-cols-1'}`}
      >
        {shown.map((span) => (
          <SpanLine
            key={`${span.changefeed}/${span.span}`}
            span={span}
            nowMs={nowMs}
            compact={columns === 2 || box.w < 340}
          />
        ))}
        {shown.length < row.spans.length && (
          <div className="h-[20px] text-2xs leading-[20px] text-ink-3">
            {say.lane.more(row.spans.length - shown.length)}
          </div>
        )}
      </div>
      {row.spans.length === 0 && (
        <div className="text-2xs text-ink-3">
          {row.capture === '' ? say.lane.unregistered : say.lane.noSpans}
        </div>
      )}
    </Card>
  );
}

/** At most eight blocks; the number beside it is exact. */
function Queue({ length, colour }: { length: number; colour: string }) {
  return (
    <span aria-hidden="true" className="inline-flex gap-[2px] align-baseline">
      {Array.from({ length: Math.min(8, length) }, (_, index) => (
        <span
          key={index}
          className="inline-block h-[8px] w-[5px] rounded-[1.5px]"
          style={{ background: colour }}
        />
      ))}
    </span>
  );
}

/** A span's water level: how near to now it is resolved (fill) and checkpointed (tick), over five seconds. */
const SPAN_SCALE_MS = 5_000;

function SpanLine({ span, nowMs, compact }: { span: CaptureSpanRow; nowMs: number; compact: boolean }) {
  const share = (ts: CaptureSpanRow['resolvedTs']) =>
    known(ts) ? Math.min(1, Math.max(0, 1 - (nowMs - tsMs(ts)) / SPAN_SCALE_MS)) : 0;
  const table = useUi((state) => nameOfSpan(state.frame?.tables?.catalogue, span.span));
  const scanning = span.regionsInitialized < span.regions;
  const resolvedAge = known(span.resolvedTs) ? age(Math.max(0, nowMs - tsMs(span.resolvedTs))) : '–';
  return (
    <div
      className="flex h-[20px] w-full items-center gap-2 text-2xs"
      title={say.lane.initialized(span.regionsInitialized, span.regions)}
    >
      <span className="num w-[76px] shrink-0 truncate text-ink-2">
        {table?.replace(/^bank\./, '') ?? span.span}
      </span>
      <span
        aria-hidden="true"
        className="relative h-[8px] min-w-[30px] flex-1 overflow-hidden rounded-full bg-shade"
      >
        <span
          className="absolute inset-y-0 left-0 rounded-full"
          style={{ width: `${share(span.resolvedTs) * 100}%`, background: 'var(--water)' }}
        />
        <span
          className="absolute inset-y-0 w-[2px]"
          style={{ left: `calc(${share(span.checkpointTs) * 100}% - 1px)`, background: 'var(--accent)' }}
        />
      </span>
      <span className="num w-[46px] shrink-0 text-right text-ink-2">{resolvedAge}</span>
      {!compact && (
        <span className="w-[84px] shrink-0 truncate text-ink-3">
          {scanning && span.tableState !== 'Stopped'
            ? `${span.tableState} ${span.regionsInitialized}/${span.regions}`
            : span.tableState}
        </span>
      )}
    </div>
  );
}
