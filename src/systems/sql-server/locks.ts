import type { ChangefeedId, ProcessId } from '../../model/ids.ts';
import type { ExecuteTxn } from './msg.ts';

/** The row locks that one transaction in MySQL holds or waits for. It gets all of them at once, so there are no deadlocks. */
export interface RowLocks {
  readonly from: ProcessId;
  readonly request: ExecuteTxn;
  readonly rows: ReadonlySet<string>;
  readonly state: 'waiting' | 'held' | 'committing';
  /**
   * The changefeeds that have queued behind these locks. A timeout does not remove a changefeed, since its next attempt needs the same
   * rows.
   */
  readonly blocks: readonly ChangefeedId[];
}

/** The lock requests in order of arrival. Immutable. */
export type LockQueue = readonly RowLocks[];

/** Returns a lock key for each row that the statements name. */
export function rowsOf({ statements }: ExecuteTxn): readonly string[] {
  return statements.flatMap(({ table, rows }) => rows.map(({ id }) => `${table} ${id}`));
}

export function enqueued(queue: LockQueue, from: ProcessId, request: ExecuteTxn): LockQueue {
  const { changefeed } = request;
  const last: RowLocks = { from, request, rows: new Set(rowsOf(request)), state: 'waiting', blocks: [] };
  // A request that queues behind a waiter also waits for everything that blocks that waiter.
  const conflictChain = [last];
  for (const each of queue.toReversed())
    if (conflictChain.some((laterLocks) => conflict(each, laterLocks))) conflictChain.push(each);
  const markedQueue = queue.map((each) =>
    conflictChain.includes(each) ? { ...each, blocks: [...new Set([...each.blocks, changefeed])] } : each,
  );
  return [...markedQueue, last];
}

/** Returns the first waiting request that shares no row with any request ahead of it. */
export function nextToGrant(queue: LockQueue): RowLocks | undefined {
  return queue.find(
    (each, i) => each.state === 'waiting' && !queue.slice(0, i).some((earlier) => conflict(earlier, each)),
  );
}

function conflict(a: RowLocks, b: RowLocks): boolean {
  for (const row of a.rows) if (b.rows.has(row)) return true;
  return false;
}
