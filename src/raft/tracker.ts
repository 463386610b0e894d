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

/** The numbers of granted and rejected votes, and the election's result. */
export interface Tally {
  readonly granted: number;
  readonly rejected: number;
  readonly result: VoteResult;
}

/** One peer's view of its group: the current configuration, each member's progress, and the votes of the current election. */
export class Tracker {
  config: MemberConfig = EMPTY_CONFIG;
  /** Each member's progress, in order of id. Broadcasts use this order. */
  progress: readonly Progress[] = SHARED_EMPTY_LIST;
  /** The votes received, by voter. Null outside an election. */
  votes: Map<PeerId, boolean> | null = null;

  /** The peers that stand in for a quorum while leadership is forced (`force.ts`); else null. */
  survivors: readonly PeerId[] | null = null;

  constructor(private readonly limits: InflightLimits) {}

  /** Returns a member's progress, or undefined if `id` is not a member. Groups are so small that a scan is faster than a map. */
  get(id: PeerId): Progress | undefined {
    const { progress } = this;
    for (let i = 0; i < progress.length; i++) if ((progress[i] as Progress).id === id) return progress[i];
    return undefined;
  }

  /**
   * Installs a configuration. Remaining members keep their progress. New members are first probed at `lastIndex`, and count as active so
   * that an immediate quorum check does not fail.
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

  /** True if the group has exactly one voter. That need not be this peer: a leader removed from a group of two still leads. */
  hasOneVoter(): boolean {
    return this.config.incoming.length === 1 && !isJoint(this.config);
  }

  /**
   * Returns the highest index that a quorum has acknowledged. With `bothHalves` false, a joint quorum wrongly ignores the outgoing half.
   */
  committed(bothHalves: boolean, groupCommit: boolean): number {
    const { incoming, outgoing } = this.config;
    if (this.survivors !== null)
      return Math.min(...this.survivors.map((id) => this.get(id)?.match ?? Infinity));
    if (groupCommit) return groupJointCommitted(incoming, outgoing, this);
    if (!bothHalves) return majorityCommitted(incoming, this);
    return jointCommitted(incoming, outgoing, this);
  }

  /** True if the voters that were active since the last check form a quorum. */
  quorumActive(): boolean {
    if (this.survivors !== null) return true;
    const active = { get: (id: PeerId) => this.get(id)?.recentActive };
    return jointVote(this.config.incoming, this.config.outgoing, active) === 'won';
  }

  /** Records a peer's vote. Only its first vote counts. */
  recordVote(id: PeerId, granted: boolean): void {
    this.votes ??= new Map();
    if (!this.votes.has(id)) this.votes.set(id, granted);
  }

  /** Counts the voters' votes, and returns the election's result so far. */
  tally(): Tally {
    const votes = this.votes ?? new Map<PeerId, boolean>();
    let grantedCount = 0;
    let rejectedCount = 0;
    const { survivors } = this;
    for (const id of survivors ?? votersOf(this.config)) {
      const vote = votes.get(id);
      if (vote === true) grantedCount++;
      else if (vote === false) rejectedCount++;
    }
    if (survivors === null)
      return {
        granted: grantedCount,
        rejected: rejectedCount,
        result: jointVote(this.config.incoming, this.config.outgoing, votes),
      };
    if (rejectedCount > 0) return { granted: grantedCount, rejected: rejectedCount, result: 'lost' };
    return {
      granted: grantedCount,
      rejected: rejectedCount,
      result: grantedCount === survivors.length ? 'won' : 'pending',
    };
  }

  /** Returns an independent copy. */
  clone(): Tracker {
    const copy = new Tracker(this.limits);
    copy.config = this.config;
    copy.survivors = this.survivors;
    copy.progress = this.progress.map((pr) => pr.clone());
    copy.votes = this.votes === null ? null : new Map(this.votes);
    return copy;
  }
}
