import { isDeepEqual } from '../../base/deep-equal.ts';
import type { ImportedRegionCounts, OutageProgressPoint } from '../../model/imported-counts.ts';
import type { RegionId, StoreId } from '../../model/ids.ts';
import type { Region } from '../../model/region.ts';
import type { RehearsalProgress } from '../../model/rehearsal.ts';
import { US_PER_S } from '../../model/time.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import {
  simulatesRollingRestart,
  initialStoreCounts,
  realRegionCountOf,
} from '../../scenario/document/imported.ts';
import type { World } from '../../sim/world.ts';
import { whyPdIsUnavailable } from '../actions/refusals.ts';
import type { UnavailabilityInterval } from '../outcome/gaps.ts';
import { pdOf } from '../servers/pd.ts';
import { regionExistsAmong, regionsOf } from '../servers/regions.ts';
import { storeActor, storeIds, storeProcess } from '../servers/stores.ts';
import { storeSpecOf } from '../../scenario/document/ids.ts';

/**
 * After a maintenance plan has made no progress for this long, PD is asked what blocks it. It is asked again only once a second, because
 * answering checks every Region.
 */
const TIMEOUT_US = 2 * US_PER_S;

/** Counts the Regions, replicas and leaders of an imported cluster at every sample. */
export class ImportedRegionCounter {
  counts: ImportedRegionCounts;
  /**
   * The points of an imported cluster's progress chart: one for each change in the number of unavailable Regions (`stopped`) or finished
   * steps (`done`).
   */
  private points: OutageProgressPoint[] = [{ at: 0, stopped: 0, done: 0 }];

  constructor(
    private readonly scenario: ScenarioDoc,
    from: ImportedRegionCounter | null = null,
  ) {
    this.counts = from?.counts ?? firstCounts(scenario);
    if (from === null) return;
    this.points = from.points.slice();
  }

  sample(world: World, gaps: readonly UnavailabilityInterval[], rehearsal: RehearsalProgress | null): void {
    const { scenario, counts: before } = this;
    const { now } = world;
    const { regions, leaders } = survey(world);
    const stoppedRegions = gaps
      .flatMap((gap) => gap.regions.map((id) => ({ id, hasMajority: gap.cause !== 'no-majority' })))
      .sort((a, b) => a.id - b.id);

    const stores = countStores(regions, leaders, scenario);
    const replicaCountOf = (store: StoreId) => stores.find(({ id }) => id === store)?.replicas ?? 0;
    const pd = pdOf(world).state;
    const hasPd = whyPdIsUnavailable(world) === null;
    const leavingStores = !hasPd
      ? before.leaving
      : storeIds(world)
          .filter((id) => (pd.storeStatus(id)?.state ?? 'Up') !== 'Up')
          .map((id) => before.leaving.find((each) => each.id === id) ?? { id, had: replicaCountOf(id) });
    const done =
      rehearsal === null
        ? leavingStores.reduce((sum, { id, had }) => sum + Math.max(0, had - replicaCountOf(id)), 0)
        : doneBy(rehearsal, scenario);
    const doneAt = done === before.done ? before.doneAt : now;
    const isWaiting =
      rehearsal === null
        ? leavingStores.some(({ id }) => replicaCountOf(id) > 0)
        : rehearsal.state === 'stalled';
    const isStuck = isWaiting && hasPd && now - doneAt >= TIMEOUT_US;
    let obstacle = isStuck ? before.obstacle : null;
    if (isStuck && now % US_PER_S === 0) obstacle = pd.obstacle(now);

    const count = weigh(stoppedRegions, scenario);
    const outage = outageAfter(before.outage, count, now);
    const counts = {
      regions: weigh(regions, scenario),
      stores,
      stopped: stoppedRegions,
      outage,
      leaving: leavingStores,
      done,
      doneAt,
      obstacle,
    };
    // Reuse the previous object if the counts are unchanged, to save memory: every sample's counts are kept for seeking back.
    if (!isDeepEqual(before, counts))
      this.counts = isDeepEqual(before.stopped, stoppedRegions)
        ? { ...counts, stopped: before.stopped }
        : counts;
    const last = this.points.at(-1);
    if (last?.stopped !== count || last.done !== done) this.points.push({ at: now, stopped: count, done });
  }

  /** Returns the curve of the whole run in about `max` points. Thinning preserves the peaks. */
  curve(max: number): readonly OutageProgressPoint[] {
    const { points } = this;
    if (points.length <= max) return points.slice();
    const groupSize = Math.ceil((2 * points.length) / Math.max(2, max));
    const keptPoints = points.slice(0, 1);
    for (let i = 1; i < points.length; i += groupSize) {
      const group = points.slice(i, i + groupSize);
      const peak = group.reduce((highest, point) => (point.stopped >= highest.stopped ? point : highest));
      keptPoints.push(...group.filter((point) => point === peak || point === group.at(-1)));
    }
    return keptPoints;
  }
}

function firstCounts(scenario: ScenarioDoc): ImportedRegionCounts {
  const stores = initialStoreCounts(scenario);
  return {
    regions: (scenario.cluster.regions ?? []).reduce((sum, { standsFor = 1 }) => sum + standsFor, 0),
    stores: stores.filter(({ replicas }) => replicas > 0),
    leaving: stores.flatMap(({ id, replicas }) =>
      storeSpecOf(scenario.cluster, id)?.offline === true ? { id, had: replicas } : [],
    ),
    stopped: [],
    outage: null,
    done: 0,
    doneAt: 0,
    obstacle: null,
  };
}

/** Returns all Regions sorted by id, including those that only dead stores hold, and the running store that leads each. */
function survey(world: World): { regions: Region[]; leaders: Map<RegionId, StoreId> } {
  const leaders = new Map<RegionId, StoreId>();
  for (const id of storeIds(world)) {
    const process = world.process(storeProcess(id, world));
    if (process.health !== 'up') continue;
    for (const { region, isLeader } of storeActor(process).replicas())
      if (isLeader) leaders.set(region.id, id);
  }
  const allRegions = regionsOf(world);
  const isCurrent = regionExistsAmong(allRegions);
  const regions = [...allRegions.values()].filter((region) => leaders.has(region.id) || isCurrent(region));
  return { regions: regions.sort((a, b) => a.id - b.id), leaders };
}

function countStores(
  regions: readonly Region[],
  leaders: ReadonlyMap<RegionId, StoreId>,
  scenario: ScenarioDoc,
): ImportedRegionCounts['stores'] {
  const stores = new Map<StoreId, { id: StoreId; replicas: number; leaders: number }>();
  for (const { id, peers } of regions)
    for (const { storeId } of peers) {
      const store = stores.get(storeId) ?? { id: storeId, replicas: 0, leaders: 0 };
      stores.set(storeId, store);
      store.replicas += realRegionCountOf(scenario, id);
      if (leaders.get(id) === storeId) store.leaders += realRegionCountOf(scenario, id);
    }
  return [...stores.values()].sort((a, b) => a.id - b.id);
}

function weigh(regions: readonly { readonly id: RegionId }[], scenario: ScenarioDoc): number {
  return regions.reduce((sum, { id }) => sum + realRegionCountOf(scenario, id), 0);
}

function outageAfter(
  before: ImportedRegionCounts['outage'],
  stopped: number,
  now: number,
): ImportedRegionCounts['outage'] {
  if (before?.until !== null) return stopped === 0 ? before : { since: now, until: null, peak: stopped };
  return stopped === 0 ? { ...before, until: now } : { ...before, peak: Math.max(before.peak, stopped) };
}

/** The progress of a rehearsed maintenance operation as one number: stores restarted, or replicas moved and dropped. */
function doneBy(rehearsal: RehearsalProgress, scenario: ScenarioDoc): number {
  return simulatesRollingRestart(scenario) ? rehearsal.restarted : rehearsal.moved + rehearsal.dropped;
}
