import { Check, X } from 'lucide-react';
import { useEffect, useState, type ReactNode } from 'react';
import { say } from '../strings/index.ts';
import { answerOf } from './answers.ts';
import type { Answer } from './answers.ts';
import { CHAPTERS, type Chapter } from '../../scenario/library/chapters.ts';
import { usePage, useUi } from '../state/context.ts';
import { libraryDoc } from '../../scenario/library/index.ts';
import { keepFocus } from '../base/keep-focus.ts';
import { LessonView } from '../lesson/lesson-view.tsx';
import { Sentence } from '../widgets/sentence.tsx';
import { openChapterLesson } from './chapter-lessons.ts';

interface Props {
  readonly chapter: Chapter;
  readonly scene: ReactNode;
  readonly back: () => void;
  readonly onward: () => void;
}

/** The question with its options. After the guess the run plays on, and once it has shown the answer, the options are marked. */
export function Predict({ chapter, scene, back, onward }: Props) {
  const { controller } = usePage();
  const answer = useAnswer(chapter);
  const [picked, setPicked] = useState<string | null>(null);
  const hasGuessed = useUi(({ screen }) => screen.kind === 'chapter' && screen.phase === 'guessed');
  const guess = hasGuessed ? picked : null;
  const isAtRest = useUi(({ lesson }) => lesson?.move === null);
  const words = say.course;
  const { question, options, replies } = words.chapters[chapter.id];
  const shown = guess !== null && isAtRest ? answer : null;
  const isRight = shown?.right === guess;
  const reply = new Map<string | null, string>(Object.entries(replies)).get(guess);
  const pick = (id: string) => {
    setPicked(id);
    // The options are about to be disabled, and the lesson's button takes the focus.
    if (document.activeElement instanceof HTMLElement) document.activeElement.blur();
    openChapterLesson(controller, CHAPTERS.indexOf(chapter) + 1, 'guessed', 'play');
  };
  const sentence = (
    <Sentence words={shown === null ? question : `${reply ?? ''}${shown.words}`}>
      {shown && (
        <span className="course-verdict" data-verdict={isRight}>
          <b>{isRight ? words.right : words.wrong}</b> {reply ?? shown.words}{' '}
          {reply !== undefined && <small>{shown.words}</small>}
        </span>
      )}
    </Sentence>
  );
  const choices = (
    <fieldset aria-label={words.guess} className="lesson-options" disabled={guess !== null}>
      {Object.entries<string>(options).map(([id, text], index) => (
        <button
          key={id}
          ref={index === 0 ? keepFocus : undefined}
          type="button"
          aria-pressed={id === guess}
          data-right={shown === null ? undefined : id === shown.right}
          onClick={() => pick(id)}
        >
          {id === shown?.right ? (
            <Check aria-label={words.isRight} />
          ) : (
            shown !== null && id === guess && <X aria-label={words.isWrong} />
          )}
          {text}
        </button>
      ))}
    </fieldset>
  );
  return (
    <LessonView
      scene={scene}
      sentence={sentence}
      options={choices}
      openPrevious={back}
      onward={guess === null ? null : { label: isAtRest ? words.toTask : words.toAnswer, open: onward }}
    />
  );
}

/** Computed in another worker while the reader thinks. */
function useAnswer(chapter: Chapter): Answer | null {
  const page = usePage();
  const scenario = libraryDoc(chapter.story);
  const [answer, setAnswer] = useState<Answer | null>(null);
  useEffect(() => {
    if (scenario === null) return undefined;
    const work = new AbortController();
    const { signal } = work;
    const engine = page.startSpareEngine(signal);
    void answerOf(chapter, scenario, engine)
      .then(
        (found) => signal.aborted || setAnswer(found),
        (error: unknown) => signal.aborted || page.crashed(error),
      )
      .finally(() => engine.close());
    return () => work.abort();
  }, [page, chapter, scenario]);
  return answer;
}
