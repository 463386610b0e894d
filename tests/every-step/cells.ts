import { engineOf } from '../../src/engine/testing.ts';
import type { ProcessId } from '../../src/model/ids.ts';
import type { SimTime } from '../../src/model/time.ts';
import type { TraceRecord } from '../../src/model/trace.ts';
import type { Operation } from './operations.ts';
import { isFenced, scenarioOf } from './scenario.ts';

/** A moment at which a process traces something new to the operation. */
interface Step {
  readonly at: SimTime;
  readonly by: ProcessId;
  readonly kind: string;
}

/** `bounce` is a crash with a restart at once, and `hold` delays the message that the step has sent to the victim. */
export type Fault = 'bounce' | 'crash' | 'isolate' | 'freeze' | 'stall-disk' | 'stall-apply' | 'hold';

/** One run: one fault at one step. */
export interface Cell {
  readonly step: Step;
  readonly victim: ProcessId;
  readonly fault: Fault;
  readonly message?: number;
}

export const isServer = (process: ProcessId) => !/client|reader/.test(process);

/** Each step's own process gets each fault, and its messages are held. Just before the first step, every participant gets each fault. */
export function cellsOf(operation: Operation, off: readonly string[]): { cells: Cell[]; events: number } {
  const end = operation.at + operation.windowUs;
  const engine = engineOf(scenarioOf(operation, off, end + operation.faultUs), true);
  const steps: Step[] = [];
  let hasBegun = operation.beginsWith === undefined;
  const seen = new Set<string>();
  engine.observe({
    onRecord: (record) => {
      const {
        at,
        by,
        event: { kind },
      } = record;
      hasBegun ||= kind === operation.beginsWith;
      if (!hasBegun || at < operation.at || !by || !operation.kinds.test(kind) || seen.has(noveltyOf(record)))
        return;
      seen.add(noveltyOf(record));
      const last = steps.at(-1);
      if (last?.at !== at || last.by !== by) steps.push({ at, by, kind });
    },
  });
  engine.advance(end);

  const faultsOf = (step: Step, victim: ProcessId): Cell[] =>
    faultsFor(victim, operation).map((fault) => ({ step, victim, fault }));
  const holdsOf = (step: Step): Cell[] => {
    const { items, pending } = engine.spaceTime(step.at, step.at + 1);
    return [...items.flatMap(({ message }) => message ?? []), ...pending]
      .filter(
        ({ from, sentAt, dueAt, dropped }) =>
          !dropped && from === step.by && sentAt === step.at && dueAt > sentAt,
      )
      .filter(({ to }, i, all) => all.findIndex((each) => each.to === to) === i)
      .map(({ seq, to }) => ({ step, victim: to, fault: 'hold', message: seq }));
  };
  const during = steps
    .flatMap((step) => [...faultsOf(step, step.by), ...holdsOf(step)])
    .filter(({ victim }) => isServer(victim));
  const { events } = engine;
  const start = { at: operation.at - 1, by: '', kind: 'before the first step' };
  // A recovery's tool does not exist yet.
  engine.seek(start.at);
  const present = engine.frame().processes.filter(({ id }) => during.some(({ victim }) => victim === id));
  return { cells: [...present.flatMap(({ id }) => faultsOf(start, id)), ...during], events };
}

/** Records that differ in none of these fields repeat a step. */
function noveltyOf({ by, event }: TraceRecord): string {
  const fields = ['kind', 'region', 'role', 'reason', 'state', 'phase', 'view', 'confVer'];
  if (event.kind.startsWith('raft')) fields.push('index' in event ? 'index' : 'from');
  if (event.kind.startsWith('span')) fields.push('to');
  return JSON.stringify([by, fields.map((field): unknown => Reflect.get(event, field))]);
}

function faultsFor(victim: ProcessId, operation: Operation): Fault[] {
  const faults: Fault[] = ['bounce', 'crash', 'isolate'];
  // The real system does not survive a capture that wakes up after its lease either.
  if (!victim.startsWith('capture') || isFenced(operation)) faults.push('freeze');
  if (/store-\d|pd-|etcd/.test(victim)) faults.push('stall-disk');
  if (/store-\d/.test(victim)) faults.push('stall-apply');
  return faults;
}
