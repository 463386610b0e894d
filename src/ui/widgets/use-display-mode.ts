import { useEffect, useState, useSyncExternalStore } from 'react';
import type { CSSProperties } from 'react';
import { isFullScreen } from '../base/full-screen.ts';
import { PHONE_BREAKPOINT_PX } from '../base/geometry.ts';
import type { Size } from '../base/geometry.ts';
import { useUi, useUiFields } from '../state/context.ts';
import { DOCK_TAB_BAR_PX, dockContentOf, dockHeights } from '../state/dock-height.ts';

const POINTER_IDLE_MS = 2_000;
/** In full-screen mode, as in a talk, everything is drawn larger by this factor. */
const FULL_SCREEN_SCALE = 1.12;

function listen(listener: () => void): () => void {
  document.addEventListener('fullscreenchange', listener);
  window.addEventListener('resize', listener);
  return () => {
    document.removeEventListener('fullscreenchange', listener);
    window.removeEventListener('resize', listener);
  };
}

export interface DisplayMode {
  /** True in full-screen mode, as in a talk. */
  readonly isTalk: boolean;
  /** True if the pointer has not moved for a while. Tracked only in full-screen mode. */
  readonly isStill: boolean;
  readonly isPhone: boolean;
  /** The scale factor of the drawing: 1 on a page of 1440 × 900. */
  readonly unit: number;
}

export function useWindowSize(): Size {
  return {
    w: useSyncExternalStore(listen, () => window.innerWidth),
    h: useSyncExternalStore(listen, () => window.innerHeight),
  };
}

/** Returns the height in pixels that the tool panel (dock) takes from the window. */
export function useDockPx(): number {
  const size = useWindowSize();
  const { tool, dockPx } = useUiFields('tool', 'dockPx');
  const content = useUi(dockContentOf);
  return tool === null ? DOCK_TAB_BAR_PX : dockHeights(dockPx, size, content).px;
}

/**
 * Returns how the page is being viewed: full screen, phone, and scale factor. `takenPx` is the part of the window's height that something
 * else, such as the dock, takes.
 */
export function useDisplayMode(takenPx = 0): DisplayMode {
  const isPresenting = useSyncExternalStore(listen, isFullScreen);
  const { w, h } = useWindowSize();
  const isPhone = w <= PHONE_BREAKPOINT_PX;
  // Full-screen mode has no header, which makes up for the height of the tool panel's tab bar.
  const scale = Math.min(w / 1440, (h - Math.max(0, takenPx - (isPresenting ? DOCK_TAB_BAR_PX : 0))) / 900);
  const [isStill, setStill] = useState(true);
  useEffect(() => {
    if (!isPresenting) return undefined;
    let timer: ReturnType<typeof setTimeout> | null = null;
    const handlePointerMove = () => {
      setStill(false);
      if (timer !== null) clearTimeout(timer);
      timer = setTimeout(() => setStill(true), POINTER_IDLE_MS);
    };
    window.addEventListener('pointermove', handlePointerMove);
    return () => {
      window.removeEventListener('pointermove', handlePointerMove);
      if (timer !== null) clearTimeout(timer);
    };
  }, [isPresenting]);
  return {
    isTalk: isPresenting,
    isStill,
    isPhone,
    unit: isPhone ? 0.8 : Math.max(0.66, scale) * (isPresenting ? FULL_SCREEN_SCALE : 1),
  };
}

/** Returns the style that sets `--u`, the CSS unit by which `story.css` sizes everything. */
export function cssScaleUnitStyle({ unit }: Pick<DisplayMode, 'unit'>): CSSProperties & { '--u': string } {
  return { '--u': `${unit}px` };
}
