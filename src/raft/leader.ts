import { hex, type Raft } from './core.ts';
import { describeProgress, type Progress } from './progress.ts';
import { leaderPropose } from './propose.ts';
import { leaderReadIndex, onReadAck, releasePendingReads } from './reads.ts';
import { forgetSnapshot, onSnapshotRefused } from './relay-snapshots.ts';
import {
  checkTargetAfterHeartbeat,
  onQuorumCheck,
  noticeMiss,
  affectedTargetsOf,
  shareCatchUp,
} from './relay.ts';
import {
  broadcastCommit,
  broadcastHeartbeat,
  maybeCommit,
  maybeSendAppend,
  sendAppend,
} from './replication.ts';
import { leaderTransfer, maybeFinishTransfer } from './transfer.ts';
import { NONE, type Message, type PeerId, type StepResult } from './types.ts';

/** Handles a message of the current term on a leader. */
export function stepLeader(r: Raft, m: Message): StepResult {
  switch (m.type) {
    case 'MsgBeat':
      broadcastHeartbeat(r);
      return 'ok';
    case 'MsgCheckQuorum':
      checkQuorum(r);
      return 'ok';
    case 'MsgProp':
      return leaderPropose(r, m);
    case 'MsgReadIndex':
      leaderReadIndex(r, m);
      return 'ok';
    case 'MsgForgetLeader':
      return 'ok';
    default:
  }
  const pr = r.trk.get(m.from);
  if (pr === undefined) {
    r.sink?.('debug', `${hex(r.id)} no progress available for ${hex(m.from)}`);
    return 'ok';
  }
  switch (m.type) {
    case 'MsgAppResp':
      onAppendResponse(r, m, pr);
      return 'ok';
    case 'MsgHeartbeatResp':
      onHeartbeatResponse(r, m, pr);
      return 'ok';
    case 'MsgSnapStatus':
      onSnapshotStatus(r, m, pr);
      return 'ok';
    case 'MsgUnreachable':
      onUnreachable(r, m, pr);
      return 'ok';
    case 'MsgTransferLeader':
      leaderTransfer(r, m, pr);
      return 'ok';
    case 'MsgBroadcastResp': {
      const snapshotTarget = onSnapshotRefused(r, m);
      if (snapshotTarget !== NONE) sendAppend(r, snapshotTarget);
      return 'ok';
    }
    default:
      return 'ok';
  }
}

/** Steps down if no quorum was active since the last check, because the other peers may have elected a new leader. */
export function checkQuorum(r: Raft): void {
  if (!r.trk.quorumActive()) {
    r.sink?.('warn', `${hex(r.id)} stepped down to follower since quorum is not active`);
    r.becomeFollower(r.term, NONE);
  }
  for (const pr of r.trk.progress) {
    if (r.settings.relay !== null) onQuorumCheck(pr);
    if (pr.id !== r.id) pr.recentActive = false;
  }
}

function onAppendResponse(r: Raft, m: Message, pr: Progress): void {
  pr.recentActive = true;
  if (m.commit > pr.committed) pr.committed = m.commit;
  if (m.reject) onRejectedAppend(r, m, pr);
  else onAcceptedAppend(r, m, pr);
}

/**
 * Probing. Every append names the index and term of the entry before it, and a follower rejects the append unless it has that entry.
 * If it has it, the two logs are equal up to there (paper §5.3). So after a rejection the leader lowers `next` and tries again,
 * one append at a time, until one is accepted.
 *
 * Going back one entry per round trip would be slow, so both sides use the fact that terms never decrease along a log:
 *
 *     index      1  2  3  4  5  6  7
 *     leader     1  1  4  4  4  6  6
 *     follower   1  1  2  2  2
 *
 * The follower rejects the append after index 7. As a hint it names its last entry whose term is at most the rejected one: index 5,
 * term 2. Its earlier entries cannot have a term above 2, so the leader's entries 3 to 5, of term 4, cannot match them. The leader
 * skips to index 2, and that probe succeeds. A search thus takes about one round trip per term in which the logs differ.
 */
function onRejectedAppend(r: Raft, m: Message, pr: Progress): void {
  r.sink?.(
    'debug',
    `${hex(r.id)} received MsgAppResp(rejected, hint: (index ${m.rejectHint}, term ${m.logTerm})) from ` +
      `${hex(m.from)} for index ${m.index}`,
  );
  if (m.requestSnapshot !== 0) {
    if (!pr.requestSnapshot(m.index, m.requestSnapshot)) return;
    if (pr.state === 'replicate') pr.becomeProbe();
    sendAppend(r, m.from);
    return;
  }
  let hint = m.rejectHint;
  if (m.logTerm > 0 && r.settings.rules.leaderBacktracking) {
    hint = r.log.findConflictByTerm(m.rejectHint, m.logTerm).index;
  }
  if (!pr.maybeDecrease(m.index, hint)) return;
  if (pr.relay !== null) noticeMiss(r, pr, m.index);
  r.sink?.('debug', `${hex(r.id)} decreased progress of ${hex(m.from)} to [${describeProgress(pr)}]`);
  if (pr.state === 'replicate') pr.becomeProbe();
  catchUp(r, m.from);
}

/**
 * Sends the next append to a peer that is behind. Under follower replication in `forward` mode, another peer in its zone may be asked to
 * send the append instead.
 */
function catchUp(r: Raft, id: PeerId): void {
  const queuedCount = r.msgs === null ? 0 : r.msgs.length;
  sendAppend(r, id);
  if (r.settings.relay?.mode === 'forward') shareCatchUp(r, queuedCount, id);
}

/**
 * The peer's log now equals the leader's up to `m.index`. That ends a probe or frees room in the window, and it may complete a
 * quorum. The leader's acknowledgement of its own disk write arrives here too.
 */
function onAcceptedAppend(r: Raft, m: Message, pr: Progress): void {
  // An acknowledgement that does not raise `match` is normally a duplicate. It still counts if it answers a probe, or a snapshot
  // that an up-to-date follower requested. Otherwise that follower would never return to the replicate state.
  const confirmsSnapshot = pr.state === 'snapshot' && m.index >= pr.pendingSnapshot;
  if (!pr.maybeUpdate(m.index) && !(pr.match === m.index && (pr.state === 'probe' || confirmsSnapshot)))
    return;
  if (pr.state === 'replicate') {
    pr.inflights.freeLE(m.index);
  } else if (pr.state === 'probe') {
    pr.becomeReplicate();
  } else if (pr.match + 1 >= r.log.firstIndex) {
    // The log still has the entry after `match`, so appends can take over, whether or not the snapshot itself arrived.
    r.sink?.(
      'debug',
      `${hex(r.id)} recovered from needing snapshot, resumed sending replication messages to ` +
        `${hex(m.from)} [${describeProgress(pr)}]`,
    );
    pr.becomeProbe();
    pr.becomeReplicate();
  }
  const isFromOtherPeer = m.from !== r.id;
  if (maybeCommit(r)) {
    releasePendingReads(r);
    broadcastCommit(r);
  } else if (isFromOtherPeer && !r.skipBcastCommit && pr.canBumpCommit(r.log.committed)) {
    // This follower may have been paused when the commit index last moved. Send it the commit index now, not with the next heartbeat.
    sendAppend(r, m.from);
  }
  if (!isFromOtherPeer) return;
  const relays = r.settings.relay?.mode === 'forward';
  const queuedCount = relays && r.msgs !== null ? r.msgs.length : 0;
  while (maybeSendAppend(r, m.from, false)) {
    // One acknowledgement can cover many appends, so keep sending until the inflight window is full or the follower has everything.
  }
  if (relays) shareCatchUp(r, queuedCount, m.from);
  maybeFinishTransfer(r, m.from, pr);
}

/**
 * The core has no timer for lost appends. A lost probe, or a full window of lost appends, would pause a follower for good, so each
 * heartbeat response lifts the pause for one more append.
 */
function onHeartbeatResponse(r: Raft, m: Message, pr: Progress): void {
  pr.recentActive = true;
  pr.paused = false;
  if (m.commit > pr.committed) pr.committed = m.commit;
  // If the inflight window is full, the append sent here is empty. Accepting it frees the window, and rejecting it starts probing.
  if (pr.match < r.log.lastIndex || pr.state === 'probe') {
    if (!checkTargetAfterHeartbeat(r, pr, m.context)) catchUp(r, m.from);
  }
  onReadAck(r, m);
}

function onSnapshotStatus(r: Raft, m: Message, pr: Progress): void {
  if (pr.state !== 'snapshot') return;
  if (m.reject) pr.pendingSnapshot = 0;
  pr.becomeProbe();
  r.sink?.(
    'debug',
    `${hex(r.id)} snapshot ${m.reject ? 'failed' : 'succeeded'}, resumed sending replication messages to ` +
      `${hex(m.from)} [${describeProgress(pr)}]`,
  );
  // Pause appends. If the snapshot arrived, the follower's acknowledgement will soon resume them. If not, the retry waits for the next
  // heartbeat response.
  pr.paused = true;
}

function onUnreachable(r: Raft, m: Message, pr: Progress): void {
  // The appends in flight are probably lost, so the follower would reject any that were sent after them.
  if (pr.state === 'replicate') pr.becomeProbe();
  if (r.settings.relay !== null) {
    for (const id of affectedTargetsOf(r, m.from)) {
      const target = r.trk.get(id) as Progress;
      if (target.state === 'snapshot') forgetSnapshot(target);
      else target.becomeProbe();
      sendAppend(r, id);
    }
  }
  r.sink?.(
    'debug',
    `${hex(r.id)} failed to send message to ${hex(m.from)} because it is unreachable [${describeProgress(pr)}]`,
  );
}
