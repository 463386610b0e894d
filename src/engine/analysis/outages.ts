import { IdArray } from '../../base/id-map.ts';
import type { RegionId } from '../../model/ids.ts';
import type { Region } from '../../model/region.ts';
import { isVoter, rangesOverlap } from '../../model/region.ts';
import type { SimTime } from '../../model/time.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import type { World } from '../../sim/world.ts';
import { StoreActor } from '../../systems/tikv/index.ts';
import { pdOf } from '../servers/pd.ts';
import { hasDisk, storeProcess } from '../servers/stores.ts';

/** For longer than an election explains, a Region had no leader, or one that applied nothing of what it had taken in. */
export interface Outage {
  readonly region: RegionId;
  readonly since: SimTime;
  /** Null while it lasts. */
  readonly until: SimTime | null;
  /** More than half of its voters were running when it was noticed. */
  readonly hasMajority: boolean;
}

/** Looks in one election timeout: that is how exact the times are. */
const LOOKS = 5;
const OUTAGES_MAX = 2_000;

/** Finds the outages of upstream Regions. No promise is broken by one, so no check would tell of it. */
export class Outages {
  all: readonly Outage[] = [];
  private lookedAt: SimTime = 0;
  /** How far each Region's leader had applied at the last look. Replaced, never changed. */
  private applied = new IdArray<number>();
  private stoppedAt = new Map<RegionId, SimTime>();

  constructor(private readonly raft: ScenarioDoc['config']['raft']) {}

  /** Returns those that are noticed now. */
  sample(world: World): readonly Outage[] {
    const { now } = world;
    const electionUs = this.raft.electionTicks * this.raft.tickUs;
    if (now < this.lookedAt + electionUs / LOOKS) return [];
    this.lookedAt = now;
    const working = this.look(world);
    const stopped = regionsOf(world, working);
    for (const id of this.stoppedAt.keys()) if (!stopped.has(id)) this.stoppedAt.delete(id);
    const isOver = ({ region, until }: Outage) => until === null && !this.stoppedAt.has(region);
    if (this.all.some(isOver))
      this.all = this.all.map((each) => (isOver(each) ? { ...each, until: now } : each));

    const open = new Set(this.all.filter(({ until }) => until === null).map(({ region }) => region));
    const news: Outage[] = [];
    let regions: ReadonlyMap<RegionId, Region> | undefined;
    for (const region of stopped.values()) {
      if (open.has(region.id) || this.all.length >= OUTAGES_MAX) continue;
      const since = this.stoppedAt.get(region.id) ?? now;
      this.stoppedAt.set(region.id, since);
      const voters = region.peers.filter(isVoter);
      const running = voters.filter(({ storeId }) => world.process(storeProcess(storeId)).health === 'up');
      // Followers miss a dead leader within two election timeouts.
      const explainedUs = running.length < voters.length ? 2 * electionUs : electionUs;
      if (now - since < explainedUs || isOutdated(region, (regions ??= regionsOf(world)))) continue;
      news.push({ region: region.id, since, until: null, hasMajority: running.length * 2 > voters.length });
    }
    if (news.length > 0) this.all = [...this.all, ...news];
    return news;
  }

  clone(): Outages {
    const copy = new Outages(this.raft);
    copy.all = this.all;
    copy.lookedAt = this.lookedAt;
    copy.applied = this.applied;
    copy.stoppedAt = new Map(this.stoppedAt);
    return copy;
  }

  /** The Regions whose leader has applied all that it has, or more than at the last look. */
  private look(world: World): IdArray<true> {
    const working = new IdArray<true>();
    const before = this.applied;
    this.applied = new IdArray();
    for (const { store, isUp } of upstreamStores(world)) {
      for (const replica of store.replicas()) {
        if (!isUp || !replica.isLeader) continue;
        const { region, appliedIndex, raft } = replica;
        this.applied.set(region.id, Math.max(appliedIndex, this.applied.get(region.id) ?? 0));
        if (appliedIndex > (before.get(region.id) ?? 0) || appliedIndex === raft.lastIndex)
          working.set(region.id, true);
      }
    }
    return working;
  }
}

function upstreamStores(world: World): { readonly store: StoreActor; readonly isUp: boolean }[] {
  return [...world.allProcesses()].flatMap(({ actor, cluster, health }) =>
    actor instanceof StoreActor && cluster === 'upstream' ? [{ store: actor, isUp: health === 'up' }] : [],
  );
}

/** All but those left out, each as the replica with the newest epoch has it. */
export function regionsOf(world: World, leftOut = new IdArray<true>()): Map<RegionId, Region> {
  const regions = new Map<RegionId, Region>();
  const changesOf = ({ epoch }: Region) => epoch.confVer + epoch.version;
  for (const { store } of upstreamStores(world)) {
    for (const replica of store.replicas()) {
      const { region } = replica;
      if (leftOut.get(region.id) === true || !replica.initialized) continue;
      const known = regions.get(region.id);
      if (known === undefined || changesOf(region) > changesOf(known)) regions.set(region.id, region);
    }
  }
  if (!upstreamStores(world).some(({ store }) => store.diskLost)) return regions;
  // Only PD remembers a Region that has lost every replica.
  for (const { region } of pdOf(world).state.regions())
    if (region.peers.every(({ storeId }) => !hasDisk(world.process(storeProcess(storeId)))))
      regions.set(region.id, region);
  return regions;
}

/** A store that was away may still hold a Region that has been merged into another. */
export function isOutdated(region: Region, regions: ReadonlyMap<RegionId, Region>): boolean {
  for (const other of regions.values())
    if (other.epoch.version > region.epoch.version && rangesOverlap(other, region)) return true;
  return false;
}
