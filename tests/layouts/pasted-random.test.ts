// @module-tag long

import { expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { Rng } from '../../src/base/rng.ts';
import type { ImportedCluster } from '../../src/dump/cluster.ts';
import { scenarioOfImportedCluster } from '../../src/dump/document/index.ts';
import { EXAMPLE_CLUSTER } from '../../src/dump/example.ts';
import { withoutFalse } from '../../src/dump/questions/fact.ts';
import { storeAndZoneLossFacts } from '../../src/dump/questions/loss.ts';
import { encodedTidbRowKey, pdCtlRegionOutput, pdCtlStoreOutput } from '../../src/dump/synthetic-cluster.ts';
import type { SyntheticCluster, SyntheticRegion } from '../../src/dump/synthetic-cluster.ts';
import { clusterFromTexts } from '../../src/dump/testing.ts';
import { hasMajority } from '../../src/dump/voting.ts';
import { simulateLayoutJob } from '../../src/engine/index.ts';
import type { StoreId } from '../../src/model/ids.ts';
import type { ScenarioDoc } from '../../src/scenario/document/document.ts';
import { possibleFailuresOf } from '../../src/scenario/layouts/failures.ts';
import { reduceToLayout } from '../../src/scenario/layouts/layout.ts';
import { TEST_ALL } from '../matrix.ts';
import { storeSpecOf } from '../../src/scenario/document/ids.ts';

/** Six stores in three zones. Regions are small, and some are misplaced, leaderless, in a joint state or have a silent replica. */
function randomCluster(seed: number, count = 8): SyntheticCluster {
  const rng = Rng.fromSeed(seed);
  const ids = [1, 4, 5, 2001, 2002, 2003];
  const sick = rng.below(2 * ids.length);
  const stores = ids.map((id, i) => ({
    id,
    labels: { zone: `site-${Math.floor(i / 2)}` },
    state: i === sick ? must(['Down', 'Disconnected', 'Offline'][rng.below(3)], 'a state') : 'Up',
  }));
  const storeIn = (zone: number, nth = rng.below(2)) => must(ids[2 * (zone % 3) + nth], 'a store');
  const sometimes = () => rng.chance(1, count + 4);
  const regions = Array.from({ length: count }, (_, i): SyntheticRegion => {
    const zone = rng.below(3);
    const misplaced = [storeIn(zone, 0), storeIn(zone, 1), storeIn(zone + 1)];
    const voters = sometimes() ? misplaced : [storeIn(zone), storeIn(zone + 1), storeIn(zone + 2)];
    return {
      id: 100 + 4 * i,
      start: i === 0 ? '' : encodedTidbRowKey(100 + i),
      voters,
      leader: sometimes() ? 0 : (voters[0] ?? 0),
      mib: rng.chance(1, 2) ? 1 : 80,
      ...(sometimes() && { down: voters.slice(2) }),
      ...(sometimes() && { outgoing: misplaced }),
    };
  });
  return { stores, regions };
}

const pasted = (sketch: SyntheticCluster) =>
  clusterFromTexts(pdCtlStoreOutput(sketch), pdCtlRegionOutput(sketch));

function layoutOf(imported: ImportedCluster): ScenarioDoc {
  const { scenario } = scenarioOfImportedCluster(imported, { keepNames: true });
  const layout = reduceToLayout(must(scenario, 'a scenario'));
  return must(layout.ok ? layout.value : null, 'a layout');
}

/** For each failure of a zone or a store, the real ids of the Regions that may stop according to the diagnosis. */
function diagnosed(imported: ImportedCluster, layout: ScenarioDoc): [id: string, regions: number[]][] {
  const facts = withoutFalse(storeAndZoneLossFacts(imported));
  const stopped = imported.regions.filter((region) => !hasMajority(region, imported)).map(({ id }) => id);
  const fragile = facts.find(({ says }) => says[0] === 'loss.fragile');
  return possibleFailuresOf(layout)
    .filter(({ kind }) => kind === 'store' || kind === 'zone')
    .map(({ id, kind, places }) => {
      const zone = must(
        layout.cluster.azs.find((each) => each.id === places[0]),
        'a zone',
      );
      const hasFragileStore = layout.cluster.stores.some(
        ({ az, realId = 0 }) => az === zone.id && fragile?.stores.includes(realId) === true,
      );
      const ofZone = facts.find(({ outage }) => outage?.zone === zone.name);
      const ofStore = hasFragileStore ? fragile : undefined;
      const fact = kind === 'zone' ? ofZone : ofStore;
      return [id, [...stopped, ...(fact?.regions ?? [])]];
    });
}

const SEEDS = Array.from({ length: TEST_ALL ? 12 : 2 }, (_, i) => i + 1);

test.each<[string, SyntheticCluster]>([
  ['the example @full', EXAMPLE_CLUSTER],
  ...SEEDS.map((seed): [string, SyntheticCluster] => [`random cluster ${seed}`, randomCluster(seed)]),
])(
  'for every zone and store of %s, the runs stop the Regions that the diagnosis names',
  (_, sketch) => {
    const imported = pasted(sketch);
    const layout = layoutOf(imported);
    for (const [id, regions] of diagnosed(imported, layout)) {
      const played = simulateLayoutJob({ layout, load: 'raw', seed: 1, run: id });
      const run = must(played.ok && played.value.run.is === 'failure' ? played.value.run : null, id);
      expect([id, run.remedy !== null]).toEqual([id, regions.length > 0]);
      expect([id, run.stoppedRealIds?.length !== 0]).toEqual([id, regions.length > 0]);
      expect(regions).toEqual(expect.arrayContaining([...(run.stoppedRealIds ?? [])]));
    }
  },
  120_000,
);

test('the sample of a cluster of any size has a Region that stops wherever the diagnosis has one', () => {
  const crowded = randomCluster(1, 1_500);
  const sketches = [
    ...Array.from({ length: 60 }, (_, seed) => randomCluster(seed, seed % 10 === 0 ? 1_500 : 12)),
    // Many Regions depend on the first zone and only one on another, so that a careless sample would miss the rare one.
    {
      stores: crowded.stores.map((store) => ({ ...store, state: 'Up' })),
      regions: crowded.regions.map(({ id, start = '' }, i) => {
        const voters = i < 100 ? [1, 4, 5] : [1, 5, i === 1_400 ? 2001 : 2002];
        return { id, start, voters };
      }),
    },
  ];
  for (const [i, sketch] of sketches.entries()) {
    const imported = pasted(sketch);
    const layout = layoutOf(imported);
    const { regions = [] } = layout.cluster;
    const isKilled = (store: StoreId) =>
      layout.commands.some((each) => each.do === 'kill' && each.process === `store-${store}`);
    for (const [id, expected] of diagnosed(imported, layout).filter(([each]) => each.startsWith('zone:'))) {
      const survives = (store: StoreId) =>
        !isKilled(store) && `zone:${storeSpecOf(layout.cluster, store)?.az}` !== id;
      const stops = regions.some(({ voters }) => 2 * voters.filter(survives).length <= voters.length);
      expect([i, id, stops]).toEqual([i, id, expected.length > 0]);
    }
    expect(reduceToLayout(layout)).toEqual({ ok: true, value: layout });
  }
});

test('a run whose Regions have moved before its failure gives no verdict', () => {
  const layout = layoutOf(pasted(EXAMPLE_CLUSTER));
  const config = { ...layout.config, pd: { ...layout.config.pd, freezePlacement: false } };
  expect(
    simulateLayoutJob({ layout: { ...layout, config }, load: 'raw', seed: 1, run: 'zone:az-2' }),
  ).toEqual({
    ok: false,
    error: expect.stringMatching(/^Region \d+ is no longer where it was pasted/) as string,
  });
});
