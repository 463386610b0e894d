import { useEffect, useState, useSyncExternalStore } from 'react';
import { isFullScreen } from '../../full-screen.ts';

const STILL_MS = 2_000;
/** Letters on a stage are so much larger than on a desk. */
const STAGE = 1.5;

function listen(told: () => void): () => void {
  document.addEventListener('fullscreenchange', told);
  return () => document.removeEventListener('fullscreenchange', told);
}

/** Whether the page fills the screen, as in a talk; and whether the pointer has not moved for a while. */
export function useStage(): { readonly onStage: boolean; readonly isStill: boolean } {
  const onStage = useSyncExternalStore(listen, isFullScreen);
  const [isStill, setStill] = useState(true);
  useEffect(() => {
    if (!onStage) return undefined;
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
  }, [onStage]);
  return { onStage, isStill };
}

/** How much larger than on a page of 1440 × 900 things are drawn: the unit of `story.css`. */
export function scaleOf(onStage: boolean): number {
  return Math.min(window.innerWidth / 1440, window.innerHeight / 900) * (onStage ? STAGE : 1);
}
