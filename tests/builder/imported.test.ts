// @module-tag long

import { expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { scenarioOfImportedCluster } from '../../src/dump/document/index.ts';
import {
  pdCtlRegionOutput,
  pdCtlStoreOutput,
  randomSyntheticCluster,
} from '../../src/dump/synthetic-cluster.ts';
import { clusterFromTexts } from '../../src/dump/testing.ts';
import { engineAt, engineOf } from '../../src/engine/testing.ts';
import { asStoreId } from '../../src/model/ids.ts';
import type { StoreId } from '../../src/model/ids.ts';
import { US_PER_S } from '../../src/model/time.ts';
import { applyEdit, type ScenarioEdit } from '../../src/scenario/builder/edits.ts';
import { withoutFaults } from '../../src/scenario/document/baselines.ts';
import type { ScenarioDoc } from '../../src/scenario/document/document.ts';
import { suggestFieldToVary, variableFieldsOf } from '../../src/scenario/trade-off/fields.ts';
import { sideEffectsOf } from './side-effects.ts';

const DEAD = asStoreId(19);

/** Twelve Regions on nine stores, of which the last is Down. */
function pasted(): ScenarioDoc {
  const { stores, regions } = randomSyntheticCluster(12, 1);
  const sketch = {
    regions,
    stores: stores.map((store) => (store.id === DEAD ? { ...store, state: 'Down' as const } : store)),
  };
  const cluster = clusterFromTexts(pdCtlStoreOutput(sketch), pdCtlRegionOutput(sketch));
  return must(scenarioOfImportedCluster(cluster).scenario, 'a scenario');
}

function edited(scenario: ScenarioDoc, edit: ScenarioEdit): ScenarioDoc {
  const next = applyEdit(scenario, edit);
  if (!next.ok) throw new Error(JSON.stringify(next.error));
  return next.value;
}

const replicasOn = ({ cluster }: ScenarioDoc, store: StoreId) =>
  must(cluster.regions, 'placed Regions').filter(({ voters }) => voters.includes(store)).length;

test('PD counts a pasted Down store as down from the start, and moves nothing to it', () => {
  const scenario = pasted();
  const { peers, stores } = engineAt(scenario, 4 * US_PER_S).frame();
  expect(stores.find(({ id }) => id === DEAD)).toMatchObject({ health: 'down' });
  expect(scenario.cluster.stores.at(-1)?.down).toBe(true);
  expect(peers.filter(({ store }) => store === DEAD).length).toBeLessThanOrEqual(replicasOn(scenario, DEAD));
});

test('More Regions divides the load, and Fewer joins it again', () => {
  const start = pasted();
  const [load] = start.workload;
  if (load?.kind !== 'ranges') throw new Error('expected a load over ranges');
  const ranges = load.ranges.slice(3, 5).map((range) => ({ ...range, puts: 1, gets: 0 }));
  const more = edited({ ...start, workload: [{ ...load, ranges }] }, { do: 'regions', value: 18 });
  const busyRegions = (scenario: ScenarioDoc) => {
    const engine = engineOf(scenario, false);
    const busy = new Set<number>();
    engine.observe({
      onRecord: ({ event }) => {
        if (event.kind === 'client.acked')
          busy.add(scenario.cluster.splitKeys.filter((key) => key <= event.key).length);
      },
    });
    engine.advance(5 * US_PER_S);
    return busy.size;
  };
  expect(more.cluster.splitKeys).toEqual(expect.arrayContaining([...start.cluster.splitKeys]));
  expect(busyRegions(more)).toBe(8);
  expect(busyRegions(edited(more, { do: 'regions', value: 4 }))).toBe(4);
});

test('the edits of stores, replicas and load keep the placement, and give a Down store nothing', () => {
  const start = pasted();
  const before = replicasOn(start, DEAD);
  expect(replicasOn(edited(start, { do: 'replicas', value: 5 }), DEAD)).toBe(before);
  expect(replicasOn(edited(start, { do: 'replicas', value: 2 }), DEAD)).toBe(0);
  expect(edited(start, { do: 'load', load: 'bank' }).cluster.regions).toEqual(start.cluster.regions);
  const smaller = edited(start, { do: 'removeServer', kind: 'store', index: 0 });
  expect(replicasOn(smaller, DEAD)).toBe(before);
  expect(smaller.commands).toEqual([{ at: 0, do: 'kill', process: `store-${DEAD}` }]);
  expect(smaller.cluster.regions?.map(({ voters }) => voters.length)).toEqual(Array(12).fill(3));
});

test('a baseline keeps a Down store dead, and Trade-off does not take its death for a failure to vary', () => {
  const start = pasted();
  const struck = {
    ...start,
    commands: [...start.commands, { at: 1, do: 'kill', process: 'capture-a' } as const],
  };
  expect(withoutFaults(struck)?.commands).toEqual(start.commands);
  const fields = variableFieldsOf(start);
  expect(fields.filter(({ path }) => path.startsWith('commands.'))).toEqual([]);
  expect(suggestFieldToVary(start, fields).path).toBe('config.net.crossAzUs');
});

test('a notice names stores by their real ids', () => {
  const before = edited(pasted(), {
    do: 'addCommand',
    command: { at: US_PER_S, do: 'kill', process: 'store-12' },
  });
  const edit = { do: 'removeServer', kind: 'store', index: 1 } as const;
  expect(sideEffectsOf(edit, before, edited(before, edit))).toContain('removed “kill store 12” at 1.000 s');
});
