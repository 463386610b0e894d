import { useEffectEvent, useLayoutEffect, useState } from 'react';
import type { RefObject } from 'react';
import { flushSync } from 'react-dom';
import { useFontLoads } from './canvas-layer.tsx';
import { useWindowSize } from './use-display-mode.ts';

/** Something that the header gives up if it overflows, or if its title is cut to less than `titlePx`. */
export interface Concession<Id> {
  readonly id: Id;
  readonly titlePx: number;
}

/**
 * Fits the header by measuring it. It is rendered with everything, and then with one more of `concessions` made, in their order, until it
 * has room. All these trials happen before the browser paints, so nothing flickers, and they only ever give up more, so they end.
 *
 * `made` is what to render now. `settled` is the outcome of the last fit, for a part that must not be remounted by the trials.
 */
export function useHeaderFit<Id extends string>(
  header: RefObject<HTMLElement | null>,
  concessions: readonly Concession<Id>[],
): { readonly made: readonly Id[]; readonly settled: readonly Id[] } {
  const ids = concessions.map(({ id }) => id);
  const [madeCount, setMadeCount] = useState(0);
  const [settledCount, setSettledCount] = useState(0);
  const fit = useEffectEvent((element: HTMLElement) => {
    const enough = concessions.findIndex(({ titlePx }, count) => {
      flushSync(() => setMadeCount(count));
      return hasRoom(element, titlePx);
    });
    const count = enough < 0 ? concessions.length : enough;
    flushSync(() => {
      setMadeCount(count);
      setSettledCount(count);
    });
  });

  const inputs = [useWindowSize().w, useFontLoads(), ...ids].join();
  useLayoutEffect(() => {
    const element = header.current;
    if (element === null) return undefined;
    const refit = () => {
      fit(element);
      // The changes that the trials made must not start another fit.
      observer.takeRecords();
    };
    // Any text in the header may change without this hook's knowledge, as when a lazily loaded part arrives.
    const observer = new MutationObserver(refit);
    observer.observe(element, { subtree: true, childList: true, characterData: true });
    // React cannot render from inside an effect. A microtask still runs before the paint.
    queueMicrotask(refit);
    return () => observer.disconnect();
  }, [header, inputs]);

  return { made: ids.slice(0, madeCount), settled: ids.slice(0, settledCount) };
}

function hasRoom(header: HTMLElement, titlePx: number): boolean {
  const overflows = (element: Element | null) =>
    element !== null && element.scrollWidth > element.clientWidth;
  const title = header.querySelector('h1 span');
  const isTitleTooShort = overflows(title) && (title?.getBoundingClientRect().width ?? 0) < titlePx;
  return !isTitleTooShort && !overflows(header) && !overflows(header.querySelector('.header-title'));
}
