import { overlaps, rect } from '../base/geometry.ts';
import type { Rect } from '../base/geometry.ts';
import { penTextWidth } from '../base/pen.ts';
import type { PaintContext } from '../stage/render-state.ts';
import { say } from '../strings/index.ts';
import type { Plot, TimeAxis } from './chart.ts';
import { text } from './shapes.ts';
import type { Shape } from './shapes.ts';
import { xOfTime } from './time-scale.ts';

const ROW_PX = 15;
const PENNANT_PX = 8;
const TEXT_GAP_PX = 11;

/**
 * Adds a flag with the name and the new value to the mark of each change of a setting, at the foot of the first plot. Flags that would
 * overlap are stacked in its lower half. If that is full, the older ones keep only their marks.
 */
export function withSettingFlags(
  context: PaintContext,
  axis: TimeAxis,
  plots: readonly Plot[],
): readonly Plot[] {
  const { state, colours, now } = context;
  const [plot] = plots;
  if (plot === undefined) return plots;
  const { box } = plot;
  const taken: Rect[] = [];
  const flags = state.marks.toReversed().flatMap(({ at, command: index }): Shape[] => {
    const command = state.commands[index ?? -1];
    if (command?.do !== 'storeConfig' && command?.do !== 'pdConfig') return [];
    if (at < axis.window.from || at > Math.min(now, axis.window.to)) return [];
    const where =
      'store' in command && command.store !== undefined ? ` (${say.map.storeName(command.store)})` : '';
    const style = { colour: colours.ink, size: 11.5, halo: colours.panel };
    const x = xOfTime(axis, at);
    const [roomLeft, roomRight] = [x - box.x, box.x + box.w - x];
    const widthOf = (each: string) => TEXT_GAP_PX + penTextWidth(context, each, style);
    const words = shortenings(command.name)
      .map((name) => `${name} = ${command.value}${where}`)
      .find((each) => widthOf(each) <= Math.max(roomLeft, roomRight));
    if (words === undefined) return [];
    const width = widthOf(words);
    // Fly to the left if there is room: the playhead and its numbers are on the right.
    const side = width <= roomLeft ? -1 : 1;
    const left = side < 0 ? x - width : x;
    const place = Array.from({ length: Math.max(1, Math.floor(box.h / 2 / ROW_PX)) }, (_, row) =>
      rect(left, box.y + box.h - (row + 1) * ROW_PX - 2, width, ROW_PX - 1),
    ).find((each) => !taken.some((other) => overlaps(other, each)));
    if (place === undefined) return [];
    taken.push(place);
    const y = place.y + ROW_PX / 2;
    const label = text(words, side < 0 ? x - TEXT_GAP_PX : left + width, y, { ...style, align: 'right' });
    const points = [
      { x, y: y - PENNANT_PX / 2 },
      { x: x + side * PENNANT_PX, y },
      { x, y: y + PENNANT_PX / 2 },
    ];
    return [{ is: 'polygon', points, colour: colours.accent }, label];
  });
  return flags.length === 0 ? plots : plots.with(0, { ...plot, notes: [...(plot.notes ?? []), ...flags] });
}

/** Returns a setting's name without its section, and then with fewer and fewer of its first words. */
function shortenings(name: string): string[] {
  const words = name.replace(/.*\./, '').split('-');
  return words.map((_, i) => `${i === 0 ? '' : '…'}${words.slice(i).join('-')}`);
}
