import type { Action } from './command.ts';
import type { FlightFamily, ProcessHealth } from './frame.ts';
import type { ProcessId, RegionId } from './ids.ts';
import type { SimTime } from './time.ts';
import type { SpanState } from './trace.ts';

/** What a message carries. The page puts it into words. */
export interface MessageContent {
  /** A key of the page's labels, or else the message's kind. */
  readonly what: string;
  /** What it is about, such as the types of its entries or the name of an error. */
  readonly of: readonly string[];
  /** As the real system calls it, such as `MsgTimeoutNow`. */
  readonly name: string;
  readonly facts: readonly (readonly [name: MessageFact, value: string])[];
}

export type MessageFact = 'region' | 'term' | 'index' | 'commit' | 'ts' | 'key';

/** A command, and those steps of its sentence that have been found. */
export interface FlowSpec {
  readonly action: Action;
  readonly from: SimTime;
  /** `record` is the number of the trace record in which the step was found, if that is known. */
  readonly steps: readonly { readonly at: SimTime; readonly record?: number }[];
}

/** Something that a flow draws. If nothing was drawn for a while before it, `timer` is the kind of timer that ended that wait, or ''. */
export interface FlowEvent {
  readonly at: SimTime;
  readonly timer: string;
}

/** One message, which was sent `at` that moment. Of a Raft batch, it is the part for one Region. */
export interface FlowArrow extends FlowEvent {
  readonly seq: number;
  readonly from: ProcessId;
  readonly to: ProcessId;
  readonly dueAt: SimTime;
  readonly fate: 'arrives' | 'lost' | 'waits';
  readonly family: FlightFamily;
  readonly content: MessageContent;
  /** Above 1, it also stands for its repeats up to the next step. */
  readonly count: number;
}

/** What a process is to the flow's subject, until its next change. */
export interface FlowRole {
  readonly health: ProcessHealth;
  readonly leads: readonly RegionId[];
  readonly campaigns: readonly RegionId[];
  readonly isOwner: boolean;
  readonly spans: readonly SpanState[];
}

export interface FlowLane {
  /** A process, or `pd`, `etcd` or `downstream` for several that share the lane. */
  readonly id: string;
  readonly processes: readonly ProcessId[];
  /** The first role is from before the command. A shared lane has none. */
  readonly roles: readonly (FlowEvent & FlowRole)[];
}

/** The messages of one command, as a sequence diagram shows them. */
export interface Flow {
  readonly lanes: readonly FlowLane[];
  /** In the order in which they were sent. */
  readonly arrows: readonly FlowArrow[];
  /** One for each step of the spec. `process` is '' if the step happened in none. */
  readonly marks: readonly (FlowEvent & { readonly process: ProcessId })[];
  /** All messages that were sent from the command to its last step. */
  readonly sent: number;
}
