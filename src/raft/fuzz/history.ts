import { AssertionError } from '../../base/assert.ts';
import { Rng } from '../../base/rng.ts';
import type { RuleId } from '../config.ts';
import { describeConfig } from '../membership-config.ts';
import type { AgentPolicy, RelayMode, RelaySettings, SnapshotSource } from '../relay.ts';
import type { ConfChangeSingle, ConfChangeTransition, Snapshot } from '../types.ts';
import { PropertyViolation, Oracle, type Property } from './oracle.ts';
import { reportLostSnapshots, removesMajority, swapAll, wouldEmpty } from './membership.ts';
import {
  playFigure8,
  playJointCut,
  playLateAnswer,
  playLateRelay,
  playRivals,
  playSilence,
} from './plays.ts';
import { PROFILES, WEIGHTS, weightedActions, type Action, type Profile } from './profiles.ts';
import { FuzzCluster } from './cluster.ts';
import { BASE, FuzzPeer, type FuzzSettings } from './world.ts';

/** The options of one history: a seeded run of random actions and faults on a Raft group. */
export interface HistoryOptions {
  /** The number of random actions before all faults are healed. */
  readonly actions: number;
  /** Rules of the core to switch off. */
  readonly off: readonly RuleId[];
  /** True for asynchronous storage writes. With 'random', each history draws the value. */
  readonly asyncStorage: boolean | 'random';
  /** True for follower replication. With 'random', each history draws the value. */
  readonly relays: boolean | 'random';
  readonly profile: Profile | 'random';
}

/** The default options, with enough actions for a few terms and faults. */
export const DEFAULT_HISTORY: HistoryOptions = {
  actions: 2000,
  off: [],
  asyncStorage: 'random',
  relays: 'random',
  profile: 'random',
};

/** The result of one fuzzed run (history): the property that it violated, if any, and counts of what happened in it. */
export interface HistoryReport {
  readonly seed: number;
  readonly broken: Property | null;
  readonly message: string;
  readonly committed: number;
  readonly terms: number;
  readonly confChanges: number;
  readonly snapshots: number;
  readonly reads: number;
  /** The number of messages that followers forwarded on the leader's behalf. */
  readonly relayed: number;
}

const CALM_ROUNDS_MAX = 600;
const RELAY_MODES: readonly RelayMode[] = ['broadcast', 'ranges', 'forward', 'pull'];
const AGENT_POLICIES: readonly AgentPolicy[] = ['first', 'max-match', 'min-match', 'random', 'sticky'];
const SNAPSHOT_SOURCES: readonly SnapshotSource[] = ['leader', 'agent', 'nearest'];

/** Runs the history of one seed: a phase of random faults, then a phase without faults. Every step is checked. */
export function runHistory(seed: number, options: HistoryOptions = DEFAULT_HISTORY): HistoryReport {
  const history = new History(seed, options);
  let violatedProperty: Property | null = null;
  let message = '';
  try {
    history.runFaults();
    history.healAndConverge();
  } catch (error) {
    if (error instanceof PropertyViolation) {
      violatedProperty = error.property;
    } else if (error instanceof AssertionError) {
      violatedProperty = 'assertion';
    } else {
      throw error;
    }
    message = error.message;
  }
  return { seed, broken: violatedProperty, message, ...history.totals() };
}

class History {
  private readonly options: HistoryOptions;
  private readonly rng: Rng;
  private readonly profile: Profile;
  private readonly weightedActions: readonly Action[];
  private readonly oracle: Oracle;
  private readonly cluster: FuzzCluster;
  private readonly votesCarryCommit: boolean;
  /** True if a follower that forwards the leader's entries may have to fetch them from disk first. */
  private readonly fetchesAsync: boolean;
  private confChanges = 0;
  private reads = 0;

  constructor(seed: number, options: HistoryOptions) {
    this.options = options;
    this.rng = Rng.fromSeed(seed).fork('raft fuzz');
    const { rng } = this;
    const randomProfile = PROFILES[rng.below(PROFILES.length)] as Profile;
    this.profile = options.profile === 'random' ? randomProfile : options.profile;
    this.weightedActions = weightedActions(WEIGHTS[this.profile]);
    const voters = drawBiased(rng, 3, 5, 4);
    const total = voters + sparePeers(this.profile, voters);
    const settings = this.settings();
    this.oracle = new Oracle(BASE, settings.checkQuorum === true ? settings.electionTick : null);
    this.cluster = new FuzzCluster(rng, this.oracle);
    this.fetchesAsync = settings.asyncLogFetch === true;
    this.votesCarryCommit = settings.voteCarriesCommit === true;
    const ids = Array.from({ length: voters }, (_, i) => i + 1);
    const first: Snapshot = {
      index: BASE,
      term: 1,
      confState: { voters: ids, learners: [], votersOutgoing: [], learnersNext: [], autoLeave: false },
      data: { bytes: 1, text: '0' },
    };
    for (let id = 1; id <= total; id++) {
      this.cluster.peers.push(
        new FuzzPeer(id, settings, rng.fork(`peer ${id}`), this.oracle, id <= voters ? first : null),
      );
    }
    this.cluster.heal();
    if (settings.relay !== null) this.cluster.placeInZones(rng.fork('zones'));
  }

  private settings(): FuzzSettings {
    const { rng, options } = this;
    const limited = rng.chance(1, 2);
    return {
      electionTick: 6,
      heartbeatTick: 2,
      preVote: rng.chance(1, 2),
      checkQuorum: rng.chance(1, 2),
      asyncStorageWrites: options.asyncStorage === 'random' ? rng.chance(3, 4) : options.asyncStorage,
      stepDownOnRemoval: rng.chance(1, 2),
      skipBcastCommit: rng.chance(1, 4),
      voteCarriesCommit: rng.chance(1, 2),
      maxSizePerMsg: limited || this.profile === 'rivals' ? smallMessageSize(rng) : Infinity,
      maxCommittedSizePerReady: limited ? 100 : Infinity,
      maxInflightMsgs: limited ? 3 : 64,
      maxInflightBytes: limited ? 200 : Infinity,
      maxUncommittedSize: limited ? 400 : Infinity,
      ...this.relaySettings(),
      rules: { off: options.off },
    };
  }

  /**
   * Draws the settings of follower replication. They have their own random stream, so that these draws do not alter runs without follower
   * replication.
   */
  private relaySettings(): { relay: RelaySettings | null; asyncLogFetch: boolean } {
    const rng = this.rng.fork('relays');
    const usesRelays = this.options.relays === 'random' ? rng.chance(1, 2) : this.options.relays;
    if (!usesRelays) return { relay: null, asyncLogFetch: false };
    const relay: RelaySettings = {
      mode: RELAY_MODES[rng.below(RELAY_MODES.length)] as RelayMode,
      agent: AGENT_POLICIES[rng.below(AGENT_POLICIES.length)] as AgentPolicy,
      after: rng.chance(1, 2) ? 'append' : 'fsync',
      onReject: rng.chance(1, 2) ? 'empty-append' : 'abort',
      afterMiss: rng.chance(1, 2) ? 'again' : 'direct',
      snapshotFrom: SNAPSHOT_SOURCES[rng.below(SNAPSHOT_SOURCES.length)] as SnapshotSource,
    };
    return { relay, asyncLogFetch: rng.chance(1, 2) };
  }

  totals(): Omit<HistoryReport, 'seed' | 'broken' | 'message'> {
    return {
      committed: this.oracle.maxCommitted - BASE,
      terms: Math.max(...this.cluster.peers.map((peer) => peer.raw.term)),
      confChanges: this.confChanges,
      snapshots: this.cluster.snapshots,
      reads: this.reads,
      relayed: this.cluster.relayed,
    };
  }

  runFaults(): void {
    for (let i = 0; i < this.options.actions; i++) {
      const peer = this.cluster.pick();
      this.act(peer);
      this.oracle.observe(peer.raw);
      if (i % 64 === 63) this.checkLogs();
      if (this.fetchesAsync && i % 500 === 499) playLateRelay(this.cluster);
    }
    this.checkLogs();
  }

  private checkLogs(): void {
    this.oracle.checkLogMatching(this.cluster.peers.map((peer) => peer.raw));
  }

  private act(peer: FuzzPeer): void {
    const { rng } = this;
    const { raw } = peer;
    const action = this.weightedActions[rng.below(this.weightedActions.length)] as Action;
    switch (action) {
      case 'deliver':
        return this.cluster.deliverOne();
      case 'work':
        return this.cluster.doOneTask(peer);
      case 'tick':
        return this.cluster.tick(peer);
      case 'tick-all':
        for (const other of this.cluster.peers) {
          this.cluster.tick(other);
        }
        return;
      case 'propose':
        return this.cluster.propose(rng.chance(3, 4) ? (this.cluster.leader() ?? peer) : peer, 80);
      case 'partition':
        return this.partition();
      case 'heal':
        // A leader's view of the zones can change at any time.
        this.cluster.placeInZones();
        return this.cluster.heal();
      case 'change-members':
        return this.changeMembers(peer);
      case 'transfer':
        raw.transferLeader(this.cluster.pick().id);
        return;
      case 'campaign':
        return raw.campaign();
      case 'read':
        return this.read(peer);
      case 'compact':
        return peer.compact(rng.below(4));
      case 'report':
        return this.report(peer);
      case 'forget':
        raw.forgetLeader();
        return;
      case 'settle':
        return this.cluster.settle(peer);
      case 'crash':
        return peer.crash();
      case 'figure-8':
        return playFigure8(this.cluster);
      case 'rivals':
        return playRivals(this.cluster);
      case 'silence':
        return playSilence(this.cluster);
      case 'late-answer':
        return playLateAnswer(this.cluster);
      case 'joint-cut':
        if (playJointCut(this.cluster, this.votesCarryCommit)) this.confChanges++;
        return;
    }
  }

  private read(peer: FuzzPeer): void {
    this.reads++;
    this.cluster.read(peer);
  }

  private report(peer: FuzzPeer): void {
    const otherPeerId = this.cluster.pick().id;
    if (this.rng.chance(1, 2)) peer.raw.reportUnreachable(otherPeerId);
    else peer.raw.reportSnapshot(otherPeerId, this.rng.chance(1, 2));
  }

  private changeMembers(peer: FuzzPeer): void {
    const { rng } = this;
    const target = this.cluster.leader() ?? peer;
    const changes: ConfChangeSingle[] = [];
    const isSwap = this.profile === 'membership' && rng.chance(1, 3);
    const count = isSwap ? 0 : changeCount(rng);
    if (isSwap) changes.push(...swapAll(target, this.cluster.peers));
    for (let i = 0; i < count; i++) {
      const type = drawBiased(rng, 'add-node', 'remove-node', 'add-learner-node');
      changes.push({ type, nodeId: this.cluster.pick().id });
    }
    if (wouldEmpty(target, changes) || (!this.votesCarryCommit && removesMajority(target, changes))) return;
    this.confChanges++;
    const transition: ConfChangeTransition = drawBiased(rng, 'auto', 'joint-implicit', 'joint-explicit');
    if (count === 1 && rng.chance(1, 2)) {
      target.raw.proposeConfChange({ ...(changes[0] as ConfChangeSingle), v: 1, context: null });
    } else {
      target.raw.proposeConfChange({
        v: 2,
        transition: changes.length === 0 ? 'auto' : transition,
        changes,
        context: null,
      });
    }
    this.oracle.observe(target.raw);
  }

  private partition(): void {
    const leader = this.cluster.leader();
    if (this.profile === 'membership' && leader !== null && this.rng.chance(1, 2)) {
      // Put the leader and the joining peers on one side, and the other old voters on the other.
      const oldVoters = [...leader.raw.config.incoming, ...leader.raw.config.outgoing];
      this.cluster.split(({ id }) => (id !== leader.id && oldVoters.includes(id) ? 1 : 0));
      return;
    }
    const groupCount = 2 + this.rng.below(2);
    this.cluster.split(() => this.rng.below(groupCount));
  }

  /** Heals all faults, then requires that a leader is elected and that all members apply its whole log. */
  healAndConverge(): void {
    this.cluster.heal();
    const { rng } = this;
    for (const peer of this.cluster.peers) if (rng.chance(1, 3)) peer.crash();
    let hasProposed = false;
    for (let round = 0; round < CALM_ROUNDS_MAX; round++) {
      const members = this.cluster.members();
      for (const peer of this.cluster.peers) {
        // A removed peer still responds, but must not disrupt the group by campaigning.
        if (!members.includes(peer)) peer.raw.setRandomizedElectionTimeout(Infinity);
        this.cluster.tick(peer);
      }
      for (let i = 0; i < 4; i++) this.cluster.exchange();
      const leader = this.cluster.leader();
      if (leader === null || !members.includes(leader)) continue;
      if (round % 8 === 7) reportLostSnapshots(leader);
      if (!hasProposed || !leader.raw.committedInTerm()) {
        hasProposed =
          leader.raw.propose({ bytes: 1, text: `calm${round}` }) === 'ok' && leader.raw.committedInTerm();
        continue;
      }
      if (members.every((peer) => peer.machine.applied === leader.raw.lastIndex)) {
        this.checkLogs();
        return;
      }
    }
    throw new PropertyViolation('no-progress', this.describeStuck());
  }

  private describeStuck(): string {
    const peers = this.cluster.peers.map(
      ({ id, raw, machine }) =>
        `${id}: ${raw.role} term ${raw.term} lead ${raw.lead} log ${raw.firstIndex}-${raw.lastIndex} commit ${raw.committed} applied ${machine.applied} ${describeConfig(raw.config)}`,
    );
    return `nothing moved for ${CALM_ROUNDS_MAX} rounds: ${peers.join('; ')}`;
  }
}

/** Returns `likeliest` in half of the draws, and each of the other two values in a quarter. */
function drawBiased<const T>(rng: Rng, likeliest: T, second: T, third: T): T {
  if (rng.chance(1, 2)) return likeliest;
  return rng.chance(1, 2) ? second : third;
}

/** Returns the number of peers that start outside the group and can be added later. */
function sparePeers(profile: Profile, voters: number): number {
  if (profile === 'elections') return 0;
  return profile === 'membership' || profile === 'joint' ? voters : 2;
}

/** Draws a message size limit that fits one entry, or a few. */
function smallMessageSize(rng: Rng): number {
  return rng.chance(1, 2) ? 1 : 60;
}

/** Draws the number of steps in a membership change: usually 1, otherwise 0 to 3. */
function changeCount(rng: Rng): number {
  return rng.chance(1, 2) ? 1 : rng.below(4);
}
