import type { Action } from './command.ts';
import type { MessageFamily, ProcessHealth } from './frame.ts';
import type { ProcessId, RegionId } from './ids.ts';
import type { SimTime } from './time.ts';
import type { SpanState } from './trace.ts';

/** The content of a simulated network message, as data. The page formats it as text. */
export interface MessageContent {
  /** The id of the label that the page shows for a network message, or else the message's kind. */
  readonly what: string;
  /** What the message is about, such as the types of its entries or the name of an error. */
  readonly of: readonly string[];
  /** The message's name in the real system, such as `MsgTimeoutNow`; '' if it has none. */
  readonly name: string;
  readonly facts: readonly (readonly [name: MessageFieldName, value: string])[];
}

export type MessageFieldName = 'region' | 'term' | 'index' | 'commit' | 'ts' | 'key';

/** A request for the sequence diagram of a command: its action, and the protocol steps that were found for it in the trace. */
export interface MessageFlowSpec {
  readonly action: Action;
  readonly from: SimTime;
  /** The steps of the command. `record` is the number of the trace record in which a step was found, if known. */
  readonly steps: readonly { readonly at: SimTime; readonly record?: number }[];
  /** Set to draw one write instead of a command: the number of its request. `action` then only names its key. */
  readonly request?: number;
  /** The write that was timed to run into the command, and when it ended, if it has. */
  readonly testWrite?: { readonly key: string; readonly endedAt: SimTime | null };
}

/** An event in a sequence diagram. If the event follows a pause that a timer ended, `timer` is that timer's kind; otherwise ''. */
export interface MessageFlowEvent {
  readonly at: SimTime;
  readonly timer: string;
}

/** One message of a sequence diagram, sent at `at`. For a Raft batch, only the part for one Region. */
export interface MessageFlowArrow extends MessageFlowEvent {
  readonly seq: number;
  readonly from: ProcessId;
  readonly to: ProcessId;
  readonly dueAt: SimTime;
  readonly outcome: 'arrives' | 'lost' | 'waits';
  readonly family: MessageFamily;
  readonly content: MessageContent;
  /** The number of messages that this arrow of a sequence diagram represents: its own and the repeats up to the command's next step. */
  readonly count: number;
}

/** A process's role for the Regions and spans that a sequence diagram is about, until the role next changes. */
export interface MessageFlowRole {
  readonly health: ProcessHealth;
  readonly leads: readonly RegionId[];
  readonly campaigns: readonly RegionId[];
  readonly isOwner: boolean;
  readonly spans: readonly SpanState[];
}

export interface MessageFlowLane {
  /** The id of a lane in a sequence diagram: a process, or `pd`, `etcd` or `downstream` for several that share the lane. */
  readonly id: string;
  readonly processes: readonly ProcessId[];
  /** The roles of a lane's process over time, starting with its role before the command. A lane that several processes share has none. */
  readonly roles: readonly (MessageFlowEvent & MessageFlowRole)[];
}

/** The messages of one command, as a sequence diagram shows them. */
export interface MessageFlow {
  readonly lanes: readonly MessageFlowLane[];
  /** The messages, in the order in which they were sent. */
  readonly arrows: readonly MessageFlowArrow[];
  /** One mark in the sequence diagram for each step of the command. `process` is '' if the step belongs to no process. */
  readonly marks: readonly (MessageFlowEvent & { readonly process: ProcessId })[];
  /** The total number of messages sent between the command and its last step. */
  readonly sent: number;
}
