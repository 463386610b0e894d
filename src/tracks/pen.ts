import type { TimeScale } from '../axis/time.ts';
import type { TimeRange } from '../model/range.ts';
import { formatDuration, formatTimeToMs, formatTimeToUs, US_PER_S } from '../model/time.ts';
import type { SimTime } from '../model/time.ts';
import type { TrackId, Tracks } from '../model/tracks.ts';
import type { LagSampleRef, WriteId } from '../model/waterfall.ts';
import { capitalized } from '../model/words/capitalized.ts';
import type { TrackLabels, TrackWords } from './labels.ts';
import { GLYPHS, px } from './shapes.ts';
import type { Box, Color, Glyph, Paint, Shape, TextShape, TrackFont } from './shapes.ts';

export const FONTS = {
  name: { px: 11, weight: 600 },
  label: { px: 10.5, weight: 400 },
  strong: { px: 10.5, weight: 600 },
} as const satisfies Record<string, TrackFont>;

/** The height of a line of labels, and of a band with a label inside. */
export const LINE_PX = 13;
/** In a range up to this long, times are written to the microsecond. */
const EXACT_TIMES_US = US_PER_S / 2;
/** A text is left out rather than cut to less than this width. */
const CUT_TEXT_MIN_PX = 44;

/** What a place in the drawing stands for. */
export interface Reading {
  readonly title: string;
  readonly details: readonly string[];
  /** When it happened or began. */
  readonly at: SimTime;
  readonly track: TrackId;
  /** The lag or write that can be explained further. */
  readonly lag?: LagSampleRef;
  readonly write?: WriteId;
}

/** An area of the drawing that can be pointed at. An event has a time `at`; any other spot reads differently at each place. */
export interface Spot extends Box {
  readonly at?: SimTime;
  readonly read: (at: SimTime, y: number) => Reading | null;
}

/** One of the three parts of the drawing, which lie below each other. Each has its own origin, so the body can scroll between the others. */
export interface Part {
  readonly height: number;
  readonly shapes: readonly Shape[];
  readonly spots: readonly Spot[];
}

/** One entry of the legend. Without a `glyph` it shows a swatch. */
export interface LegendItem extends Paint {
  readonly text: string;
  readonly glyph?: Glyph;
}

export interface TextStyle {
  readonly font?: TrackFont;
  readonly color?: Color;
  /** If true, the text hides the lines behind it. */
  readonly isBacked?: boolean;
}

/** What all parts of one drawing have in common. */
export interface Sheet {
  readonly tracks: Tracks;
  readonly range: TimeRange;
  readonly origin: SimTime | null;
  readonly width: number;
  /** The left edge and width of the area to which the time axis applies. The tracks' names are on its left, and their scales on its right. */
  readonly plot: { readonly x: number; readonly w: number };
  /** The time axis. It continues beyond the plot's edges. */
  readonly xOfTime: TimeScale;
  readonly words: TrackWords;
  readonly measure: (text: string, font: TrackFont) => number;
  /** The legend's entries by their texts. Whatever draws a symbol adds its entry. */
  readonly legend: Map<string, LegendItem>;
}

/** Collects the shapes and spots of one part of the drawing. Paths of the same paint become one shape, and all text lies above them. */
export class Pen {
  readonly spots: Spot[] = [];
  readonly labels: TrackLabels;
  readonly left: number;
  readonly right: number;
  private readonly paths = new Map<string, OpenPath>();
  /** The path that was last added to. Hundreds of dots in a row have the same paint. */
  private last: { readonly paint: Paint; readonly path: OpenPath } | undefined;
  private readonly backing = openPath({ color: 'panel' });
  private readonly texts: TextShape[] = [];

  constructor(readonly sheet: Sheet) {
    this.labels = sheet.words.labels;
    this.left = sheet.plot.x;
    this.right = sheet.plot.x + sheet.plot.w;
  }

  get shapes(): Shape[] {
    return [
      ...this.paths.values(),
      ...(this.backing.boxes.length === 0 ? [] : [this.backing]),
      ...this.texts,
    ];
  }

  /** Returns the x of a time, or that of the nearest edge of the plot if the time is outside the range. */
  x(at: SimTime): number {
    const { range, xOfTime } = this.sheet;
    return xOfTime(Math.max(range.from, Math.min(range.to, at)));
  }

  shows({ from, to }: TimeRange): boolean {
    return from <= this.sheet.range.to && to >= this.sheet.range.from;
  }

  showsTime(at: SimTime): boolean {
    return this.shows({ from: at, to: at });
  }

  /** Returns the box of a period within a lane. It is at least one pixel wide. */
  boxOf({ from, to }: TimeRange, y: number, h: number): Box {
    const x = Math.min(this.x(from), this.right - 1);
    return { x, y, w: Math.max(1, this.x(to) - x), h };
  }

  path(paint: Paint, data: string): void {
    this.pathOf(paint).d += data;
  }

  /** Draws a line through `points`, which are x and y in turn, or fills its outline if the paint has no stroke. */
  line(paint: Paint, points: readonly number[]): void {
    this.pathOf(paint).lines.push(points);
  }

  rect(paint: Paint, box: Box): void {
    this.pathOf(paint).boxes.push(box);
  }

  glyph(glyph: Glyph, color: Color, x: number, y: number): void {
    this.path({ color }, GLYPHS[glyph](x, y));
  }

  explain(item: LegendItem): void {
    this.sheet.legend.set(item.text, item);
  }

  width(text: string, font: TrackFont = FONTS.label): number {
    return this.sheet.measure(text, font);
  }

  /** Writes a text with its left edge at `x` and its middle at `y`. Returns its width. */
  text(
    text: string,
    x: number,
    y: number,
    { font = FONTS.label, color = 'ink2', isBacked }: TextStyle = {},
  ): number {
    if (text === '') return 0;
    const w = this.width(text, font);
    if (isBacked === true) this.backing.boxes.push({ x: x - 1, y: y - 5.5, w: w + 2, h: 11 });
    this.texts.push({ is: 'text', text, x: px(x), y: px(y + 0.36 * font.px), w, color, ...font });
    return w;
  }

  /** Writes a scale's label in the margin to the right of the plot, if it fits there. */
  scaleText(text: string, y: number, style: TextStyle = { color: 'ink3' }): void {
    this.text(
      this.firstFitting([text], this.sheet.width - this.right - 5, style.font),
      this.right + 5,
      y,
      style,
    );
  }

  /** Returns the first of `texts` that fits into `room`; '' if none does. */
  firstFitting(texts: readonly string[], room: number, font?: TrackFont): string {
    return room < 6 ? '' : (texts.find((text) => this.width(text, font) <= room) ?? '');
  }

  /** Like `firstFitting`, but if none fits, cuts the last one short with an ellipsis. */
  fitted(texts: readonly string[], room: number, font?: TrackFont): string {
    const whole = this.firstFitting(texts, room, font);
    if (whole !== '' || room < CUT_TEXT_MIN_PX) return whole;
    const text = texts.at(-1) ?? '';
    for (let length = Math.floor((text.length * room) / this.width(text, font)); length > 0; length--) {
      const cut = `${text.slice(0, length).trimEnd()}…`;
      if (this.width(cut, font) <= room) return cut;
    }
    return '';
  }

  /** Draws one state of a state timeline: a colored box with the longest of `texts` that fits. */
  band(box: Box, paint: Paint, texts: readonly string[]): void {
    const isSolid = paint.opacity === undefined;
    const drawn = { ...box, w: box.w > 3 ? box.w - 1 : box.w };
    this.rect({ color: 'panel' }, drawn);
    this.rect(paint, drawn);
    const font = isSolid ? FONTS.strong : FONTS.label;
    const text = this.firstFitting(texts, box.w - 8, font);
    this.text(text, box.x + 4, box.y + box.h / 2, { font, color: isSolid ? 'onInk' : 'ink' });
  }

  time(at: SimTime): string {
    const { from, to } = this.sheet.range;
    return to - from <= EXACT_TIMES_US ? formatTimeToUs(at) : formatTimeToMs(at);
  }

  period({ from, to }: TimeRange): string {
    const length = formatDuration(to - from);
    return to >= this.sheet.tracks.until
      ? this.labels.since(formatTimeToUs(from), length)
      : this.labels.period(formatTimeToUs(from), formatTimeToUs(to), length);
  }

  /** Makes an event or a period explain itself. A box too narrow to point at is widened. The texts are made only when they are read. */
  event(box: Box, track: TrackId, when: SimTime | TimeRange, describe: () => Partial<Reading>): void {
    const at = typeof when === 'number' ? when : when.from;
    const margin = Math.max(0, (9 - box.w) / 2);
    const read = (): Reading => {
      const { title = '', details = [], ...rest } = describe();
      const time = typeof when === 'number' ? formatTimeToUs(when) : this.period(when);
      return { at, track, ...rest, title: capitalized(title), details: [time, ...details] };
    };
    this.spots.push({ ...box, x: box.x - margin, w: box.w + 2 * margin, at, read });
  }

  private pathOf(paint: Paint): OpenPath {
    if (this.last?.paint === paint) return this.last.path;
    const key = `${paint.color} ${paint.opacity} ${paint.strokeWidth}`;
    const path = this.paths.get(key) ?? openPath(paint);
    this.paths.set(key, path);
    this.last = { paint, path };
    return path;
  }
}

/** A shape that a pen is still adding to. */
type OpenPath = ReturnType<typeof openPath>;

function openPath(paint: Paint) {
  return { is: 'path' as const, ...paint, boxes: [] as Box[], lines: [] as (readonly number[])[], d: '' };
}
