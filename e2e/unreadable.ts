import type { Page } from '@playwright/test';

/**
 * Text that a person cannot read: outside the window, cut off by its box without an ellipsis or a scroll bar, or
 * lying over other text. One line for each.
 */
export function unreadable(page: Page): Promise<readonly string[]> {
  return page.evaluate(() => {
    interface Piece {
      readonly words: string;
      readonly element: Element;
      readonly box: DOMRect;
    }
    const found: string[] = [];
    const pieces: Piece[] = [];
    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    for (let node = walker.nextNode(); node !== null; node = walker.nextNode()) {
      const element = node.parentElement;
      const words = (node.textContent ?? '').trim();
      if (element === null || words === '' || element.closest('script, style, option, .sr-only') !== null)
        continue;
      if (!element.checkVisibility({ opacityProperty: true, visibilityProperty: true })) continue;
      const range = document.createRange();
      range.selectNodeContents(node);
      const boxes = [...range.getClientRects()].filter((box) => box.width > 1 && box.height > 1);
      for (const box of boxes) {
        const seen = clipOf(element, box);
        if (seen === 'hidden') continue;
        if (seen === 'cut') found.push(`cut off: "${words.slice(0, 60)}"`);
        else pieces.push({ words, element, box });
      }
    }
    for (const { words, box } of pieces) {
      if (box.left < -1 || box.right > innerWidth + 1)
        found.push(`outside the window: "${words.slice(0, 60)}"`);
    }
    for (const [i, a] of pieces.entries()) {
      for (const b of pieces.slice(i + 1).filter((other) => overlap(a, other)))
        found.push(`over each other: "${a.words.slice(0, 40)}" and "${b.words.slice(0, 40)}"`);
    }
    if (document.documentElement.scrollWidth > innerWidth + 1) found.push('the page scrolls sideways');
    return found;

    function overlap(a: Piece, b: Piece): boolean {
      if (a.element.contains(b.element) || b.element.contains(a.element)) return false;
      const across = Math.min(a.box.right, b.box.right) - Math.max(a.box.left, b.box.left);
      const down = Math.min(a.box.bottom, b.box.bottom) - Math.max(a.box.top, b.box.top);
      // Lines of one paragraph touch by their leading.
      return across > 2 && down > 5;
    }

    /** `hidden`: scrolled away or shortened on purpose; `cut`: a person would want to see it and cannot. */
    function clipOf(element: Element, box: DOMRect): 'whole' | 'hidden' | 'cut' {
      for (let at: Element | null = element; at !== null; at = at.parentElement) {
        const style = getComputedStyle(at);
        const clips = style.overflowX !== 'visible' || style.overflowY !== 'visible';
        if (!clips) continue;
        const frame = at.getBoundingClientRect();
        // Words for screen readers stand in a box of one pixel.
        if (frame.width <= 1 && frame.height <= 1) return 'hidden';
        const out =
          box.right > frame.right + 2 ||
          box.left < frame.left - 2 ||
          box.bottom > frame.bottom + 4 ||
          box.top < frame.top - 4;
        if (!out) continue;
        const scrolls = /auto|scroll/.test(style.overflowX + style.overflowY);
        const shortened = style.textOverflow === 'ellipsis' || style.webkitLineClamp !== 'none';
        return scrolls || shortened ? 'hidden' : 'cut';
      }
      return 'whole';
    }
  });
}
