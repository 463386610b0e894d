import { expect, test } from 'vitest';
import { parseTestEvent, testViolation } from '../../model/fork-testing.ts';
import type { TraceEvent } from '../../model/trace.ts';
import type { ViolationStatement } from '../../model/words/violations/index.ts';
import { evidenceFindersOf } from './evidence.ts';

/**
 * Each case has a violation and a trace. A line with `-` must not be chosen. Every other line must be, and its fields before `|`
 * identify it: the test surrounds the trace with copies that differ in one of them.
 */
const CASES: readonly [shows: string, says: [ViolationStatement[0], ...unknown[]], trace: string[]][] = [
  [
    'the two grants of one timestamp',
    ['tso-monotonic.granted-again', 'pd-2', 'store-1', 40, 'pd-1', 50],
    [
      'tso.granted pd=pd-1 last=50',
      'tso.granted pd=pd-2 to=store-1 | last=45',
      '- tso.granted pd=pd-2 to=store-1 last=39',
    ],
  ],
  [
    'the two saved bounds',
    ['tso-window.bound-fell', 'pd-2', 30, 'pd-1', 60],
    ['tso.window-saved pd=pd-1 savedMs=60', 'tso.window-saved pd=pd-2 savedMs=30'],
  ],
  [
    'the last saved bound, and the grant beyond it',
    ['tso-window.not-saved', 'pd-1', 70],
    ['- tso.window-saved', 'tso.window-saved', 'tso.granted pd=pd-1 last=70'],
  ],
  [
    'the failed flush, and the write that got the old timestamp',
    ['provider-order.went-back', 2, 40],
    ['ts.flush-failed store=2', 'raw.locked store=2 ts=40', 'raw.stamped store=2 ts=40'],
  ],
  [
    'the crash of PD, and the refusal',
    ['write-availability.refused', 2],
    ['process.crashed | process=pd-1', '- process.crashed process=store-3', 'raw.refused store=2'],
  ],
  [
    'a write that hides a later one, and the read',
    ['linearizability.read', 'a'],
    [
      'raw.proposed cluster=upstream key=a | ts=50',
      'raw.proposed cluster=upstream key=a | ts=40',
      'client.acked key=a op=get',
    ],
  ],
  [
    'a write that hides two later ones, and the swap',
    ['linearizability.swapped', 'a'],
    [
      'raw.proposed cluster=upstream key=a | ts=50',
      'raw.proposed cluster=upstream key=a | ts=40',
      'raw.proposed cluster=upstream key=a | ts=41',
      'client.acked key=a op=cas',
    ],
  ],
  [
    'the request, the last write of its key, and the answer',
    ['linearizability.not-swapped', 'a', 'x'],
    ['client.invoked key=a value=x', 'raw.proposed cluster=upstream key=a', 'client.acked key=a op=cas'],
  ],
  [
    'the acknowledged write, and the read',
    ['read-your-writes.older', 'a', 'client-1', 'x', 'y', 40],
    ['client.acked key=a ts=40 | op=put', 'client.acked key=a op=get | ts=30'],
  ],
  ['the read of the wrong sum', ['bank-sum.other-sum', 'client-1', 40], ['txn.read startTs=40']],
  [
    "both stores' applies of the entry",
    ['state-machine-safety.other-command', 1, 2, 8, 3, 3],
    [
      'raft.applied region=1 store=3 from=7 | terms=[2,2]',
      'raft.applied region=1 store=2 from=8 | terms=[3]',
      '- raft.applied region=1 store=2 from=9 terms=[3]',
    ],
  ],
  [
    'both elections of the term',
    ['election-safety.two-leaders', 1, 2, 3, 7],
    [
      'raft.role-changed region=1 store=3 role=leader term=7',
      'raft.role-changed region=1 store=2 role=leader term=7',
    ],
  ],
  [
    'the election, and the store that follows another',
    ['election-safety.other-leader', 1, 2, 3, 7, 0, 1],
    [
      'raft.role-changed region=1 store=1 role=leader term=7',
      'raft.role-changed region=1 store=2 term=7 lead=3',
    ],
  ],
  [
    'the election of the leader',
    ['leader-completeness.leader-lacks', 1, 2],
    ['raft.role-changed region=1 store=2 role=leader'],
  ],
  [
    'the elections of both leaders',
    ['lease-disjoint.later-term', 1, 2, 7, 3],
    ['raft.role-changed region=1 store=2 role=leader', 'raft.role-changed region=1 store=3 role=leader'],
  ],
  [
    'the first and the last of a run of lost elections',
    ['leader-calm.lonely', 1, 2, 9, 3],
    [
      '- raft.role-changed region=1 store=2 term=5',
      'raft.role-changed region=1 store=2 | term=6',
      '- raft.role-changed region=1 store=2 term=6',
      'raft.role-changed region=1 store=2 | term=9',
      '- raft.role-changed region=1 store=3 term=6',
    ],
  ],
  [
    'the last change of role on both stores',
    ['leader-calm.still-leads', 1, 2, 3],
    ['raft.role-changed region=1 store=2', 'raft.role-changed region=1 store=3'],
  ],
  [
    "the write, and the new leader's clock",
    ['region-max-ts.clock-behind', 1, 2, 30, 'a', 40],
    ['raw.proposed cluster=upstream key=a ts=40', 'ts.led region=1 store=2'],
  ],
  [
    'the prepared merge, and the write after it',
    ['merge-completeness.late-write', 1, 'a', 2, 9],
    ['region.merge-prepared region=1', 'raw.proposed region=1 index=9'],
  ],
  [
    'the end of the source, the first store to prepare, and the commit',
    ['merge-completeness.source-gone', 3, 1, 2, 9],
    [
      'region.merge-prepared region=2 store=3 | index=5',
      'region.merge-prepared region=2 index=9 | store=1',
      '- region.merge-prepared region=2 index=9 store=2',
      'region.destroyed region=2 store=3',
      'region.merge-committed region=1 store=3',
    ],
  ],
  [
    'the commit and the rollback of one merge',
    ['merge-rollback.both', 2, 9, 1, 3],
    ['region.merge-committed source=2 store=1', 'region.merge-rolled-back region=2 store=3'],
  ],
  [
    'the election, the subscription, and the refusal',
    ['store-id.outdated', 1, 'capture-a', 2, 4],
    [
      'raft.role-changed region=1 role=leader',
      'cdc.subscribed region=1 store=4',
      'region.store-not-match region=1',
    ],
  ],
  [
    'the resolved ts, and the write below it',
    ['resolved-ts-safety.late-write', 1, 'a', 40, 3, 2, 50],
    ['cdc.resolved store=2 ts=50', 'raw.proposed key=a ts=40', 'txn.commit-proposed key=a ts=40'],
  ],
  [
    'the error, the write, the resolved ts above it, and its delivery',
    ['resolved-ts-safety.sent', 1, 2, 'a', 40, 7],
    [
      'cdc.error requestId=7',
      'raw.proposed cluster=upstream key=a ts=40',
      'cdc.resolved requestIds=[7] | ts=40',
      '- cdc.resolved requestIds=[7] ts=39',
      'cdc.sent store=2 key=a ts=40',
    ],
  ],
  [
    'the subscription, and its resolved ts',
    ['resolved-ts-safety.published', 1, 2, 40, 7],
    ['cdc.subscribed requestId=7', 'cdc.resolved requestIds=[7]'],
  ],
  [
    'a split on another store, and the resolved ts',
    ['resolved-ts-quorum.no-majority', 1, 2, 40],
    [
      'region.updated region=1 reason=split | store=3',
      '- region.updated region=1 reason=split store=2',
      'cdc.resolved store=2 ts=40',
    ],
  ],
  [
    'the end of the replica, and its last resolved ts',
    ['resolved-ts-progress.stands-still', 1, 2],
    ['cdc.resolved store=2 regions=[1]', 'region.destroyed region=1 store=2'],
  ],
  [
    'the lock, and the last resolved ts',
    ['resolved-ts-progress.dead-lock', 1, 40, 'a'],
    ['txn.prewrite-proposed key=a startTs=40', 'cdc.resolved regions=[1]'],
  ],
  [
    'the skipped write, and both deliveries',
    ['snapshot-cut.out-of-order', 1, 7, 2, 'a', 50, 'b', 40],
    ['raw.proposed key=b ts=40', 'cdc.sent key=a ts=50', 'cdc.sent key=b ts=40'],
  ],
  [
    'the write, and the resolved ts that passed it',
    ['snapshot-cut.not-sent', 1, 7, 2, 50, 'a', 40],
    [
      'raw.proposed key=a ts=40',
      'txn.commit-proposed key=a ts=40',
      'cdc.sent store=2 key=a ts=40',
      'cdc.resolved store=2 ts=50 requestIds=[7]',
    ],
  ],
  [
    'the write, and the checkpoint above it',
    ['checkpoint-soundness.lacks', 'cf', 50, 'a', 40],
    [
      'raw.proposed cluster=upstream key=a ts=40',
      'changefeed.checkpoint changefeed=cf | checkpoint=50',
      '- changefeed.checkpoint changefeed=cf checkpoint=49',
    ],
  ],
  [
    'the copy of a version, and what replaced it',
    ['checkpoint-soundness.lacks', 'cf', 50, 'a', 40],
    [
      '- raw.proposed cluster=upstream key=a ts=40',
      '- txn.commit-proposed cluster=recovery key=a sourceTs=20',
      'txn.commit-proposed cluster=recovery key=a | sourceTs=40',
      'txn.commit-proposed cluster=recovery key=a | sourceTs=30',
    ],
  ],
  [
    'the last copy of a key that should be gone',
    ['downstream-equality.differs', 1, 1, 0, 0, 1, ['difference.extra', 'a', 40]],
    ['- raw.proposed cluster=upstream key=a ts=40', 'raw.proposed cluster=recovery key=a'],
  ],
  [
    'both writes of one batch, and the copy',
    ['downstream-equality.differs', 1, 1, 0, 1, 0, ['difference.stale', 'a', 40]],
    [
      'raw.proposed key=a ts=40 | cluster=upstream',
      'raw.proposed key=a ts=40 | cluster=upstream',
      'txn.commit-proposed cluster=recovery key=a',
    ],
  ],
  [
    'the first and the last syncpoint, and the copy between them',
    ['point-in-time.differs', 50, 'a'],
    [
      'syncpoint.written primaryTs=50',
      'raw.proposed cluster=recovery key=a',
      'syncpoint.written primaryTs=50',
    ],
  ],
  [
    'the copy, and the copy of the copy',
    ['no-loop.came-back', 'a', 40, 50],
    [
      'txn.commit-proposed key=a ts=40 | sourceTs=30',
      '- txn.commit-proposed key=a ts=40 sourceTs=0',
      'txn.commit-proposed key=a ts=50 | sourceTs=40',
    ],
  ],
  [
    'the write, the last flush of the log, and the copy',
    ['redo-coverage.outrun', 'cf', 'a', 40],
    [
      'txn.commit-proposed cluster=upstream key=a ts=40',
      'redo.durable',
      'txn.commit-proposed cluster=recovery key=a',
    ],
  ],
  ["the store's use of memory", ['sink-memory.over-quota', 2], ['cdc.sink-memory store=2']],
  [
    'the last resolved ts below the write, and the write',
    ['sink-order.beyond-resolved', 'capture-a', 'a', 40, 's'],
    [
      'puller.resolved capture=capture-a span=s | ts=30',
      '- puller.resolved capture=capture-a span=s ts=40',
      'sink.wrote capture=capture-a key=a ts=40',
    ],
  ],
  [
    "both captures' starts, and the late copy",
    ['single-writer.former-holder', 'capture-a', 'a', 40, 'cf s', 'capture-b'],
    [
      'span.table-state capture=capture-a state=Replicating span=s',
      'span.table-state capture=capture-b state=Replicating span=s',
      'raw.proposed key=a sourceTs=40',
    ],
  ],
  [
    'the new owner, and the writes of both owners',
    ['owner-writes.former-owner', 'capture-a', 40, 'cf', 'capture-b'],
    [
      'owner.elected process=capture-b',
      'changefeed.persisted process=capture-b',
      'changefeed.persisted process=capture-a checkpoint=40',
    ],
  ],
  [
    'the collection, and the subscription',
    ['gc-safe-point.collected', 1],
    ['gc.collected', 'cdc.subscribed region=1'],
  ],
  [
    'the collection, and the read',
    ['gc-safe-point.read', 'reader-1', 'a', 40],
    ['gc.collected', 'read.served reader=reader-1 readTs=40'],
  ],
  [
    'the change and the row, upstream and in the target',
    ['ddl-order.row-early', 'cf', 'a', 50, 'ADD COLUMN', 't', 40],
    [
      'ddl.done ts=40',
      'txn.commit-proposed cluster=upstream key=a ts=50',
      'sql.committed keys=["b","a"] tss=[45,50]',
      '- sql.committed keys=["b","a"] tss=[50,55]',
      'ddl.applied ts=40',
    ],
  ],
  [
    'both applies of the change, and the row between them',
    ['ddl-once.again', 'cf', 'TRUNCATE', 't', 40, 'mysql', 50],
    ['ddl.applied ts=40', 'sql.committed tss=[50]', 'ddl.applied ts=40'],
  ],
  [
    'the change before, and the copies that queue behind it',
    ['ddl-once.piled-up', 'cf', 'ADD INDEX', 't', 40],
    ['ddl.sent table=t | ts=30', 'ddl.queued ts=40', 'ddl.sent ts=40 | table=t', 'ddl.queued ts=40'],
  ],
  [
    'the change, and the first checkpoint above it',
    ['ddl-complete.lost', 'cf', 50, 'ADD COLUMN', 't', 40],
    [
      'ddl.done ts=40',
      'ddl.sent ts=40',
      '- changefeed.persisted checkpoint=49',
      'changefeed.persisted | checkpoint=50',
      '- changefeed.persisted checkpoint=60',
    ],
  ],
  [
    'the new table, its first row, and the checkpoint',
    ['tables-covered.checkpoint', 'cf', 50, 't', 7],
    [
      'ddl.done | ts=30',
      '- txn.commit-proposed key=t6_1 ts=35',
      'txn.commit-proposed ts=40 | key=t7_1',
      '- txn.commit-proposed key=t7_2 ts=45',
      '- redo.durable',
      'changefeed.persisted | checkpoint=50',
      '- ddl.done ts=51',
    ],
  ],
  [
    'two changes that commit out of order, and the row',
    ['target-contents.untrue', 'cf', 'mysql', 'a'],
    [
      '- ddl.done ts=5 version=1',
      'ddl.done | ts=10 version=3',
      'ddl.done | ts=20 version=2',
      '- txn.commit-proposed cluster=upstream key=a ts=30',
      'txn.commit-proposed cluster=upstream key=a ts=40',
      'queue.appended keys=["b","a"] | tss=[30,40]',
    ],
  ],
  [
    'both keys of the transaction, and their copies',
    ['txn-atomicity.carried-in-part', 50, 'a', 40, 'b'],
    [
      'txn.commit-proposed cluster=upstream key=a ts=40',
      'txn.commit-proposed cluster=upstream key=b ts=40',
      'txn.commit-proposed sourceTs=40 key=a',
      'txn.commit-proposed sourceTs=40 key=b',
    ],
  ],
  [
    'the commit of one key, and the rollback of another',
    ['txn-atomicity.half', 'upstream', 30, 'a', 40, 'b'],
    [
      'txn.commit-proposed cluster=upstream startTs=30 key=a',
      'txn.rollback-proposed cluster=upstream startTs=30 key=b',
    ],
  ],
  [
    'the read, and the commit below it',
    ['snapshot-isolation.past-changed', 'a', 40, 'client-1', 50],
    ['txn.read client=client-1 startTs=50', 'txn.commit-proposed key=a ts=40'],
  ],
  [
    'the read, and both commits',
    ['snapshot-isolation.lost-update', 'a', 30, 50, 20, 40],
    ['txn.read startTs=30 keys=["a"]', 'txn.commit-proposed key=a ts=40', 'txn.commit-proposed key=a ts=50'],
  ],
  [
    'the commit, and the read that missed it',
    ['snapshot-isolation.wrong-version', 'client-1', 'a', 50, 'x', 'y', 40],
    ['txn.commit-proposed cluster=upstream key=a ts=40', 'txn.read client=client-1 startTs=50'],
  ],
  [
    'the lock, its loss, and the second lock',
    ['lock-exclusive.taken', 1, 'a', 50, 40],
    ['txn.locked key=a startTs=40', 'txn.locks-lost', 'txn.locked key=a startTs=50'],
  ],
  [
    'the first lock and wait of both transactions',
    ['deadlock-ends.lasts', 50, 'a', 40],
    [
      'txn.locked startTs=40',
      'txn.locked startTs=50',
      'txn.waits startTs=40',
      'txn.waits startTs=50',
      '- txn.waits startTs=50',
    ],
  ],
  [
    'both versions, and the delivery',
    ['old-value.wrong', 1, 'a', 50, 'x', 'y', 40],
    [
      'txn.commit-proposed cluster=upstream key=a ts=40',
      'txn.commit-proposed cluster=upstream key=a ts=50',
      'cdc.sent key=a ts=50',
    ],
  ],
  [
    'the safe ts, and the write below it',
    ['safe-ts-sound.lacks', 1, 2, 50, 'a', 40],
    ['safe-ts.advanced region=1 store=2 ts=50', 'txn.commit-proposed cluster=upstream key=a ts=40'],
  ],
  [
    'the barrier, and what the view took after it',
    ['stream-alignment.took', 's', 'v', 4, 'in'],
    ['stream.arrived view=v epoch=4 input=in', 'stream.took stream=s view=v'],
  ],
  [
    'the commits of the view and of its upstream view',
    ['stream-upstream-first.ahead', 's', 'v', 4, 'u'],
    ['stream.committed stream=s view=u', 'stream.committed stream=s view=v'],
  ],
];

function changed(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(changed);
  return typeof value === 'number' ? value + 1000 : `other-${String(value)}`;
}

const eventIn = (line: string) => parseTestEvent(line.replace(/^- | \|/, ''));

function nearMissesOf(line: string): TraceEvent[] {
  const { kind: _, ...identity } = parseTestEvent(line.replace(/ \|.*/, ''));
  return Object.entries(identity).map(([field, value]) => ({ ...eventIn(line), [field]: changed(value) }));
}

test.each(CASES.map(([shows, says, trace]) => [says[0], shows, says, trace] as const))(
  '%s is shown by %s',
  (_id, _shows, says, trace) => {
    const isWanted = (line: string) => !line.startsWith('-');
    const misses = trace.filter(isWanted).flatMap(nearMissesOf);
    const past = [...misses, ...trace.map(eventIn), ...misses].map((event, n) => ({
      n,
      at: n,
      by: '',
      item: n,
      cause: 0,
      event,
    }));
    const chosen = new Set(
      evidenceFindersOf(testViolation(0, ...says).says).flatMap((finder) => finder(past)),
    );
    expect([...chosen].map(({ n }) => n - misses.length).sort((a, b) => a - b)).toEqual(
      trace.flatMap((line, i) => (isWanted(line) ? i : [])),
    );
  },
);
