import { tabStorage } from '../ui/storage/storage.ts';

const KEY = 'raftide.entry';
const runOf = ({ href }: Location) => href.replace(/\?[^#]*$/, '');

/**
 * Saves `history.state` across a reload. Chromium drops a state that is replaced just as a reload begins, and the page needs it to find the
 * user's saved work.
 */
export function keepEntryThroughReload(): void {
  const [run, state] = JSON.parse(tabStorage.take(KEY) ?? '[]') as [string?, unknown?];
  const [navigation] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
  if (history.state === null && navigation?.type === 'reload' && run === runOf(location))
    history.replaceState(state, '');
  window.addEventListener('pagehide', () =>
    tabStorage.set(KEY, JSON.stringify([runOf(location), history.state])),
  );
}
