/** Returns an element's ancestors that scroll vertically, innermost first. */
export function scrollersOf(element: Element | undefined): Element[] {
  const parent = element?.parentElement;
  if (!parent) return [];
  const scrolls = parent.scrollHeight > parent.clientHeight && getComputedStyle(parent).overflowY === 'auto';
  return scrolls ? [parent, ...scrollersOf(parent)] : scrollersOf(parent);
}

/**
 * Scrolls an element into view within its pane, with `marginPx` around it. `scrollIntoView` would also scroll the sentence away, and scroll
 * the host page of an embed.
 */
export function reveal(element: Element | null, marginPx = 0): void {
  if (element === null) return;
  for (const scroller of scrollersOf(element).filter((each) => each.matches('main *'))) {
    const [own, { top, bottom }] = [element.getBoundingClientRect(), scroller.getBoundingClientRect()];
    scroller.scrollTop += Math.min(own.top - marginPx - top, Math.max(0, own.bottom + marginPx - bottom));
  }
}
