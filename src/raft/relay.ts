import { SHARED_EMPTY_LIST } from '../base/lists.ts';
import type { Raft } from './core.ts';
import { endOf } from './message.ts';
import type { Progress, RelayProgress } from './progress.ts';
import { NONE, type Message, type PeerId } from './types.ts';

/**
 * Follower replication: a leader sends its entries once to each remote zone, where one peer, the agent, forwards them to the others. This
 * was proposed for TiKV and never shipped (tikv/rfcs#98, tikv/raft-rs#485).
 *
 *     leader ── MsgBroadcast {entries, heads} ──▶ agent ── MsgApp, in the leader's name ──▶ targets
 *       ▲                                           │                                         │
 *       └───────────────────────── MsgAppResp, each for itself ───────────────────────────────┘
 *
 * A head is an append to one target without its entries. The leader tracks every peer's progress as if it had sent the entries itself, so
 * it detects entries that an agent failed to forward like any lost append. This file is the leader's side, `relay-agent.ts` is the agent's,
 * and `relay-snapshots.ts` covers snapshots.
 */

/**
 * How an agent's entries reach the other peers of its zone.
 * - `broadcast`: the leader's message lists the targets, each with its previous index and term (raft-rs#485).
 * - `ranges`: it lists targets and index ranges without terms, so an agent that rejects the entries can serve no target (rfcs#98).
 * - `forward`: like `broadcast`, and a neighbour is also asked to catch up a single lagging peer.
 * - `pull`: the leader tells each target which peer has the entries, and the target requests them there.
 */
export type RelayMode = 'broadcast' | 'ranges' | 'forward' | 'pull';

/**
 * How a zone's agent is chosen. Ties go to the smaller id. `sticky` keeps the last agent while it is eligible, then acts like `max-match`.
 */
export type AgentPolicy = 'first' | 'max-match' | 'min-match' | 'random' | 'sticky';

/** The sender of snapshots to a remote zone: the leader, that zone's `agent`, or its most up-to-date peer (`nearest`), even a learner. */
export type SnapshotSource = 'leader' | 'agent' | 'nearest';

/** The settings of follower replication across zones. */
export interface RelaySettings {
  /** How an agent's entries reach the other peers of its zone. */
  readonly mode: RelayMode;
  /** The policy that chooses each zone's agent. */
  readonly agent: AgentPolicy;
  /** The time to forward entries: at once (`append`), or once they are on the agent's disk (`fsync`), as raft-rs orders messages. */
  readonly after: 'append' | 'fsync';
  /**
   * What a forwarding follower (agent) sends the other peers of its zone after it has rejected the leader's entries: an empty append, or
   * nothing.
   */
  readonly onReject: 'empty-append' | 'abort';
  /** How a target is served after it missed forwarded entries: through an agent `again`, or `direct`ly until the next quorum check. */
  readonly afterMiss: 'again' | 'direct';
  /** The sender of snapshots to remote zones. */
  readonly snapshotFrom: SnapshotSource;
}

/** The reason that a leader sends entries to a peer directly instead of through an agent. */
export type DirectReason =
  | 'own-zone'
  | 'zone-unknown'
  | 'probing'
  | 'snapshot'
  | 'window-full'
  /** The peer missed entries that its agent was to forward. The next quorum check clears this. */
  | 'missed'
  /** No other peer in the same zone gets the same entries. */
  | 'alone'
  /** No voter in the peer's zone was recently active. */
  | 'no-agent';

/** Returns why the leader will send the next entries to `id` directly, or null if `id` is an agent or is served by one. */
export function whyDirect(r: Raft, id: PeerId): DirectReason | null {
  const pr = r.trk.get(id);
  const reason = whyNotShared(r, pr);
  if (reason !== null || pr === undefined) return reason;
  let otherPeerCount = 0;
  let agentCount = mayRelay(pr) ? 1 : 0;
  for (const other of r.trk.progress) {
    if (other === pr || other.zone !== pr.zone || whyNotShared(r, other) !== null) continue;
    otherPeerCount++;
    if (mayRelay(other)) agentCount++;
  }
  if (otherPeerCount === 0) return 'alone';
  return agentCount === 0 ? 'no-agent' : null;
}

/** Returns why a peer's entries cannot travel in the one `MsgBroadcast` that the leader sends to its zone, or null if they can. */
function whyNotShared(r: Raft, pr: Progress | undefined): DirectReason | null {
  const ownZone = r.trk.get(r.id)?.zone ?? 0;
  if (pr === undefined || ownZone === 0 || pr.zone === 0) return 'zone-unknown';
  if (pr.zone === ownZone) return 'own-zone';
  if (pr.state === 'snapshot') return 'snapshot';
  if (pr.state === 'probe') return 'probing';
  if (pr.relay?.missed === true) return 'missed';
  return pr.paused ? 'window-full' : null;
}

/** True if the peer may act as an agent: it is a voter and was recently active. */
function mayRelay(pr: Progress): boolean {
  return !pr.isLearner && isRecentlyActive(pr);
}

/**
 * True if the peer has responded in this quorum-check interval or the previous one. `recentActive` alone would not do, since each check
 * clears it.
 */
export function isRecentlyActive(pr: Progress): boolean {
  return pr.recentActive || pr.relay?.wasActive === true;
}

const INITIAL_RELAY_PROGRESS: RelayProgress = {
  agent: 0,
  isLastAgent: false,
  missed: false,
  catchUpMatch: -1,
  wasActive: false,
  lastSentAtHeartbeat: 0,
  sentAtTick: 0,
  overdue: 0,
  checkedIndex: -1,
};

/** Updates a peer's follower-replication state with the given fields. */
export function updateRelay(pr: Progress, changes: Partial<RelayProgress>): void {
  pr.relay = { ...(pr.relay ?? INITIAL_RELAY_PROGRESS), ...changes };
}

/**
 * At a quorum check, remembers whether the peer was active, so that it stays eligible to forward entries. Also clears `missed`, so that it
 * can receive forwarded entries again.
 */
export function onQuorumCheck(pr: Progress): void {
  updateRelay(pr, { wasActive: pr.recentActive, missed: false });
}

/**
 * Records the last index sent to the peer before a heartbeat that is not for a read. When the peer responds, the leader checks that the
 * forwarded entries up to that index have arrived.
 */
export function onHeartbeatSent(pr: Progress): void {
  updateRelay(pr, { lastSentAtHeartbeat: pr.next - 1 });
}

/**
 * On a leader's tick, marks the entries sent before the previous tick as overdue. A follower that forwards only after its fsync can take
 * longer than any round trip, so only this timer distinguishes delay from loss. With that setting, the leader checks here that the overdue
 * entries have arrived, without waiting for a heartbeat response.
 */
export function tickTargets(r: Raft, settings: RelaySettings): void {
  for (const pr of r.trk.progress) {
    if (pr.relay === null) continue;
    const overdueIndex = pr.relay.sentAtTick;
    updateRelay(pr, { overdue: overdueIndex, sentAtTick: pr.next - 1 });
    if (settings.after === 'fsync') checkTarget(r, pr, overdueIndex);
  }
}

/** Merges the appends to each remote zone into one message to an agent there. Only messages queued from position `from` on are merged. */
export function mergeByZone(r: Raft, from: number, settings: RelaySettings): void {
  const { msgs } = r;
  if (msgs === null || msgs.length - from < 2) return;
  const ownZone = r.trk.get(r.id)?.zone ?? 0;
  if (ownZone === 0) return;
  for (const [zone, group] of appendsByZone(r, msgs, from, ownZone)) {
    if (group.length < 2) continue;
    const agent = chooseAgent(
      r,
      group.map(({ to }) => to),
      zone,
      settings.agent,
    );
    const agentAppend = group.find(({ to }) => to === agent);
    if (agentAppend === undefined) continue;
    if (settings.agent === 'sticky') keepAgent(r, zone, agent);
    const end = endOf(agentAppend);
    // The forwarding follower (agent) gets entries only up to `end`, so the leader sends an append that ends later directly.
    const targets = group.filter((m) => m !== agentAppend && endOf(m) <= end);
    if (targets.length === 0) continue;
    for (const { to } of targets) updateRelay(r.trk.get(to) as Progress, { agent: agentAppend.to });
    if (settings.mode === 'pull') {
      for (const m of targets) msgs[msgs.indexOf(m, from)] = requestOf(r, m, m.to, agentAppend.to);
      continue;
    }
    const broadcast = broadcastOf(r, agentAppend, targets, settings.mode);
    let writeIndex = from;
    for (let i = from; i < msgs.length; i++) {
      const m = msgs[i] as Message;
      if (!targets.includes(m)) msgs[writeIndex++] = m === agentAppend ? broadcast : m;
    }
    msgs.length = writeIndex;
  }
}

/**
 * Groups by zone the appends in `msgs`, from position `from` on, that a follower could forward. Also resets `relay.agent` of each receiver,
 * so that it counts as served directly.
 */
function appendsByZone(r: Raft, msgs: readonly Message[], from: number, own: number): Map<number, Message[]> {
  const zones = new Map<number, Message[]>();
  for (let i = from; i < msgs.length; i++) {
    const m = msgs[i] as Message;
    const pr = r.trk.get(m.to) as Progress;
    updateRelay(pr, { agent: 0 });
    // A probe needs a prompt response, and an empty append is tiny, so both are sent directly.
    if (m.type !== 'MsgApp' || m.entries.length === 0 || pr.state !== 'replicate') continue;
    if (pr.relay?.missed === true) continue;
    if (pr.zone === 0 || pr.zone === own) continue;
    const zoneMessages = zones.get(pr.zone);
    if (zoneMessages === undefined) zones.set(pr.zone, [m]);
    else zoneMessages.push(m);
  }
  return zones;
}

/** Replaces the appends to the lagging peer `id`, queued from position `from` on, with requests to a neighbour that has the entries. */
export function shareCatchUp(r: Raft, from: number, id: PeerId): void {
  const { msgs, trk } = r;
  const pr = trk.get(id);
  const ownZone = trk.get(r.id)?.zone ?? 0;
  if (msgs === null || pr === undefined || ownZone === 0 || pr.zone === 0 || pr.zone === ownZone) return;
  if (pr.relay?.missed === true || pr.relay?.catchUpMatch === pr.match) return;
  for (let i = from; i < msgs.length; i++) {
    const m = msgs[i] as Message;
    if (m.type !== 'MsgApp' || m.to !== id || m.entries.length === 0) continue;
    const agent = neighbourWith(r, pr, endOf(m));
    if (agent === NONE) continue;
    msgs[i] = requestOf(r, m, agent, NONE);
    updateRelay(pr, { agent, catchUpMatch: pr.match });
  }
}

/** Returns the first other peer in the zone of `pr` that may forward entries and will have them up to `end`, or `NONE`. */
function neighbourWith(r: Raft, pr: Progress, end: number): PeerId {
  for (const other of r.trk.progress)
    if (other.id !== pr.id && other.zone === pr.zone && mayRelay(other) && willHave(other, end))
      return other.id;
  return NONE;
}

/** True if the peer's last entries were sent through an agent. */
function hasAgent(pr: Progress): boolean {
  return pr.relay !== null && pr.relay.agent !== 0;
}

/** True if the peer will have `index` when a message sent now arrives. Connections are ordered, so a direct append in flight counts. */
function willHave(pr: Progress, index: number): boolean {
  return pr.match >= index || (pr.state === 'replicate' && !hasAgent(pr) && pr.next > index);
}

/**
 * Builds a `MsgBroadcast` without entries, which asks a follower to send the entries of `append` from its own log. If `holder` is set, `to`
 * is the peer that needs the entries, and it passes the request on to `holder`.
 */
function requestOf(r: Raft, append: Message, to: PeerId, holder: PeerId): Message {
  const m = r.draft('MsgBroadcast', to);
  m.term = append.term;
  m.index = endOf(append);
  m.logTerm = r.log.termOrZero(m.index);
  m.commit = append.commit;
  m.vote = holder;
  m.responses = [{ ...append, entries: SHARED_EMPTY_LIST }];
  return m;
}

/** Chooses the agent among the peers `ids` of one zone. Returns `NONE` if none is eligible. */
export function chooseAgent(r: Raft, ids: readonly PeerId[], zone: number, policy: AgentPolicy): PeerId {
  const progressOf = (id: PeerId): Progress => r.trk.get(id) as Progress;
  const candidates = ids.filter((id) => mayRelay(progressOf(id)));
  const [first] = candidates;
  if (first === undefined) return NONE;
  if (policy === 'first') return first;
  if (policy === 'random') {
    // Hash the state instead of drawing from the peer's random stream, so that election timeouts are not affected.
    const hash = Math.imul(r.log.lastIndex ^ (zone << 16), 0x9e3779b1) ^ r.term;
    return candidates[((hash ^ (hash >>> 15)) >>> 0) % candidates.length] as PeerId;
  }
  if (policy === 'sticky') {
    const previousAgent = candidates.find((id) => progressOf(id).relay?.isLastAgent === true);
    if (previousAgent !== undefined) return previousAgent;
  }
  const sign = policy === 'min-match' ? -1 : 1;
  return candidates.reduce((best, id) =>
    sign * (progressOf(id).match - progressOf(best).match) > 0 ? id : best,
  );
}

/** Marks `agent` as the only current agent of its zone. */
function keepAgent(r: Raft, zone: number, agent: PeerId): void {
  for (const pr of r.trk.progress) {
    const isAgent = pr.id === agent;
    if (pr.zone === zone && (pr.relay?.isLastAgent ?? false) !== isAgent)
      updateRelay(pr, { isLastAgent: isAgent });
  }
}

function broadcastOf(r: Raft, agentAppend: Message, targets: readonly Message[], mode: RelayMode): Message {
  const m = r.draft('MsgBroadcast', agentAppend.to);
  m.term = agentAppend.term;
  m.index = agentAppend.index;
  m.logTerm = agentAppend.logTerm;
  m.entries = agentAppend.entries;
  m.commit = agentAppend.commit;
  const ranges = mode === 'ranges';
  m.responses = targets.map((target) => ({
    ...target,
    entries: SHARED_EMPTY_LIST,
    logTerm: ranges ? 0 : target.logTerm,
  }));
  return m;
}

/**
 * Handles a heartbeat response from a peer that receives forwarded entries: checks with an empty append that they arrived. A check for
 * entries still in flight would overtake them and be rejected. If forwarding is immediate, everything sent before the heartbeat has had a
 * round trip to arrive. That is not so for heartbeats with a read `context`, which overlap. For those, and if forwarding waits for the
 * fsync, only overdue entries are checked. Returns false if the peer needs a normal append.
 */
export function checkTargetAfterHeartbeat(r: Raft, pr: Progress, context: string): boolean {
  if (pr.relay === null) return false;
  const hadTime = r.settings.relay?.after === 'append' && context === '';
  return checkTarget(r, pr, hadTime ? pr.relay.lastSentAtHeartbeat : pr.relay.overdue);
}

/**
 * Sends an empty append to check that forwarded entries up to `index` have reached the peer, unless the peer has acknowledged them. Returns
 * false if the peer needs a normal append.
 */
function checkTarget(r: Raft, pr: Progress, index: number): boolean {
  if (!hasAgent(pr) || pr.state !== 'replicate') return false;
  if (pr.match >= index) return true;
  const logTerm = r.log.termAt(index);
  if (logTerm < 0) return false;
  const m = r.draft('MsgApp', pr.id);
  m.term = r.term;
  m.index = index;
  m.logTerm = logTerm;
  m.commit = r.log.committed;
  r.sendNow(m);
  updateRelay(pr, { checkedIndex: index });
  return true;
}

/**
 * Handles a peer's rejection of the append after `index`. If the leader sent that append to check that forwarded entries had arrived,
 * records that the peer missed them.
 */
export function noticeMiss(r: Raft, pr: Progress, index: number): void {
  if (!hasAgent(pr) || index !== pr.relay?.checkedIndex) return;
  updateRelay(pr, { agent: 0, missed: r.settings.relay?.afterMiss === 'direct' });
}

/** Returns the targets of an unreachable agent that have unacknowledged entries or a snapshot, which may have been lost with the agent. */
export function affectedTargetsOf(r: Raft, agent: PeerId): PeerId[] {
  const orphanedPeers: PeerId[] = [];
  for (const pr of r.trk.progress) {
    const { id } = pr;
    if (pr.relay?.agent !== agent) continue;
    if (pr.state === 'snapshot' || (pr.state === 'replicate' && pr.match + 1 < pr.next))
      orphanedPeers.push(id);
  }
  return orphanedPeers;
}
