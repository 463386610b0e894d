import type { EventOf, TraceKind, TraceRecord } from '../../model/trace.ts';
import type { Ts } from '../../model/ts.ts';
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

/** The two or three events that cannot be true together, in the order in which they are told. */
export function witnessesOf(says: ViolationStatement): readonly Witness[] {
  switch (says[0]) {
    case 'tso-monotonic.granted-again': {
      const [, pd, to, from, before, last] = says;
      return [
        seen('tso.granted', (event) => event.pd === before && event.last === last),
        seen('tso.granted', (event) => event.pd === pd && event.to === to && event.last >= from),
      ];
    }
    case 'stream-content.differs':
      return [ofView('stream.took', says[1], says[2]), ofView('stream.committed', says[1], says[2])];
    case 'stream-alignment.took':
      return [ofView('stream.arrived', says[1], says[2]), ofView('stream.took', says[1], says[2])];
    case 'stream-one-epoch.differs':
      return [ofView('stream.opening', says[1], says[2]), ofView('stream.opened', says[1], says[2])];
    case 'stream-epoch-order.not-next':
      return [ofView('stream.opening', says[1], says[2]), ofView('stream.committed', says[1], says[2])];
    case 'stream-upstream-first.ahead':
    case 'stream-created-below.ahead':
      return [ofView('stream.committed', says[1], says[4]), ofView('stream.committed', says[1], says[2])];
    case 'stream-log-kept.truncated':
      return [ofView('stream.defined', says[1], says[4]), ofView('stream.truncated', says[1], says[2])];
    case 'point-in-time.differs':
      return [
        seen('owner.elected', () => true),
        ...copied(says[2]),
        seen('syncpoint.written', (event) => event.primaryTs === says[1]),
      ];
    case 'store-id.outdated':
      return [
        seen('raft.role-changed', (event) => event.region === says[1] && event.role === 'leader'),
        seen('cdc.subscribed', (event) => event.region === says[1] && event.store === says[4]),
        seen('region.store-not-match', (event) => event.region === says[1]),
      ];
    case 'no-loop.came-back':
      return [says[2], says[3]].map((ts) =>
        seen(
          'txn.commit-proposed',
          (event) => event.key === says[1] && event.ts === ts && event.sourceTs > 0,
        ),
      );
    case 'redo-coverage.outrun':
      return [...written(says[2], says[3]), seen('redo.durable', () => true), ...copied(says[2])];
    case 'tso-window.bound-fell': {
      const [, pd, savedMs, before, beforeMs] = says;
      return [
        seen('tso.window-saved', (event) => event.pd === before && event.savedMs === beforeMs),
        seen('tso.window-saved', (event) => event.pd === pd && event.savedMs === savedMs),
      ];
    }
    case 'tso-window.not-saved': {
      const [, pd, last] = says;
      return [
        seen('tso.window-saved', () => true),
        seen('tso.granted', (event) => event.pd === pd && event.last === last),
      ];
    }
    case 'provider-order.went-back': {
      const [, store, ts] = says;
      return [
        seen('ts.flush-failed', (event) => event.store === store),
        seen('ts.flushed', (event) => event.store === store),
        seen('raw.locked', (event) => event.store === store && event.ts === ts),
        seen('raw.stamped', (event) => event.store === store && event.ts === ts),
      ];
    }
    case 'write-availability.refused': {
      const [, store] = says;
      return [
        seen('process.crashed', (event) => event.process.startsWith('pd-')),
        seen('raw.refused', (event) => event.store === store),
      ];
    }
    case 'resolved-ts-safety.late-write': {
      const [, , key, ts, , publisher, resolved] = says;
      return [
        seen('cdc.resolved', (event) => event.store === publisher && event.ts === resolved),
        seen('raw.proposed', (event) => event.key === key && event.ts === ts),
        seen('txn.commit-proposed', (event) => event.key === key && event.ts === ts),
      ];
    }
    case 'resolved-ts-safety.sent': {
      const [, , store, key, ts, request] = says;
      return [
        seen('cdc.error', (event) => event.requestId === request),
        seen('cdc.resolved', (event) => event.requestIds.includes(request) && event.ts >= ts),
        seen('cdc.sent', (event) => event.store === store && event.key === key && event.ts === ts),
      ];
    }
    case 'resolved-ts-safety.published':
      return [
        seen('cdc.subscribed', (event) => event.requestId === says[4]),
        seen('cdc.resolved', (event) => event.requestIds.includes(says[4])),
      ];
    case 'resolved-ts-quorum.no-majority': {
      const [, region, store, ts] = says;
      return [
        seen('region.updated', (event) => event.region === region && event.store !== store),
        seen('cdc.resolved', (event) => event.store === store && event.ts === ts),
      ];
    }
    case 'resolved-ts-progress.stands-still':
    case 'resolved-ts-progress.never-told':
      return [
        seen('region.destroyed', (event) => event.region === says[1] && event.store === says[2]),
        seen('cdc.resolved', (event) => event.store === says[2] && event.regions.includes(says[1])),
        seen('raw.proposed', (event) => event.region === says[1]),
      ];
    case 'resolved-ts-progress.dead-lock': {
      const [, region, startTs, key] = says;
      return [
        seen('txn.prewrite-proposed', (event) => event.key === key && event.startTs === startTs),
        seen('cdc.resolved', (event) => event.regions.includes(region)),
      ];
    }
    case 'snapshot-cut.out-of-order': {
      const [, , , , key, ts, skipped, skippedTs] = says;
      return [
        seen('raw.proposed', (event) => event.key === skipped && event.ts === skippedTs),
        seen('cdc.sent', (event) => event.key === skipped && event.ts === skippedTs),
        seen('cdc.sent', (event) => event.key === key && event.ts === ts),
      ];
    }
    case 'snapshot-cut.not-sent': {
      const [, , request, store, resolved, key, ts] = says;
      return [
        seen('raw.proposed', (event) => event.key === key && event.ts === ts),
        seen(
          'cdc.resolved',
          (event) => event.store === store && event.ts === resolved && event.requestIds.includes(request),
        ),
      ];
    }
    case 'checkpoint-soundness.lacks': {
      const [, changefeed, checkpoint, key, ts] = says;
      return [
        ...written(key, ts),
        ...copied(key),
        seen(
          'changefeed.checkpoint',
          (event) => event.changefeed === changefeed && event.checkpoint >= checkpoint,
        ),
      ];
    }
    case 'downstream-equality.differs': {
      const [name, key, ts] = says[6];
      return [
        ...(name === 'difference.extra' ? [] : written(key, ts)),
        ...copied(key),
        seen('run.drained', () => true),
      ];
    }
    case 'ddl-order.row-early':
    case 'ddl-order.row-late': {
      const [, , key, ts, , , jobTs] = says;
      return [
        seen('ddl.pulled', (event) => event.ts === jobTs),
        ...written(key, ts),
        ...arrived(key, ts),
        applied(jobTs),
      ];
    }
    case 'ddl-once.again':
      return [
        seen('owner.elected', () => true),
        seen('ddl.sent', (event) => event.ts === says[4]),
        applied(says[4]),
      ];
    case 'ddl-complete.lost': {
      const [, , checkpoint, , , jobTs] = says;
      return [seen('ddl.sent', (event) => event.ts === jobTs), applied(jobTs), passed(checkpoint)];
    }
    case 'tables-covered.checkpoint':
    case 'tables-covered.redo':
      return [
        seen('ddl.finished', (event) => event.table === says[3]),
        seen('span.state-changed', (event) => event.span.startsWith(`[t${says[4]}_`)),
        says[0] === 'tables-covered.redo' ? seen('redo.durable', () => true) : passed(says[2]),
      ];
    case 'target-contents.untrue':
      // Both runs send the message, and only its cells differ. No event but the check's report tells of those.
      return [
        seen('ddl.done', () => true),
        seen('check.violated', (event) => event.says[0] === says[0] && event.says[3] === says[3]),
      ];
    case 'sink-memory.over-quota':
      return [seen('cdc.sink-memory', (event) => event.store === says[1])];
    case 'sink-order.older':
    case 'sink-order.beyond-resolved': {
      const [, capture, key, ts, span] = says;
      return [
        seen('puller.resolved', (event) => event.capture === capture && event.span === span && event.ts < ts),
        seen('sink.wrote', (event) => event.capture === capture && event.key === key && event.ts === ts),
      ];
    }
    case 'single-writer.former-holder': {
      const [, , key, ts, , holder] = says;
      return [
        seen('span.table-state', (event) => event.capture === holder && event.state === 'Replicating'),
        seen('raw.proposed', (event) => event.key === key && event.sourceTs === ts),
        seen('txn.commit-proposed', (event) => event.key === key && event.sourceTs === ts),
      ];
    }
    case 'owner-writes.former-owner': {
      const [, process, checkpoint, , owner] = says;
      return [
        seen('owner.elected', (event) => event.process === owner),
        seen('changefeed.persisted', (event) => event.process === process && event.checkpoint === checkpoint),
      ];
    }
    case 'gc-safe-point.collected':
      return [seen('gc.collected', () => true), seen('cdc.subscribed', (event) => event.region === says[1])];
    case 'txn-atomicity.carried-in-part': {
      const [, , key, sourceTs, missing] = says;
      return [
        seen('txn.commit-proposed', (event) => event.cluster === 'upstream' && event.ts === sourceTs),
        seen('txn.commit-proposed', (event) => event.sourceTs === sourceTs && event.key === key),
        seen('txn.commit-proposed', (event) => event.sourceTs === sourceTs && event.key === missing),
      ];
    }
    case 'txn-atomicity.half': {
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
    }
    case 'snapshot-isolation.past-changed': {
      const [, key, ts, reader, readTs] = says;
      return [
        seen('txn.read', (event) => event.client === reader && event.startTs === readTs),
        seen('txn.commit-proposed', (event) => event.key === key && event.ts === ts),
      ];
    }
    case 'election-safety.two-leaders':
      return [says[3], says[2]].map((store) =>
        seen(
          'raft.role-changed',
          (event) =>
            event.region === says[1] &&
            event.store === store &&
            event.term === says[4] &&
            event.role === 'leader',
        ),
      );
    case 'election-safety.other-leader': {
      const [, region, store, follows, term, , elected] = says;
      const inTerm = (event: EventOf<'raft.role-changed'>) => event.region === region && event.term === term;
      return [
        seen(
          'raft.role-changed',
          (event) => inTerm(event) && event.store === elected && event.role === 'leader',
        ),
        seen(
          'raft.role-changed',
          (event) => inTerm(event) && event.store === store && event.lead === follows,
        ),
      ];
    }
    case 'merge-completeness.late-write':
      return [
        seen('region.merge-prepared', (event) => event.region === says[1]),
        seen('raw.proposed', (event) => event.region === says[1] && event.index === says[4]),
      ];
    case 'merge-completeness.source-gone':
    case 'merge-completeness.source-behind': {
      const [, store, region, source] = says;
      return [
        seen('region.destroyed', (event) => event.region === source && event.store === store),
        seen('region.merge-prepared', (event) => event.region === source),
        seen('region.merge-committed', (event) => event.region === region && event.store === store),
      ];
    }
    case 'merge-rollback.both': {
      const [, region, , committed, rolledBack] = says;
      return [
        seen('region.merge-committed', (event) => event.source === region && event.store === committed),
        seen('region.merge-rolled-back', (event) => event.region === region && event.store === rolledBack),
      ];
    }
    case 'leader-calm.lonely':
      return [
        seen('fault.began', () => true),
        seen('raft.role-changed', (event) => event.region === says[1] && event.store === says[2]),
      ];
    case 'leader-calm.still-leads':
      return [says[2], says[3]].map((store) =>
        seen('raft.role-changed', (event) => event.region === says[1] && event.store === store),
      );
    default:
      return [];
  }
}
