import { timeScale, timeTicks } from '../../axis/time.ts';
import { US_PER_S } from '../../model/time.ts';
import type { SimTime } from '../../model/time.ts';
import { textWidth } from '../base/text-width.ts';
import type { Palette } from '../theme/palette.ts';
import { formatLongDuration } from '../strings/format.ts';
import type { TimeAxis } from './chart.ts';
import { roundedPanelShape, text, verticalLineShape } from './shapes.ts';
import type { Shape } from './shapes.ts';
import { xOfTime } from './time-scale.ts';

const TICK_SPACING_PX = 80;
/** Half the width of a tick label, in pixels. */
const LABEL_PX = 18;
/** A tick label within this many pixels of the track's knob is hidden. */
const KNOB_PX = 24;

export interface Tick {
  readonly x: number;
  readonly words: string;
}

/** Returns the x position and label of each tick on a time axis. */
export function ticksOnTimeAxis(axis: TimeAxis): Tick[] {
  const { box, window, clock, tickPx = TICK_SPACING_PX } = axis;
  const speedup = clock?.speedup ?? 1;
  const range = { from: window.from * speedup, to: window.to * speedup };
  return timeTicks(timeScale(range, box), tickPx).map(({ at, x, label }) => ({
    x,
    words: clock !== undefined && at >= 60 * US_PER_S ? formatLongDuration(at) : label,
  }));
}

/** Returns the tick labels below a plot, preceded by the name of the axis's clock if it has one. */
export function tickLabelShapes(axis: TimeAxis, colours: Palette): Shape[] {
  const { box, clock } = axis;
  const y = box.y + box.h / 2 + 1;
  const textStyle = { colour: colours.ink2, size: 12 };
  const shapesOf = ({ x, words }: Tick) => [
    verticalLineShape(x, box.y, box.y + 3, { colour: colours.ink3 }),
    text(words, x, y, { ...textStyle, align: x > box.x + box.w - LABEL_PX / 2 ? 'right' : 'center' }),
  ];
  if (clock === undefined) return ticksOnTimeAxis(axis).flatMap(shapesOf);
  const nameEnd = box.x + textWidth(clock.name, { px: textStyle.size, weight: 600 }) + 6;
  const visibleTicks = ticksOnTimeAxis(axis).filter(
    ({ x }) => x > nameEnd + LABEL_PX && x < box.x + box.w - LABEL_PX,
  );
  return [text(clock.name, box.x, y, { ...textStyle, weight: 600 }), ...visibleTicks.flatMap(shapesOf)];
}

/** Returns the time axis drawn as a slider track, with the tick labels on the track. */
export function sliderTrackShapes(
  axis: TimeAxis,
  filledTo: SimTime,
  knobX: number,
  colours: Palette,
): Shape[] {
  const { box, coveredPx = 0 } = axis;
  const track = { ...box, y: box.y + box.h * 0.16, h: box.h * 0.68 };
  const filledTrack = roundedPanelShape(
    { ...track, w: Math.max(0, xOfTime(axis, filledTo) - box.x) },
    0,
    colours.line,
  );
  const textStyle = { colour: colours.ink2, size: 11.5, mono: true, align: 'center' } as const;
  return [
    roundedPanelShape(track, track.h, colours.shade, [filledTrack]),
    ...ticksOnTimeAxis(axis)
      .filter(
        ({ x }) =>
          x > box.x + LABEL_PX && x < box.x + box.w - coveredPx - LABEL_PX && Math.abs(x - knobX) > KNOB_PX,
      )
      .map(({ x, words }) => text(words, x, box.y + box.h / 2, textStyle)),
  ];
}

export function sliderKnobShape({ box }: TimeAxis, x: number, colour: string, colours: Palette): Shape {
  const points = [{ x, y: box.y + box.h / 2 }];
  return { is: 'circles', points, radius: box.h * 0.68 * 0.42, colour, outline: colours.paper };
}
