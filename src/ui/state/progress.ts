import { designOfStory } from '../../scenario/library/designs.ts';
import { FORMER_CHAPTERS } from '../../scenario/library/former-chapters.ts';
import { PATH_IDS, stepsOf, type PathId, type PathStepRef } from '../../scenario/library/paths.ts';
import { browserStorage } from '../storage/storage.ts';
import type { UiState } from './store.ts';

const KEY = 'raftide.course';

/** A step of the course, or the lesson Explain this screen. It counts as finished once the reader has seen its last stop in this browser. */
type Part = PathStepRef | 'explain';

const nameOf = (part: Part) => (part === 'explain' ? part : `${part.design}/${part.step}`);
const stored = () => browserStorage.get(KEY)?.split(' ') ?? [];

export function markFinished(part: Part): void {
  browserStorage.set(KEY, [...new Set([...stored(), nameOf(part)])].join(' '));
}

export function isFinished(part: Part): boolean {
  const names = stored();
  const covered = FORMER_CHAPTERS.filter(({ id }) => names.includes(id)).flatMap(({ design, covers }) =>
    covers.map((step) => nameOf({ design, step })),
  );
  return [...names, ...covered].includes(nameOf(part));
}

/** Returns the first lesson that the user has not finished in these series of lessons (paths). */
export function nextStep(paths: readonly PathId[] = PATH_IDS): PathStepRef | undefined {
  return paths.flatMap(stepsOf).find((step) => !isFinished(step));
}

/**
 * Returns the lesson that follows a series of lessons (path): the first of the next series or, after the last series, the first unfinished
 * lesson of the others.
 */
export function stepAfter(path: PathId): PathStepRef | undefined {
  const design = PATH_IDS[PATH_IDS.indexOf(path) + 1];
  return design === undefined ? nextStep(PATH_IDS.slice(0, -1)) : { design, step: 1 };
}

/** Returns the series of lessons (path) to suggest below a design's trade-off plot, if the user has finished that design's last lesson. */
export function lessonAfterTradeOff({ tradeOff, scenario }: UiState): PathId | undefined {
  const design = tradeOff === null ? undefined : designOfStory(scenario?.id ?? '');
  return design !== undefined && stepsOf(design).slice(-1).every(isFinished)
    ? stepAfter(design)?.design
    : undefined;
}
