import { clamp, rect } from '../base/geometry.ts';
import { LABEL_FONT_MAX_PX, type DrawingArea } from '../base/drawing-area.ts';
import type { CommitHistoriesPicture } from '../subjects/histories.ts';
import { boldTextWidth } from './drawing.tsx';

export type CommitHistoriesLayout = ReturnType<typeof layoutCommitHistories>;

/** Below this width the picture of upstream and downstream commits has no column of labels, and no TSO map. */
const WIDE_MIN_WIDTH_PX = 640;

/**
 * Lays out the upstream and downstream rows in a band that the syncpoint divides, and after a disaster the recovery tool's cards below.
 * `axisX` is the x at which the key axis of the cluster's drawing begins.
 */
export function layoutCommitHistories(
  { txns, commits, pairs, isLost, rightSum }: CommitHistoriesPicture,
  { w, h, hasLabels }: DrawingArea,
  axisX: number,
) {
  const left = w >= WIDE_MIN_WIDTH_PX ? axisX : 0;
  const columnEm = left === 0 ? Infinity : left / 13.5;
  const em = hasLabels
    ? clamp(Math.min(w / 72, h / (isLost ? 28 : 13), columnEm), 11, LABEL_FONT_MAX_PX)
    : w / 30;
  const isNarrow = w - left < 44 * em;
  const hasTool = hasLabels && isLost && h >= 18 * em;
  const margin = hasLabels ? 1.9 * em : 0;
  const { headingH, upperH } = upperPartOf(h, em, hasTool, hasLabels && left === 0);
  const top = hasLabels ? headingH + margin + (isLost ? 4 : 0) : 0;
  const band = rect(
    left,
    top,
    w - left - (left === 0 ? 0 : 0.7 * em),
    Math.max(0, upperH - top - margin - headingH),
  );
  const share = isNarrow ? 0.17 : 0.265;
  const lineX = band.x + (pairs.length === 0 ? 0 : share * band.w);
  const [pad, right] = [0.55 * em, band.x + band.w];
  const spreadEvenly = <T>(all: readonly T[], from: number, to: number, slots: number) =>
    all.map((item, i) => ({ item, x: from + ((i + 0.5) * (to - from)) / slots, step: (to - from) / slots }));
  const spreadBeforeLine = <T>(all: readonly T[], slots: number) =>
    spreadEvenly(all.slice(-slots).toReversed(), lineX - pad / 2, band.x + pad / 2, slots);
  const foldW = (hidden: number) => (hidden > 0 && hasLabels ? boldTextWidth(`+ ${hidden}`, em) + pad : 0);

  const boxH = clamp(band.h / 11, 0.6 * em, 1.1 * em);
  const commitH = clamp(band.h / 4, 1.7 * em, 3.3 * em);
  const commitY = band.y + band.h - pad - commitH;
  return {
    em,
    left,
    isNarrow,
    headingH,
    band,
    lineX,
    boxH,
    commitY,
    commitH,
    txnY: band.y + pad,
    txns: [
      ...spreadBeforeLine(txns.before, isNarrow ? 2 : 5),
      ...spreadEvenly(
        txns.after,
        lineX + pad + foldW(txns.hidden),
        right - pad,
        Math.max(16, txns.after.length),
      ),
    ].map(({ item, x, step }) => ({ ...item, x, w: Math.min(1.35 * em, 0.76 * Math.abs(step)) })),
    commits: [
      ...spreadBeforeLine(commits.before, isNarrow ? 1 : boxesIn(share * band.w - pad, rightSum, em)),
      ...spreadEvenly(commits.after, lineX + pad + foldW(commits.hidden), right - pad, 4),
    ].map(({ item, x, step }) => ({
      ...item,
      x,
      step,
      isLater: step > 0,
      w: step > 0 ? 0.76 * step : -step - 4,
    })),
    tool: hasTool ? rect(band.x, upperH + 0.5 * em, band.w, h - upperH - 0.5 * em) : null,
  };
}

/** Returns the height of the part above the tool's cards, and of each heading in it. Headings replace the labels at the left, where they fit. */
function upperPartOf(h: number, em: number, hasTool: boolean, wantsHeadings: boolean) {
  const headingH = wantsHeadings && h >= (hasTool ? 21.4 : 13) * em ? 1.7 * em : 0;
  const upperH = hasTool
    ? clamp(h - 13.7 * em, 10.5 * em + 2 * headingH, 23 * em + headingH)
    : Math.min(h, 34 * em + headingH);
  return { headingH, upperH };
}

/**
 * Interpolates between two layouts, with `share` from 0 to 1. A new syncpoint starts after the last commit of `from`, and moves to its
 * place with the boxes around it.
 */
export function interpolateLayouts(
  from: CommitHistoriesLayout,
  to: CommitHistoriesLayout,
  share: number,
): CommitHistoriesLayout {
  const interpolate = (start: number, end: number) => start + (end - start) * share;
  const right = to.band.x + to.band.w - to.em;
  const interpolateBoxes = <T extends Record<'ts' | 'x' | 'w', number>>(
    before: readonly T[],
    after: readonly T[],
  ) =>
    after.map((box) => {
      const { x = right, w = 0 } = before.find(({ ts }) => ts === box.ts) ?? {};
      return { ...box, x: interpolate(x, box.x), w: interpolate(w, box.w) };
    });
  return {
    ...to,
    lineX: interpolate(Math.max(from.lineX, ...from.commits.map(({ x, w }) => x + w / 2)), to.lineX),
    txns: interpolateBoxes(from.txns, to.txns),
    commits: interpolateBoxes(from.commits, to.commits),
  };
}

/** Returns how many boxes for downstream commits fit in `w` pixels, from 1 to 4, if each must be wide enough to show the bank's total `sum`. */
function boxesIn(w: number, sum: number | null, em: number): number {
  return clamp(Math.floor(w / (boldTextWidth(String(sum ?? 1_000), em) + 6)), 1, 4);
}
