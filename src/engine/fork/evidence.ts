import type { EventOf } from '../../model/trace.ts';
import { matchViolation, forViolations } from '../../model/words/violations/cases.ts';
import type { ViolationTable } from '../../model/words/violations/cases.ts';
import type { ViolationStatement } from '../../model/words/violations/index.ts';
import {
  appliedDdlFinder,
  SINK_WRITE_EVENT_KINDS,
  sinkWriteFinders,
  collectedTombstoneFinder,
  lastDownstreamWriteFinder,
  lastElectionFinder,
  firstEventFinder,
  invertedTsWritesFinder,
  chainFinders,
  lastViewEventFinder,
  finderWithFallback,
  findOutOfOrderDdl,
  downstreamOverwriteFinders,
  checkpointAtTsFinder,
  prematureResolvedTsFinder,
  lastReadFinder,
  lastEventFinder,
  WRITE_EVENT_KINDS,
  upstreamWriteFinders,
  type EvidenceFinder,
} from './evidence-finders.ts';

const EVIDENCE_FINDERS: ViolationTable<readonly EvidenceFinder[]> = {
  'tso-monotonic.granted-again': (statement) => {
    const [, pd, to, from, before, last] = statement;
    return [
      lastEventFinder('tso.granted', (event) => event.pd === before && event.last === last),
      lastEventFinder('tso.granted', (event) => event.pd === pd && event.to === to && event.last >= from),
    ];
  },
  ...forViolations(['linearizability.read', 'read-your-writes.never-written'], ([, key]) => [
    invertedTsWritesFinder(key),
    lastReadFinder(key),
  ]),
  ...forViolations(['causality.earlier', 'cas-chain.earlier', 'cas-chain.broken'], ([, key]) => [
    invertedTsWritesFinder(key),
  ]),
  'linearizability.swapped': ([, key]) => [
    invertedTsWritesFinder(key, 2),
    lastEventFinder('client.acked', (event) => event.key === key && event.op === 'cas'),
  ],
  'read-your-writes.older': ([, key, , , , ts]) => [
    lastEventFinder('client.acked', (event) => event.key === key && event.op !== 'get' && event.ts === ts),
    lastReadFinder(key),
  ],
  'linearizability.not-swapped': ([, key, value]) => [
    lastEventFinder('client.invoked', (event) => event.key === key && event.value === value),
    lastEventFinder('raw.proposed', (event) => event.cluster === 'upstream' && event.key === key),
    lastEventFinder('client.acked', (event) => event.key === key && event.op === 'cas'),
  ],
  'bank-sum.other-sum': ([, , ts]) => [lastEventFinder('txn.read', (event) => event.startTs === ts)],
  'state-machine-safety.other-command': ([, region, store, index, , other]) =>
    [other, store].map((each) =>
      lastEventFinder(
        'raft.applied',
        (event) => event.region === region && event.store === each && index - event.from in event.terms,
      ),
    ),
  'stream-content.differs': (statement) => [
    lastViewEventFinder('stream.committed', statement[1], statement[2]),
  ],
  'stream-alignment.took': ([, stream, view, epoch, input]) => [
    lastEventFinder(
      'stream.arrived',
      (event) => event.view === view && event.epoch === epoch && event.input === input,
    ),
    lastViewEventFinder('stream.took', stream, view),
  ],
  'stream-one-epoch.differs': (statement) => [
    lastViewEventFinder('stream.opening', statement[1], statement[2]),
    lastViewEventFinder('stream.committed', statement[1], statement[2]),
  ],
  'stream-epoch-order.not-next': (statement) => [
    lastViewEventFinder('stream.opening', statement[1], statement[2]),
    lastViewEventFinder('stream.committed', statement[1], statement[2]),
  ],
  ...forViolations(['stream-upstream-first.ahead', 'stream-created-below.ahead'], (statement) => [
    lastViewEventFinder('stream.committed', statement[1], statement[4]),
    lastViewEventFinder('stream.committed', statement[1], statement[2]),
  ]),
  'stream-log-kept.truncated': (statement) => [
    lastViewEventFinder('stream.defined', statement[1], statement[4]),
    lastViewEventFinder('stream.truncated', statement[1], statement[2]),
  ],
  'point-in-time.differs': (statement) => [
    firstEventFinder('syncpoint.written', (event) => event.primaryTs === statement[1]),
    ...lastDownstreamWriteFinder(statement[2]),
    lastEventFinder('syncpoint.written', (event) => event.primaryTs === statement[1]),
  ],
  'store-id.outdated': (statement) => [
    lastEventFinder('raft.role-changed', (event) => event.region === statement[1] && event.role === 'leader'),
    lastEventFinder(
      'cdc.subscribed',
      (event) => event.region === statement[1] && event.store === statement[4],
    ),
    lastEventFinder('region.store-not-match', (event) => event.region === statement[1]),
  ],
  'no-loop.came-back': (statement) =>
    [statement[2], statement[3]].map((ts) =>
      lastEventFinder(
        'txn.commit-proposed',
        (event) => event.key === statement[1] && event.ts === ts && event.sourceTs > 0,
      ),
    ),
  ...forViolations(['redo-coverage.outrun', 'redo-coverage.lacks'], (statement) => [
    ...upstreamWriteFinders(statement[2], statement[3]),
    lastEventFinder('redo.durable', () => true),
    ...lastDownstreamWriteFinder(statement[2]),
  ]),
  'tso-window.bound-fell': (statement) => {
    const [, pd, savedMs, before, beforeMs] = statement;
    return [
      lastEventFinder('tso.window-saved', (event) => event.pd === before && event.savedMs === beforeMs),
      lastEventFinder('tso.window-saved', (event) => event.pd === pd && event.savedMs === savedMs),
    ];
  },
  'tso-window.not-saved': (statement) => {
    const [, pd, last] = statement;
    return [
      lastEventFinder('tso.window-saved', () => true),
      lastEventFinder('tso.granted', (event) => event.pd === pd && event.last === last),
    ];
  },
  'provider-order.went-back': (statement) => {
    const [, store, ts] = statement;
    return [
      lastEventFinder('ts.flush-failed', (event) => event.store === store),
      lastEventFinder('raw.locked', (event) => event.store === store && event.ts === ts),
      lastEventFinder('raw.stamped', (event) => event.store === store && event.ts === ts),
    ];
  },
  'write-availability.refused': (statement) => {
    const [, store] = statement;
    return [
      lastEventFinder('process.crashed', (event) => event.process.startsWith('pd-')),
      lastEventFinder('raw.refused', (event) => event.store === store),
    ];
  },
  'resolved-ts-safety.late-write': (statement) => {
    const [, , key, ts, , publisher, resolved] = statement;
    return [
      lastEventFinder('cdc.resolved', (event) => event.store === publisher && event.ts === resolved),
      lastEventFinder('raw.proposed', (event) => event.key === key && event.ts === ts),
      lastEventFinder('txn.commit-proposed', (event) => event.key === key && event.ts === ts),
    ];
  },
  'resolved-ts-safety.sent': (statement) => {
    const [, , store, key, ts, request] = statement;
    return [
      lastEventFinder('cdc.error', (event) => event.requestId === request),
      ...upstreamWriteFinders(key, ts),
      lastEventFinder('cdc.resolved', (event) => event.requestIds.includes(request) && event.ts >= ts),
      lastEventFinder('cdc.sent', (event) => event.store === store && event.key === key && event.ts === ts),
    ];
  },
  'resolved-ts-safety.published': (statement) => [
    lastEventFinder('cdc.subscribed', (event) => event.requestId === statement[4]),
    lastEventFinder('cdc.resolved', (event) => event.requestIds.includes(statement[4])),
  ],
  'resolved-ts-quorum.no-majority': (statement) => {
    const [, region, store, ts] = statement;
    return [
      lastEventFinder(
        'region.updated',
        (event) => event.region === region && event.store !== store && event.reason === 'split',
      ),
      lastEventFinder('cdc.resolved', (event) => event.store === store && event.ts === ts),
    ];
  },
  ...forViolations(['resolved-ts-progress.stands-still', 'resolved-ts-progress.never-told'], (statement) => [
    lastEventFinder(
      'region.destroyed',
      (event) => event.region === statement[1] && event.store === statement[2],
    ),
    lastEventFinder(
      'cdc.resolved',
      (event) => event.store === statement[2] && event.regions.includes(statement[1]),
    ),
  ]),
  'resolved-ts-progress.dead-lock': (statement) => {
    const [, region, startTs, key] = statement;
    return [
      lastEventFinder('txn.prewrite-proposed', (event) => event.key === key && event.startTs === startTs),
      lastEventFinder('cdc.resolved', (event) => event.regions.includes(region)),
    ];
  },
  'snapshot-cut.out-of-order': (statement) => {
    const [, , , , key, ts, skipped, skippedTs] = statement;
    return [
      lastEventFinder('raw.proposed', (event) => event.key === skipped && event.ts === skippedTs),
      lastEventFinder('cdc.sent', (event) => event.key === skipped && event.ts === skippedTs),
      lastEventFinder('cdc.sent', (event) => event.key === key && event.ts === ts),
    ];
  },
  'snapshot-cut.not-sent': (statement) => {
    const [, , request, store, resolved, key, ts] = statement;
    return [
      lastEventFinder('raw.proposed', (event) => event.key === key && event.ts === ts),
      lastEventFinder('txn.commit-proposed', (event) => event.key === key && event.ts === ts),
      lastEventFinder('cdc.sent', (event) => event.store === store && event.key === key && event.ts === ts),
      lastEventFinder(
        'cdc.resolved',
        (event) => event.store === store && event.ts === resolved && event.requestIds.includes(request),
      ),
    ];
  },
  ...forViolations(['checkpoint-soundness.lacks', 'target-completeness.lacks'], (statement) => {
    const [, changefeed, checkpoint, key, ts] = statement;
    return [
      finderWithFallback(downstreamOverwriteFinders(key, ts), upstreamWriteFinders(key, ts)),
      collectedTombstoneFinder(key, ts),
      prematureResolvedTsFinder(key, ts),
      lastEventFinder(
        'changefeed.checkpoint',
        (event) => event.changefeed === changefeed && event.checkpoint >= checkpoint,
      ),
    ];
  }),
  ...forViolations(['downstream-equality.differs', 'downstream-equality.spoiled'], (statement) => {
    const [name, key, ts] = statement[0] === 'downstream-equality.differs' ? statement[6] : statement[2];
    if (name === 'difference.extra') return lastDownstreamWriteFinder(key);
    // A batch may write a key twice with one timestamp, so the first write is shown too.
    const proposalFinder = firstEventFinder('raw.proposed', (event) => event.key === key && event.ts === ts);
    return [proposalFinder, ...upstreamWriteFinders(key, ts), ...lastDownstreamWriteFinder(key)];
  }),
  ...forViolations(['ddl-order.row-early', 'ddl-order.row-late'], (statement) => {
    const [, , key, ts, , , jobTs] = statement;
    return [
      lastEventFinder('ddl.done', (event) => event.ts === jobTs),
      ...upstreamWriteFinders(key, ts),
      ...sinkWriteFinders(key, ts),
      appliedDdlFinder(jobTs),
    ];
  }),
  'ddl-once.again': ([, , , , jobTs, , rowTs]) => [
    firstEventFinder('ddl.applied', (event) => event.ts === jobTs),
    ...SINK_WRITE_EVENT_KINDS.map((kind) => lastEventFinder(kind, ({ tss }) => tss.includes(rowTs))),
    appliedDdlFinder(jobTs),
  ],
  'ddl-once.piled-up': ([, , , table, jobTs]) => [
    lastEventFinder('ddl.sent', (event) => event.table === table && event.ts < jobTs),
    firstEventFinder('ddl.queued', (event) => event.ts === jobTs),
    lastEventFinder('ddl.sent', (event) => event.ts === jobTs),
    lastEventFinder('ddl.queued', (event) => event.ts === jobTs),
  ],
  'ddl-complete.lost': (statement) => {
    const [, , checkpoint, , , jobTs] = statement;
    return [
      lastEventFinder('ddl.done', (event) => event.ts === jobTs),
      lastEventFinder('ddl.sent', (event) => event.ts === jobTs),
      checkpointAtTsFinder(checkpoint),
    ];
  },
  ...forViolations(['tables-covered.checkpoint', 'tables-covered.redo'], (statement) => [
    lastEventFinder('ddl.done', (event) => event.ts <= statement[2]),
    firstEventFinder(
      'txn.commit-proposed',
      (event) => event.key.startsWith(`t${statement[4]}_`) && event.ts <= statement[2],
    ),
    statement[0] === 'tables-covered.redo'
      ? lastEventFinder('redo.durable', () => true)
      : checkpointAtTsFinder(statement[2]),
  ]),
  'target-contents.untrue': ([, , , key]) => [
    findOutOfOrderDdl,
    ...SINK_WRITE_EVENT_KINDS.map((kind) =>
      chainFinders(
        lastEventFinder(kind, ({ keys }) => keys.includes(key)),
        ({ keys, tss }) =>
          tss
            .filter((_, i) => keys[i] === key)
            .slice(0, 1)
            .flatMap((ts) => upstreamWriteFinders(key, ts)),
      ),
    ),
  ],
  'sink-memory.over-quota': (statement) => [
    lastEventFinder('cdc.sink-memory', (event) => event.store === statement[1]),
  ],
  ...forViolations(['sink-order.older', 'sink-order.beyond-resolved'], (statement) => {
    const [, capture, key, ts, span] = statement;
    return [
      lastEventFinder(
        'puller.resolved',
        (event) => event.capture === capture && event.span === span && event.ts < ts,
      ),
      lastEventFinder(
        'sink.wrote',
        (event) => event.capture === capture && event.key === key && event.ts === ts,
      ),
    ];
  }),
  'single-writer.former-holder': ([, former, key, ts, span, holder]) => [
    ...[former, holder].map((capture) =>
      lastEventFinder(
        'span.table-state',
        (event) => event.capture === capture && event.state === 'Replicating' && span.endsWith(event.span),
      ),
    ),
    ...WRITE_EVENT_KINDS.map((kind) =>
      lastEventFinder(kind, (event) => event.key === key && event.sourceTs === ts),
    ),
  ],
  'owner-writes.former-owner': (statement) => {
    const [, process, checkpoint, , owner] = statement;
    return [
      lastEventFinder('owner.elected', (event) => event.process === owner),
      lastEventFinder('changefeed.persisted', (event) => event.process === owner),
      lastEventFinder(
        'changefeed.persisted',
        (event) => event.process === process && event.checkpoint === checkpoint,
      ),
    ];
  },
  'gc-safe-point.collected': (statement) => [
    lastEventFinder('gc.collected', () => true),
    lastEventFinder('cdc.subscribed', (event) => event.region === statement[1]),
  ],
  'txn-atomicity.carried-in-part': (statement) => {
    const [, , key, sourceTs, missing] = statement;
    return [
      ...upstreamWriteFinders(key, sourceTs),
      ...upstreamWriteFinders(missing, sourceTs),
      lastEventFinder('txn.commit-proposed', (event) => event.sourceTs === sourceTs && event.key === key),
      lastEventFinder('txn.commit-proposed', (event) => event.sourceTs === sourceTs && event.key === missing),
    ];
  },
  'txn-atomicity.half': (statement) => {
    const [, cluster, startTs, committed, , rolledBack] = statement;
    return [
      lastEventFinder(
        'txn.commit-proposed',
        (event) => event.cluster === cluster && event.startTs === startTs && event.key === committed,
      ),
      lastEventFinder(
        'txn.rollback-proposed',
        (event) => event.cluster === cluster && event.startTs === startTs && event.key === rolledBack,
      ),
    ];
  },
  'snapshot-isolation.past-changed': (statement) => {
    const [, key, ts, reader, readTs] = statement;
    return [
      lastEventFinder('txn.read', (event) => event.client === reader && event.startTs === readTs),
      lastEventFinder('txn.commit-proposed', (event) => event.key === key && event.ts === ts),
    ];
  },
  'snapshot-isolation.lost-update': ([, key, startTs, ts, , otherTs]) => [
    ...(['txn.read', 'txn.read-for-update'] as const).map((kind) =>
      lastEventFinder(kind, (event) => event.startTs === startTs && event.keys.includes(key)),
    ),
    ...[otherTs, ts].map((each) =>
      lastEventFinder('txn.commit-proposed', (event) => event.key === key && event.ts === each),
    ),
  ],
  'lock-exclusive.taken': ([, , key, startTs, holderTs]) => [
    lastEventFinder('txn.locked', (event) => event.key === key && event.startTs === holderTs),
    lastEventFinder('txn.locks-lost', () => true),
    lastEventFinder('txn.locked', (event) => event.key === key && event.startTs === startTs),
  ],
  'deadlock-ends.lasts': ([, startTs, , holderTs]) =>
    [holderTs, startTs].flatMap((each) =>
      (['txn.locked', 'txn.waits'] as const).map((kind) =>
        firstEventFinder(kind, (event) => event.startTs === each),
      ),
    ),
  'old-value.wrong': ([, , key, ts, , , rightTs]) => [
    ...upstreamWriteFinders(key, rightTs),
    ...upstreamWriteFinders(key, ts),
    lastEventFinder('cdc.sent', (event) => event.key === key && event.ts === ts),
  ],
  'snapshot-isolation.wrong-version': ([, reader, key, readTs, , , ts]) => [
    ...upstreamWriteFinders(key, ts),
    lastEventFinder('txn.read', (event) => event.client === reader && event.startTs === readTs),
  ],
  'safe-ts-sound.lacks': ([, region, store, safeTs, key, ts]) => [
    ...(['safe-ts.advanced', 'safe-ts.reset'] as const).map((kind) =>
      lastEventFinder(
        kind,
        (event) => event.region === region && event.store === store && event.ts === safeTs,
      ),
    ),
    ...upstreamWriteFinders(key, ts),
  ],
  'gc-safe-point.read': ([, reader, , readTs]) => [
    lastEventFinder('gc.collected', () => true),
    lastEventFinder('read.served', (event) => event.reader === reader && event.readTs === readTs),
  ],
  'election-safety.two-leaders': (statement) =>
    [statement[3], statement[2]].map((store) =>
      lastEventFinder(
        'raft.role-changed',
        (event) =>
          event.region === statement[1] &&
          event.store === store &&
          event.term === statement[4] &&
          event.role === 'leader',
      ),
    ),
  'election-safety.other-leader': (statement) => {
    const [, region, store, follows, term, , winner] = statement;
    const inTerm = (event: EventOf<'raft.role-changed'>) => event.region === region && event.term === term;
    return [
      lastEventFinder(
        'raft.role-changed',
        (event) => inTerm(event) && event.store === winner && event.role === 'leader',
      ),
      lastEventFinder(
        'raft.role-changed',
        (event) => inTerm(event) && event.store === store && event.lead === follows,
      ),
    ];
  },
  'merge-completeness.late-write': (statement) => [
    lastEventFinder('region.merge-prepared', (event) => event.region === statement[1]),
    lastEventFinder('raw.proposed', (event) => event.region === statement[1] && event.index === statement[4]),
  ],
  ...forViolations(['merge-completeness.source-gone', 'merge-completeness.source-behind'], (statement) => {
    const [, store, region, source, index] = statement;
    const isLast = (event: EventOf<'region.merge-prepared'>) =>
      event.region === source && event.index === index;
    return [
      lastEventFinder('region.destroyed', (event) => event.region === source && event.store === store),
      lastEventFinder('region.merge-prepared', (event) => event.region === source && event.store === store),
      finderWithFallback(
        [lastEventFinder('region.merge-prepared', (event) => isLast(event) && event.store === store)],
        [firstEventFinder('region.merge-prepared', isLast)],
      ),
      lastEventFinder('region.merge-committed', (event) => event.region === region && event.store === store),
    ];
  }),
  'merge-rollback.both': (statement) => {
    const [, region, , committed, rolledBack] = statement;
    return [
      lastEventFinder(
        'region.merge-committed',
        (event) => event.source === region && event.store === committed,
      ),
      lastEventFinder(
        'region.merge-rolled-back',
        (event) => event.region === region && event.store === rolledBack,
      ),
    ];
  },
  'leader-completeness.leader-lacks': ([, region, store]) => [lastElectionFinder(region, store)],
  'lease-disjoint.later-term': ([, region, store, , other]) => [
    lastElectionFinder(region, store),
    lastElectionFinder(region, other),
  ],
  'region-max-ts.clock-behind': ([, region, store, , key, ts]) => [
    ...upstreamWriteFinders(key, ts),
    lastEventFinder('ts.led', (event) => event.region === region && event.store === store),
  ],
  'leader-calm.lonely': (statement) => [
    firstEventFinder(
      'raft.role-changed',
      (event) =>
        event.region === statement[1] &&
        event.store === statement[2] &&
        event.term === statement[3] - statement[4],
    ),
    lastEventFinder(
      'raft.role-changed',
      (event) => event.region === statement[1] && event.store === statement[2],
    ),
  ],
  'leader-calm.still-leads': (statement) =>
    [statement[2], statement[3]].map((store) =>
      lastEventFinder('raft.role-changed', (event) => event.region === statement[1] && event.store === store),
    ),
};

/** Returns the lookups for the events that together prove a violation; empty for a kind of violation that has none. */
export function evidenceFindersOf(statement: ViolationStatement): readonly EvidenceFinder[] {
  return matchViolation(EVIDENCE_FINDERS, statement) ?? [];
}
