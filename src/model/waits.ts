import type { ProcessId, RegionId, StoreId } from './ids.ts';
import type { SimTime } from './time.ts';

/**
 * What the cluster is waiting for: running timers, and quorums that are being collected. The snapshot (frame) of a healthy cluster lists
 * neither.
 */

/** The length from which a wait counts as long. Shorter waits are part of a healthy run. */
export const LONG_WAIT_US = 100_000;

/**
 * The kinds of timers that a frame shows. `lease`: a leader may answer reads alone. `vote-ban`: a restarted store does not vote. `session`:
 * the etcd lease of a capture or of PD's leader. `lock`: the TTL of a transaction's lock. `store-down`: PD waits for a silent store before
 * it replaces its replicas. `peer-down`: PD has declared the store Down, and waits for the leaders to report its peers as down.
 */
export type TimerKind = 'election' | 'lease' | 'vote-ban' | 'session' | 'lock' | 'store-down' | 'peer-down';

/** A running timer worth showing: one that has missed a renewal, a vote ban, or the TTL of a lock that somebody waits for. */
export interface TimerRow {
  readonly what: TimerKind;
  /**
   * The process by whose clock the timer runs. An etcd session is listed twice, for its holder and for etcd. A lock's TTL runs by PD's
   * clock, but is listed under its leader's store.
   */
  readonly owner: ProcessId;
  /** What the timer belongs to: the holder of an etcd session, the key of a lock, or the process of a silent store; otherwise ''. */
  readonly of: string;
  /** The Region that the timer belongs to; 0 for the timer of an etcd session or a store. */
  readonly region: RegionId;
  readonly leftUs: number;
  /** The longest that a timer of this kind runs, so that all its progress bars share a scale. */
  readonly fullUs: number;
  /** For `store-down`, the stores' `max-peer-down-duration`. A shorter `max-store-down-time` starts no repair sooner. */
  readonly floorUs?: number;
}

/** The kinds of quorum rounds. `commit` counts the replicas that have an entry on disk, and `rollback` those that ask to roll a merge back. */
export type QuorumRoundKind = 'pre-vote' | 'vote' | 'commit' | 'read' | 'check-leader' | 'rollback';

/** Why a voter refused. For `voted` and `hears-leader`, `VoterAnswer.other` is the other store; for `log`, it is the voter's last index. */
export type VoterRefusalReason =
  | 'log'
  | 'voted'
  | 'hears-leader'
  | 'vote-ban'
  | 'term'
  | 'epoch'
  | 'no-replica';

export interface VoterAnswer {
  readonly store: StoreId;
  /** When the voter decided on its answer. For a yes outside an election, this is the start of the quorum round instead. */
  readonly at: SimTime;
  /** Why the voter refused; null for a yes. */
  readonly refusal: VoterRefusalReason | null;
  /** A detail of the voter's refusal: a store, a log index or a term, depending on the reason; otherwise 0. */
  readonly other: number;
  /**
   * True once the peer that asked has received this voter's answer. Until then the answer waits for the voter's disk or is in flight, and
   * some refusals are never sent.
   */
  readonly isCounted: boolean;
}

/**
 * One quorum round among a Region's voters. An election is listed from its first request until a second after its end, unless the cluster
 * starts with it. Any other round is listed once it has lacked its majority for 100 ms.
 */
export interface QuorumRoundRow {
  readonly what: QuorumRoundKind;
  readonly region: RegionId;
  readonly asker: StoreId;
  /** The Raft term of the quorum round. For a pre-vote, the term that it would begin; for a `commit`, the term of the entry. */
  readonly term: number;
  /** For a quorum round of the kind `commit`, the index of the log entry being committed; otherwise 0. */
  readonly index: number;
  readonly since: SimTime;
  /** When the round ended and whether it was won; null while it is open. */
  readonly ended: { readonly at: SimTime; readonly isWon: boolean } | null;
  /** The stores that vote. A joint configuration has two lists, the old one first, and each needs its own majority. */
  readonly voters: readonly (readonly StoreId[])[];
  /** The voters' answers. A voter that is not listed has not answered. */
  readonly answers: readonly VoterAnswer[];
}
