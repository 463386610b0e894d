import { SHARED_EMPTY_LIST } from '../base/lists.ts';
import {
  APPEND_THREAD,
  APPLY_THREAD,
  NONE,
  type Entry,
  type Message,
  type MessageType,
  type PeerId,
  type Snapshot,
} from './types.ts';

/** A message still being filled in by the core. */
export type Draft = { -readonly [K in keyof Message]: Message[K] };

/** The context of a vote request during a leader transfer. Voters handle such a request even while the leader's lease is valid. */
export const CAMPAIGN_TRANSFER = 'CampaignTransfer';

/** Returns an empty message. All messages are created here, so that they share one hidden class. */
export function draft(type: MessageType, from: PeerId, to: PeerId): Draft {
  return {
    type,
    from,
    to,
    term: 0,
    logTerm: 0,
    index: 0,
    entries: SHARED_EMPTY_LIST,
    commit: 0,
    vote: NONE,
    snapshot: null,
    reject: false,
    rejectHint: 0,
    context: '',
    responses: SHARED_EMPTY_LIST,
    commitTerm: 0,
    priority: 0,
    requestSnapshot: 0,
  };
}

/** Builds a message from the fields that differ from the defaults. */
export function makeMessage(type: MessageType, from: PeerId, to: PeerId, fields?: Partial<Message>): Message {
  return fields === undefined
    ? draft(type, from, to)
    : Object.assign(draft(type, from, to), fields, { type, from, to });
}

/** Builds a proposal of `entries`. The leader sets their term and index. */
export function proposal(from: PeerId, entries: readonly Entry[]): Message {
  const m = draft('MsgProp', from, NONE);
  m.entries = entries;
  return m;
}

/** Builds a `MsgSnap` that sends `snapshot` to `to`. */
export function snapshotMessage(from: PeerId, to: PeerId, term: number, snapshot: Snapshot): Message {
  const m = draft('MsgSnap', from, to);
  m.term = term;
  m.snapshot = snapshot;
  return m;
}

/** Returns the index of an append's last entry. */
export function endOf(m: Message): number {
  return m.index + m.entries.length;
}

/** True if `id` is one of the node's own storage threads. */
export function isLocalThread(id: PeerId): boolean {
  return id === APPEND_THREAD || id === APPLY_THREAD;
}

/** True for message types that only the node itself or its storage threads may step. */
export function isLocalType(type: MessageType): boolean {
  switch (type) {
    case 'MsgHup':
    case 'MsgBeat':
    case 'MsgUnreachable':
    case 'MsgSnapStatus':
    case 'MsgCheckQuorum':
    case 'MsgStorageAppend':
    case 'MsgStorageAppendResp':
    case 'MsgStorageApply':
    case 'MsgStorageApplyResp':
      return true;
    default:
      return false;
  }
}

/** True for response types, which a peer accepts only from members. */
export function isResponseType(type: MessageType): boolean {
  switch (type) {
    case 'MsgAppResp':
    case 'MsgVoteResp':
    case 'MsgHeartbeatResp':
    case 'MsgUnreachable':
    case 'MsgReadIndexResp':
    case 'MsgPreVoteResp':
    case 'MsgBroadcastResp':
    case 'MsgStorageAppendResp':
    case 'MsgStorageApplyResp':
      return true;
    default:
      return false;
  }
}
