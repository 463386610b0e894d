import { area } from 'd3-shape';
import { LAYOUT_OBSERVED_UNTIL } from '../../model/layouts.ts';
import type { FailureRunResult } from '../../model/layouts.ts';
import { US_PER_MS } from '../../model/time.ts';
import type { LayoutFailureResult } from '../../scenario/layouts/cells.ts';
import { logScale } from '../chart/scales.ts';
import { failureCellText, stoppedRegionsText } from './text.ts';

const OBSERVED_UNTIL_MS = LAYOUT_OBSERVED_UNTIL / US_PER_MS;
/** The latency scale in ms that all sparklines share, so that they can be compared. */
const SCALE = logScale(2, 600);
const SPARK_AREA = area()
  .y0(1)
  .defined(([, y]) => !Number.isNaN(y));
const SPARK_LINE = SPARK_AREA.lineY1();

interface CellProps {
  readonly cell: LayoutFailureResult;
  /** The name of the zone, city or link that failed. Set only if the row has a cell for each place. */
  readonly place?: string;
  /** The names of the layout and the failure, for a screen reader. */
  readonly name: string;
  readonly isOpen: boolean;
  readonly onClick: () => void;
}

export function FailureCellButton({ cell, place, name, isOpen, onClick }: CellProps) {
  const { tone, head, note, cost } = failureCellText(cell);
  const stoppedRegionsLabel = stoppedRegionsText(cell);
  return (
    <button
      type="button"
      className="layouts-cell"
      data-failure={cell.failure.id}
      data-tone={tone}
      aria-label={`${name}: ${[head, stoppedRegionsLabel, `${note} ${cost}`.trim()].filter((part) => part !== '').join('; ')}`}
      aria-expanded={isOpen}
      onClick={onClick}
    >
      <span>
        <b>
          {place !== undefined && <code>{place}</code>}
          {head}
        </b>
        <small>
          {note} <em className="text-warn not-italic font-semibold">{cost}</em>
        </small>
      </span>
      <span className="layouts-extent">
        <Sparkline run={cell.shown} />
        {stoppedRegionsLabel !== '' && <small>{stoppedRegionsLabel}</small>}
      </span>
    </button>
  );
}

/**
 * Returns a run's intervals without service, in ms. An outage that needs an operator counts as one interval. Its recorded gaps are split
 * wherever a client gave up one write and began another, which means nothing here.
 */
export function outageIntervalsOf({ gaps, remedy }: FailureRunResult): (readonly [number, number])[] {
  const [first] = gaps;
  if (remedy !== null && first !== undefined) return [[first[0], OBSERVED_UNTIL_MS]];
  return gaps.map(([from, until]) => [from, until ?? OBSERVED_UNTIL_MS]);
}

function Sparkline({ run }: { run: FailureRunResult }) {
  const outages = outageIntervalsOf(run);
  const isServed = (second: number) =>
    outages.every(([from, until]) => (second + 1) * 1_000 <= from || second * 1_000 >= until);
  const points = run.curve.flatMap((ms, second): [number, number][] => {
    if (!isServed(second)) return [[second, Number.NaN]];
    // Skip the first second, in which the bank workload creates its accounts.
    return ms === null || second === 0 ? [] : [[second + 0.5, 1 - Math.min(1, SCALE.heightOf(ms))]];
  });
  return (
    <span className="layouts-spark" aria-hidden="true">
      <svg className="size-full" viewBox={`0 0 ${run.curve.length} 1`} preserveAspectRatio="none">
        <path className="layouts-spark-area" d={SPARK_AREA(points) ?? ''} />
        <path className="layouts-spark-line" d={SPARK_LINE(points) ?? ''} />
      </svg>
      {outages.map(([from, until]) => (
        <i
          key={from}
          style={{
            left: `${(100 * from) / OBSERVED_UNTIL_MS}%`,
            right: `${100 - (100 * until) / OBSERVED_UNTIL_MS}%`,
          }}
        />
      ))}
    </span>
  );
}
