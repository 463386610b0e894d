import type { ChangefeedId, ProcessId, RegionId, StoreId } from './ids.ts';
import type { SimTime } from './time.ts';
import type { EventOf, TraceEvent, TraceKind, TraceRecord } from './trace.ts';
import { TS_ZERO } from './ts.ts';
import type { Ts } from './ts.ts';
import { txnHasId } from './txn-timeline.ts';
import type { TxnChange, TxnReplication, TxnEnd, TxnTimeline, TxnStep, TxnStepKind } from './txn-timeline.ts';

/** The trace events from which transaction timelines are built. A run with transactions keeps them from its start. */
export const TXN_TIMELINE_KINDS: readonly TraceKind[] = [
  'txn.statement',
  'txn.begun',
  'txn.read',
  'txn.read-for-update',
  'txn.locked',
  'txn.unlocked',
  'txn.lock-proposed',
  'txn.heart-beat-proposed',
  'txn.waits',
  'txn.deadlock',
  'txn.locks-moved',
  'txn.locks-lost',
  'txn.prewriting',
  'txn.prewrite-proposed',
  'txn.commit-proposed',
  'txn.rollback-proposed',
  'txn.committed',
  'txn.aborted',
  'txn.unknown',
  'process.crashed',
  'cdc.sent-txn',
  'cdc.sent',
  'puller.resolved',
  'sink.wrote',
  'sql.committed',
];

/** The trace query whose records `TxnTimelineReader` reads. A transaction of 1,000 rows has about 7,000 of them. */
export const TXN_TIMELINE_FILTER = {
  limit: Infinity,
  kinds: TXN_TIMELINE_KINDS,
  region: null,
  process: null,
  text: '',
} as const;

const NAMED_MAX = 8;
const HOLDERS_MAX = 8;
const CHANGES_MAX = 4;
/** A transaction that holds the resolved ts back for at least this long counts as slow. Every healthy commit holds it for less. */
export const LONG_RESOLVED_TS_HOLD_US = 300_000;

/**
 * The number of recent transactions that are always kept. Older ones are discarded from time to time, unless they are open or their
 * timelines are being shown.
 */
const DRAFTS_MAX = 5_000;

/** Builds the timelines of transactions from the trace. While a run moves forward, each record is read only once. */
export class TxnTimelineReader {
  private reader = new Reader();
  private last: TraceRecord | undefined;

  /**
   * Returns transaction timelines, oldest first: of the newest transactions begun with `txnBegin`, of the newest that held the resolved ts
   * back for long, and of the one whose id is `followed`. `records` must be the result of `TXN_TIMELINE_FILTER` up to `now`.
   */
  upTo(now: SimTime, records: readonly TraceRecord[], followed: string | null): TxnTimeline[] {
    const lastReadIndex = this.last === undefined ? -1 : records.lastIndexOf(this.last);
    if (lastReadIndex < 0) this.reader = new Reader();
    for (const { at, event } of records.slice(lastReadIndex + 1)) this.reader.read(at, event);
    this.last = records.at(-1);
    const { drafts } = this.reader;
    const holdsLong = ({ timeline: { hold } }: Draft) =>
      hold !== null && (hold.to ?? now) - hold.from >= LONG_RESOLVED_TS_HOLD_US;
    const wantedDrafts = new Set([
      ...drafts.filter(({ timeline }) => timeline.name !== null).slice(-NAMED_MAX),
      ...drafts.filter(holdsLong).slice(-HOLDERS_MAX),
      ...drafts.filter(({ timeline }) => txnHasId(timeline, followed)),
    ]);
    if (drafts.length > 2 * DRAFTS_MAX)
      this.reader.keepOnly(new Set([...wantedDrafts, ...drafts.slice(-DRAFTS_MAX)]));
    return drafts
      .filter((draft) => wantedDrafts.has(draft))
      .map((draft) => {
        const { timeline } = draft;
        // Keep the transaction's earlier delivery status if the given trace records no longer reach back to its commit.
        if ((records[0]?.at ?? 0) <= (timeline.end?.at ?? 0))
          Object.assign(timeline, deliveryOf(draft, records));
        if ((records[0]?.at ?? 0) <= timeline.from) timeline.changes = changesOf(draft, records);
        return { ...timeline, rows: draft.keys.size };
      });
  }
}

interface Draft {
  readonly timeline: { -readonly [Field in keyof TxnTimeline]: TxnTimeline[Field] };
  readonly client: ProcessId;
  readonly keys: Set<string>;
  readonly prewritten: Set<string>;
  /** The transaction's in-memory locks, by key. `region` is null once a split may have moved the lock. */
  readonly inMemory: Map<string, { readonly store: StoreId; region: RegionId | null }>;
  /** The keys on which the transaction has a pessimistic lock. */
  readonly locked: Set<string>;
  hasSentPrewrites: boolean;
  /** When its client died, if that was before any prewrite. */
  diedAt: SimTime | null;
}

class Reader {
  drafts: Draft[] = [];
  private readonly byRequest = new Map<number, Draft>();
  private readonly byStartTs = new Map<Ts, Draft>();
  private readonly open = new Set<Draft>();

  read(at: SimTime, event: TraceEvent): void {
    if ('cluster' in event && event.cluster !== 'upstream') return;
    switch (event.kind) {
      case 'txn.statement':
        return this.onStatement(at, event);
      case 'txn.begun':
        return this.onBegun(at, event);
      case 'txn.deadlock':
        return changeWait(this.byStartTs.get(event.cycle[0] ?? TS_ZERO), { deadlockAt: at });
      case 'txn.locks-moved':
        return this.onMoved(event);
      case 'txn.locks-lost':
        return this.onLost(at, event);
      case 'process.crashed':
        for (const draft of this.open) if (draft.client === event.process) abandon(draft, at);
        return;
      default: {
        const draft = 'startTs' in event ? this.byStartTs.get(event.startTs) : undefined;
        if (draft === undefined) return;
        if ('client' in event) atClient(draft, at, event);
        else atStore(draft, at, event);
        followLocksOfDead(draft, at);
        if (draft.timeline.end?.is === 'abandoned') this.open.add(draft);
        else if (draft.timeline.end !== null) this.open.delete(draft);
      }
    }
  }

  /** Discards all transactions except those in `kept` and those that are still open. */
  keepOnly(kept: ReadonlySet<Draft>): void {
    const isKept = (draft: Draft) => kept.has(draft) || this.open.has(draft);
    this.drafts = this.drafts.filter(isKept);
    for (const index of [this.byRequest, this.byStartTs])
      for (const [id, draft] of index) if (!isKept(draft)) index.delete(id);
  }

  private add(at: SimTime, client: ProcessId, request: number, name: string | null): Draft {
    const timeline: Draft['timeline'] = {
      name,
      startTs: TS_ZERO,
      commitTs: null,
      says: null,
      mode: 'pessimistic',
      from: at,
      rows: 0,
      steps: [],
      statements: [],
      waits: [],
      heartbeats: [],
      lost: [],
      copies: [],
      changes: [],
      firstLockAt: null,
      hold: null,
      end: null,
      passedAt: null,
    };
    const keySets = { keys: new Set<string>(), prewritten: new Set<string>(), locked: new Set<string>() };
    const draft: Draft = {
      timeline,
      client,
      ...keySets,
      inMemory: new Map(),
      hasSentPrewrites: false,
      diedAt: null,
    };
    this.drafts.push(draft);
    this.open.add(draft);
    this.byRequest.set(request, draft);
    return draft;
  }

  private onStatement(at: SimTime, { client, request, txn, statement }: EventOf<'txn.statement'>): void {
    if (statement === 'begin') {
      this.add(at, client, request, txn);
      return;
    }
    const draft = this.byRequest.get(request);
    if (draft === undefined || draft.timeline.end !== null) return;
    endStep(draft, at, 'idle');
    draft.timeline.statements = [...draft.timeline.statements, { at, is: statement }];
  }

  private onBegun(at: SimTime, event: EventOf<'txn.begun'>): void {
    const { client, request, startTs, says, mode = 'optimistic' } = event;
    // Skips the transactions of captures and of `reads` workloads.
    if (!client.startsWith('client-')) return;
    const existingDraft = this.byRequest.get(request);
    const draft =
      existingDraft?.timeline.startTs === TS_ZERO ? existingDraft : this.add(at, client, request, null);
    Object.assign(draft.timeline, { startTs, says, mode });
    if (existingDraft !== undefined && existingDraft !== draft)
      draft.timeline.from = existingDraft.timeline.from;
    endStep(draft, at, existingDraft === draft ? 'start-ts' : 'earlier');
    this.byStartTs.set(startTs, draft);
  }

  private onMoved({ store, why }: EventOf<'txn.locks-moved'>): void {
    if (why !== 'split') return;
    for (const { inMemory } of this.open)
      for (const lock of inMemory.values()) if (lock.store === store) lock.region = null;
  }

  private onLost(at: SimTime, { store, region }: EventOf<'txn.locks-lost'>): void {
    for (const draft of this.open) {
      const { timeline, inMemory, locked } = draft;
      const keys = [...inMemory].flatMap(([key, lock]) =>
        lock.store === store && (lock.region ?? region) === region ? [key] : [],
      );
      for (const key of keys) for (const lockSet of [inMemory, locked]) lockSet.delete(key);
      timeline.lost = [...timeline.lost, ...keys.map((key) => ({ at, key, store, region }))];
      followLocksOfDead(draft, at);
    }
  }
}

function atClient(draft: Draft, at: SimTime, event: TraceEvent): void {
  const { timeline, keys } = draft;
  const isWaiting = timeline.waits.at(-1)?.to === null;
  switch (event.kind) {
    case 'txn.read':
      return endStep(draft, at, 'read');
    case 'txn.read-for-update': {
      const [key = ''] = event.keys;
      for (const each of event.keys) keys.add(each);
      const lockSummary = {
        key,
        count: event.keys.length,
        kept: draft.inMemory.has(key) ? 'memory' : 'log',
      } as const;
      endStep(draft, at, isWaiting ? 'wait' : 'lock', lockSummary);
      forgetDeadlock(draft);
      return changeWait(draft, { to: at });
    }
    case 'txn.prewriting':
      draft.hasSentPrewrites = true;
      return endStep(draft, at, 'fresh-ts');
    case 'txn.committed':
      for (const key of event.keys) keys.add(key);
      addFirstTrip(draft, at - event.latencyUs);
      timeline.commitTs = event.commitTs;
      endStep(draft, at, timeline.steps.at(-1)?.is === 'prewrite' ? 'commit-primary' : 'prewrite');
      timeline.end = { is: 'committed', at, protocol: event.protocol };
      return;
    case 'txn.aborted':
      endStep(draft, at, isWaiting ? 'wait' : failedStepOf(draft));
      timeline.end = { is: 'aborted', at, error: event.error };
      return changeWait(draft, { to: at });
    case 'txn.unknown':
      endStep(draft, at, 'prewrite');
      timeline.end = { is: 'unknown', at };
      return;
    default:
  }
}

function failedStepOf({ timeline, hasSentPrewrites }: Draft): TxnStepKind {
  if (timeline.statements.at(-1)?.is === 'rollback') return 'rollback';
  return hasSentPrewrites || timeline.mode === 'optimistic' ? 'prewrite' : 'lock';
}

/**
 * Adds the request for a start ts as the first step of a workload's transaction. The request leaves no trace record, but the transaction's
 * latency shows when it was sent.
 */
function addFirstTrip({ timeline }: Draft, askedAt: SimTime): void {
  if (timeline.name !== null || askedAt >= timeline.from) return;
  const [first, ...rest] = timeline.steps;
  timeline.steps =
    first?.is === 'earlier'
      ? [{ ...first, from: askedAt }, ...rest]
      : [{ is: 'start-ts', from: askedAt, to: timeline.from }, ...timeline.steps];
  timeline.from = askedAt;
}

function atStore(draft: Draft, at: SimTime, event: TraceEvent): void {
  const { timeline, keys, prewritten, inMemory } = draft;
  if (event.kind === 'txn.locked') {
    timeline.firstLockAt ??= at;
    draft.locked.add(event.key);
    if (event.kept === 'memory') inMemory.set(event.key, { store: event.store, region: event.region });
    return;
  }
  if (event.kind === 'txn.waits') return onWaits(draft, at, event);
  if ('key' in event && typeof event.key === 'string') inMemory.delete(event.key);
  if (event.kind === 'txn.unlocked' || event.kind === 'txn.rollback-proposed') draft.locked.delete(event.key);
  if (event.kind === 'txn.heart-beat-proposed') timeline.heartbeats = [...timeline.heartbeats, at];
  if (event.kind === 'txn.prewrite-proposed' && event.op !== 'lock') {
    draft.hasSentPrewrites = true;
    keys.add(event.key);
    prewritten.add(event.key);
    timeline.hold = { from: timeline.hold?.from ?? at, to: null };
  }
  if (event.kind === 'txn.commit-proposed') {
    if (timeline.end === null && timeline.commitTs === null && event.onePc !== true)
      endStep(draft, at, 'prewrite');
    timeline.commitTs = event.ts;
    resolve(draft, event.key, { is: 'committed', at, protocol: null });
  }
  if (event.kind === 'txn.rollback-proposed') resolve(draft, event.key, { is: 'aborted', at, error: null });
}

/** A transaction that waits asks again after each timeout, which continues its wait. A new holder begins a new one. */
function onWaits(draft: Draft, at: SimTime, { key, holderTs }: EventOf<'txn.waits'>): void {
  const { timeline } = draft;
  const last = timeline.waits.at(-1);
  // A request may reach the store after its client has died or given up.
  if (timeline.end !== null) return;
  forgetDeadlock(draft);
  if (last?.to === null && last.key === key && last.holderTs === holderTs) return;
  changeWait(draft, { to: at });
  timeline.waits = [...timeline.waits, { key, holderTs, from: at, to: null, deadlockAt: null }];
}

/** Clears the deadlock mark of a transaction's last wait. A transaction that continues has retried its statement, so it was not aborted. */
function forgetDeadlock(draft: Draft): void {
  if ((draft.timeline.waits.at(-1)?.deadlockAt ?? null) !== null) changeWait(draft, { deadlockAt: null });
}

/** Records that a lock was committed or rolled back. If the client never learned the transaction's result, `end` becomes the result. */
function resolve(draft: Draft, key: string, end: TxnEnd): void {
  const { timeline, prewritten } = draft;
  if (prewritten.delete(key) && prewritten.size === 0 && timeline.hold !== null)
    timeline.hold = { ...timeline.hold, to: end.at };
  if (timeline.end?.is !== 'unknown') return;
  endStep(draft, end.at, 'abandoned');
  timeline.end = end;
}

function abandon(draft: Draft, at: SimTime): void {
  const { timeline, hasSentPrewrites } = draft;
  if (timeline.end !== null) return;
  const isBeforePrewrite = timeline.mode === 'pessimistic' && !hasSentPrewrites;
  endStep(draft, at, isBeforePrewrite ? 'idle' : 'prewrite');
  changeWait(draft, { to: at });
  timeline.end = { is: isBeforePrewrite ? 'abandoned' : 'unknown', at };
  if (isBeforePrewrite) draft.diedAt = at;
  followLocksOfDead(draft, at);
}

/** A dead client's transaction is rolled back only once its last lock is gone. A request that was still waiting may get it another. */
function followLocksOfDead(draft: Draft, at: SimTime): void {
  const { timeline, locked, diedAt } = draft;
  if (diedAt === null) return;
  if (locked.size > 0) timeline.end = { is: 'abandoned', at: diedAt };
  else if (timeline.end?.is === 'abandoned') {
    endStep(draft, at, 'abandoned');
    timeline.end = { is: 'aborted', at, error: null };
  }
}

function endStep({ timeline }: Draft, to: SimTime, is: TxnStepKind, locked?: TxnStep['locked']): void {
  const from = timeline.steps.at(-1)?.to ?? timeline.from;
  if (to > from) timeline.steps = [...timeline.steps, { is, from, to, ...(locked && { locked }) }];
}

/** Updates a transaction's lock wait that has not ended, if there is one. */
function changeWait(draft: Draft | undefined, change: Partial<TxnTimeline['waits'][number]>): void {
  if (draft === undefined) return;
  draft.timeline.waits = draft.timeline.waits.map((wait) =>
    wait.to === null ? { ...wait, ...change } : wait,
  );
}

function deliveryOf(
  { timeline: { commitTs, end }, keys }: Draft,
  records: readonly TraceRecord[],
): Pick<TxnTimeline, 'passedAt' | 'copies'> {
  if (commitTs === null || end?.is !== 'committed') return { passedAt: null, copies: [] };
  const spans = new Map<string, SimTime | null>();
  const replicationByChangefeed = new Map<ChangefeedId, TxnReplication & { readonly written: Set<string> }>();
  const copy = (
    changefeed: ChangefeedId,
    at: SimTime,
    rows: readonly string[],
    database: ProcessId | null,
  ) => {
    const replication = replicationByChangefeed.get(changefeed) ?? {
      changefeed,
      database,
      pieces: [],
      doneAt: null,
      written: new Set(),
    };
    if (replication.doneAt !== null || rows.every((key) => replication.written.has(key))) return;
    for (const key of rows) replication.written.add(key);
    const pieces =
      database === null ? replication.pieces : [...replication.pieces, { at, rows: rows.length }];
    replicationByChangefeed.set(changefeed, {
      ...replication,
      pieces,
      doneAt: replication.written.size === keys.size ? at : null,
    });
  };
  const belongsToTxn = (key: string, ts: Ts | undefined) => ts === commitTs && keys.has(key);
  for (const { at, event } of records) {
    if (at < end.at) continue;
    if (event.kind === 'puller.resolved' && replicationByChangefeed.size === 0) {
      const span = `${event.changefeed} ${event.span}`;
      spans.set(span, spans.get(span) ?? (event.ts >= commitTs ? at : null));
    }
    if (event.kind === 'sink.wrote' && belongsToTxn(event.key, event.ts))
      copy(event.changefeed, at, [event.key], null);
    if (event.kind === 'sql.committed')
      copy(
        event.changefeed,
        at,
        event.keys.filter((key, i) => belongsToTxn(key, event.tss[i])),
        event.process,
      );
  }
  const spanPassTimes = [...spans.values()].filter((at) => at !== null);
  // The resolved ts has passed the commit if every span says so, or if a row has reached the sink. The second test is needed because a span
  // that has been split reports no more.
  const hasPassed =
    spanPassTimes.length > 0 && (spanPassTimes.length === spans.size || replicationByChangefeed.size > 0);
  return {
    passedAt: hasPassed ? Math.max(...spanPassTimes) : null,
    copies: [...replicationByChangefeed.values()].map(({ changefeed, database, pieces, doneAt }) => ({
      changefeed,
      database,
      pieces,
      doneAt,
    })),
  };
}

function changesOf(
  { timeline: { from, startTs, commitTs }, keys }: Draft,
  records: readonly TraceRecord[],
): TxnChange[] {
  if (keys.size > CHANGES_MAX) return [];
  const stageByKey = new Map<string, TxnChange['reached']>([...keys].map((key) => [key, 'store']));
  const reach = (key: string, isOwn: boolean, place: TxnChange['reached']) => {
    // Keep a row marked as having reached the target, even if a new subscription sends it again.
    if (isOwn && stageByKey.has(key) && stageByKey.get(key) !== 'target') stageByKey.set(key, place);
  };
  for (const { at, event } of records) {
    if (at < from) continue;
    if (event.kind === 'cdc.sent-txn')
      reach(event.key, event.startTs === startTs, event.what === 'prewrite' ? 'prewrite' : 'store');
    if (event.kind === 'cdc.sent') reach(event.key, event.ts === commitTs, 'commit');
    if (event.kind === 'sink.wrote') reach(event.key, event.ts === commitTs, 'target');
    if (event.kind === 'sql.committed')
      for (const [i, key] of event.keys.entries()) reach(key, event.tss[i] === commitTs, 'target');
  }
  return [...stageByKey].map(([key, place]) => ({ key, reached: place }));
}
