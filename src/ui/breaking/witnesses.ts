import type { EventOf, TraceKind, TraceRecord } from '../../model/trace.ts';
import type { Ts } from '../../model/ts.ts';
import { answerFor, when } from '../../model/words/violations/cases.ts';
import type { Case } from '../../model/words/violations/cases.ts';
import type { ViolationStatement } from '../../model/words/violations/index.ts';

/** An event that a violation speaks of: the last of its kind, before the damage, that fits. */
export interface Witness {
  readonly kind: TraceKind;
  readonly is: (record: TraceRecord) => boolean;
}

function seen<K extends TraceKind>(kind: K, is: (event: EventOf<K>) => boolean): Witness {
  return { kind, is: ({ event }) => event.kind === kind && is(event as EventOf<K>) };
}

const written = (key: string, ts: Ts): readonly Witness[] => [
  seen('raw.proposed', (event) => event.cluster === 'upstream' && event.key === key && event.ts === ts),
  seen(
    'txn.commit-proposed',
    (event) => event.cluster === 'upstream' && event.key === key && event.ts === ts,
  ),
];

/** What the second cluster was given last for a key. */
const copied = (key: string): readonly Witness[] => [
  seen('raw.proposed', (event) => event.cluster === 'recovery' && event.key === key),
  seen('txn.commit-proposed', (event) => event.cluster === 'recovery' && event.key === key),
];

const arrived = (key: string, ts: Ts): readonly Witness[] =>
  (['sql.committed', 'queue.appended', 'storage.put'] as const).map((kind) =>
    seen(kind, ({ keys, tss }) => keys.some((each, i) => each === key && tss[i] === ts)),
  );

const applied = (jobTs: Ts): Witness => seen('ddl.applied', (event) => event.ts === jobTs);

const passed = (ts: Ts): Witness => seen('changefeed.checkpoint', (event) => event.checkpoint >= ts);

const ofView = (kind: TraceKind, stream: string, view: string): Witness =>
  seen(kind, (event) => 'view' in event && event.stream === stream && event.view === view);

const WITNESSES: readonly Case<readonly Witness[]>[] = [
  when(['tso-monotonic.granted-again'], (says) => {
    const [, pd, to, from, before, last] = says;
    return [
      seen('tso.granted', (event) => event.pd === before && event.last === last),
      seen('tso.granted', (event) => event.pd === pd && event.to === to && event.last >= from),
    ];
  }),
  when(['linearizability.not-swapped'], (says) => {
    const [, key, value] = says;
    return [
      seen('client.invoked', (event) => event.key === key && event.value === value),
      seen('raw.proposed', (event) => event.cluster === 'upstream' && event.key === key),
      seen('client.unknown', (event) => event.key === key && event.op === 'cas'),
      seen('client.acked', (event) => event.key === key && event.op === 'cas'),
    ];
  }),
  when(['stream-content.differs'], (says) => [
    ofView('stream.took', says[1], says[2]),
    ofView('stream.committed', says[1], says[2]),
  ]),
  when(['stream-alignment.took'], (says) => [
    ofView('stream.arrived', says[1], says[2]),
    ofView('stream.took', says[1], says[2]),
  ]),
  when(['stream-one-epoch.differs'], (says) => [
    ofView('stream.opening', says[1], says[2]),
    ofView('stream.opened', says[1], says[2]),
  ]),
  when(['stream-epoch-order.not-next'], (says) => [
    ofView('stream.opening', says[1], says[2]),
    ofView('stream.committed', says[1], says[2]),
  ]),
  when(['stream-upstream-first.ahead', 'stream-created-below.ahead'], (says) => [
    ofView('stream.committed', says[1], says[4]),
    ofView('stream.committed', says[1], says[2]),
  ]),
  when(['stream-log-kept.truncated'], (says) => [
    ofView('stream.defined', says[1], says[4]),
    ofView('stream.truncated', says[1], says[2]),
  ]),
  when(['point-in-time.differs'], (says) => [
    seen('owner.elected', () => true),
    ...copied(says[2]),
    seen('syncpoint.written', (event) => event.primaryTs === says[1]),
  ]),
  when(['store-id.outdated'], (says) => [
    seen('raft.role-changed', (event) => event.region === says[1] && event.role === 'leader'),
    seen('cdc.subscribed', (event) => event.region === says[1] && event.store === says[4]),
    seen('region.store-not-match', (event) => event.region === says[1]),
  ]),
  when(['no-loop.came-back'], (says) =>
    [says[2], says[3]].map((ts) =>
      seen('txn.commit-proposed', (event) => event.key === says[1] && event.ts === ts && event.sourceTs > 0),
    ),
  ),
  when(['redo-coverage.outrun'], (says) => [
    ...written(says[2], says[3]),
    seen('redo.durable', () => true),
    ...copied(says[2]),
  ]),
  when(['tso-window.bound-fell'], (says) => {
    const [, pd, savedMs, before, beforeMs] = says;
    return [
      seen('tso.window-saved', (event) => event.pd === before && event.savedMs === beforeMs),
      seen('tso.window-saved', (event) => event.pd === pd && event.savedMs === savedMs),
    ];
  }),
  when(['tso-window.not-saved'], (says) => {
    const [, pd, last] = says;
    return [
      seen('tso.window-saved', () => true),
      seen('tso.granted', (event) => event.pd === pd && event.last === last),
    ];
  }),
  when(['provider-order.went-back'], (says) => {
    const [, store, ts] = says;
    return [
      seen('ts.flush-failed', (event) => event.store === store),
      seen('ts.flushed', (event) => event.store === store),
      seen('raw.locked', (event) => event.store === store && event.ts === ts),
      seen('raw.stamped', (event) => event.store === store && event.ts === ts),
    ];
  }),
  when(['write-availability.refused'], (says) => {
    const [, store] = says;
    return [
      seen('process.crashed', (event) => event.process.startsWith('pd-')),
      seen('raw.refused', (event) => event.store === store),
    ];
  }),
  when(['resolved-ts-safety.late-write'], (says) => {
    const [, , key, ts, , publisher, resolved] = says;
    return [
      seen('cdc.resolved', (event) => event.store === publisher && event.ts === resolved),
      seen('raw.proposed', (event) => event.key === key && event.ts === ts),
      seen('txn.commit-proposed', (event) => event.key === key && event.ts === ts),
    ];
  }),
  when(['resolved-ts-safety.sent'], (says) => {
    const [, , store, key, ts, request] = says;
    return [
      seen('cdc.error', (event) => event.requestId === request),
      seen('cdc.resolved', (event) => event.requestIds.includes(request) && event.ts >= ts),
      seen('cdc.sent', (event) => event.store === store && event.key === key && event.ts === ts),
    ];
  }),
  when(['resolved-ts-safety.published'], (says) => [
    seen('cdc.subscribed', (event) => event.requestId === says[4]),
    seen('cdc.resolved', (event) => event.requestIds.includes(says[4])),
  ]),
  when(['resolved-ts-quorum.no-majority'], (says) => {
    const [, region, store, ts] = says;
    return [
      seen('region.updated', (event) => event.region === region && event.store !== store),
      seen('cdc.resolved', (event) => event.store === store && event.ts === ts),
    ];
  }),
  when(['resolved-ts-progress.stands-still', 'resolved-ts-progress.never-told'], (says) => [
    seen('region.destroyed', (event) => event.region === says[1] && event.store === says[2]),
    seen('cdc.resolved', (event) => event.store === says[2] && event.regions.includes(says[1])),
    seen('raw.proposed', (event) => event.region === says[1]),
  ]),
  when(['resolved-ts-progress.dead-lock'], (says) => {
    const [, region, startTs, key] = says;
    return [
      seen('txn.prewrite-proposed', (event) => event.key === key && event.startTs === startTs),
      seen('cdc.resolved', (event) => event.regions.includes(region)),
    ];
  }),
  when(['snapshot-cut.out-of-order'], (says) => {
    const [, , , , key, ts, skipped, skippedTs] = says;
    return [
      seen('raw.proposed', (event) => event.key === skipped && event.ts === skippedTs),
      seen('cdc.sent', (event) => event.key === skipped && event.ts === skippedTs),
      seen('cdc.sent', (event) => event.key === key && event.ts === ts),
    ];
  }),
  when(['snapshot-cut.not-sent'], (says) => {
    const [, , request, store, resolved, key, ts] = says;
    return [
      seen('raw.proposed', (event) => event.key === key && event.ts === ts),
      seen('txn.commit-proposed', (event) => event.key === key && event.ts === ts),
      seen('cdc.sent', (event) => event.key === key && event.ts === ts),
      seen(
        'cdc.resolved',
        (event) => event.store === store && event.ts === resolved && event.requestIds.includes(request),
      ),
    ];
  }),
  when(['checkpoint-soundness.lacks'], (says) => {
    const [, changefeed, checkpoint, key, ts] = says;
    return [
      ...written(key, ts),
      ...copied(key),
      seen(
        'changefeed.checkpoint',
        (event) => event.changefeed === changefeed && event.checkpoint >= checkpoint,
      ),
    ];
  }),
  when(['downstream-equality.differs'], (says) => {
    const [name, key, ts] = says[6];
    return [
      ...(name === 'difference.extra' ? [] : written(key, ts)),
      ...copied(key),
      seen('run.drained', () => true),
    ];
  }),
  when(['ddl-order.row-early', 'ddl-order.row-late'], (says) => {
    const [, , key, ts, , , jobTs] = says;
    return [
      seen('ddl.pulled', (event) => event.ts === jobTs),
      ...written(key, ts),
      ...arrived(key, ts),
      applied(jobTs),
    ];
  }),
  when(['ddl-once.again'], (says) => [
    seen('owner.elected', () => true),
    seen('ddl.sent', (event) => event.ts === says[4]),
    applied(says[4]),
  ]),
  when(['ddl-once.piled-up'], (says) => [
    seen('ddl.finished', (event) => !event.waited),
    seen('ddl.postponed', (event) => event.ts === says[4]),
    seen('ddl.sent', (event) => event.ts === says[4]),
    seen('ddl.queued', (event) => event.ts === says[4]),
  ]),
  when(['ddl-complete.lost'], (says) => {
    const [, , checkpoint, , , jobTs] = says;
    return [seen('ddl.sent', (event) => event.ts === jobTs), applied(jobTs), passed(checkpoint)];
  }),
  when(['tables-covered.checkpoint', 'tables-covered.redo'], (says) => [
    seen('ddl.finished', (event) => event.table === says[3]),
    seen('changefeed.state-changed', ({ reason }) => reason[0] === 'feed.renamed-in'),
    seen('span.state-changed', (event) => event.span.startsWith(`[t${says[4]}_`)),
    says[0] === 'tables-covered.redo' ? seen('redo.durable', () => true) : passed(says[2]),
  ]),
  when(['target-contents.untrue'], (says) => {
    // Both runs send the message, and only its cells differ. No event but the check's report tells of those.
    return [
      seen('ddl.done', () => true),
      seen('check.violated', (event) => event.says[0] === says[0] && event.says[3] === says[3]),
    ];
  }),
  when(['sink-memory.over-quota'], (says) => [seen('cdc.sink-memory', (event) => event.store === says[1])]),
  when(['sink-order.older', 'sink-order.beyond-resolved'], (says) => {
    const [, capture, key, ts, span] = says;
    return [
      seen('puller.resolved', (event) => event.capture === capture && event.span === span && event.ts < ts),
      seen('sink.wrote', (event) => event.capture === capture && event.key === key && event.ts === ts),
    ];
  }),
  when(['single-writer.former-holder'], (says) => {
    const [, , key, ts, , holder] = says;
    return [
      seen('span.table-state', (event) => event.capture === holder && event.state === 'Replicating'),
      seen('raw.proposed', (event) => event.key === key && event.sourceTs === ts),
      seen('txn.commit-proposed', (event) => event.key === key && event.sourceTs === ts),
    ];
  }),
  when(['owner-writes.former-owner'], (says) => {
    const [, process, checkpoint, , owner] = says;
    return [
      seen('owner.elected', (event) => event.process === owner),
      seen('changefeed.persisted', (event) => event.process === process && event.checkpoint === checkpoint),
    ];
  }),
  when(['gc-safe-point.collected'], (says) => [
    seen('gc.collected', () => true),
    seen('cdc.subscribed', (event) => event.region === says[1]),
  ]),
  when(['txn-atomicity.carried-in-part'], (says) => {
    const [, , key, sourceTs, missing] = says;
    return [
      seen('txn.commit-proposed', (event) => event.cluster === 'upstream' && event.ts === sourceTs),
      seen('txn.commit-proposed', (event) => event.sourceTs === sourceTs && event.key === key),
      seen('txn.commit-proposed', (event) => event.sourceTs === sourceTs && event.key === missing),
    ];
  }),
  when(['txn-atomicity.half'], (says) => {
    const [, cluster, startTs, committed, , rolledBack] = says;
    return [
      seen(
        'txn.commit-proposed',
        (event) => event.cluster === cluster && event.startTs === startTs && event.key === committed,
      ),
      seen(
        'txn.rollback-proposed',
        (event) => event.cluster === cluster && event.startTs === startTs && event.key === rolledBack,
      ),
    ];
  }),
  when(['snapshot-isolation.past-changed'], (says) => {
    const [, key, ts, reader, readTs] = says;
    return [
      seen('txn.read', (event) => event.client === reader && event.startTs === readTs),
      seen('txn.commit-proposed', (event) => event.key === key && event.ts === ts),
    ];
  }),
  when(['snapshot-isolation.lost-update'], ([, key, startTs, ts, , otherTs]) => [
    seen('txn.read-for-update', (event) => event.startTs === startTs && event.keys.includes(key)),
    ...[otherTs, ts].map((each) =>
      seen('txn.commit-proposed', (event) => event.key === key && event.ts === each),
    ),
  ]),
  when(['lock-exclusive.taken'], ([, , key, startTs, holderTs]) => [
    seen('txn.locked', (event) => event.key === key && event.startTs === holderTs),
    seen('txn.locks-lost', () => true),
    seen('txn.locked', (event) => event.key === key && event.startTs === startTs),
  ]),
  when(['deadlock-ends.lasts'], ([, startTs, , holderTs]) =>
    [holderTs, startTs].map((each) => seen('txn.waits', (event) => event.startTs === each)),
  ),
  when(['old-value.wrong'], ([, , key, ts, , , rightTs]) => [
    ...written(key, rightTs),
    ...written(key, ts),
    // Both runs send the row, and only the check's report tells of its old value.
    seen('check.violated', ({ says }) => says[0] === 'old-value.wrong' && says[3] === ts),
  ]),
  when(['snapshot-isolation.wrong-version'], ([, reader, key, readTs, , , ts]) => [
    ...written(key, ts),
    seen('txn.read', (event) => event.client === reader && event.startTs === readTs),
  ]),
  when(['safe-ts-sound.lacks'], ([, region, store, safeTs, key, ts]) => [
    ...(['safe-ts.advanced', 'safe-ts.reset'] as const).map((kind) =>
      seen(kind, (event) => event.region === region && event.store === store && event.ts === safeTs),
    ),
    ...written(key, ts),
  ]),
  when(['gc-safe-point.read'], ([, reader, , readTs]) => [
    seen('gc.collected', () => true),
    seen('read.served', (event) => event.reader === reader && event.readTs === readTs),
  ]),
  when(['election-safety.two-leaders'], (says) =>
    [says[3], says[2]].map((store) =>
      seen(
        'raft.role-changed',
        (event) =>
          event.region === says[1] &&
          event.store === store &&
          event.term === says[4] &&
          event.role === 'leader',
      ),
    ),
  ),
  when(['election-safety.other-leader'], (says) => {
    const [, region, store, follows, term, , elected] = says;
    const inTerm = (event: EventOf<'raft.role-changed'>) => event.region === region && event.term === term;
    return [
      seen(
        'raft.role-changed',
        (event) => inTerm(event) && event.store === elected && event.role === 'leader',
      ),
      seen('raft.role-changed', (event) => inTerm(event) && event.store === store && event.lead === follows),
    ];
  }),
  when(['merge-completeness.late-write'], (says) => [
    seen('region.merge-prepared', (event) => event.region === says[1]),
    seen('raw.proposed', (event) => event.region === says[1] && event.index === says[4]),
  ]),
  when(['merge-completeness.source-gone', 'merge-completeness.source-behind'], (says) => {
    const [, store, region, source] = says;
    return [
      seen('region.destroyed', (event) => event.region === source && event.store === store),
      seen('region.merge-prepared', (event) => event.region === source),
      seen('region.merge-committed', (event) => event.region === region && event.store === store),
    ];
  }),
  when(['merge-rollback.both'], (says) => {
    const [, region, , committed, rolledBack] = says;
    return [
      seen('region.merge-committed', (event) => event.source === region && event.store === committed),
      seen('region.merge-rolled-back', (event) => event.region === region && event.store === rolledBack),
    ];
  }),
  when(['leader-calm.lonely'], (says) => [
    seen('fault.began', () => true),
    seen('raft.role-changed', (event) => event.region === says[1] && event.store === says[2]),
  ]),
  when(['leader-calm.still-leads'], (says) =>
    [says[2], says[3]].map((store) =>
      seen('raft.role-changed', (event) => event.region === says[1] && event.store === store),
    ),
  ),
];

/** The two or three events that cannot be true together, in the order in which they are told. */
export function witnessesOf(says: ViolationStatement): readonly Witness[] {
  return answerFor(WITNESSES, says) ?? [];
}
