import type { Rng } from '../../base/rng.ts';
import type { Message, PeerId } from '../types.ts';
import type { Oracle } from './oracle.ts';
import type { FuzzPeer } from './world.ts';

/** The most messages in flight. Beyond this, the oldest are dropped. */
const NETWORK_MAX = 200;

/** The peers of one fuzzed run (history), the network between them, and the oracle that checks both for violations. */
export class FuzzCluster {
  readonly rng: Rng;
  readonly oracle: Oracle;
  readonly peers: FuzzPeer[] = [];
  snapshots = 0;
  private network: Message[] = [];
  /** Each peer's side of the partition, by peer id. Only peers on the same side can communicate. */
  private groups: number[] = [];
  private proposals = 0;
  /** The number of messages that followers forwarded on the leader's behalf. */
  relayed = 0;
  /** By forwarded message, the follower that forwarded it. Partitions apply to that follower, not to the sender named in the message. */
  private readonly agents = new WeakMap<Message, PeerId>();
  /** The random stream for zone assignments. Null without follower replication. */
  private zoneRng: Rng | null = null;

  constructor(rng: Rng, oracle: Oracle) {
    this.rng = rng;
    this.oracle = oracle;
  }

  /** Returns a random peer. */
  pick(): FuzzPeer {
    return this.peers[this.rng.below(this.peers.length)] as FuzzPeer;
  }

  /** Returns the leader with the highest term, or null. */
  leader(): FuzzPeer | null {
    let bestPeer: FuzzPeer | null = null;
    for (const peer of this.peers) {
      if (peer.raw.role === 'leader' && (bestPeer === null || peer.raw.term > bestPeer.raw.term))
        bestPeer = peer;
    }
    return bestPeer;
  }

  /** Returns the group's members according to the peer with the highest applied index. */
  members(): readonly FuzzPeer[] {
    let newestPeer = this.peers[0] as FuzzPeer;
    for (const peer of this.peers) if (peer.machine.applied > newestPeer.machine.applied) newestPeer = peer;
    const ids: readonly PeerId[] = newestPeer.members();
    return this.peers.filter((peer) => ids.includes(peer.id));
  }

  /** Assigns each peer a new random zone, sometimes 0 for unknown. */
  placeInZones(rng: Rng | null = this.zoneRng): void {
    this.zoneRng = rng;
    if (rng === null) return;
    const zones = this.peers.map(() => (rng.chance(1, 8) ? 0 : 1 + rng.below(2)));
    for (const peer of this.peers) peer.learnZones(zones);
  }

  /** Removes the partition. */
  heal(): void {
    this.split(() => 0);
  }

  /** Partitions the network: peers can communicate only if `groupOf` gives them the same number. */
  split(groupOf: (peer: FuzzPeer) => number): void {
    this.groups = [0, ...this.peers.map(groupOf)];
  }

  /** Drops all messages in flight. */
  dropAllMessages(): void {
    this.network = [];
  }

  /** Removes and returns the messages in flight that match `wanted`, so that the caller can deliver them late or twice. */
  intercept(wanted: (m: Message) => boolean): readonly Message[] {
    const takenMessages = this.network.filter(wanted);
    this.network = this.network.filter((m) => !wanted(m));
    return takenMessages;
  }

  /** Delivers the messages now, except those that the partition blocks. */
  deliverAll(messages: readonly Message[]): void {
    for (const m of messages) this.deliver(m);
  }

  /**
   * Starts a read on the peer. The read's context records the highest commit index so far, so that the oracle can check that the read index
   * is at least as high.
   */
  read(peer: FuzzPeer): void {
    peer.raw.readIndex(String(this.oracle.maxCommitted));
  }

  /** Has the oracle check the peer's current state. */
  observe(peer: FuzzPeer): void {
    this.oracle.observe(peer.raw);
  }

  /** Ticks the peer once. */
  tick(peer: FuzzPeer): void {
    peer.raw.tick();
    this.oracle.observeTick(peer.raw);
    this.observe(peer);
  }

  /** Makes the peer campaign, as if its election timeout had elapsed. */
  campaign(peer: FuzzPeer): void {
    peer.raw.campaign();
    this.observe(peer);
  }

  /** Proposes a unique payload of up to `bytesMax` bytes. */
  propose(peer: FuzzPeer, bytesMax: number): void {
    peer.raw.propose({ bytes: 1 + this.rng.below(bytesMax), text: `p${++this.proposals}` });
    this.observe(peer);
  }

  /** Does one piece of the peer's pending work, chosen at random. */
  doOneTask(peer: FuzzPeer): void {
    peer.makeSnapshot();
    // Disk reads are slow, so one completes only now and then.
    if (!peer.fetchesBlocked && this.zoneRng?.chance(1, 6) === true) peer.processFetch();
    switch (this.rng.below(4)) {
      case 0:
        if (peer.inbox.length > 0) {
          peer.processInbox();
          return;
        }
        break;
      case 1:
        if (peer.appendWork.length > 0) {
          this.post(peer.id, peer.processAppend());
          return;
        }
        break;
      case 2:
        if (peer.applyWork.length > 0) {
          peer.processApply();
          return;
        }
        break;
      default:
    }
    if (peer.raw.hasReady()) this.post(peer.id, peer.processReady());
    else if (peer.inbox.length > 0) peer.processInbox();
    else if (peer.appendWork.length > 0) this.post(peer.id, peer.processAppend());
    else peer.processApply();
  }

  /** Does all of the peer's pending work. */
  settle(peer: FuzzPeer): void {
    peer.makeSnapshot();
    while (peer.raw.hasReady() || peer.inbox.length + peer.appendWork.length + peer.applyWork.length > 0) {
      if (peer.raw.hasReady()) this.post(peer.id, peer.processReady());
      while (peer.appendWork.length > 0) this.post(peer.id, peer.processAppend());
      while (peer.applyWork.length > 0) peer.processApply();
      while (peer.inbox.length > 0) peer.processInbox();
      this.observe(peer);
    }
    if (!peer.fetchesBlocked && this.zoneRng?.chance(1, 3) === true) peer.processFetch();
  }

  private post(sender: PeerId, messages: readonly Message[]): void {
    for (const m of messages) {
      if (m.from !== sender) {
        this.relayed++;
        this.agents.set(m, sender);
      }
      this.oracle.observeSent(m, (this.peers[m.from - 1] as FuzzPeer).raw);
      if (m.type === 'MsgSnap') this.snapshots++;
      this.network.push(m);
    }
    while (this.network.length > NETWORK_MAX) this.network.shift();
  }

  /** Picks one message in flight, and delivers, drops or duplicates it. */
  deliverOne(): void {
    const { rng, network } = this;
    if (network.length === 0) return;
    // Usually pick near the front, so that messages are reordered but most stay roughly in order.
    const index = rng.chance(3, 4) ? rng.below(Math.min(3, network.length)) : rng.below(network.length);
    const m = network[index] as Message;
    const outcome = rng.below(20);
    if (outcome !== 0) network.splice(index, 1);
    if (outcome !== 1) this.deliver(m);
  }

  private deliver(m: Message): void {
    const to = this.peers[m.to - 1];
    if (to === undefined || this.groups[this.agents.get(m) ?? m.from] !== this.groups[m.to]) return;
    to.raw.step(m);
    this.oracle.observeDelivered(m);
    this.observe(to);
  }

  /** Delivers all messages in flight in order, and lets every peer finish its work before and after. */
  exchange(): void {
    for (const peer of this.peers) {
      // A leader that has removed itself would lead forever, so restart it.
      if (peer.raw.role === 'leader' && !peer.members().includes(peer.id)) peer.crash();
      this.settle(peer);
    }
    const network = this.network;
    this.network = [];
    for (const m of network) this.deliver(m);
    for (const peer of this.peers) this.settle(peer);
  }

  /** Runs `steps` random steps of pending work and message delivery, without new proposals or ticks. */
  randomSteps(steps: number): void {
    for (let i = 0; i < steps; i++) {
      if (this.rng.chance(1, 2)) this.deliverOne();
      else {
        const peer = this.pick();
        this.doOneTask(peer);
        this.observe(peer);
      }
    }
  }
}
