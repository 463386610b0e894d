import { useEffect, useState, useSyncExternalStore } from 'react';
import type { CSSProperties } from 'react';
import { isFullScreen } from '../base/full-screen.ts';
import { PHONE_PX } from '../base/geometry.ts';
import type { Size } from '../base/geometry.ts';
import { useUi } from '../state/context.ts';
import { BAR_PX, dockHeights } from '../state/dock-height.ts';

const STILL_MS = 2_000;
/** In a talk, letters are this much larger than on a desk. */
const TALK = 1.12;

function listen(told: () => void): () => void {
  document.addEventListener('fullscreenchange', told);
  window.addEventListener('resize', told);
  return () => {
    document.removeEventListener('fullscreenchange', told);
    window.removeEventListener('resize', told);
  };
}

export interface Venue {
  /** The page fills the screen, as in a talk. */
  readonly isTalk: boolean;
  /** The pointer has not moved for a while. */
  readonly isStill: boolean;
  readonly isPhone: boolean;
  /** How much larger than on a page of 1440 × 900 things are drawn. */
  readonly unit: number;
}

export function useWindowSize(): Size {
  return {
    w: useSyncExternalStore(listen, () => window.innerWidth),
    h: useSyncExternalStore(listen, () => window.innerHeight),
  };
}

/** The height that the dock takes from the window. */
export function useDockPx(): number {
  const size = useWindowSize();
  const { isOpen, dockPx } = useUi((state) => ({ isOpen: state.tool !== null, dockPx: state.dockPx }));
  return isOpen ? dockHeights(dockPx, size).px : BAR_PX;
}

/** `takenPx` of the window's height are not the screen's to use. */
export function useVenue(takenPx = 0): Venue {
  const isTalk = useSyncExternalStore(listen, isFullScreen);
  const { w, h } = useWindowSize();
  const isPhone = w <= PHONE_PX;
  // A talk has no header, which makes up for the dock's bar.
  const scale = Math.min(w / 1440, (h - Math.max(0, takenPx - (isTalk ? BAR_PX : 0))) / 900);
  const [isStill, setStill] = useState(true);
  useEffect(() => {
    if (!isTalk) return undefined;
    let timer: ReturnType<typeof setTimeout> | null = null;
    const move = () => {
      setStill(false);
      if (timer !== null) clearTimeout(timer);
      timer = setTimeout(() => setStill(true), STILL_MS);
    };
    window.addEventListener('pointermove', move);
    return () => {
      window.removeEventListener('pointermove', move);
      if (timer !== null) clearTimeout(timer);
    };
  }, [isTalk]);
  return { isTalk, isStill, isPhone, unit: isPhone ? 0.8 : Math.max(0.66, scale) * (isTalk ? TALK : 1) };
}

/** `story.css` sizes everything by `--u`. */
export function unitStyle({ unit }: Pick<Venue, 'unit'>): CSSProperties & { '--u': string } {
  return { '--u': `${unit}px` };
}
