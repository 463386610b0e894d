import { Check, X } from 'lucide-react';
import { useEffect, useState } from 'react';
import { answerOf } from './answers.ts';
import type { Answer } from './answers.ts';
import type { Chapter } from './chapters.ts';
import { upstreamRegions } from '../base/lookup.ts';
import { usePage, useUi } from '../state/context.ts';
import { say } from '../strings/index.ts';

/** The question with its options. After the guess the run plays on, and once it has shown the answer, the options are marked. */
export function Predict({ chapter, onward }: { chapter: Chapter; onward: () => void }) {
  const { controller, store } = usePage();
  const answer = useAnswer(chapter);
  const [guess, setGuess] = useState<readonly string[]>([]);
  const [stage, setStage] = useState<'asking' | 'playing' | 'shown'>('asking');
  const [regions] = useState(() => upstreamRegions(store.getState().frame?.regions ?? []));
  const hasArrived = useUi(({ cursor, frame }) => cursor >= chapter.answeredAt || frame?.run !== 'running');
  if (stage === 'playing' && hasArrived) setStage('shown');
  useEffect(() => {
    const holds = { asking: chapter.askedAt, playing: chapter.answeredAt, shown: null };
    store.setState({ holdAt: holds[stage] });
    if (stage === 'playing') controller.play();
    else controller.pause();
  }, [controller, store, chapter, stage]);

  const words = say.course;
  const { question, options: named } = words.chapters[chapter.id];
  // A question without options asks for Regions, and for any number of them.
  const isMany = Object.keys(named).length === 0;
  const options = isMany
    ? regions.map(({ id }) => [String(id), `Region ${id}`] as const)
    : Object.entries<string>(named);
  const shown = stage === 'shown' ? answer : null;
  const isRight = shown?.right.toSorted().join() === guess.toSorted().join();
  const pick = (id: string) => {
    if (isMany) setGuess(guess.includes(id) ? guess.filter((each) => each !== id) : [...guess, id]);
    else {
      setGuess([id]);
      setStage('playing');
    }
  };
  return (
    <>
      <p className="chart-voice" aria-live="polite" data-verdict={shown === null ? undefined : isRight}>
        {shown === null ? (
          question
        ) : (
          <>
            <mark>{isRight ? words.right : words.wrong}</mark> {shown.words}
          </>
        )}
      </p>
      <fieldset aria-label={words.guess} disabled={stage !== 'asking'}>
        {options.map(([id, text]) => (
          <button
            key={id}
            type="button"
            aria-pressed={guess.includes(id)}
            data-right={shown?.right.includes(id)}
            onClick={() => pick(id)}
          >
            {shown?.right.includes(id) === true ? (
              <Check aria-label={words.isRight} />
            ) : (
              shown !== null && guess.includes(id) && <X aria-label={words.isWrong} />
            )}
            {text}
          </button>
        ))}
      </fieldset>
      {stage === 'asking' && isMany && (
        <button type="button" className="btn btn-ink" onClick={() => setStage('playing')}>
          {words.see}
        </button>
      )}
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
    const engine = page.startSpareEngine();
    let isWanted = true;
    void answerOf(chapter, scenario, engine)
      .then(
        (found) => isWanted && setAnswer(found),
        (error: unknown) => isWanted && page.crashed(error),
      )
      .finally(() => engine.close());
    return () => {
      isWanted = false;
      engine.close();
    };
  }, [page, chapter, scenario]);
  return answer;
}
