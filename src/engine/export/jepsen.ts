import type { ProcessId } from '../../model/ids.ts';
import type { SimTime } from '../../model/time.ts';

/** The subset of EDN, Clojure's data notation, that Jepsen histories need. */
export type Edn = null | number | string | { readonly keyword: string } | readonly Edn[];

export function ednKeyword(name: string): Edn {
  return { keyword: name.replaceAll(/[^\w-]/g, '-') };
}

/** A point in a Jepsen history. `order` breaks ties within one microsecond. */
export interface JepsenHistoryTime {
  readonly order: number;
  readonly at: SimTime;
}

/** How an operation ended. `fail`: it certainly had no effect. `info`: it may take effect at any later time, or never. */
export interface OperationEnd extends JepsenHistoryTime {
  readonly type: 'ok' | 'fail' | 'info';
  /** The operation's result; if absent, the value that it was invoked with. */
  readonly value?: Edn | undefined;
  readonly error?: Edn;
}

export interface JepsenOperation {
  /** The client thread that issued the operation. `workload` is null for an operation that a user typed. */
  readonly who: { readonly client: ProcessId; readonly thread: number; readonly workload: string | null };
  readonly f: 'read' | 'write' | 'cas' | 'txn';
  value: Edn;
  readonly ttlS: number | undefined;
  readonly invoked: JepsenHistoryTime;
  ending: OperationEnd | null;
}

/**
 * Formats operations as Jepsen's history.edn, one map per line. A Jepsen process runs one operation at a time and none after an `info`, so
 * a thread then continues under a new process number, and uses one for each key of a batch. An operation still open at `end` is an `info`
 * too.
 */
export function formatJepsenHistory(
  operations: readonly JepsenOperation[],
  end: JepsenHistoryTime,
): string[] {
  const unansweredEnd: OperationEnd = { ...end, type: 'info', error: ednKeyword('unanswered') };
  const entries = operations
    .flatMap((operation) => [
      { operation, moment: operation.invoked, ending: null },
      { operation, moment: operation.ending ?? unansweredEnd, ending: operation.ending ?? unansweredEnd },
    ])
    .sort((a, b) => a.moment.order - b.moment.order);
  const idleProcesses = new Map<string, number[]>();
  const processByOperation = new Map<JepsenOperation, number>();
  let processes = 0;
  return entries.map(({ operation, moment, ending }, index) => {
    const { who, f, ttlS } = operation;
    const thread = `${who.client} ${who.thread}`;
    const freeProcesses = idleProcesses.get(thread) ?? [];
    idleProcesses.set(thread, freeProcesses);
    const process = processByOperation.get(operation) ?? freeProcesses.pop() ?? processes++;
    processByOperation.set(operation, process);
    if (ending !== null && ending.type !== 'info') freeProcesses.push(process);
    const fields: Readonly<Record<string, Edn | undefined>> = {
      index,
      time: moment.at * 1_000,
      type: ednKeyword(ending?.type ?? 'invoke'),
      process,
      f: ednKeyword(f),
      value: ending?.value ?? operation.value,
      error: ending?.error,
      ttl: ttlS,
      client: who.client,
      workload: who.workload,
    };
    const fieldTexts = Object.entries(fields).flatMap(([name, value]) =>
      value === undefined ? [] : [`:${name} ${edn(value)}`],
    );
    return `{${fieldTexts.join(', ')}}`;
  });
}

function edn(value: Edn): string {
  if (value === null) return 'nil';
  // JSON's quoting will do, because Clojure reads every escape that JSON writes.
  if (typeof value !== 'object') return JSON.stringify(value);
  return 'keyword' in value ? `:${value.keyword}` : `[${value.map(edn).join(' ')}]`;
}
