import type { toCanvas } from 'html-to-image';
import { must } from '../../base/assert.ts';
import { SOURCE_FONT, SOURCE_H, type Source } from './source.ts';
import { stampLayout } from './stamp-layout.ts';
import { stampPaint, svgOf } from './svg.ts';

/** How a pane leaves the page as a picture. */
export type PictureFormat = 'png' | 'svg';

/** Buttons and fieldsets that are part of what a pane shows, such as a story's steps or a curve's dots. */
const LABELS =
  '[data-ref], .term, .chart-title, .story-steps *, .timers *, .stage .switch, .stage .switch *, [role=log] *, .trade-off *, .breaking-verdict *, .receipt, .txn-strip, .txn-strip *, .imported-regions';
/** A picture ends above a story's verbs, or a lesson's buttons. */
const FOOT = '.story-foot, .lesson-foot';
/** What belongs to handling a pane and not to what it shows. */
const CONTROLS = `:is(button, [role=tablist], fieldset, .breaking-side details:not([open]), ${FOOT}):not(${LABELS})`;

/** What may not stand in XML, as it stands in a URL. */
const UNWRITABLE = /%0[0-8BCEF]|%1[\dA-F]|%EF%BF%B[EF]/g;
const LAST_TAG = /%3C%2Fsvg%3E$/;

/** The style properties that are copied. `html-to-image` keeps the first list that it is given, so this one is refilled. */
const copied: string[] = [];

/** A picture of one pane as it stands, with its fonts: at twice its size as PNG, as shapes and text as SVG. */
export async function pictureOf(pane: HTMLElement, format: PictureFormat, source: Source): Promise<Blob> {
  const filter = (node: Node) => !(node instanceof HTMLElement && node.matches(CONTROLS));
  const fonts = await (await import('html-to-image')).getFontEmbedCSS(pane);
  const height = heightOf(pane);
  if (format === 'svg')
    return new Blob([svgOf(pane, height, fonts, filter, source)], { type: 'image/svg+xml' });
  const canvas = new OffscreenCanvas(2 * pane.offsetWidth, 2 * (height + SOURCE_H));
  const ctx = must(canvas.getContext('2d'), 'a canvas');
  ctx.scale(2, 2);
  await drawPane(ctx, pane, height, source, { fontEmbedCSS: fonts, filter });
  return canvas.convertToBlob();
}

function heightOf(pane: HTMLElement): number {
  const { top, bottom } = pane.getBoundingClientRect();
  return Math.round(Math.min(pane.querySelector(FOOT)?.getBoundingClientRect().top ?? bottom, bottom) - top);
}

/** Draws a pane as the browser does, down to `height`, with its source below it. */
export async function drawPane(
  ctx: OffscreenCanvasRenderingContext2D,
  pane: HTMLElement,
  height: number,
  source: Source,
  options: Parameters<typeof toCanvas>[1],
): Promise<void> {
  const { toSvg } = await import('html-to-image');
  const { backgroundColor, color } = getComputedStyle(document.body);
  const box = pane.getBoundingClientRect();
  copied.splice(
    0,
    Infinity,
    ...(options?.includeStyleProperties ?? getComputedStyle(document.documentElement)),
  );
  const unstamp = stampPaint(pane);
  const layout = stampLayout(pane);
  // The copy keeps its place in the window, because a lesson's rings are positioned in that.
  const copy = await toSvg(pane, {
    ...options,
    includeStyleProperties: copied,
    backgroundColor,
    width: Math.ceil(box.right),
    height: Math.ceil(box.bottom),
    style: { margin: `${box.y}px 0 0 ${box.x}px`, width: `${box.width}px`, height: `${box.height}px` },
  }).finally(() => {
    unstamp();
    layout.unstamp();
  });
  const image = new Image();
  // One control character in somebody's text would spoil the image.
  image.src = copy
    .replaceAll(UNWRITABLE, '%20')
    .replace(LAST_TAG, encodeURIComponent(`<style>${layout.css}</style></svg>`));
  await image.decode();
  ctx.drawImage(image, -box.x, -box.y);
  ctx.fillStyle = backgroundColor;
  ctx.fillRect(0, height, box.width, SOURCE_H);
  ctx.fillStyle = color;
  ctx.font = SOURCE_FONT;
  ctx.fillText(source.words, 12, height + 15, box.width - 24);
}

/** The element of a pane by its name (`data-view`), null when it is not on the page now. */
export function paneElement(name: string): HTMLElement | null {
  return document.querySelector<HTMLElement>(`[data-view="${name}"]`);
}
