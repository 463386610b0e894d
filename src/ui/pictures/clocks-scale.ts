import { pairs } from 'd3-array';
import { physicalMs, TS_ZERO, type Ts } from '../../model/ts.ts';
import type { ClocksPicture } from '../subjects/clocks.ts';

/**
 * Returns a scale from timestamps to x that preserves their order. A gap grows with the logarithm of its duration, so that one logical tick
 * is visible beside gaps of seconds.
 */
export function timestampScaleOf(
  { clocks, versions, pastTs, key }: ClocksPicture,
  from: number,
  to: number,
  versionW: number,
): (ts: Ts) => number {
  // While the window is resized, a picture can be narrower than its margins.
  const w = Math.max(0, to - from);
  const versionTss = new Set(versions.map(({ ts }) => ts));
  const clockTss = clocks.flatMap(({ ts, jumpedFrom, boundTs, health, tag }) =>
    health === 'down' ? [] : [ts, jumpedFrom ?? TS_ZERO, boundTs ?? TS_ZERO, tag?.ts ?? TS_ZERO],
  );
  const points = [...new Set([...clockTss, ...versionTss, pastTs])]
    .filter((ts) => ts !== TS_ZERO)
    .sort((a, b) => a - b);
  const offsets = [0];
  for (const [index, ts] of points.slice(1).entries()) {
    const previousTs = points[index] ?? ts;
    const gap = Math.log10(1 + (physicalMs(ts) - physicalMs(previousTs)) / 20) ** 2;
    offsets.push(
      (offsets[index] ?? 0) + Math.max(gap, versionTss.has(ts) && versionTss.has(previousTs) ? 1.6 : 0.25),
    );
  }
  const totalLength = Math.max(5, offsets.at(-1) ?? 0);
  // Keep the timestamp axis anchored at the left. If it were centred, a stopped clock would drift left while the others advance.
  const isAnchored = key !== null && (versions.length === 0 || clocks.some(({ isBehind }) => isBehind));
  const centringOffset = isAnchored ? 0 : (totalLength - (offsets.at(-1) ?? 0)) / 2;
  const axisFractionOf = (ts: Ts) => ((offsets[points.indexOf(ts)] ?? 0) + centringOffset) / totalLength;
  // Long gaps in time compress the rest of the axis, so first reserve width for the key's versions if they would overlap.
  const sortedTss = [...versionTss].sort((a, b) => a - b);
  const isCrowded = pairs(sortedTss).some(([a, b]) => (axisFractionOf(b) - axisFractionOf(a)) * w < versionW);
  const laterTss = sortedTss.slice(1);
  const gap = isCrowded ? Math.min(versionW, w / laterTss.length) : 0;
  return (ts) =>
    from +
    axisFractionOf(ts) * (w - gap * laterTss.length) +
    gap * laterTss.filter((each) => each <= ts).length;
}

/** Leaves out each item that lies within `px` of an earlier item that was kept. */
export function dropCrowdedItems<T extends { readonly ts: Ts }>(
  items: readonly T[],
  x: (ts: Ts) => number,
  px: number,
): T[] {
  const keptItems: T[] = [];
  for (const item of items)
    if (keptItems.every(({ ts }) => Math.abs(x(ts) - x(item.ts)) >= px)) keptItems.push(item);
  return keptItems;
}
