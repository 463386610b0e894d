import { publishedDesignOfStory } from '../../scenario/library/designs.ts';
import { LEGACY_TUTORIAL_CHAPTERS } from '../../scenario/library/former-chapters.ts';
import {
  LEARNING_PATH_IDS,
  stepsOfLearningPath,
  type LearningPathId,
  type PathStepRef,
} from '../../scenario/library/paths.ts';
import { browserStorage } from '../storage/storage.ts';
import type { UiState } from './store.ts';

const STORAGE_KEY = 'raftide.course';

/** A lesson of the course, or the lesson "Explain this screen". It counts as finished once the user has reached its end in this browser. */
type Part = PathStepRef | 'explain';

const nameOf = (part: Part) => (part === 'explain' ? part : `${part.design}/${part.step}`);
const readStoredNames = () => browserStorage.get(STORAGE_KEY)?.split(' ') ?? [];

export function markLessonFinished(part: Part): void {
  browserStorage.set(STORAGE_KEY, [...new Set([...readStoredNames(), nameOf(part)])].join(' '));
}

export function isLessonFinished(part: Part): boolean {
  const names = readStoredNames();
  const legacyDoneNames = LEGACY_TUTORIAL_CHAPTERS.filter(({ id }) => names.includes(id)).flatMap(
    ({ design, covers }) => covers.map((step) => nameOf({ design, step })),
  );
  return [...names, ...legacyDoneNames].includes(nameOf(part));
}

/** Returns the first lesson that the user has not finished in these series of lessons (paths). */
export function firstUnfinishedLesson(
  paths: readonly LearningPathId[] = LEARNING_PATH_IDS,
): PathStepRef | undefined {
  return paths.flatMap(stepsOfLearningPath).find((step) => !isLessonFinished(step));
}

/**
 * Returns the lesson that follows a series of lessons (path): the first of the next series or, after the last series, the first unfinished
 * lesson of the others.
 */
export function lessonAfterPath(path: LearningPathId): PathStepRef | undefined {
  const nextPathId = LEARNING_PATH_IDS[LEARNING_PATH_IDS.indexOf(path) + 1];
  return nextPathId === undefined
    ? firstUnfinishedLesson(LEARNING_PATH_IDS.slice(0, -1))
    : { design: nextPathId, step: 1 };
}

/** Returns the series of lessons (path) to suggest below a design's trade-off plot, if the user has finished that design's last lesson. */
export function lessonAfterTradeOff({ tradeOff, scenario }: UiState): LearningPathId | undefined {
  const design = tradeOff === null ? undefined : publishedDesignOfStory(scenario?.id ?? '');
  return design !== undefined && stepsOfLearningPath(design).slice(-1).every(isLessonFinished)
    ? lessonAfterPath(design)?.design
    : undefined;
}
