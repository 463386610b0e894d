import { must } from '../../base/assert.ts';
import type { ClientConfig } from '../../model/config.ts';
import type { ProcessId, StoreId } from '../../model/ids.ts';
import { isTiFlash, labelOf } from '../../model/placement/labels.ts';
import type { Labels } from '../../model/placement/labels.ts';
import { isVoter } from '../../model/region.ts';
import type { Region } from '../../model/region.ts';
import { US_PER_S } from '../../model/time.ts';
import type { ActorContext } from '../../sim/actor.ts';
import type { ScanRegionsResponse } from '../pd/msg.ts';
import type { KvHealth } from '../tikv/msg.ts';
import type { Candidate } from './replicas.ts';

/** client-go: internal/locate/store_cache.go, startHealthCheckLoop. */
const PROBE_US = US_PER_S;
const PROBE: KvHealth = { kind: 'kv.health', bytes: 16 };

/** Frozen. */
interface KnownStore {
  readonly process: ProcessId;
  readonly labels: Labels;
  readonly slowUntilUs: number;
}

/**
 * What a client knows of stores: their addresses and labels from PD, and from its own calls which of them answer. One failed call takes a
 * store out of use for all Regions and all callers, so that its silence costs one timeout and not one for each Region (tidb#34906).
 */
export class KnownStores {
  private stores = new Map<StoreId, KnownStore>();
  /** When each unreachable store was last probed (monotonic µs). */
  private unreachable = new Map<StoreId, number>();

  learn({ stores }: ScanRegionsResponse): void {
    for (const { store, process, labels = {} } of stores)
      this.stores.set(store, { slowUntilUs: 0, ...this.stores.get(store), process, labels });
  }

  /** Null for a store that PD has not named. */
  processOf(store: StoreId): ProcessId | null {
    return this.stores.get(store)?.process ?? null;
  }

  isReachable(store: StoreId): boolean {
    return !this.unreachable.has(store);
  }

  reachesAll({ peers }: Region): boolean {
    return this.unreachable.size === 0 || peers.every(({ storeId }) => this.isReachable(storeId));
  }

  /** The voters take turns in place of an unreachable leader: one of them leads by now, or knows who does. Null if none is reachable. */
  standIn({ peers }: Region, turn: number): StoreId | null {
    const voters = peers.filter(
      (peer) => isVoter(peer) && this.stores.has(peer.storeId) && this.isReachable(peer.storeId),
    );
    return voters[turn % voters.length]?.storeId ?? null;
  }

  /** The replicas that a reader may ask. TiFlash serves no point reads. */
  candidates({ peers }: Region, wanted: Labels, nowUs: number): Candidate[] {
    return peers.flatMap((peer) => {
      const known = this.stores.get(peer.storeId);
      if (known === undefined || !this.isReachable(peer.storeId) || isTiFlash(known)) return [];
      const isClose = Object.entries(wanted).every(([key, value]) => labelOf(known, key) === value);
      return { store: peer.storeId, isLearner: !isVoter(peer), isSlow: nowUs < known.slowUntilUs, isClose };
    });
  }

  /** A call got no answer. The store is left out until it answers a probe, and after that counts as slow for the rest of `slowUs`. */
  onSilent(store: StoreId, slowUs: number, ctx: ActorContext): void {
    const known = this.stores.get(store);
    if (known === undefined || !this.isReachable(store)) return;
    this.stores.set(store, { ...known, slowUntilUs: ctx.monotonicUs() + slowUs });
    this.probe(store, ctx);
  }

  /** Probes go along with calls to the Region, so they end when no route in use has the store any more. */
  probeDue({ peers }: Region, { backoffRate }: ClientConfig, ctx: ActorContext): void {
    const dueUs = ctx.monotonicUs() - PROBE_US / backoffRate;
    for (const { storeId } of peers)
      if ((this.unreachable.get(storeId) ?? Infinity) <= dueUs) this.probe(storeId, ctx);
  }

  onHealthy(process: ProcessId): void {
    for (const store of this.unreachable.keys())
      if (this.processOf(store) === process) this.unreachable.delete(store);
  }

  clone(): KnownStores {
    const copy = new KnownStores();
    copy.stores = new Map(this.stores);
    copy.unreachable = new Map(this.unreachable);
    return copy;
  }

  private probe(store: StoreId, ctx: ActorContext): void {
    this.unreachable.set(store, ctx.monotonicUs());
    ctx.send(must(this.processOf(store), 'address of a store'), PROBE);
  }
}
