/**
 * Benchmarks the Raft core alone: one process, one thread, no disk, no network, no marshalling. Other Raft libraries can run the same
 * loads, so the results are comparable. The caller supplies the clock.
 */
import { assert } from '../base/assert.ts';
import { Rng } from '../base/rng.ts';
import { startNode, type RawNode } from './raw-node.ts';
import { MemoryStorage } from './storage.ts';
import type { Entry, Message, Payload, PeerId } from './types.ts';

/** Returns the time of a monotonic clock, in milliseconds. */
export type Now = () => number;

/** The load on a group: one outstanding proposal (`seq`), 64 (`pipe`), or 64 entries in one proposal at a time (`batch`). */
export type GroupLoad = 'seq' | 'pipe' | 'batch';

/** The results of a benchmark of one group. */
export interface GroupResult {
  readonly entries: number;
  readonly messages: number;
  readonly ms: number;
  readonly entriesPerSecond: number;
  readonly messagesPerSecond: number;
}

/** The results of a benchmark of many groups. */
export interface MultiGroupResult extends GroupResult {
  readonly groups: number;
  readonly active: number;
  readonly rounds: number;
}

/** Proposals outstanding in `pipe`, entries per proposal in `batch`. */
const PROPOSAL_WINDOW = 64;
/** The log length above which a peer compacts its log. */
const LOG_MAX = 4096;
const LOG_KEEP = 256;

const PAYLOAD: Payload = Object.freeze({ bytes: 64 });

/** A FIFO queue of messages in flight, in a ring buffer. */
class Queue {
  private slots: (Message | null)[] = new Array<Message | null>(64).fill(null);
  private head = 0;
  private used = 0;

  push(m: Message): void {
    if (this.used === this.slots.length) this.grow();
    this.slots[(this.head + this.used) & (this.slots.length - 1)] = m;
    this.used++;
  }

  shift(): Message | null {
    if (this.used === 0) return null;
    const m = this.slots[this.head] as Message;
    this.slots[this.head] = null;
    this.head = (this.head + 1) & (this.slots.length - 1);
    this.used--;
    return m;
  }

  /** Doubles the ring. Its size stays a power of two, so that indexes wrap with a bit mask. */
  private grow(): void {
    const { slots, head } = this;
    this.slots = [...slots.slice(head), ...slots.slice(0, head), ...slots.map(() => null)];
    this.head = 0;
  }
}

/** A Raft group whose peers share one message queue. Groups that run one after another may share the queue too. */
class Group {
  readonly nodes: RawNode[] = [];
  readonly applied: number[] = [];
  messages = 0;
  private readonly queue: Queue;

  constructor(peers: number, rng: Rng, queue: Queue) {
    this.queue = queue;
    const voters = Array.from({ length: peers }, (_, i) => i + 1);
    for (const id of voters) {
      const storage = new MemoryStorage();
      storage.applySnapshot({
        index: 1,
        term: 1,
        confState: { voters, learners: [], votersOutgoing: [], learnersNext: [], autoLeave: false },
        data: null,
      });
      this.nodes.push(
        startNode({
          id,
          electionTick: 10,
          heartbeatTick: 1,
          rng: rng.fork(`peer ${id}`),
          storage,
          applied: 1,
          maxInflightMsgs: PROPOSAL_WINDOW,
        }),
      );
      this.applied.push(1);
    }
  }

  elect(id: PeerId): RawNode {
    const node = this.nodes[id - 1] as RawNode;
    node.campaign();
    this.handle(node);
    this.drain();
    assert(node.role === 'leader', 'the bench has no leader');
    return node;
  }

  /** Handles a peer's Readies until it has none left. */
  handle(node: RawNode): void {
    while (node.hasReady()) {
      const ready = node.ready();
      const { storage } = node;
      if (ready.hardState !== null) storage.setHardState(ready.hardState);
      if (ready.entries.length > 0) {
        storage.append(ready.entries);
        if (storage.lastIndex() - storage.firstIndex() > LOG_MAX) {
          storage.compact(Math.min(node.applied, storage.lastIndex() - LOG_KEEP));
        }
      }
      const { committedEntries, messages } = ready;
      if (committedEntries.length > 0) {
        this.applied[node.id - 1] = (committedEntries[committedEntries.length - 1] as Entry).index;
      }
      for (let i = 0; i < messages.length; i++) this.queue.push(messages[i] as Message);
      node.advance();
    }
  }

  /** Delivers messages until the queue is empty. */
  drain(): void {
    while (this.deliver()) {
      // Each delivery may put more into the queue.
    }
  }

  /** Delivers one message. Returns false if the queue is empty. */
  deliver(): boolean {
    const m = this.queue.shift();
    if (m === null) return false;
    this.messages++;
    const node = this.nodes[m.to - 1] as RawNode;
    node.step(m);
    this.handle(node);
    return true;
  }
}

function resultOf(entries: number, messages: number, ms: number): GroupResult {
  return {
    entries,
    messages,
    ms,
    entriesPerSecond: Math.round((entries * 1000) / ms),
    messagesPerSecond: Math.round((messages * 1000) / ms),
  };
}

/** Benchmarks one group of `peers` by committing `entries` proposals of 64 bytes. */
export function benchGroup(peers: number, load: GroupLoad, entries: number, now: Now): GroupResult {
  const group = new Group(peers, Rng.fromSeed(1), new Queue());
  const leader = group.elect(1);
  const from = leader.committed;
  const messages = group.messages;
  const start = now();
  if (load === 'seq') {
    for (let i = 0; i < entries; i++) {
      leader.propose(PAYLOAD);
      group.handle(leader);
      group.drain();
    }
  } else if (load === 'batch') {
    const batch = Array.from({ length: PROPOSAL_WINDOW }, () => PAYLOAD);
    for (let i = 0; i < entries; i += PROPOSAL_WINDOW) {
      leader.proposeBatch(batch);
      group.handle(leader);
      group.drain();
    }
  } else {
    let proposedCount = 0;
    while (leader.applied - from < entries) {
      while (proposedCount < entries && proposedCount - (leader.applied - from) < PROPOSAL_WINDOW) {
        leader.propose(PAYLOAD);
        group.handle(leader);
        proposedCount++;
      }
      if (!group.deliver()) assert(proposedCount >= entries, 'the pipe ran dry');
    }
    group.drain();
  }
  const elapsedMs = now() - start;
  const committedCount = leader.committed - from;
  assert(committedCount >= entries, `only ${committedCount} of ${entries} entries are committed`);
  for (const applied of group.applied)
    assert(applied === leader.committed, 'the peers applied different logs');
  return resultOf(committedCount, group.messages - messages, elapsedMs);
}

/** Benchmarks `groups` groups of 3 peers. Each round ticks every peer and proposes one entry in each of `active` groups. */
export function benchMulti(groups: number, active: number, rounds: number, now: Now): MultiGroupResult {
  const allGroups = manyGroups(groups);
  const leaders = allGroups.map((group, i) => group.elect((i % 3) + 1));
  const messagesBefore = allGroups.reduce((sum, group) => sum + group.messages, 0);
  const start = now();
  for (let round = 0; round < rounds; round++) {
    for (let g = 0; g < allGroups.length; g++) {
      const group = allGroups[g] as Group;
      for (const node of group.nodes) {
        node.tick();
        group.handle(node);
      }
      if (g < active) {
        const leader = leaders[g] as RawNode;
        leader.propose(PAYLOAD);
        group.handle(leader);
      }
      group.drain();
    }
  }
  const elapsedMs = now() - start;
  const messages = allGroups.reduce((sum, group) => sum + group.messages, 0) - messagesBefore;
  return { ...resultOf(active * rounds, messages, elapsedMs), groups, active, rounds };
}

/** Builds `groups` groups of 3 peers with elected leaders, and returns all peers. Used to measure the memory per peer. */
export function idleGroups(groups: number): readonly RawNode[] {
  const allGroups = manyGroups(groups);
  allGroups.forEach((group, i) => group.elect((i % 3) + 1));
  return allGroups.flatMap((group) => group.nodes);
}

function manyGroups(groups: number): readonly Group[] {
  const rng = Rng.fromSeed(2);
  const queue = new Queue();
  return Array.from({ length: groups }, (_, i) => new Group(3, rng.fork(`group ${i}`), queue));
}
