import type { CardEvent, SentMessage } from './fork.ts';
import type { ProcessId, RegionId } from './ids.ts';
import type { SimTime } from './time.ts';
import type { EventOf } from './trace.ts';

/** The states that a history draws, each with the event that begins it. A lease has no record in the trace, so a probe notes it. */
export interface StateEvents {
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
  /** It has the event of the lock, and begins where that ends. */
  readonly 'lost-lock': EventOf<'txn.locked'>;
}

export type StateId = keyof StateEvents;

export interface BarOf<State extends StateId> {
  readonly state: State;
  readonly event: StateEvents[State];
  /** Empty for a fault that is no single process's. */
  readonly lane: ProcessId;
  readonly from: SimTime;
  /** Null if it lasts until the harm. */
  readonly to: SimTime | null;
  /** Of a scan or a subscription: its capture, or its changefeed where there are several. */
  readonly subscriber?: string;
}

/** One state of one process, for as long as it holds. */
export type Bar = { readonly [State in StateId]: BarOf<State> }[StateId];

export interface Flight extends SentMessage {
  /** Of a batch of Raft messages, the types of those for the harmed Regions. */
  readonly types: readonly string[];
}

/** Two bars, by index, that must not hold at once. */
export interface Overlap {
  readonly bars: readonly [number, number];
  readonly from: SimTime;
  readonly to: SimTime | null;
}

export type MarkEvent = CardEvent | EventOf<'client.failed'>;

/** What differs with the rule from its step on. Bars and cards are named by index. */
export type Difference =
  /** `Fork.instead` has it, or it is another answer to the harmed request. */
  | { readonly is: 'event'; readonly lane: ProcessId; readonly at: SimTime; readonly event: MarkEvent }
  | { readonly is: 'no-event'; readonly card: number }
  | { readonly is: 'no-answer'; readonly card: number }
  | { readonly is: 'end'; readonly bar: number; readonly at: SimTime }
  | { readonly is: 'no-bar'; readonly bar: number };

/** A race, along the time of a fork's cards. */
export interface History {
  readonly lanes: readonly ProcessId[];
  readonly bars: readonly Bar[];
  readonly flights: readonly Flight[];
  readonly overlaps: readonly Overlap[];
  readonly differences: readonly Difference[];
  /** The key that was harmed; '' without one. */
  readonly key: string;
}
