import { LEARNING_PATH_IDS, stepsOfLearningPath, type PathStepRef } from '../../../scenario/library/paths.ts';
import { hasWordPrefix, toSearchableText, wordsOf } from '../../../scenario/library/text-match.ts';
import { lessonPathName } from '../../state/title.ts';
import { say } from '../../strings/index.ts';

export interface LessonMatch extends PathStepRef {
  readonly name: string;
}

/** Returns the lessons whose names, with that of their series, have every word of the query. */
export function searchLessons(query: string): LessonMatch[] {
  const words = wordsOf(query);
  return LEARNING_PATH_IDS.flatMap(stepsOfLearningPath).flatMap(({ design, step }) => {
    const name = `${lessonPathName(design)} · ${Object.values(say.paths.steps[design])[step - 1]}`;
    const text = toSearchableText(`${name} ${design}`);
    return words.length > 0 && words.every((word) => hasWordPrefix(text, word)) ? { design, step, name } : [];
  });
}
