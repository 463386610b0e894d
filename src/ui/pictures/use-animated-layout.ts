import { useLayoutEffect, useRef, useState } from 'react';
import type { Ts } from '../../model/ts.ts';
import { useUi } from '../state/context.ts';
import { lessonIfOpen } from '../state/lesson.ts';
import { BROWSER_PAGE_ENVIRONMENT } from '../state/page-environment.ts';
import { interpolateLayouts, type CommitHistoriesLayout } from './layout-histories.ts';

const ANIMATION_MS = 800;

/**
 * Animates the picture of upstream and downstream commits when a new syncpoint rearranges it. Only lessons animate, so that the user can
 * follow the syncpoint's line.
 */
export function useAnimatedLayout(layout: CommitHistoriesLayout, syncpoint: Ts): CommitHistoriesLayout {
  const shouldAnimate = useUi((state) => !state.reducedMotion && lessonIfOpen(state) !== null);
  const last = useRef({ layout, syncpoint });
  const [glide, setGlide] = useState<{ from: CommitHistoriesLayout; share: number } | null>(null);
  useLayoutEffect(() => {
    if (!shouldAnimate || syncpoint <= last.current.syncpoint) return undefined;
    const from = last.current.layout;
    const start = BROWSER_PAGE_ENVIRONMENT.now();
    let request = 0;
    const animateFrame = () => {
      const progress = (BROWSER_PAGE_ENVIRONMENT.now() - start) / ANIMATION_MS;
      setGlide(progress < 1 ? { from, share: progress * progress * (3 - 2 * progress) } : null);
      if (progress < 1) request = BROWSER_PAGE_ENVIRONMENT.requestFrame(animateFrame);
    };
    animateFrame();
    return () => {
      BROWSER_PAGE_ENVIRONMENT.cancelFrame(request);
      setGlide(null);
    };
  }, [shouldAnimate, syncpoint]);
  useLayoutEffect(() => {
    last.current = { layout, syncpoint };
  });
  return glide === null ? layout : interpolateLayouts(glide.from, layout, glide.share);
}
