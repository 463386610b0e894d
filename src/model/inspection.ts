import type { Action } from './command.ts';
import type { StoreId } from './ids.ts';
import type { RefusalStatement } from './words/refusals.ts';
import type { TextOrStatement, Statement } from './words/index.ts';

/**
 * A reference to something selectable: `region:3`, `store:2`, `peer:3@2`, `capture:capture-a`, `message:123`, `process:pd-1`,
 * `changefeed:cf-1`.
 */
export type EntityRef = string;

/** The details that the inspector shows for the selection. `Text` is `string` once they have been translated. */
export interface Inspection<Text = TextOrStatement> {
  readonly ref: EntityRef;
  readonly title: Text;
  readonly subtitle: Text;
  readonly facts: readonly InspectionFact<Text>[];
  /** The Raft logs of a Region's peers in aligned columns; null for other selections. */
  readonly log: LogMatrix | null;
  /** The actions offered for the selection. An impossible one carries the reason. */
  readonly actions: readonly OfferedAction[];
}

export interface InspectionFact<Text = TextOrStatement> {
  readonly group: Text;
  readonly name: Text;
  readonly value: Text;
  /** The fact's value as an untranslated message, if it is a reason or a PD operator. */
  readonly says?: Statement;
  /** The glossary term that explains the name of this inspector fact; '' if it needs none. */
  readonly term: string;
}

export interface LogMatrix {
  /** The Raft log index of the first column. */
  readonly first: number;
  readonly rows: readonly LogMatrixRow[];
}

export interface LogMatrixRow {
  readonly store: StoreId;
  readonly leader: boolean;
  /** The term of the peer's log entry in each column; 0 where it has no entry (compacted or not yet there). */
  readonly terms: readonly number[];
  readonly commit: number;
  readonly applied: number;
  readonly persisted: number;
  /** The leader's view of this peer's progress; null for the leader itself, or if there is no leader. */
  readonly progress: FollowerProgress | null;
}

/** What a leader knows of one follower. */
export interface FollowerProgress {
  readonly match: number;
  readonly next: number;
  readonly state: 'probe' | 'replicate' | 'snapshot';
  /** The number of unacknowledged appends. */
  readonly inflight: number;
  /** The leader sends no appends until the follower responds. */
  readonly paused: boolean;
  /** The index of the snapshot in flight; 0 for none. */
  readonly pendingSnapshot: number;
  /** The follower has responded since the last quorum check. */
  readonly recentActive: boolean;
}

export interface OfferedAction {
  /** The action's description in English, for scripts. */
  readonly words: string;
  readonly action: Action;
  /** Why the action cannot be done now; null if it can. */
  readonly impossible: RefusalStatement | null;
}
