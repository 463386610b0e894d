import type { Point, Rect } from '../base/geometry.ts';
import type { Lettering, Stroke } from '../base/pen.ts';

/** A chart in pixels: all that a canvas or an SVG has to know how to draw. */
export type Shape = Polyline | Polygon | Circles | Text | Panel;

export interface Common {
  readonly colour: string;
  readonly opacity?: number;
  /** In SVG: attributes, and a tooltip. */
  readonly data?: Readonly<Record<`data-${string}`, string>>;
  readonly title?: string;
}

interface Polyline extends Common, Stroke {
  readonly is: 'polyline';
  readonly points: readonly Point[];
}

interface Polygon extends Common {
  readonly is: 'polygon';
  readonly points: readonly Point[];
}

interface Circles extends Common {
  readonly is: 'circles';
  readonly points: readonly Point[];
  readonly radius: number;
  readonly outline?: string;
}

/** `y` is the middle of the line. */
export interface Text extends Common, Lettering, Point {
  readonly is: 'text';
  readonly words: string;
}

/** A filled box that clips its shapes. */
export interface Panel extends Common {
  readonly is: 'panel';
  readonly box: Rect;
  readonly radius: number;
  readonly shapes: readonly Shape[];
}

export function text(words: string, x: number, y: number, lettering: Lettering): Shape {
  return { ...lettering, is: 'text', words, x, y };
}

export function horizontal(from: number, to: number, y: number, style: Common & Stroke): Shape {
  return { ...style, is: 'polyline', points: [from, to].map((x) => ({ x, y })) };
}

export function vertical(x: number, from: number, to: number, style: Common & Stroke): Shape {
  return { ...style, is: 'polyline', points: [from, to].map((y) => ({ x, y })) };
}

export function panel(box: Rect, radius: number, colour: string, shapes: readonly Shape[] = []): Shape {
  return { is: 'panel', box, radius: Math.min(radius, box.w / 2, box.h / 2), colour, shapes };
}
