import type { TimeRange } from '../../model/range.ts';
import { rangeName } from '../narration/range-table.ts';
import { usePage } from '../state/context.ts';
import { selectRange } from '../state/range.ts';
import { say } from '../strings/index.ts';

/** Log and Messages follow the chart's selected range. This chip says so, and clears it. */
export function RangeChip({ range }: { range: TimeRange }) {
  const { controller } = usePage();
  return (
    <span className="chips">
      <button
        type="button"
        aria-pressed
        title={say.range.clear}
        onClick={() => selectRange(controller, null)}
      >
        {rangeName(range)} ×
      </button>
    </span>
  );
}
