import { useEffect, useRef, useState } from 'react';
import type { Result } from '../../base/result.ts';
import { messageOf, fail } from '../../base/result.ts';
import type { QueryResult, Database } from '../../database/client.ts';
import type { ProcessId } from '../../model/ids.ts';
import { usePage, useUi } from '../state/context.ts';
import { say } from '../strings/index.ts';
import { CodeInput, Button } from '../widgets/controls.tsx';

const DEFAULT_QUERY = 'SELECT count(*), sum(balance) FROM bank.accounts';

/** A box for SQL queries against a real SQLite that holds a simulated database's rows at the playhead. The result updates as the run moves. */
export function QueryBox({ process }: { process: ProcessId }) {
  const [line, setLine] = useState(DEFAULT_QUERY);
  const [text, setText] = useState(DEFAULT_QUERY);
  const answer = useAnswer(process, text);
  return (
    <section aria-label={say.database.title} data-view="database">
      <form
        className="flex gap-2"
        onSubmit={(event) => {
          event.preventDefault();
          setText(line);
        }}
      >
        <CodeInput
          aria-label={say.database.query}
          value={line}
          onChange={setLine}
          className="num h-[28px] min-w-0 flex-1 rounded-md border border-line bg-panel px-2 text-xs"
        />
        <Button type="submit" className="h-[28px] px-3 text-xs">
          {say.database.ask}
        </Button>
      </form>
      <div aria-live="polite" className="mt-[6px] max-h-[260px] overflow-auto text-2xs">
        {answer === null && <p className="text-ink-3">{say.database.waiting}</p>}
        {answer?.ok === false && <p className="text-bad">{answer.error}</p>}
        {answer?.ok === true && <Rows {...answer.value} />}
      </div>
    </section>
  );
}

function Rows({ columns, rows, more }: QueryResult) {
  return (
    <>
      <table className="num border-collapse">
        <thead>
          <tr>
            {columns.map((name, i) => (
              // The key includes the index, since two columns may have the same name.
              <th key={`${i} ${name}`} scope="col" className="pr-4 text-left font-normal text-ink-3">
                {name}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map((row, i) => (
            <tr key={i} className="border-t border-hairline">
              {row.map((value, k) => (
                <td key={k} className={`pr-4 ${value === null ? 'text-ink-3' : 'text-ink'}`}>
                  {value === null ? 'NULL' : String(value)}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      {more && <p className="mt-1 text-ink-3">{say.database.more(rows.length)}</p>}
    </>
  );
}

/**
 * Returns the result of an SQL query at the playhead. One query runs at a time, and is repeated if the playhead or the text changed
 * meanwhile.
 */
function useAnswer(process: ProcessId, text: string): Result<QueryResult> | null {
  const { openDatabase } = usePage();
  const at = useUi((state) => state.shownAt);
  const [database, setDatabase] = useState<Database | null>(null);
  const [answer, setAnswer] = useState<Result<QueryResult> | null>(null);
  const queryRequest = useRef({ wanted: '', busy: false });
  useEffect(() => {
    let isEffectActive = true;
    const databasePromise = openDatabase(process);
    void databasePromise.then((found) => {
      if (isEffectActive) setDatabase(found);
    });
    return () => {
      isEffectActive = false;
      setDatabase(null);
      void databasePromise.then((found) => found.close());
    };
  }, [openDatabase, process]);
  useEffect(() => {
    const request = queryRequest.current;
    request.wanted = `${at} ${text}`;
    if (database === null || request.busy) return;
    const runQuery = async (): Promise<void> => {
      for (let done = ''; done !== request.wanted;) {
        done = request.wanted;
        setAnswer(
          await database
            .query(done.slice(done.indexOf(' ') + 1))
            .catch((error: unknown) => fail(messageOf(error))),
        );
      }
    };
    request.busy = true;
    void runQuery().finally(() => {
      request.busy = false;
    });
  }, [database, text, at]);
  return answer;
}
