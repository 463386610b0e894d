import type { History } from './history.ts';
import type { ProcessId } from './ids.ts';
import type { SimTime } from './time.ts';
import type { EventOf } from './trace.ts';
import type { ViolationStatement } from './words/violations/index.ts';

/** A violation, as it happened. */
export interface Harm {
  readonly at: SimTime;
  readonly check: string;
  readonly says: ViolationStatement;
  /** A command, such as a disk that lies, has forfeited the guarantee. The run reports this as damage, and its trace has no record of it. */
  readonly isForfeited?: boolean;
}

/** The kinds of events that a card can show. Each has a plain sentence in every language. */
export type CardKind =
  | 'fault.began'
  | 'process.crashed'
  | 'process.paused'
  | 'process.resumed'
  | 'process.started'
  | 'pd.elected'
  | 'pd.stepped-down'
  | 'tso.granted'
  | 'tso.window-saved'
  | 'ts.flushed'
  | 'ts.flush-failed'
  | 'ts.led'
  | 'gc.collected'
  | 'raft.role-changed'
  | 'raft.applied'
  | 'raft.snapshot-sent'
  | 'raft.snapshot-applied'
  | 'quorum.answered'
  | 'region.split-proposed'
  | 'region.updated'
  | 'region.merge-prepared'
  | 'region.merge-committed'
  | 'region.merge-rolled-back'
  | 'region.destroyed'
  | 'region.store-not-match'
  | 'client.invoked'
  | 'client.acked'
  | 'client.unknown'
  | 'raw.locked'
  | 'raw.stamped'
  | 'raw.proposed'
  | 'raw.refused'
  | 'txn.begun'
  | 'txn.prewriting'
  | 'txn.read'
  | 'txn.read-for-update'
  | 'txn.prewrite-proposed'
  | 'txn.commit-proposed'
  | 'txn.rollback-proposed'
  | 'txn.rollback-record-proposed'
  | 'txn.locked'
  | 'txn.waits'
  | 'txn.deadlock'
  | 'txn.locks-lost'
  | 'txn.locks-moved'
  | 'txn.refused'
  | 'read.served'
  | 'safe-ts.advanced'
  | 'safe-ts.reset'
  | 'cdc.subscribed'
  | 'cdc.unsubscribed'
  | 'cdc.snapshot-taken'
  | 'cdc.sent'
  | 'cdc.sent-txn'
  | 'cdc.resolved'
  | 'cdc.error'
  | 'cdc.sink-memory'
  | 'owner.elected'
  | 'capture.gone'
  | 'capture.session-lost'
  | 'span.table-state'
  | 'puller.resolved'
  | 'puller.lock-resolved'
  | 'sink.wrote'
  | 'sink.flushed'
  | 'changefeed.checkpoint'
  | 'changefeed.persisted'
  | 'changefeed.state-changed'
  | 'ddl.done'
  | 'ddl.sent'
  | 'ddl.postponed'
  | 'ddl.queued'
  | 'ddl.applied'
  | 'sql.committed'
  | 'queue.appended'
  | 'queue.watermark'
  | 'storage.put'
  | 'syncpoint.written'
  | 'syncpoint.repeated'
  | 'redo.durable'
  | 'stream.defined'
  | 'stream.injected'
  | 'stream.arrived'
  | 'stream.took'
  | 'stream.committing'
  | 'stream.committed'
  | 'stream.truncated'
  | 'stream.restarting'
  | 'stream.opening';

export type CardEvent = EventOf<CardKind>;

export interface SentMessage {
  readonly kind: string;
  readonly from: ProcessId;
  readonly to: ProcessId;
  readonly sentAt: SimTime;
  readonly at: SimTime;
  /** What a slow batch of Raft messages holds. */
  readonly batch?: readonly (readonly [region: number, type: string])[];
}

/** One moment of one process. */
export interface Card {
  readonly at: SimTime;
  /** Empty for a fault that is no single process's. */
  readonly process: ProcessId;
  /** The rule's step may have none, since an omission leaves no record. Faults of one moment share a card. */
  readonly events: readonly CardEvent[];
  readonly isStep: boolean;
  /** When its faults ended, if that was before the harm. */
  readonly healedAt: SimTime | null;
  /** When its store applied the write that it proposes. */
  readonly appliedAt: SimTime | null;
  /** The messages that led to it, oldest first. */
  readonly messages: readonly SentMessage[];
}

/** Messages that lead from one card to a later one, both by index. */
export interface Arrow {
  readonly from: number;
  readonly to: number;
  readonly messages: readonly SentMessage[];
}

/** Why a run without a rule failed: one history, and its two endings. */
export interface Fork {
  /** In the order of the run. At most one is the rule's step, and none if no step was confirmed. */
  readonly cards: readonly Card[];
  readonly arrows: readonly Arrow[];
  /**
   * The commands that the harm needs, by their places in the document: `all` of them, and the `commands` that no card shows. Unless
   * `isProved`, the search has reached its bound, and they are only those that it has not ruled out.
   */
  readonly needs: {
    readonly all: readonly number[];
    readonly commands: readonly number[];
    readonly isProved: boolean;
  };
  /** Null unless the failure is a race. */
  readonly history: History | null;
  /** The violation that the cards lead to. The harm of the headline is the same, or a later one. */
  readonly origin: Harm;
  /** What happens with the rule from its step on. */
  readonly instead: readonly Card[];
  /** How the run ends with the rule from its step on, or without a step from its start. `spared`: other checks still fail. `later`: the same one does, but later. */
  readonly ending: 'clean' | 'spared' | 'later' | 'harmed';
}

/** What runs with each missing rule have shown. */
export interface RuleVerdict {
  /** The run's first violation, or else its first finding of damage; null if it has neither, or if the rule was given. */
  readonly first: Harm | null;
  /** The rule that prevents it; null if none of `tried` does. */
  readonly rule: string | null;
  /** The first violation of each check that fails with that rule, too. */
  readonly remaining: readonly Harm[];
  readonly tried: readonly string[];
  /** How many rules that are off lie beyond the search's bound. */
  readonly untried: number;
  /** If no rule prevents it alone, the rules that do so together. */
  readonly together?: readonly string[];
  /** If `first` is damage, the first finding of each check. The run's trace has no record of these. */
  readonly forfeited?: readonly Harm[];
}

/** In a run that differs a little, the same harm may come this much later. */
export const GRACE_US = 1_000_000;

/** A message that takes longer than this is part of the explanation. */
const SLOW_US = 100_000;

export const isSlow = ({ sentAt, at }: Pick<SentMessage, 'sentAt' | 'at'>): boolean => at - sentAt > SLOW_US;
