import type { EventOf } from '../../model/trace.ts';
import { answerFor, when } from '../../model/words/violations/cases.ts';
import type { Case } from '../../model/words/violations/cases.ts';
import type { ViolationStatement } from '../../model/words/violations/index.ts';
import {
  applied,
  ARRIVALS,
  arrived,
  collected,
  copied,
  elected,
  first,
  inverted,
  leadingTo,
  ofView,
  orElse,
  overtaken,
  overwritten,
  passed,
  promisedBefore,
  read,
  seen,
  WRITES,
  written,
  type Witness,
} from './lookups.ts';

const WITNESSES: readonly Case<readonly Witness[]>[] = [
  when(['tso-monotonic.granted-again'], (says) => {
    const [, pd, to, from, before, last] = says;
    return [
      seen('tso.granted', (event) => event.pd === before && event.last === last),
      seen('tso.granted', (event) => event.pd === pd && event.to === to && event.last >= from),
    ];
  }),
  when(['linearizability.read', 'read-your-writes.never-written'], ([, key]) => [inverted(key), read(key)]),
  when(['causality.earlier', 'cas-chain.earlier', 'cas-chain.broken'], ([, key]) => [inverted(key)]),
  when(['linearizability.swapped'], ([, key]) => [
    inverted(key, 2),
    seen('client.acked', (event) => event.key === key && event.op === 'cas'),
  ]),
  when(['read-your-writes.older'], ([, key, , , , ts]) => [
    seen('client.acked', (event) => event.key === key && event.op !== 'get' && event.ts === ts),
    read(key),
  ]),
  when(['linearizability.not-swapped'], ([, key, value]) => [
    seen('client.invoked', (event) => event.key === key && event.value === value),
    seen('raw.proposed', (event) => event.cluster === 'upstream' && event.key === key),
    seen('client.acked', (event) => event.key === key && event.op === 'cas'),
  ]),
  when(['bank-sum.other-sum'], ([, , ts]) => [seen('txn.read', (event) => event.startTs === ts)]),
  when(['state-machine-safety.other-command'], ([, region, store, index, , other]) =>
    [other, store].map((each) =>
      seen(
        'raft.applied',
        (event) => event.region === region && event.store === each && index - event.from in event.terms,
      ),
    ),
  ),
  when(['stream-content.differs'], (says) => [ofView('stream.committed', says[1], says[2])]),
  when(['stream-alignment.took'], ([, stream, view, epoch, input]) => [
    seen('stream.arrived', (event) => event.view === view && event.epoch === epoch && event.input === input),
    ofView('stream.took', stream, view),
  ]),
  when(['stream-one-epoch.differs'], (says) => [
    ofView('stream.opening', says[1], says[2]),
    ofView('stream.committed', says[1], says[2]),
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
    first('syncpoint.written', (event) => event.primaryTs === says[1]),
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
  when(['redo-coverage.outrun', 'redo-coverage.lacks'], (says) => [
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
      ...written(key, ts),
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
      seen(
        'region.updated',
        (event) => event.region === region && event.store !== store && event.reason === 'split',
      ),
      seen('cdc.resolved', (event) => event.store === store && event.ts === ts),
    ];
  }),
  when(['resolved-ts-progress.stands-still', 'resolved-ts-progress.never-told'], (says) => [
    seen('region.destroyed', (event) => event.region === says[1] && event.store === says[2]),
    seen('cdc.resolved', (event) => event.store === says[2] && event.regions.includes(says[1])),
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
      seen('cdc.sent', (event) => event.store === store && event.key === key && event.ts === ts),
      seen(
        'cdc.resolved',
        (event) => event.store === store && event.ts === resolved && event.requestIds.includes(request),
      ),
    ];
  }),
  when(['checkpoint-soundness.lacks', 'target-completeness.lacks'], (says) => {
    const [, changefeed, checkpoint, key, ts] = says;
    return [
      orElse(overwritten(key, ts), written(key, ts)),
      collected(key, ts),
      promisedBefore(key, ts),
      seen(
        'changefeed.checkpoint',
        (event) => event.changefeed === changefeed && event.checkpoint >= checkpoint,
      ),
    ];
  }),
  when(['downstream-equality.differs'], (says) => {
    const [name, key, ts] = says[6];
    if (name === 'difference.extra') return copied(key);
    // A batch may write a key twice with one timestamp, so the first write is shown too.
    const earlier = first('raw.proposed', (event) => event.key === key && event.ts === ts);
    return [earlier, ...written(key, ts), ...copied(key)];
  }),
  when(['ddl-order.row-early', 'ddl-order.row-late'], (says) => {
    const [, , key, ts, , , jobTs] = says;
    return [
      seen('ddl.done', (event) => event.ts === jobTs),
      ...written(key, ts),
      ...arrived(key, ts),
      applied(jobTs),
    ];
  }),
  when(['ddl-once.again'], ([, , , , jobTs, , rowTs]) => [
    first('ddl.applied', (event) => event.ts === jobTs),
    ...ARRIVALS.map((kind) => seen(kind, ({ tss }) => tss.includes(rowTs))),
    applied(jobTs),
  ]),
  when(['ddl-once.piled-up'], ([, , , table, jobTs]) => [
    seen('ddl.sent', (event) => event.table === table && event.ts < jobTs),
    first('ddl.queued', (event) => event.ts === jobTs),
    seen('ddl.sent', (event) => event.ts === jobTs),
    seen('ddl.queued', (event) => event.ts === jobTs),
  ]),
  when(['ddl-complete.lost'], (says) => {
    const [, , checkpoint, , , jobTs] = says;
    return [
      seen('ddl.done', (event) => event.ts === jobTs),
      seen('ddl.sent', (event) => event.ts === jobTs),
      passed(checkpoint),
    ];
  }),
  when(['tables-covered.checkpoint', 'tables-covered.redo'], (says) => [
    seen('ddl.done', (event) => event.ts <= says[2]),
    first('txn.commit-proposed', (event) => event.key.startsWith(`t${says[4]}_`) && event.ts <= says[2]),
    says[0] === 'tables-covered.redo' ? seen('redo.durable', () => true) : passed(says[2]),
  ]),
  when(['target-contents.untrue'], ([, , , key]) => [
    overtaken,
    ...ARRIVALS.map((kind) =>
      leadingTo(
        seen(kind, ({ keys }) => keys.includes(key)),
        ({ keys, tss }) =>
          tss
            .filter((_, i) => keys[i] === key)
            .slice(0, 1)
            .flatMap((ts) => written(key, ts)),
      ),
    ),
  ]),
  when(['sink-memory.over-quota'], (says) => [seen('cdc.sink-memory', (event) => event.store === says[1])]),
  when(['sink-order.older', 'sink-order.beyond-resolved'], (says) => {
    const [, capture, key, ts, span] = says;
    return [
      seen('puller.resolved', (event) => event.capture === capture && event.span === span && event.ts < ts),
      seen('sink.wrote', (event) => event.capture === capture && event.key === key && event.ts === ts),
    ];
  }),
  when(['single-writer.former-holder'], ([, former, key, ts, span, holder]) => [
    ...[former, holder].map((capture) =>
      seen(
        'span.table-state',
        (event) => event.capture === capture && event.state === 'Replicating' && span.endsWith(event.span),
      ),
    ),
    ...WRITES.map((kind) => seen(kind, (event) => event.key === key && event.sourceTs === ts)),
  ]),
  when(['owner-writes.former-owner'], (says) => {
    const [, process, checkpoint, , owner] = says;
    return [
      seen('owner.elected', (event) => event.process === owner),
      seen('changefeed.persisted', (event) => event.process === owner),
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
      ...written(key, sourceTs),
      ...written(missing, sourceTs),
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
    ...(['txn.read', 'txn.read-for-update'] as const).map((kind) =>
      seen(kind, (event) => event.startTs === startTs && event.keys.includes(key)),
    ),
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
    [holderTs, startTs].flatMap((each) =>
      (['txn.locked', 'txn.waits'] as const).map((kind) => first(kind, (event) => event.startTs === each)),
    ),
  ),
  when(['old-value.wrong'], ([, , key, ts, , , rightTs]) => [
    ...written(key, rightTs),
    ...written(key, ts),
    seen('cdc.sent', (event) => event.key === key && event.ts === ts),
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
    const [, region, store, follows, term, , winner] = says;
    const inTerm = (event: EventOf<'raft.role-changed'>) => event.region === region && event.term === term;
    return [
      seen(
        'raft.role-changed',
        (event) => inTerm(event) && event.store === winner && event.role === 'leader',
      ),
      seen('raft.role-changed', (event) => inTerm(event) && event.store === store && event.lead === follows),
    ];
  }),
  when(['merge-completeness.late-write'], (says) => [
    seen('region.merge-prepared', (event) => event.region === says[1]),
    seen('raw.proposed', (event) => event.region === says[1] && event.index === says[4]),
  ]),
  when(['merge-completeness.source-gone', 'merge-completeness.source-behind'], (says) => {
    const [, store, region, source, index] = says;
    const isLast = (event: EventOf<'region.merge-prepared'>) =>
      event.region === source && event.index === index;
    return [
      seen('region.destroyed', (event) => event.region === source && event.store === store),
      seen('region.merge-prepared', (event) => event.region === source && event.store === store),
      orElse(
        [seen('region.merge-prepared', (event) => isLast(event) && event.store === store)],
        [first('region.merge-prepared', isLast)],
      ),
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
  when(['leader-completeness.leader-lacks'], ([, region, store]) => [elected(region, store)]),
  when(['lease-disjoint.later-term'], ([, region, store, , other]) => [
    elected(region, store),
    elected(region, other),
  ]),
  when(['region-max-ts.clock-behind'], ([, region, store, , key, ts]) => [
    ...written(key, ts),
    seen('ts.led', (event) => event.region === region && event.store === store),
  ]),
  when(['leader-calm.lonely'], (says) => [
    first(
      'raft.role-changed',
      (event) => event.region === says[1] && event.store === says[2] && event.term === says[3] - says[4],
    ),
    seen('raft.role-changed', (event) => event.region === says[1] && event.store === says[2]),
  ]),
  when(['leader-calm.still-leads'], (says) =>
    [says[2], says[3]].map((store) =>
      seen('raft.role-changed', (event) => event.region === says[1] && event.store === store),
    ),
  ),
];

/** Returns the lookups for the two or three events that together prove a violation; empty for a kind of violation that has none. */
export function witnessesOf(says: ViolationStatement): readonly Witness[] {
  return answerFor(WITNESSES, says) ?? [];
}
