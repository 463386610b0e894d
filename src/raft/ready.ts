import { SHARED_EMPTY_LIST, appendedTo, sliceOrSharedEmpty } from '../base/lists.ts';
import type { Raft } from './core.ts';
import { draft, type Draft } from './message.ts';
import { appliedSize } from './replication.ts';
import {
  APPEND_THREAD,
  APPLY_THREAD,
  type Entry,
  type HardState,
  type Message,
  type ReadState,
  type Snapshot,
  type SoftState,
} from './types.ts';

/**
 * The work that the core needs from its caller. With synchronous storage, the caller does this in order: persists `hardState`, `entries`
 * and `snapshot`, sends `messages`, applies `committedEntries`, and calls `advance()`. With asynchronous storage writes, the caller only
 * sends `messages`, which include the storage work.
 */
export interface Ready {
  /** The leader and role if either has changed, or null. They are never persisted. */
  readonly softState: SoftState | null;
  /** The term, vote and commit index if any has changed, or null. */
  readonly hardState: HardState | null;
  /** Reads that may be served once their index is applied. */
  readonly readStates: readonly ReadState[];
  /** Entries to append to storage. They overwrite any entries at or after their first index. */
  readonly entries: readonly Entry[];
  /** A snapshot that replaces everything in storage, or null. */
  readonly snapshot: Snapshot | null;
  /** Committed entries to apply, in order. */
  readonly committedEntries: readonly Entry[];
  /** Messages to send, in order. */
  readonly messages: readonly Message[];
  /** True if `hardState` and `entries` must be durable before the messages are sent. Otherwise they may be flushed later. */
  readonly mustSync: boolean;
}

/**
 * The confirmations that `advance()` gives a peer with synchronous storage after a Ready is handled. With asynchronous writes, the storage
 * threads send the same confirmations as messages.
 */
export class PendingAdvance {
  /** Responses to the peer itself: a candidate's vote for itself, and a leader's acknowledgement of its own entries. */
  responses: readonly Message[] = SHARED_EMPTY_LIST;
  /** The peer's term when the Ready was taken. */
  term = 0;
  /** The index of the last entry that the Ready asked to persist, or 0 if it had no entries to persist. */
  index = 0;
  /** The term of the entry at `index`. */
  logTerm = 0;
  snapshot: Snapshot | null = null;
  applied: readonly Entry[] = SHARED_EMPTY_LIST;

  /** True if `advance()` has nothing to confirm. */
  isEmpty(): boolean {
    return (
      this.responses.length === 0 && this.index === 0 && this.snapshot === null && this.applied.length === 0
    );
  }

  /** Returns a copy that shares messages and entries. */
  clone(): PendingAdvance {
    const copy = new PendingAdvance();
    copy.responses = sliceOrSharedEmpty(this.responses);
    copy.term = this.term;
    copy.index = this.index;
    copy.logTerm = this.logTerm;
    copy.snapshot = this.snapshot;
    copy.applied = this.applied;
    return copy;
  }
}

function termOrVoteChanged(r: Raft): boolean {
  return r.term !== r.prevTerm || r.vote !== r.prevVote;
}

function hardStateChanged(r: Raft): boolean {
  return termOrVoteChanged(r) || r.log.committed !== r.prevCommit;
}

function softStateChanged(r: Raft): boolean {
  return r.lead !== r.prevLead || r.role !== r.prevRole;
}

/** Returns the hard state, and records it as the baseline for the next Ready. */
export function acceptHardState(r: Raft): HardState {
  r.prevTerm = r.term;
  r.prevVote = r.vote;
  r.prevCommit = r.log.committed;
  return r.hardState();
}

function acceptSoftState(r: Raft): SoftState {
  r.prevLead = r.lead;
  r.prevRole = r.role;
  return { lead: r.lead, role: r.role };
}

/** True if {@link takeReady} would return any work. */
export function hasReady(r: Raft): boolean {
  return r.msgs !== null || hasWork(r);
}

/** True if there is any work besides sending `r.msgs`, the messages that need not wait for the disk. */
export function hasWork(r: Raft): boolean {
  return (
    r.msgsAfterAppend !== null ||
    r.readStates !== null ||
    hardStateChanged(r) ||
    softStateChanged(r) ||
    r.log.unstable.hasNext() ||
    r.log.unstable.nextSnapshot() !== null ||
    (r.log.applying < r.log.committed && r.log.hasNextCommitted(!r.settings.asyncStorageWrites))
  );
}

/** Returns a Ready with messages only. This is the fast path for an idle group, which only exchanges heartbeats. */
export function takeMessages(r: Raft): Ready {
  const messages = r.msgs ?? SHARED_EMPTY_LIST;
  r.msgs = null;
  return {
    softState: null,
    hardState: null,
    readStates: SHARED_EMPTY_LIST,
    entries: SHARED_EMPTY_LIST,
    snapshot: null,
    committedEntries: SHARED_EMPTY_LIST,
    messages,
    mustSync: false,
  };
}

/**
 * Returns the pending work of `r`, and marks it as in progress. With synchronous storage, it also records what `advance()` must confirm.
 */
export function takeReady(r: Raft, pendingAdvance: PendingAdvance): Ready {
  const { log } = r;
  const { asyncStorageWrites } = r.settings;
  const entries = log.unstable.nextEntries();
  const committedEntries = log.nextCommitted(!asyncStorageWrites);
  const snapshot = log.unstable.nextSnapshot();
  const mustSync = entries.length > 0 || termOrVoteChanged(r);
  const softState = softStateChanged(r) ? acceptSoftState(r) : null;
  const hardState = hardStateChanged(r) ? acceptHardState(r) : null;
  const { readStates, msgs } = r;
  const responses = r.msgsAfterAppend ?? SHARED_EMPTY_LIST;
  if (readStates !== null) r.readStates = null;
  if (msgs !== null) r.msgs = null;
  if (responses !== SHARED_EMPTY_LIST) r.msgsAfterAppend = null;
  const ready: Ready = {
    softState,
    hardState,
    readStates: readStates ?? SHARED_EMPTY_LIST,
    entries,
    snapshot,
    committedEntries,
    messages: asyncStorageWrites
      ? withApplyWork(r, withAppendWork(r, msgs, responses, entries, hardState, snapshot), committedEntries)
      : withResponses(r, msgs, responses, snapshot, committedEntries, pendingAdvance),
    mustSync,
  };
  log.unstable.acceptInProgress();
  const lastCommitted = committedEntries.at(-1);
  if (lastCommitted !== undefined) {
    log.acceptApplying(lastCommitted.index, appliedSize(r, committedEntries), !asyncStorageWrites);
  }
  return ready;
}

/** Returns the messages of a synchronous Ready, with append and vote responses last. Responses to the peer itself wait for `advance()`. */
function withResponses(
  r: Raft,
  msgs: Message[] | null,
  responses: readonly Message[],
  snapshot: Snapshot | null,
  committed: readonly Entry[],
  pendingAdvance: PendingAdvance,
): readonly Message[] {
  let out = msgs;
  for (let i = 0; i < responses.length; i++) {
    const m = responses[i] as Message;
    if (m.to === r.id) pendingAdvance.responses = appendedTo(pendingAdvance.responses, m);
    else out = appendedTo(out ?? SHARED_EMPTY_LIST, m);
  }
  if (r.log.unstable.entries.length > 0) {
    pendingAdvance.index = r.log.lastIndex;
    pendingAdvance.logTerm = r.log.lastTerm();
  }
  pendingAdvance.term = r.term;
  pendingAdvance.snapshot = snapshot;
  pendingAdvance.applied = committed;
  return out ?? SHARED_EMPTY_LIST;
}

/** Adds a `MsgStorageAppend` for asynchronous storage. It carries the write, and the responses to send once the write is durable. */
function withAppendWork(
  r: Raft,
  msgs: Message[] | null,
  responses: readonly Message[],
  entries: readonly Entry[],
  hardState: HardState | null,
  snapshot: Snapshot | null,
): readonly Message[] {
  const needsStorageWrite =
    entries.length > 0 || hardState !== null || snapshot !== null || responses.length > 0;
  if (!needsStorageWrite) return msgs ?? SHARED_EMPTY_LIST;
  const m: Draft = draft('MsgStorageAppend', r.id, APPEND_THREAD);
  m.entries = entries;
  if (hardState !== null) {
    m.term = hardState.term;
    m.vote = hardState.vote;
    m.commit = hardState.commit;
  }
  m.snapshot = snapshot;
  // `MsgStorageAppendResp` drops the entries from memory, so it comes last, after the leader's acknowledgement of its own write.
  if (r.log.unstable.entries.length > 0 || snapshot !== null) {
    m.responses =
      responses.length === 0 ? [appendResponse(r, snapshot)] : [...responses, appendResponse(r, snapshot)];
  } else {
    m.responses = responses;
  }
  return appendedTo(msgs ?? SHARED_EMPTY_LIST, m);
}

/** Adds a `MsgStorageApply` that passes the committed entries to the apply thread. */
function withApplyWork(r: Raft, msgs: readonly Message[], committed: readonly Entry[]): readonly Message[] {
  if (committed.length === 0) return msgs;
  const m: Draft = draft('MsgStorageApply', r.id, APPLY_THREAD);
  m.entries = committed;
  m.responses = [applyResponse(r, committed)];
  return appendedTo(msgs, m);
}

/**
 * Builds the response to a storage write. It confirms the whole log as of now, not only this write's entries. It also carries the current
 * term, so that a stale response cannot confirm entries that were overwritten and then restored (the ABA problem).
 */
function appendResponse(r: Raft, snapshot: Snapshot | null): Message {
  const m = draft('MsgStorageAppendResp', APPEND_THREAD, r.id);
  m.term = r.term;
  if (r.log.unstable.entries.length > 0) {
    m.index = r.log.lastIndex;
    m.logTerm = r.log.lastTerm();
  }
  m.snapshot = snapshot;
  return m;
}

function applyResponse(r: Raft, committed: readonly Entry[]): Message {
  const m = draft('MsgStorageApplyResp', APPLY_THREAD, r.id);
  m.entries = committed;
  return m;
}
