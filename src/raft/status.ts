import type { Raft } from './core.ts';
import type { MemberConfig } from './membership-config.ts';
import type { ProgressState } from './progress.ts';
import { whyDirect, type DirectReason } from './relay.ts';
import type { PeerId, Role } from './types.ts';

/** The leader's replication progress for one member, as plain data. */
interface ProgressStatus {
  /** The member's id. */
  readonly id: PeerId;
  /** The highest index known to be durable on the member. */
  readonly match: number;
  /** Index of the next entry to send. */
  readonly next: number;
  /** The state of replication to the member; see {@link ProgressState}. */
  readonly state: ProgressState;
  /** The number of appends in flight. */
  readonly inflight: number;
  /** The payload bytes in flight. */
  readonly inflightBytes: number;
  /** True if appends to the member are paused. */
  readonly paused: boolean;
  /** True if the member has responded since the last quorum check. */
  readonly recentActive: boolean;
  /** True if the member is a learner, which does not vote. */
  readonly isLearner: boolean;
  /** The index of the snapshot in flight, or 0. */
  readonly pendingSnapshot: number;
  /** The member's zone, or 0 if unknown. */
  readonly zone: number;
  /** The peer that forwards the leader's entries to the member, or 0 if the leader sends them directly. */
  readonly agent: number;
  /**
   * The reason that the leader sends entries to the member directly. Null if the member forwards entries or receives forwarded ones, or if
   * follower replication is off.
   */
  readonly direct: DirectReason | null;
  /** The highest commit index that the member has reported; 0 unless `responsesCarryCommit`. */
  readonly committed: number;
}

/** One peer's vote in an election. */
interface VoteStatus {
  /** The voter's id. */
  readonly id: PeerId;
  /** True if the vote was granted, false if it was rejected. */
  readonly granted: boolean;
}

/** One peer's status, as plain data. Building it allocates, so avoid it on hot paths. */
export interface Status {
  /** The peer's id. */
  readonly id: PeerId;
  /** The peer's current role. */
  readonly role: Role;
  /** The peer's current term. */
  readonly term: number;
  /** The candidate that the peer voted for in this term, or 0. */
  readonly vote: PeerId;
  /** The leader that the peer knows of, or 0. */
  readonly lead: PeerId;
  /** Highest index known to be committed. */
  readonly commit: number;
  /** Highest index applied. */
  readonly applied: number;
  /** The highest index that was passed to the application to apply. */
  readonly applying: number;
  /** First index of the log that is not compacted away. */
  readonly firstIndex: number;
  /** Last index of the log, durable or not. */
  readonly lastIndex: number;
  /** The target of the leader transfer in progress, or 0. */
  readonly leadTransferee: PeerId;
  /** An upper bound on the log index of the newest membership change. No further change may be proposed until this index is applied. */
  readonly pendingConfIndex: number;
  /** Payload bytes proposed in this term and not applied. */
  readonly uncommittedSize: number;
  /** The number of reads that are not answered yet. */
  readonly pendingReads: number;
  /** Each member's progress, in order of id. Empty unless the peer is the leader. */
  readonly progress: readonly ProgressStatus[];
  /** Votes of the running election, in order of arrival. */
  readonly votes: readonly VoteStatus[];
  /** The current membership configuration. */
  readonly config: MemberConfig;
  /** On a follower, ticks since the leader's last message. On a leader, ticks since the last quorum check. */
  readonly electionElapsed: number;
  /** Ticks since the last heartbeat. */
  readonly heartbeatElapsed: number;
  /** The ticks without a leader's message after which the peer campaigns. */
  readonly randomizedElectionTimeout: number;
}

/** Returns the current status of `r`. */
export function statusOf(r: Raft): Status {
  const progress: ProgressStatus[] = [];
  if (r.role === 'leader') {
    for (const pr of r.trk.progress) {
      progress.push({
        id: pr.id,
        match: pr.match,
        next: pr.next,
        state: pr.state,
        inflight: pr.inflights.count,
        inflightBytes: pr.inflights.bytes,
        paused: pr.isPaused(),
        recentActive: pr.recentActive,
        isLearner: pr.isLearner,
        pendingSnapshot: pr.pendingSnapshot,
        zone: pr.zone,
        agent: pr.relay?.agent ?? 0,
        direct: r.settings.relay === null ? null : whyDirect(r, pr.id),
        committed: pr.committed,
      });
    }
  }
  const votes: VoteStatus[] = [];
  for (const [id, granted] of r.trk.votes ?? []) votes.push({ id, granted });
  return {
    id: r.id,
    role: r.role,
    term: r.term,
    vote: r.vote,
    lead: r.lead,
    commit: r.log.committed,
    applied: r.log.applied,
    applying: r.log.applying,
    firstIndex: r.log.firstIndex,
    lastIndex: r.log.lastIndex,
    leadTransferee: r.leadTransferee,
    pendingConfIndex: r.pendingConfIndex,
    uncommittedSize: r.uncommittedSize,
    pendingReads: r.pendingReads.length + (r.readOnly?.waiting ?? 0),
    progress,
    votes,
    config: r.trk.config,
    electionElapsed: r.electionElapsed,
    heartbeatElapsed: r.heartbeatElapsed,
    randomizedElectionTimeout: r.randomizedElectionTimeout,
  };
}
