import { tabStorage } from '../ui/storage/storage.ts';

const KEY = 'raftide.entry';
const runOf = ({ href }: Location) => href.replace(/\?[^#]*$/, '');

/** Chromium forgets the state of a history entry that is replaced while a reload begins. That state names the visit, so this keeps it. */
export function keepEntryThroughReload(): void {
  const [run, state] = JSON.parse(tabStorage.take(KEY) ?? '[]') as [string?, unknown?];
  const [navigation] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
  if (history.state === null && navigation?.type === 'reload' && run === runOf(location))
    history.replaceState(state, '');
  window.addEventListener('pagehide', () =>
    tabStorage.set(KEY, JSON.stringify([runOf(location), history.state])),
  );
}
