import type { ProcessId } from '../../model/ids.ts';
import type { QueuedWork } from '../../sim/actor.ts';
import type { ExecuteTxn } from './msg.ts';

/** The statements of one transaction, which one core executes from the first to the last. */
export interface Execution extends QueuedWork {
  readonly kind: 'sql.execution';
  readonly from: ProcessId;
  readonly request: ExecuteTxn;
}

/** The state of the database's CPU cores: which are busy, and what waits for one. Immutable. */
export interface Cores {
  /** The numbers of the cores that are executing. */
  readonly busy: readonly number[];
  /** The transactions whose statements wait for a core, in order of arrival. */
  readonly waiting: readonly Execution[];
}

export const IDLE_CORES: Cores = { busy: [], waiting: [] };

/** Gives the first waiting execution to the first idle core; null if nothing waits, or if all `count` cores are busy. */
export function startNext({ busy, waiting }: Cores, count: number) {
  const [execution, ...rest] = waiting;
  if (execution === undefined || busy.length >= count) return null;
  let core = 0;
  while (busy.includes(core)) core++;
  return { core, execution, cores: { busy: [...busy, core], waiting: rest } };
}
