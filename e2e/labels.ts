import type { BrowserContext, Page } from '@playwright/test';
import { expect, painted } from './helpers.ts';

/** A desk, a laptop under its browser's bars, and a phone. */
export const SCREENS = [
  { width: 1440, height: 900 },
  { width: 1366, height: 650 },
  { width: 390, height: 844 },
] as const;

interface Box {
  words: string;
  left: number;
  right: number;
  top: number;
  bottom: number;
}

/** The texts that are on a canvas now, in its own pixels. */
type Lettered = HTMLCanvasElement & { texts?: Box[] };

/** Makes every canvas remember the text that is painted on it. Call it before the page opens. */
export async function watchCanvases(page: Page | BrowserContext): Promise<void> {
  await page.addInitScript(() => {
    const proto = CanvasRenderingContext2D.prototype;
    const [clearRect, fillText] = [Reflect.get(proto, 'clearRect'), Reflect.get(proto, 'fillText')];
    // Every layer of the page clears all of its canvas.
    proto.clearRect = function (...area) {
      (this.canvas as Lettered).texts = [];
      clearRect.apply(this, area);
    };
    proto.fillText = function (words, x, y) {
      const { a, d, e, f } = this.getTransform();
      const size = this.measureText(words);
      if (this.globalAlpha > 0.5 && words.trim() !== '')
        (this.canvas as Lettered).texts?.push({
          words,
          left: (x - size.actualBoundingBoxLeft) * a + e,
          right: (x + size.actualBoundingBoxRight) * a + e,
          top: (y - size.actualBoundingBoxAscent) * d + f,
          bottom: (y + size.actualBoundingBoxDescent) * d + f,
        });
      fillText.call(this, words, x, y);
    };
  });
}

/** Marks and pictures are fetched when they are first needed. Playwright's `networkidle` comes only once for a document. */
export async function fetched(page: Page): Promise<void> {
  await page.evaluate(async () => {
    do {
      performance.clearResourceTimings();
      await new Promise((resolve) => setTimeout(resolve, 500));
    } while (performance.getEntriesByType('resource').length > 0);
  });
}

/** It polls, because a story's ending arrives by itself, and the stage takes a frame to make room for it. */
export async function expectWholeLabels(page: Page, where: string): Promise<void> {
  await painted(page);
  await painted(page);
  const settles = expect.configure({ soft: true, timeout: 2_000 });
  await settles.poll(() => badLabels(page), where).toEqual([]);
}

/**
 * Labels of DOM, SVG and canvas that are cut off, lie on each other or touch a verb's border, one line for each.
 * The story's title may be shortened to 140 px, and any other text if half of it shows and a tooltip has all of it.
 */
export function badLabels(page: Page): Promise<string[]> {
  return page.evaluate(() => {
    const SLACK = 2.5;
    const faults = new Set<string>();
    const boxes: (Box & { source: Node | null; layer: Element | null })[] = [];
    const isSeen = (element: Element) =>
      element.checkVisibility({ opacityProperty: true, visibilityProperty: true });

    /** Trims a box to what its ancestors show. Null if that is nothing; else whether an edge that cannot scroll cuts it. */
    const clip = (box: Box, element: Element): boolean | null => {
      let isCut = false;
      for (let at: Element | null = element; at !== null; at = at.parentElement) {
        const { overflowX, overflowY, display, clipPath } = getComputedStyle(at);
        // A button for the keyboard is hidden like this until it has the focus.
        if (clipPath === 'inset(50%)') return null;
        const clips = at.matches('canvas') || overflowX !== 'visible' || overflowY !== 'visible';
        if (!clips || display === 'contents') continue;
        const { left, right, top, bottom, width } = at.getBoundingClientRect();
        // Words for screen readers stand in a box of one pixel.
        if (width <= 2) return null;
        isCut ||= !/auto|scroll/.test(overflowX) && (box.left < left - SLACK || box.right > right + SLACK);
        isCut ||= !/auto|scroll/.test(overflowY) && (box.top < top - SLACK || box.bottom > bottom + SLACK);
        Object.assign(box, {
          left: Math.max(box.left, left),
          right: Math.min(box.right, right),
          top: Math.max(box.top, top),
          bottom: Math.min(box.bottom, bottom),
        });
        if (box.right <= box.left || box.bottom <= box.top) return null;
      }
      return isCut || box.left < -SLACK || box.right > innerWidth + SLACK;
    };
    /** What scrolls passes under a sticky part, which hides it. */
    const layerOf = (element: Element | null): Element | null =>
      element === null || getComputedStyle(element).position === 'sticky'
        ? element
        : layerOf(element.parentElement);
    const marginIn = (frame: DOMRect, { left, right, top, bottom }: Box) =>
      Math.min(left - frame.left, frame.right - right, top - frame.top, frame.bottom - bottom);
    const take = (box: Box, element: Element, source: Node | null = null) => {
      const whole = box.right - box.left;
      const isCut = clip(box, element);
      if (isCut === null) return;
      const shows = box.right - box.left;
      const isAllowed =
        element.closest('h1') === null
          ? element.closest('[title]') !== null && shows > whole / 2
          : shows >= 140;
      if (isCut && !isAllowed) faults.add(`cut off: "${box.words}"`);
      const verb = element.closest('.story-verb')?.getBoundingClientRect();
      if (verb !== undefined && marginIn(verb, box) < SLACK) faults.add(`on its border: "${box.words}"`);
      boxes.push({ ...box, source, layer: layerOf(element) });
    };

    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    for (let node = walker.nextNode(); node !== null; node = walker.nextNode()) {
      const [words, element] = [(node.textContent ?? '').trim(), node.parentElement];
      if (
        words === '' ||
        element === null ||
        element.closest('select, script, style, title, textarea') !== null ||
        !isSeen(element)
      )
        continue;
      const range = document.createRange();
      const from = (node.textContent ?? '').indexOf(words);
      range.setStart(node, from);
      range.setEnd(node, from + words.length);
      // The letters are lower than their line.
      for (const { left, right, top, height } of [...range.getClientRects()].filter(({ width }) => width > 1))
        take({ words, left, right, top: top + 0.19 * height, bottom: top + 0.81 * height }, element, node);
    }
    for (const canvas of [...document.querySelectorAll<Lettered>('canvas')].filter(isSeen)) {
      const { x, y, width } = canvas.getBoundingClientRect();
      const k = width / canvas.width;
      for (const { words, left, right, top, bottom } of canvas.texts ?? [])
        take(
          { words, left: x + left * k, right: x + right * k, top: y + top * k, bottom: y + bottom * k },
          canvas,
        );
    }
    const overlap = (a: Box, b: Box) =>
      Math.min(a.right, b.right) - Math.max(a.left, b.left) > SLACK &&
      Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > SLACK;
    // A text with an ellipsis has two boxes: the whole, and the part that shows.
    const canCollide = (a: (typeof boxes)[number], b: typeof a) =>
      a.layer === b.layer && (a.source === null || a.source !== b.source);
    for (const [i, a] of boxes.entries())
      for (const b of boxes.slice(i + 1).filter((other) => canCollide(a, other) && overlap(a, other)))
        faults.add(`"${a.words}" on "${b.words}"`);
    return [...faults];
  });
}
