import type { RuleFlags } from '../../../model/rule-flags.ts';
import type { RuleId, Settings } from '../../../raft/index.ts';

export const STORE_RULES = {
  flushLeader: 'R-FLUSH-LEADER',
  flushMerge: 'R-FLUSH-MERGE',
  syncGate: 'R-SYNC-GATE',
  termCheck: 'R-TERM-CHECK',
  lockBeforeTs: 'R-LOCK-BEFORE-TS',
  secondTs: 'R-SECOND-TS',
  observeBeforeAck: 'R-OBSERVE-BEFORE-ACK',
  tsInLatch: 'R-TS-IN-LATCH',
  rmtLeader: 'R-RMT-LEADER',
  rmtSplit: 'R-RMT-SPLIT',
  rmtMerge: 'R-RMT-MERGE',
  hlcResolved: 'R-HLC-RESOLVED',
  rmtSnap: 'R-RMT-SNAP',
  rmtAppended: 'R-RMT-APPENDED',
  mergeCatchupByIndex: 'R-MERGE-CATCHUP-BY-INDEX',
  rollbackMajority: 'R-ROLLBACK-MAJORITY',
  mergeAtomicDestroy: 'R-MERGE-ATOMIC-DESTROY',
  mergeFlagRestore: 'R-MERGE-FLAG-RESTORE',
  leaseSuspectEarly: 'R-LEASE-SUSPECT-EARLY',
  readEpochRecheck: 'R-READ-EPOCH-RECHECK',
  noEarlyVote: 'R-NO-EARLY-VOTE',
  locksSplit: 'R-LOCKS-SPLIT',
  locksTransfer: 'R-LOCKS-TRANSFER',
  locksMerge: 'R-LOCKS-MERGE',
};

export type StoreRules = RuleFlags<typeof STORE_RULES>;

/** Each rule of the Raft core: its id in scenarios, its id in the core, and its flag there. */
export const RAFT_RULES: readonly (readonly [string, RuleId, keyof Settings['rules']])[] = [
  ['R-COMMIT-OWN-TERM', 'commit-own-term', 'commitOwnTerm'],
  ['R-VOTE-AFTER-PERSIST', 'vote-after-persist', 'voteAfterPersist'],
  ['R-ACK-AFTER-PERSIST', 'ack-after-persist', 'ackAfterPersist'],
  ['R-JOINT-BOTH-HALVES', 'joint-commit-both-halves', 'jointCommitBothHalves'],
  ['R-VOTE-LOG-CHECK', 'vote-log-check', 'voteLogCheck'],
  ['R-READ-QUORUM', 'read-quorum', 'readQuorum'],
  ['R-READ-OWN-TERM', 'read-own-term', 'readOwnTerm'],
  ['R-READ-CTX-UNIQUE', 'read-context-unique', 'readContextUnique'],
  ['R-RELAY-OWN-ACK', 'relay-own-ack', 'relayOwnAck'],
  ['R-RELAY-TERM', 'relay-term', 'relayTerm'],
];
