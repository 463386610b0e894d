import { penTextWidth } from '../base/pen.ts';
import { stackRows } from '../base/place-labels.ts';
import type { PlotLayer, TimeAxis, ValueAxis } from './chart.ts';
import { text } from './shapes.ts';
import type { Shape } from './shapes.ts';
import { xOfTime } from './time-scale.ts';
import type { PaintContext } from '../stage/render-state.ts';
import { isContinueRunCommand } from '../../scenario/document/continuation.ts';
import { isTestWrite } from '../../scenario/document/test-write.ts';

/** Returns the times of the commands in the chart's window, for their marks. A test write gets no mark, because it is labelled at its dot. */
function commandMarks({ state: { marks, commands, episode }, now }: PaintContext, { window }: TimeAxis) {
  return marks.flatMap(({ at, command: index }) => {
    const command = commands[index ?? -1];
    if (command === undefined || at < window.from || at > now) return [];
    if (isContinueRunCommand(command) || isTestWrite(command, commands)) return [];
    return { at, isTold: episode?.spec.commands.includes(index ?? -1) === true };
  });
}

/**
 * Returns vertical lines for the commands and violations in the chart's window. The commands that the current sentence describes are
 * highlighted.
 */
export function eventMarkLayers(context: PaintContext, axis: TimeAxis): PlotLayer[] {
  const { colours, state, now } = context;
  const line = { is: 'mark', width: 1.3 } as const;
  return [
    ...commandMarks(context, axis).map(({ at, isTold }) => ({
      ...line,
      at,
      ...(isTold ? { colour: colours.accent } : { colour: colours.ink3, opacity: 0.5 }),
    })),
    ...state.marks.flatMap(({ at, kind }) =>
      kind === 'violation' && axis.window.from <= at && at <= now ? { ...line, at, colour: colours.bad } : [],
    ),
  ];
}

/** The shade and the edges of the range that is selected, or is being dragged. */
export function selectedRangeLayers({ state, colours }: PaintContext): PlotLayer[] {
  const range = state.draggedRange ?? state.range;
  if (range === null) return [];
  const edgeLayers = [range.from, range.to].map((at): PlotLayer => ({
    is: 'mark',
    at,
    colour: colours.water,
    width: 1,
  }));
  return [{ is: 'band', ...range, colour: colours.water, opacity: 0.12 }, ...edgeLayers];
}

/** A large number beside the playhead, ideally at `y`. */
export interface PlayheadValue {
  readonly y: number;
  readonly words: string;
  /** The alternative captions below the number, longest first. */
  readonly captions: readonly string[];
  readonly colour: string;
}

/** Stacks as many numbers beside the playhead as fit in a plot, in the given order from the top down. A compact layout has no captions. */
export function playheadValueShapes(
  context: PaintContext,
  axis: TimeAxis,
  { box, padding }: Pick<ValueAxis, 'box' | 'padding'>,
  values: readonly PlayheadValue[],
): Shape[] {
  const { layout, colours, unit, now } = context;
  const x = xOfTime(axis, now);
  const rowH = layout.isCompact ? 18 : Math.max(32, 42 * unit);
  const shown = values.slice(0, Math.max(1, Math.floor(box.h / rowH)));
  const rows = stackRows(shown, rowH, box.y + (padding?.top ?? 0) + rowH / 3, box.y + box.h - 0.7 * rowH);
  return rows.flatMap(({ y, words, captions: [caption = '', ...shorter], colour }) => {
    const style = { colour, size: layout.isCompact ? 15 : 21, weight: 700, halo: colours.panel };
    // While the timeline is dragged, the playhead can come so close to the right edge that the number must go on its left.
    const fitsOnRight = x + 8 + penTextWidth(context, words, style) <= axis.box.x + axis.box.w;
    const [left, align] = fitsOnRight ? ([x + 8, 'left'] as const) : ([x - 8, 'right'] as const);
    const number = text(words, left, y, { ...style, align });
    if (layout.isCompact) return [number];
    const captionStyle = {
      colour: colour === colours.accent ? colour : colours.ink2,
      size: 12.5,
      halo: colours.panel,
    };
    return [number, text(caption, left, y + Math.max(14, 18 * unit), { ...captionStyle, align, shorter })];
  });
}
