import { useState } from 'react';
import { timeScale } from '../../axis/time.ts';
import type { SimTime } from '../../model/time.ts';
import type { Rect } from '../base/geometry.ts';
import type { TimeWindow } from '../state/chart-window.ts';
import type { UiState } from '../state/store.ts';
import { useTimelineFlags } from '../transport/use-flags.ts';

/**
 * Shows a command's name only while the pointer is on its vertical line in the chart. A permanent label would seem to explain the curve
 * below it. With keyboard focus, the newest command's name is shown.
 */
export function useCommandName({ marks, commands, cursor }: UiState, box: Rect, window: TimeWindow) {
  const [pointed, point] = useState<SimTime | 'newest' | null>(null);
  const shownFlags = useTimelineFlags(marks, commands, null).filter(
    ({ at, command }) => command !== null && window.from <= at && at <= cursor,
  );
  const at = pointed === 'newest' ? shownFlags.at(-1)?.at : pointed;
  const words = shownFlags.flatMap((flag) => (flag.at === at ? flag.words : [])).join('\n');
  const xOf = timeScale(window, box);
  const left = xOf(at ?? 0);
  const style = {
    left,
    top: box.y + 2,
    maxWidth: box.w,
    translate: `${(-100 * (left - box.x)) / box.w}%`,
  };
  return {
    point,
    lineAt(x: number, reachPx: number): SimTime | null {
      const distanceOf = (flag: { at: SimTime }) => Math.abs(xOf(flag.at) - x);
      return (
        shownFlags
          .filter((flag) => distanceOf(flag) <= reachPx)
          .sort((a, b) => distanceOf(a) - distanceOf(b))[0]?.at ?? null
      );
    },
    tip: (
      <output className="chart-command" style={style}>
        {words}
      </output>
    ),
  };
}
