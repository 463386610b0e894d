import type { QuizQuestion } from '../../scenario/library/lessons/questions.ts';
import { usePage } from '../state/context.ts';
import { goToLessonStop } from '../state/lesson-moves.ts';
import { updateLessonState, type Lesson } from '../state/lesson.ts';
import { say, translateStory } from '../strings/index.ts';

interface Props {
  readonly lesson: Lesson;
  readonly question: QuizQuestion;
}

/** The answer buttons of a lesson's question, shown instead of the slider. A guess plays the lesson on to where the answer is revealed. */
export function AnswerOptions({ lesson: { run, index, move, guess }, question }: Props) {
  const { controller, store } = usePage();
  const pickAnswer = (id: string) => {
    // Move the focus to the Continue button first: the answer buttons are about to be disabled, and would lose it.
    document.querySelector<HTMLElement>('[data-lesson-go]')?.focus({ preventScroll: true });
    updateLessonState(store, { guess: id });
    void goToLessonStop(controller, index + 1, 'play');
  };
  return (
    <fieldset aria-label={say.course.guess} className="lesson-options" disabled={move !== null}>
      {Object.entries(question.options).map(([id, [option]]) => (
        <button key={id} type="button" aria-pressed={id === guess} onClick={() => pickAnswer(id)}>
          {translateStory(run.id, option)}
        </button>
      ))}
    </fieldset>
  );
}

/** Says whether the user's guess at a lesson's question was right. It replaces the answer buttons, so that the lesson's sentence stays. */
export function GuessFeedback({ lesson: { run, guess }, question: { options, right } }: Props) {
  const correctAnswer = translateStory(run.id, options[right]?.[0] ?? '');
  const [chosen = '', reply] = options[guess ?? '']?.map((words) => translateStory(run.id, words)) ?? [];
  return (
    <p role="alert" className="lesson-options" data-verdict={guess === right}>
      <b>{guess === right ? say.course.right(correctAnswer) : say.course.wrong(correctAnswer, chosen)}</b>{' '}
      {reply}
    </p>
  );
}
