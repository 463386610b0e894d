/** A small cluster for tests: synchronous storage, one queue, links that can be cut. */
import { must } from '../base/assert.ts';
import { Rng } from '../base/rng.ts';
import type { Config } from './config.ts';
import { startNode, type RawNode } from './raw-node.ts';
import { MemoryStorage } from './storage.ts';
import type { Message, PeerId, ReadState } from './types.ts';

/** Settings of all peers of a test cluster. */
export type TestOptions = Partial<Omit<Config, 'id' | 'rng' | 'storage'>>;

/** Peers 1 … n that start from a snapshot at index 1, term 1. */
export class TestCluster {
  readonly nodes: RawNode[] = [];
  readonly reads: ReadState[][] = [];
  /** For each peer, the texts of the entries that it has applied. */
  readonly applied: string[][] = [];
  queue: Message[] = [];
  /** Messages for which this is true are lost. */
  lose: (m: Message) => boolean = () => false;

  constructor(peers: number, options: TestOptions = {}, voters?: readonly PeerId[]) {
    const ids = voters ?? Array.from({ length: peers }, (_, i) => i + 1);
    for (let id = 1; id <= peers; id++) {
      const storage = new MemoryStorage();
      const member = ids.includes(id);
      if (member) {
        storage.applySnapshot({
          index: 1,
          term: 1,
          confState: { voters: ids, learners: [], votersOutgoing: [], learnersNext: [], autoLeave: false },
          data: null,
        });
      }
      this.nodes.push(
        startNode({
          electionTick: 10,
          heartbeatTick: 1,
          ...options,
          id,
          rng: Rng.fromSeed(id),
          storage,
          applied: member ? 1 : 0,
        }),
      );
      this.applied.push([]);
      this.reads.push([]);
    }
  }

  /** Returns the peer with this id, and asserts that it exists. */
  node(id: PeerId): RawNode {
    return must(this.nodes[id - 1], `node ${id}`);
  }

  /** Handles a peer's Readies, and queues its messages. */
  handle(id: PeerId): void {
    const node = this.node(id);
    while (node.hasReady()) {
      const ready = node.ready();
      const { storage } = node;
      if (ready.hardState !== null) storage.setHardState(ready.hardState);
      if (ready.snapshot !== null) storage.applySnapshot(ready.snapshot);
      storage.append(ready.entries);
      this.queue.push(...ready.messages.filter((m) => !this.lose(m)));
      for (const entry of ready.committedEntries) {
        if (entry.conf !== null) storage.setConfState(node.applyConfChange(entry.conf));
        else if (entry.data !== null) must(this.applied[id - 1], 'log').push(entry.data.text ?? '');
      }
      must(this.reads[id - 1], 'reads').push(...ready.readStates);
      node.advance();
    }
  }

  /** Delivers messages until the queue is empty and no peer has work left. */
  settle(): void {
    for (const node of this.nodes) this.handle(node.id);
    for (let m = this.queue.shift(); m !== undefined; m = this.queue.shift()) {
      if (this.lose(m)) continue;
      this.node(m.to).step(m);
      this.handle(m.to);
    }
  }

  /** Makes `id` leader. */
  elect(id: PeerId): RawNode {
    const node = this.node(id);
    node.campaign();
    this.settle();
    return node;
  }

  /** Proposes `text`, settles the cluster, and returns the proposal's result. */
  propose(id: PeerId, text: string): string {
    const result = this.node(id).propose({ bytes: text.length, text });
    this.settle();
    return result;
  }

  /** Cuts these peers off from all others (not from each other). */
  isolate(...ids: readonly PeerId[]): void {
    this.lose = (m) => ids.includes(m.from) !== ids.includes(m.to);
  }

  /** Restores all links. */
  heal(): void {
    this.lose = () => false;
  }

  /** Ticks one peer `count` times. */
  tick(id: PeerId, count: number): void {
    for (let i = 0; i < count; i++) this.node(id).tick();
  }

  /** Returns a peer's log as one `term:text` per entry. */
  logOf(id: PeerId): string[] {
    const node = this.node(id);
    const out: string[] = [];
    for (let index = node.firstIndex; index <= node.lastIndex; index++) {
      const entry = must(node.entryAt(index), `entry ${index}`);
      out.push(`${entry.term}:${entry.data?.text ?? ''}`);
    }
    return out;
  }
}
