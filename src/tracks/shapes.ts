/** The colors of the light theme, for pictures that are drawn without the page. The names are those of the page's palette. */
export const LIGHT_TRACK_COLORS = {
  panel: '#fffdf8',
  ink: '#12233f',
  ink2: '#46556e',
  ink3: '#5c697e',
  onInk: '#fffdf8',
  line: '#d9d6cc',
  hairline: '#e7e4da',
  deep: '#0d4f7c',
  accent: '#a01c78',
  s1: '#1f6f9f',
  s2: '#7a5ea8',
  s3: '#ad7a1c',
  s4: '#27734f',
  s5: '#c2491d',
  s6: '#0a9396',
  warn: '#8f5b08',
  bad: '#b81414',
  ok: '#27734f',
};

export type Color = keyof typeof LIGHT_TRACK_COLORS;
export type TrackColors = Readonly<Record<Color, string>>;

export interface TrackFont {
  readonly px: number;
  readonly weight: number;
}

/** A path is filled, unless it has a `strokeWidth`. */
export interface Paint {
  readonly color: Color;
  readonly opacity?: number;
  readonly strokeWidth?: number;
}

/**
 * All that is drawn with one paint. Boxes and lines are numerous, so they stay numbers: formatting them as path data, for the canvas to parse
 * again, would be the largest cost of a zoom.
 */
export interface PathShape extends Paint {
  readonly is: 'path';
  readonly boxes: readonly Box[];
  /** Each line's points, as x and y in turn. A filled line is a polygon. */
  readonly lines: readonly (readonly number[])[];
  /** Any other outlines, as SVG path data. */
  readonly d: string;
}

/** A line of text. `x` is its left edge, `y` its baseline, and `w` its measured width. */
export interface TextShape extends TrackFont {
  readonly is: 'text';
  readonly text: string;
  readonly x: number;
  readonly y: number;
  readonly w: number;
  readonly color: Color;
}

export type Shape = PathShape | TextShape;

export interface Box {
  readonly x: number;
  readonly y: number;
  readonly w: number;
  readonly h: number;
}

/** Rounds a coordinate to a tenth of a pixel, which keeps path data short. */
export function px(value: number): number {
  return Math.round(value * 10) / 10;
}

export function rectPath({ x, y, w, h }: Box): string {
  return `M${px(x)} ${px(y)}h${px(w)}v${px(h)}h${-px(w)}z`;
}

export function linePath(x1: number, y1: number, x2: number, y2: number): string {
  return `M${px(x1)} ${px(y1)}L${px(x2)} ${px(y2)}`;
}

/** The small symbols that mark events, as path data around a center. All are filled, and their outlines run clockwise so that overlapping ones leave no holes. */
export const GLYPHS = {
  dot: (x: number, y: number) => `M${px(x - 2.6)} ${px(y)}a2.6 2.6 0 1 1 5.2 0a2.6 2.6 0 1 1 -5.2 0z`,
  down: (x: number, y: number) => `M${px(x - 3.5)} ${px(y - 3)}h7l-3.5 6.5z`,
  up: (x: number, y: number) => `M${px(x + 3.5)} ${px(y + 3)}h-7l3.5 -6.5z`,
  diamond: (x: number, y: number) => `M${px(x)} ${px(y - 3.5)}l3.5 3.5l-3.5 3.5l-3.5 -3.5z`,
  hollowDiamond: (x: number, y: number) =>
    `M${px(x)} ${px(y - 4)}l4 4l-4 4l-4 -4zm0 1.6l-2.4 2.4l2.4 2.4l2.4 -2.4z`,
  bar: (x: number, y: number) => rectPath({ x: x - 5, y: y - 1.5, w: 10, h: 3 }),
  cross: (x: number, y: number) =>
    `M${px(x)} ${px(y - 1)}l2.5 -2.5l1 1l-2.5 2.5l2.5 2.5l-1 1l-2.5 -2.5l-2.5 2.5l-1 -1l2.5 -2.5l-2.5 -2.5l1 -1z`,
};

export type Glyph = keyof typeof GLYPHS;

/** Estimates a text's width where no font can be measured. It errs on the wide side for Inter, Helvetica and Arial. */
export function estimateTextWidth(text: string, { px: size, weight }: TrackFont): number {
  const count = (pattern: RegExp) => text.match(pattern)?.length ?? 0;
  const narrow = count(/[ ijlftr.,:;·'()[\]]/g);
  const wide = count(/[mwMW%∞→…\u2e80-\uffef]/g);
  return (0.36 * narrow + wide + 0.64 * (text.length - narrow - wide)) * size * (weight > 400 ? 1.05 : 1);
}
