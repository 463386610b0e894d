// @module-tag long

import { expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import {
  randomSyntheticCluster,
  pdCtlRegionOutput,
  pdCtlStoreOutput,
} from '../../src/dump/synthetic-cluster.ts';
import { scenarioOfImportedCluster } from '../../src/dump/document/index.ts';
import { clusterFromTexts } from '../../src/dump/testing.ts';
import { simulateLayoutJob } from '../../src/engine/index.ts';
import type { StoreId } from '../../src/model/ids.ts';
import type { FailureRunResult, HealthyRunResult } from '../../src/model/layouts.ts';
import type { ScenarioDoc } from '../../src/scenario/document/document.ts';
import { validate } from '../../src/scenario/document/validate.ts';
import { reduceToLayout } from '../../src/scenario/layouts/layout.ts';
import { cityPairKey, withCityMap } from '../../src/scenario/layouts/city-map.ts';
import { DEFAULT_CONFIG } from '../../src/scenario/document/defaults.ts';
import { storeSpecOf } from '../../src/scenario/document/ids.ts';

const { stores, regions } = randomSyntheticCluster(40, 1);

/** Forty Regions over three zones. The last has two of its three voters in the first zone. */
function pasted(): ScenarioDoc {
  const votersOf = (i: number) => (i === 39 ? [11, 12, 17] : [11, 14, 17].map((first) => first + (i % 3)));
  const sketch = {
    stores,
    regions: regions.map((region, i) => ({
      ...region,
      voters: votersOf(i),
      leader: votersOf(i)[i % 2] ?? 0,
    })),
  };

  const layout = reduceToLayout(
    must(
      scenarioOfImportedCluster(clusterFromTexts(pdCtlStoreOutput(sketch), pdCtlRegionOutput(sketch)))
        .scenario,
      'a document',
    ),
  );
  return must(layout.ok ? layout.value : null, 'a layout');
}

function played(layout: ScenarioDoc, run: string) {
  const answer = simulateLayoutJob({ layout, load: 'raw', seed: 1, run });
  return must(answer.ok ? answer.value.run : null, run);
}

test('a pasted cluster keeps its misplaced Region, and is the same layout when its link is opened', () => {
  const layout = pasted();
  const zonesOf = (voters: readonly StoreId[]) =>
    new Set(voters.map((id) => storeSpecOf(layout.cluster, id)?.az)).size;
  expect(validate(layout)).toBeNull();
  expect(layout.config.raft).toEqual(DEFAULT_CONFIG.raft);
  expect(layout.cluster.regions?.map(({ voters }) => zonesOf(voters)).sort((a, b) => a - b)).toEqual([
    2, 3, 3, 3, 3, 3,
  ]);
  expect(reduceToLayout(layout)).toEqual({ ok: true, value: layout });
});

test('it is run against its failures, with the distances that are given', () => {
  const near = pasted();
  const zones = near.cluster.azs.map(({ id }) => id);
  const cityOf = new Map(zones.map((zone, i) => [zone, i === 2 ? 'b' : 'a']));
  const far = withCityMap(near, { cityOf, roundTripsUs: new Map([[cityPairKey('a', 'b'), 40_000]]) });
  const writeMs = (layout: ScenarioDoc) =>
    (played(layout, `rest:${zones[2]}`) as HealthyRunResult).writeMs ?? NaN;
  expect(writeMs(far)).toBeGreaterThan(writeMs(near) + 35);
  expect(played(far, 'city:b') as FailureRunResult).toMatchObject({
    violated: [],
    remedy: null,
    lostWrites: 0,
  });
  expect((played(far, `zone:${zones[0]}`) as FailureRunResult).remedy).not.toBeNull();
});
