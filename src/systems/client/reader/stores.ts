import type { ProcessId, StoreId } from '../../../model/ids.ts';
import { isTiFlash, labelOf } from '../../../model/placement/labels.ts';
import type { Labels } from '../../../model/placement/labels.ts';
import { isVoter } from '../../../model/region.ts';
import type { Region } from '../../../model/region.ts';
import { US_PER_S } from '../../../model/time.ts';
import type { Context } from '../../../sim/actor.ts';
import type { ScanRegionsResponse } from '../../pd/msg.ts';
import type { Candidate } from '../../tikv-client/replicas.ts';
import type { KvHealth } from '../../tikv/msg.ts';

export interface ProbeTimer {
  readonly kind: 'client.probe';
}

/** client-go: internal/locate/store_cache.go, startHealthCheckLoop. */
const PROBE_US = US_PER_S;
const PROBE: KvHealth = { kind: 'kv.health', bytes: 16 };
const PROBE_TIMER: ProbeTimer = { kind: 'client.probe' };

/** Frozen. */
interface KnownStore {
  readonly process: ProcessId;
  readonly labels: Labels;
  readonly isReachable: boolean;
  readonly slowUntilUs: number;
}

/** What a reader knows of stores: their labels from PD, and from its own calls which of them answer. */
export class KnownStores {
  private stores = new Map<StoreId, KnownStore>();
  private isProbing = false;

  learn({ stores }: ScanRegionsResponse): void {
    for (const { store, process, labels = {} } of stores)
      this.stores.set(store, {
        isReachable: true,
        slowUntilUs: 0,
        ...this.stores.get(store),
        process,
        labels,
      });
  }

  /** The replicas that may be asked. TiFlash serves no point reads. */
  candidates({ peers }: Region, wanted: Labels, nowUs: number): Candidate[] {
    return peers.flatMap((peer) => {
      const known = this.stores.get(peer.storeId);
      if (known === undefined || !known.isReachable || isTiFlash(known)) return [];
      const isClose = Object.entries(wanted).every(([key, value]) => labelOf(known, key) === value);
      return { store: peer.storeId, isLearner: !isVoter(peer), isSlow: nowUs < known.slowUntilUs, isClose };
    });
  }

  /** A call got no answer. The store is left out until it answers a probe, and after that counts as slow for the rest of `slowUs`. */
  onSilent(store: StoreId, slowUs: number, ctx: Context): void {
    const known = this.stores.get(store);
    if (known === undefined || !known.isReachable) return;
    this.stores.set(store, { ...known, isReachable: false, slowUntilUs: ctx.monotonicUs() + slowUs });
    ctx.send(known.process, PROBE);
    if (!this.isProbing) ctx.setTimer(PROBE_US, PROBE_TIMER);
    this.isProbing = true;
  }

  onProbeTimer(ctx: Context): void {
    const silent = [...this.stores.values()].filter(({ isReachable }) => !isReachable);
    for (const { process } of silent) ctx.send(process, PROBE);
    this.isProbing = silent.length > 0;
    if (this.isProbing) ctx.setTimer(PROBE_US, PROBE_TIMER);
  }

  onHealthy(process: ProcessId): void {
    for (const [store, known] of this.stores)
      if (known.process === process) this.stores.set(store, { ...known, isReachable: true });
  }

  clone(): KnownStores {
    const copy = new KnownStores();
    copy.stores = new Map(this.stores);
    copy.isProbing = this.isProbing;
    return copy;
  }
}
