import type { TimeRange } from '../../model/range.ts';
import { formatTimeRange } from '../narration/range-table.ts';
import { usePage } from '../state/context.ts';
import { selectRange } from '../state/range.ts';
import { say } from '../strings/index.ts';

/** The chip that shows that the Log and Messages tools are limited to the chart's selected time range. A click clears the range. */
export function TimeRangeFilterChip({ range }: { range: TimeRange }) {
  const { controller } = usePage();
  return (
    <span className="chips">
      <button
        type="button"
        aria-pressed
        title={say.range.clear}
        onClick={() => selectRange(controller, null)}
      >
        {formatTimeRange(range)} ×
      </button>
    </span>
  );
}
