import { lazy } from 'react';
import type { ComponentType } from 'react';

/** The loaders of lazy components that have not been prefetched yet. */
const pendingLoaders: (() => Promise<unknown>)[] = [];

/** Makes a component that is fetched when it is first shown. */
export function lazyComponent<P extends object>(load: () => Promise<ComponentType<P>>) {
  return lazy(async () => ({ default: await load() }));
}

/**
 * Makes a lazy component that the first paint does not need. It is fetched when it is first shown, or earlier when the page is idle ({@link
 * prefetchWhenIdle}), so that nobody waits for it after a click.
 */
export function lazyWithPrefetch<P extends object>(load: () => Promise<ComponentType<P>>) {
  pendingLoaders.push(load);
  return lazyComponent(load);
}

/** True for the messages of Chromium, Firefox, Safari and Vite for a failed dynamic import, which has no error class of its own. */
export function isModuleLoadError(error: string): boolean {
  return /dynamically imported module|Importing a module script failed|Unable to preload/.test(error);
}

/** A scheduler for the browser's idle time. Tests supply their own. */
interface Idle {
  request(work: () => void): number;
  cancel(id: number): void;
}

/** Safari has no idle callbacks, so there a short timer separates one fetch from the next. */
const PREFETCH_PAUSE_MS = 200;

const PAGE_IDLE: Idle =
  typeof requestIdleCallback === 'function'
    ? { request: (work) => requestIdleCallback(work), cancel: (id) => cancelIdleCallback(id) }
    : { request: (work) => window.setTimeout(work, PREFETCH_PAUSE_MS), cancel: (id) => clearTimeout(id) };

/** Prefetches the lazy components, one each time the page is idle. Returns a function that stops prefetching. */
export function prefetchWhenIdle(idle: Idle = PAGE_IDLE): () => void {
  let isStopped = false;
  let next = 0;
  const goOn = () => {
    next = idle.request(() => {
      void fetchAhead().then((more) => {
        // If prefetching was stopped during this fetch, request no further idle callback, which nobody could cancel.
        if (more && !isStopped) goOn();
      });
    });
  };
  goOn();
  return () => {
    isStopped = true;
    idle.cancel(next);
  };
}

/** Prefetches the next lazy component. Resolves to false when none is left. */
async function fetchAhead(): Promise<boolean> {
  const load = pendingLoaders.shift();
  // A failed prefetch is ignored: the failure is reported when the component is shown.
  await load?.().catch(() => undefined);
  return pendingLoaders.length > 0;
}
