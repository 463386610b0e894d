import type { ExplanationEvent, ExplanationEventKind } from '../../model/fork.ts';
import type { RegionId, StoreId } from '../../model/ids.ts';
import type { EventOf, TraceEvent, TraceRecord } from '../../model/trace.ts';
import type { Ts } from '../../model/ts.ts';
import { isNewEventKind } from '../../model/words/log/index.ts';

// A trace record whose event can be shown in the explanation of a violation. It is an interface because an intersection with `TraceRecord`
// would make the compiler pair every kind of event with every other.
export interface ExplainingRecord<Event extends TraceEvent = ExplanationEvent> extends TraceRecord {
  readonly event: Event;
}

/** A function that finds the events that a violation refers to, among the records before the violation. */
export type EvidenceFinder<Event extends TraceEvent = ExplanationEvent> = (
  past: readonly TraceRecord[],
) => readonly ExplainingRecord<Event>[];

export const recordsOfKind = <K extends ExplanationEventKind>(past: readonly TraceRecord[], kind: K) =>
  past.filter((record): record is ExplainingRecord<EventOf<K>> => record.event.kind === kind);

/** Finds the last event of a kind for which `is` holds. */
export const lastEventFinder =
  <K extends ExplanationEventKind>(kind: K, is: (event: EventOf<K>) => boolean): EvidenceFinder<EventOf<K>> =>
  (past) =>
    recordsOfKind(past, kind)
      .filter(({ event }) => is(event))
      .slice(-1);

export const firstEventFinder =
  <K extends ExplanationEventKind>(kind: K, is: (event: EventOf<K>) => boolean): EvidenceFinder<EventOf<K>> =>
  (past) =>
    lastEventFinder(kind, is)(past.toReversed());

/**
 * Finds the write whose key and timestamp both occur in a violation's statement. This is the fallback for kinds of violation without
 * evidence lookups of their own.
 */
export const violatingWriteFinder = (statement: readonly unknown[]): EvidenceFinder =>
  lastEventFinder('raw.proposed', ({ key, ts }) => statement.includes(key) && statement.includes(ts));

/**
 * The most events of a prototype design that the explanation of a failure shows. The limit leaves room for the faults, and for the event
 * at which the safety rule makes the difference.
 */
const NEW_EVENTS_MAX = 3;

/**
 * Returns a finder for the latest events of `checkedKinds` that have no log line yet, as in a prototype design. They serve as evidence
 * for the violated check that reads them.
 */
export const newEventsFinder =
  (checkedKinds: readonly string[]): EvidenceFinder =>
  (past) => {
    const kinds = checkedKinds.filter(isNewEventKind);
    return past
      .filter((record): record is ExplainingRecord => kinds.includes(record.event.kind))
      .slice(-NEW_EVENTS_MAX);
  };

/** Chains lookups: returns what the lookup `lead` finds, and then what the lookups that `more` builds from that event find. */
export const chainFinders =
  <Event extends ExplanationEvent>(
    lead: EvidenceFinder<Event>,
    more: (event: Event) => readonly EvidenceFinder[],
  ): EvidenceFinder =>
  (past) =>
    lead(past).flatMap((record) => [record, ...more(record.event).flatMap((finder) => finder(past))]);

/**
 * Finds a write of a key that hides later writes because its timestamp is larger, and the last `count` of the hidden writes. If there is no
 * such write, finds the key's last two writes.
 */
export const invertedTsWritesFinder =
  (key: string, count = 1): EvidenceFinder =>
  (past) => {
    const writes = recordsOfKind(past, 'raw.proposed').filter(
      ({ event }) => event.cluster === 'upstream' && event.key === key,
    );
    let [highest] = writes;
    let lastTwoWrites = writes.slice(-2);
    for (const write of writes) {
      if (highest !== undefined && write.event.ts < highest.event.ts)
        lastTwoWrites = [
          highest,
          ...writes.slice(writes.indexOf(highest) + 1, writes.indexOf(write) + 1).slice(-count),
        ];
      else highest = write;
    }
    return lastTwoWrites;
  };

export const lastReadFinder = (key: string): EvidenceFinder =>
  lastEventFinder('client.acked', (event) => event.key === key && event.op === 'get');

export const upstreamWriteFinders = (key: string, ts: Ts): readonly EvidenceFinder[] => [
  lastEventFinder(
    'raw.proposed',
    (event) => event.cluster === 'upstream' && event.key === key && event.ts === ts,
  ),
  lastEventFinder(
    'txn.commit-proposed',
    (event) => event.cluster === 'upstream' && event.key === key && event.ts === ts,
  ),
];

export const WRITE_EVENT_KINDS = ['raw.proposed', 'txn.commit-proposed'] as const;
export const SINK_WRITE_EVENT_KINDS = ['sql.committed', 'queue.appended', 'storage.put'] as const;

/** Finds the last write of a key to the downstream cluster. */
export const lastDownstreamWriteFinder = (key: string): readonly EvidenceFinder[] =>
  WRITE_EVENT_KINDS.map((kind) =>
    lastEventFinder(kind, (event) => event.cluster === 'recovery' && event.key === key),
  );

/** Finds the downstream copy of a version, if there is one, and the last downstream write of its key. */
export const downstreamOverwriteFinders = (key: string, ts: Ts): readonly EvidenceFinder[] =>
  WRITE_EVENT_KINDS.map((kind) =>
    chainFinders(
      firstEventFinder(
        kind,
        (event) => event.cluster === 'recovery' && event.key === key && event.sourceTs === ts,
      ),
      () => lastDownstreamWriteFinder(key),
    ),
  );

export const finderWithFallback =
  (wanted: readonly EvidenceFinder[], others: readonly EvidenceFinder[]): EvidenceFinder =>
  (past) => {
    const evidence = wanted.flatMap((finder) => finder(past));
    return evidence.length > 0 ? evidence : others.flatMap((finder) => finder(past));
  };

/** Finds a resolved ts that had already passed a raw write's timestamp when the write was proposed. */
export const prematureResolvedTsFinder =
  (key: string, ts: Ts): EvidenceFinder =>
  (past) =>
    lastEventFinder(
      'raw.proposed',
      (event) => event.key === key && event.ts === ts,
    )(past).flatMap((write) =>
      lastEventFinder(
        'cdc.resolved',
        (event) => event.ts >= ts && event.regions.includes(write.event.region),
      )(past.filter(({ n }) => n < write.n)),
    );

/** Finds a later delete of a key and the garbage collection that removed its tombstone, after which a scan sees neither version. */
export const collectedTombstoneFinder =
  (key: string, ts: Ts): EvidenceFinder =>
  (past) =>
    chainFinders(
      lastEventFinder(
        'raw.proposed',
        (event) => event.cluster === 'upstream' && event.key === key && event.ts > ts,
      ),
      ({ store, value, ts: deletedTs }) => [
        firstEventFinder(
          'gc.collected',
          (event) => value === null && event.store === store && event.safePoint >= deletedTs,
        ),
      ],
    )(past).flatMap((record, _, both) => (both.length === 2 ? record : []));

export const sinkWriteFinders = (key: string, ts: Ts): readonly EvidenceFinder[] =>
  SINK_WRITE_EVENT_KINDS.map((kind) =>
    lastEventFinder(kind, ({ keys, tss }) => keys.some((each, i) => each === key && tss[i] === ts)),
  );

/** Finds the first schema change that committed after one with a higher schema version, and that earlier change. */
export const findOutOfOrderDdl: EvidenceFinder = (past) => {
  const jobs = recordsOfKind(past, 'ddl.done');
  for (const job of jobs) {
    const outOfOrderJob = jobs.find(
      ({ event }) => event.ts < job.event.ts && event.version > job.event.version,
    );
    if (outOfOrderJob !== undefined) return [outOfOrderJob, job];
  }
  return [];
};

export const appliedDdlFinder = (jobTs: Ts): EvidenceFinder =>
  lastEventFinder('ddl.applied', (event) => event.ts === jobTs);

export const checkpointAtTsFinder = (ts: Ts): EvidenceFinder =>
  firstEventFinder('changefeed.persisted', (event) => event.checkpoint >= ts);

export const lastElectionFinder = (region: RegionId, store: StoreId): EvidenceFinder =>
  lastEventFinder(
    'raft.role-changed',
    (event) => event.region === region && event.store === store && event.role === 'leader',
  );

export const lastViewEventFinder = (
  kind: ExplanationEventKind,
  stream: string,
  view: string,
): EvidenceFinder =>
  lastEventFinder(kind, (event) => 'view' in event && event.stream === stream && event.view === view);
