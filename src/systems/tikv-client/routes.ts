import type { ClientConfig } from '../../model/config.ts';
import type { RegionId, StoreId } from '../../model/ids.ts';
import type { Region, RegionEpoch } from '../../model/region.ts';
import { isVoter, peerOnStore, sameEpoch } from '../../model/region.ts';
import { RegionTable } from '../../model/region-table.ts';
import { US_PER_S } from '../../model/time.ts';
import type { ActorContext } from '../../sim/actor.ts';
import type { RegionRoute, ScanRegionsResponse } from '../pd/msg.ts';
import { KnownStores } from './stores.ts';

/**
 * The TTL of a cached route, and its random extension (client-go: internal/locate/region_cache.go, regionCacheTTLSec and
 * regionCacheTTLJitterSec).
 */
const TTL_S = 600;
const TTL_JITTER_S = 60;

interface Route extends RegionRoute {
  /** The route's expiry time (monotonic µs). Absent as long as all its stores have been reachable. */
  readonly expiresAtUs?: number;
}

/** The Region and store to which a request for a key is sent. */
export interface Target {
  readonly region: Region;
  readonly store: StoreId;
}

/**
 * The client's Region cache. It trusts the latest information, and the stores' Region errors correct it. Each correction names the store or
 * epoch that the failed request used, so when many requests fail together, only the first changes the cache.
 */
export class Routes {
  private table = new RegionTable<Route>();
  stores = new KnownStores();

  /** Returns a key's Region and its leader, or its first voter if no leader is known. Returns null if PD must be asked. */
  locate(encodedKey: string): Target | null {
    const row = this.table.find(encodedKey);
    return row === null ? null : this.targetOf(row);
  }

  /**
   * Like `locate`, for an attempt that is about to be sent. A route with an unreachable store expires even while it is in use. The other
   * replicas respond, so no error would ever reveal that PD has replaced that store's peer (client-go#879).
   */
  use(encodedKey: string, config: ClientConfig, ctx: ActorContext): Target | null {
    const row = this.table.find(encodedKey);
    if (row === null) return null;
    const nowUs = ctx.monotonicUs();
    if (nowUs >= (row.expiresAtUs ?? Infinity)) {
      this.table.remove(row.region.id);
      return null;
    }
    if (this.stores.reachesAll(row.region)) return this.targetOf(row);
    this.stores.probeDue(row.region, config, ctx);
    if (row.expiresAtUs === undefined) {
      const ttlUs = (TTL_S + ctx.rng('client/route-ttl').below(TTL_JITTER_S)) * US_PER_S;
      this.table.replace({ ...row, expiresAtUs: nowUs + Math.ceil(ttlUs / config.backoffRate) });
    }
    return this.targetOf(row);
  }

  private targetOf({ region, leaderStore }: Route): Target | null {
    const store = leaderStore === 0 ? firstVoter(region) : leaderStore;
    return this.stores.processOf(store) === null ? null : { region, store };
  }

  /**
   * Adds PD's routes to the cache. A cached route with the same epoch and a leader is kept, because its leader is more recent than PD's.
   */
  learn(response: ScanRegionsResponse): void {
    this.stores.learn(response);
    for (const route of response.routes) {
      if (response.failed !== undefined) this.forgetLost(route.region, response.failed);
      const cachedRoute = this.table.byId(route.region.id);
      const isUpToDate =
        cachedRoute !== null &&
        cachedRoute.leaderStore !== 0 &&
        sameEpoch(cachedRoute.region.epoch, route.region.epoch);
      if (!isUpToDate) this.table.upsert(route);
    }
  }

  /**
   * Drops the cached routes in a range that have a voter on a failed store. After an unsafe recovery, such a route's epoch may be newer
   * than that of any surviving replica.
   */
  private forgetLost({ startKey, endKey }: Region, failed: readonly StoreId[]): void {
    for (const { region } of this.table.scan(startKey, endKey, Infinity))
      if (region.peers.some((peer) => isVoter(peer) && failed.includes(peer.storeId)))
        this.table.remove(region.id);
  }

  /** Adds the Regions from an EpochNotMatch error, assuming that their leaders are on the store that sent it. */
  updateFromEpochNotMatch(regions: readonly Region[], fromStore: StoreId): void {
    for (const region of regions) {
      const cachedRoute = this.table.byId(region.id);
      if (cachedRoute !== null && sameEpoch(cachedRoute.region.epoch, region.epoch)) continue;
      this.table.upsert({ region, leaderStore: peerOnStore(region, fromStore) === null ? 0 : fromStore });
    }
  }

  /** Records a leader hint. Returns false if the cached Region has no peer on that store. */
  setLeader(id: RegionId, leaderStore: StoreId): boolean {
    const row = this.table.byId(id);
    if (row === null || peerOnStore(row.region, leaderStore) === null) return false;
    if (row.leaderStore !== leaderStore) this.table.replace({ ...row, leaderStore });
    return true;
  }

  /** Moves the route to the next voter, because the store that was tried does not respond or knows no leader. */
  tryNext(id: RegionId, triedStore: StoreId): void {
    const row = this.table.byId(id);
    if (row === null) return;
    const { region } = row;
    const currentStore = row.leaderStore === 0 ? firstVoter(region) : row.leaderStore;
    if (currentStore !== triedStore) return;
    const voters = region.peers.filter(isVoter);
    const index = voters.findIndex((peer) => peer.storeId === triedStore);
    const next = voters[(index + 1) % Math.max(1, voters.length)];
    if (next !== undefined) this.table.replace({ ...row, leaderStore: next.storeId });
  }

  /** Forgets a route that failed, unless it was renewed meanwhile: the next use asks PD. */
  forget(id: RegionId, usedEpoch: RegionEpoch): void {
    const row = this.table.byId(id);
    if (row !== null && sameEpoch(row.region.epoch, usedEpoch)) this.table.remove(id);
  }

  /** Returns the number of voters of a cached Region, or 0 if it is not cached. */
  voters(id: RegionId): number {
    return this.table.byId(id)?.region.peers.filter(isVoter).length ?? 0;
  }

  clone(): Routes {
    const copy = new Routes();
    copy.table = this.table.clone();
    copy.stores = this.stores.clone();
    return copy;
  }
}

function firstVoter(region: Region): StoreId {
  for (const peer of region.peers) if (isVoter(peer)) return peer.storeId;
  return 0;
}
