import { must } from '../../base/assert.ts';
import { ATTRIBUTION_HEIGHT, type Attribution } from './attribution.ts';
import { paneToSvg } from './svg.ts';

/** The file format in which a pane is exported as an image. */
export type PictureFormat = 'png' | 'svg';

/** The selector of the footer with a story's action buttons or a lesson's buttons. An exported image ends above that footer. */
const FOOT = '.story-foot, .lesson-foot';
/**
 * The controls that an exported image leaves out. Other buttons stay, since many show a state, such as a stalled disk or a rule that is
 * off.
 */
const CONTROLS_SELECTOR = `${FOOT}, .story-head button:not([data-caption] *), .story-offers, .story-turn, .story-under .btn, .stage-log-button, [data-not-pictured]`;

/** Exports one pane as it looks now, with its fonts: as a PNG of twice its size, or as an SVG of shapes and text. */
export async function exportImage(
  pane: HTMLElement,
  format: PictureFormat,
  source: Attribution,
): Promise<Blob> {
  const fonts = await embeddedFonts();
  const height = heightAboveFooter(pane);
  const svg = paneToSvg(pane, height, fonts, source, CONTROLS_SELECTOR);
  if (format === 'svg') return new Blob([svg], { type: 'image/svg+xml' });
  const canvas = new OffscreenCanvas(2 * pane.offsetWidth, 2 * (height + ATTRIBUTION_HEIGHT));
  const ctx = must(canvas.getContext('2d'), 'a canvas');
  ctx.scale(2, 2);
  await drawSvg(ctx, svg);
  return canvas.convertToBlob();
}

export function heightAboveFooter(pane: HTMLElement): number {
  const { top, bottom } = pane.getBoundingClientRect();
  return Math.round(Math.min(pane.querySelector(FOOT)?.getBoundingClientRect().top ?? bottom, bottom) - top);
}

/** The page's `@font-face` rules with their files inlined, because an image may fetch nothing. */
export async function embeddedFonts(): Promise<string> {
  const fontFaceRules = [...document.styleSheets]
    .filter(({ href }) => href?.startsWith(location.origin) ?? true)
    .flatMap((sheet) => [...sheet.cssRules].filter((rule) => rule instanceof CSSFontFaceRule))
    .map(async ({ cssText, parentStyleSheet }) => {
      const [, path = ''] = /url\("?([^")]+)/.exec(cssText) ?? [];
      const file = await fetch(new URL(path, parentStyleSheet?.href ?? document.baseURI));
      const bytes = new Uint8Array(await file.arrayBuffer());
      return cssText.replace(path, `data:font/woff2;base64,${bytes.toBase64()}`);
    });
  // If a font cannot be fetched, the exported image falls back to the system's fonts.
  return (await Promise.all(fontFaceRules.map((face) => face.catch(() => '')))).join('');
}

export async function drawSvg(ctx: OffscreenCanvasRenderingContext2D, svg: string): Promise<void> {
  const image = new Image();
  image.src = `data:image/svg+xml,${encodeURIComponent(svg)}`;
  await image.decode();
  ctx.drawImage(image, 0, 0);
}

/** Returns a pane's element by its name (`data-view`); null if the pane is not on the page. */
export function paneElement(name: string): HTMLElement | null {
  return document.querySelector<HTMLElement>(`[data-view="${name}"]`);
}
