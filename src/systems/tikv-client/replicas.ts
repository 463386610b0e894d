import type { Rng } from '../../base/rng.ts';
import type { StoreId } from '../../model/ids.ts';
import type { ReadPolicy } from '../../model/reads.ts';
import type { KvGet } from '../tikv/msg.ts';

/** Which replica a read asks next (client-go: internal/locate/replica_selector.go, nextForReplicaReadMixed). */

/** A replica on a store that is believed to be reachable. */
export interface Candidate {
  readonly store: StoreId;
  readonly isLearner: boolean;
  readonly isSlow: boolean;
  /** Its store has the labels that the reader asks for. */
  readonly isClose: boolean;
}

/** An attempt of the same read of a key. */
export interface Attempt {
  readonly store: StoreId;
  readonly mode: NonNullable<KvGet['mode']>;
}

/** Each counts for more than all below it together. */
const NOT_SLOW = 16;
const LABELS_MATCH = 8;
const PREFERRED_LEADER = 4;
const WANTED_ROLE = 2;

/** Null when every replica has been tried. `leader` is the store that is believed to lead. */
export function nextAttempt(
  { replicaRead }: ReadPolicy,
  candidates: readonly Candidate[],
  leader: StoreId,
  before: readonly Attempt[],
  rng: Rng,
): Attempt | null {
  const left = candidates.filter(
    ({ store, isSlow }) =>
      before.every((each) => each.store !== store) &&
      !(replicaRead === 'prefer-leader' && isSlow && store !== leader),
  );
  const scores = left.map((each) => scoreOf(each, each.store === leader, replicaRead));
  const top = Math.max(...scores);
  const best = left.filter((_, i) => scores[i] === top);
  const chosen = best[best.length > 1 ? rng.below(best.length) : 0];
  if (chosen === undefined) return null;
  return { store: chosen.store, mode: chosen.store === leader ? 'leader' : 'replica' };
}

function scoreOf(each: Candidate, isLeader: boolean, replicaRead: ReadPolicy['replicaRead']): number {
  const matches = replicaRead !== 'closest-replicas' || each.isClose;
  return (each.isSlow ? 0 : NOT_SLOW) + (matches ? LABELS_MATCH : 0) + roleScore(each, isLeader, replicaRead);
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
