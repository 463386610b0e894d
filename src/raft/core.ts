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

/** Entries from `low` on that a follower needs and storage holds cold (raft-rs async log fetch). */
export interface LogFetch {
  /** The follower that waits for them. */
  readonly to: PeerId;
  /** Index of the first entry. */
  readonly low: number;
  /** Exclusive. */
  readonly high: number;
  /** Encoded bytes wanted at most; at least one entry in any case. */
  readonly maxBytes: number;
  /** On an agent: the append that waits for them, in its leader's name. Absent where a leader wants them. */
  readonly relay?: Message;
}

/**
 * The state of one peer, and the few moves that everything else is made of. What a message or a tick does to it is in
 * step.ts, tick.ts and the files they name. All of it is plain data: no closures, no clock, no global chance.
 * Roles and how they change (paper, figure 4):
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
  /** Hard and soft state as they were last handed out, to tell what has changed since. */
  prevTerm = 0;
  prevVote: PeerId = NONE;
  prevCommit = 0;
  prevLead: PeerId = NONE;
  prevRole: Role = 'follower';
  /** Confirmed reads; like the next two null while there is nothing, as on an idle peer most of the time. */
  readStates: ReadState[] | null = null;
  /** Messages that may leave at once. */
  msgs: Message[] | null = null;
  /** Messages that promise something: they leave when everything before them is durable. */
  msgsAfterAppend: Message[] | null = null;
  /** Ticks since the leader was heard (follower), or since the last quorum check (leader). */
  electionElapsed = 0;
  /** Ticks since the last heartbeat was sent. */
  heartbeatElapsed = 0;
  /** This term's election timeout in ticks. */
  randomizedElectionTimeout = 0;
  /** To whom leadership is being transferred. */
  leadTransferee: PeerId = NONE;
  /** The newest membership change is at or below this index; none may be proposed until it is applied. */
  pendingConfIndex = 0;
  /** Payload bytes proposed in this term and not yet applied. */
  uncommittedSize = 0;
  priority = 0;
  /** Whether a new commit index waits for the next append or heartbeat (raft-rs). */
  skipBcastCommit: boolean;
  /** A follower that wants a snapshot at or above this index, 0 for none (raft-rs `request_snapshot`). */
  requestedSnapshot = 0;

  /** Reads that wait for their confirmation; null until the first of the term. */
  readOnly: ReadOnly | null = null;
  /** Reads that wait for the first commit of the term. */
  pendingReads: readonly Message[] = SHARED_EMPTY_LIST;
  /** Fetches of cold entries to be done. */
  fetches: readonly LogFetch[] = SHARED_EMPTY_LIST;
  /** Requests of the leader for snapshots to others, which wait until there is one (`relay-snapshots.ts`). */
  snapshotsOwed: readonly Message[] = SHARED_EMPTY_LIST;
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

  /** Sends at the current term. Promises (append and vote responses) wait for the disk, also refusals. */
  send(m: Draft): void {
    const type = m.type;
    if (type !== 'MsgProp' && type !== 'MsgReadIndex') m.term = this.term;
    this.post(m);
  }

  /** Sends with the term already set: votes and their answers. */
  post(m: Message): void {
    switch (m.type) {
      case 'MsgAppResp':
        if (!this.settings.rules.ackAfterPersist && m.to !== this.id) this.leave(m);
        else this.promise(m);
        return;
      case 'MsgVoteResp':
      case 'MsgPreVoteResp':
        if (!this.settings.rules.voteAfterPersist && m.to !== this.id) this.leave(m);
        else this.promise(m);
        return;
      default:
        if (m.to === this.id) throw new AssertionError(`${m.type} to oneself`);
        this.leave(m);
    }
  }

  /** Sends a message as it is, at once. */
  leave(m: Message): void {
    this.msgs = appendedTo(this.msgs ?? SHARED_EMPTY_LIST, m);
  }

  /** Sends a message as it is, once everything before it is durable. */
  promise(m: Message): void {
    this.msgsAfterAppend = appendedTo(this.msgsAfterAppend ?? SHARED_EMPTY_LIST, m);
  }

  /** The owner may serve the read `context` once it has applied `index`. */
  confirmRead(index: number, context: string): void {
    this.readStates = appendedTo(this.readStates ?? SHARED_EMPTY_LIST, { index, context });
  }

  /** An empty message to `to`. */
  draft(type: MessageType, to: PeerId): Draft {
    return draft(type, this.id, to);
  }

  /** Forgets everything that belonged to the previous term or role. */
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

  /** Uniform in `[minElectionTick, maxElectionTick)`. */
  drawElectionTimeout(): void {
    const { minElectionTick, maxElectionTick } = this.settings;
    this.randomizedElectionTimeout = minElectionTick + this.rng.below(maxElectionTick - minElectionTick);
  }

  /** Of `term`, following `lead` (0: nobody known). Always logged, even where nothing changes. */
  becomeFollower(term: number, lead: PeerId): void {
    // A new leader is asked for the snapshot as well.
    const { requestedSnapshot } = this;
    this.reset(term);
    this.requestedSnapshot = requestedSnapshot;
    this.trk.survivors = null;
    this.lead = lead;
    this.role = 'follower';
    // What a leader may do within its term ends here, before the next committed entries are handed out.
    this.log.maxUnpersisted = this.settings.maxApplyUnpersisted;
    this.sink?.('info', `${hex(this.id)} became follower at term ${this.term}`);
  }

  /** Enters the next term and votes for itself. Asserts that it does not lead (paper §5.2). */
  becomeCandidate(): void {
    assert(this.role !== 'leader', 'a leader does not campaign');
    this.reset(this.term + 1);
    this.vote = this.id;
    this.role = 'candidate';
    this.sink?.('info', `${hex(this.id)} became candidate at term ${this.term}`);
  }

  /** Asks whether an election could be won. Term, vote and timers stay: nobody is disturbed (thesis §9.6). */
  becomePreCandidate(): void {
    assert(this.role !== 'leader', 'a leader does not campaign');
    this.trk.votes = null;
    this.lead = NONE;
    this.role = 'pre-candidate';
    this.sink?.('info', `${hex(this.id)} became pre-candidate at term ${this.term}`);
  }

  /** What must be durable, as of now. */
  hardState(): HardState {
    return { term: this.term, vote: this.vote, commit: this.log.committed };
  }

  /** What is known of a member, or undefined for a stranger. */
  progressOf(id: PeerId): Progress | undefined {
    return this.trk.get(id);
  }

  /** Whether this peer may become leader: a voter that is not waiting for a snapshot to be written. */
  promotable(): boolean {
    const pr = this.trk.get(this.id);
    return pr !== undefined && !pr.isLearner && !this.log.hasPendingSnapshot();
  }

  /** Whether the leader has committed something in its term, so that its commit index is known to be current. */
  committedInTerm(): boolean {
    return this.log.termOrZero(this.log.committed) === this.term;
  }

  /** Becomes a copy that shares only frozen records. */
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
    this.snapshotsOwed = sliceOrSharedEmpty(from.snapshotsOwed);
    this.log.copyFrom(from.log);
    return this;
  }
}

/** Ids in log lines are hexadecimal, as in the reference. */
export function hex(id: PeerId): string {
  return id.toString(16);
}
