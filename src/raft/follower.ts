import { hex, type Raft } from './core.ts';
import { hup } from './election.ts';
import { restoreSnapshot } from './membership.ts';
import { makeMessage, type Draft } from './message.ts';
import { followerReadIndex } from './reads.ts';
import { onRequest, relay } from './relay-agent.ts';
import { sendSnapshotRequest } from './snapshot-request.ts';
import { NONE, type Message, type ProposeResult, type Snapshot, type StepResult } from './types.ts';

/** Handles a message of the current term on a follower. */
export function stepFollower(r: Raft, m: Message): StepResult {
  switch (m.type) {
    case 'MsgApp':
      onLeaderMessage(r, m);
      onAppend(r, m);
      return 'ok';
    case 'MsgBroadcast':
      onLeaderMessage(r, m);
      onBroadcast(r, m);
      return 'ok';
    case 'MsgHeartbeat':
      onLeaderMessage(r, m);
      onHeartbeat(r, m);
      return 'ok';
    case 'MsgSnap':
      onLeaderMessage(r, m);
      onSnapshot(r, m);
      return 'ok';
    case 'MsgProp':
      return forwardProposal(r, m);
    case 'MsgReadIndex':
      return followerReadIndex(r, m);
    case 'MsgReadIndexResp':
      r.confirmRead(m.index, m.context);
      return 'ok';
    case 'MsgTransferLeader':
      if (r.lead === NONE) {
        r.sink?.('info', `${hex(r.id)} no leader at term ${r.term}; dropping leader transfer msg`);
        return 'ok';
      }
      r.send(makeMessage('MsgTransferLeader', m.from, r.lead));
      return 'ok';
    case 'MsgForgetLeader':
      forgetLeader(r);
      return 'ok';
    case 'MsgTimeoutNow':
      r.sink?.(
        'info',
        `${hex(r.id)} [term ${r.term}] received MsgTimeoutNow from ${hex(m.from)} and starts an election to get leadership.`,
      );
      hup(r, 'transfer');
      return 'ok';
    default:
      return 'ok';
  }
}

function onLeaderMessage(r: Raft, m: Message): void {
  r.electionElapsed = 0;
  r.lead = m.from;
}

function forwardProposal(r: Raft, m: Message): ProposeResult {
  if (r.lead === NONE) {
    r.sink?.('info', `${hex(r.id)} no leader at term ${r.term}; dropping proposal`);
    return 'dropped-no-leader';
  }
  if (r.settings.disableProposalForwarding) {
    r.sink?.(
      'info',
      `${hex(r.id)} not forwarding to leader ${hex(r.lead)} at term ${r.term}; dropping proposal`,
    );
    return 'dropped-not-forwarded';
  }
  r.post(makeMessage('MsgProp', m.from === NONE ? r.id : m.from, r.lead, { entries: m.entries }));
  return 'ok';
}

/** Makes the follower forget its leader, so that it can grant votes without waiting for the leader's lease to expire. */
function forgetLeader(r: Raft): void {
  if (r.settings.readOnly === 'lease-based') {
    r.sink?.('error', 'ignoring MsgForgetLeader due to ReadOnlyLeaseBased');
    return;
  }
  if (r.lead === NONE) return;
  r.sink?.('info', `${hex(r.id)} forgetting leader ${hex(r.lead)} at term ${r.term}`);
  r.lead = NONE;
}

/** Appends the leader's entries, or rejects them with a hint of where the logs may match (paper §5.3). Returns true if it appended. */
export function onAppend(r: Raft, m: Message): boolean {
  if (r.requestedSnapshot !== 0) {
    sendSnapshotRequest(r);
    return false;
  }
  const log = r.log;
  const response = r.draft('MsgAppResp', m.from);
  response.term = r.term;
  if (m.index < log.committed) {
    // The append is stale. Committed entries always match the leader's log, so acknowledge the commit index.
    response.index = log.committed;
    answerAppend(r, response);
    return false;
  }
  if (log.maybeAppend(m.index, m.logTerm, m.entries, m.commit)) {
    response.index = m.index + m.entries.length;
    answerAppend(r, response);
    return true;
  }
  r.sink?.(
    'debug',
    `${hex(r.id)} [logterm: ${log.termOrZero(m.index)}, index: ${m.index}] rejected MsgApp ` +
      `[logterm: ${m.logTerm}, index: ${m.index}] from ${hex(m.from)}`,
  );
  // Entries with a term above `m.logTerm` cannot match the leader's log, so the hint skips all of them.
  let hintIndex = Math.min(m.index, log.lastIndex);
  let hintTerm: number;
  if (r.settings.rules.followerBacktracking) {
    const conflict = log.findConflictByTerm(hintIndex, m.logTerm);
    hintIndex = conflict.index;
    hintTerm = conflict.term;
  } else {
    hintTerm = log.termOrZero(hintIndex);
  }
  response.index = m.index;
  response.reject = true;
  response.rejectHint = hintIndex;
  response.logTerm = hintTerm;
  answerAppend(r, response);
  return false;
}

/**
 * Handles a `MsgBroadcast`, which asks this follower to append the leader's entries and forward them to other peers. One without entries
 * requests entries that are already in a follower's log, or a snapshot.
 */
export function onBroadcast(r: Raft, m: Message): void {
  if (m.entries.length === 0) onRequest(r, m);
  else relay(r, m, onAppend(r, m));
}

function answerAppend(r: Raft, response: Draft): void {
  if (r.settings.responsesCarryCommit) response.commit = r.log.committed;
  r.post(response);
}

/** Advances the commit index to the heartbeat's, and responds. */
export function onHeartbeat(r: Raft, m: Message): void {
  r.log.commitTo(m.commit);
  if (r.requestedSnapshot !== 0) {
    sendSnapshotRequest(r);
    return;
  }
  const response = r.draft('MsgHeartbeatResp', m.from);
  response.term = r.term;
  response.context = m.context;
  if (r.settings.responsesCarryCommit) response.commit = r.log.committed;
  r.sendNow(response);
}

/** Handles a snapshot, which the leader sends when it has compacted the entries that this follower needs (paper §7). */
export function onSnapshot(r: Raft, m: Message): void {
  const snapshot = m.snapshot as Snapshot;
  const isRestored = restoreSnapshot(r, snapshot);
  r.sink?.(
    'info',
    `${hex(r.id)} [commit: ${r.log.committed}] ${isRestored ? 'restored' : 'ignored'} snapshot ` +
      `[index: ${snapshot.index}, term: ${snapshot.term}]`,
  );
  const response = r.draft('MsgAppResp', m.from);
  response.index = isRestored ? r.log.lastIndex : r.log.committed;
  r.send(response);
}
