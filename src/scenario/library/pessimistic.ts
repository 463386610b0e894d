import {
  clusterWithMysqlSink,
  idleBankWorkload,
  txnBeginCommand,
  txnCommitCommand,
  SCRIPTED_CLIENT,
  seconds,
  threeRegionSetup,
  transferWorkload,
  txnTransferCommand,
  txnUpdateCommand,
  TIDB_CONFIG,
} from './pessimistic-parts.ts';
import { defineStory } from './story.ts';

const SHARED_STORY_FIELDS = { untilUs: seconds(20), stopWhenDrained: true, config: TIDB_CONFIG };

export const txnFollowStory = defineStory({
  id: 'txn-follow',
  title: 'One transaction, from BEGIN to MySQL',
  shows:
    'A transfer with TiDB’s defaults locks two rows with in-memory pessimistic locks and commits in one round of Raft. A second transfer waits for those locks. A third touches only one Region, so it uses one-phase commit.',
  ...SHARED_STORY_FIELDS,
  ...threeRegionSetup(5),
  commands: [
    txnBeginCommand(2.2, 'pay'),
    txnTransferCommand(2.2, 'pay', 7, 2, 5),
    txnCommitCommand(2.2, 'pay'),
    txnBeginCommand(2.2015, 'rent'),
    txnTransferCommand(2.2015, 'rent', 20, 8, 5),
    txnCommitCommand(2.2015, 'rent'),
    txnBeginCommand(4, 'tip'),
    txnTransferCommand(4, 'tip', 1, 0, 1),
    txnCommitCommand(4, 'tip'),
  ],
  beats: [
    {
      id: 'start',
      on: { at: 0 },
      caption:
        'The accounts are rows in three Regions. The transaction “pay” is about to move 7 from account 2 to account 5.',
    },
    {
      id: 'locked',
      on: { kind: 'txn.read-for-update', nth: 1, process: SCRIPTED_CLIENT },
      caption:
        'Each UPDATE locks its row first. The lock is only in the leader’s memory, so it does not need a Raft round.',
    },
    {
      id: 'waits',
      on: { kind: 'txn.waits', nth: 1, region: 2 },
      caption: '“rent” also needs account 5, and waits for its lock at the store.',
    },
    {
      id: 'committed',
      on: { kind: 'txn.committed', nth: 2, process: SCRIPTED_CLIENT },
      caption:
        'Both prewrites are on a majority, so the transfer is committed. MySQL gets it once every Region’s resolved ts has passed it.',
    },
    {
      id: 'repeated',
      on: { kind: 'txn.committed', nth: 3, process: SCRIPTED_CLIENT },
      caption:
        '“rent” has retried its statement with a newer timestamp, so it added to the balance that “pay” wrote.',
    },
    {
      id: 'on-its-way',
      on: { at: seconds(2.23) },
      caption:
        'The capture has the rows of “pay”. It writes them to MySQL once the resolved ts passes their commit ts.',
    },
    {
      id: 'arrived',
      on: { at: seconds(2.485) },
      caption: 'The resolved ts has passed both, and MySQL has “pay” and “rent”.',
    },
    { id: 'tip', on: { at: seconds(4) }, caption: 'A third transfer, “tip”, locks accounts 0 and 1.' },
    {
      id: 'one-phase',
      on: { kind: 'txn.committed', nth: 4, process: SCRIPTED_CLIENT },
      caption:
        '“tip” stays within one Region. A single log entry commits it, so no lock ever blocks the resolved ts.',
    },
    {
      id: 'drained',
      on: { kind: 'run.drained', nth: 1 },
      caption: 'MySQL has all three transfers.',
    },
  ],
});

export const txnDeadlockStory = defineStory({
  id: 'txn-deadlock',
  title: 'Two transfers deadlock',
  shows:
    'Two transactions each lock one account, and then request the other’s. The deadlock detector, which runs on the first Region’s ' +
    'leader, fails the request that closes the cycle.',
  ...SHARED_STORY_FIELDS,
  ...threeRegionSetup(4),
  commands: [
    txnBeginCommand(1, 'east'),
    txnUpdateCommand(1, 'east', 2),
    txnBeginCommand(1.5, 'west'),
    txnUpdateCommand(1.5, 'west', 5),
    txnTransferCommand(2, 'east', 10, 2, 5),
    txnTransferCommand(2.5, 'west', 30, 5, 2),
    txnCommitCommand(3.2, 'east'),
    txnCommitCommand(3.2, 'west'),
  ],
  beats: [
    {
      id: 'start',
      on: { at: 0 },
      caption: '“east” will pay from account 2 to account 5, and “west” the other way.',
    },
    {
      id: 'locked',
      on: { kind: 'txn.read-for-update', nth: 2, process: SCRIPTED_CLIENT },
      caption: 'Each has locked its source account.',
    },
    {
      id: 'waits',
      on: { kind: 'txn.waits', nth: 1, region: 2 },
      caption:
        '“east” waits for account 5. It holds a lock itself, so the store reports the wait to the deadlock detector.',
    },
    {
      id: 'deadlock',
      on: { kind: 'txn.deadlock', nth: 1 },
      caption: '“west” requests account 2, which would close the cycle. Its request fails immediately.',
    },
    {
      id: 'freed',
      on: { kind: 'txn.aborted', nth: 1, process: SCRIPTED_CLIENT },
      caption: '“west” rolls back, and “east” gets account 5.',
    },
    {
      id: 'drained',
      on: { kind: 'run.drained', nth: 1 },
      caption: '“east” is committed. The application would have to retry “west”.',
    },
  ],
});

export const txnFairQueueStory = defineStory({
  id: 'txn-fair-queue',
  title: 'Fair locking on a hot row',
  shows:
    'With fair locking, a released lock goes to the oldest waiting transaction, and the others stay queued. Then eight threads contend ' +
    'for four rows. Use the “What if?” tool to run the same workload without fair locking.',
  ...SHARED_STORY_FIELDS,
  cluster: clusterWithMysqlSink(['t1_r4', 't1_r8']),
  workload: [
    { ...transferWorkload('crowd', 10, 4, 6), threads: 8, thinkUs: 10_000, startAtUs: seconds(4) },
    idleBankWorkload('bank', 0, 10),
  ],
  commands: [
    txnBeginCommand(1, 'holder'),
    txnUpdateCommand(1, 'holder', 5),
    txnBeginCommand(1.2, 'older'),
    txnBeginCommand(1.4, 'younger'),
    txnUpdateCommand(1.4, 'younger', 5),
    txnUpdateCommand(1.85, 'older', 5),
    txnCommitCommand(2.4, 'holder'),
    txnCommitCommand(3, 'older'),
    txnCommitCommand(3.5, 'younger'),
  ],
  beats: [
    {
      id: 'start',
      on: { at: 0 },
      caption: '“holder” will lock account 5, and two more transactions will request it.',
    },
    {
      id: 'waits',
      on: { kind: 'txn.waits', nth: 1, region: 2 },
      caption: '“younger” requests the lock first, and waits at the store.',
    },
    {
      id: 'queue',
      on: { at: seconds(1.86) },
      caption: '“older” requests it later. The queue is ordered by start ts, so it goes to the front.',
    },
    {
      id: 'handed-over',
      on: { kind: 'txn.locked', nth: 2, region: 2 },
      caption:
        '“holder” commits, and the store hands the lock to “older”, although the row is newer than its for-update ts.',
    },
    {
      id: 'repeated',
      on: { at: seconds(2.45) },
      caption:
        '“older” has retried its statement with a new ts, without releasing the lock. “younger” is now waiting for it.',
    },
    {
      id: 'next',
      on: { kind: 'txn.locked', nth: 3, region: 2 },
      caption: '“older” commits, and “younger” gets the lock.',
    },
    {
      id: 'crowd',
      on: { at: seconds(4) },
      caption: 'Eight threads now contend for four other accounts, and queue for each in the same way.',
    },
    {
      id: 'drained',
      on: { kind: 'run.drained', nth: 1 },
      caption:
        'Without fair locking, a woken waiter must request the lock again, and may be overtaken. “What if?” shows the cost.',
    },
  ],
});

const WAITERS = [
  ['one', 5],
  ['two', 7],
  ['three', 9],
] as const;

export const txnLocksMoveStory = defineStory({
  id: 'txn-locks-move',
  title: 'Locks survive a split, a transfer and a merge',
  shows:
    'A transaction has locks that exist only in a leader’s memory. A split hands them to the new Region. Before a leader transfer or a merge, ' +
    'the leader writes them to the Raft log.',
  ...SHARED_STORY_FIELDS,
  ...threeRegionSetup(7),
  commands: [
    txnBeginCommand(1, 'holder'),
    txnUpdateCommand(1, 'holder', 0),
    txnUpdateCommand(1, 'holder', 5),
    { at: seconds(1.8), do: 'splitRegion', region: 2, key: 't1_r6' },
    txnUpdateCommand(2.6, 'holder', 9),
    { at: seconds(3.2), do: 'transferLeader', region: 3, store: 1 },
    txnUpdateCommand(4, 'holder', 7),
    { at: seconds(4.6), do: 'mergeRegion', region: 2, target: 3 },
    ...WAITERS.flatMap(([txn, account]) => [
      txnBeginCommand(6, txn),
      txnUpdateCommand(6, txn, account),
      txnCommitCommand(6, txn),
    ]),
    txnCommitCommand(6.6, 'holder'),
  ],
  beats: [
    {
      id: 'start',
      on: { at: 0 },
      caption:
        '“holder” will lock four rows. Heartbeats write its first lock, the primary, to the log. The others stay in memory.',
    },
    {
      id: 'split',
      on: { kind: 'txn.locks-moved', nth: 1, region: 4 },
      caption: 'Region 2 splits. The lock on account 5 follows its key to the new Region, on the same store.',
    },
    {
      id: 'split-done',
      on: { kind: 'ts.synced', nth: 4 },
      caption: 'The new Region has its leader, and still has the lock.',
    },
    {
      id: 'transfer',
      on: { kind: 'txn.locks-moved', nth: 1, region: 3 },
      caption:
        'Other stores cannot see in-memory locks, so the leader proposes the lock on account 9 before transferring leadership.',
    },
    {
      id: 'transferred',
      on: { kind: 'ts.synced', nth: 5 },
      caption: 'Store 1 is now the leader of Region 3, and has the lock from the log.',
    },
    {
      id: 'merge',
      on: { kind: 'txn.locks-moved', nth: 1, region: 2 },
      caption: 'Region 2 is about to be merged away, and proposes the lock on account 7 first.',
    },
    {
      id: 'merged',
      on: { kind: 'ts.synced', nth: 6 },
      caption: 'Region 3 has absorbed account 7, along with its lock.',
    },
    {
      id: 'waiters',
      on: { at: seconds(6.05) },
      caption: 'Three transactions try to lock those three rows, and all of them have to wait.',
    },
    { id: 'released', on: { at: seconds(6.6) }, caption: '“holder” commits, and releases its locks.' },
    {
      id: 'served',
      on: { kind: 'txn.committed', nth: 5, process: SCRIPTED_CLIENT },
      caption: 'The three waiting transactions have committed too.',
    },
    {
      id: 'drained',
      on: { kind: 'run.drained', nth: 1 },
      caption: 'They acquired their locks only after “holder” had committed.',
    },
  ],
});

export const txnLockLostStory = defineStory({
  id: 'txn-lock-lost',
  title: 'A crash loses locks, but no money',
  shows:
    'A store crashes with two pessimistic locks in its memory. The first row is not modified in the meantime, so its transaction still ' +
    'commits. The second row is, so its transaction fails with PessimisticLockNotFound.',
  ...SHARED_STORY_FIELDS,
  ...threeRegionSetup(7),
  commands: [
    txnBeginCommand(1, 'lucky'),
    txnTransferCommand(1, 'lucky', 10, 0, 4),
    txnBeginCommand(1, 'late'),
    txnTransferCommand(1, 'late', 10, 2, 6),
    { at: seconds(1.8), do: 'kill', process: 'store-2' },
    txnBeginCommand(4.5, 'other'),
    txnTransferCommand(4.5, 'other', 5, 7, 6),
    txnCommitCommand(4.5, 'other'),
    txnCommitCommand(5.3, 'lucky'),
    txnCommitCommand(6, 'late'),
    { at: seconds(6.5), do: 'restart', process: 'store-2' },
  ],
  beats: [
    {
      id: 'start',
      on: { at: 0 },
      caption:
        '“lucky” will lock account 4, and “late” account 6. Both locks will be only in the memory of store 2.',
    },
    {
      id: 'lost',
      on: { kind: 'txn.locks-lost', nth: 1 },
      caption: 'Store 2 crashes, and both locks are lost. Their transactions do not know yet.',
    },
    {
      id: 'overtaken',
      on: { kind: 'txn.committed', nth: 2, process: SCRIPTED_CLIENT },
      caption: 'The new leader has no record of the lock, so “other” pays into account 6.',
    },
    { id: 'lucky', on: { at: seconds(5.3) }, caption: '“lucky” tries to commit.' },
    {
      id: 'amended',
      on: { kind: 'txn.committed', nth: 3, process: SCRIPTED_CLIENT },
      caption: 'Account 4 has not been modified since “lucky” started, so it commits without its lock.',
    },
    {
      id: 'late',
      on: { at: seconds(6) },
      caption: '“late” tries to commit, but “other” has paid into its account.',
    },
    {
      id: 'failed',
      on: { kind: 'txn.aborted', nth: 1, process: SCRIPTED_CLIENT },
      caption: '“late” would overwrite that payment. Its prewrite fails with PessimisticLockNotFound.',
    },
    {
      id: 'drained',
      on: { kind: 'run.drained', nth: 1 },
      caption: 'One transaction has failed, and no update is lost.',
    },
  ],
});
