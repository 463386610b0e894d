import { Check, X } from 'lucide-react';
import { useEffect, useState } from 'react';
import { say } from '../strings/index.ts';
import { answerOf } from './answers.ts';
import type { Answer } from './answers.ts';
import type { Chapter } from '../../scenario/library/chapters.ts';
import { usePage, useUi } from '../state/context.ts';
import { withPhase } from '../state/screen.ts';

/** The question with its options. After the guess the run plays on, and once it has shown the answer, the options are marked. */
export function Predict({ chapter, onward }: { chapter: Chapter; onward: () => void }) {
  const { controller, store } = usePage();
  const answer = useAnswer(chapter);
  const [guess, setGuess] = useState<string | null>(null);
  const [stage, setStage] = useState<'asking' | 'playing' | 'shown'>('asking');
  const hasArrived = useUi(({ cursor, frame }) => cursor >= chapter.answeredAt || frame?.run !== 'running');
  if (stage === 'playing' && hasArrived) setStage('shown');
  useEffect(() => {
    const holds = { asking: chapter.askedAt, playing: chapter.answeredAt, shown: null };
    store.setState({ holdAt: holds[stage] });
    if (stage === 'playing') controller.play();
    else controller.pause();
  }, [controller, store, chapter, stage]);

  const words = say.course;
  const { question, options, replies } = words.chapters[chapter.id];
  const shown = stage === 'shown' ? answer : null;
  const isRight = shown?.right === guess;
  const replyTo = new Map<string | null, string>(Object.entries(replies));
  // The replies were written for the story's own outcome. On other timers the run may end otherwise, and then only its figures hold.
  const reply = shown === null || replyTo.has(shown.right) ? undefined : replyTo.get(guess);
  const pick = (id: string) => {
    setGuess(id);
    setStage('playing');
    store.setState(({ screen }) => ({ screen: withPhase(screen, 'guessed') }));
  };
  return (
    <>
      <p className="chart-voice" aria-live="polite" data-verdict={shown === null ? undefined : isRight}>
        {shown === null ? (
          question
        ) : (
          <>
            <mark>{isRight ? words.right : words.wrong}</mark> {reply ?? shown.words}{' '}
            {reply !== undefined && <small>{shown.words}</small>}
          </>
        )}
      </p>
      <fieldset aria-label={words.guess} disabled={stage !== 'asking'}>
        {Object.entries<string>(options).map(([id, text]) => (
          <button
            key={id}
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
      {stage !== 'asking' && shown === null && (
        <button type="button" className="btn" onClick={() => void controller.seek(chapter.answeredAt)}>
          {words.toAnswer}
        </button>
      )}
      {stage !== 'asking' && shown !== null && (
        <button type="button" className="btn btn-ink" onClick={onward}>
          {words.toTask}
        </button>
      )}
    </>
  );
}

/** Computed in another worker while the reader thinks. */
function useAnswer(chapter: Chapter): Answer | null {
  const page = usePage();
  const scenario = useUi((state) => state.scenario);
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
