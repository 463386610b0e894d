import type { Raft } from './core.ts';
import { NONE, type SnapshotRequestResult } from './types.ts';

/**
 * Requests a snapshot for a follower that has the log but cannot trust its state machine (`request_snapshot` in raft-rs). The request is
 * sent as an append rejection, and is repeated in response to every append and heartbeat until a snapshot arrives.
 */
export function requestSnapshot(r: Raft): SnapshotRequestResult {
  if (r.role === 'leader') return 'dropped-leader';
  if (r.lead === NONE) return 'dropped-no-leader';
  if (r.requestedSnapshot !== 0 || r.log.hasPendingSnapshot()) return 'dropped-pending';
  // If the last entry is of an old term, the leader's log may not reach it, so a snapshot might not cover this peer's log.
  if (r.log.lastTerm() !== r.term) return 'dropped-old-term';
  r.requestedSnapshot = r.log.lastIndex;
  sendSnapshotRequest(r);
  return 'ok';
}

/** Sends or resends the snapshot request to the leader. */
export function sendSnapshotRequest(r: Raft): void {
  const m = r.draft('MsgAppResp', r.lead);
  m.term = r.term;
  m.index = r.log.committed;
  m.reject = true;
  m.rejectHint = r.log.lastIndex;
  m.logTerm = r.log.lastTerm();
  m.requestSnapshot = r.requestedSnapshot;
  if (r.settings.responsesCarryCommit) m.commit = r.log.committed;
  r.post(m);
}
