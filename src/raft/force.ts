import type { Raft } from './core.ts';
import { campaign } from './election.ts';
import { isVoter } from './membership-config.ts';
import { NONE, type PeerId } from './types.ts';

/**
 * Leadership without a majority, for unsafe recovery. The survivors replace the quorum: all of them must vote, and an entry is
 * committed when all of them have it. The candidate may be a learner. This breaks Raft's guarantees for whatever only the others had.
 */
export function forceCampaign(r: Raft, survivors: readonly PeerId[]): void {
  r.becomeFollower(r.term, NONE);
  r.trk.survivors = survivors.includes(r.id) ? survivors : [...survivors, r.id];
  // As in a transfer there is no pre-vote, and a voter does not wait for its former leader.
  campaign(r, 'transfer');
}

/** Majorities count again. A leader that is no voter steps down. */
export function endForce(r: Raft): void {
  r.trk.survivors = null;
  if (!isVoter(r.trk.config, r.id)) r.becomeFollower(r.term, NONE);
}
