import { SHARED_EMPTY_LIST } from '../base/lists.ts';
import type { InflightLimits } from './inflights.ts';
import { EMPTY_CONFIG, isJoint, sortedIds, votersOf, type MemberConfig } from './membership-config.ts';
import { Progress } from './progress.ts';
import {
  groupJointCommitted,
  jointCommitted,
  jointVote,
  majorityCommitted,
  type VoteResult,
} from './quorum.ts';
import type { PeerId } from './types.ts';
import type { ChangedConfig } from './confchange.ts';

/** How many votes each way, and what they amount to. */
export interface Tally {
  readonly granted: number;
  readonly rejected: number;
  readonly result: VoteResult;
}

/**
 * A group as one peer sees it: the configuration in force, what is known of every member, and the votes of the
 * running election.
 */
export class Tracker {
  config: MemberConfig = EMPTY_CONFIG;
  /** Members ascending: the order of every broadcast. */
  progress: readonly Progress[] = SHARED_EMPTY_LIST;
  /** Null outside of an election. */
  votes: Map<PeerId, boolean> | null = null;

  /** The peers that stand in for a quorum while leadership is forced (`force.ts`); else null. */
  survivors: readonly PeerId[] | null = null;

  constructor(private readonly limits: InflightLimits) {}

  /** What is known of a member, or undefined for a stranger. A group is too small for a map to pay. */
  get(id: PeerId): Progress | undefined {
    const { progress } = this;
    for (let i = 0; i < progress.length; i++) if ((progress[i] as Progress).id === id) return progress[i];
    return undefined;
  }

  /**
   * Puts a configuration in force. Members that stay keep their progress; new ones start at `lastIndex`, optimistic
   * that they will soon be caught up, and count as active so that a quorum check right after does not fail.
   */
  install(changed: ChangedConfig, lastIndex: number): void {
    const { config, fresh } = changed;
    this.config = config;
    this.progress = sortedIds([...config.incoming, ...config.outgoing, ...config.learners]).map((id) => {
      let pr = this.get(id);
      if (pr === undefined || fresh.has(id)) {
        pr = new Progress(id, Math.max(lastIndex, 1), this.limits);
        pr.recentActive = true;
      }
      pr.isLearner = config.learners.includes(id);
      return pr;
    });
  }

  /** Whether one voter decides alone. (It need not be this peer: a leader removed from a group of two still leads.) */
  hasOneVoter(): boolean {
    return this.config.incoming.length === 1 && !isJoint(this.config);
  }

  /** The index that the configuration agrees on. `bothHalves` false is the broken variant of a joint commit. */
  committed(bothHalves: boolean, groupCommit: boolean): number {
    const { incoming, outgoing } = this.config;
    if (this.survivors !== null)
      return Math.min(...this.survivors.map((id) => this.get(id)?.match ?? Infinity));
    if (groupCommit) return groupJointCommitted(incoming, outgoing, this);
    if (!bothHalves) return majorityCommitted(incoming, this);
    return jointCommitted(incoming, outgoing, this);
  }

  /** Whether the voters heard from since the last check could form a quorum. */
  quorumActive(): boolean {
    if (this.survivors !== null) return true;
    const active = { get: (id: PeerId) => this.get(id)?.recentActive };
    return jointVote(this.config.incoming, this.config.outgoing, active) === 'won';
  }

  /** The first vote of a peer counts. */
  recordVote(id: PeerId, granted: boolean): void {
    this.votes ??= new Map();
    if (!this.votes.has(id)) this.votes.set(id, granted);
  }

  /** Counts the votes of members and says what they amount to. */
  tally(): Tally {
    const votes = this.votes ?? new Map<PeerId, boolean>();
    let granted = 0;
    let rejected = 0;
    const { survivors } = this;
    for (const id of survivors ?? votersOf(this.config)) {
      const vote = votes.get(id);
      if (vote === true) granted++;
      else if (vote === false) rejected++;
    }
    if (survivors === null)
      return { granted, rejected, result: jointVote(this.config.incoming, this.config.outgoing, votes) };
    if (rejected > 0) return { granted, rejected, result: 'lost' };
    return { granted, rejected, result: granted === survivors.length ? 'won' : 'pending' };
  }

  /** A copy that goes its own way. */
  clone(): Tracker {
    const copy = new Tracker(this.limits);
    copy.config = this.config;
    copy.survivors = this.survivors;
    copy.progress = this.progress.map((pr) => pr.clone());
    copy.votes = this.votes === null ? null : new Map(this.votes);
    return copy;
  }
}
