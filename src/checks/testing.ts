import { encodeRawKey } from '../model/key.ts';
import type { ClusterName, RegionId, StoreId } from '../model/ids.ts';
import type { EventOf, RegionChange, TraceEvent, TraceRecord } from '../model/trace.ts';
import type { Ts } from '../model/ts.ts';
import type { ClientFailure } from '../model/words/clients.ts';
import { english } from '../model/words/index.ts';
import { formatStatement } from '../model/words/statement.ts';
import { SharedCheckState } from './shared/shared-state.ts';
import type { Check, CheckSpec, Violation } from './check.ts';

/** Optional fields that override the defaults of a proposed write. */
type Details = Omit<Partial<EventOf<'raw.proposed'>>, 'ts'>;

/** Builds a trace by hand, for tests of the checks. Each event is a simulation step of its own, except inside `atOnce`. */
export class TraceBuilder {
  readonly records: TraceRecord[] = [];
  private item = 0;
  private isSameItem = false;
  private nextRequest = 1_000_000;
  private readonly nextIndex = new Map<number, number>();

  /** Adds a trace record, 1 ms after the previous one unless both belong to the same simulation step. */
  add(event: TraceEvent, by = ''): this {
    if (!this.isSameItem) this.item++;
    const record = {
      n: this.records.length,
      at: this.item * 1000,
      by,
      item: this.item,
      cause: this.item - 1,
      event,
    };
    this.records.push(record);
    return this;
  }

  /** Puts all trace events that `build` adds into one simulation step. */
  atOnce(build: (trace: this) => void): this {
    this.item++;
    this.isSameItem = true;
    build(this);
    this.isSameItem = false;
    return this;
  }

  /* ---- Shorthands that add common trace events ---- */

  leader(region: RegionId, store: StoreId, term: number): this {
    const peer = region * 10 + store;
    return this.add({ kind: 'raft.role-changed', region, store, peer, term, role: 'leader', lead: peer });
  }

  follows(region: RegionId, store: StoreId, term: number, leaderStore: StoreId): this {
    return this.add({
      kind: 'raft.role-changed',
      region,
      store,
      peer: region * 10 + store,
      term,
      role: 'follower',
      lead: leaderStore === 0 ? 0 : region * 10 + leaderStore,
    });
  }

  /** Adds the event in which a peer appends log entries. `entries` are `term:digest` pairs, such as `'5:1 5:2'`. */
  appended(region: RegionId, store: StoreId, from: number, entries: string): this {
    return this.add({ kind: 'raft.appended', region, store, from, kinds: [], ...split(entries) });
  }

  applied(region: RegionId, store: StoreId, from: number, entries: string): this {
    return this.add({ kind: 'raft.applied', region, store, from, ...split(entries) });
  }

  committed(region: RegionId, store: StoreId, index: number, term: number): this {
    return this.add({ kind: 'raft.committed', region, store, index, term });
  }

  persisted(region: RegionId, store: StoreId, index: number, term: number): this {
    return this.add({ kind: 'raft.persisted', region, store, index, term });
  }

  snapshot(region: RegionId, store: StoreId, index: number, term: number): this {
    return this.add({ kind: 'raft.snapshot-applied', region, store, index, term });
  }

  recovered(
    region: RegionId,
    store: StoreId,
    log: { term: number; commit: number; applied: number; last: number },
  ): this {
    return this.add({ kind: 'raft.recovered', region, store, ...log });
  }

  /** Adds an update of a Region on a store. The boundaries in `range` are user keys, with '' for either end of the key space. */
  region(
    region: RegionId,
    store: StoreId,
    reason: RegionChange,
    range: readonly [string, string],
    version: number,
    more: { confVer?: number; index?: number; cluster?: ClusterName } = {},
  ): this {
    return this.add(
      {
        kind: 'region.updated',
        region,
        store,
        cluster: more.cluster ?? 'upstream',
        reason,
        startKey: boundary(range[0]),
        endKey: boundary(range[1]),
        confVer: more.confVer ?? 1,
        version,
        stores: [store],
        index: more.index ?? 5,
      },
      `store-${store}`,
    );
  }

  /** Adds the commit of a merge of `source` into `region`, which requires the source to have applied up to `sourceIndex`. */
  merged(region: RegionId, store: StoreId, source: RegionId, sourceIndex: number): this {
    return this.add({ kind: 'region.merge-committed', region, store, source, index: 40, sourceIndex });
  }

  proposed(event: Details & { region: RegionId; index: number; key: string; ts: number }): this {
    return this.add({
      kind: 'raw.proposed',
      store: 1,
      cluster: 'upstream',
      term: 5,
      version: 1,
      value: 'v',
      request: this.nextRequest++,
      sourceTs: 0 as Ts,
      waitedUs: 0,
      ...event,
      ts: event.ts as Ts,
    });
  }

  /** Adds a write that takes effect at once: proposed and applied on the same store. The default Region is 1 upstream, and 1001 downstream. */
  write(key: string, ts: number, value: string | null = 'v', more: Details = {}): this {
    const cluster = more.cluster ?? 'upstream';
    const region = more.region ?? (cluster === 'upstream' ? 1 : 1001);
    const store = more.store ?? (cluster === 'upstream' ? 1 : 101);
    const index = this.nextIndex.get(region) ?? 6;
    this.nextIndex.set(region, index + 1);
    return this.proposed({ ...more, cluster, region, store, index, key, ts, value }).applied(
      region,
      store,
      index,
      `${more.term ?? 5}:${index}`,
    );
  }

  /** Adds the downstream copy of an upstream change. */
  mirrored(key: string, ts: number, sourceTs: number, value: string | null = 'v'): this {
    return this.write(key, ts, value, { cluster: 'recovery', sourceTs: sourceTs as Ts });
  }

  /** Returns the common fields of a transaction's lock, commit or rollback, at the Region's next log index. */
  private txnStep(more: {
    key: string;
    startTs: number;
    cluster?: ClusterName;
  }): Omit<EventOf<'txn.rollback-proposed'>, 'kind'> {
    const cluster = more.cluster ?? 'upstream';
    const region = cluster === 'upstream' ? 1 : 1001;
    const index = this.nextIndex.get(region) ?? 6;
    this.nextIndex.set(region, index + 1);
    const store = cluster === 'upstream' ? 1 : 101;
    const request = this.nextRequest++;
    return {
      store,
      cluster,
      region,
      index,
      term: 5,
      version: 1,
      request,
      key: more.key,
      startTs: more.startTs as Ts,
    };
  }

  prewrite(key: string, startTs: number, primary: string, cluster: ClusterName = 'upstream'): this {
    const step = this.txnStep({ key, startTs, cluster });
    const lock = {
      op: 'put',
      value: 'v',
      primary,
      ttlMs: 3_000,
      minCommitTs: 0 as Ts,
      asyncCommit: false,
    } as const;
    this.add({ kind: 'txn.prewrite-proposed', ...step, ...lock });
    return this.applied(step.region, step.store, step.index, `5:${step.index}`);
  }

  /** Adds the commit of a prewritten key, which takes effect at once. */
  commitKey(
    key: string,
    startTs: number,
    ts: number,
    value: string | null = 'v',
    more: { cluster?: ClusterName; sourceTs?: number } = {},
  ): this {
    const { cluster = 'upstream', sourceTs = 0 } = more;
    const step = this.txnStep({ key, startTs, cluster });
    this.add({ kind: 'txn.commit-proposed', ...step, value, ts: ts as Ts, sourceTs: sourceTs as Ts });
    return this.applied(step.region, step.store, step.index, `5:${step.index}`);
  }

  rollbackKey(key: string, startTs: number): this {
    const step = this.txnStep({ key, startTs });
    this.add({ kind: 'txn.rollback-proposed', ...step });
    return this.applied(step.region, step.store, step.index, `5:${step.index}`);
  }

  txnRead(startTs: number, keys: readonly string[], values: readonly (string | null)[]): this {
    const client = 'client-1';
    const request = this.nextRequest++;
    return this.add({ kind: 'txn.read', client, request, startTs: startTs as Ts, keys, values });
  }

  txnCommitted(startTs: number, commitTs: number, keys: readonly string[]): this {
    const client = 'client-1';
    const request = this.nextRequest++;
    const times = { startTs: startTs as Ts, commitTs: commitTs as Ts, latencyUs: 1 };
    return this.add({ kind: 'txn.committed', client, request, ...times, keys, protocol: 'twoPc' });
  }

  /** Adds the event in which PD saves the upper bound of its timestamp window, in ms. */
  windowSaved(savedMs: number, pd = 'pd-1', revision = 0): this {
    return this.add({ kind: 'tso.window-saved', pd, cluster: 'upstream', savedMs, revision });
  }

  granted(to: string, last: number, count: number, pd = 'pd-1'): this {
    return this.add({ kind: 'tso.granted', pd, cluster: 'upstream', to, last: last as Ts, count });
  }

  elected(pd: string, revision: number): this {
    return this.add({ kind: 'pd.elected', pd, cluster: 'upstream', revision });
  }

  /** Adds the event in which a store takes a memory lock with this timestamp for a request. */
  locked(region: RegionId, store: StoreId, request: number, ts: number): this {
    return this.add({ kind: 'raw.locked', store, region, request, ts: ts as Ts }, `store-${store}`);
  }

  synced(region: RegionId, store: StoreId, term: number, version = 1): this {
    return this.add({ kind: 'ts.synced', store, region, term, version });
  }

  flushed(store: StoreId, ts: number): this {
    return this.add({ kind: 'ts.flushed', store, ts: ts as Ts }, `store-${store}`);
  }

  flushFailed(store: StoreId): this {
    return this.add({ kind: 'ts.flush-failed', store, reason: ['tso.no-answer'] }, `store-${store}`);
  }

  /** Adds the event in which a store with a hybrid logical clock becomes leader, with that clock at `clock`. */
  led(region: RegionId, store: StoreId, term: number, clock: number): this {
    return this.add({ kind: 'ts.led', store, region, term, maxTs: 0 as Ts, clock: clock as Ts });
  }

  invoke(request: number, op: 'put' | 'get' | 'delete', key: string, value: string | null = null): this {
    return this.add({ kind: 'client.invoked', client: 'client-1', request, op, key, value });
  }

  /** A put that takes effect at once and is acknowledged. */
  put(request: number, key: string, value: string, ts: number, more: Details = {}): this {
    return this.invoke(request, 'put', key, value)
      .write(key, ts, value, { request, ...more })
      .ack(request, 'put', key, value, ts);
  }

  /** Adds a get's invocation and its answer. */
  got(request: number, key: string, value: string | null, ts = 0): this {
    return this.invoke(request, 'get', key).ack(request, 'get', key, value, ts);
  }

  ack(request: number, op: 'put' | 'get' | 'delete', key: string, value: string | null, ts: number): this {
    const event = { kind: 'client.acked', client: 'client-1', request, op, key, value } as const;
    return this.add({ ...event, ts: ts as Ts, latencyUs: 1000 });
  }

  /** Adds the invocation of a compare-and-swap. */
  swap(request: number, key: string, expected: string | null, value: string): this {
    return this.add({ kind: 'client.invoked', client: 'client-1', request, op: 'cas', key, value, expected });
  }

  /** Adds the answer to a compare-and-swap: it swapped at `ts`, or, if `ts` is 0, it failed and found `held`. */
  swapped(request: number, key: string, held: string | null, ts: number): this {
    const event = { kind: 'client.acked', client: 'client-1', request, op: 'cas', key, value: held } as const;
    return this.add({ ...event, ts: ts as Ts, latencyUs: 1000 });
  }

  /** Adds the time-out of a write, whose outcome is then unknown. */
  lost(request: number, op: 'put' | 'delete' | 'cas', key: string): this {
    return this.add({
      kind: 'client.unknown',
      client: 'client-1',
      request,
      op,
      key,
      error: ['failure.timed-out'],
    });
  }

  retried(request: number, error: ClientFailure): this {
    return this.add({ kind: 'client.retried', client: 'client-1', request, error, attempt: 1 });
  }

  /** Adds the event in which a store assigns a write the timestamp of its data. */
  stamped(region: RegionId, store: StoreId, request: number, ts: number): this {
    return this.add({ kind: 'raw.stamped', store, region, request, ts: ts as Ts });
  }

  unlocked(region: RegionId, store: StoreId, request: number, ts: number): this {
    return this.add({ kind: 'raw.unlocked', store, region, request, ts: ts as Ts });
  }

  subscribed(
    region: RegionId,
    store: StoreId,
    requestId: number,
    range: readonly [string, string] = ['', ''],
    checkpointTs = 0,
    changefeed = 'cf-1',
  ): this {
    return this.add({
      kind: 'cdc.subscribed',
      store,
      region,
      capture: 'capture-a',
      changefeed,
      requestId,
      observeId: requestId,
      checkpointTs: checkpointTs as Ts,
      startKey: boundary(range[0]),
      endKey: boundary(range[1]),
    });
  }

  snapshotTaken(region: RegionId, store: StoreId, requestId: number, index: number): this {
    return this.add({ kind: 'cdc.snapshot-taken', store, region, requestId, index });
  }

  /** Lets time pass: the next record comes `ms` later than it would have. */
  wait(ms: number): this {
    this.item += ms;
    return this;
  }

  initialized(region: RegionId, store: StoreId, requestId: number): this {
    return this.add({ kind: 'cdc.initialized', store, region, requestId, rows: 0 });
  }

  resolved(store: StoreId, ts: number, ...pairs: readonly (readonly [RegionId, number])[]): this {
    return this.add({
      kind: 'cdc.resolved',
      store,
      ts: ts as Ts,
      regions: pairs.map(([region]) => region),
      requestIds: pairs.map(([, requestId]) => requestId),
    });
  }

  sent(
    region: RegionId,
    store: StoreId,
    requestId: number,
    key: string,
    ts: number,
    from: 'scan' | 'delta' = 'delta',
  ): this {
    const event = { kind: 'cdc.sent', store, region, requestId, key } as const;
    return this.add({ ...event, ts: ts as Ts, op: 'put', from });
  }

  /** Adds the event that gives a changefeed a queue as its sink. */
  queued(changefeed: string, sink = 'kafka://q/t?protocol=open-protocol'): this {
    return this.add({ kind: 'changefeed.writes-to', changefeed, sink });
  }

  /** Adds changes to the changefeed's queue, written as `a@10 b@20` (key@ts). */
  inQueue(changefeed: string, changes: string): this {
    const changeParts = changes.split(' ').map((change) => change.split('@'));
    return this.add({
      kind: 'queue.appended',
      process: 'q',
      changefeed,
      topic: 't',
      partition: 0,
      offset: 0,
      messages: 1,
      messageKeys: [],
      messageValues: [],
      keys: changeParts.map(([key = '']) => key),
      tss: changeParts.map(([, ts]) => Number(ts) as Ts),
    });
  }

  checkpoint(ts: number, changefeed = 'cf-1'): this {
    return this.add({
      kind: 'changefeed.checkpoint',
      changefeed,
      checkpoint: ts as Ts,
      resolved: ts as Ts,
      pdNow: ts as Ts,
      heldBy: [],
    });
  }

  drained(): this {
    return this.add({ kind: 'run.drained' });
  }
}

export interface CheckResult {
  readonly violations: readonly Violation[];
  readonly words: readonly string[];
  readonly evaluations: number;
  readonly check: Check;
}

/**
 * Runs a check over the trace and one more record, which ends the last simulation step. Also clones the check along the way, and throws
 * unless both clone and original reach the same result as the straight run.
 */
export function runCheck(
  spec: CheckSpec,
  trace: TraceBuilder,
  newSharedState = () => new SharedCheckState(),
): CheckResult {
  const records = [...trace.records, endOf(trace)];
  const uninterruptedResult = fold(spec.create(newSharedState()), records);
  for (const part of [0, 1, 2]) {
    const cutIndex = Math.floor((records.length * (part + 1)) / 4);
    const sharedState = newSharedState();
    const originalCheck = spec.create(sharedState);
    const violations: Violation[] = [];
    for (const record of records.slice(0, cutIndex))
      originalCheck.observe(record, (violation) => violations.push(violation));
    const copy = originalCheck.clone(sharedState.clone());
    const fromCopy = fold(copy, records.slice(cutIndex), violations);
    const fromOriginal = fold(originalCheck, records.slice(cutIndex), violations);
    for (const other of [fromCopy, fromOriginal]) {
      if (
        JSON.stringify(other.violations) !== JSON.stringify(uninterruptedResult.violations) ||
        other.evaluations !== uninterruptedResult.evaluations
      ) {
        throw new Error(`${spec.id}: a clone after ${cutIndex} records judges differently`);
      }
    }
  }
  return uninterruptedResult;
}

function fold(
  check: Check,
  records: readonly TraceRecord[],
  earlier: readonly Violation[] = [],
): CheckResult {
  const violations = earlier.slice();
  for (const record of records) check.observe(record, (violation) => violations.push(violation));
  return {
    violations,
    words: violations.map(({ says }) => formatStatement(says, english)),
    evaluations: check.evaluations,
    check,
  };
}

function endOf(trace: TraceBuilder): TraceRecord {
  const last = trace.records[trace.records.length - 1];
  const item = (last?.item ?? 0) + 1;
  const event: TraceEvent = {
    kind: 'fault.healed',
    id: 'end',
    fault: 'none',
    says: ['fault.disk-stalled', ''],
  };
  return { n: trace.records.length, at: item * 1000, by: '', item, cause: item - 1, event };
}

function boundary(key: string): string {
  return key === '' ? '' : encodeRawKey(key);
}

function split(entries: string): { terms: number[]; digests: number[] } {
  const terms: number[] = [];
  const digests: number[] = [];
  for (const entry of entries.split(' ')) {
    const [term, digest] = entry.split(':');
    terms.push(Number(term));
    digests.push(Number(digest));
  }
  return { terms, digests };
}
