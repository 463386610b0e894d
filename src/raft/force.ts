import type { Raft } from './core.ts';
import { campaign } from './election.ts';
import { isVoter } from './membership-config.ts';
import { NONE, type PeerId } from './types.ts';

/**
 * Campaigns without a majority, for unsafe recovery. The survivors replace the quorum: all of them must vote, and an entry is committed
 * when all of them have it. The candidate may be a learner. Entries that no survivor has may be lost, even if they were committed.
 */
export function forceCampaign(r: Raft, survivors: readonly PeerId[]): void {
  r.becomeFollower(r.term, NONE);
  r.trk.survivors = survivors.includes(r.id) ? survivors : [...survivors, r.id];
  // As in a leader transfer, there is no pre-vote, and voters ignore their former leader's lease.
  campaign(r, 'transfer');
}

/** Ends forced leadership, so that quorums are majorities again. A leader that is not a voter steps down. */
export function endForce(r: Raft): void {
  r.trk.survivors = null;
  if (!isVoter(r.trk.config, r.id)) r.becomeFollower(r.term, NONE);
}
