import type { ProcessId, RegionId, StoreId } from './ids.ts';
import type { SimTime } from './time.ts';

/** What the cluster waits for: timers that run out, and majorities that are being counted. A healthy cluster has neither in its frame. */

/** A shorter wait is part of a healthy run. */
export const LONG_WAIT_US = 100_000;

/**
 * `lease`: a leader may answer reads alone. `vote-ban`: a restarted store gives no vote. `session`: the etcd lease of a capture or of
 * PD's leader. `lock`: the TTL of a transaction's lock. `store-down`: PD waits for a silent store before it replaces its replicas.
 */
export type TimerKind = 'election' | 'lease' | 'vote-ban' | 'session' | 'lock' | 'store-down';

/** A timer that has missed a renewal, a ban while it lasts, or the TTL of a lock that somebody waits for. */
export interface TimerRow {
  readonly what: TimerKind;
  /** The process by whose clock it runs. A session has two rows: that of its holder, and that of etcd. A lock runs by PD's clock, and belongs to its leader's store. */
  readonly owner: ProcessId;
  /** The holder of a session, the key of a lock, or the silent store's process; otherwise ''. */
  readonly of: string;
  /** 0 for a session or a store. */
  readonly region: RegionId;
  readonly leftUs: number;
  /** The longest that a timer of this kind runs, so that its bars share a scale. */
  readonly fullUs: number;
}

/** `commit` counts disks, and `rollback` the replicas that ask to roll a merge back. */
export type RoundKind = 'pre-vote' | 'vote' | 'commit' | 'read' | 'check-leader' | 'rollback';

/** `voted` and `hears-leader` name another store in `Answer.other`. `log` has the last index of the voter there. */
export type Refusal = 'log' | 'voted' | 'hears-leader' | 'vote-ban' | 'term' | 'epoch' | 'no-replica';

export interface Answer {
  readonly store: StoreId;
  /** When the voter decided. For a yes outside an election: when the round began. */
  readonly at: SimTime;
  /** Null for a yes. */
  readonly refusal: Refusal | null;
  /** A store, an index or a term, by the refusal; otherwise 0. */
  readonly other: number;
  /** The asker has it. Until then it waits for the voter's disk or is on its way, and some refusals are never sent. */
  readonly isCounted: boolean;
}

/**
 * One count of a Region's voters. An election is listed from its first request until a second after its end, unless the cluster starts
 * with it. Any other round is listed once it has lacked its majority for 100 ms.
 */
export interface RoundRow {
  readonly what: RoundKind;
  readonly region: RegionId;
  readonly asker: StoreId;
  /** Of a pre-vote: the term that it would begin. Of a `commit`: that of its entry. */
  readonly term: number;
  /** The entry that a `commit` is about; otherwise 0. */
  readonly index: number;
  readonly since: SimTime;
  /** Null while it is open. */
  readonly ended: { readonly at: SimTime; readonly isWon: boolean } | null;
  /** Two lists in a joint configuration, the old one first: each needs its majority. */
  readonly voters: readonly (readonly StoreId[])[];
  /** A voter that is not listed has not answered. */
  readonly answers: readonly Answer[];
}
