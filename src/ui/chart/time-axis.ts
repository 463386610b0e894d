import { US_PER_S } from '../../model/time.ts';
import type { SimTime } from '../../model/time.ts';
import { textWidth } from '../base/text-width.ts';
import type { Palette } from '../theme/palette.ts';
import { longSpan } from '../strings/format.ts';
import type { TimeAxis } from './chart.ts';
import { panel, text, vertical } from './shapes.ts';
import type { Shape } from './shapes.ts';
import { timeTicks } from './ticks.ts';
import { xOf } from './time-scale.ts';

const TICK_PX = 80;
/** Half the width of a label. */
const LABEL_PX = 18;
/** A label this close to a track's knob makes way for it. */
const KNOB_PX = 24;

export interface Tick {
  readonly x: number;
  readonly words: string;
}

/** The place and the label of each round moment. */
export function ticksOn(axis: TimeAxis): Tick[] {
  const { box, window, clock, tickPx = TICK_PX } = axis;
  const speedup = clock?.speedup ?? 1;
  return timeTicks({ from: window.from * speedup, to: window.to * speedup }, box.w / tickPx).map((us) => ({
    x: xOf(axis, us / speedup),
    words: clock !== undefined && us >= 60 * US_PER_S ? longSpan(us) : `${us / US_PER_S} s`,
  }));
}

/** Labels below a plot, after the name of their clock if it has one. */
export function labelShapes(axis: TimeAxis, colours: Palette): Shape[] {
  const { box, clock } = axis;
  const y = box.y + box.h / 2 + 1;
  const lettering = { colour: colours.ink2, size: 12 };
  const shapesOf = ({ x, words }: Tick) => [
    vertical(x, box.y, box.y + 3, { colour: colours.ink3 }),
    text(words, x, y, { ...lettering, align: x > box.x + box.w - LABEL_PX / 2 ? 'right' : 'center' }),
  ];
  if (clock === undefined) return ticksOn(axis).flatMap(shapesOf);
  const nameEnd = box.x + textWidth(clock.name, { px: lettering.size, weight: 600 }) + 6;
  const clear = ticksOn(axis).filter(({ x }) => x > nameEnd + LABEL_PX && x < box.x + box.w - LABEL_PX);
  return [text(clock.name, box.x, y, { ...lettering, weight: 600 }), ...clear.flatMap(shapesOf)];
}

/** A track with the labels on it. */
export function trackShapes(axis: TimeAxis, filledTo: SimTime, knobX: number, colours: Palette): Shape[] {
  const { box, coveredPx = 0 } = axis;
  const track = { ...box, y: box.y + box.h * 0.16, h: box.h * 0.68 };
  const filled = panel({ ...track, w: Math.max(0, xOf(axis, filledTo) - box.x) }, 0, colours.line);
  const lettering = { colour: colours.ink2, size: 11.5, mono: true, align: 'center' } as const;
  return [
    panel(track, track.h, colours.shade, [filled]),
    ...ticksOn(axis)
      .filter(
        ({ x }) =>
          x > box.x + LABEL_PX && x < box.x + box.w - coveredPx - LABEL_PX && Math.abs(x - knobX) > KNOB_PX,
      )
      .map(({ x, words }) => text(words, x, box.y + box.h / 2, lettering)),
  ];
}

export function knobShape({ box }: TimeAxis, x: number, colour: string, colours: Palette): Shape {
  const points = [{ x, y: box.y + box.h / 2 }];
  return { is: 'circles', points, radius: box.h * 0.68 * 0.42, colour, outline: colours.paper };
}
