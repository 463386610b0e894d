import { rule } from './rule.ts';
import type { RuleSpec } from './rule.ts';

const ATOMICITY = 'txn-atomicity';
const SNAPSHOT = 'snapshot-isolation';
const SUM = 'bank-sum';
const EXCLUSIVE = 'lock-exclusive';
const RESOLVED = 'resolved-ts-safety';

/** Percolator's rules, and what change data capture needs of transactions. */
export const TXN_RULES: readonly RuleSpec[] = [
  rule(
    'R-TXN-CONFLICT-CHECK',
    'A lock is refused (WriteConflict) when the key was committed after the transaction began.',
    [SNAPSHOT, SUM],
    'Percolator paper, 2.2; tikv: src/storage/txn/actions/prewrite.rs',
    'txn-bank',
  ),
  rule(
    'R-TXN-READ-LOCKS',
    'A reader waits for a lock whose transaction may commit below its own timestamp.',
    [SNAPSHOT, SUM],
    'Percolator paper, 2.2; tikv: components/txn_types/src/lock.rs (check_ts_conflict)',
    'txn-bank',
  ),
  rule(
    'R-TXN-PRIMARY-FIRST',
    'The primary is committed before any other key: it alone decides.',
    [ATOMICITY],
    'Percolator paper, 2.2; client-go: txnkv/transaction/commit.go',
    'half-committed',
  ),
  rule(
    'R-TXN-ROLLBACK-RECORD',
    'A rollback leaves a record, so that a lock that comes later is refused (SelfRolledBack).',
    [ATOMICITY],
    'tikv: src/storage/txn/actions/check_txn_status.rs',
    'late-lock',
  ),
  rule(
    'R-TXN-MAX-TS',
    'The commit ts of an asynchronous commit is above every timestamp that was read at or promised.',
    [SNAPSHOT, RESOLVED],
    'tikv: components/concurrency_manager/src/lib.rs',
    'async-commit',
  ),
  rule(
    'R-TXN-MEMORY-LOCK',
    'Locks of an asynchronous commit are seen by readers, and by resolved ts, before they are applied.',
    [SNAPSHOT, RESOLVED],
    'tikv: components/concurrency_manager/src/lib.rs',
    'async-commit',
  ),
  rule(
    'R-TXN-TRACK-LOCKS',
    'The resolved ts of a Region stays below the start ts of every lock in it.',
    [RESOLVED],
    'tikv: components/resolved_ts/src/resolver.rs',
    'locks-before-feed',
  ),
  rule(
    'R-TXN-SCAN-LOCKS',
    'An incremental scan reads the locks that are there before it says INITIALIZED.',
    [RESOLVED, ATOMICITY, 'checkpoint-soundness'],
    'tikv: components/cdc/src/initializer.rs',
    'locks-before-feed',
  ),
  rule(
    'R-TXN-SINK-WHOLE',
    'The sink writes what one transaction changed in a table with one commit downstream (transaction-atomicity = table).',
    [ATOMICITY],
    'tiflow: pkg/config/sink.go (transaction-atomicity)',
    'txn-bank',
  ),
  rule(
    'R-CDC-ONE-PC',
    'A one-phase commit writes no lock, so its commit record is sent as a whole row (COMMITTED).',
    ['target-completeness', 'checkpoint-soundness'],
    'tikv: components/cdc/src/delegate.rs',
    'txn-follow',
  ),
  rule(
    'R-TXN-LOCK-NEWEST',
    'A pessimistic lock is refused (WriteConflict) if the key has a version above the for-update ts, and the statement is repeated.',
    [SNAPSHOT, SUM],
    'tikv: src/storage/txn/actions/acquire_pessimistic_lock.rs',
    'txn-follow',
  ),
  rule(
    'R-CDC-OLD-VALUE',
    'A row’s old value is read at the for-update ts, or just below a one-phase commit, and not at the start ts.',
    ['old-value'],
    'tikv: components/cdc/src/delegate.rs',
    'txn-follow',
  ),
  rule(
    'R-TXN-DEADLOCK',
    'A waiter that holds locks is reported to the deadlock detector, which fails the request that closes a cycle.',
    ['deadlock-ends'],
    'tikv: src/server/lock_manager/deadlock.rs',
    'txn-deadlock',
  ),
  rule(
    'R-LOCKS-SPLIT',
    'In a split, pessimistic locks in memory follow their keys to the new Region.',
    [EXCLUSIVE],
    'tikv: components/raftstore/src/store/txn_ext.rs',
    'txn-locks-move',
  ),
  rule(
    'R-LOCKS-TRANSFER',
    'A leader proposes its pessimistic locks in memory before it hands leadership over.',
    [EXCLUSIVE],
    'tikv: components/raftstore/src/store/fsm/peer.rs (propose_locks_before_transfer_leader)',
    'txn-locks-move',
  ),
  rule(
    'R-LOCKS-MERGE',
    'The source of a merge proposes its pessimistic locks in memory before PrepareMerge.',
    [EXCLUSIVE],
    'tikv: components/raftstore/src/store/peer.rs (propose_locks_before_prepare_merge)',
    'txn-locks-move',
  ),
  rule(
    'R-TXN-LOST-LOCK',
    'A prewrite whose pessimistic lock is lost fails (PessimisticLockNotFound) if the key was written since the start ts.',
    [SNAPSHOT, SUM],
    'tikv: src/storage/txn/actions/prewrite.rs (amend_pessimistic_lock)',
    'txn-lock-lost',
  ),
];
