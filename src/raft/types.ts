/**
 * The types of the consensus core, as immutable plain data. Indexes and terms are integers, which no run can overflow. `Infinity` means no
 * limit.
 */

/** The id of a peer in a Raft group: 1, 2, 3 … The storage threads have negative ids. */
export type PeerId = number;

/** The id that means no peer, as in no leader or no vote. */
export const NONE: PeerId = 0;
/** The pseudo id of the local thread that persists writes (asynchronous storage writes). */
export const APPEND_THREAD: PeerId = -1;
/** The pseudo id of the local thread that applies committed entries (asynchronous storage writes). */
export const APPLY_THREAD: PeerId = -2;

/** A peer's role in its current term. */
export type Role = 'follower' | 'pre-candidate' | 'candidate' | 'leader';

/** The data of an entry. The core reads only its size. */
export interface Payload {
  /** Size in bytes, for quotas and limits. */
  readonly bytes: number;
  /** The data as text. Only the script runner and tests set it. */
  readonly text?: string;
}

/** The type of a change to one peer. `update-node` does not change the membership. */
export type ConfChangeType = 'add-node' | 'remove-node' | 'update-node' | 'add-learner-node';

/** One peer added, removed or demoted. */
export interface ConfChangeSingle {
  /** The type of the change. */
  readonly type: ConfChangeType;
  /** The peer's id. With 0, the change does nothing. */
  readonly nodeId: PeerId;
}

/** A V1 membership change, which affects exactly one peer. */
interface ConfChange extends ConfChangeSingle {
  /** The version of the format. */
  readonly v: 1;
  /** The application's data, applied together with the change. */
  readonly context: Payload | null;
}

/** How a V2 change passes through the joint configuration. */
export type ConfChangeTransition = 'auto' | 'joint-implicit' | 'joint-explicit';

/** A V2 membership change, for any number of peers. One with no changes and the transition `auto` leaves the joint configuration. */
interface ConfChangeV2 {
  /** The version of the format. */
  readonly v: 2;
  /** How the change passes through the joint configuration. */
  readonly transition: ConfChangeTransition;
  /** The single changes, which are applied in order. */
  readonly changes: readonly ConfChangeSingle[];
  /** The application's data, applied together with the change. */
  readonly context: Payload | null;
}

/** A V1 or V2 membership change. */
export type AnyConfChange = ConfChange | ConfChangeV2;

/** The type of a log entry: normal data, or a membership change. */
export type EntryType = 'normal' | 'conf-change' | 'conf-change-v2';

/** A log entry. Never mutated, so logs, messages and clones share it. */
export interface Entry {
  /** The term of the leader that appended the entry. */
  readonly term: number;
  /** The entry's position in the log, starting at 1. */
  readonly index: number;
  /** The entry's type: normal data, or a membership change. */
  readonly type: EntryType;
  /** The proposal; null for the empty entry of a new leader and for membership changes. */
  readonly data: Payload | null;
  /** The membership change of a `conf-change` or `conf-change-v2` entry, else null. */
  readonly conf: AnyConfChange | null;
}

/** Membership as snapshots record it. */
export interface ConfState {
  /** The voters. In a joint configuration, the incoming half. */
  readonly voters: readonly PeerId[];
  /** The members that receive entries but do not vote. */
  readonly learners: readonly PeerId[];
  /** The outgoing half; empty unless joint. */
  readonly votersOutgoing: readonly PeerId[];
  /** Outgoing voters that become learners when the joint configuration is left. */
  readonly learnersNext: readonly PeerId[];
  /** True if the leader leaves the joint configuration automatically. */
  readonly autoLeave: boolean;
}

/** The state machine as of `index`, with the membership of that moment. */
export interface Snapshot {
  /** The index of the last entry that the snapshot covers. */
  readonly index: number;
  /** The term of the entry at `index`. */
  readonly term: number;
  /** The membership as of `index`. */
  readonly confState: ConfState;
  /** The state machine's contents; null where there are none. */
  readonly data: Payload | null;
}

/** The state that is persisted besides the log (paper figure 2). The commit index is included only to save work after a restart. */
export interface HardState {
  /** Latest term this peer has seen. */
  readonly term: number;
  /** The candidate that this peer voted for in `term`, or 0. */
  readonly vote: PeerId;
  /** The highest index that this peer knows to be committed. */
  readonly commit: number;
}

/** The state that is reported to the application but never persisted. */
export interface SoftState {
  /** The leader that this peer knows of, or 0. */
  readonly lead: PeerId;
  /** This peer's role. */
  readonly role: Role;
}

/** A linearizable read may be served once the state machine has applied `index`. */
export interface ReadState {
  /** The index that must be applied before the read is served. */
  readonly index: number;
  /** The `ctx` given to `readIndex`. */
  readonly context: string;
}

/** The 24 message types of etcd-io/raft in their numeric order, and two for follower replication (`relay.ts`). */
export type MessageType =
  | 'MsgHup'
  | 'MsgBeat'
  | 'MsgProp'
  | 'MsgApp'
  | 'MsgAppResp'
  | 'MsgVote'
  | 'MsgVoteResp'
  | 'MsgSnap'
  | 'MsgHeartbeat'
  | 'MsgHeartbeatResp'
  | 'MsgUnreachable'
  | 'MsgSnapStatus'
  | 'MsgCheckQuorum'
  | 'MsgTransferLeader'
  | 'MsgTimeoutNow'
  | 'MsgReadIndex'
  | 'MsgReadIndexResp'
  | 'MsgPreVote'
  | 'MsgPreVoteResp'
  | 'MsgStorageAppend'
  | 'MsgStorageAppendResp'
  | 'MsgStorageApply'
  | 'MsgStorageApplyResp'
  | 'MsgForgetLeader'
  | 'MsgBroadcast'
  | 'MsgBroadcastResp';

/**
 * A message between peers, or between a peer and its storage threads. All types have the same shape, and an unused field is 0, empty, false
 * or null. A message is never mutated after the core has returned it.
 */
export interface Message {
  /** The message type, which determines what the other fields mean. */
  readonly type: MessageType;
  /** The sender's id. On MsgTransferLeader, the id of the transfer's target. */
  readonly from: PeerId;
  /** The receiver. */
  readonly to: PeerId;
  /** The sender's term, or 0 for local messages. */
  readonly term: number;
  /** The term of the entry at `index`, in types that refer to an entry. */
  readonly logTerm: number;
  /** A log index that depends on the type: the one before `entries`, the last acknowledged, a candidate's last, and so on. */
  readonly index: number;
  /** The entries to propose, replicate, persist or apply. */
  readonly entries: readonly Entry[];
  /** The sender's commit index; a heartbeat's is capped at what the receiver is known to hold. */
  readonly commit: number;
  /** On MsgStorageAppend, the vote to persist. On a MsgBroadcast in `pull` mode, the peer that has the entries. */
  readonly vote: PeerId;
  /** The snapshot of a MsgSnap, or of a storage message that writes or confirms one. Otherwise null. */
  readonly snapshot: Snapshot | null;
  /** True if this response rejects the request. */
  readonly reject: boolean;
  /** On a rejected append, the index at which the follower suggests the next probe. */
  readonly rejectHint: number;
  /**
   * On a vote request, the marker of a leader transfer. On a heartbeat or its response, the number of the newest read to confirm. On a read
   * index request or its response, the `ctx` given to `readIndex`.
   */
  readonly context: string;
  /**
   * On MsgStorageAppend and MsgStorageApply, the messages to send when the work is done. On MsgBroadcast, appends without entries or a
   * MsgSnap without its snapshot, for the receiving follower to fill in and forward. On MsgBroadcastResp, those that it could not fill in.
   */
  readonly responses: readonly Message[];
  /** On vote messages that carry the commit index, the term of the entry at `commit` (raft-rs). */
  readonly commitTerm: number;
  /** The candidate's election priority on votes (raft-rs). */
  readonly priority: number;
  /** On a rejected append, the minimum index of the snapshot that the follower requests, or 0 (raft-rs). */
  readonly requestSnapshot: number;
}

/**
 * The result of stepping a message. `dropped-*` means a rejected proposal, which the caller reports to its client. `peer-not-found` and
 * `local-message` mean a message that the core does not accept from the network.
 */
export type StepResult = ProposeResult | 'peer-not-found' | 'local-message';

/** The result of a proposal: `ok` if it was accepted, which does not mean committed, or else why it was dropped. */
export type ProposeResult =
  | 'ok'
  | 'dropped-no-leader'
  | 'dropped-not-forwarded'
  | 'dropped-not-member'
  | 'dropped-transferring'
  | 'dropped-quota';

/** The result of a snapshot request: `ok`, or one of the reasons for which raft-rs drops it. */
export type SnapshotRequestResult =
  | 'ok'
  | 'dropped-leader'
  | 'dropped-no-leader'
  | 'dropped-pending'
  | 'dropped-old-term';

/** Severity of a log line. */
export type LogLevel = 'debug' | 'info' | 'warn' | 'error' | 'fatal';

/** A function that receives log lines. Without a sink, no line is formatted. */
export type LogSink = (level: LogLevel, text: string) => void;

/** The empty membership of an uninitialized peer. */
export const EMPTY_CONF_STATE: ConfState = Object.freeze({
  voters: Object.freeze([]),
  learners: Object.freeze([]),
  votersOutgoing: Object.freeze([]),
  learnersNext: Object.freeze([]),
  autoLeave: false,
});
