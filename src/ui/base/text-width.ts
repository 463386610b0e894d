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

const SANS_FONT_STACK = "'Inter', system-ui, 'Liberation Sans', sans-serif";
const MONO = "'JetBrains Mono', ui-monospace, 'Liberation Mono', monospace";

/**
 * The size limit of the cache of text widths: enough for every label of a large cluster. A full cache is cleared, which costs one slow
 * frame.
 */
const KEPT_MAX = 8_000;
/** Without a browser, as in unit tests, a letter is this many em wide, and a Chinese character twice that. */
const LETTER_EM = 0.55;

/** A cache of text widths, because measuring is the slowest part of drawing labels. */
const widthCache = new Map<string, number>();
const measureContext =
  typeof document === 'undefined' ? null : document.createElement('canvas').getContext('2d');

/** Formats a font for a canvas context's `font` property. */
export function cssFont({ px, weight = 400, mono = false }: Font): string {
  return `${weight} ${px}px ${mono ? MONO : SANS_FONT_STACK}`;
}

export function textWidth(text: string, font: Font): number {
  if (measureContext === null) return widthInLetters(text) * LETTER_EM * font.px;
  const textToMeasure = font.tabular === true ? text.replaceAll(/\d/g, '4') : text;
  const key = `${font.px} ${font.weight} ${font.mono} ${textToMeasure}`;
  const cachedWidth = widthCache.get(key);
  if (cachedWidth !== undefined) return cachedWidth;
  if (widthCache.size >= KEPT_MAX) widthCache.clear();
  measureContext.font = cssFont(font);
  const { width } = measureContext.measureText(textToMeasure);
  widthCache.set(key, width);
  return width;
}

/** `text`, or as much of it as fits into `width` with an ellipsis; '' when not even that does. */
export function fitTextToWidth(text: string, font: Font, width: number): string {
  if (textWidth(text, font) <= width) return text;
  let longestFit = '';
  for (let length = 1; length < text.length; length++) {
    const truncatedText = `${text.slice(0, length).trimEnd()}…`;
    if (textWidth(truncatedText, font) > width) break;
    longestFit = truncatedText;
  }
  return longestFit;
}

/** Returns the first of `texts` that fits into `width`; undefined if none does. */
export function firstTextThatFits(texts: readonly string[], font: Font, width: number): string | undefined {
  return texts.find((text) => textWidth(text, font) <= width);
}

/** Clears the cache of text widths. A font that loads late changes every width. */
export function forgetWidths(): void {
  widthCache.clear();
}
