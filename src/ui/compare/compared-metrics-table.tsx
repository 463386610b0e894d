import { useEffect, useState } from 'react';
import type { RangeFigures } from '../../model/range.ts';
import type { SimTime } from '../../model/time.ts';
import { publishedDesignOf } from '../../scenario/library/design-of.ts';
import { formatTimeRange } from '../narration/range-table.ts';
import { COMPARED_RUN_KEYS } from '../state/comparison.ts';
import type { RunComparison } from '../state/comparison.ts';
import { useUi } from '../state/context.ts';
import { say } from '../strings/index.ts';
import { RangeMetricsTable } from '../widgets/range-metrics-table.tsx';

/** A table of both runs' metrics over the chart's selected range, cut off at `end`, or else from 0 to `end`. */
export function ComparedMetricsTable({ sides, end }: { sides: RunComparison; end: SimTime }) {
  const selectedRange = useUi((state) => state.range);
  const hasSelectedRange = selectedRange !== null && selectedRange.from < end;
  const [from, to] = hasSelectedRange ? [selectedRange.from, Math.min(selectedRange.to, end)] : [0, end];
  const [measured, setMeasured] = useState<{ name: string; both: readonly RangeFigures[] } | null>(null);
  useEffect(() => {
    let isEffectActive = true;
    Promise.all(COMPARED_RUN_KEYS.map((side) => sides[side].measureRange({ from, to }))).then(
      (both) => isEffectActive && setMeasured({ name: formatTimeRange({ from, to }), both }),
      // Measuring fails if the user has closed the comparison, which also closes the engines of both runs.
      () => isEffectActive && setMeasured(null),
    );
    return () => {
      isEffectActive = false;
    };
  }, [sides, from, to]);
  if (measured === null) return null;
  const columns = measured.both.map((figures, i) => {
    const side = say.compare.sides[COMPARED_RUN_KEYS[i] ?? 'a'];
    // A run may end before the selected time range does. Its column's heading then names the shorter range.
    return {
      head: formatTimeRange(figures) === measured.name ? side : `${side}, ${formatTimeRange(figures)}`,
      figures,
    };
  });
  return (
    <div className="text-xs leading-[14px] text-ink-2">
      <RangeMetricsTable
        corner={measured.name}
        columns={columns}
        design={publishedDesignOf(sides.a.scenario)}
        hasReads
      />
    </div>
  );
}
