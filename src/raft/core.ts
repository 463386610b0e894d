import { assert, AssertionError } from '../base/assert.ts';
import { SHARED_EMPTY_LIST, appendedTo, sliceOrSharedEmpty } from '../base/lists.ts';
import type { Rng } from '../base/rng.ts';
import type { Settings } from './config.ts';
import { RaftLog } from './log.ts';
import { draft, type Draft } from './message.ts';
import { Progress } from './progress.ts';
import type { ReadOnly } from './read-only.ts';
import type { MemoryStorage } from './storage.ts';
import { Tracker } from './tracker.ts';
import {
  NONE,
  type HardState,
  type LogSink,
  type Message,
  type MessageType,
  type PeerId,
  type ReadState,
  type Role,
} from './types.ts';

/** A request to read cold entries from disk for a follower (raft-rs async log fetch). */
export interface LogFetch {
  /** The follower that waits for the entries. */
  readonly to: PeerId;
  /** Index of the first entry. */
  readonly low: number;
  /** The index after the last entry. */
  readonly high: number;
  /** The limit on encoded bytes. One entry is always read. */
  readonly maxBytes: number;
  /** Set if a follower fetches the entries to forward them for the leader: the append that will carry them. Absent on the leader. */
  readonly relay?: Message;
}

/**
 * The state of one peer, and its basic operations. Messages and ticks are handled in step.ts, tick.ts and the files they import. The state
 * is plain data, with no closures, clock or global randomness. The roles and their transitions (paper, figure 4):
 *
 *                 times out             quorum would vote          quorum voted
 *     follower ───────────────► pre-candidate ─────────► candidate ────────────► leader
 *        ▲  ▲                        │  (skipped without     │                     │
 *        │  └────────────────────────┘   preVote)            │                     │
 *        └───────────────────────────────────────────────────┴─────────────────────┘
 *            a leader of this term, a higher term, lost the vote, quorum not active
 */
export class Raft {
  readonly id: PeerId;
  readonly settings: Settings;
  readonly log: RaftLog;
  readonly sink: LogSink | null;
  trk: Tracker;

  role: Role = 'follower';
  term = 0;
  vote: PeerId = NONE;
  lead: PeerId = NONE;
  /** The `prev` fields hold the hard and soft state of the last Ready, to detect changes since then. */
  prevTerm = 0;
  prevVote: PeerId = NONE;
  prevCommit = 0;
  prevLead: PeerId = NONE;
  prevRole: Role = 'follower';
  /** Confirmed reads for the next Ready. Like `msgs` and `msgsAfterAppend`, it is null when empty, which is usual on an idle peer. */
  readStates: ReadState[] | null = null;
  /** Messages that may be sent at once. */
  msgs: Message[] | null = null;
  /** Append and vote responses, which are sent only after all earlier writes are durable. */
  msgsAfterAppend: Message[] | null = null;
  /** On a follower, ticks since the leader's last message. On a leader, ticks since the last quorum check. */
  electionElapsed = 0;
  /** Ticks since the last heartbeat was sent. */
  heartbeatElapsed = 0;
  /** This term's election timeout in ticks. */
  randomizedElectionTimeout = 0;
  /** The target of the leader transfer in progress, or `NONE`. */
  leadTransferee: PeerId = NONE;
  /** An upper bound on the log index of the newest membership change. No further change may be proposed until this index is applied. */
  pendingConfIndex = 0;
  /** Payload bytes proposed in this term and not yet applied. */
  uncommittedSize = 0;
  priority = 0;
  /** True if a new commit index is sent only with the next append or heartbeat (raft-rs). */
  skipBcastCommit: boolean;
  /** The minimum index of the snapshot that this follower has requested, or 0 (raft-rs `request_snapshot`). */
  requestedSnapshot = 0;

  /** Reads that wait for a quorum to confirm the leader. Null until the term's first such read. */
  readOnly: ReadOnly | null = null;
  /** Reads that wait for the first commit of the term. */
  pendingReads: readonly Message[] = SHARED_EMPTY_LIST;
  /** Fetches of cold entries that the application has yet to start. */
  fetches: readonly LogFetch[] = SHARED_EMPTY_LIST;
  /**
   * The leader's requests that this follower send a snapshot to another peer. They wait here until a snapshot is available
   * (`relay-snapshots.ts`).
   */
  snapshotRequests: readonly Message[] = SHARED_EMPTY_LIST;
  rng: Rng;

  constructor(id: PeerId, settings: Settings, rng: Rng, storage: MemoryStorage, sink: LogSink | null) {
    this.log = new RaftLog(storage, settings.maxCommittedSizePerReady, settings.maxApplyUnpersisted, sink);
    this.sink = sink;
    this.id = id;
    this.settings = settings;
    this.rng = rng;
    this.trk = new Tracker(settings);
    this.priority = settings.initial.priority;
    this.skipBcastCommit = settings.initial.skipBcastCommit;
  }

  /**
   * Sends a message with the current term, except that proposals and read requests carry none. Append and vote responses, including
   * rejections, wait for the disk.
   */
  send(m: Draft): void {
    const type = m.type;
    if (type !== 'MsgProp' && type !== 'MsgReadIndex') m.term = this.term;
    this.post(m);
  }

  /** Sends a message whose term is already set. Append and vote responses wait for the disk. */
  post(m: Message): void {
    switch (m.type) {
      case 'MsgAppResp':
        if (!this.settings.rules.ackAfterPersist && m.to !== this.id) this.sendNow(m);
        else this.sendAfterPersist(m);
        return;
      case 'MsgVoteResp':
      case 'MsgPreVoteResp':
        if (!this.settings.rules.voteAfterPersist && m.to !== this.id) this.sendNow(m);
        else this.sendAfterPersist(m);
        return;
      default:
        if (m.to === this.id) throw new AssertionError(`${m.type} to oneself`);
        this.sendNow(m);
    }
  }

  /** Queues a message, unchanged, to be sent at once. */
  sendNow(m: Message): void {
    this.msgs = appendedTo(this.msgs ?? SHARED_EMPTY_LIST, m);
  }

  /** Queues a message, unchanged, to be sent after all earlier writes are durable. */
  sendAfterPersist(m: Message): void {
    this.msgsAfterAppend = appendedTo(this.msgsAfterAppend ?? SHARED_EMPTY_LIST, m);
  }

  /** Reports that the application may serve the read `context` once it has applied `index`. */
  confirmRead(index: number, context: string): void {
    this.readStates = appendedTo(this.readStates ?? SHARED_EMPTY_LIST, { index, context });
  }

  /** Returns an empty message from this peer to `to`. */
  draft(type: MessageType, to: PeerId): Draft {
    return draft(type, this.id, to);
  }

  /**
   * Enters `term` for a new role: resets the leader, timers, votes and progress. The peer's own vote is cleared only if the term changes.
   */
  reset(term: number): void {
    if (this.term !== term) {
      this.term = term;
      this.vote = NONE;
    }
    this.lead = NONE;
    this.electionElapsed = 0;
    this.heartbeatElapsed = 0;
    this.drawElectionTimeout();
    this.leadTransferee = NONE;
    this.trk.votes = null;
    const last = this.log.lastIndex;
    this.trk.progress = this.trk.progress.map((old) => {
      const pr = new Progress(old.id, last + 1, this.settings);
      pr.isLearner = old.isLearner;
      pr.zone = old.zone;
      if (old.id === this.id) pr.match = last;
      return pr;
    });
    this.pendingConfIndex = 0;
    this.uncommittedSize = 0;
    this.requestedSnapshot = 0;
    this.readOnly = null;
    this.fetches = SHARED_EMPTY_LIST;
  }

  /** Draws a new election timeout, uniformly from `[minElectionTick, maxElectionTick)`. */
  drawElectionTimeout(): void {
    const { minElectionTick, maxElectionTick } = this.settings;
    this.randomizedElectionTimeout = minElectionTick + this.rng.below(maxElectionTick - minElectionTick);
  }

  /** Becomes a follower of `lead` (0 if unknown) in `term`. Writes a log line even if nothing changes. */
  becomeFollower(term: number, lead: PeerId): void {
    // A snapshot request survives the reset, so that a new leader receives it too.
    const { requestedSnapshot } = this;
    this.reset(term);
    this.requestedSnapshot = requestedSnapshot;
    this.trk.survivors = null;
    this.lead = lead;
    this.role = 'follower';
    // As leader, this peer may have changed how many unpersisted entries it may apply. Restore the configured limit before the next Ready
    // takes committed entries.
    this.log.maxUnpersisted = this.settings.maxApplyUnpersisted;
    this.sink?.('info', `${hex(this.id)} became follower at term ${this.term}`);
  }

  /** Enters the next term and votes for this peer. Asserts that the peer is not the leader (paper §5.2). */
  becomeCandidate(): void {
    assert(this.role !== 'leader', 'a leader does not campaign');
    this.reset(this.term + 1);
    this.vote = this.id;
    this.role = 'candidate';
    this.sink?.('info', `${hex(this.id)} became candidate at term ${this.term}`);
  }

  /** Starts a pre-vote. Term, vote and timers are unchanged, so the group is not disrupted (thesis §9.6). */
  becomePreCandidate(): void {
    assert(this.role !== 'leader', 'a leader does not campaign');
    this.trk.votes = null;
    this.lead = NONE;
    this.role = 'pre-candidate';
    this.sink?.('info', `${hex(this.id)} became pre-candidate at term ${this.term}`);
  }

  /** Returns the current term, vote and commit index, which must be persisted. */
  hardState(): HardState {
    return { term: this.term, vote: this.vote, commit: this.log.committed };
  }

  /** Returns a member's replication progress, or undefined if `id` is not a member. */
  progressOf(id: PeerId): Progress | undefined {
    return this.trk.get(id);
  }

  /** True if this peer may become leader: it is a voter, and has no snapshot that waits to be written. */
  promotable(): boolean {
    const pr = this.trk.get(this.id);
    return pr !== undefined && !pr.isLearner && !this.log.hasPendingSnapshot();
  }

  /** True if an entry of the current term is committed. Only then is a leader's commit index known to be up to date. */
  committedInTerm(): boolean {
    return this.log.termOrZero(this.log.committed) === this.term;
  }

  /** Copies the state of `from` into this peer. The two share only immutable records. */
  copyFrom(from: this): this {
    this.rng = from.rng.clone();
    this.trk = from.trk.clone();
    this.role = from.role;
    this.term = from.term;
    this.vote = from.vote;
    this.lead = from.lead;
    this.prevTerm = from.prevTerm;
    this.prevVote = from.prevVote;
    this.prevCommit = from.prevCommit;
    this.prevLead = from.prevLead;
    this.prevRole = from.prevRole;
    this.electionElapsed = from.electionElapsed;
    this.heartbeatElapsed = from.heartbeatElapsed;
    this.randomizedElectionTimeout = from.randomizedElectionTimeout;
    this.leadTransferee = from.leadTransferee;
    this.pendingConfIndex = from.pendingConfIndex;
    this.uncommittedSize = from.uncommittedSize;
    this.priority = from.priority;
    this.skipBcastCommit = from.skipBcastCommit;
    this.requestedSnapshot = from.requestedSnapshot;
    this.readOnly = from.readOnly?.clone() ?? null;
    this.pendingReads = sliceOrSharedEmpty(from.pendingReads);
    this.readStates = from.readStates?.slice() ?? null;
    this.msgs = from.msgs?.slice() ?? null;
    this.msgsAfterAppend = from.msgsAfterAppend?.slice() ?? null;
    this.fetches = sliceOrSharedEmpty(from.fetches);
    this.snapshotRequests = sliceOrSharedEmpty(from.snapshotRequests);
    this.log.copyFrom(from.log);
    return this;
  }
}

/** Formats a peer id for log lines: in hexadecimal, as etcd-io/raft does. */
export function hex(id: PeerId): string {
  return id.toString(16);
}
