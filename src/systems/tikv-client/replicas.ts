import type { Rng } from '../../base/rng.ts';
import type { StoreId } from '../../model/ids.ts';
import type { ReadPolicy } from '../../model/reads.ts';
import type { ClientFailure } from '../../model/words/clients.ts';
import type { KvGet } from '../tikv/msg.ts';

/** Selects the replica for a read's next attempt (client-go: internal/locate/replica_selector.go, nextForReplicaReadMixed). */

/** A replica on a store that is believed to be reachable. */
export interface Candidate {
  readonly store: StoreId;
  readonly isLearner: boolean;
  readonly isSlow: boolean;
  /** True if the replica's store has the labels that the reading client prefers. */
  readonly isClose: boolean;
}

/** One attempt to read a key. */
export interface Attempt {
  readonly store: StoreId;
  readonly mode: NonNullable<KvGet['mode']>;
  /** The attempt's error, once it has failed. */
  readonly failure?: ClientFailure;
}

/** The weights of the criteria that score a replica for a read; the top score is chosen. Each weight exceeds the sum of all lower ones. */
const NOT_SLOW = 16;
const LABELS_MATCH = 8;
const PREFERRED_LEADER = 4;
const WANTED_ROLE = 2;
const NOT_ATTEMPTED = 1;

/**
 * Returns the next attempt, or null if every replica was tried. `leader` is the presumed leader's store. A stale read goes
 *
 *     to any replica ──DataIsNotReady──▶ to the leader, as an ordinary read ──▶ to the others, as a follower read
 *
 * and stays a stale read if the leader is unreachable, since no follower would get a read index.
 */
export function nextAttempt(
  policy: Pick<ReadPolicy, 'replicaRead' | 'stalenessUs'>,
  candidates: readonly Candidate[],
  leader: StoreId,
  before: readonly Attempt[],
  rng: Rng,
): Attempt | null {
  const isStaleRead = policy.stalenessUs > 0;
  const replicaRead =
    isStaleRead && policy.replicaRead !== 'closest-replicas' ? 'leader-and-follower' : policy.replicaRead;
  const callsTo = (store: StoreId) => before.filter((each) => each.store === store);
  const [atLeader] = callsTo(leader);
  const isLeadersTurn = (isStaleRead && before.length === 1) || before.at(-1)?.failure?.[1] === 'NotLeader';
  const canTryLeader = atLeader === undefined && candidates.some(({ store }) => store === leader);
  if (replicaRead === 'leader' || (isLeadersTurn && canTryLeader)) return { store: leader, mode: 'leader' };

  const eligibleCandidates = candidates.filter(({ store, isSlow }) => {
    const [first, second] = callsTo(store);
    if (store === leader) return first === undefined;
    if (isSlow && replicaRead === 'prefer-leader') return false;
    return first === undefined || (first.failure?.[1] === 'DataIsNotReady' && second === undefined);
  });
  const scores = eligibleCandidates.map(
    (each) =>
      scoreOf(each, each.store === leader, replicaRead) +
      (callsTo(each.store).length === 0 ? NOT_ATTEMPTED : 0),
  );
  const topScore = Math.max(...scores);
  const bestCandidates = eligibleCandidates.filter((_, i) => scores[i] === topScore);
  const store = bestCandidates[bestCandidates.length > 1 ? rng.below(bestCandidates.length) : 0]?.store;
  if (store === undefined) return null;
  if (isStaleRead && (atLeader === undefined || atLeader.failure?.[0] === 'failure.timed-out'))
    return { store, mode: 'stale' };
  return { store, mode: store === leader ? 'leader' : 'replica' };
}

function scoreOf(each: Candidate, isLeader: boolean, replicaRead: ReadPolicy['replicaRead']): number {
  const matchesLocality = replicaRead !== 'closest-replicas' || each.isClose;
  return (
    (each.isSlow ? 0 : NOT_SLOW) +
    (matchesLocality ? LABELS_MATCH : 0) +
    roleScore(each, isLeader, replicaRead)
  );
}

function roleScore(
  { isSlow, isLearner }: Candidate,
  isLeader: boolean,
  replicaRead: ReadPolicy['replicaRead'],
): number {
  if (!isLeader) return replicaRead !== 'learner' || isLearner ? WANTED_ROLE : 0;
  if (replicaRead === 'prefer-leader') return isSlow ? WANTED_ROLE : PREFERRED_LEADER;
  if (replicaRead === 'closest-replicas') return PREFERRED_LEADER;
  return replicaRead === 'leader-and-follower' ? WANTED_ROLE : 0;
}
