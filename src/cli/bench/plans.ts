import { AssertionError, must } from '../../base/assert.ts';
import { scenarioOfImportedCluster } from '../../dump/document/index.ts';
import { importCluster } from '../../dump/cluster.ts';
import { sum } from '../../dump/lists.ts';
import { planClusterChange } from '../../dump/plan/index.ts';
import { randomClusterAndChange } from '../../dump/plan/random.ts';
import { parsePastedText } from '../../dump/read/text.ts';
import { createEngine } from '../../engine/index.ts';
import type { Frame } from '../../model/frame.ts';
import { MIB } from '../../model/settings/setting.ts';
import { US_PER_S } from '../../model/time.ts';
import type { Io } from '../io.ts';
import type { BenchFigure } from '../dependencies.ts';

/**
 * The number of Regions in the cluster of each seed. The seed also chooses one of nine kinds of cluster change; each kind is tried at every
 * small size, and at one large size.
 */
const REGION_COUNTS = [10, 20, 50, 100, 200]
  .flatMap((size) => Array.from({ length: 9 }, () => size))
  .concat(1_000, 700, 1_000, 400, 400, 400, 700, 1_000, 400);

/** The number of Regions for each of the later seeds, which try each kind of cluster change on unhealthy clusters with unequal stores. */
const UNEVEN_SIZES = [30, 100, 200].flatMap((size) => Array.from({ length: 9 }, () => size));

/**
 * An allowance, in MiB, for data that clients write while a planned change is simulated. Snapshots carry that data too, but no plan counts
 * it.
 */
const OWN_WRITES_MIB = 1;

export interface PlanAccuracy {
  readonly change: string;
  readonly state: string;
  /** The state in which the simulation of the planned change should end, according to the plan. */
  readonly expected: 'done' | 'stalled';
  /** How many replicas the plan copies or removes. `range` is the plan's own lower and upper bound, since PD chooses some moves at random. */
  readonly planned: number;
  readonly range: readonly [number, number];
  readonly rehearsed: number;
  readonly leastS: number;
  readonly tookS: number;
  /**
   * The bytes sent between zones while the change was simulated, as a share of the plan's upper bound plus `OWN_WRITES_MIB`. Null if the
   * plan gives no such bound.
   */
  readonly ofMostTraffic: number | null;
  /**
   * How many more Regions than the plan predicts would be stopped by the loss of a zone, at the worst sampled moment of the simulated
   * change.
   */
  readonly unforeseen: number;
}

/** Plans a random change to a random cluster, simulates the change, and returns how plan and simulation compare. */
export function measurePlanAccuracy(regions: number, seed: number, isUneven = false): PlanAccuracy {
  const { text, plan: change } = randomClusterAndChange(regions, seed, isUneven);
  const importedCluster = importCluster([parsePastedText('random', text)]);
  const plan = planClusterChange(importedCluster, change);
  if (!plan.ok) throw new AssertionError(`${change}: ${plan.error.join(' ')}`);
  const { replicas, dropped, range, least, zones, changed, stuck, isBalanced, crossZoneMib } = plan.value;
  const { scenario } = scenarioOfImportedCluster(importedCluster, { plan: plan.value });
  const engine = createEngine(must(scenario, 'a rehearsal'), { history: false });
  if (!engine.ok) throw new AssertionError(engine.error);
  const names = [...changed.zones.keys()];
  let unforeseenCount = 0;
  for (
    let at = US_PER_S;
    !engine.value.ended && engine.value.frame().rehearsal?.state !== 'stalled';
    at += US_PER_S
  ) {
    engine.value.advance(at);
    const frame = engine.value.frame();
    const excessByZone = zones.map(
      ({ zone, meanwhile }) => crowdedIn(frame, `az-${names.indexOf(zone) + 1}`) - meanwhile,
    );
    unforeseenCount = Math.max(unforeseenCount, ...excessByZone);
  }
  const {
    state,
    moved,
    dropped: removed,
    realS,
    crossZoneBytes,
  } = must(engine.value.report().rehearsal, 'its figures');
  return {
    change,
    state,
    unforeseen: unforeseenCount,
    leastS: stuck.length > 0 ? 0 : least.ms / 1_000,
    tookS: realS,
    expected: stuck.length > 0 ? 'stalled' : 'done',
    ofMostTraffic:
      isBalanced || change.startsWith('restart')
        ? null
        : crossZoneBytes / ((crossZoneMib + OWN_WRITES_MIB) * MIB),
    planned: replicas + dropped,
    range: [range[0] + dropped, range[1] + dropped],
    rehearsed: moved + removed,
  };
}

/**
 * Counts the Regions of at least three voters that have half of them or more in this zone, as their leaders see it. A joint membership
 * change counts as finished.
 */
function crowdedIn({ regions, peers, stores }: Frame, zone: string): number {
  const inZone = new Set(stores.filter((store) => store.az === zone).map(({ id }) => id));
  const voting = new Set(
    peers
      .filter(({ member }) => member === 'voter' || member === 'incoming')
      .map(({ region, store }) => `${region} ${store}`),
  );
  return sum(regions, ({ id, stores: held }) => {
    const voters = held.filter((store) => voting.has(`${id} ${store}`));
    return Number(
      voters.length >= 3 && 2 * voters.filter((store) => inZone.has(store)).length >= voters.length,
    );
  });
}

export function isMoveCountWithin10Percent({ planned, rehearsed }: PlanAccuracy): boolean {
  return Math.abs(planned - rehearsed) <= planned / 10;
}

export function isMoveCountInPlannedRange({ range, rehearsed }: PlanAccuracy): boolean {
  return rehearsed >= range[0] && rehearsed <= range[1];
}

/** `bench plans`: compares the plans of cluster changes with simulations of those changes. Prints one line on stderr for each cluster. */
export function benchPlans(io: Io): readonly BenchFigure[] {
  const accuracies = [...REGION_COUNTS, ...UNEVEN_SIZES].map((regions, seed) => {
    const isUneven = seed >= REGION_COUNTS.length;
    const accuracy = measurePlanAccuracy(regions, seed, isUneven);
    const { change, state, planned, range, rehearsed, leastS, tookS, unforeseen, ofMostTraffic } = accuracy;
    io.err(
      `${regions} Regions${isUneven ? ' on unequal stores' : ''}, ${change}: ${state}, ${rehearsed} of ${planned} (${range.join(' to ')}) in ${tookS.toFixed(0)} s of at least ${leastS.toFixed(0)} s, ${unforeseen} less isolated${ofMostTraffic === null ? '' : `, ${Math.ceil(100 * ofMostTraffic)}% of the maximum traffic`}\n`,
    );
    return accuracy;
  });
  const count = (name: string, holds: (each: PlanAccuracy) => boolean): BenchFigure => ({
    name: `plans: ${name}, of ${accuracies.length}`,
    value: accuracies.filter(holds).length,
    unit: '',
  });
  return [
    count('dry runs that finish', ({ state }) => state === 'done'),
    count('finish or stall as planned', ({ state, expected }) => state === expected),
    count('the same moves within a tenth', isMoveCountWithin10Percent),
    count(
      'within a tenth, or in the plan’s range',
      (each) => isMoveCountWithin10Percent(each) || isMoveCountInPlannedRange(each),
    ),
    count('faster than the lower bound', ({ leastS, tookS }) => tookS < leastS),
    count('more between zones than "up to"', ({ ofMostTraffic }) => (ofMostTraffic ?? 0) > 1),
    count('less isolated than planned', ({ unforeseen }) => unforeseen > 0),
  ];
}
