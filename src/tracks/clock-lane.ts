import { scaleLinear } from 'd3-scale';
import type { SimTime } from '../model/time.ts';
import type { ServerTrack } from '../model/tracks.ts';
import { lanePaintOf, PAINTS } from './colors.ts';
import { signed } from './format.ts';
import { LabelLane } from './label-lane.ts';
import { FONTS } from './pen.ts';
import type { Pen, Reading } from './pen.ts';
import { linePath } from './shapes.ts';
import type { Color } from './shapes.ts';

/** The height of the lane for a clock that drifts or jumps. */
export const CLOCK_PX = 18;

/** Returns a server's clock offset at a time; null if the server did not exist. */
export function offsetAt({ clock }: ServerTrack, at: SimTime): number | null {
  const period = clock.findLast(({ from, to }) => from <= at && at <= to);
  if (period === undefined) return null;
  const { from, to, fromUs, toUs } = period;
  return Math.round(fromUs + ((toUs - fromUs) * (at - from)) / Math.max(1, to - from));
}

/** Draws the offset of a server's wall clock and the jumps of both its clocks, in the lane that begins at `top`. */
export function drawClock(pen: Pen, server: ServerTrack, name: string, color: Color, top: number): void {
  const { labels, sheet } = pen;
  pen.rect(lanePaintOf(color), pen.boxOf({ from: 0, to: sheet.tracks.until }, top + 1, CLOCK_PX - 1));
  const points = server.clock
    .filter((each) => pen.shows(each))
    .flatMap((period) =>
      [Math.max(period.from, sheet.range.from), Math.min(period.to, sheet.range.to)].map((at) => ({
        x: pen.x(at),
        us: offsetAt({ ...server, clock: [period] }, at) ?? 0,
      })),
    );
  const [low, high] = [
    Math.min(0, ...points.map(({ us }) => us)),
    Math.max(0, ...points.map(({ us }) => us)),
  ];
  const yOf = scaleLinear([low, Math.max(high, low + 1)], [top + CLOCK_PX - 1, top + 2]);
  // Draw the wall clock only if it changes. A store whose hybrid clock jumps may have a steady one.
  if (points.some(({ us }) => us !== points[0]?.us)) {
    pen.path(PAINTS.grid, linePath(pen.left, yOf(0), pen.right, yOf(0)));
    pen.line(
      { color, strokeWidth: 1.3 },
      points.flatMap(({ x, us }) => [x, yOf(us)]),
    );
  }
  const read = (at: SimTime): Reading | null => {
    const us = offsetAt(server, at);
    return us === null
      ? null
      : { title: labels.clockIs(signed(us)), details: [pen.time(at)], at, track: server.id };
  };
  pen.spots.push({ x: pen.left, y: top, w: sheet.plot.w, h: CLOCK_PX, read });

  const y = top + CLOCK_PX / 2;
  const lane = new LabelLane(pen.left, pen.right);
  const largestFirst = server.jumps
    .filter(({ at }) => pen.showsTime(at))
    .sort((a, b) => Math.abs(b.byUs) - Math.abs(a.byUs));
  for (const { at, clock, byUs } of largestFirst) {
    const x = pen.x(at);
    const text = (clock === 'wall' ? labels.wallJump : labels.hybridJump)(name, signed(byUs));
    const isDrawn = lane.freeAround(x) !== null;
    pen.event({ x, y: top, w: 0, h: isDrawn ? CLOCK_PX : 0 }, server.id, at, () => ({ title: text }));
    if (!isDrawn) continue;
    pen.glyph(byUs > 0 ? 'up' : 'down', color, x, y);
    lane.take(x - 4, x + 4);
    lane.place(pen, [text, signed(byUs)], x + 7, y, { color, font: FONTS.strong, isBacked: true }, x - 7);
  }
}
