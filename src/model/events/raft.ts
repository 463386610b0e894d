import type { PeerId, RegionId, StoreId } from '../ids.ts';
import type { VoterRefusalReason, QuorumRoundKind } from '../waits.ts';

export type RaftRole = 'follower' | 'pre-candidate' | 'candidate' | 'leader';

/** The log of a replica that is created whole, as at a cluster's start or by a split, begins after this index. A snapshot that is sent has a later one. */
export const INITIAL_LOG_INDEX = 5;

export const REGION_CHANGES = [
  'split',
  'prepare-merge',
  'commit-merge',
  'rollback-merge',
  'conf-change',
] as const;
type TxnEntryKind =
  | 'prewrite'
  | 'commit'
  | 'rollback'
  | 'lock'
  | 'unlock'
  | 'heart-beat'
  | 'check-txn-status';
/** The kinds of Raft log entries. A leader begins its term with an `empty` entry. */
export type EntryKind =
  | 'empty'
  | 'write'
  | 'compact-log'
  | 'flashback'
  | TxnEntryKind
  | (typeof REGION_CHANGES)[number];

/** Trace events of Raft on one store: roles, the log, snapshots and lease reads. */
export type RaftEvent =
  | {
      kind: 'raft.role-changed';
      region: RegionId;
      store: StoreId;
      peer: PeerId;
      term: number;
      role: RaftRole;
      lead: PeerId;
      /** The store of the leader peer `lead`; 0 if unknown. Left out of the run's fingerprint. */
      leadStore?: StoreId;
    }
  | {
      kind: 'raft.voted';
      region: RegionId;
      store: StoreId;
      term: number;
      candidate: PeerId;
      /** The store of `candidate`; 0 if unknown. Left out of the run's fingerprint. */
      candidateStore?: StoreId;
    }
  /**
   * `store` decided its answer to `asker`, which is collecting a quorum. `reason` is null for a yes, and `other` is as in `VoterAnswer`.
   * Some refusals are never sent. Not traced: the votes granted at cluster start, and unchanged answers to reads and CheckLeader. This
   * record only explains others, and is left out of the fingerprint.
   */
  | {
      kind: 'quorum.answered';
      what: Exclude<QuorumRoundKind, 'commit'>;
      region: RegionId;
      asker: StoreId;
      store: StoreId;
      term: number;
      reason: VoterRefusalReason | null;
      other: number;
    }
  /**
   * Under follower replication, the leader on `store` now sends the entries for `to` through `agent`, or directly if `agent` is 0. This
   * record only explains others, and is left out of the fingerprint.
   */
  | { kind: 'raft.agent-changed'; region: RegionId; store: StoreId; to: StoreId; agent: StoreId }
  /**
   * Entries entered this peer's log (in memory) at `from`, replacing whatever was there from that index on.
   * `terms[i]`, `digests[i]` and `kinds[i]` belong to index `from + i`. Emitted before any effect of the entries.
   */
  | {
      kind: 'raft.appended';
      region: RegionId;
      store: StoreId;
      from: number;
      terms: readonly number[];
      digests: readonly number[];
      kinds: readonly EntryKind[];
    }
  /** The log up to `index` (whose term is `term`) is durable on this peer. */
  | { kind: 'raft.persisted'; region: RegionId; store: StoreId; index: number; term: number }
  | { kind: 'raft.committed'; region: RegionId; store: StoreId; index: number; term: number }
  /** Entries `from … from + digests.length − 1` were applied to this peer's state machine. */
  | {
      kind: 'raft.applied';
      region: RegionId;
      store: StoreId;
      from: number;
      terms: readonly number[];
      digests: readonly number[];
    }
  | {
      kind: 'raft.snapshot-sent';
      region: RegionId;
      store: StoreId;
      to: StoreId;
      index: number;
      term: number;
      bytes: number;
    }
  /** The peer's log and state machine now start after `index`. */
  | { kind: 'raft.snapshot-applied'; region: RegionId; store: StoreId; index: number; term: number }
  | { kind: 'raft.log-compacted'; region: RegionId; store: StoreId; index: number }
  /** After a crash the peer restarted from its disk: its log is what was durable, up to `last`. */
  | {
      kind: 'raft.recovered';
      region: RegionId;
      store: StoreId;
      term: number;
      commit: number;
      applied: number;
      last: number;
    }
  /**
   * Unsafe recovery forced this peer to become leader, giving up what its log lacks. `terms` are the terms of its entries after
   * `committed`.
   */
  | {
      kind: 'raft.forced';
      region: RegionId;
      store: StoreId;
      term: number;
      committed: number;
      terms: readonly number[];
    }
  /** A leader transfer to `store` is deferred, because that store must first apply `behind` entries. */
  | { kind: 'raft.transfer-deferred'; region: RegionId; store: StoreId; behind: number }
  | { kind: 'raft.transfer-started'; region: RegionId; store: StoreId; to: StoreId }
  /** A leader of `term` answers a read alone, trusting its lease. */
  | { kind: 'raft.lease-read'; region: RegionId; store: StoreId; term: number };
