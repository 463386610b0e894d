import { SHARED_EMPTY_LIST } from '../base/lists.ts';
import type { Raft } from './core.ts';
import { endOf } from './message.ts';
import type { Progress, RelayProgress } from './progress.ts';
import { NONE, type Message, type PeerId } from './types.ts';

/**
 * Follower replication: a leader sends its entries once to each other zone, and the peer that gets them there passes
 * them on. Proposed for TiKV and never shipped (tikv/rfcs#98, tikv/raft-rs#485).
 *
 *     leader ── MsgBroadcast {entries, heads} ──▶ agent ── MsgApp, in the leader's name ──▶ targets
 *       ▲                                           │                                         │
 *       └───────────────────────── MsgAppResp, each for itself ───────────────────────────────┘
 *
 * A head is an append to one target without its entries. The leader keeps the progress of everybody, as if it had sent
 * the entries itself. What an agent fails to pass on is found missing like any lost append. This file is the leader's
 * side, `relay-agent.ts` the agent's; `relay-snapshots.ts` is about snapshots.
 */

/**
 * How the others of a zone get what one of them has. `broadcast`: it comes with their names, and the place in the log that
 * each continues from (raft-rs#485). `ranges`: with names and ranges of indexes alone, so that an agent can vouch for nobody
 * while it cannot take the entries itself (rfcs#98). `forward`: as `broadcast`, and what a single peer lacks a neighbour that
 * has it is asked to send. `pull`: each is told who has it, and asks there.
 */
export type RelayMode = 'broadcast' | 'ranges' | 'forward' | 'pull';

/**
 * Which peer of a zone relays; equals go to the smaller id. `sticky`: whoever did last, as long as it may, then the most
 * advanced.
 */
export type AgentPolicy = 'first' | 'max-match' | 'min-match' | 'random' | 'sticky';

/**
 * Who sends a snapshot to a peer of another zone: the leader, the `agent` of that zone, or the `nearest` peer that could,
 * which may be a learner.
 */
export type SnapshotSource = 'leader' | 'agent' | 'nearest';

/** How a group replicates across zones. */
export interface RelaySettings {
  /** How the others of a zone get what one has. */
  readonly mode: RelayMode;
  /** Which peer of a zone is the agent. */
  readonly agent: AgentPolicy;
  /** Whether an agent passes entries on at once, or when they are on its own disk (as raft-rs orders messages). */
  readonly after: 'append' | 'fsync';
  /** What the targets get when the agent could not take the entries: an append without any, or nothing. */
  readonly onReject: 'empty-append' | 'abort';
  /** A target that missed what its agent had for it: it is given the next entries so `again`, or `direct`ly for a while. */
  readonly afterMiss: 'again' | 'direct';
  /** Who sends snapshots to other zones. */
  readonly snapshotFrom: SnapshotSource;
}

/** Why a leader sends a peer its entries itself. */
export type DirectReason =
  | 'own-zone'
  | 'zone-unknown'
  | 'probing'
  | 'snapshot'
  | 'window-full'
  /** What an agent had for it did not arrive. The next quorum check forgets that. */
  | 'missed'
  /** Nobody else in its zone gets the same entries. */
  | 'alone'
  /** No voter of its zone has been heard from lately. */
  | 'no-agent';

/** Why the next entries reach `id` from the leader directly; null where they travel by an agent, or to one. */
export function whyDirect(r: Raft, id: PeerId): DirectReason | null {
  const pr = r.trk.get(id);
  const reason = whyNotShared(r, pr);
  if (reason !== null || pr === undefined) return reason;
  let others = 0;
  let agents = mayRelay(pr) ? 1 : 0;
  for (const other of r.trk.progress) {
    if (other === pr || other.zone !== pr.zone || whyNotShared(r, other) !== null) continue;
    others++;
    if (mayRelay(other)) agents++;
  }
  if (others === 0) return 'alone';
  return agents === 0 ? 'no-agent' : null;
}

/** What keeps a peer from sharing a message with others of its zone. */
function whyNotShared(r: Raft, pr: Progress | undefined): DirectReason | null {
  const own = r.trk.get(r.id)?.zone ?? 0;
  if (pr === undefined || own === 0 || pr.zone === 0) return 'zone-unknown';
  if (pr.zone === own) return 'own-zone';
  if (pr.state === 'snapshot') return 'snapshot';
  if (pr.state === 'probe') return 'probing';
  if (pr.relay?.missed === true) return 'missed';
  return pr.paused ? 'window-full' : null;
}

/** Learners are served by others and never serve. Right after a quorum check nobody counts as heard yet. */
function mayRelay(pr: Progress): boolean {
  return !pr.isLearner && isHeard(pr);
}

/** It answers: at the latest before the last quorum check. */
export function isHeard(pr: Progress): boolean {
  return pr.recentActive || pr.relay?.heardBefore === true;
}

const NOTHING_YET: RelayProgress = {
  ...{ agent: 0, serves: false, missed: false, askedAt: -1, heardBefore: false },
  ...{ sentAtBeat: 0, sentAtTick: 0, overdue: 0, followedUp: -1 },
};

/** Adds to what is known of a peer where agents relay. */
export function note(pr: Progress, news: Partial<RelayProgress>): void {
  pr.relay = { ...(pr.relay ?? NOTHING_YET), ...news };
}

/** A quorum check: whoever was heard before it may still relay, and what was missed before it is forgotten. */
export function noteCheck(pr: Progress): void {
  note(pr, { heardBefore: pr.recentActive, missed: false });
}

/** A heartbeat that serves no read leaves: its answer is followed up for what was sent by now. */
export function noteBeat(pr: Progress): void {
  note(pr, { sentAtBeat: pr.next - 1 });
}

/**
 * A leader's tick: what was sent by the tick before is overdue. An agent that relays after its fsync may need longer than any round
 * trip, so only this clock tells its delay from a loss. The leader then asks at once, without waiting for a heartbeat.
 */
export function tickTargets(r: Raft, settings: RelaySettings): void {
  for (const pr of r.trk.progress) {
    if (pr.relay === null) continue;
    const overdue = pr.relay.sentAtTick;
    note(pr, { overdue, sentAtTick: pr.next - 1 });
    if (settings.after === 'fsync') followUp(r, pr, overdue);
  }
}

/** Of the appends queued from position `from` on, those to one other zone become one message to an agent there. */
export function mergeByZone(r: Raft, from: number, settings: RelaySettings): void {
  const { msgs } = r;
  if (msgs === null || msgs.length - from < 2) return;
  const own = r.trk.get(r.id)?.zone ?? 0;
  if (own === 0) return;
  for (const [zone, group] of appendsByZone(r, msgs, from, own)) {
    if (group.length < 2) continue;
    const agent = chooseAgent(
      r,
      group.map(({ to }) => to),
      zone,
      settings.agent,
    );
    const carrier = group.find(({ to }) => to === agent);
    if (carrier === undefined) continue;
    if (settings.agent === 'sticky') keepAgent(r, zone, agent);
    const end = endOf(carrier);
    // Who would get more than the agent does is served directly.
    const targets = group.filter((m) => m !== carrier && endOf(m) <= end);
    if (targets.length === 0) continue;
    for (const { to } of targets) note(r.trk.get(to) as Progress, { agent: carrier.to });
    if (settings.mode === 'pull') {
      for (const m of targets) msgs[msgs.indexOf(m, from)] = requestOf(r, m, m.to, carrier.to);
      continue;
    }
    const merged = broadcastOf(r, carrier, targets, settings.mode);
    let kept = from;
    for (let i = from; i < msgs.length; i++) {
      const m = msgs[i] as Message;
      if (!targets.includes(m)) msgs[kept++] = m === carrier ? merged : m;
    }
    msgs.length = kept;
  }
}

/** The appends from position `from` on that an agent could carry, by zone. Every receiver loses the agent that it had. */
function appendsByZone(r: Raft, msgs: readonly Message[], from: number, own: number): Map<number, Message[]> {
  const zones = new Map<number, Message[]>();
  for (let i = from; i < msgs.length; i++) {
    const m = msgs[i] as Message;
    const pr = r.trk.get(m.to) as Progress;
    note(pr, { agent: 0 });
    // A probe asks for an answer, and an empty append costs nothing to speak of.
    if (m.type !== 'MsgApp' || m.entries.length === 0 || pr.state !== 'replicate') continue;
    if (pr.relay?.missed === true) continue;
    if (pr.zone === 0 || pr.zone === own) continue;
    const group = zones.get(pr.zone);
    if (group === undefined) zones.set(pr.zone, [m]);
    else group.push(m);
  }
  return zones;
}

/** Appends to one peer that was behind, queued from position `from` on: a neighbour that has the entries is asked to send them. */
export function shareCatchUp(r: Raft, from: number, id: PeerId): void {
  const { msgs, trk } = r;
  const pr = trk.get(id);
  const own = trk.get(r.id)?.zone ?? 0;
  if (msgs === null || pr === undefined || own === 0 || pr.zone === 0 || pr.zone === own) return;
  if (pr.relay?.missed === true || pr.relay?.askedAt === pr.match) return;
  for (let i = from; i < msgs.length; i++) {
    const m = msgs[i] as Message;
    if (m.type !== 'MsgApp' || m.to !== id || m.entries.length === 0) continue;
    const agent = neighbourWith(r, pr, endOf(m));
    if (agent === NONE) continue;
    msgs[i] = requestOf(r, m, agent, NONE);
    note(pr, { agent, askedAt: pr.match });
  }
}

/** The first other peer in the zone of `pr` that may relay and will have the entries up to `end`; NONE without one. */
function neighbourWith(r: Raft, pr: Progress, end: number): PeerId {
  for (const other of r.trk.progress)
    if (other.id !== pr.id && other.zone === pr.zone && mayRelay(other) && willHave(other, end))
      return other.id;
  return NONE;
}

/** Its entries come by another peer. */
function hasAgent(pr: Progress): boolean {
  return pr.relay !== null && pr.relay.agent !== 0;
}

/** What was sent to a peer on the same connection arrives there before what is sent now. */
function willHave(pr: Progress, index: number): boolean {
  return pr.match >= index || (pr.state === 'replicate' && !hasAgent(pr) && pr.next > index);
}

/**
 * A broadcast without entries: whoever has the log up to the last entry of `append` shall send them from there. `holder`:
 * the receiver is the target and is to ask that one.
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

/** Of `ids` in one zone, the one that is to pass on; 0 where nobody may. */
export function chooseAgent(r: Raft, ids: readonly PeerId[], zone: number, policy: AgentPolicy): PeerId {
  const of = (id: PeerId): Progress => r.trk.get(id) as Progress;
  const candidates = ids.filter((id) => mayRelay(of(id)));
  const [first] = candidates;
  if (first === undefined) return NONE;
  if (policy === 'first') return first;
  if (policy === 'random') {
    // From the state and not from the peer's stream of chance, which decides election timeouts.
    const mixed = Math.imul(r.log.lastIndex ^ (zone << 16), 0x9e3779b1) ^ r.term;
    return candidates[((mixed ^ (mixed >>> 15)) >>> 0) % candidates.length] as PeerId;
  }
  if (policy === 'sticky') {
    const before = candidates.find((id) => of(id).relay?.serves === true);
    if (before !== undefined) return before;
  }
  const sign = policy === 'min-match' ? -1 : 1;
  return candidates.reduce((best, id) => (sign * (of(id).match - of(best).match) > 0 ? id : best));
}

/** `agent` serves its zone from now on, and nobody else there. */
function keepAgent(r: Raft, zone: number, agent: PeerId): void {
  for (const pr of r.trk.progress) {
    const serves = pr.id === agent;
    if (pr.zone === zone && (pr.relay?.serves ?? false) !== serves) note(pr, { serves });
  }
}

function broadcastOf(r: Raft, carrier: Message, targets: readonly Message[], mode: RelayMode): Message {
  const m = r.draft('MsgBroadcast', carrier.to);
  m.term = carrier.term;
  m.index = carrier.index;
  m.logTerm = carrier.logTerm;
  m.entries = carrier.entries;
  m.commit = carrier.commit;
  const ranges = mode === 'ranges';
  m.responses = targets.map((target) => ({
    ...target,
    entries: SHARED_EMPTY_LIST,
    logTerm: ranges ? 0 : target.logTerm,
  }));
  return m;
}

/**
 * A target answered the heartbeat with `context`. An append that asks for entries still under way would overtake them and be refused.
 * An agent that relays at once has had a round trip for what was sent before that heartbeat. Heartbeats for reads overlap, so their
 * answers prove no such thing. True when that is all there is to ask.
 */
export function askTarget(r: Raft, pr: Progress, context: string): boolean {
  if (pr.relay === null) return false;
  const hadTime = r.settings.relay?.after === 'append' && context === '';
  return followUp(r, pr, hadTime ? pr.relay.sentAtBeat : pr.relay.overdue);
}

/** Asks a target for `index` with an empty append, unless it has acknowledged that. False when it must be served like any follower. */
function followUp(r: Raft, pr: Progress, index: number): boolean {
  if (!hasAgent(pr) || pr.state !== 'replicate') return false;
  if (pr.match >= index) return true;
  const logTerm = r.log.termAt(index);
  if (logTerm < 0) return false;
  const m = r.draft('MsgApp', pr.id);
  m.term = r.term;
  m.index = index;
  m.logTerm = logTerm;
  m.commit = r.log.committed;
  r.leave(m);
  note(pr, { followedUp: index });
  return true;
}

/** A target refused the append after `index`: if that was a follow-up, it lacks what an agent had for it. */
export function noticeMiss(r: Raft, pr: Progress, index: number): void {
  if (!hasAgent(pr) || index !== pr.relay?.followedUp) return;
  note(pr, { agent: 0, missed: r.settings.relay?.afterMiss === 'direct' });
}

/** The targets of an agent that cannot be reached: what it was given for them last may have got lost with it. */
export function orphansOf(r: Raft, agent: PeerId): PeerId[] {
  const orphans: PeerId[] = [];
  for (const pr of r.trk.progress) {
    const { id } = pr;
    if (pr.relay?.agent !== agent) continue;
    if (pr.state === 'snapshot' || (pr.state === 'replicate' && pr.match + 1 < pr.next)) orphans.push(id);
  }
  return orphans;
}
