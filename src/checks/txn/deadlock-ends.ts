import { parseStoreId } from '../../model/ids.ts';
import type { SimTime } from '../../model/time.ts';
import type { TraceRecord } from '../../model/trace.ts';
import type { Ts } from '../../model/ts.ts';
import type { CheckInfo, CheckSpec, CheckedRecord, ReportViolation } from '../check.ts';
import { CheckBase } from '../check.ts';
import { DurationInForce } from '../shared/duration-in-force.ts';
import type { SharedCheckState } from '../shared/shared-state.ts';

const INFO = {
  id: 'deadlock-ends',
  title: 'Deadlocks are resolved',
  words:
    'Unless there was a recent fault, no cycle of transactions waiting for each other lasts longer than twice the longest `lockWaitUs` that a store has now, or had when one of these waits began. If a store’s `lockWaitUs` is at most two round trips, a wait may end before the detector responds. In that case the detector only has to find the cycle within ten lock attempts. A cycle that has both optimistic and pessimistic transactions is exempt: the deadlock detector cannot see it, so it ends only when a lock’s TTL expires.',
  source: 'tikv: src/server/lock_manager/deadlock.rs; client-go: txnkv/transaction/prewrite.go',
  noticeable: true,
  only: 'transactions that wait for locks',
  kinds: [
    'txn.begun',
    'txn.waits',
    'txn.blocked',
    'txn.unlocked',
    'txn.deadlock',
    'txn.committed',
    'txn.aborted',
    'txn.unknown',
    'fault.began',
    'fault.healed',
    'process.started',
    'process.crashed',
    'process.paused',
    'process.resumed',
    'raft.role-changed',
    'net.waiting',
    'net.dropped',
    'store.configured',
  ],
} as const satisfies CheckInfo;

/** A transaction's wait for one key of one lock holder, seen from `since` to `until`. Immutable. */
interface Wait {
  readonly key: string;
  readonly holderTs: Ts;
  readonly isPessimistic: boolean;
  readonly since: SimTime;
  readonly until: SimTime;
  /** The longest lock wait timeout under which an attempt of this wait began. */
  readonly timeoutUs: number;
}

/**
 * How many election timeouts after a fault deadlocks are not checked. The detector's Region or PD may need an election, and that may need a
 * second round.
 */
const RECOVERY_ELECTIONS = 4;

/**
 * How many lock attempts a deadlock may outlast when the lock wait timeout is under two round trips. The detector may then forget one wait
 * before it hears of the next.
 */
const SHORT_WAIT_ATTEMPTS = 10;

/**
 * The most transactions tracked; beyond it the oldest is dropped. A limit is needed because the end of a read-only transaction is not
 * traced.
 */
const TRACKED_MAX = 1_024;

class DeadlockEnds extends CheckBase {
  /** The start ts of optimistic transactions, by request. */
  private optimistic = new Map<number, Ts>();
  private waitsOf = new Map<Ts, readonly Wait[]>();
  /** The active faults and the stopped processes. */
  private faults: readonly string[] = [];
  private recoveredAt: SimTime = 0;
  /** The lock wait timeout in force on each upstream store. */
  private lockWaits: DurationInForce;

  constructor(
    private readonly times: SharedCheckState['lockTimes'],
    private readonly electionUs: number,
  ) {
    super(INFO);
    this.lockWaits = new DurationInForce(times.waitUs);
  }

  observe(record: CheckedRecord<typeof INFO>, report: ReportViolation): void {
    const { at, event } = record;
    switch (event.kind) {
      case 'txn.begun':
        if (event.mode === undefined) bounded(this.optimistic).set(event.request, event.startTs);
        return;
      case 'txn.waits':
        this.onWait(event.startTs, event.key, event.holderTs, true, record, report);
        return;
      case 'txn.blocked': {
        const startTs = this.optimistic.get(event.request);
        if (startTs !== undefined) this.onWait(startTs, event.key, event.lockTs, false, record, report);
        return;
      }
      case 'txn.unlocked':
        this.onUnlocked(event.key, event.startTs);
        return;
      case 'txn.deadlock':
        if (this.lockWaits.shortest <= 2 * this.times.roundTripUs)
          for (const startTs of event.cycle) this.waitsOf.delete(startTs);
        return;
      case 'txn.committed':
      case 'txn.aborted':
      case 'txn.unknown':
        this.optimistic.delete(event.request);
        this.waitsOf.delete(event.startTs);
        return;
      case 'fault.began':
      case 'fault.healed':
        this.onFault(`fault ${event.id}`, event.kind === 'fault.began', at);
        return;
      case 'raft.role-changed':
        this.waitsOf.clear();
        return;
      // A lost or delayed message counts as a fault too: a new connection opens only a while after its link is back.
      case 'net.waiting':
      case 'net.dropped':
        this.onFault('', false, at);
        return;
      case 'process.crashed':
      case 'process.paused':
        this.onFault(event.process, true, at);
        return;
      case 'store.configured':
        if (event.name === 'pessimistic-txn.wait-for-lock-timeout')
          this.lockWaits = this.lockWaits.withChange(event, at);
        return;
      case 'process.started':
        if (event.process.startsWith('store-'))
          this.lockWaits = this.lockWaits.withStore(parseStoreId(event.process.slice('store-'.length)));
        this.onFault(event.process, false, at);
        return;
      case 'process.resumed':
        this.onFault(event.process, false, at);
    }
  }

  clone(): DeadlockEnds {
    const copy = new DeadlockEnds(this.times, this.electionUs);
    copy.evaluations = this.evaluations;
    copy.optimistic = new Map(this.optimistic);
    copy.waitsOf = new Map(this.waitsOf);
    copy.lockWaits = this.lockWaits;
    copy.faults = this.faults;
    copy.recoveredAt = this.recoveredAt;
    return copy;
  }

  /** The longest that a deadlock may last under the lock wait timeout `waitUs`. */
  private boundUs(waitUs: number): number {
    const retryUs = 2 * this.times.roundTripUs;
    const { shortest } = this.lockWaits;
    return Math.max(2 * waitUs, retryUs < shortest ? 0 : SHORT_WAIT_ATTEMPTS * (shortest + retryUs));
  }

  private onFault(id: string, holds: boolean, at: SimTime): void {
    // The processes that start at time 0 are not recovering from anything.
    if (at > 0) this.recoveredAt = Math.max(this.recoveredAt, at + RECOVERY_ELECTIONS * this.electionUs);
    this.faults = [...this.faults.filter((each) => each !== id), ...(holds ? [id] : [])];
    this.waitsOf.clear();
  }

  /** Forgets the waits for a lock that was released. If a retried statement takes the same lock again, waits for it start afresh. */
  private onUnlocked(key: string, holderTs: Ts): void {
    const isOver = (wait: Wait): boolean => wait.key === key && wait.holderTs === holderTs;
    for (const [startTs, waits] of this.waitsOf)
      if (waits.some(isOver))
        this.waitsOf.set(
          startTs,
          waits.filter((wait) => !isOver(wait)),
        );
  }

  private onWait(
    startTs: Ts,
    key: string,
    holderTs: Ts,
    isPessimistic: boolean,
    record: TraceRecord,
    report: ReportViolation,
  ): void {
    const { at } = record;
    if (this.faults.length > 0 || at < this.recoveredAt) return;
    const txnWaits = this.waitsOf.get(startTs) ?? [];
    const previousWait = txnWaits.find((each) => each.key === key && each.holderTs === holderTs);
    const timeoutUs = Math.max(previousWait?.timeoutUs ?? 0, this.lockWaits.longest);
    const wait = { key, holderTs, isPessimistic, since: previousWait?.since ?? at, until: at, timeoutUs };
    bounded(this.waitsOf).set(startTs, [...txnWaits.filter((each) => each.key !== key), wait]);
    this.evaluations++;
    const cycle = this.cycleFrom([wait], startTs);
    if (cycle === null) return;
    for (const each of cycle) this.waitsOf.delete(each.holderTs);
    const statement = [
      'deadlock-ends.lasts',
      startTs,
      key,
      holderTs,
      cycle.length,
      overlapOf(cycle),
    ] as const;
    report(this.violation(record, 0, 0, statement));
  }

  /**
   * Extends `path` to a cycle of waits back to the transaction `first`, if all those waits have overlapped for too long. Otherwise returns
   * null.
   */
  private cycleFrom(path: readonly Wait[], first: Ts): readonly Wait[] | null {
    const last = path.at(-1);
    const boundUs = this.boundUs(Math.max(...path.map(({ timeoutUs }) => timeoutUs)));
    if (last === undefined || overlapOf(path) <= boundUs) return null;
    if (last.holderTs === first) return path;
    for (const next of this.waitsOf.get(last.holderTs) ?? []) {
      if (path.includes(next) || next.isPessimistic !== last.isPessimistic) continue;
      const cycle = this.cycleFrom([...path, next], first);
      if (cycle !== null) return cycle;
    }
    return null;
  }
}

function overlapOf(waits: readonly Wait[]): number {
  return Math.min(...waits.map(({ until }) => until)) - Math.max(...waits.map(({ since }) => since));
}

function bounded<K, V>(map: Map<K, V>): Map<K, V> {
  const oldestKey = map.size < TRACKED_MAX ? undefined : map.keys().next().value;
  if (oldestKey !== undefined) map.delete(oldestKey);
  return map;
}

export const deadlockEndsCheck: CheckSpec = {
  ...INFO,
  create: ({ lockTimes, electionUs }) => new DeadlockEnds(lockTimes, electionUs),
};
