const STAMP = 'data-stamp';

/**
 * The browser lays out a pane's copy anew: scrolled to its top, with scroll bars over its edge, and with rounded widths that make
 * a full row wrap. This marks the elements that would move, and returns a style sheet that keeps them in place.
 */
export function stampLayout(pane: HTMLElement): { css: string; unstamp: () => void } {
  const stamps = [...pane.querySelectorAll(':not(svg *)')]
    .map((element) => ({ element, rule: scrollRuleOf(element) + wrapRuleOf(element) }))
    .filter(({ rule }) => rule !== '');
  for (const [index, { element }] of stamps.entries()) element.setAttribute(STAMP, String(index));
  const rules = stamps.map(({ rule }, index) => `[${STAMP}="${index}"] { ${rule} }`);
  return {
    css: ['* { scrollbar-width: none !important }', ...rules].join(' '),
    unstamp() {
      for (const { element } of stamps) element.removeAttribute(STAMP);
    },
  };
}

/** A transform would also move a lesson's rings, which are fixed in the window. */
function scrollRuleOf(element: Element): string {
  const { scrollTop = 0, scrollLeft = 0 } = element.parentElement ?? {};
  if (scrollTop === 0 && scrollLeft === 0) return '';
  const { position, top, left } = getComputedStyle(element);
  if (position === 'fixed' || position === 'sticky') return '';
  const [y, x] = [(parseFloat(top) || 0) - scrollTop, (parseFloat(left) || 0) - scrollLeft];
  return `position: ${position === 'static' ? 'relative' : position} !important; inset: ${y}px auto auto ${x}px !important;`;
}

function wrapRuleOf(element: Element): string {
  if (getComputedStyle(element).flexWrap !== 'wrap') return '';
  const boxes = [...element.children].flatMap((child) => [...child.getClientRects()]);
  const isOneRow = boxes.length > 1 && boxes.every(({ top }) => boxes.every(({ bottom }) => top < bottom));
  return isOneRow ? 'flex-wrap: nowrap !important;' : '';
}
