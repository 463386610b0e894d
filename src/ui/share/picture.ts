import type { toCanvas } from 'html-to-image';
import { must } from '../../base/assert.ts';
import { SOURCE_FONT, SOURCE_H, stampPaint, svgOf } from './svg.ts';
import type { Source } from './svg.ts';

/** How a pane leaves the page as a picture. */
export type PictureFormat = 'png' | 'svg';

/** Buttons that also say something: terms, the chart's title, a story's steps, its timers, timestamps and changefeed, and lines of the log. */
const LABELS =
  '[data-ref], .term, .chart-title, .story-steps *, .timers *, .stage .switch, .stage .switch *, [role=log] *';
/** What belongs to handling a pane and not to what it shows. */
const CONTROLS = `:is(button, [role=tablist], fieldset, .story-foot):not(${LABELS})`;

/** What may not stand in XML, as it stands in a URL. */
const UNWRITABLE = /%0[0-8BCEF]|%1[\dA-F]|%EF%BF%B[EF]/g;

/** A picture of one pane as it stands, with its fonts: at twice its size as PNG, as shapes and text as SVG. */
export async function pictureOf(pane: HTMLElement, format: PictureFormat, source: Source): Promise<Blob> {
  const filter = (node: Node) => !(node instanceof HTMLElement && node.matches(CONTROLS));
  const fonts = await (await import('html-to-image')).getFontEmbedCSS(pane);
  const height = heightOf(pane);
  if (format === 'svg')
    return new Blob([svgOf(pane, height, fonts, filter, source)], { type: 'image/svg+xml' });
  const image = await imageOf(pane, { fontEmbedCSS: fonts, filter });
  const canvas = new OffscreenCanvas(2 * image.width, 2 * (height + SOURCE_H));
  const ctx = must(canvas.getContext('2d'), 'a canvas');
  const { backgroundColor, color } = getComputedStyle(document.body);
  ctx.scale(2, 2);
  ctx.fillStyle = backgroundColor;
  ctx.drawImage(image, 0, 0);
  ctx.fillRect(0, height, image.width, SOURCE_H);
  ctx.fillStyle = color;
  ctx.font = SOURCE_FONT;
  ctx.fillText(source.words, 12, height + 15, image.width - 24);
  return canvas.convertToBlob();
}

/** A story's picture ends above its verbs. */
function heightOf(pane: HTMLElement): number {
  const { top, bottom } = pane.getBoundingClientRect();
  return Math.round((pane.querySelector('.story-foot')?.getBoundingClientRect().top ?? bottom) - top);
}

/** A pane as the browser draws it, for a canvas. One control character in somebody's text would spoil it. */
export async function imageOf(
  pane: HTMLElement,
  options: Parameters<typeof toCanvas>[1],
): Promise<HTMLImageElement> {
  const { toSvg } = await import('html-to-image');
  const { backgroundColor } = getComputedStyle(document.body);
  const image = new Image();
  stampPaint(pane);
  image.src = (await toSvg(pane, { backgroundColor, ...options })).replaceAll(UNWRITABLE, '%20');
  await image.decode();
  return image;
}

/** The element of a pane by its name (`story`, `details`), null when it is not on the page now. */
export function paneElement(name: string): HTMLElement | null {
  return document.querySelector<HTMLElement>(`[data-view="${name}"]`);
}
