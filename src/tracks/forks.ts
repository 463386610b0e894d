import type { RegionId } from '../model/ids.ts';
import type { SimTime } from '../model/time.ts';
import { regionTrackId } from '../model/tracks.ts';
import type { RegionTrack, TrackId } from '../model/tracks.ts';
import { LINE_PX } from './pen.ts';
import type { Pen } from './pen.ts';
import { bandTopOf } from './row.ts';
import { px } from './shapes.ts';

/** How far the curve of a fork or a join swings out. */
export const FORK_PX = 8;

/** Draws each split as a fork from the parent's band, and each merge as a join into the target's. */
export function drawForksAndJoins(
  pen: Pen,
  placeOf: (id: TrackId) => { y: number; h: number } | undefined,
): void {
  const middleOf = (id: TrackId) => {
    const place = placeOf(id);
    return place && bandTopOf(place.y, place.h) + LINE_PX / 2;
  };
  const connect = (own: RegionTrack, at: SimTime, other: RegionId, side: -1 | 1, text: string) => {
    const [x, y, otherY] = [pen.x(at), middleOf(own.id), middleOf(regionTrackId(other))];
    if (y === undefined || !pen.showsTime(at)) return;
    const bend = Math.min(FORK_PX, side < 0 ? x - pen.left : pen.right - x) * side;
    if (otherY !== undefined) {
      const edge = otherY - (Math.sign(otherY - y) * LINE_PX) / 2;
      const curve = `M${px(x)} ${px(y)}q${px(bend)} 0 ${px(bend)} ${Math.sign(otherY - y) * 8}V${px(edge)}`;
      pen.path({ color: 'ink', strokeWidth: 1.6 }, curve);
    }
    const label = pen.firstFitting([text], (side < 0 ? x - pen.left : pen.right - x) - 14);
    pen.text(label, side < 0 ? x - 13 - pen.width(label) : x + 13, y, { isBacked: true });
    pen.event({ x: x + bend / 2, y: y - LINE_PX / 2, w: 0, h: LINE_PX }, own.id, at, () => ({ title: text }));
  };
  for (const region of pen.sheet.tracks.regions) {
    const { from, to, splitFrom, mergedInto } = region;
    if (splitFrom !== null) connect(region, from, splitFrom, -1, pen.labels.splitFrom(splitFrom));
    if (mergedInto !== null) connect(region, to, mergedInto, 1, pen.labels.mergedInto(mergedInto));
  }
}
