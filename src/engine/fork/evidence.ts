import type { EventOf } from '../../model/trace.ts';
import { matchViolation, violationCase } from '../../model/words/violations/cases.ts';
import type { ViolationCase } from '../../model/words/violations/cases.ts';
import type { ViolationStatement } from '../../model/words/violations/index.ts';
import {
  appliedDdl,
  TARGET_WRITE_KINDS,
  targetWrite,
  collectedTombstone,
  lastDownstreamWrite,
  lastElection,
  firstEvent,
  writesWithInvertedTs,
  chainLookups,
  lastViewEvent,
  lookupWithFallback,
  outOfOrderDdl,
  overwrittenDownstreamWrite,
  checkpointReaching,
  resolvedTsBeforeWrite,
  lastRead,
  lastEvent,
  WRITE_KINDS,
  upstreamWrite,
  type EvidenceLookup,
} from './lookups.ts';

const WITNESSES: readonly ViolationCase<readonly EvidenceLookup[]>[] = [
  violationCase(['tso-monotonic.granted-again'], (says) => {
    const [, pd, to, from, before, last] = says;
    return [
      lastEvent('tso.granted', (event) => event.pd === before && event.last === last),
      lastEvent('tso.granted', (event) => event.pd === pd && event.to === to && event.last >= from),
    ];
  }),
  violationCase(['linearizability.read', 'read-your-writes.never-written'], ([, key]) => [
    writesWithInvertedTs(key),
    lastRead(key),
  ]),
  violationCase(['causality.earlier', 'cas-chain.earlier', 'cas-chain.broken'], ([, key]) => [
    writesWithInvertedTs(key),
  ]),
  violationCase(['linearizability.swapped'], ([, key]) => [
    writesWithInvertedTs(key, 2),
    lastEvent('client.acked', (event) => event.key === key && event.op === 'cas'),
  ]),
  violationCase(['read-your-writes.older'], ([, key, , , , ts]) => [
    lastEvent('client.acked', (event) => event.key === key && event.op !== 'get' && event.ts === ts),
    lastRead(key),
  ]),
  violationCase(['linearizability.not-swapped'], ([, key, value]) => [
    lastEvent('client.invoked', (event) => event.key === key && event.value === value),
    lastEvent('raw.proposed', (event) => event.cluster === 'upstream' && event.key === key),
    lastEvent('client.acked', (event) => event.key === key && event.op === 'cas'),
  ]),
  violationCase(['bank-sum.other-sum'], ([, , ts]) => [
    lastEvent('txn.read', (event) => event.startTs === ts),
  ]),
  violationCase(['state-machine-safety.other-command'], ([, region, store, index, , other]) =>
    [other, store].map((each) =>
      lastEvent(
        'raft.applied',
        (event) => event.region === region && event.store === each && index - event.from in event.terms,
      ),
    ),
  ),
  violationCase(['stream-content.differs'], (says) => [lastViewEvent('stream.committed', says[1], says[2])]),
  violationCase(['stream-alignment.took'], ([, stream, view, epoch, input]) => [
    lastEvent(
      'stream.arrived',
      (event) => event.view === view && event.epoch === epoch && event.input === input,
    ),
    lastViewEvent('stream.took', stream, view),
  ]),
  violationCase(['stream-one-epoch.differs'], (says) => [
    lastViewEvent('stream.opening', says[1], says[2]),
    lastViewEvent('stream.committed', says[1], says[2]),
  ]),
  violationCase(['stream-epoch-order.not-next'], (says) => [
    lastViewEvent('stream.opening', says[1], says[2]),
    lastViewEvent('stream.committed', says[1], says[2]),
  ]),
  violationCase(['stream-upstream-first.ahead', 'stream-created-below.ahead'], (says) => [
    lastViewEvent('stream.committed', says[1], says[4]),
    lastViewEvent('stream.committed', says[1], says[2]),
  ]),
  violationCase(['stream-log-kept.truncated'], (says) => [
    lastViewEvent('stream.defined', says[1], says[4]),
    lastViewEvent('stream.truncated', says[1], says[2]),
  ]),
  violationCase(['point-in-time.differs'], (says) => [
    firstEvent('syncpoint.written', (event) => event.primaryTs === says[1]),
    ...lastDownstreamWrite(says[2]),
    lastEvent('syncpoint.written', (event) => event.primaryTs === says[1]),
  ]),
  violationCase(['store-id.outdated'], (says) => [
    lastEvent('raft.role-changed', (event) => event.region === says[1] && event.role === 'leader'),
    lastEvent('cdc.subscribed', (event) => event.region === says[1] && event.store === says[4]),
    lastEvent('region.store-not-match', (event) => event.region === says[1]),
  ]),
  violationCase(['no-loop.came-back'], (says) =>
    [says[2], says[3]].map((ts) =>
      lastEvent(
        'txn.commit-proposed',
        (event) => event.key === says[1] && event.ts === ts && event.sourceTs > 0,
      ),
    ),
  ),
  violationCase(['redo-coverage.outrun', 'redo-coverage.lacks'], (says) => [
    ...upstreamWrite(says[2], says[3]),
    lastEvent('redo.durable', () => true),
    ...lastDownstreamWrite(says[2]),
  ]),
  violationCase(['tso-window.bound-fell'], (says) => {
    const [, pd, savedMs, before, beforeMs] = says;
    return [
      lastEvent('tso.window-saved', (event) => event.pd === before && event.savedMs === beforeMs),
      lastEvent('tso.window-saved', (event) => event.pd === pd && event.savedMs === savedMs),
    ];
  }),
  violationCase(['tso-window.not-saved'], (says) => {
    const [, pd, last] = says;
    return [
      lastEvent('tso.window-saved', () => true),
      lastEvent('tso.granted', (event) => event.pd === pd && event.last === last),
    ];
  }),
  violationCase(['provider-order.went-back'], (says) => {
    const [, store, ts] = says;
    return [
      lastEvent('ts.flush-failed', (event) => event.store === store),
      lastEvent('raw.locked', (event) => event.store === store && event.ts === ts),
      lastEvent('raw.stamped', (event) => event.store === store && event.ts === ts),
    ];
  }),
  violationCase(['write-availability.refused'], (says) => {
    const [, store] = says;
    return [
      lastEvent('process.crashed', (event) => event.process.startsWith('pd-')),
      lastEvent('raw.refused', (event) => event.store === store),
    ];
  }),
  violationCase(['resolved-ts-safety.late-write'], (says) => {
    const [, , key, ts, , publisher, resolved] = says;
    return [
      lastEvent('cdc.resolved', (event) => event.store === publisher && event.ts === resolved),
      lastEvent('raw.proposed', (event) => event.key === key && event.ts === ts),
      lastEvent('txn.commit-proposed', (event) => event.key === key && event.ts === ts),
    ];
  }),
  violationCase(['resolved-ts-safety.sent'], (says) => {
    const [, , store, key, ts, request] = says;
    return [
      lastEvent('cdc.error', (event) => event.requestId === request),
      ...upstreamWrite(key, ts),
      lastEvent('cdc.resolved', (event) => event.requestIds.includes(request) && event.ts >= ts),
      lastEvent('cdc.sent', (event) => event.store === store && event.key === key && event.ts === ts),
    ];
  }),
  violationCase(['resolved-ts-safety.published'], (says) => [
    lastEvent('cdc.subscribed', (event) => event.requestId === says[4]),
    lastEvent('cdc.resolved', (event) => event.requestIds.includes(says[4])),
  ]),
  violationCase(['resolved-ts-quorum.no-majority'], (says) => {
    const [, region, store, ts] = says;
    return [
      lastEvent(
        'region.updated',
        (event) => event.region === region && event.store !== store && event.reason === 'split',
      ),
      lastEvent('cdc.resolved', (event) => event.store === store && event.ts === ts),
    ];
  }),
  violationCase(['resolved-ts-progress.stands-still', 'resolved-ts-progress.never-told'], (says) => [
    lastEvent('region.destroyed', (event) => event.region === says[1] && event.store === says[2]),
    lastEvent('cdc.resolved', (event) => event.store === says[2] && event.regions.includes(says[1])),
  ]),
  violationCase(['resolved-ts-progress.dead-lock'], (says) => {
    const [, region, startTs, key] = says;
    return [
      lastEvent('txn.prewrite-proposed', (event) => event.key === key && event.startTs === startTs),
      lastEvent('cdc.resolved', (event) => event.regions.includes(region)),
    ];
  }),
  violationCase(['snapshot-cut.out-of-order'], (says) => {
    const [, , , , key, ts, skipped, skippedTs] = says;
    return [
      lastEvent('raw.proposed', (event) => event.key === skipped && event.ts === skippedTs),
      lastEvent('cdc.sent', (event) => event.key === skipped && event.ts === skippedTs),
      lastEvent('cdc.sent', (event) => event.key === key && event.ts === ts),
    ];
  }),
  violationCase(['snapshot-cut.not-sent'], (says) => {
    const [, , request, store, resolved, key, ts] = says;
    return [
      lastEvent('raw.proposed', (event) => event.key === key && event.ts === ts),
      lastEvent('txn.commit-proposed', (event) => event.key === key && event.ts === ts),
      lastEvent('cdc.sent', (event) => event.store === store && event.key === key && event.ts === ts),
      lastEvent(
        'cdc.resolved',
        (event) => event.store === store && event.ts === resolved && event.requestIds.includes(request),
      ),
    ];
  }),
  violationCase(['checkpoint-soundness.lacks', 'target-completeness.lacks'], (says) => {
    const [, changefeed, checkpoint, key, ts] = says;
    return [
      lookupWithFallback(overwrittenDownstreamWrite(key, ts), upstreamWrite(key, ts)),
      collectedTombstone(key, ts),
      resolvedTsBeforeWrite(key, ts),
      lastEvent(
        'changefeed.checkpoint',
        (event) => event.changefeed === changefeed && event.checkpoint >= checkpoint,
      ),
    ];
  }),
  violationCase(['downstream-equality.differs'], (says) => {
    const [name, key, ts] = says[6];
    if (name === 'difference.extra') return lastDownstreamWrite(key);
    // A batch may write a key twice with one timestamp, so the first write is shown too.
    const earlier = firstEvent('raw.proposed', (event) => event.key === key && event.ts === ts);
    return [earlier, ...upstreamWrite(key, ts), ...lastDownstreamWrite(key)];
  }),
  violationCase(['ddl-order.row-early', 'ddl-order.row-late'], (says) => {
    const [, , key, ts, , , jobTs] = says;
    return [
      lastEvent('ddl.done', (event) => event.ts === jobTs),
      ...upstreamWrite(key, ts),
      ...targetWrite(key, ts),
      appliedDdl(jobTs),
    ];
  }),
  violationCase(['ddl-once.again'], ([, , , , jobTs, , rowTs]) => [
    firstEvent('ddl.applied', (event) => event.ts === jobTs),
    ...TARGET_WRITE_KINDS.map((kind) => lastEvent(kind, ({ tss }) => tss.includes(rowTs))),
    appliedDdl(jobTs),
  ]),
  violationCase(['ddl-once.piled-up'], ([, , , table, jobTs]) => [
    lastEvent('ddl.sent', (event) => event.table === table && event.ts < jobTs),
    firstEvent('ddl.queued', (event) => event.ts === jobTs),
    lastEvent('ddl.sent', (event) => event.ts === jobTs),
    lastEvent('ddl.queued', (event) => event.ts === jobTs),
  ]),
  violationCase(['ddl-complete.lost'], (says) => {
    const [, , checkpoint, , , jobTs] = says;
    return [
      lastEvent('ddl.done', (event) => event.ts === jobTs),
      lastEvent('ddl.sent', (event) => event.ts === jobTs),
      checkpointReaching(checkpoint),
    ];
  }),
  violationCase(['tables-covered.checkpoint', 'tables-covered.redo'], (says) => [
    lastEvent('ddl.done', (event) => event.ts <= says[2]),
    firstEvent('txn.commit-proposed', (event) => event.key.startsWith(`t${says[4]}_`) && event.ts <= says[2]),
    says[0] === 'tables-covered.redo' ? lastEvent('redo.durable', () => true) : checkpointReaching(says[2]),
  ]),
  violationCase(['target-contents.untrue'], ([, , , key]) => [
    outOfOrderDdl,
    ...TARGET_WRITE_KINDS.map((kind) =>
      chainLookups(
        lastEvent(kind, ({ keys }) => keys.includes(key)),
        ({ keys, tss }) =>
          tss
            .filter((_, i) => keys[i] === key)
            .slice(0, 1)
            .flatMap((ts) => upstreamWrite(key, ts)),
      ),
    ),
  ]),
  violationCase(['sink-memory.over-quota'], (says) => [
    lastEvent('cdc.sink-memory', (event) => event.store === says[1]),
  ]),
  violationCase(['sink-order.older', 'sink-order.beyond-resolved'], (says) => {
    const [, capture, key, ts, span] = says;
    return [
      lastEvent(
        'puller.resolved',
        (event) => event.capture === capture && event.span === span && event.ts < ts,
      ),
      lastEvent('sink.wrote', (event) => event.capture === capture && event.key === key && event.ts === ts),
    ];
  }),
  violationCase(['single-writer.former-holder'], ([, former, key, ts, span, holder]) => [
    ...[former, holder].map((capture) =>
      lastEvent(
        'span.table-state',
        (event) => event.capture === capture && event.state === 'Replicating' && span.endsWith(event.span),
      ),
    ),
    ...WRITE_KINDS.map((kind) => lastEvent(kind, (event) => event.key === key && event.sourceTs === ts)),
  ]),
  violationCase(['owner-writes.former-owner'], (says) => {
    const [, process, checkpoint, , owner] = says;
    return [
      lastEvent('owner.elected', (event) => event.process === owner),
      lastEvent('changefeed.persisted', (event) => event.process === owner),
      lastEvent(
        'changefeed.persisted',
        (event) => event.process === process && event.checkpoint === checkpoint,
      ),
    ];
  }),
  violationCase(['gc-safe-point.collected'], (says) => [
    lastEvent('gc.collected', () => true),
    lastEvent('cdc.subscribed', (event) => event.region === says[1]),
  ]),
  violationCase(['txn-atomicity.carried-in-part'], (says) => {
    const [, , key, sourceTs, missing] = says;
    return [
      ...upstreamWrite(key, sourceTs),
      ...upstreamWrite(missing, sourceTs),
      lastEvent('txn.commit-proposed', (event) => event.sourceTs === sourceTs && event.key === key),
      lastEvent('txn.commit-proposed', (event) => event.sourceTs === sourceTs && event.key === missing),
    ];
  }),
  violationCase(['txn-atomicity.half'], (says) => {
    const [, cluster, startTs, committed, , rolledBack] = says;
    return [
      lastEvent(
        'txn.commit-proposed',
        (event) => event.cluster === cluster && event.startTs === startTs && event.key === committed,
      ),
      lastEvent(
        'txn.rollback-proposed',
        (event) => event.cluster === cluster && event.startTs === startTs && event.key === rolledBack,
      ),
    ];
  }),
  violationCase(['snapshot-isolation.past-changed'], (says) => {
    const [, key, ts, reader, readTs] = says;
    return [
      lastEvent('txn.read', (event) => event.client === reader && event.startTs === readTs),
      lastEvent('txn.commit-proposed', (event) => event.key === key && event.ts === ts),
    ];
  }),
  violationCase(['snapshot-isolation.lost-update'], ([, key, startTs, ts, , otherTs]) => [
    ...(['txn.read', 'txn.read-for-update'] as const).map((kind) =>
      lastEvent(kind, (event) => event.startTs === startTs && event.keys.includes(key)),
    ),
    ...[otherTs, ts].map((each) =>
      lastEvent('txn.commit-proposed', (event) => event.key === key && event.ts === each),
    ),
  ]),
  violationCase(['lock-exclusive.taken'], ([, , key, startTs, holderTs]) => [
    lastEvent('txn.locked', (event) => event.key === key && event.startTs === holderTs),
    lastEvent('txn.locks-lost', () => true),
    lastEvent('txn.locked', (event) => event.key === key && event.startTs === startTs),
  ]),
  violationCase(['deadlock-ends.lasts'], ([, startTs, , holderTs]) =>
    [holderTs, startTs].flatMap((each) =>
      (['txn.locked', 'txn.waits'] as const).map((kind) =>
        firstEvent(kind, (event) => event.startTs === each),
      ),
    ),
  ),
  violationCase(['old-value.wrong'], ([, , key, ts, , , rightTs]) => [
    ...upstreamWrite(key, rightTs),
    ...upstreamWrite(key, ts),
    lastEvent('cdc.sent', (event) => event.key === key && event.ts === ts),
  ]),
  violationCase(['snapshot-isolation.wrong-version'], ([, reader, key, readTs, , , ts]) => [
    ...upstreamWrite(key, ts),
    lastEvent('txn.read', (event) => event.client === reader && event.startTs === readTs),
  ]),
  violationCase(['safe-ts-sound.lacks'], ([, region, store, safeTs, key, ts]) => [
    ...(['safe-ts.advanced', 'safe-ts.reset'] as const).map((kind) =>
      lastEvent(kind, (event) => event.region === region && event.store === store && event.ts === safeTs),
    ),
    ...upstreamWrite(key, ts),
  ]),
  violationCase(['gc-safe-point.read'], ([, reader, , readTs]) => [
    lastEvent('gc.collected', () => true),
    lastEvent('read.served', (event) => event.reader === reader && event.readTs === readTs),
  ]),
  violationCase(['election-safety.two-leaders'], (says) =>
    [says[3], says[2]].map((store) =>
      lastEvent(
        'raft.role-changed',
        (event) =>
          event.region === says[1] &&
          event.store === store &&
          event.term === says[4] &&
          event.role === 'leader',
      ),
    ),
  ),
  violationCase(['election-safety.other-leader'], (says) => {
    const [, region, store, follows, term, , winner] = says;
    const inTerm = (event: EventOf<'raft.role-changed'>) => event.region === region && event.term === term;
    return [
      lastEvent(
        'raft.role-changed',
        (event) => inTerm(event) && event.store === winner && event.role === 'leader',
      ),
      lastEvent(
        'raft.role-changed',
        (event) => inTerm(event) && event.store === store && event.lead === follows,
      ),
    ];
  }),
  violationCase(['merge-completeness.late-write'], (says) => [
    lastEvent('region.merge-prepared', (event) => event.region === says[1]),
    lastEvent('raw.proposed', (event) => event.region === says[1] && event.index === says[4]),
  ]),
  violationCase(['merge-completeness.source-gone', 'merge-completeness.source-behind'], (says) => {
    const [, store, region, source, index] = says;
    const isLast = (event: EventOf<'region.merge-prepared'>) =>
      event.region === source && event.index === index;
    return [
      lastEvent('region.destroyed', (event) => event.region === source && event.store === store),
      lastEvent('region.merge-prepared', (event) => event.region === source && event.store === store),
      lookupWithFallback(
        [lastEvent('region.merge-prepared', (event) => isLast(event) && event.store === store)],
        [firstEvent('region.merge-prepared', isLast)],
      ),
      lastEvent('region.merge-committed', (event) => event.region === region && event.store === store),
    ];
  }),
  violationCase(['merge-rollback.both'], (says) => {
    const [, region, , committed, rolledBack] = says;
    return [
      lastEvent('region.merge-committed', (event) => event.source === region && event.store === committed),
      lastEvent('region.merge-rolled-back', (event) => event.region === region && event.store === rolledBack),
    ];
  }),
  violationCase(['leader-completeness.leader-lacks'], ([, region, store]) => [lastElection(region, store)]),
  violationCase(['lease-disjoint.later-term'], ([, region, store, , other]) => [
    lastElection(region, store),
    lastElection(region, other),
  ]),
  violationCase(['region-max-ts.clock-behind'], ([, region, store, , key, ts]) => [
    ...upstreamWrite(key, ts),
    lastEvent('ts.led', (event) => event.region === region && event.store === store),
  ]),
  violationCase(['leader-calm.lonely'], (says) => [
    firstEvent(
      'raft.role-changed',
      (event) => event.region === says[1] && event.store === says[2] && event.term === says[3] - says[4],
    ),
    lastEvent('raft.role-changed', (event) => event.region === says[1] && event.store === says[2]),
  ]),
  violationCase(['leader-calm.still-leads'], (says) =>
    [says[2], says[3]].map((store) =>
      lastEvent('raft.role-changed', (event) => event.region === says[1] && event.store === store),
    ),
  ),
];

/** Returns the lookups for the events that together prove a violation; empty for a kind of violation that has none. */
export function evidenceLookupsOf(says: ViolationStatement): readonly EvidenceLookup[] {
  return matchViolation(WITNESSES, says) ?? [];
}
