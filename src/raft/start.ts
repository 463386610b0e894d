import { hex, type Raft } from './core.ts';
import { failInvariant } from './invariant.ts';
import { votersOf } from './membership-config.ts';
import { installConfState } from './membership.ts';
import { acceptHardState } from './ready.ts';
import { NONE } from './types.ts';

/**
 * Starts or restarts a peer as a follower without a leader. Term, vote, log and membership come from its storage, the applied index from
 * the application. Asserts that they are consistent.
 */
export function startRaft(raft: Raft, applied: number): void {
  const { log, sink } = raft;
  installConfState(raft, log.storage.confState());
  const { term, vote, commit } = log.storage.hardState;
  if (term !== 0 || vote !== NONE || commit !== 0) {
    if (commit < log.committed || commit > log.lastIndex)
      failInvariant(`commit ${commit} is outside of the log`);
    log.committed = commit;
    raft.term = term;
    raft.vote = vote;
  }
  if (applied > 0) log.appliedTo(applied, 0);
  raft.becomeFollower(raft.term, NONE);
  // The hard state came from storage, so the first Ready need not persist it.
  acceptHardState(raft);
  sink?.(
    'info',
    `newRaft ${hex(raft.id)} [peers: [${peersOf(raft)}], term: ${raft.term}, commit: ${log.committed}, ` +
      `applied: ${log.applied}, lastindex: ${log.lastIndex}, lastterm: ${log.lastTerm()}]`,
  );
}

function peersOf(raft: Raft): string {
  return votersOf(raft.trk.config).map(hex).join(',');
}
