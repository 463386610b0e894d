import type { Action } from '../../model/command.ts';
import type { Frame } from '../../model/frame.ts';
import type { RegionId } from '../../model/ids.ts';
import type { Ts } from '../../model/ts.ts';
import { formatShortTs } from '../../model/ts.ts';
import { txnHasId } from '../../model/txn-timeline.ts';
import type { TxnTimeline } from '../../model/txn-timeline.ts';
import type { LockRow, LockWaitRow, OpenTxn } from '../../model/txn.ts';
import { regionsById } from '../base/lookup.ts';
import { pdNowMs, tsMs } from '../base/timestamps.ts';
import { say } from '../strings/index.ts';

/** The number of colours that distinguish transactions. The first is the accent colour. */
const TXN_COLOUR_COUNT = 4;
/** The most transactions that are drawn besides the named ones, the followed one and what they wait for. Those that hold a resolved ts back are chosen first. */
const BLOCKING_MAX = 3;
/**
 * The age from which a workload transaction is drawn merely for holding a lock: a younger lock would only flicker. `showsAll` draws the
 * oldest lock at any age.
 */
const SHOWN_TXN_MIN_AGE_MS = 300;

/** A transaction as the cluster diagram draws it. */
export interface DrawnTxn {
  readonly name: string | null;
  readonly startTs: Ts;
  readonly colour: number;
  /** The transaction's state while it is open; undefined once its client has finished with it, or has died. */
  readonly open: OpenTxn | undefined;
  readonly timeline: TxnTimeline | undefined;
  /** The transaction's locks on all replicas. `leaderLocks` are those on leaders. */
  readonly locks: readonly LockRow[];
  readonly leaderLocks: readonly LockRow[];
  /** The transaction's wait for a lock, if any. `isDeadlock` means that the request closed a cycle, and has failed. */
  readonly wait: (LockWaitRow & { readonly isDeadlock: boolean }) | undefined;
  /** The Regions whose resolved ts is held back by one of this transaction's locks. */
  readonly holds: readonly RegionId[];
}

export interface TxnDrawOptions {
  readonly timelines: readonly TxnTimeline[];
  readonly followed: string | null;
  /** The names of the named transactions, in the order of their colours. */
  readonly names: readonly string[];
  /** If true, even a lock wait of a millisecond is drawn, and the oldest lock however young it is. */
  readonly showsAll: boolean;
}

/** Returns the names of the transactions that commands begin, with `main` first. */
export function txnNamesOf(commands: readonly Action[], main: string | null): string[] {
  const names = commands.flatMap((command) => (command.do === 'txnBegin' ? [command.txn] : []));
  return [...new Set([...(main === null ? [] : [main]), ...names])];
}

export function colourOfTxn(name: string | null, names: readonly string[], nth = 0): number {
  return (
    (name !== null && names.includes(name) ? names.indexOf(name) : names.length + nth) % TXN_COLOUR_COUNT
  );
}

/** Returns the transactions to draw: the followed one, the named ones, and a few others that block, are blocked or have an old lock. */
export function drawnTxns(
  frame: Frame,
  { timelines, followed, names, showsAll }: TxnDrawOptions,
): DrawnTxn[] {
  if (frame.transactions === null) return [];
  const { open, locks, waits } = frame.transactions;
  const isOnLeader = ({ region, store }: LockRow) => regionsById(frame.regions).get(region)?.leader === store;
  const holders = holdersOf(frame, locks.filter(isOnLeader));
  const knownTxns = [...open, ...timelines];
  const chosenStartTss = knownTxns
    .filter((txn) => txn.name !== null || txnHasId(txn, followed))
    .map(({ startTs }) => startTs);
  // Always draw what the chosen transactions wait for, directly or through others, or a wait would point at a row without a lock.
  const awaitedTss = new Set(chosenStartTss);
  for (const waiterTs of awaitedTss)
    for (const { startTs, holderTs } of waits) if (startTs === waiterTs) awaitedTss.add(holderTs);
  const isOld = (ts: Ts) => pdNowMs(frame, frame.at) - tsMs(ts) >= SHOWN_TXN_MIN_AGE_MS;
  const isShown = (ts: Ts) => showsAll || chosenStartTss.includes(ts) || isOld(ts);
  // Oldest first: the oldest lock is the first to hold the resolved ts back.
  const lockOwnerTss = locks
    .filter(isOnLeader)
    .map(({ startTs }) => startTs)
    .sort((a, b) => a - b);
  const blockingTss = [
    ...holders.map(({ startTs }) => startTs),
    ...lockOwnerTss.filter(isOld),
    ...waits.flatMap(({ startTs, holderTs }) => (isShown(holderTs) ? [holderTs, startTs] : [])),
    ...lockOwnerTss.slice(0, Number(showsAll)),
  ].filter((ts) => !awaitedTss.has(ts));
  let unnamedCount = 0;
  return [...awaitedTss, ...[...new Set(blockingTss)].slice(0, BLOCKING_MAX)].flatMap((startTs) => {
    const belongsToTxn = (each: { readonly startTs: Ts }) => each.startTs === startTs;
    const [txn, timeline, txnLocks] = [
      open.find(belongsToTxn),
      timelines.find(belongsToTxn),
      locks.filter(belongsToTxn),
    ];
    if (txn === undefined && txnLocks.length === 0) return [];
    const name = (txn ?? timeline)?.name ?? null;
    return {
      name,
      startTs,
      open: txn,
      timeline,
      locks: txnLocks,
      leaderLocks: txnLocks.filter(isOnLeader),
      colour: colourOfTxn(name, names, name === null ? unnamedCount++ : 0),
      wait:
        closingWaitOf(timeline, txnLocks) ??
        waits.filter(belongsToTxn).map((wait) => ({ ...wait, isDeadlock: false }))[0],
      holds: holders.filter(belongsToTxn).map(({ region }) => region),
    };
  });
}

function holdersOf({ regions }: Frame, locks: readonly LockRow[]): LockRow[] {
  return regions.flatMap(({ id, cause }) => {
    const link = cause?.chain.find((each) => each[0] === 'via.lock');
    if (link === undefined || link[2] !== id) return [];
    const prewrittenLocks = locks.filter(({ region, kind }) => region === id && kind === 'prewritten');
    return prewrittenLocks.find(({ firstKey, count }) => count > 1 || firstKey === link[1]) ?? [];
  });
}

/**
 * Returns the lock wait that closed a deadlock cycle. The store refuses such a request at once, but the cycle is shown until the victim's
 * locks are gone or its client has died.
 */
function closingWaitOf(timeline: TxnTimeline | undefined, locks: readonly LockRow[]): DrawnTxn['wait'] {
  const wait = timeline?.waits.find(({ deadlockAt }) => deadlockAt !== null);
  if (timeline === undefined || wait === undefined || locks.length === 0) return undefined;
  if (timeline.end?.is === 'abandoned') return undefined;
  return { startTs: timeline.startTs, key: wait.key, holderTs: wait.holderTs, isDeadlock: true };
}

/** Returns a transaction's title: its name, or else what it does, or its start ts. */
export function titleOfTxn({ name, startTs, says }: Pick<TxnTimeline, 'name' | 'startTs' | 'says'>): string {
  if (name !== null) return name;
  return says?.[0] === 'bank.move' ? say.txn.transfer(says[2], says[3]) : `ts ${formatShortTs(startTs)}`;
}

export function titleOfDrawnTxn({ name, startTs, open, timeline }: DrawnTxn): string {
  return titleOfTxn({ name, startTs, says: (open ?? timeline)?.says ?? null });
}
