// @module-tag long

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import process from 'node:process';
import { expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import type { ImportedCluster } from '../../src/dump/cluster.ts';
import { scenarioOfImportedCluster } from '../../src/dump/document/index.ts';
import { withoutFalse } from '../../src/dump/questions/fact.ts';
import { storeAndZoneLossFacts } from '../../src/dump/questions/loss.ts';
import {
  pdCtlOutput,
  pdCtlRegionOutput,
  pdCtlStoreOutput,
  randomSyntheticCluster,
} from '../../src/dump/synthetic-cluster.ts';
import { clusterFromTexts } from '../../src/dump/testing.ts';
import { hasMajority } from '../../src/dump/voting.ts';
import { simulateLayoutJob } from '../../src/engine/index.ts';
import { possibleFailuresOf } from '../../src/scenario/layouts/failures.ts';
import { reduceToLayout } from '../../src/scenario/layouts/layout.ts';

/** Nine stores in three zones. The last store is in `state`, and has a replica of only the last Region, which no busy store leads. */
function withLastStore(state: 'Down' | 'Disconnected'): ImportedCluster {
  const { stores, regions } = randomSyntheticCluster(12, 1);
  const sketch = {
    stores: stores.map((store) => (store.id === 19 ? { ...store, state } : store)),
    regions: regions.map((region, i) =>
      i === 11
        ? { ...region, voters: [12, 15, 19], leader: 15 }
        : { ...region, voters: [11, 14, 17], leader: 11 },
    ),
  };
  return clusterFromTexts(pdCtlStoreOutput(sketch), pdCtlRegionOutput(sketch));
}

const CLUSTERS: [string, ImportedCluster][] = [
  ['a cluster with a Down store @full', withLastStore('Down')],
  ['a cluster with a Disconnected store @full', withLastStore('Disconnected')],
];
const folder = process.env['OPERATOR_SAMPLES'];
if (folder !== undefined)
  for (const file of readdirSync(folder).filter((name) => /\.(txt|json)$/.test(name))) {
    const imported = clusterFromTexts(readFileSync(join(folder, file), 'utf8'));
    if (scenarioOfImportedCluster(imported).scenario !== null) CLUSTERS.push([file, imported]);
  }

function layoutOf(imported: ImportedCluster) {
  const layout = reduceToLayout(
    must(scenarioOfImportedCluster(imported, { keepNames: true }).scenario, 'a scenario'),
  );
  return must(layout.ok ? layout.value : null, 'a layout');
}

test.each(CLUSTERS)(
  'in %s, a layout stops for good exactly where the facts say that Regions stop',
  (_, imported) => {
    const layout = layoutOf(imported);
    const risks = withoutFalse(storeAndZoneLossFacts(imported)).filter(({ regions }) => regions.length > 0);
    const fragile = risks.find(({ says }) => says[0] === 'loss.fragile')?.stores ?? [];
    const isStopped = imported.regions.some((region) => !hasMajority(region, imported));
    const failures = possibleFailuresOf(layout).filter(({ kind }) => kind === 'store' || kind === 'zone');
    expect(failures).not.toEqual([]);
    for (const { id, kind, places } of failures) {
      const zone = layout.cluster.azs.find((each) => each.id === places[0]);
      const stops =
        kind === 'zone'
          ? layout.cluster.azs.length === 1 || risks.some(({ outage }) => outage?.zone === zone?.name)
          : layout.cluster.stores.some(({ az, realId = 0 }) => az === zone?.id && fragile.includes(realId));
      const played = simulateLayoutJob({ layout, load: 'raw', seed: 1, run: id });
      const remedy = played.ok && played.value.run.is === 'failure' ? played.value.run.remedy : 'no run';
      expect([id, remedy !== null]).toEqual([id, stops || isStopped]);
    }
  },
  120_000,
);

test('a layout keeps the leaders off a store from which they are evicted', () => {
  const sketch = randomSyntheticCluster(12, 1);
  const evicted = pdCtlOutput('scheduler config evict-leader-scheduler', {
    'store-id-ranges': { 11: [], 12: [], 13: [] },
  });
  const layout = layoutOf(clusterFromTexts(pdCtlStoreOutput(sketch), pdCtlRegionOutput(sketch), evicted));
  const played = simulateLayoutJob({ layout, load: 'raw', seed: 1, run: 'slow:az-1/az-2' });
  const zones = played.ok && played.value.run.is === 'failure' ? played.value.run.leaderZones : ['az-1'];
  expect(layout.cluster.regions?.some(({ leader }) => [11, 12, 13].includes(leader))).toBe(true);
  expect(zones).not.toContain('az-1');
});
