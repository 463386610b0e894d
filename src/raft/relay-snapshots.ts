import { SHARED_EMPTY_LIST } from '../base/lists.ts';
import type { Raft } from './core.ts';
import type { Progress } from './progress.ts';
import { chooseAgent, isRecentlyActive, updateRelay, type SnapshotSource } from './relay.ts';
import { NONE, type ConfState, type Message, type PeerId, type Snapshot } from './types.ts';

/**
 * Snapshots under follower replication: a neighbour in the target's zone sends the snapshot on the leader's behalf.
 *
 *     leader ── MsgBroadcast {one head, MsgSnap} ──▶ neighbour ── MsgSnap, in the leader's name ──▶ target
 *       ▲ ◀── MsgBroadcastResp, where it cannot ──────┘                                               │
 *       └──────────────────────────────────────── MsgAppResp ─────────────────────────────────────────┘
 *
 * The neighbour's snapshot may be older than the leader's, as long as the leader's log continues from it. A neighbour is tried once for
 * each match index of the target. After that, the leader sends the snapshot itself.
 */

/** Asks a neighbour of `to` to send it a snapshot. Returns false if the leader must send the snapshot itself. */
export function delegateSnapshot(r: Raft, to: PeerId, pr: Progress): boolean {
  const { relay } = r.settings;
  if (relay === null || relay.snapshotFrom === 'leader') return false;
  // A peer that requested a snapshot distrusts its own data, so it gets the leader's.
  if (pr.requestedSnapshot !== 0 || pr.relay?.catchUpMatch === pr.match) return false;
  const source = sourceOf(r, to, pr, relay.snapshotFrom);
  if (source === NONE) return false;
  const compactedIndex = r.log.firstIndex - 1;
  const m = r.draft('MsgBroadcast', source);
  m.term = r.term;
  m.index = compactedIndex;
  m.logTerm = r.log.termOrZero(compactedIndex);
  m.responses = [{ ...r.draft('MsgSnap', to), term: r.term }];
  r.sendNow(m);
  updateRelay(pr, { agent: source, catchUpMatch: pr.match });
  pr.becomeSnapshot(compactedIndex);
  return true;
}

function sourceOf(r: Raft, to: PeerId, { zone }: Progress, from: SnapshotSource): PeerId {
  const ownZone = r.trk.get(r.id)?.zone ?? 0;
  if (ownZone === 0 || zone === 0 || zone === ownZone) return NONE;
  const sameZonePeers = r.trk.progress
    .filter((pr) => pr.id !== to && pr.zone === zone && pr.state === 'replicate' && isRecentlyActive(pr))
    .map(({ id }) => id);
  if (from === 'agent') return chooseAgent(r, sameZonePeers, zone, r.settings.relay?.agent ?? 'first');
  const matchOf = (id: PeerId): number => r.trk.get(id)?.match ?? 0;
  return sameZonePeers.reduce((best, id) => (best === NONE || matchOf(id) > matchOf(best) ? id : best), NONE);
}

/** Queues the leader's request that this follower send another peer a snapshot, and serves it at once if a snapshot is available. */
export function queueSnapshotRequest(r: Raft, request: Message): void {
  r.snapshotRequests = [...r.snapshotRequests, request];
  sendRequestedSnapshots(r);
}

/**
 * Serves the leader's queued requests to send other peers a snapshot. A request waits until a snapshot is available, is rejected if that
 * snapshot would not help the receiver, and is dropped if it is of an older term.
 */
export function sendRequestedSnapshots(r: Raft): void {
  const { snapshotRequests } = r;
  if (snapshotRequests.length === 0) return;
  r.snapshotRequests = SHARED_EMPTY_LIST;
  for (const request of snapshotRequests) {
    const [head] = request.responses;
    if (head === undefined || request.term !== r.term) continue;
    const snapshot = r.log.hasPendingSnapshot() ? null : r.log.storage.snapshot(0);
    if (snapshot === null && !r.log.hasPendingSnapshot()) {
      r.snapshotRequests = [...r.snapshotRequests, request];
    } else if (snapshot === null || !isUsableSnapshot(snapshot, request.index, head.to)) {
      const response = r.draft('MsgBroadcastResp', request.from);
      response.term = r.term;
      response.reject = true;
      response.responses = request.responses;
      r.sendNow(response);
    } else {
      r.sendNow({ ...head, snapshot });
    }
  }
}

/** True if the leader's log continues from the snapshot, and the snapshot's membership includes the target. */
function isUsableSnapshot({ index, confState }: Snapshot, least: number, target: PeerId): boolean {
  return index >= least && isMember(confState, target);
}

function isMember({ voters, learners, votersOutgoing }: ConfState, id: PeerId): boolean {
  return voters.includes(id) || learners.includes(id) || votersOutgoing.includes(id);
}

/**
 * Handles a neighbour's refusal to send a snapshot. Returns the target that the leader must now serve, or `NONE` if the refusal is stale.
 */
export function onSnapshotRefused(r: Raft, m: Message): PeerId {
  const target = m.responses[0]?.to ?? NONE;
  const pr = r.trk.get(target);
  if (pr === undefined || pr.state !== 'snapshot' || pr.relay?.agent !== m.from) return NONE;
  forgetSnapshot(pr);
  return target;
}

/** Abandons the snapshot in flight, and returns the follower to the probe state. */
export function forgetSnapshot(pr: Progress): void {
  pr.pendingSnapshot = 0;
  pr.becomeProbe();
}
