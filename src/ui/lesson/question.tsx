import type { Question } from '../../scenario/library/lessons/questions.ts';
import { usePage } from '../state/context.ts';
import { goToStop } from '../state/lesson-moves.ts';
import { changeLesson, type Lesson } from '../state/lesson.ts';
import { say, tellStory } from '../strings/index.ts';

interface Props {
  readonly lesson: Lesson;
  readonly question: Question;
}

/** A question's options, in the slider's place. A guess plays on to the stop that reveals the answer. */
export function Options({ lesson: { run, index, move, guess }, question }: Props) {
  const { controller, store } = usePage();
  const pick = (id: string) => {
    // The options are about to be disabled, which would drop the focus.
    document.querySelector<HTMLElement>('[data-lesson-go]')?.focus({ preventScroll: true });
    changeLesson(store, { guess: id });
    void goToStop(controller, index + 1, 'play');
  };
  return (
    <fieldset aria-label={say.course.guess} className="lesson-options" disabled={move !== null}>
      {Object.entries(question.options).map(([id, [option]]) => (
        <button key={id} type="button" aria-pressed={id === guess} onClick={() => pick(id)}>
          {tellStory(run.id, option)}
        </button>
      ))}
    </fieldset>
  );
}

/** The reply to the guess stands where the options stood, so that the stop keeps its own sentence. */
export function Verdict({ lesson: { run, guess }, question: { options, right } }: Props) {
  const answer = tellStory(run.id, options[right]?.[0] ?? '');
  const [chosen = '', reply] = options[guess ?? '']?.map((words) => tellStory(run.id, words)) ?? [];
  return (
    <p role="alert" className="lesson-options" data-verdict={guess === right}>
      <b>{guess === right ? say.course.right(answer) : say.course.wrong(answer, chosen)}</b> {reply}
    </p>
  );
}
