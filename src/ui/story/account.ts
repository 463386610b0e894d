import type { ProcessId, RegionId, StoreId } from '../../model/ids.ts';
import type { SimTime } from '../../model/time.ts';
import type { TraceKind, TraceRecord } from '../../model/trace.ts';
import { physicalMs } from '../../model/ts.ts';
import type { FaultStatement } from '../../model/words/faults.ts';
import type { ViolationStatement } from '../../model/words/violations/index.ts';

/** What the story is told from. Few of these happen: all of them are kept. */
export const TURNING_KINDS: readonly TraceKind[] = [
  'process.crashed',
  'process.started',
  'fault.began',
  'fault.healed',
  'raft.role-changed',
  'pd.elected',
  'pd.store-state',
  'check.violated',
  'region.merge-committed',
];

/** Writes and the changefeed's progress: the newest of these are enough. */
export const BUSY_KINDS: readonly TraceKind[] = [
  'client.invoked',
  'client.acked',
  'client.failed',
  'client.unknown',
  'txn.begun',
  'txn.read',
  'txn.committed',
  'txn.aborted',
  'txn.unknown',
  'changefeed.checkpoint',
];

/** A write, and how long it took. `until` null: it still waits. */
export interface Write {
  readonly request: number;
  readonly at: SimTime;
  readonly until: SimTime | null;
  readonly how: 'acked' | 'failed' | 'unknown' | null;
}

/** How far the downstream was behind when a checkpoint was published. */
export interface Lag {
  readonly at: SimTime;
  readonly us: number;
}

/** Who came to lead a Region, or asked for votes. */
export interface Election {
  readonly at: SimTime;
  readonly region: RegionId;
  readonly store: StoreId;
  readonly won: boolean;
}

/** Something that the whole cluster feels: a process that dies or comes back, a fault that begins or ends. */
export interface Blow {
  readonly at: SimTime;
  readonly type: 'down' | 'back' | 'fault' | 'healed';
  /** The process, or the id of the fault. */
  readonly what: ProcessId;
  /** Of a fault: what it does. */
  readonly says?: FaultStatement;
}

/** A member of PD came to lead the others. */
export interface Reign {
  readonly at: SimTime;
  readonly pd: ProcessId;
}

/** A promise that was broken: the first time that a check found it so. */
export interface Broken {
  readonly at: SimTime;
  readonly check: string;
  readonly says: ViolationStatement;
}

export interface Account {
  /** When each Region that is no longer there was taken over by a neighbour. */
  readonly merged: ReadonlyMap<RegionId, SimTime>;
  readonly broken: readonly Broken[];
  readonly reigns: readonly Reign[];
  readonly blows: readonly Blow[];
  readonly elections: readonly Election[];
  readonly writes: readonly Write[];
  readonly lags: readonly Lag[];
}

/** How a write ended. What certainly had no effect is tried again: nothing is lost with it. */
const ENDS: Partial<Record<TraceKind, Write['how']>> = {
  'client.acked': 'acked',
  'client.failed': 'failed',
  'client.unknown': 'unknown',
  'txn.committed': 'acked',
  'txn.aborted': 'failed',
  'txn.unknown': 'unknown',
};

/** These may end without a commit: after a switchover the accounts are open already. */
const ONLY_READ: ReadonlySet<string> = new Set(['bank.add-up', 'bank.open']);

/** What happened, from the trace alone: `turning` are all records of those kinds, `busy` the newest of theirs. */
export function accountOf(turning: readonly TraceRecord[], busy: readonly TraceRecord[]): Account {
  const blows: Blow[] = [];
  const elections: Election[] = [];
  const reigns: Reign[] = [];
  const broken: Broken[] = [];
  const merged = new Map<RegionId, SimTime>();
  const retired = new Set<ProcessId>();
  for (const { at, event } of turning) {
    switch (event.kind) {
      case 'pd.store-state':
        if (event.state === 'Tombstone') retired.add(`store-${event.store}`);
        break;
      case 'process.crashed':
        // A Tombstone holds nothing: nobody feels that it stops.
        if (!retired.has(event.process)) blows.push({ at, type: 'down', what: event.process });
        break;
      case 'process.started':
        if (at > 0 && !retired.has(event.process)) blows.push({ at, type: 'back', what: event.process });
        break;
      case 'fault.began':
        blows.push({ at, type: 'fault', what: event.id, says: event.says });
        break;
      case 'fault.healed':
        blows.push({ at, type: 'healed', what: event.id, says: event.says });
        break;
      case 'raft.role-changed':
        if (event.role === 'leader' || event.role === 'candidate')
          elections.push({ at, region: event.region, store: event.store, won: event.role === 'leader' });
        break;
      case 'check.violated':
        if (!broken.some(({ check }) => check === event.check))
          broken.push({ at, check: event.check, says: event.says });
        break;
      case 'region.merge-committed':
        // Each store carries it out by itself: the first one counts.
        if (!merged.has(event.source)) merged.set(event.source, at);
        break;
      case 'pd.elected':
        reigns.push({ at, pd: event.pd });
        break;
      default:
    }
  }
  const writes = new Map<number, Write>();
  const lags: Lag[] = [];
  const amounts = new Map<number, number>();
  for (const { at, event } of busy) {
    if (event.kind === 'txn.begun' && event.says[0] === 'bank.move')
      amounts.set(event.request, event.says[1]);
    if (event.kind === 'changefeed.checkpoint') {
      lags.push({ at, us: (physicalMs(event.pdNow) - physicalMs(event.checkpoint)) * 1_000 });
    } else if (
      (event.kind === 'txn.begun' && !ONLY_READ.has(event.says[0])) ||
      (event.kind === 'client.invoked' && event.op !== 'get')
    ) {
      // A client that dies waits for nothing any more.
      const death = blows.find((blow) => blow.type === 'down' && blow.what === event.client && blow.at >= at);
      writes.set(event.request, {
        request: event.request,
        at,
        until: death?.at ?? null,
        how: death ? 'unknown' : null,
      });
    } else if (event.kind === 'txn.read') {
      // A transfer that finds too little money ends here, and writes nothing.
      const balance = Number(/\d+/.exec(event.values[0] ?? '') ?? 0);
      if (balance < (amounts.get(event.request) ?? 0)) writes.delete(event.request);
    } else if ('request' in event) {
      const write = writes.get(event.request);
      const how = ENDS[event.kind];
      if (write !== undefined && how !== undefined) writes.set(event.request, { ...write, until: at, how });
    }
  }
  return { merged, broken, reigns, blows, elections, writes: [...writes.values()], lags };
}

/** A write that takes longer than this has had to wait for something. */
export const WAITS_US = 50_000;

/** Writes that had to wait at some moment between `from` and `to`. */
export function waitersOf({ writes }: Account, from: SimTime, to: SimTime): readonly Write[] {
  return writes.filter(({ at, until }) => {
    const end = Math.min(until ?? to, to);
    return end - at > WAITS_US && at < to && end > from;
  });
}

/** The store that led a Region just before `at`; null when none had been elected. */
export function leaderBefore({ elections }: Account, region: RegionId, at: SimTime): StoreId | null {
  return elections.findLast((each) => each.won && each.region === region && each.at < at)?.store ?? null;
}

/** The first election of a Region after `at` that another store than `but` won. */
export function nextLeader(
  { elections }: Account,
  region: RegionId,
  at: SimTime,
  but: StoreId,
): Election | null {
  return (
    elections.find((each) => each.won && each.region === region && each.at >= at && each.store !== but) ??
    null
  );
}

/** Regions that the store led just before `at`, by number. */
export function ledBy(account: Account, store: StoreId, at: SimTime): readonly RegionId[] {
  const regions = new Set(account.elections.flatMap((each) => (each.store === store ? [each.region] : [])));
  return [...regions]
    .filter((region) => leaderBefore(account, region, at) === store)
    .filter((region) => (account.merged.get(region) ?? Infinity) >= at)
    .sort((a, b) => a - b);
}
