import { useEffect, useRef, useState } from 'react';
import { samePlain } from '../../base/same.ts';
import { grown, overlaps, rect, type Rect } from '../base/geometry.ts';
import { place } from '../stage/spot.tsx';

/** Between an object and its ring. */
const GAP_PX = 2;
/** The ring's width, as in `lesson.css`. */
const RING_PX = 5;

/** Draws a ring around whatever a reference names: an entity by its `data-ref`, or a part of a picture by one of its `data-parts`. */
export function Pointer({ at }: { at: string | undefined }) {
  const anchor = useRef<HTMLSpanElement>(null);
  const [rings, setRings] = useState<readonly Rect[]>([]);
  useEffect(() => {
    const screen = anchor.current?.closest('main');
    if (!screen) return undefined;
    let pointed: Element[] = [];
    const point = (all: Element[]) => {
      for (const each of pointed) each.removeAttribute('data-pointed');
      for (const each of all) each.setAttribute('data-pointed', '');
      if (pointed.length === 0 && all[0] !== undefined) reveal(all[0]);
      pointed = all;
    };
    const update = () => {
      point(at === undefined ? [] : named(screen, at));
      // A curve is highlighted along its own shape, by the style sheet.
      const next = pointed
        .filter(({ tagName }) => tagName !== 'path')
        .map(boxOf)
        .reduce(merged, []);
      setRings((last) => (samePlain(last, next) ? last : next));
    };
    update();
    // Pictures are fetched, measured and moved into place after the sentence is there.
    const changes = new MutationObserver(update);
    changes.observe(screen, {
      subtree: true,
      childList: true,
      attributeFilter: ['style', 'data-parts', 'x', 'y'],
    });
    const work = new AbortController();
    for (const type of ['transitionend', 'scroll', 'resize'])
      window.addEventListener(type, update, { capture: true, signal: work.signal });
    return () => {
      changes.disconnect();
      work.abort();
      point([]);
    };
  }, [at]);
  return (
    <span ref={anchor} className="contents">
      {rings.map((ring, index) => (
        <i key={index} className="lesson-ring" style={place(ring)} />
      ))}
    </span>
  );
}

/** Of two runs side by side, the sentence means the broken one. */
function named(screen: Element, ref: string): Element[] {
  const picture = screen.querySelector('[data-side=broken]') ?? screen;
  return [...picture.querySelectorAll('[data-ref], [data-parts]')].filter(
    (each) =>
      each.getBoundingClientRect().width > 0 &&
      (each.getAttribute('data-ref') === ref ||
        each.getAttribute('data-parts')?.split(' ').includes(ref) === true),
  );
}

/** In a low window the picture scrolls. `scrollIntoView` would also scroll the page around an embed. */
function reveal(element: Element): void {
  const picture = element.closest('.lesson-picture');
  if (picture === null) return;
  const { y, h } = grown(boxOf(element), RING_PX);
  const { top, bottom } = picture.getBoundingClientRect();
  picture.scrollTop += Math.min(y - top, Math.max(0, y + h - bottom));
}

function boxOf(element: Element): Rect {
  const { x, y, width, height } = element.getBoundingClientRect();
  return grown(rect(x, y, width, height), GAP_PX);
}

/** Rings that would touch become one. */
function merged(rings: readonly Rect[], box: Rect): Rect[] {
  const near = rings.find((ring) => overlaps(grown(ring, 2 * RING_PX), box));
  if (near === undefined) return [...rings, box];
  const [x, y] = [Math.min(near.x, box.x), Math.min(near.y, box.y)];
  const both = rect(
    x,
    y,
    Math.max(near.x + near.w, box.x + box.w) - x,
    Math.max(near.y + near.h, box.y + box.h) - y,
  );
  return merged(
    rings.filter((ring) => ring !== near),
    both,
  );
}
