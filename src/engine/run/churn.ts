import type { Rng } from '../../base/rng.ts';
import type { RegionId, StoreId } from '../../model/ids.ts';
import type { SimTime } from '../../model/time.ts';
import type { RegionChurnSpec } from '../../scenario/document/document.ts';
import type { World } from '../../sim/world.ts';
import type { RegionRoute } from '../../systems/pd/msg.ts';
import { storeProcess } from '../servers/stores.ts';
import { sendPdAdminRequest } from '../actions/orders.ts';
import { pdLeader, pdOf } from '../servers/pd.ts';

/** Random background splits stop at this many Regions: they are meant to move boundaries, not to create thousands of Regions. */
const REGIONS_MAX = 64;
/** Random background merges stop at this many Regions, so that something is left to merge and to split. */
const REGIONS_MIN = 2;

/**
 * A Region is not merged within this time after it changed, like PD's split-merge-interval (an hour there). A few Regions that change
 * faster than their resolved ts advances would starve the captures: each change ends their subscription, and each new subscription scans
 * from the same old timestamp.
 */
const SETTLED_AFTER_US = 1_000_000;

/**
 * Repeats a split, merge or leader transfer at a fixed interval, until it has asked for `spec.count` of them or the workloads have ended.
 * Its targets are drawn from a random stream of its own. It skips a Region that PD is working on, and does nothing while PD is down.
 */
export class RegionChurn {
  readonly spec: RegionChurnSpec;
  nextAt: SimTime;
  private readonly rng: Rng;
  private done = 0;
  /** Each Region's version, and when that version was first seen. The Regions seen at the first tick count as old enough to merge. */
  private versions: ReadonlyMap<RegionId, { readonly version: number; readonly since: SimTime }> | null =
    null;

  constructor(spec: RegionChurnSpec, rng: Rng) {
    this.spec = spec;
    this.rng = rng;
    this.nextAt = spec.count > 0 ? spec.startAtUs : Infinity;
  }

  /** Asks PD for one random split, merge or leader transfer. Call inside `world.external`. `over` is true once the workloads have finished. */
  tick(world: World, over: boolean): void {
    if (over) {
      this.nextAt = Infinity;
      return;
    }
    this.nextAt += Math.max(1, this.spec.everyUs);
    if (world.process(pdLeader(world)).health !== 'up') return;
    if (!this.order(world)) return;
    this.done++;
    if (this.done >= this.spec.count) this.nextAt = Infinity;
  }

  clone(): RegionChurn {
    const copy = new RegionChurn(this.spec, this.rng.clone());
    copy.nextAt = this.nextAt;
    copy.done = this.done;
    copy.versions = this.versions;
    return copy;
  }

  private order(world: World): boolean {
    const regions = pdOf(world)
      .state.regions()
      .filter(({ leaderStore }) => leaderStore !== 0);
    switch (this.spec.do) {
      case 'split':
        return this.split(regions, world);
      case 'merge':
        return this.merge(regions, this.settled(regions, world.now), world);
      case 'transfer':
        return this.transfer(regions, world);
    }
  }

  private settled(regions: readonly RegionRoute[], now: SimTime): ReadonlySet<RegionId> {
    const previousVersions = this.versions;
    const versions = new Map<RegionId, { readonly version: number; readonly since: SimTime }>();
    const settledRegions = new Set<RegionId>();
    // At the first tick, every Region counts as old enough to merge.
    const changedAt = previousVersions === null ? now - SETTLED_AFTER_US : now;
    for (const { region } of regions) {
      const knownVersion = previousVersions?.get(region.id);
      const { version } = region.epoch;
      const since = knownVersion?.version === version ? knownVersion.since : changedAt;
      versions.set(region.id, { version, since });
      if (now - since >= SETTLED_AFTER_US) settledRegions.add(region.id);
    }
    this.versions = versions;
    return settledRegions;
  }

  private split(regions: readonly RegionRoute[], world: World): boolean {
    if (regions.length >= REGIONS_MAX) return false;

    const pd = pdOf(world);
    const step = { type: 'split', splitKeys: [] } as const;
    const chosenRoute = this.pick(regions.filter(({ region }) => pd.state.refusal(region.id, step) === null));
    if (chosenRoute === null) return false;
    sendPdAdminRequest(chosenRoute.region.id, step, world);
    return true;
  }

  private merge(regions: readonly RegionRoute[], settled: ReadonlySet<RegionId>, world: World): boolean {
    if (regions.length <= REGIONS_MIN) return false;
    const pd = pdOf(world);
    const pairs: { readonly source: RegionRoute; readonly target: RegionRoute }[] = [];
    for (let i = 0; i + 1 < regions.length; i++) {
      const source = regions[i] as RegionRoute;
      const target = regions[i + 1] as RegionRoute;
      if (!settled.has(source.region.id) || !settled.has(target.region.id)) continue;
      if (pd.state.refusal(source.region.id, { type: 'merge', target: target.region }) === null)
        pairs.push({ source, target });
    }
    const isBackwards = this.rng.chance(1, 2);
    const pair = this.pick(pairs);
    if (pair === null) return false;
    const [source, target] = isBackwards ? [pair.target, pair.source] : [pair.source, pair.target];
    sendPdAdminRequest(source.region.id, { type: 'merge', target: target.region }, world);
    return true;
  }

  private transfer(regions: readonly RegionRoute[], world: World): boolean {
    const pd = pdOf(world);
    const moves: { readonly region: RegionId; readonly store: StoreId }[] = [];
    for (const { region, leaderStore } of regions) {
      for (const { storeId } of region.peers) {
        if (storeId === leaderStore || world.process(storeProcess(storeId, world)).health !== 'up') continue;
        if (pd.state.refusal(region.id, { type: 'transfer-leader', toStore: storeId }) === null)
          moves.push({ region: region.id, store: storeId });
      }
    }
    const move = this.pick(moves);
    if (move === null) return false;
    sendPdAdminRequest(move.region, { type: 'transfer-leader', toStore: move.store }, world);
    return true;
  }

  /** Picks a random element; null if there is none. Draws a number even then. */
  private pick<T>(all: readonly T[]): T | null {
    const randomIndex = this.rng.below(Math.max(1, all.length));
    return all[randomIndex] ?? null;
  }
}
