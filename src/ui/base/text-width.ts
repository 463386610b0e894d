import { widthInLetters } from '../strings/format.ts';

/** A font in which the page's text is measured, whether the text is drawn on a canvas, in SVG or in HTML. */

export interface Font {
  readonly px: number;
  readonly weight?: number;
  readonly mono?: boolean;
  /** If true, every digit is measured as the widest digit, so that a label keeps its width while its number changes. */
  readonly tabular?: boolean;
}

/** Returns the font of a label whose CSS font size is `max(least, size × --u)`, where `--u` is the page's scale factor. */
export function labelFont(size: number, unit: number, weight = 400, least = 11): Font {
  return { px: Math.max(least, size * unit), weight, tabular: true };
}

const SANS = "'Inter', system-ui, 'Liberation Sans', sans-serif";
const MONO = "'JetBrains Mono', ui-monospace, 'Liberation Mono', monospace";

/**
 * The size limit of the cache of text widths: enough for every label of a large cluster. A full cache is cleared, which costs one slow
 * frame.
 */
const KEPT_MAX = 8_000;
/** Without a browser, as in unit tests, a letter is this many em wide, and a Chinese character twice that. */
const LETTER_EM = 0.55;

/** A cache of text widths, because measuring is the slowest part of drawing labels. */
const widths = new Map<string, number>();
const ruler = typeof document === 'undefined' ? null : document.createElement('canvas').getContext('2d');

/** Formats a font for a canvas context's `font` property. */
export function cssFont({ px, weight = 400, mono = false }: Font): string {
  return `${weight} ${px}px ${mono ? MONO : SANS}`;
}

export function textWidth(text: string, font: Font): number {
  if (ruler === null) return widthInLetters(text) * LETTER_EM * font.px;
  const measured = font.tabular === true ? text.replaceAll(/\d/g, '4') : text;
  const key = `${font.px} ${font.weight} ${font.mono} ${measured}`;
  const known = widths.get(key);
  if (known !== undefined) return known;
  if (widths.size >= KEPT_MAX) widths.clear();
  ruler.font = cssFont(font);
  const { width } = ruler.measureText(measured);
  widths.set(key, width);
  return width;
}

/** `text`, or as much of it as fits into `width` with an ellipsis; '' when not even that does. */
export function fitTextToWidth(text: string, font: Font, width: number): string {
  if (textWidth(text, font) <= width) return text;
  let longest = '';
  for (let length = 1; length < text.length; length++) {
    const cut = `${text.slice(0, length).trimEnd()}…`;
    if (textWidth(cut, font) > width) break;
    longest = cut;
  }
  return longest;
}

/** Clears the cache of text widths. A font that loads late changes every width. */
export function forgetWidths(): void {
  widths.clear();
}
