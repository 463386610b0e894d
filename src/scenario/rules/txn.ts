import { defineRule } from './rule.ts';
import type { RuleSpec } from './rule.ts';

const ATOMICITY = 'txn-atomicity';
const SNAPSHOT = 'snapshot-isolation';
const BANK_SUM_CHECK = 'bank-sum';
const EXCLUSIVE = 'lock-exclusive';
const RESOLVED = 'resolved-ts-safety';

/** The protocol rules of transactions: Percolator's, and those that change data capture needs. */
export const TXN_RULES: readonly RuleSpec[] = [
  defineRule(
    'R-TXN-CONFLICT-CHECK',
    'A prewrite fails (WriteConflict) if another transaction committed the key after this one began.',
    [SNAPSHOT, BANK_SUM_CHECK],
    'Percolator paper, 2.2; tikv: src/storage/txn/actions/prewrite.rs',
    'txn-bank',
  ),
  defineRule(
    'R-TXN-READ-LOCKS',
    'A read waits for any lock whose transaction could still commit below the read’s timestamp.',
    [SNAPSHOT, BANK_SUM_CHECK],
    'Percolator paper, 2.2; tikv: components/txn_types/src/lock.rs (check_ts_conflict)',
    'txn-bank',
  ),
  defineRule(
    'R-TXN-PRIMARY-FIRST',
    'The primary key is committed before any other key, because it alone decides the transaction’s outcome.',
    [ATOMICITY],
    'Percolator paper, 2.2; client-go: txnkv/transaction/commit.go',
    'half-committed',
  ),
  defineRule(
    'R-TXN-ROLLBACK-RECORD',
    'A rollback leaves a record, so that a prewrite that arrives late is rejected (SelfRolledBack).',
    [ATOMICITY],
    'tikv: src/storage/txn/actions/check_txn_status.rs',
    'late-lock',
  ),
  defineRule(
    'R-TXN-MAX-TS',
    'With async commit, the commit ts is larger than the timestamp of every earlier read, and than every published resolved ts.',
    [SNAPSHOT, RESOLVED],
    'tikv: components/concurrency_manager/src/lib.rs',
    'async-commit',
  ),
  defineRule(
    'R-TXN-MEMORY-LOCK',
    'With async commit, locks are visible to reads and to the resolved ts even before they are applied.',
    [SNAPSHOT, RESOLVED],
    'tikv: components/concurrency_manager/src/lib.rs',
    'async-commit',
  ),
  defineRule(
    'R-TXN-TRACK-LOCKS',
    'The resolved ts of a Region stays below the start ts of every lock in it.',
    [RESOLVED],
    'tikv: components/resolved_ts/src/resolver.rs',
    'locks-before-feed',
  ),
  defineRule(
    'R-TXN-SCAN-LOCKS',
    'An incremental scan reads the existing locks before it sends INITIALIZED.',
    [RESOLVED, ATOMICITY, 'checkpoint-soundness'],
    'tikv: components/cdc/src/initializer.rs',
    'locks-before-feed',
  ),
  defineRule(
    'R-TXN-SINK-WHOLE',
    'The sink writes all of a transaction’s changes to one table in a single downstream commit (transaction-atomicity = table).',
    [ATOMICITY],
    'tiflow: pkg/config/sink.go (transaction-atomicity)',
    'txn-bank',
  ),
  defineRule(
    'R-CDC-ONE-PC',
    'A one-phase commit writes no lock, so its commit record is sent as a complete row (COMMITTED).',
    ['target-completeness', 'checkpoint-soundness'],
    'tikv: components/cdc/src/delegate.rs',
    'txn-follow',
  ),
  defineRule(
    'R-TXN-LOCK-NEWEST',
    'If the key has a version newer than the for-update ts, a pessimistic lock request reports the conflict, and the statement is repeated.',
    [SNAPSHOT, BANK_SUM_CHECK],
    'tikv: src/storage/txn/actions/acquire_pessimistic_lock.rs',
    'txn-follow',
  ),
  defineRule(
    'R-CDC-OLD-VALUE',
    'A row’s old value is read at the for-update ts, or just before the commit ts of a one-phase commit, not at the start ts.',
    ['old-value'],
    'tikv: components/cdc/src/delegate.rs',
    'txn-follow',
  ),
  defineRule(
    'R-TXN-DEADLOCK',
    'A transaction that waits while holding locks is reported to the deadlock detector, which fails the request that would complete a cycle.',
    ['deadlock-ends'],
    'tikv: src/server/lock_manager/deadlock.rs',
    'txn-deadlock',
  ),
  defineRule(
    'R-LOCKS-SPLIT',
    'In a split, in-memory pessimistic locks move to the new Region with their keys.',
    [EXCLUSIVE],
    'tikv: components/raftstore/src/store/txn_ext.rs',
    'txn-locks-move',
  ),
  defineRule(
    'R-LOCKS-TRANSFER',
    'A leader replicates its in-memory pessimistic locks through Raft before it transfers leadership.',
    [EXCLUSIVE],
    'tikv: components/raftstore/src/store/fsm/peer.rs (propose_locks_before_transfer_leader)',
    'txn-locks-move',
  ),
  defineRule(
    'R-LOCKS-MERGE',
    'The source Region of a merge replicates its in-memory pessimistic locks through Raft before PrepareMerge.',
    [EXCLUSIVE],
    'tikv: components/raftstore/src/store/peer.rs (propose_locks_before_prepare_merge)',
    'txn-locks-move',
  ),
  defineRule(
    'R-TXN-LOST-LOCK',
    'If a pessimistic lock is lost and its key has been written since the start ts, the prewrite fails (PessimisticLockNotFound).',
    [SNAPSHOT, BANK_SUM_CHECK],
    'tikv: src/storage/txn/actions/prewrite.rs (amend_pessimistic_lock)',
    'txn-lock-lost',
  ),
  defineRule(
    'R-FAIR-FRESH-TS',
    'A statement that acquired its lock despite a write conflict is retried with a fresh for-update ts.',
    [SNAPSHOT, 'old-value'],
    'client-go: txnkv/transaction/txn.go (LockedWithConflictTS)',
    'txn-fair-queue',
  ),
  defineRule(
    'R-FAIR-SAME-LOCK',
    'A prewrite fails (PessimisticLockNotFound) if a fair lock has a different for-update ts than the client expects, which means that a delayed request has reacquired the lock.',
    [SNAPSHOT, BANK_SUM_CHECK],
    'tikv: src/storage/txn/actions/prewrite.rs (expected_for_update_ts)',
  ),
];
