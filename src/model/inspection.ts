import type { Action } from './command.ts';
import type { StoreId } from './ids.ts';
import type { RefusalStatement } from './words/refusals.ts';
import type { Phrase, Statement } from './words/index.ts';

/** What can be selected: `region:3`, `store:2`, `peer:3@2`, `capture:capture-a`, `message:123`, `process:pd-1`, `changefeed:cf-1`. */
export type EntityRef = string;

/** Full detail of one thing, on selection. `Text` is `string` once it has been put into a language. */
export interface Inspection<Text = Phrase> {
  readonly ref: EntityRef;
  readonly title: Text;
  readonly subtitle: Text;
  readonly facts: readonly InspectionFact<Text>[];
  /** Raft logs of a Region's peers in aligned columns; null for other things. */
  readonly log: LogMatrix | null;
  /** Actions that make sense here; an impossible one carries the reason. */
  readonly actions: readonly OfferedAction[];
}

export interface InspectionFact<Text = Phrase> {
  readonly group: Text;
  readonly name: Text;
  readonly value: Text;
  /** The statement behind a translated value, if that is a reason or an operator. */
  readonly says?: Statement;
  /** Glossary term explaining `name`, '' when plain. */
  readonly term: string;
}

export interface LogMatrix {
  /** Index of the first column. */
  readonly first: number;
  readonly rows: readonly LogMatrixRow[];
}

export interface LogMatrixRow {
  readonly store: StoreId;
  readonly leader: boolean;
  /** Term per column, 0 where the peer has no entry (compacted or not yet there). */
  readonly terms: readonly number[];
  readonly commit: number;
  readonly applied: number;
  readonly persisted: number;
  /** As the leader sees this peer; null on the leader itself or with no leader. */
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
  /** English, for scripts. */
  readonly words: string;
  readonly action: Action;
  /** Why it cannot be done now; null when it can. */
  readonly impossible: RefusalStatement | null;
}
