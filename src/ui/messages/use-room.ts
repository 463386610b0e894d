import { useEffect, useRef } from 'react';
import type { RefObject } from 'react';
import { usePage } from '../state/context.ts';

/** The most of the window's height that a diagram takes by itself. The rest is for the picture above, and a taller diagram scrolls. */
const WINDOW_SHARE_MAX = 0.52;

/**
 * Makes the tool panel (dock) tall enough for a diagram's lanes, until the diagram is closed. A height that the user drags to meanwhile is
 * kept.
 */
export function useRoom(pane: RefObject<HTMLElement | null>, neededPx: number, panePx: number): void {
  const { store } = usePage();
  const lastSet = useRef<number | null>(null);
  useEffect(() => {
    // Read the height here and not while rendering: a diagram that this one replaces has given its room back only by now.
    const userDockPx = store.getState().dockPx;
    lastSet.current = userDockPx;
    return () => {
      if (store.getState().dockPx === lastSet.current) store.setState({ dockPx: userDockPx });
    };
  }, [store]);
  useEffect(() => {
    const dockPx = pane.current?.closest('.dock')?.getBoundingClientRect().height;
    if (dockPx === undefined || store.getState().dockPx !== lastSet.current) return;
    const missingHeightPx = neededPx - (pane.current?.clientHeight ?? panePx);
    const wantedPx = Math.ceil(Math.min(dockPx + missingHeightPx, WINDOW_SHARE_MAX * window.innerHeight));
    if (missingHeightPx <= 0 || wantedPx <= dockPx) return;
    lastSet.current = wantedPx;
    store.setState({ dockPx: wantedPx });
  }, [store, pane, neededPx, panePx]);
}
