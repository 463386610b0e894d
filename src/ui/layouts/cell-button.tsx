import { LAYOUT_OBSERVED_UNTIL } from '../../model/layouts.ts';
import type { FailureRunResult } from '../../model/layouts.ts';
import { US_PER_MS } from '../../model/time.ts';
import type { LayoutFailureResult } from '../../scenario/layouts/cells.ts';
import { logScale } from '../chart/scales.ts';
import { failureCellText, stoppedRegionsText } from './text.ts';

const OBSERVED_UNTIL_MS = LAYOUT_OBSERVED_UNTIL / US_PER_MS;
/** The latency scale in ms that all sparklines share, so that they can be compared. */
const SCALE = logScale(2, 600);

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
  const lineSegments: { x: number; y: number }[][] = [[]];
  for (const [second, ms] of run.curve.entries()) {
    if (!isServed(second)) lineSegments.push([]);
    // Skip the first second, in which the bank workload creates its accounts.
    else if (ms !== null && second > 0)
      lineSegments.at(-1)?.push({ x: second + 0.5, y: 1 - Math.min(1, SCALE.heightOf(ms)) });
  }
  return (
    <span className="layouts-spark" aria-hidden="true">
      <svg className="size-full" viewBox={`0 0 ${run.curve.length} 1`} preserveAspectRatio="none">
        {lineSegments
          .filter((points) => points.length > 1)
          .map((points) => {
            const line = points.map(({ x, y }) => `${x},${y.toFixed(3)}`).join(' ');
            return (
              <g key={line}>
                <polygon points={`${points[0]?.x},1 ${line} ${points.at(-1)?.x},1`} />
                <polyline points={line} />
              </g>
            );
          })}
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
