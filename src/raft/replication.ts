import { SHARED_EMPTY_LIST, appendedTo } from '../base/lists.ts';
import { entriesSize, makeEntry, payloadsSize } from './entry.ts';
import { hex, type Raft } from './core.ts';
import { describeProgress, type Progress } from './progress.ts';
import { delegateSnapshot } from './relay-snapshots.ts';
import { mergeByZone, updateRelay, onHeartbeatSent } from './relay.ts';
import type { Entry, Message, PeerId } from './types.ts';

/** Sends the next append, even an empty one: it carries the commit index and probes the follower's log. */
export function sendAppend(r: Raft, to: PeerId): void {
  maybeSendAppend(r, to, true);
}

/**
 * Sends the next append to `to`, or a snapshot if the entries it needs were compacted. Returns whether anything was sent. An
 * append without entries is sent only if `sendIfEmpty` is set.
 *
 * Flow control happens here. Waiting for each acknowledgement would limit a follower to one append per round trip, and never
 * waiting would let a slow follower fill the network's buffers. So one append carries at most `maxSizePerMsg` bytes, and the
 * unacknowledged appends must fit into a window (`maxInflightMsgs`, `maxInflightBytes`). A full window pauses only this follower.
 * Proposals go on, and it gets them in larger appends once acknowledgements make room.
 */
export function maybeSendAppend(r: Raft, to: PeerId, sendIfEmpty: boolean): boolean {
  const pr = r.trk.get(to) as Progress;
  if (pr.isPaused()) return false;
  if (pr.requestedSnapshot !== 0) return maybeSendSnapshot(r, to, pr);
  const log = r.log;
  const prevIndex = pr.next - 1;
  const prevTerm = log.termAt(prevIndex);
  if (prevTerm < 0) return maybeSendSnapshot(r, to, pr);
  let entries: readonly Entry[] = SHARED_EMPTY_LIST;
  if (pr.state !== 'replicate' || !pr.inflights.full()) {
    if (r.settings.asyncLogFetch && wantsFetch(r, to, pr)) return false;
    const entriesToSend = log.entriesFrom(pr.next, r.settings.maxSizePerMsg);
    if (entriesToSend === null) return maybeSendSnapshot(r, to, pr);
    entries = entriesToSend;
  }
  if (entries.length === 0 && !sendIfEmpty) return false;
  sendEntries(r, to, pr, prevTerm, entries);
  return true;
}

function sendEntries(r: Raft, to: PeerId, pr: Progress, prevTerm: number, entries: readonly Entry[]): void {
  if (!r.settings.batchAppend || !joinQueued(r, to, pr.next, entries))
    queueAppend(r, to, pr, prevTerm, entries);
  if (entries.length > 0) pr.sentEntries(entries.length, payloadsSize(entries));
  else pr.sentEntries(0, 0);
  pr.sentCommit = r.log.committed;
}

/**
 * Adds `entries`, which start at `next`, to an unsent append to `to` if they are contiguous (raft-rs `batch_append`). Returns true if it
 * did. Messages are shared with clones, so the append is replaced, not mutated.
 */
function joinQueued(r: Raft, to: PeerId, next: number, entries: readonly Entry[]): boolean {
  const { msgs } = r;
  if (msgs === null) return false;
  for (let i = msgs.length - 1; i >= 0; i--) {
    const queuedMessage = msgs[i] as Message;
    if (queuedMessage.type !== 'MsgApp' || queuedMessage.to !== to) continue;
    if (entries.length > 0 && queuedMessage.index + queuedMessage.entries.length + 1 !== next) return false;
    const m = r.draft('MsgApp', to);
    m.term = queuedMessage.term;
    m.index = queuedMessage.index;
    m.logTerm = queuedMessage.logTerm;
    m.entries = entries.length === 0 ? queuedMessage.entries : queuedMessage.entries.concat(entries);
    m.commit = r.log.committed;
    msgs[i] = m;
    return true;
  }
  return false;
}

function queueAppend(r: Raft, to: PeerId, pr: Progress, prevTerm: number, entries: readonly Entry[]): void {
  const m = r.draft('MsgApp', to);
  m.term = r.term;
  m.index = pr.next - 1;
  m.logTerm = prevTerm;
  m.entries = entries;
  m.commit = r.log.committed;
  r.sendNow(m);
}

/** If the follower's next entries are cold, requests a fetch, pauses the follower and returns true. */
function wantsFetch(r: Raft, to: PeerId, pr: Progress): boolean {
  if (pr.next >= r.log.unstable.offset || !r.log.storage.isCold(pr.next)) return false;
  pr.fetching = true;
  r.fetches = appendedTo(r.fetches, {
    to,
    low: pr.next,
    high: r.log.unstable.offset,
    maxBytes: r.settings.maxSizePerMsg,
  });
  return true;
}

/** Sends fetched cold entries if they still match the follower's progress, or else a new append (raft-rs). Null means the fetch failed. */
export function onEntriesFetched(r: Raft, to: PeerId, entries: readonly Entry[] | null): void {
  const pr = r.trk.get(to);
  if (r.role !== 'leader' || pr === undefined || !pr.fetching) return;
  pr.fetching = false;
  if (entries === null) return;
  const first = entries[0];
  const prevTerm = r.log.termAt(pr.next - 1);
  const last = entries.at(-1);
  const isNextToSend = first !== undefined && first.index === pr.next && prevTerm >= 0 && !pr.isPaused();
  if (isNextToSend && last !== undefined && r.log.termAt(last.index) === last.term)
    sendEntries(r, to, pr, prevTerm, entries);
  else sendAppend(r, to);
}

function maybeSendSnapshot(r: Raft, to: PeerId, pr: Progress): boolean {
  if (!pr.recentActive && r.settings.rules.snapshotIfActive) {
    r.sink?.('debug', `ignore sending snapshot to ${hex(to)} since it is not recently active`);
    return false;
  }
  if (delegateSnapshot(r, to, pr)) return true;
  const snapshot = r.log.unstable.snapshot ?? r.log.storage.snapshot(pr.requestedSnapshot);
  if (snapshot === null || snapshot.index === 0 || snapshot.index < pr.requestedSnapshot) {
    r.sink?.(
      'debug',
      `${hex(r.id)} failed to send snapshot to ${hex(to)} because snapshot is temporarily unavailable`,
    );
    return false;
  }
  r.sink?.(
    'debug',
    `${hex(r.id)} [firstindex: ${r.log.firstIndex}, commit: ${r.log.committed}] sent snapshot[index: ${snapshot.index}, ` +
      `term: ${snapshot.term}] to ${hex(to)} [${describeProgress(pr)}]`,
  );
  pr.becomeSnapshot(snapshot.index);
  if (pr.relay !== null) updateRelay(pr, { agent: 0 });
  r.sink?.(
    'debug',
    `${hex(r.id)} paused sending replication messages to ${hex(to)} [${describeProgress(pr)}]`,
  );
  const m = r.draft('MsgSnap', to);
  m.snapshot = snapshot;
  r.send(m);
  return true;
}

/** Sends an append to every other member, in order of id. */
export function broadcastAppend(r: Raft): void {
  const queuedCount = r.msgs === null ? 0 : r.msgs.length;
  for (const { id } of r.trk.progress) if (id !== r.id) maybeSendAppend(r, id, true);
  const { relay } = r.settings;
  if (relay !== null) mergeByZone(r, queuedCount, relay);
}

/**
 * Sends a heartbeat to every other member. Its commit index is capped at the follower's match index, because the follower's later entries
 * may be missing or conflicting.
 */
export function broadcastHeartbeat(r: Raft): void {
  const context = r.readOnly?.heartbeatContext() ?? '';
  for (const pr of r.trk.progress) {
    if (pr.id === r.id) continue;
    const m = r.draft('MsgHeartbeat', pr.id);
    m.term = r.term;
    m.commit = pr.match < r.log.committed ? pr.match : r.log.committed;
    m.context = context;
    r.sendNow(m);
    pr.sentCommit = m.commit;
    if (r.settings.relay !== null && context === '') onHeartbeatSent(pr);
  }
}

/**
 * Advances the commit index, and returns whether it moved. The candidate is the highest index that a majority of the voters has
 * made durable; in a joint configuration, a majority of each half. Every future leader needs a vote from that majority, and a peer
 * votes only for a log that is at least as up to date as its own.
 *
 * That protects the entry only if it is of the leader's own term. An older entry can be on a majority and still be overwritten, by a
 * peer that lacks it but wins an election because its last entry has a higher term (paper §5.4.2, figure 8). Older entries are
 * therefore committed only together with a later one of this term, which is why a new leader appends an empty entry at once.
 */
export function maybeCommit(r: Raft): boolean {
  const { rules, groupCommit } = r.settings;
  const index = r.trk.committed(rules.jointCommitBothHalves, groupCommit);
  const log = r.log;
  if (index <= log.committed) return false;
  const term = log.termAt(index);
  if (term < 0 || (term !== r.term && rules.commitOwnTerm)) return false;
  log.committed = index;
  return true;
}

/**
 * Sends the followers the new commit index, so that they can apply. With `skipBcastCommit` (raft-rs) the next append or heartbeat carries
 * it instead, which saves a round of messages. A pending membership change is always announced at once.
 */
export function broadcastCommit(r: Raft): void {
  if (!r.skipBcastCommit || r.pendingConfIndex > r.log.applied) broadcastAppend(r);
}

/**
 * Appends proposals to the leader's log, with their term and index. Like a follower's, the leader's own acknowledgement counts only once
 * the entries are durable. Returns false if they exceed the quota of uncommitted bytes.
 */
export function appendProposals(r: Raft, proposals: readonly Entry[]): boolean {
  if (!reserveUncommitted(r, proposals)) return false;
  const log = r.log;
  let index = log.lastIndex;
  for (let i = 0; i < proposals.length; i++) {
    const { type, data, conf } = proposals[i] as Entry;
    index++;
    log.unstable.push(makeEntry(r.term, index, type, data, conf));
  }
  const ack = r.draft('MsgAppResp', r.id);
  ack.term = r.term;
  ack.index = index;
  r.sendAfterPersist(ack);
  return true;
}

/**
 * Charges `proposals` to the quota of uncommitted bytes, or returns false if they do not fit. A proposal of any size is accepted while the
 * quota is unused, and empty ones always are (a new leader's entry, or leaving a joint configuration).
 */
function reserveUncommitted(r: Raft, proposals: readonly Entry[]): boolean {
  const bytes = payloadsSize(proposals);
  const sum = r.uncommittedSize + bytes;
  if (r.uncommittedSize > 0 && bytes > 0 && sum > r.settings.maxUncommittedSize) {
    r.sink?.(
      'warn',
      `${hex(r.id)} appending new entries to log would exceed uncommitted entry size limit; dropping proposal`,
    );
    return false;
  }
  r.uncommittedSize = sum;
  return true;
}

/** Releases the quota of applied entries. It stops at 0, because entries of earlier terms were never charged. */
export function releaseUncommitted(r: Raft, entries: readonly Entry[]): void {
  if (r.uncommittedSize === 0) return;
  r.uncommittedSize = Math.max(0, r.uncommittedSize - payloadsSize(entries));
}

/** Returns the encoded bytes that `entries` count towards the apply limit, or 0 if there is no limit. */
export function appliedSize(r: Raft, entries: readonly Entry[]): number {
  return r.settings.maxCommittedSizePerReady === Infinity ? 0 : entriesSize(entries);
}
