import type { RaceDiagramData } from './race-diagram.ts';
import type { ProcessId, RegionId } from './ids.ts';
import type { SimTime } from './time.ts';
import type { EventOf } from './trace.ts';
import type { ViolationStatement } from './words/violations/index.ts';

/** A violation of a check, with the time at which it happened. */
export interface TimedViolation {
  readonly at: SimTime;
  readonly check: string;
  readonly says: ViolationStatement;
}

/**
 * The kinds of trace events that the explanation of a violation ("Why it broke") can show on a card. Each has a plain sentence in every
 * language.
 */
export type ExplanationEventKind =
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

export type ExplanationEvent = EventOf<ExplanationEventKind>;

export interface SentMessage {
  readonly kind: string;
  readonly from: ProcessId;
  readonly to: ProcessId;
  readonly sentAt: SimTime;
  readonly at: SimTime;
  /** The Region and type of each message in a slow Raft batch. */
  readonly batch?: readonly (readonly [region: RegionId, type: string])[];
}

/** One card in the explanation of a violation ("Why it broke"): the events of one process at one moment. */
export interface ExplanationCard {
  readonly at: SimTime;
  /** The process in which this card's events happened, in a violation's explanation; empty for a fault that affects no single process. */
  readonly process: ProcessId;
  /**
   * The trace events on this card of a violation's explanation. The card for the step at which the disabled rule mattered may have none,
   * since an omission leaves no record. Simultaneous faults share a card.
   */
  readonly events: readonly ExplanationEvent[];
  readonly isStep: boolean;
  /** When the faults on this card of a violation's explanation were healed; null unless that was before the violation. */
  readonly healedAt: SimTime | null;
  /** When the store applied the write, if this card of a violation's explanation shows a write's proposal. */
  readonly appliedAt: SimTime | null;
  /** The messages that led to this card's events in a violation's explanation, oldest first. */
  readonly messages: readonly SentMessage[];
}

/**
 * An arrow in the explanation of a violation: the messages that lead from one event card to a later one. `from` and `to` are indexes of
 * cards.
 */
export interface ExplanationArrow {
  readonly from: number;
  readonly to: number;
  readonly messages: readonly SentMessage[];
}

/** Explains why a run failed with a protocol rule off: the events that led to the violation, and how the run would have ended with the rule. */
export interface ForkExplanation {
  /**
   * The event cards that explain the violation, in time order. At most one is the step at which the disabled rule mattered, and none is if
   * no such step was confirmed.
   */
  readonly cards: readonly ExplanationCard[];
  readonly arrows: readonly ExplanationArrow[];
  /**
   * The commands needed to cause the violation, as indexes in the scenario. `all` has every one, and `commands` those that the
   * explanation's cards do not show. If `isProved` is false, the search hit its limit, and these are only the commands that it has not
   * ruled out.
   */
  readonly needs: {
    readonly all: readonly number[];
    readonly commands: readonly number[];
    readonly isProved: boolean;
  };
  /** The diagram of the operations that raced; null unless the violation comes from a race. */
  readonly history: RaceDiagramData | null;
  /** The violation that the explanation's events lead to. The violation named in the page's headline is the same or a later one. */
  readonly origin: TimedViolation;
  /** The events that happen instead if the disabled rule is switched on at the step where it mattered. */
  readonly instead: readonly ExplanationCard[];
  /**
   * How the run ends if the disabled rule is switched on at the step where it mattered, or from the start if there is no such step.
   * `spared`: only other checks still fail. `later`: the same check fails, but later.
   */
  readonly ending: 'clean' | 'spared' | 'later' | 'harmed';
}

/** Which disabled rule would have prevented a violation, as found by rerunning with each rule switched on. */
export interface PreventingRuleResult {
  /** The run's first violation. Null if there is none, or if the caller named the rule. */
  readonly first: TimedViolation | null;
  /** The disabled rule that, switched on, prevents the run's `first` violation; null if none of the `tried` rules does. */
  readonly rule: string | null;
  /** The first violation of each check that still fails with `rule` switched on. */
  readonly remaining: readonly TimedViolation[];
  readonly tried: readonly string[];
  /** The number of disabled rules that were not tried, because the search hit its limit. */
  readonly untried: number;
  /** The disabled protocol rules that prevent the violation when switched on together, if no single rule does. */
  readonly together?: readonly string[];
}

/** How much later the same violation may occur in a slightly different run. */
export const VIOLATION_GRACE_US = 1_000_000;

/** A message that takes longer than this counts as slow, and becomes part of the explanation of a violation. */
const SLOW_MESSAGE_US = 100_000;

export const isSlowMessage = ({ sentAt, at }: Pick<SentMessage, 'sentAt' | 'at'>): boolean =>
  at - sentAt > SLOW_MESSAGE_US;
