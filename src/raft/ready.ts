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
 * Everything the core wants done, in one value. Without asynchronous storage writes the caller, in this order: makes
 * hardState, entries and snapshot durable, sends `messages`, applies `committedEntries`, calls `advance()`. With them
 * the caller only passes `messages` on: storage work is among them.
 */
export interface Ready {
  /** Present when leader or role changed. Never durable. */
  readonly softState: SoftState | null;
  /** Present when it changed. */
  readonly hardState: HardState | null;
  /** Reads that may be served once their index is applied. */
  readonly readStates: readonly ReadState[];
  /** To be appended to storage, overwriting what is there from the first index on. */
  readonly entries: readonly Entry[];
  /** To replace everything in storage, or null. */
  readonly snapshot: Snapshot | null;
  /** To be applied, in order. */
  readonly committedEntries: readonly Entry[];
  /** To be sent, in order. */
  readonly messages: readonly Message[];
  /** Whether hardState and entries must be durable before the messages leave (else: soon is enough). */
  readonly mustSync: boolean;
}

/**
 * What a synchronous node owes itself once its caller has done what a Ready asked for: the same confirmations that
 * storage threads would send, without making messages of them.
 */
export class Owed {
  /** Own promises: the vote for oneself, a leader's acknowledgement of its own entries. */
  promises: readonly Message[] = SHARED_EMPTY_LIST;
  /** Term, last index and its term of a write; index 0 for no entries. */
  term = 0;
  index = 0;
  logTerm = 0;
  snapshot: Snapshot | null = null;
  applied: readonly Entry[] = SHARED_EMPTY_LIST;

  /** Whether nothing is owed: no Ready waits for `advance()`. */
  isEmpty(): boolean {
    return (
      this.promises.length === 0 && this.index === 0 && this.snapshot === null && this.applied.length === 0
    );
  }

  /** A copy that shares messages and entries. */
  clone(): Owed {
    const copy = new Owed();
    copy.promises = sliceOrSharedEmpty(this.promises);
    copy.term = this.term;
    copy.index = this.index;
    copy.logTerm = this.logTerm;
    copy.snapshot = this.snapshot;
    copy.applied = this.applied;
    return copy;
  }
}

function promised(r: Raft): boolean {
  return r.term !== r.prevTerm || r.vote !== r.prevVote;
}

function hardStateChanged(r: Raft): boolean {
  return promised(r) || r.log.committed !== r.prevCommit;
}

function softStateChanged(r: Raft): boolean {
  return r.lead !== r.prevLead || r.role !== r.prevRole;
}

/** The hard state, which counts as handed out from now on. */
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

/** Whether {@link takeReady} would have anything to say. */
export function hasReady(r: Raft): boolean {
  return r.msgs !== null || hasWork(r);
}

/** Anything but messages that may leave at once. */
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

/** Heartbeats and their answers: all that an idle group has to say. */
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
 * Takes what is to be done out of `r` and marks it as handed out. `owed` takes what a synchronous node has to
 * confirm to itself later.
 */
export function takeReady(r: Raft, owed: Owed): Ready {
  const { log } = r;
  const { asyncStorageWrites } = r.settings;
  const entries = log.unstable.nextEntries();
  const committedEntries = log.nextCommitted(!asyncStorageWrites);
  const snapshot = log.unstable.nextSnapshot();
  const sync = entries.length > 0 || promised(r);
  const softState = softStateChanged(r) ? acceptSoftState(r) : null;
  const hardState = hardStateChanged(r) ? acceptHardState(r) : null;
  const { readStates, msgs } = r;
  const promises = r.msgsAfterAppend ?? SHARED_EMPTY_LIST;
  if (readStates !== null) r.readStates = null;
  if (msgs !== null) r.msgs = null;
  if (promises !== SHARED_EMPTY_LIST) r.msgsAfterAppend = null;
  const out: Ready = {
    softState,
    hardState,
    readStates: readStates ?? SHARED_EMPTY_LIST,
    entries,
    snapshot,
    committedEntries,
    messages: asyncStorageWrites
      ? withApplyWork(r, withAppendWork(r, msgs, promises, entries, hardState, snapshot), committedEntries)
      : withPromises(r, msgs, promises, snapshot, committedEntries, owed),
    mustSync: sync,
  };
  log.unstable.acceptInProgress();
  const lastCommitted = committedEntries.at(-1);
  if (lastCommitted !== undefined) {
    log.acceptApplying(lastCommitted.index, appliedSize(r, committedEntries), !asyncStorageWrites);
  }
  return out;
}

/** Synchronous: answers follow the other messages; what the node promised itself waits for `advance`. */
function withPromises(
  r: Raft,
  msgs: Message[] | null,
  promises: readonly Message[],
  snapshot: Snapshot | null,
  committed: readonly Entry[],
  owed: Owed,
): readonly Message[] {
  let out = msgs;
  for (let i = 0; i < promises.length; i++) {
    const m = promises[i] as Message;
    if (m.to === r.id) owed.promises = appendedTo(owed.promises, m);
    else out = appendedTo(out ?? SHARED_EMPTY_LIST, m);
  }
  if (r.log.unstable.entries.length > 0) {
    owed.index = r.log.lastIndex;
    owed.logTerm = r.log.lastTerm();
  }
  owed.term = r.term;
  owed.snapshot = snapshot;
  owed.applied = committed;
  return out ?? SHARED_EMPTY_LIST;
}

/** Asynchronous: what is to be written becomes a message that carries the promises. */
function withAppendWork(
  r: Raft,
  msgs: Message[] | null,
  promises: readonly Message[],
  entries: readonly Entry[],
  hardState: HardState | null,
  snapshot: Snapshot | null,
): readonly Message[] {
  const write = entries.length > 0 || hardState !== null || snapshot !== null || promises.length > 0;
  if (!write) return msgs ?? SHARED_EMPTY_LIST;
  const m: Draft = draft('MsgStorageAppend', r.id, APPEND_THREAD);
  m.entries = entries;
  if (hardState !== null) {
    m.term = hardState.term;
    m.vote = hardState.vote;
    m.commit = hardState.commit;
  }
  m.snapshot = snapshot;
  // The node's own acknowledgement comes before the one that drops the entries from memory.
  if (r.log.unstable.entries.length > 0 || snapshot !== null) {
    m.responses =
      promises.length === 0 ? [appendResponse(r, snapshot)] : [...promises, appendResponse(r, snapshot)];
  } else {
    m.responses = promises;
  }
  return appendedTo(msgs ?? SHARED_EMPTY_LIST, m);
}

/** Asynchronous: committed entries become a message to the apply thread. */
function withApplyWork(r: Raft, msgs: readonly Message[], committed: readonly Entry[]): readonly Message[] {
  if (committed.length === 0) return msgs;
  const m: Draft = draft('MsgStorageApply', r.id, APPLY_THREAD);
  m.entries = committed;
  m.responses = [applyResponse(r, committed)];
  return appendedTo(msgs, m);
}

/**
 * Confirms the whole log as of now, not only what this write adds. Together with the term it answers for, an old
 * confirmation can never be taken for entries that were overwritten in between and came back (the ABA problem).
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
