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

/** The interval between health checks of an unreachable store (client-go: internal/locate/store_cache.go, startHealthCheckLoop). */
const PROBE_INTERVAL_US = US_PER_S;
const HEALTH_PROBE: KvHealth = { kind: 'kv.health', bytes: 16 };

/** The client's record of one store. Immutable. */
interface KnownStore {
  readonly process: ProcessId;
  readonly labels: Labels;
  readonly slowUntilUs: number;
}

/**
 * The client's store cache: addresses and labels from PD, and reachability from its own calls. One failed call takes a store out of use for
 * all Regions and callers, so an unresponsive store costs one timeout instead of one per Region (tidb#34906).
 */
export class KnownStores {
  private stores = new Map<StoreId, KnownStore>();
  /** By unreachable store, the time of its last health check (monotonic µs). */
  private unreachable = new Map<StoreId, number>();

  learn({ stores }: ScanRegionsResponse): void {
    for (const { store, process, labels = {} } of stores)
      this.stores.set(store, { slowUntilUs: 0, ...this.stores.get(store), process, labels });
  }

  /** Returns a store's process, or null if PD has not reported the store. */
  processOf(store: StoreId): ProcessId | null {
    return this.stores.get(store)?.process ?? null;
  }

  isReachable(store: StoreId): boolean {
    return !this.unreachable.has(store);
  }

  reachesAll({ peers }: Region): boolean {
    return this.unreachable.size === 0 || peers.every(({ storeId }) => this.isReachable(storeId));
  }

  /**
   * Returns a reachable voter, in rotation, to try instead of an unreachable leader; null if there is none. It may be or know the new
   * leader.
   */
  fallbackVoter({ peers }: Region, turn: number): StoreId | null {
    const voters = peers.filter(
      (peer) => isVoter(peer) && this.stores.has(peer.storeId) && this.isReachable(peer.storeId),
    );
    return voters[turn % voters.length]?.storeId ?? null;
  }

  /** Returns the reachable replicas that can serve a read. TiFlash is excluded, as it serves no point reads. */
  candidates({ peers }: Region, wanted: Labels, nowUs: number): Candidate[] {
    return peers.flatMap((peer) => {
      const knownStore = this.stores.get(peer.storeId);
      if (knownStore === undefined || !this.isReachable(peer.storeId) || isTiFlash(knownStore)) return [];
      const isClose = Object.entries(wanted).every(([key, value]) => labelOf(knownStore, key) === value);
      return {
        store: peer.storeId,
        isLearner: !isVoter(peer),
        isSlow: nowUs < knownStore.slowUntilUs,
        isClose,
      };
    });
  }

  /** Marks a store unreachable after a failed call, until it answers a health check. It also counts as slow for `slowUs` from now. */
  markUnreachable(store: StoreId, slowUs: number, ctx: ActorContext): void {
    const knownStore = this.stores.get(store);
    if (knownStore === undefined || !this.isReachable(store)) return;
    this.stores.set(store, { ...knownStore, slowUntilUs: ctx.monotonicUs() + slowUs });
    this.probe(store, ctx);
  }

  /**
   * Sends the due health checks to a Region's unreachable stores. Only requests to the Region trigger this, so a store is no longer checked
   * once the client uses no Region with a peer on it.
   */
  probeDue({ peers }: Region, { backoffRate }: ClientConfig, ctx: ActorContext): void {
    const dueUs = ctx.monotonicUs() - PROBE_INTERVAL_US / backoffRate;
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
    ctx.send(must(this.processOf(store), 'address of a store'), HEALTH_PROBE);
  }
}
