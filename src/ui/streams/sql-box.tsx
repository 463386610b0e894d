import { useEffect, useRef, useState } from 'react';
import type { SqlAnswer, StreamRow } from '../../model/streaming/rows.ts';
import { parseSql } from '../../model/streaming/sql.ts';
import { formatTimeToMs } from '../../model/time.ts';
import type { SqlError } from '../../model/words/streaming.ts';
import { LIMITS } from '../../scenario/document/limits.ts';
import { reveal } from '../base/reveal.ts';
import { useUi } from '../state/context.ts';
import { useNames } from '../state/use-names.ts';
import { say, tell } from '../strings/index.ts';
import { CodeInput, Button } from '../widgets/controls.tsx';
import { usePerformAction } from './use-perform-action.ts';

/** An input line that sends an SQL statement to every streaming cluster. Each cluster's newest answer is shown above the input. */
export function SqlBox({ streams }: { streams: readonly StreamRow[] }) {
  const names = useNames();
  const performAction = usePerformAction();
  const [line, setLine] = useState('');
  const [error, setError] = useState<SqlError | null>(null);
  const answers = useRef<HTMLDivElement>(null);
  const isOwnQuery = useUi(
    ({ episode }) => episode?.isMine === true && episode.commands.at(-1)?.do === 'sql',
  );
  const progress = streams.map(({ answer, running }) => `${running} ${answer?.at}`).join();
  // Scroll to the answer to the user's own query, which in a short window lies below the clusters, out of view.
  useEffect(() => {
    reveal(isOwnQuery && progress !== '' ? answers.current : null);
  }, [isOwnQuery, progress]);
  const example = `SELECT * FROM ${streams[0]?.views.at(-1)?.name ?? 'accounts'}`;
  return (
    <section className="streams-sql" aria-label="SQL">
      <div ref={answers} aria-live="polite" className="streams-answers">
        {streams.map(({ id, answer, running }) =>
          answer === null && running === '' ? null : (
            <div key={id}>
              {streams.length > 1 && <b className="num">{id} </b>}
              <span className="num">{running || answer?.text}</span>
              {running !== '' || answer === null ? <p>{say.streams.waiting}</p> : <Answer {...answer} />}
            </div>
          ),
        )}
      </div>
      <form
        className="flex items-center gap-2 text-ink-2"
        onSubmit={(event) => {
          event.preventDefault();
          const text = line.trim() || example;
          const parsed = parseSql(text);
          setError(parsed.ok ? null : parsed.error);
          if (parsed.ok) performAction({ do: 'sql', text });
        }}
      >
        <CodeInput
          className="num"
          aria-label={say.streams.statement}
          placeholder={example}
          maxLength={LIMITS.textChars}
          value={line}
          onChange={setLine}
        />
        <Button type="submit">{say.streams.run}</Button>
      </form>
      {error !== null && (
        <p ref={reveal} role="alert" className="mt-1.5 text-bad">
          {tell(error, names)}
        </p>
      )}
    </section>
  );
}

/** Shows the answer to an SQL statement. Its rows are laid out side by side, since the space is wide and short. */
function Answer({ at, ok, says, columns, rows }: SqlAnswer) {
  const names = useNames();
  return (
    <>
      {rows.length > 0 && (
        <p className="streams-rows num">
          <span>{columns.join(', ')}:</span>
          {rows.map((row, i) => (
            <b key={i} data-parts="sql:answer">
              {row.map((cell) => cell ?? 'NULL').join(', ')}
            </b>
          ))}
          {says[0] === 'sql.rows' && says[1] > rows.length && '…'}
        </p>
      )}
      <p className={ok ? 'text-ink-2' : 'text-bad'}>
        <span className="num">{formatTimeToMs(at)}</span> · {tell(says, names)}
      </p>
    </>
  );
}
