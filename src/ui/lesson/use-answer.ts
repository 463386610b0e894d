import { withFigures } from '../../scenario/library/lessons/answer.ts';
import { markCaption } from '../narration/markup.ts';
import { useUi } from '../state/context.ts';
import { toldStop, type Lesson } from '../state/lesson.ts';
import { answerIn } from '../state/your-turn.ts';
import { tellStory } from '../strings/index.ts';

/** What replaces the question of a Your turn; null while the question stands. */
export function useAnswer(lesson: Lesson): { kind: string; words: string; points: string } | null {
  return useUi((state) => {
    const answer = answerIn(state);
    if (answer === null) return null;
    const { kind, points } = answer;
    const sentence = tellStory(lesson.run.id, toldStop(lesson)?.answers?.sentences[kind] ?? '');
    return { kind, points, words: markCaption(withFigures(sentence, answer), points) };
  });
}
