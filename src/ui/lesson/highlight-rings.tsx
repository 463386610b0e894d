import { useEffect, useRef, useState } from 'react';
import { isDeepEqual } from '../../base/deep-equal.ts';
import { inflateRect, overlaps, rect, type Rect } from '../base/geometry.ts';
import { elementsNamed } from '../base/named-elements.ts';
import { refsDrawnForEntity } from '../base/refs.ts';
import { reveal, scrollersOf } from '../base/reveal.ts';
import { rectStyle } from '../stage/stage-button.tsx';
import { useUi } from '../state/context.ts';

/** The gap in pixels between a highlighted element and the ring around it. */
const GAP_PX = 2;
/** The line width of the highlight ring in pixels. Must match `lesson.css`. */
const RING_PX = 5;
/**
 * Elements that the style sheet highlights without a ring: a curve along its shape, and a zone's or server's name because its neighbour is
 * too close.
 */
const HIGHLIGHT_SELECTOR = 'path, .stage-zone, .stage-store, .stage-capture';

/**
 * Highlights whatever a reference names, usually with a ring: an entity by its `data-ref`, or a part of a picture by one of its
 * `data-parts`.
 */
export function HighlightRings({ target }: { target: string | undefined }) {
  const anchor = useRef<HTMLSpanElement>(null);
  const refs = useUi(({ shown }) => (target === undefined ? [] : refsDrawnForEntity(target, shown)));
  const [rings, setRings] = useState<readonly Rect[]>([]);
  useEffect(() => {
    const screen = anchor.current?.closest('main');
    if (!screen) return undefined;
    let highlightedElements: Element[] = [];
    let layout: number[] = [];
    const highlight = (all: Element[]) => {
      for (const each of highlightedElements) each.removeAttribute('data-pointed');
      for (const each of all) each.setAttribute('data-pointed', '');
      highlightedElements = all;
      // Scroll the element into view only when the layout has changed, so that the user can scroll away.
      const previousLayout = layout;
      // On a phone the run with the rule lies below the one without it. Show as much of it as leaves the highlight in view.
      const targetElements = [screen.querySelector('[data-side=safe]'), all[0]].flatMap((each) => each ?? []);
      layout = targetElements.flatMap(layoutAround);
      if (!isDeepEqual(layout, previousLayout)) for (const each of targetElements) reveal(each, RING_PX);
    };
    const update = () => {
      highlight(elementsNamed(screen, refs));
      const next = highlightedElements
        .filter((each) => !each.matches(HIGHLIGHT_SELECTOR))
        .map(visibleBoxOf)
        .filter(({ h }) => h > 0)
        .reduce(merged, []);
      setRings((last) => (isDeepEqual(last, next) ? last : next));
    };
    update();
    // Update the rings on DOM changes, since pictures are loaded, measured and positioned after the sentence appears.
    const mutationObserver = new MutationObserver(update);
    mutationObserver.observe(screen, {
      subtree: true,
      childList: true,
      attributeFilter: ['style', 'data-parts', 'x', 'y'],
    });
    const abortController = new AbortController();
    for (const type of ['transitionend', 'scroll', 'resize'])
      window.addEventListener(type, update, { capture: true, signal: abortController.signal });
    return () => {
      mutationObserver.disconnect();
      abortController.abort();
      highlight([]);
    };
  }, [refs]);
  return (
    <span ref={anchor} className="contents">
      {rings.map((ring, index) => (
        <i key={index} className="lesson-ring" style={rectStyle(ring)} />
      ))}
    </span>
  );
}

/**
 * Returns the measurements that scrolling does not change: the element's y position as if its ancestors were not scrolled, and the heights
 * of those that scroll.
 */
function layoutAround(element: Element): number[] {
  const scrollers = scrollersOf(element);
  const y = scrollers.reduce((sum, { scrollTop }) => sum + scrollTop, boxOf(element).y);
  return [
    Math.round(y),
    ...scrollers.flatMap(({ clientHeight, scrollHeight }) => [clientHeight, scrollHeight]),
  ];
}

/**
 * Returns an element's box, clipped to its scrolling ancestors. Otherwise a ring around a hidden element would cover the buttons or the
 * sentence.
 */
function visibleBoxOf(element: Element): Rect {
  const box = boxOf(element);
  const clipBoxes = [box, ...scrollersOf(element).map(boxOf)];
  const top = Math.max(...clipBoxes.map(({ y }) => y));
  return rect(box.x, top, box.w, Math.min(...clipBoxes.map(({ y, h }) => y + h)) - top);
}

function boxOf(element: Element): Rect {
  const { x, y, width, height } = element.getBoundingClientRect();
  return inflateRect(rect(x, y, width, height), GAP_PX);
}

/** Adds a box to the highlight rings, merging rings that would touch into one. */
function merged(rings: readonly Rect[], box: Rect): Rect[] {
  const nearbyRing = rings.find((ring) => overlaps(inflateRect(ring, 2 * RING_PX), box));
  if (nearbyRing === undefined) return [...rings, box];
  const [x, y] = [Math.min(nearbyRing.x, box.x), Math.min(nearbyRing.y, box.y)];
  const mergedBox = rect(
    x,
    y,
    Math.max(nearbyRing.x + nearbyRing.w, box.x + box.w) - x,
    Math.max(nearbyRing.y + nearbyRing.h, box.y + box.h) - y,
  );
  return merged(
    rings.filter((ring) => ring !== nearbyRing),
    mergedBox,
  );
}
