import { rect, type Rect } from '../base/geometry.ts';
import { penTextWidth } from '../base/pen.ts';
import type { PaintContext } from '../stage/render-state.ts';
import { say } from '../strings/index.ts';
import type { TimeAxis } from './chart.ts';
import { text } from './shapes.ts';
import type { Shape } from './shapes.ts';
import { xOfTime } from './time-scale.ts';

const ROW_PX = 15;
const PENNANT_PX = 8;
const TEXT_GAP_PX = 11;

/**
 * Returns a flag with the name and the new value for each change of a setting, in the lower half of a plot's `box`. If that is full, the
 * older changes have only their marks.
 */
export function settingFlagShapes(context: PaintContext, axis: TimeAxis, box: Rect): Shape[] {
  const { state, colours, now, placer } = context;
  const ys = Array.from(
    { length: Math.max(1, Math.floor(box.h / 2 / ROW_PX)) },
    (_, row) => box.y + box.h - (row + 1) * ROW_PX - 2,
  );
  return state.marks.toReversed().flatMap(({ at, command: index }): Shape[] => {
    const command = state.commands[index ?? -1];
    if (command?.do !== 'storeConfig' && command?.do !== 'pdConfig') return [];
    if (at < axis.window.from || at > Math.min(now, axis.window.to)) return [];
    const where =
      'store' in command && command.store !== undefined ? ` (${say.map.storeName(command.store)})` : '';
    const style = { colour: colours.ink, size: 11.5, halo: colours.panel };
    const x = xOfTime(axis, at);
    const placed = placer.place({
      id: `setting ${index}`,
      texts: shortenings(command.name).map((name) => `${name} = ${command.value}${where}`),
      boxesOf: (words) => {
        const w = TEXT_GAP_PX + penTextWidth(context, words, style);
        // Put a setting's label left of its mark if there is room: the playhead and its numbers are on the right.
        return [x - w, x].flatMap((left) => ys.map((y) => rect(left, y, w, ROW_PX - 1)));
      },
      bounds: box,
    });
    if (placed === null) return [];
    const [side, y] = [placed.box.x < x ? -1 : 1, placed.box.y + ROW_PX / 2];
    const label = text(placed.words, x + side * TEXT_GAP_PX, y, {
      ...style,
      align: side < 0 ? 'right' : 'left',
    });
    const points = [
      { x, y: y - PENNANT_PX / 2 },
      { x: x + side * PENNANT_PX, y },
      { x, y: y + PENNANT_PX / 2 },
    ];
    return [{ is: 'polygon', points, colour: colours.accent }, label];
  });
}

/** Returns a setting's name without its section, and then with fewer and fewer of its first words. */
function shortenings(name: string): string[] {
  const words = name.replace(/.*\./, '').split('-');
  return words.map((_, i) => `${i === 0 ? '' : '…'}${words.slice(i).join('-')}`);
}
