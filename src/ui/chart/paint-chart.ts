import type { SimTime } from '../../model/time.ts';
import { seconds } from '../strings/format.ts';
import { fit, roundRect } from '../base/canvas.ts';
import type { Rect } from '../base/geometry.ts';
import { plainOf } from '../narration/markup.ts';
import { say } from '../strings/index.ts';
import type { TimeWindow } from '../state/chart-window.ts';
import { DASHES, dot, faded, stroke, upright, widthOf, write } from '../stage/pen.ts';
import { roundUp } from './scales.ts';
import type { Picture } from '../stage/scene.ts';

/** What the two plots of the chart share: their panel, the timeline between them, the marks of commands, and the playhead. */

/** Paints a panel with a line for each command and each broken promise, and clips what is painted on it. */
export function plot(picture: Picture, box: Rect, x: (at: SimTime) => number, paint: () => void): void {
  const { ctx, colours, state, now } = picture;
  ctx.save();
  roundRect(ctx, box, 8);
  ctx.fillStyle = colours.panel;
  ctx.fill();
  ctx.clip();
  for (const { at, kind, command } of state.marks) {
    if (at > now || x(at) < box.x || (command === null && kind !== 'violation')) continue;
    const isTold = state.episode?.spec.commands.includes(command ?? -1) === true;
    const colour = kind === 'violation' ? colours.bad : isTold ? colours.accent : colours.line;
    upright(picture, x(at), box.y, box.y + box.h, colour, 1.3);
  }
  paint();
  ctx.restore();
}

/** A large figure beside the playhead, and below it what it is. */
export function paintFigure(
  picture: Picture,
  x: number,
  y: number,
  figure: string,
  meaning: string,
  colour: string,
): void {
  const { layout, colours } = picture;
  const { latency, isCompact, unit } = layout;
  const lettering = { colour, size: isCompact ? 15 : 21, weight: 700, halo: colours.panel };
  // While the timeline is dragged, the playhead can come close to the edge.
  const fits = x + 8 + widthOf(picture, figure, lettering) <= latency.x + latency.w + 4;
  const [left, align] = fits ? ([x + 8, 'left'] as const) : ([x - 8, 'right'] as const);
  write(picture, figure, left, y, { ...lettering, align });
  if (!isCompact)
    write(picture, meaning, left, y + Math.max(14, 18 * unit), {
      colour: colour === colours.accent ? colour : colours.ink2,
      size: 12.5,
      align,
      halo: colours.panel,
    });
}

export function paintGhostKey(picture: Picture, box: Rect): void {
  const { state, narrative, colours, isMarked, layout } = picture;
  if (state.episode === null || state.experiment === null || !narrative.compares || !isMarked) return;
  const y = box.y + box.h - Math.max(9, 15 * layout.unit);
  faded(picture, 0.55, () =>
    stroke(
      picture,
      [
        { x: box.x + 10, y },
        { x: box.x + 28, y },
      ],
      colours.ink3,
      3,
      DASHES,
    ),
  );
  const { isMine, commands } = state.episode;
  write(picture, say.story.chart.ghost(isMine, commands.length, commands[0]?.do === 'kill'), box.x + 34, y, {
    colour: colours.ink2,
    halo: colours.panel,
  });
}

export function paintTimeline(picture: Picture, { from, to }: TimeWindow, x: (at: SimTime) => number): void {
  const { ctx, colours, layout, state, now } = picture;
  const { timeline, latency } = layout;
  const bottom = layout.lag === null ? timeline.y + timeline.h / 2 : layout.lag.y + layout.lag.h;
  const track = { ...timeline, y: timeline.y + timeline.h * 0.16, h: timeline.h * 0.68 };
  const middle = track.y + track.h / 2;
  ctx.save();
  roundRect(ctx, track, track.h);
  ctx.fillStyle = colours.shade;
  ctx.fill();
  ctx.clip();
  ctx.fillStyle = colours.line;
  ctx.fillRect(track.x, track.y, x(state.newest) - track.x, track.h);
  ctx.restore();
  const step = roundUp(((to - from) * Math.max(52, 60 * layout.unit)) / track.w);
  for (let at = Math.ceil(from / step) * step; at < to; at += step)
    if (x(at) > track.x + 18 && x(at) < track.x + track.w - 18 && Math.abs(x(at) - x(now)) > 24)
      write(picture, seconds(at), x(at), middle, {
        colour: colours.ink2,
        size: 11.5,
        mono: true,
        align: 'center',
      });
  upright(picture, x(now), latency.y, bottom, colours.ink, 1.3);
  dot(picture, { x: x(now), y: middle }, track.h * 0.42, colours.ink, colours.paper);
  nameEpisode(picture, from, x);
}

/** Beside the line of the present episode: what was done there. */
function nameEpisode(picture: Picture, from: SimTime, x: (at: SimTime) => number): void {
  const { colours, layout, state, narrative } = picture;
  const { latency } = layout;
  const at = state.episode?.from ?? -1;
  if (at < from || narrative.deed === '' || layout.isStacked) return;
  const lettering = { colour: colours.accent, weight: 600, halo: colours.panel };
  const name = say.story.chart.mark(plainOf(narrative.deed), state.episode?.commands.length ?? 1);
  const [left, right] = [x(at) - latency.x - 12, latency.x + latency.w - x(at) - 12];
  const isLeft = widthOf(picture, name, lettering) < left || left > right;
  const y = latency.y + Math.max(10, 13 * layout.unit);
  write(picture, fit(picture.ctx, name, isLeft ? left : right), x(at) + (isLeft ? -7 : 7), y, {
    ...lettering,
    align: isLeft ? 'right' : 'left',
  });
}
