import { clamp, rect } from '../base/geometry.ts';
import type { ArrowHitArea } from '../state/messages.ts';
import type { StageLayout } from './layout.ts';
import type { PaintedArrow } from './paint-messages.ts';

/** In a column narrower than this, an arrow that curves around a cell comes too near the cell's centre, so its tail is not clickable. */
const TAIL_MIN_COLUMN_PX = 70;
const LABEL_WIDTH_PX = 56;

/** Returns the clickable areas of the painted message arrows. The centres of the cells stay free. */
export function layoutArrows(
  painted: readonly PaintedArrow[],
  { bands, isCrowded }: StageLayout,
): ArrowHitArea[] {
  const lines = bands.flatMap((band) => band.lines);
  const gaps = lines.slice(1).map(({ cellY }, i) => {
    const top = (lines[i]?.cellY ?? 0) + (lines[i]?.cellH ?? 0);
    return { y: (top + cellY) / 2, h: Math.max(8, cellY - top) };
  });
  const clickTargets = painted.flatMap(
    ({ arrow: { progress: _age, ...message }, pointAt, progress, columnW, isNamed }) => {
      const [start, head, end] = [pointAt(0), pointAt(progress), pointAt(1)];
      const shareAt = (y: number) => (y - start.y) / (end.y - start.y);
      const [gap] = gaps.toSorted((a, b) => Math.abs(a.y - head.y) - Math.abs(b.y - head.y));
      if (gap === undefined) return [];
      const { x } = pointAt(clamp(shareAt(gap.y) || 0, 0, 1));
      const w = clamp(0.34 * columnW, 10, 28);
      const isTailClickable =
        !isCrowded && columnW > TAIL_MIN_COLUMN_PX && Math.abs(end.y - start.y) > gap.h + 4;
      const tail = isTailClickable ? [0, 0.25, 0.5, 0.75, 1].map((share) => pointAt(share * progress)) : [];
      return {
        key: `${message.seq} ${message.region}`,
        message,
        box: rect(x - w / 2, gap.y - gap.h / 2, w, gap.h),
        path: isNamed
          ? [
              { x, y: gap.y },
              { x: x + LABEL_WIDTH_PX, y: gap.y },
            ]
          : tail,
      };
    },
  );
  return clickTargets.filter(({ key }, i) => clickTargets.findIndex((each) => each.key === key) === i);
}
