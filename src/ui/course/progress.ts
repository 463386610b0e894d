import { CHAPTERS } from '../../scenario/library/chapters.ts';
import type { ChapterId } from '../../scenario/library/chapters.ts';
import { browserStorage } from '../storage/storage.ts';

const KEY = 'raftide.course';

/** The chapters that the reader has finished in this browser. */
export function finishedChapters(): ReadonlySet<string> {
  return new Set(browserStorage.get(KEY)?.split(' '));
}

export function finishChapter(id: ChapterId): void {
  browserStorage.set(KEY, [...new Set([...finishedChapters(), id])].join(' '));
}

/** The number of the first chapter that is not finished; null after the last. */
export function nextChapter(): number | null {
  const finished = finishedChapters();
  return CHAPTERS.findIndex(({ id }) => !finished.has(id)) + 1 || null;
}
