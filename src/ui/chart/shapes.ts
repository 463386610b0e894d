import type { Point, Rect } from '../base/geometry.ts';
import type { TextStyle, Stroke } from '../base/pen.ts';

/** A drawing primitive in pixels. A chart is laid out as these, so they are all that a canvas or SVG renderer must draw. */
export type Shape = Polyline | Polygon | Circles | TextShape | PanelShape;

export interface ShapeStyle {
  readonly colour: string;
  readonly opacity?: number;
  /** The shape's `data-*` attributes. Like the tooltip in `title`, they are used only in SVG. */
  readonly data?: Readonly<Record<`data-${string}`, string>>;
  readonly title?: string;
}

interface Polyline extends ShapeStyle, Stroke {
  readonly is: 'polyline';
  readonly points: readonly Point[];
}

interface Polygon extends ShapeStyle {
  readonly is: 'polygon';
  readonly points: readonly Point[];
}

interface Circles extends ShapeStyle {
  readonly is: 'circles';
  readonly points: readonly Point[];
  readonly radius: number;
  readonly outline?: string;
}

/** One line of text, with `y` at its vertical middle. */
export interface TextShape extends ShapeStyle, TextStyle, Point {
  readonly is: 'text';
  readonly words: string;
  /** Texts that the story's chart shows instead of `words` if those have no room, longest first. */
  readonly shorter?: readonly string[];
}

/** A filled box that clips its shapes. */
export interface PanelShape extends ShapeStyle {
  readonly is: 'panel';
  readonly box: Rect;
  readonly radius: number;
  readonly shapes: readonly Shape[];
}

export function text(
  words: string,
  x: number,
  y: number,
  textStyle: TextStyle & Pick<TextShape, 'shorter'>,
): TextShape {
  return { ...textStyle, is: 'text', words, x, y };
}

export function horizontalLineShape(from: number, to: number, y: number, style: ShapeStyle & Stroke): Shape {
  return { ...style, is: 'polyline', points: [from, to].map((x) => ({ x, y })) };
}

export function verticalLineShape(x: number, from: number, to: number, style: ShapeStyle & Stroke): Shape {
  return { ...style, is: 'polyline', points: [from, to].map((y) => ({ x, y })) };
}

export function roundedPanelShape(
  box: Rect,
  radius: number,
  colour: string,
  shapes: readonly Shape[] = [],
): Shape {
  return { is: 'panel', box, radius: Math.min(radius, box.w / 2, box.h / 2), colour, shapes };
}
