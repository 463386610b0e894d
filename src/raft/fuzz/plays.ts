import { makeMessage } from '../message.ts';
import type { ConfChangeSingle } from '../types.ts';
import { removesMajority, wouldEmpty } from './membership.ts';
import type { FuzzCluster } from './cluster.ts';
import type { FuzzPeer } from './world.ts';

/**
 * Short scripted sequences that reach states which random actions rarely do: rival leaders that each have entries the other lacks (paper
 * figure 8), and joint configurations with one half cut off. Any step can fail. Random actions continue from whatever state results.
 */

/** The most rounds of messages that an election takes without faults. */
const ELECTION_ROUNDS = 12;
const MAX_CAMPAIGNS = 4;

/** Tries to elect `candidate` with the votes of `voters`, with all other peers isolated. Returns false if it fails. */
function elect(stage: FuzzCluster, candidate: FuzzPeer, voters: readonly FuzzPeer[]): boolean {
  stage.dropAllMessages();
  stage.split((peer) => (peer === candidate || voters.includes(peer) ? 0 : peer.id));
  for (let attempt = 0; attempt < MAX_CAMPAIGNS; attempt++) {
    // A leader of an older term would not campaign until it saw the newer term, so restart it.
    if (candidate.raw.role === 'leader' && attempt > 0) candidate.crash();
    // A peer whose leader's lease is still valid would not grant its vote.
    for (const voter of [candidate, ...voters]) voter.raw.forgetLeader();
    if (candidate.raw.role !== 'leader') stage.campaign(candidate);
    for (let round = 0; round < ELECTION_ROUNDS; round++) {
      const highestTerm = Math.max(...voters.map((voter) => voter.raw.term));
      if (candidate.raw.role === 'leader' && candidate.raw.term >= highestTerm) return true;
      stepElection(stage);
    }
  }
  return false;
}

/**
 * Lets the non-leaders do their pending work, then delivers some messages. Leaders are skipped, so a newly elected leader has sent nothing
 * when this returns.
 */
function stepElection(stage: FuzzCluster): void {
  for (let i = 0; i < 3 * stage.peers.length; i++) {
    const peer = stage.peers[i % stage.peers.length] as FuzzPeer;
    if (peer.raw.role !== 'leader') stage.settle(peer);
  }
  for (let i = 0; i < 8; i++) stage.deliverOne();
}

/** Makes `candidate` campaign after `voters` have forgotten their leader. Unlike {@link elect}, it does not partition the network. */
function campaignAmong(stage: FuzzCluster, candidate: FuzzPeer, voters: readonly FuzzPeer[]): void {
  for (let attempt = 0; attempt < 2 && candidate.raw.role !== 'leader'; attempt++) {
    for (const voter of voters) voter.raw.forgetLeader();
    stage.campaign(candidate);
    for (let i = 0; i < 6; i++) stage.exchange();
  }
}

/** Exchanges messages until the leader has committed its whole log, and stops before the followers learn the commit index. */
function exchangeUntilCommitted(stage: FuzzCluster, leader: FuzzPeer): void {
  for (let i = 0; i < 6 && leader.raw.committed < leader.raw.lastIndex; i++) stage.exchange();
}

/** Returns two random voters and a list of the remaining voters, or null if there are fewer than three. */
function pickVoters(stage: FuzzCluster): readonly [FuzzPeer, FuzzPeer, readonly FuzzPeer[]] | null {
  const { rng } = stage;
  const members = stage.members().filter((peer) => peer.raw.config.incoming.includes(peer.id));
  if (members.length < 3) return null;
  const [first] = members.splice(rng.below(members.length), 1);
  const [second] = members.splice(rng.below(members.length), 1);
  return [first as FuzzPeer, second as FuzzPeer, members];
}

/** Isolates a leader and proposes `count` entries, which no other peer receives. */
function proposeIsolated(stage: FuzzCluster, peer: FuzzPeer, count: number): void {
  stage.split((other) => (other === peer ? 1 : 0));
  for (let i = 0; i < count; i++) {
    stage.propose(peer, 4);
    if (stage.rng.chance(1, 2)) stage.settle(peer);
  }
  stage.settle(peer);
  stage.dropAllMessages();
}

/**
 * Plays figure 8 of the paper. A leads and appends entries without replicating them. B is elected without A and does the same. A is elected
 * without B and starts to replicate its old entries. Before A finishes, B is elected again.
 */
export function playFigure8(stage: FuzzCluster): void {
  const { rng } = stage;
  const chosenVoters = pickVoters(stage);
  if (chosenVoters === null) return;
  const [a, b, others] = chosenVoters;
  if (!elect(stage, a, [...others, b])) return;
  for (let i = rng.below(4); i > 0; i--) stage.exchange();
  proposeIsolated(stage, a, 1 + rng.below(3));
  if (!elect(stage, b, others)) return;
  proposeIsolated(stage, b, rng.below(3));
  if (rng.chance(1, 2)) a.crash();
  if (!elect(stage, a, others)) return;
  stage.randomSteps(10 + rng.below(60));
  if (rng.chance(1, 2)) b.crash();
  if (rng.chance(1, 4)) a.crash();
  elect(stage, b, others);
  stage.heal();
}

/**
 * Gives two rival leaders long divergent logs, elects one, and heals the network. To find where the logs match, the winner may use about
 * one probe per term, not one per entry.
 */
export function playRivals(stage: FuzzCluster): void {
  const { rng } = stage;
  const chosenVoters = pickVoters(stage);
  if (chosenVoters === null) return;
  const [a, b, others] = chosenVoters;
  if (!elect(stage, a, [...others, b])) return;
  for (let i = 0; i < 3; i++) stage.exchange();
  proposeIsolated(stage, a, 24 + rng.below(24));
  if (!elect(stage, b, others)) return;
  proposeIsolated(stage, b, 24 + rng.below(24));
  const [winner, loser] = rng.chance(1, 2) ? [a, b] : [b, a];
  if (!elect(stage, winner, others)) return;
  stage.dropAllMessages();
  stage.heal();
  stage.oracle.countProbes(winner.raw, loser.raw);
  for (let round = 0; round < 100; round++) {
    stage.exchange();
    if (round % 4 === 3) stage.tick(winner);
    if (winner.raw.role !== 'leader' || winner.raw.matchOf(loser.id) === winner.raw.lastIndex) break;
  }
  stage.oracle.endProbes();
}

/**
 * Isolates a follower, reports it unreachable, and compacts the entries it needs. The leader must not send it a snapshot until it responds
 * again.
 */
export function playSilence(stage: FuzzCluster): void {
  const { rng } = stage;
  const chosenVoters = pickVoters(stage);
  if (chosenVoters === null) return;
  const [leader, silent, others] = chosenVoters;
  stage.heal();
  if (!elect(stage, leader, [...others, silent])) return;
  for (let i = 0; i < 4; i++) stage.exchange();
  stage.split((peer) => (peer === silent ? 1 : 0));
  for (let round = 6 + rng.below(12); round > 0; round--) {
    stage.propose(leader, 8);
    stage.exchange();
    stage.tick(leader);
    stage.exchange();
  }
  leader.compact(rng.below(2));
  leader.raw.reportUnreachable(silent.id);
  stage.propose(leader, 8);
  stage.exchange();
  stage.heal();
}

/**
 * Delivers the heartbeat responses for a read a second time, much later. By then another peer leads and has committed more, and the old
 * leader, unaware of that, has received a new read (etcd#20418).
 */
export function playLateAnswer(stage: FuzzCluster): void {
  const { rng } = stage;
  const chosenVoters = pickVoters(stage);
  if (chosenVoters === null) return;
  const [old, next, others] = chosenVoters;
  if (!elect(stage, old, [...others, next])) return;
  for (let i = 0; i < 4; i++) stage.exchange();
  stage.read(old);
  stage.exchange();
  const heartbeatResponses = stage.intercept((m) => m.type === 'MsgHeartbeatResp' && m.to === old.id);
  stage.deliverAll(heartbeatResponses);
  stage.settle(old);
  if (!elect(stage, next, others)) return;
  for (let i = 1 + rng.below(3); i > 0; i--) stage.propose(next, 8);
  for (let i = 0; i < 4; i++) stage.exchange();
  stage.heal();
  stage.read(old);
  stage.settle(old);
  stage.deliverAll(heartbeatResponses);
  stage.settle(old);
}

/**
 * Enters a joint configuration, then partitions the group so that the leader keeps a majority of the new half only. Both sides keep
 * running, and nothing may commit without both halves (paper §6). Returns true if the change was proposed.
 */
export function playJointCut(stage: FuzzCluster, votesCarryCommit: boolean): boolean {
  const { rng } = stage;
  stage.heal();
  const members = stage.members().filter((peer) => peer.raw.config.incoming.includes(peer.id));
  const leader = members[rng.below(Math.max(1, members.length))];
  if (leader === undefined || !elect(stage, leader, stage.peers)) return false;
  for (let i = 0; i < 4; i++) stage.exchange();
  if (leader.raw.role !== 'leader' || leader.raw.config.outgoing.length > 0) return false;
  const oldVoters = [...leader.raw.config.incoming];
  const changes = jointChanges(stage, leader, votesCarryCommit);
  if (changes.length < 2 || wouldEmpty(leader, changes)) return false;
  leader.raw.proposeConfChange({
    v: 2,
    transition: rng.chance(3, 4) ? 'joint-explicit' : 'joint-implicit',
    changes,
    context: null,
  });
  stage.observe(leader);
  for (let i = 0; i < 400 && leader.raw.config.outgoing.length === 0; i++) stage.randomSteps(1);
  if (leader.raw.role !== 'leader') return true;
  // The leader's side of the partition has the leader, all added voters, and sometimes one other old voter.
  const keptVoterId = rng.chance(1, 4) ? oldVoters[rng.below(oldVoters.length)] : leader.id;
  const partitionSideOf = (id: number) =>
    id !== leader.id && id !== keptVoterId && oldVoters.includes(id) ? 1 : 0;
  stage.split((peer) => partitionSideOf(peer.id));
  for (let round = 0; round < 8; round++) {
    if (leader.raw.role !== 'leader') break;
    if (rng.chance(3, 4)) stage.propose(leader, 4);
    else leader.raw.proposeConfChange({ v: 2, transition: 'auto', changes: [], context: null });
    if (rng.chance(1, 2)) stage.exchange();
    else stage.randomSteps(20);
    if (round % 3 === 2) stage.tick(leader);
  }
  const otherSidePeers = stage.peers.filter((peer) => partitionSideOf(peer.id) === 1);
  const rival = otherSidePeers[rng.below(Math.max(1, otherSidePeers.length))];
  if (rival === undefined) return true;
  campaignAmong(stage, rival, otherSidePeers);
  stage.heal();
  return true;
}

/**
 * Delays the disk read of a follower that is to forward entries (agent), until the leader has been replaced and the logs have diverged. If
 * the agent then forwarded the entries, their receiver would take them for the new leader's.
 */
export function playLateRelay(stage: FuzzCluster): void {
  const { rng } = stage;
  const chosenVoters = pickVoters(stage);
  if (chosenVoters === null) return;
  const [old, agent, others] = chosenVoters;
  const [next, target] = others;
  if (next === undefined || target === undefined) return;
  if (!elect(stage, old, [...others, agent])) return;
  for (let i = 0; i < 4; i++) {
    stage.propose(old, 8);
    stage.exchange();
  }
  const { term } = old.raw;
  // Among the followers, only the one that will forward entries (`agent`) learns that the next entry is committed, and applies it.
  stage.propose(old, 8);
  exchangeUntilCommitted(stage, old);
  stage.dropAllMessages();
  const commit = Math.min(old.raw.committed, old.raw.matchOf(agent.id));
  if (old.raw.role !== 'leader' || old.raw.term !== term || commit < 1) return;
  stage.deliverAll([makeMessage('MsgHeartbeat', old.id, agent.id, { term, commit })]);
  stage.settle(agent);
  // The next entries reach only `agent`, which is then asked to forward to `target` everything after the commit index of `target`.
  stage.split((peer) => (peer === old || peer === agent ? 0 : peer.id));
  for (let i = 1 + rng.below(3); i > 0; i--) stage.propose(old, 8);
  for (let i = 0; i < 3; i++) stage.exchange();
  const targetCommitIndex = target.raw.committed;
  const index = agent.raw.lastIndex;
  const logTerm = agent.raw.termAt(index);
  if (old.raw.role !== 'leader' || old.raw.term !== term || old.raw.termAt(index) !== logTerm) return;
  const appendHeader = { term, index: targetCommitIndex, logTerm: agent.raw.termAt(targetCommitIndex) };
  // Give up if `agent` has compacted the entry at `targetCommitIndex`. The forged request would lack that entry's term, which a real leader always
  // sends.
  if (appendHeader.logTerm < 0) return;
  const responses = [makeMessage('MsgApp', old.id, target.id, appendHeader)];
  agent.fetchesBlocked = true;
  stage.deliverAll([makeMessage('MsgBroadcast', old.id, agent.id, { term, index, logTerm, responses })]);
  agent.startFetches();
  if (elect(stage, next, others)) {
    // Commit the first entry of the new term, and let only the new leader know it.
    exchangeUntilCommitted(stage, next);
    stage.dropAllMessages();
    stage.heal();
  }
  // Unblock the agent's disk reads only now, because any earlier `settle` could have completed the fetch that must be late.
  agent.fetchesBlocked = false;
  if (next.raw.role !== 'leader') return;
  stage.deliverAll([makeMessage('MsgHeartbeat', next.id, agent.id, { term: next.raw.term })]);
  while (agent.processFetch()) {
    // Complete every pending fetch.
  }
  stage.settle(agent);
  stage.deliverAll(stage.intercept((m) => m.type === 'MsgApp' && m.to === target.id));
  stage.settle(target);
  // The peers that lack the new leader's entries may now form a majority.
  elect(stage, agent, [old, target]);
  stage.heal();
}

/**
 * Returns changes that add all other peers as voters and remove some old voters. A majority of the old voters stays, unless votes carry the
 * commit index.
 */
function jointChanges(stage: FuzzCluster, leader: FuzzPeer, votesCarryCommit: boolean): ConfChangeSingle[] {
  const { rng, peers } = stage;
  const { incoming } = leader.raw.config;
  const changes: ConfChangeSingle[] = peers
    .filter(({ id }) => !incoming.includes(id))
    .map(({ id }) => ({ type: 'add-node', nodeId: id }));
  for (const nodeId of incoming) {
    if (nodeId === leader.id || !rng.chance(1, 2)) continue;
    const change: ConfChangeSingle = { type: 'remove-node', nodeId };
    if (votesCarryCommit || !removesMajority(leader, [...changes, change])) changes.push(change);
  }
  return changes;
}
