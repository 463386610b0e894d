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

/** The first unfinished step of these paths. */
export function nextStep(paths: readonly PathId[] = PATH_IDS): PathStepRef | undefined {
  return paths.flatMap(stepsOf).find((step) => !isFinished(step));
}

/**
 * Returns the step that follows a path's ending: the first of the next path or, after the last path, the first unfinished step of the
 * others.
 */
export function stepAfter(path: PathId): PathStepRef | undefined {
  const design = PATH_IDS[PATH_IDS.indexOf(path) + 1];
  return design === undefined ? nextStep(PATH_IDS.slice(0, -1)) : { design, step: 1 };
}

/** Returns the path to suggest after a design's trade-off, if the reader has finished that design's path, which the trade-off follows. */
export function lessonAfterTradeOff({ tradeOff, scenario }: UiState): PathId | undefined {
  const design = tradeOff === null ? undefined : designOfStory(scenario?.id ?? '');
  return design !== undefined && stepsOf(design).slice(-1).every(isFinished)
    ? stepAfter(design)?.design
    : undefined;
}
