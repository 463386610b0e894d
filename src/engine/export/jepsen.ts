import type { ProcessId } from '../../model/ids.ts';
import type { SimTime } from '../../model/time.ts';

/** The part of Clojure's data notation that histories need. */
export type Edn = null | number | string | { readonly keyword: string } | readonly Edn[];

export function keyword(name: string): Edn {
  return { keyword: name.replaceAll(/[^\w-]/g, '-') };
}

/** `order` decides between moments of the same microsecond. */
export interface Moment {
  readonly order: number;
  readonly at: SimTime;
}

/** `fail`: it certainly had no effect. `info`: it may take effect at any later time, or never. */
export interface Ending extends Moment {
  readonly type: 'ok' | 'fail' | 'info';
  /** Absent: as it was invoked. */
  readonly value?: Edn | undefined;
  readonly error?: Edn;
}

export interface Operation {
  /** `workload` is null for what a person typed. */
  readonly who: { readonly client: ProcessId; readonly thread: number; readonly workload: string | null };
  readonly f: 'read' | 'write' | 'cas' | 'txn';
  value: Edn;
  readonly ttlS: number | undefined;
  readonly invoked: Moment;
  ending: Ending | null;
}

/**
 * One map on each line, as in Jepsen's history.edn. A process does one operation at a time and none after an `info`. So a thread
 * goes on under a new number then, and has one for each key of a batch. What is open at `end` is an `info` too.
 */
export function jepsen(operations: readonly Operation[], end: Moment): string[] {
  const unanswered: Ending = { ...end, type: 'info', error: keyword('unanswered') };
  const entries = operations
    .flatMap((operation) => [
      { operation, moment: operation.invoked, ending: null },
      { operation, moment: operation.ending ?? unanswered, ending: operation.ending ?? unanswered },
    ])
    .sort((a, b) => a.moment.order - b.moment.order);
  const idle = new Map<string, number[]>();
  const processOf = new Map<Operation, number>();
  let processes = 0;
  return entries.map(({ operation, moment, ending }, index) => {
    const { who, f, ttlS } = operation;
    const thread = `${who.client} ${who.thread}`;
    const free = idle.get(thread) ?? [];
    idle.set(thread, free);
    const process = processOf.get(operation) ?? free.pop() ?? processes++;
    processOf.set(operation, process);
    if (ending !== null && ending.type !== 'info') free.push(process);
    const fields: Readonly<Record<string, Edn | undefined>> = {
      ...{ index, time: moment.at * 1_000, type: keyword(ending?.type ?? 'invoke'), process, f: keyword(f) },
      ...{ value: ending?.value ?? operation.value, error: ending?.error, ttl: ttlS },
      ...{ client: who.client, workload: who.workload },
    };
    const given = Object.entries(fields).flatMap(([name, value]) =>
      value === undefined ? [] : [`:${name} ${edn(value)}`],
    );
    return `{${given.join(', ')}}`;
  });
}

function edn(value: Edn): string {
  if (value === null) return 'nil';
  // Clojure reads every escape that JSON writes.
  if (typeof value !== 'object') return JSON.stringify(value);
  return 'keyword' in value ? `:${value.keyword}` : `[${value.map(edn).join(' ')}]`;
}
