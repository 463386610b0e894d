import { CHAPTERS } from '../../scenario/library/chapters.ts';
import type { ChapterId } from '../../scenario/library/chapters.ts';

const KEY = 'raftide.course';

/** The chapters that the reader has finished in this browser. */
export function finishedChapters(): ReadonlySet<string> {
  try {
    return new Set(localStorage.getItem(KEY)?.split(' '));
  } catch {
    // Storage may be forbidden. The course then works without remembering.
    return new Set();
  }
}

export function finishChapter(id: ChapterId): void {
  try {
    localStorage.setItem(KEY, [...new Set([...finishedChapters(), id])].join(' '));
  } catch {
    // As above.
  }
}

/** The number of the first chapter that is not finished; null after the last. */
export function nextChapter(): number | null {
  const finished = finishedChapters();
  return CHAPTERS.findIndex(({ id }) => !finished.has(id)) + 1 || null;
}
