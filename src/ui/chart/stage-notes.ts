import { widthOf } from '../base/pen.ts';
import type { PlotLayer, TimeAxis } from './chart.ts';
import { text } from './shapes.ts';
import type { Shape } from './shapes.ts';
import { xOf } from './time-scale.ts';
import { plainOf } from '../narration/markup.ts';
import type { PaintContext } from '../stage/scene.ts';
import { say } from '../strings/index.ts';
import { clicksIn } from '../narration/episode.ts';

/** A line for each command and each broken promise so far. The commands of the present episode stand out. */
export function markLayers({ colours, state, now }: PaintContext, { window }: TimeAxis): PlotLayer[] {
  const told = state.episode?.spec.commands ?? [];
  return state.marks.flatMap(({ at, kind, command }): PlotLayer[] => {
    if (at > now || at < window.from) return [];
    const mark = { is: 'mark', at, width: 1.3 } as const;
    if (kind === 'violation') return [{ ...mark, colour: colours.bad }];
    if (command === null) return [];
    return [{ ...mark, colour: told.includes(command) ? colours.accent : colours.line }];
  });
}

/** A large figure beside the playhead, and below it what it is. */
export function figureNotes(
  context: PaintContext,
  axis: TimeAxis,
  y: number,
  figure: string,
  meaning: string,
  colour: string,
): Shape[] {
  const { layout, colours, unit, now } = context;
  const x = xOf(axis, now);
  const large = { colour, size: layout.isCompact ? 15 : 21, weight: 700, halo: colours.panel };
  // While the timeline is dragged, the playhead can come close to the edge.
  const fits = x + 8 + widthOf(context, figure, large) <= axis.box.x + axis.box.w + 4;
  const [left, align] = fits ? ([x + 8, 'left'] as const) : ([x - 8, 'right'] as const);
  const first = text(figure, left, y, { ...large, align });
  if (layout.isCompact) return [first];
  const small = {
    colour: colour === colours.accent ? colour : colours.ink2,
    size: 12.5,
    halo: colours.panel,
  };
  return [first, text(meaning, left, y + Math.max(14, 18 * unit), { ...small, align })];
}

/** Beside the line of the present episode: what was done there. */
export function episodeNotes(context: PaintContext, axis: TimeAxis): Shape[] {
  const { colours, layout, state, narrative, unit } = context;
  const box = layout.panels[0] ?? layout.latency;
  const { episode } = state;
  if (episode === null || episode.from < axis.window.from || narrative.opening === '' || layout.isStacked)
    return [];
  const lettering = { colour: colours.accent, weight: 600, halo: colours.panel };
  const name = say.story.chart.mark(plainOf(narrative.opening), clicksIn(episode));
  const x = xOf(axis, episode.from);
  const [left, right] = [x - box.x - 12, box.x + box.w - x - 12];
  // A panel of views has its cluster's name in the first line.
  const y = box.y + Math.max(10, 13 * unit) + (layout.chart === 'view-age' ? 16 : 0);
  const width = widthOf(context, name, lettering);
  if (width < left) return [text(name, x - 7, y, { ...lettering, align: 'right' })];
  // The figures stand right of the playhead.
  return width < Math.min(right, xOf(axis, context.now) - x - 4) ? [text(name, x + 7, y, lettering)] : [];
}
