import type { Rng } from '../../base/rng.ts';
import type { Config } from '../config.ts';
import type { LogFetch } from '../core.ts';
import { toConfState } from '../membership-config.ts';
import { isLocalThread } from '../message.ts';
import { startNode, type RawNode } from '../raw-node.ts';
import { MemoryStorage } from '../storage.ts';
import {
  APPEND_THREAD,
  NONE,
  type Entry,
  type Message,
  type Payload,
  type PeerId,
  type Snapshot,
} from '../types.ts';
import type { Oracle } from './oracle.ts';

/** The Raft settings that all peers of one fuzzed run share. */
export type FuzzSettings = Omit<Config, 'id' | 'rng' | 'storage' | 'logger' | 'applied'>;

/** Index of the snapshot that every group starts from. */
export const BASE = 1;

/** A state machine: its applied index, and a digest of all applied entries. Changes are durable at once. */
interface Machine {
  applied: number;
  digest: number;
}

/** One peer with its storage, its state machine and its queues of pending work. */
export class FuzzPeer {
  readonly id: PeerId;
  readonly storage = new MemoryStorage();
  readonly machine: Machine = { applied: 0, digest: 0 };
  readonly appendWork: Message[] = [];
  readonly applyWork: Message[] = [];
  /** Responses of the storage threads to the peer itself. They are reliable and ordered, but lost in a crash. */
  readonly inbox: Message[] = [];
  /** Pending reads of entries that are only on disk. */
  readonly fetchWork: LogFetch[] = [];
  /** True while disk reads are blocked from completing. */
  fetchesBlocked = false;
  private readonly settings: FuzzSettings;
  private readonly rng: Rng;
  private readonly oracle: Oracle;
  private startCount = 0;
  /** The zones of peers 1, 2, 3 …, as this peer knows them. */
  private zones: readonly number[] = [];
  raw: RawNode;

  constructor(id: PeerId, settings: FuzzSettings, rng: Rng, oracle: Oracle, first: Snapshot | null) {
    this.id = id;
    this.settings = settings;
    this.rng = rng;
    this.oracle = oracle;
    this.storage.snapshotsOnDemand = true;
    if (first !== null) {
      this.storage.applySnapshot(first);
      this.machine.applied = first.index;
    }
    this.raw = this.start();
  }

  private start(): RawNode {
    const { hardState } = this.storage;
    const rawNode = startNode({
      ...this.settings,
      id: this.id,
      rng: this.rng.fork(`life ${this.startCount++}`),
      storage: this.storage,
      applied: this.machine.applied,
      // The state machine is durable and applies only committed entries, so the commit index must be at least its applied index.
      ...(hardState.commit < this.machine.applied ? raiseCommit(this.storage, this.machine.applied) : {}),
    });
    this.oracle.onRestart(rawNode);
    assignZones(rawNode, this.zones);
    return rawNode;
  }

  /** Sets this peer's view of every peer's zone. */
  learnZones(zones: readonly number[]): void {
    this.zones = zones;
    assignZones(this.raw, zones);
  }

  /** Restarts the peer, which loses all state that is not durable. */
  crash(): void {
    this.appendWork.length = 0;
    this.applyWork.length = 0;
    this.inbox.length = 0;
    this.fetchWork.length = 0;
    this.raw = this.start();
  }

  /** Handles the next Ready, and returns its messages for other peers. A synchronous peer also persists and applies at once. */
  processReady(): readonly Message[] {
    const ready = this.raw.ready();
    for (const read of ready.readStates) this.oracle.observeRead(this.id, Number(read.context), read.index);
    const out: Message[] = [];
    if (this.settings.asyncStorageWrites === true) {
      for (const m of ready.messages) {
        if (!isLocalThread(m.to)) out.push(m);
        else if (m.to === APPEND_THREAD) this.appendWork.push(m);
        else this.applyWork.push(m);
      }
      return out;
    }
    if (ready.hardState !== null) this.storage.setHardState(ready.hardState);
    this.write(ready.entries, ready.snapshot);
    this.apply(ready.committedEntries);
    this.raw.advance();
    return ready.messages;
  }

  /** Persists the oldest queued write, and returns its responses for other peers. */
  processAppend(): readonly Message[] {
    const m = this.appendWork.shift();
    if (m === undefined) return [];
    if (m.term !== 0 || m.vote !== NONE || m.commit !== 0) {
      this.storage.setHardState({ term: m.term, vote: m.vote, commit: m.commit });
    }
    this.write(m.entries, m.snapshot);
    return this.routeResponses(m.responses);
  }

  /** Applies the oldest batch of committed entries. */
  processApply(): void {
    const m = this.applyWork.shift();
    if (m === undefined) return;
    this.apply(m.entries);
    this.routeResponses(m.responses);
  }

  /** Queues the log fetches that the core has requested. */
  startFetches(): void {
    this.fetchWork.push(...this.raw.takeLogFetches());
  }

  /** Completes the oldest log fetch. Returns false if there is none. */
  processFetch(): boolean {
    this.startFetches();
    const fetch = this.fetchWork.shift();
    if (fetch === undefined) return false;
    if (fetch.relay !== undefined) {
      this.raw.relayFetched(fetch);
      return true;
    }
    const { to, low, high, maxBytes } = fetch;
    const isInStorage = low >= this.storage.firstIndex() && high <= this.storage.lastIndex() + 1;
    this.raw.entriesFetched(to, isInStorage ? this.storage.slice(low, high, maxBytes) : null);
    return true;
  }

  /** Steps the oldest response of the storage threads. */
  processInbox(): void {
    const m = this.inbox.shift();
    if (m !== undefined) this.raw.step(m);
  }

  /** Creates a snapshot if the core has asked storage for one. */
  makeSnapshot(): void {
    const { applied, digest } = this.machine;
    if (!this.storage.takeSnapshotWanted() || applied > this.storage.lastIndex()) return;
    this.storage.createSnapshot(applied, this.storage.confState(), payload(digest));
    this.raw.snapshotMade();
  }

  /** Compacts the log up to `keep` entries before the applied index. */
  compact(keep: number): void {
    const { applied } = this.machine;
    if (applied > this.storage.lastIndex()) return;
    const index = Math.min(applied - keep, this.raw.applied);
    if (index >= this.storage.firstIndex()) this.storage.compact(index);
  }

  private routeResponses(responses: readonly Message[]): readonly Message[] {
    const out: Message[] = [];
    for (const m of responses) {
      if (m.to === this.id) this.inbox.push(m);
      else out.push(m);
    }
    return out;
  }

  private write(entries: readonly Entry[], snapshot: Snapshot | null): void {
    if (snapshot !== null && this.storage.applySnapshot(snapshot)) {
      this.machine.applied = snapshot.index;
      this.machine.digest = Number(snapshot.data?.text);
      this.oracle.observeApplied(this.id, snapshot.index, this.machine.digest);
    }
    this.storage.append(entries);
  }

  private apply(entries: readonly Entry[]): void {
    for (const entry of entries) {
      // Skip entries that a pending snapshot covers. The snapshot's membership is already installed.
      if (entry.index <= this.machine.applied || entry.index <= this.raw.restoringTo) continue;
      this.machine.applied = entry.index;
      this.machine.digest = mix(this.machine.digest, entry);
      if (entry.conf !== null) {
        this.storage.setConfState(this.raw.applyConfChange(entry.conf));
        assignZones(this.raw, this.zones);
      }
      this.oracle.observeApplied(this.id, entry.index, this.machine.digest);
    }
    // Applied entries are evicted from memory, so reading them takes a fetch.
    if (this.settings.asyncLogFetch === true) this.storage.setColdBelow(this.machine.applied + 1);
  }

  /** Returns the members of this peer's current configuration. */
  members(): readonly PeerId[] {
    const { voters, learners, votersOutgoing } = toConfState(this.raw.config);
    return [...new Set([...voters, ...learners, ...votersOutgoing])];
  }
}

function assignZones(raw: RawNode, zones: readonly number[]): void {
  zones.forEach((zone, i) => raw.assignZone(i + 1, zone));
}

function raiseCommit(storage: MemoryStorage, commit: number): Record<string, never> {
  storage.setHardState({ ...storage.hardState, commit });
  return {};
}

function payload(digest: number): Payload {
  return { bytes: 16, text: String(digest) };
}

function mix(digest: number, entry: Entry): number {
  let h = Math.imul(digest ^ entry.term, 0x85ebca6b) ^ entry.index;
  const text = entry.data?.text ?? entry.type;
  for (let i = 0; i < text.length; i++) h = Math.imul(h ^ text.charCodeAt(i), 0xc2b2ae35);
  return (h ^ (h >>> 15)) | 0;
}
