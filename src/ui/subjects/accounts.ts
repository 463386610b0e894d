import type { Frame } from '../../model/frame.ts';
import type { ClusterName } from '../../model/ids.ts';
import { encodeRawKey } from '../../model/key.ts';
import { parseAccountBalance } from '../../model/short-sql.ts';
import type { SimTime } from '../../model/time.ts';
import type { TraceEvent, TraceRecord } from '../../model/trace.ts';
import type { Ts } from '../../model/ts.ts';
import { isUpstreamLost } from '../base/playable.ts';

export interface AccountRow {
  readonly key: string;
  readonly balance: number;
  /** The change of balance that an undecided transfer would make; null if no undecided transfer has locked the account. */
  readonly pending: number | null;
  /** Set if the account holds the primary lock, which decides whether the transfer commits. */
  readonly isPrimary?: true;
}

/** A client's read of all accounts, with their sum. */
export interface BalanceSumRead {
  readonly at: SimTime;
  readonly client: string;
  readonly sum: number;
  readonly balances: ReadonlyMap<string, number>;
}

export interface AccountsPicture {
  readonly accounts: readonly AccountRow[];
  /** The sum of all accounts that a reader would get now. */
  readonly sum: number;
  readonly reads: readonly BalanceSumRead[];
  /** The cluster whose accounts are shown: the downstream one after a disaster or a switchover. */
  readonly cluster: ClusterName;
}

interface Lock {
  readonly startTs: Ts;
  readonly primary: string;
  readonly value: string | null;
  readonly asyncCommit: boolean;
}

/** One cluster's account values and locks, rebuilt from the trace. */
interface Ledger {
  readonly held: Map<string, { readonly ts: Ts; readonly value: string | null }>;
  readonly locks: Map<string, Lock>;
  /** The keys that each transaction has committed, by its start ts. */
  readonly committed: Map<Ts, string[]>;
}

function enter({ held, locks, committed }: Ledger, event: TraceEvent): void {
  if (event.kind === 'txn.prewrite-proposed') {
    if (event.op !== 'lock' && parseAccountBalance(event.value) !== null) locks.set(event.key, event);
  } else if (event.kind === 'txn.commit-proposed') {
    committed.set(event.startTs, [...(committed.get(event.startTs) ?? []), event.key]);
    const previousVersion = held.get(event.key);
    const value = event.value ?? locks.get(event.key)?.value ?? null;
    if (
      parseAccountBalance(value) !== null &&
      (previousVersion === undefined || previousVersion.ts <= event.ts)
    )
      held.set(event.key, { ts: event.ts, value });
    if (locks.get(event.key)?.startTs === event.startTs) locks.delete(event.key);
  } else if (event.kind === 'txn.rollback-proposed' && locks.get(event.key)?.startTs === event.startTs) {
    locks.delete(event.key);
  }
}

/**
 * True if the lock's transaction is committed, which its primary key decides. With async commit the locks have decided already, so any
 * committed key counts.
 */
function isCommitted({ startTs, primary, asyncCommit }: Lock, { committed }: Ledger): boolean {
  return committed.get(startTs)?.some((key) => asyncCommit || key === primary) === true;
}

/** The accounts of the bank as a reader would find them at `at`: a lock counts once its transaction is committed. */
export function accountsPictureAt(
  records: readonly TraceRecord[],
  at: SimTime,
  isDownstream = false,
): AccountsPicture {
  const ledger: Ledger = { held: new Map(), locks: new Map(), committed: new Map() };
  const { held, locks } = ledger;
  const reads: BalanceSumRead[] = [];
  const cluster =
    isDownstream || records.some((record) => record.at <= at && leavesUpstream(record))
      ? 'recovery'
      : 'upstream';
  for (const record of records) {
    const { event } = record;
    if (record.at > at) break;
    if (event.kind === 'txn.read') {
      const { keys, values } = event;
      // If the trace records begin in the middle of a run, take the earlier account balances from reads.
      keys.forEach((key, i) => {
        if (cluster === 'upstream' && !held.has(key))
          held.set(key, { ts: event.startTs, value: values[i] ?? null });
      });
      reads.push(...balanceSumReadOf(record));
      continue;
    }
    if ('cluster' in event && event.cluster === cluster) enter(ledger, event);
  }
  const accounts = [...new Set([...held.keys(), ...locks.keys()])].sort().flatMap((key): AccountRow[] => {
    const lock = locks.get(key);
    const balanceBefore = parseAccountBalance(held.get(key)?.value ?? null);
    const balanceAfter = parseAccountBalance(lock?.value ?? null);
    if (lock !== undefined && balanceAfter !== null && isCommitted(lock, ledger))
      return [{ key, balance: balanceAfter, pending: null }];
    if (balanceBefore === null) return [];
    const row = {
      key,
      balance: balanceBefore,
      pending: balanceAfter === null ? null : balanceAfter - balanceBefore,
    };
    return [lock?.primary === key ? { ...row, isPrimary: true } : row];
  });
  // A transfer reads only two accounts; only a read of all accounts gives the sum.
  const completeSumReads = reads.filter(({ balances }) => balances.size >= accounts.length);
  const last = completeSumReads.at(-1);
  // At the moment of a reader's answer, show the balances that the reader got, although writes may have changed them since.
  const shownAccounts =
    last?.at === at
      ? accounts.map((row) => ({ ...row, balance: last.balances.get(row.key) ?? row.balance }))
      : accounts;
  return {
    accounts: shownAccounts,
    sum: sumOf(shownAccounts.map(({ balance }) => balance)),
    reads: completeSumReads,
    cluster,
  };
}

/** Where downstream's accounts come from: for each span its capture, the index of its first account, and how many it has. */
export function accountSpansByCapture(frame: Frame, accounts: readonly AccountRow[]) {
  const countAccountsBefore = (boundary: string) =>
    accounts.filter(({ key }) => encodeRawKey(key) < encodeRawKey(boundary)).length;
  const spans = frame.captures
    .filter(({ health }) => health !== 'down')
    .flatMap(({ process, spans: own }) =>
      own.map(({ startWords, endWords }) => {
        const first = startWords === '−∞' ? 0 : countAccountsBefore(startWords);
        return {
          process,
          first,
          count: (endWords === '+∞' ? accounts.length : countAccountsBefore(endWords)) - first,
        };
      }),
    );
  const cutOff = frame.faults.flatMap(({ says }) => (says[0] === 'fault.link-cut' ? [says[1], says[2]] : []));
  return { isLost: isUpstreamLost(frame), cutOff, spans: spans.filter(({ count }) => count > 0) };
}

/** The upstream keys that have a rollback record, until they are written again. */
export function rollbackRecordsAt(records: readonly TraceRecord[], now: SimTime): string[] {
  const markedKeys = new Set<string>();
  for (const { at, event } of records) {
    if (at > now) break;
    if (!('cluster' in event) || event.cluster !== 'upstream') continue;
    if (event.kind === 'txn.rollback-record-proposed') markedKeys.add(event.key);
    if (event.kind === 'txn.prewrite-proposed' || event.kind === 'txn.commit-proposed')
      markedKeys.delete(event.key);
  }
  return [...markedKeys];
}

/** Returns the record as a `BalanceSumRead` if it is a read of several accounts and nothing else; otherwise an empty array. */
export function balanceSumReadOf({ at, event }: TraceRecord): BalanceSumRead[] {
  if (event.kind !== 'txn.read' || event.keys.length < 2) return [];
  const balances = new Map<string, number>();
  for (const [i, key] of event.keys.entries()) {
    const balance = parseAccountBalance(event.values[i] ?? null);
    if (balance === null) return [];
    balances.set(key, balance);
  }
  return [{ at, client: event.client, balances, sum: sumOf([...balances.values()]) }];
}

function leavesUpstream({ event }: TraceRecord): boolean {
  return (
    event.kind === 'recovery.reversed' || (event.kind === 'command.applied' && event.action === 'disaster')
  );
}

const sumOf = (balances: readonly number[]): number => balances.reduce((all, each) => all + each, 0);

/** Returns the account number in a key: `t1_r0` is account 0. */
export function accountNumber(key: string): string {
  return /_r(\d+)$/.exec(key)?.[1] ?? key;
}

/** The timestamps that a recovery could roll back to (the syncpoint) and forward to (the redo log's resolved ts). */
export interface RecoveryTargetTimestamps {
  syncpoint?: Ts;
  redo?: Ts;
}

export function recoveryTargetTimestampsAt(
  records: readonly TraceRecord[],
  now: SimTime,
): RecoveryTargetTimestamps {
  const points: RecoveryTargetTimestamps = {};
  for (const { at, event } of records) {
    if (at > now) break;
    if (event.kind === 'syncpoint.written') points.syncpoint = event.primaryTs;
    if (event.kind === 'redo.durable') points.redo = event.resolved;
  }
  return points;
}
