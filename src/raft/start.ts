import { hex, type Raft } from './core.ts';
import { broken } from './invariant.ts';
import { votersOf } from './membership-config.ts';
import { installConfState } from './membership.ts';
import { acceptHardState } from './ready.ts';
import { NONE } from './types.ts';

/**
 * A peer as it starts or restarts, a follower without a leader: term, vote, log and membership come from its storage, what has
 * been applied from its owner. Asserts that they fit together.
 */
export function startRaft(raft: Raft, applied: number): void {
  const { log, sink } = raft;
  installConfState(raft, log.storage.confState());
  const { term, vote, commit } = log.storage.hardState;
  if (term !== 0 || vote !== NONE || commit !== 0) {
    if (commit < log.committed || commit > log.lastIndex) broken(`commit ${commit} is outside of the log`);
    log.committed = commit;
    raft.term = term;
    raft.vote = vote;
  }
  if (applied > 0) log.appliedTo(applied, 0);
  raft.becomeFollower(raft.term, NONE);
  // What its caller gave it is no news to the caller.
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
