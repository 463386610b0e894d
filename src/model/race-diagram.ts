import type { ExplanationEvent, SentMessage } from './fork.ts';
import type { ProcessId, RegionId } from './ids.ts';
import type { SimTime } from './time.ts';
import type { EventOf } from './trace.ts';

/**
 * The process states that a race diagram (`RaceDiagramData`) draws as bars, each with the event that begins it. A leader's lease has no trace
 * record, so it has an event type of its own here.
 */
export interface StartEventByRaceState {
  readonly leads: EventOf<'raft.role-changed'>;
  readonly asks: EventOf<'raft.role-changed'>;
  readonly uncommitted: EventOf<'raft.role-changed'>;
  readonly lease: { readonly kind: 'lease'; readonly region: RegionId };
  readonly 'leads-pd': EventOf<'pd.elected'>;
  readonly owner: EventOf<'owner.elected'>;
  readonly replicates: EventOf<'span.table-state'>;
  readonly session: EventOf<'capture.registered'>;
  readonly down: EventOf<'process.crashed'>;
  readonly frozen: EventOf<'process.paused'>;
  readonly fault: EventOf<'fault.began'>;
  readonly splitting: EventOf<'region.split-proposed'>;
  readonly merging: EventOf<'region.merge-prepared'>;
  readonly merged: EventOf<'region.merge-committed'>;
  readonly 'no-replica': EventOf<'region.destroyed'>;
  readonly snapshot: EventOf<'raft.snapshot-sent'>;
  readonly scans: EventOf<'cdc.subscribed'>;
  readonly subscription: EventOf<'cdc.initialized'>;
  readonly closed: EventOf<'cdc.error'>;
  readonly 'not-copied': EventOf<'raw.proposed' | 'txn.commit-proposed'>;
  readonly 'not-sent': EventOf<'raw.proposed' | 'txn.commit-proposed'>;
  readonly stamped: EventOf<'raw.stamped'>;
  readonly request: EventOf<'client.invoked'>;
  readonly lock: EventOf<'txn.prewrite-proposed' | 'txn.locked'>;
  /** A lost pessimistic lock. In the race diagram its bar begins where the held lock's bar ends, and refers to the same `txn.locked` event. */
  readonly 'lost-lock': EventOf<'txn.locked'>;
}

export type RaceStateId = keyof StartEventByRaceState;

export interface RaceDiagramBarOf<State extends RaceStateId> {
  readonly state: State;
  readonly event: StartEventByRaceState[State];
  /** The process in whose lane of the race diagram this state is drawn; empty for a fault that affects no single process. */
  readonly lane: ProcessId;
  readonly from: SimTime;
  /** When the process left this state; null if the state lasts until the violation. */
  readonly to: SimTime | null;
  /** For an incremental scan or a subscription in a race diagram: the subscribing capture, or the changefeed if there are several. */
  readonly subscriber?: string;
}

/** A bar in a race diagram: one state of one process, for as long as it lasts. */
export type RaceDiagramBar = { readonly [State in RaceStateId]: RaceDiagramBarOf<State> }[RaceStateId];

export interface RaceDiagramMessage extends SentMessage {
  /** For a Raft batch, the types of its messages for the Regions that the violation affects. */
  readonly types: readonly string[];
}

/** Two bars of a race diagram, by index, whose states overlap in time although they must not. */
export interface ForbiddenStateOverlap {
  readonly bars: readonly [number, number];
  readonly from: SimTime;
  readonly to: SimTime | null;
}

export type RaceDiagramEvent = ExplanationEvent | EventOf<'client.failed'>;

/** One way in which a race diagram changes if the disabled protocol rule is switched on. Bars and event cards are referred to by index. */
export type DifferenceWithRuleOn =
  /**
   * An event that happens only with the protocol rule on: either one from the explanation's `instead`, or a different answer to the
   * request that the violation is about.
   */
  | { readonly is: 'event'; readonly lane: ProcessId; readonly at: SimTime; readonly event: RaceDiagramEvent }
  | { readonly is: 'no-event'; readonly card: number }
  | { readonly is: 'no-answer'; readonly card: number }
  | { readonly is: 'end'; readonly bar: number; readonly at: SimTime }
  | { readonly is: 'no-bar'; readonly bar: number };

/** The diagram of a race: the states and messages of processes, over the period that the explanation of a violation covers. */
export interface RaceDiagramData {
  readonly lanes: readonly ProcessId[];
  readonly bars: readonly RaceDiagramBar[];
  readonly flights: readonly RaceDiagramMessage[];
  readonly overlaps: readonly ForbiddenStateOverlap[];
  readonly differences: readonly DifferenceWithRuleOn[];
  /** The key that the violation affects; '' if there is none. */
  readonly key: string;
}
