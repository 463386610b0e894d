import { useEffect, useRef, useState } from 'react';
import { DISASTER_ACTIONS } from '../../model/actions/disasters.ts';
import { formatTimeToMs } from '../../model/time.ts';
import { isCommandLine } from '../../scenario/actions/command-lines.ts';
import { parseAction } from '../../scenario/actions/parse-action.ts';
import { RAW_ACTIONS } from '../../model/actions/raw.ts';
import { TXN_ACTIONS } from '../../model/actions/txn.ts';
import { usePage, useUi } from '../state/context.ts';
import { useNames } from '../state/use-names.ts';
import { say, tell, eventLogText } from '../strings/index.ts';
import { bankAccountRangesOf } from '../subjects/banks.ts';
import { CodeInput, Button } from '../widgets/controls.tsx';
import { runConsoleExample } from './console-example.ts';

const RAW_ACTION_NAMES: ReadonlySet<string> = new Set(Object.keys(RAW_ACTIONS));

/** A console for RawKV, transaction and disaster recovery commands. A typed line is sent at the playhead, and the simulated cluster answers. */
export function ConsolePanel() {
  const names = useNames();
  const { controller } = usePage();
  const answers = useUi((state) => state.console);

  const scroller = useRef<HTMLDivElement>(null);
  const records = answers?.records ?? [];
  const lastN = records.at(-1)?.n ?? -1;
  useEffect(() => {
    controller.refresh();
  }, [controller]);
  useEffect(() => {
    if (lastN >= 0) scroller.current?.scrollTo({ top: scroller.current.scrollHeight });
  }, [lastN]);

  return (
    <div className="flex h-full flex-col" data-view="console">
      <div
        ref={scroller}
        role="log"
        tabIndex={-1}
        aria-label={say.console.answers}
        aria-live="polite"
        className="min-h-0 flex-1 overflow-auto px-[14px] py-2 text-xs"
      >
        {records.length === 0 && <Example onStart={() => scroller.current?.focus()} />}
        {records.map((record) =>
          record.event.kind === 'client.answered' ? (
            <button
              key={record.n}
              type="button"
              onClick={() => void controller.seek(record.at)}
              className="block w-full py-[3px] text-left hover:bg-shade"
            >
              <span className="num mr-2 text-2xs text-ink-3">{formatTimeToMs(record.at)}</span>
              <span className="num mr-2 break-all text-ink">{record.event.typed}</span>{' '}
              <span className="num inline-block break-all text-ink-2">
                → {tell(record.event.answer, names)}
              </span>
            </button>
          ) : (
            <p key={record.n} className="py-[3px] text-ink-2">
              <span className="num mr-2 text-2xs text-ink-3">{formatTimeToMs(record.at)}</span>
              {eventLogText(record.event, names)}
            </p>
          ),
        )}
      </div>
      <Prompt />
    </div>
  );
}

/** The button that runs the console's example. The first answer replaces the button, so `onStart` must move the focus elsewhere. */
function Example({ onStart }: { onStart: () => void }) {
  const { controller } = usePage();
  const hasBank = useUi(({ scenario }) => scenario !== null && bankAccountRangesOf(scenario).length > 0);
  const isRunning = useRef(false);
  const start = () => {
    if (isRunning.current) return;
    isRunning.current = true;
    onStart();
    void runConsoleExample(controller).finally(() => {
      isRunning.current = false;
    });
  };
  return (
    <p className="flex flex-wrap items-center gap-2 text-ink-2">
      {say.console.nothing}
      <Button className="whitespace-normal" data-example="" onClick={start}>
        {say.console.examples[hasBank ? 'bank' : 'raw']}
      </Button>
    </p>
  );
}

/** The console's input line. The up and down arrow keys recall earlier lines. */
function Prompt() {
  const names = useNames();
  const { controller } = usePage();
  const [line, setLine] = useState('');
  const [problem, setProblem] = useState('');
  const [typed, setTyped] = useState<readonly string[]>([]);
  const [back, setBack] = useState(0);

  const send = async (): Promise<void> => {
    const [word = ''] = line.trim().split(/\s/);
    if (
      !RAW_ACTION_NAMES.has(word) &&
      !Object.hasOwn({ ...TXN_ACTIONS, ...DISASTER_ACTIONS }, word) &&
      !isCommandLine(line)
    ) {
      setProblem(say.console.notTyped(word, [...RAW_ACTION_NAMES].join(', ')));
      return;
    }
    const action = parseAction(line.trim());
    if (!action.ok) {
      setProblem(action.error);
      return;
    }
    setTyped((before) => [...before, line.trim()]);
    setBack(0);
    setLine('');
    setProblem('');
    const actionResult = await controller.act(action.value, { keeps: 'script', continues: 'if-ended' });
    if (!actionResult.ok) {
      setProblem(tell(actionResult.error, names));
      // Put the refused command back into the input to be corrected, unless the user has begun to type another.
      setLine((next) => next || line);
    }
    controller.refresh();
  };

  const recallHistory = (by: number): void => {
    const next = Math.max(0, Math.min(typed.length, back + by));
    setBack(next);
    setLine(next === 0 ? '' : (typed[typed.length - next] ?? ''));
  };

  return (
    <form
      className="border-t border-hairline px-[14px] py-2"
      onSubmit={(event) => {
        event.preventDefault();
        void send();
      }}
    >
      <div className="flex gap-2">
        <CodeInput
          aria-label={say.console.line}
          aria-describedby="console-hint"
          value={line}
          placeholder={RAW_ACTIONS.put.example ?? ''}
          onChange={setLine}
          onKeyDown={(event) => {
            if (event.key !== 'ArrowUp' && event.key !== 'ArrowDown') return;
            event.preventDefault();
            recallHistory(event.key === 'ArrowUp' ? 1 : -1);
          }}
          className="num h-[28px] min-w-0 flex-1 rounded-md border border-line bg-panel px-2 text-xs placeholder:text-ink-3"
        />
        <button
          type="submit"
          className="h-[28px] rounded-md border border-line bg-panel px-3 text-xs hover:bg-shade"
        >
          {say.console.send}
        </button>
      </div>
      <p id="console-hint" className="mt-1 text-2xs text-ink-3">
        {say.console.hint([...RAW_ACTION_NAMES].join(', '))}
        <br />
        {say.console.tools}
      </p>
      {problem !== '' && (
        <p role="alert" className="mt-1 text-2xs text-bad">
          {problem}
        </p>
      )}
    </form>
  );
}
