import { nameOfSpan } from '../../model/catalogue.ts';
import type { CaptureRow, CaptureSpanRow } from '../../model/frame.ts';
import { US_PER_MS } from '../../model/time.ts';
import { serverName } from '../base/server-name.ts';
import { formatAge, formatCount } from '../strings/format.ts';
import { refTo } from '../base/refs.ts';
import { isNonSentinelTs, tsMs } from '../base/timestamps.ts';
import { minTsIntervalInForceUs } from '../base/timers-in-force.ts';
import { useUi } from '../state/context.ts';
import { say } from '../strings/index.ts';
import { Card } from './card.tsx';

const SPANS_MAX = 6;

export function CaptureCard({ row, nowMs }: { row: CaptureRow; nowMs: number }) {
  const words = say.lane;
  const queueSizesText = `${words.sorter} ${formatCount(row.sorterDepth)} · ${words.sink} ${formatCount(row.sinkInFlight)}`;
  return (
    <Card
      width={row.spans.length > 2 ? 'double' : 'wide'}
      refName={refTo.process(row.process)}
      title={serverName(row.process)}
      health={row.health}
      tag={row.owner ? `${words.owner} · ${queueSizesText}` : queueSizesText}
    >
      {row.spans.slice(0, SPANS_MAX).map((span) => (
        <SpanLine key={`${span.changefeed}/${span.span}`} span={span} nowMs={nowMs} />
      ))}
      {row.spans.length > SPANS_MAX && <span>{words.more(row.spans.length - SPANS_MAX)}</span>}
      {row.spans.length === 0 && <span>{row.capture === '' ? words.unregistered : words.noSpans}</span>}
    </Card>
  );
}

/**
 * The length of a span's progress bar, in resolved-ts intervals before now. The fill shows the span's resolved ts, and the tick its
 * checkpoint.
 */
const SPAN_SCALE = 24;

function SpanLine({ span, nowMs }: { span: CaptureSpanRow; nowMs: number }) {
  const scaleMs = useUi(({ scenario, frame }) =>
    scenario === null ? 1 : (SPAN_SCALE * minTsIntervalInForceUs(scenario.config, frame)) / US_PER_MS,
  );
  const lagFractionOf = (ts: CaptureSpanRow['resolvedTs']) =>
    isNonSentinelTs(ts) ? Math.min(1, Math.max(0, 1 - (nowMs - tsMs(ts)) / scaleMs)) : 0;
  const table = useUi((state) => nameOfSpan(state.shown?.tables?.catalogue, span.span));
  const isScanning = span.regionsInitialized < span.regions;
  const resolvedAge = isNonSentinelTs(span.resolvedTs)
    ? formatAge(Math.max(0, nowMs - tsMs(span.resolvedTs)))
    : '–';
  return (
    <span
      className="flex flex-[1_1_240px] items-center gap-2 tablet-sm:max-w-[244px]"
      title={say.lane.initialized(span.regionsInitialized, span.regions)}
    >
      <span className="w-[68px] shrink-0 break-words">
        {table?.replace(/^bank\./, '') ?? say.story.stage.range(span.startWords, span.endWords)}
      </span>
      <span
        aria-hidden="true"
        className="relative h-[8px] min-w-[30px] flex-1 overflow-hidden rounded-full bg-shade"
      >
        <span
          className="absolute inset-y-0 left-0 rounded-full"
          style={{ width: `${lagFractionOf(span.resolvedTs) * 100}%`, background: 'var(--water)' }}
        />
        <span
          className="absolute inset-y-0 w-[2px]"
          style={{ left: `calc(${lagFractionOf(span.checkpointTs) * 100}% - 1px)`, background: 'var(--ink)' }}
        />
      </span>
      <span className="num w-[46px] shrink-0 text-right text-ink-2">{resolvedAge}</span>
      <span className="w-[66px] shrink-0 text-ink-3">
        {isScanning && span.tableState !== 'Stopped'
          ? `${span.tableState} ${span.regionsInitialized}/${span.regions}`
          : span.tableState}
      </span>
    </span>
  );
}
