// @module-tag long

import { expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import {
  pdCtlOutput,
  pdCtlRegionOutput,
  encodedTidbRowKey,
  pdCtlStoreOutput,
} from '../../src/dump/synthetic-cluster.ts';
import type { SyntheticCluster, SyntheticStore } from '../../src/dump/synthetic-cluster.ts';
import { scenarioOfImportedCluster } from '../../src/dump/document/index.ts';
import { sum } from '../../src/dump/lists.ts';
import { planClusterChange } from '../../src/dump/plan/index.ts';
import { clusterFromTexts } from '../../src/dump/testing.ts';
import { engineOf } from '../../src/engine/testing.ts';
import type { StoreId } from '../../src/model/ids.ts';
import { diskUsageOf } from '../../src/model/placement/store-spec.ts';
import { US_PER_S } from '../../src/model/time.ts';
import { decodeLink, encodeLink } from '../../src/scenario/link/codec.ts';

/** Rehearsals of sick and unequal clusters, held against figures that are worked out here and not by the planner. */

const GIB = 1_024;

/** Three zones of three stores. Each Region is on stores 1, 4 and 7, which lead in turn. */
function sketchOf(
  count: number,
  mib: number,
  own: Record<number, Partial<SyntheticStore>> = {},
): SyntheticCluster {
  const voters = [1, 4, 7];
  return {
    stores: Array.from({ length: 9 }, (_, i) => {
      const { labels, status, ...rest } = own[i + 1] ?? {};
      const used = `${voters.includes(i + 1) ? count * mib : 0}MiB`;
      const zone = `z${Math.floor(i / 3)}`;
      return { id: i + 1, labels: { zone, ...labels }, status: { used_size: used, ...status }, ...rest };
    }),
    regions: Array.from({ length: count }, (_, i) => ({
      id: 100 + i,
      voters,
      mib,
      start: i === 0 ? '' : encodedTidbRowKey(100 + i),
      leader: (own[1]?.state === 'Down' ? voters[1 + (i % 2)] : voters[i % 3]) ?? 0,
    })),
  };
}

const limitsText = (limits: Record<number, readonly [add: number, remove: number]>): string =>
  pdCtlOutput(
    'store limit',
    Object.fromEntries(
      Object.entries(limits).map(([id, [add, remove]]) => [id, { 'add-peer': add, 'remove-peer': remove }]),
    ),
  );

function simulated(sketch: SyntheticCluster, change: string | null, ...texts: string[]) {
  const imported = clusterFromTexts(pdCtlStoreOutput(sketch), pdCtlRegionOutput(sketch), ...texts);
  const plan = change === null ? null : planClusterChange(imported, change);
  if (plan?.ok === false) throw new Error(plan.error.join());
  const made = scenarioOfImportedCluster(imported, { plan: plan?.value });
  if (made.scenario === null) throw new Error(made.why.join());
  return made;
}

function rehearsed(sketch: SyntheticCluster, change: string, ...texts: string[]) {
  const engine = engineOf(simulated(sketch, change, ...texts).scenario, false);
  for (let s = 1; !engine.ended && engine.frame().rehearsal?.state !== 'stalled'; s++)
    engine.advance(s * US_PER_S);
  const heldBy = (store: StoreId) =>
    engine.frame().regions.filter(({ stores }) => stores.includes(store)).length;
  return { ...must(engine.report().rehearsal, 'its figures'), heldBy, warnings: engine.report().warnings };
}

test('a Down store is repaired at once at its own limit, until the plan removes it', () => {
  const sketch = sketchOf(30, 30, { 1: { state: 'Down' } });
  const limits = limitsText({ 1: [600, 10], 2: [600, 600], 3: [600, 600] });
  // Five go at once, and the others at 50 a minute.
  const kept = rehearsed(sketch, 'replicas 3', limits);
  expect(kept).toMatchObject({ state: 'done', moved: 30 });
  expect(kept.realS).toBeGreaterThan(30);
  expect(kept.realS).toBeLessThan(45);
  expect(simulated(sketch, 'remove 1').scenario.cluster.stores[0]).toMatchObject({
    offline: true,
    down: true,
  });
  expect(simulated(sketch, 'remove 1').scenario.cluster.stores[0]).not.toHaveProperty('limits');
});

test('a rehearsal is not done while a Down store keeps replicas that no store can take', () => {
  const { stores, regions } = sketchOf(4, 30, { 1: { state: 'Down' } });
  const three = { regions, stores: stores.filter(({ id }) => id % 3 === 1) };
  expect(rehearsed(three, 'replicas 3').state).toBe('stalled');
});

test('each store takes replicas at its own limit', () => {
  const { heldBy, state } = rehearsed(sketchOf(24, 30), 'remove 1', limitsText({ 2: [10, 10], 3: [50, 50] }));
  expect(state).toBe('done');
  expect(heldBy(2)).toBeGreaterThanOrEqual(4);
  expect(heldBy(2)).toBeLessThanOrEqual(6);
});

test('the only receiver sets the pace by its snapshot rate, with the size on disk', () => {
  const reserved = { labels: { specialUse: 'reserved' } };
  const half = { status: { used_size: '6GiB' } };
  const sketch = sketchOf(12, GIB, { 1: half, 3: reserved, 4: half, 7: half });
  const { state, realS, heldBy, bytes } = rehearsed(sketch, 'remove 1; limit 2000');
  expect([state, heldBy(2), Math.round(bytes / 2 ** 30)]).toEqual(['done', 12, 12]);
  expect(realS).toBeGreaterThan((6 * GIB) / 100);
  expect(realS).toBeLessThan((9 * GIB) / 100);
});

test('disks fill, and the rehearsal stalls', () => {
  const tight = { status: { capacity: '30GiB', available: '9.5GiB' } };
  const rule = {
    group_id: 'pd',
    id: 'default',
    role: 'voter',
    count: 3,
    location_labels: ['zone'],
    isolation_level: 'zone',
  };
  const rules = pdCtlOutput('config placement-rules show', [rule]);
  const { state, heldBy, warnings } = rehearsed(sketchOf(12, GIB, { 2: tight, 3: tight }), 'remove 1', rules);
  // The fourth replica leaves less than a fifth free.
  expect([state, heldBy(1), heldBy(2), heldBy(3)]).toEqual(['stalled', 4, 4, 4]);
  expect(warnings.join()).toMatch('low on space');
});

test('nothing moves while scheduling is halted', () => {
  const config = pdCtlOutput('config show', {
    schedule: { 'halt-scheduling': 'true' },
    replication: { 'max-replicas': 3 },
  });
  expect(rehearsed(sketchOf(4, 30), 'remove 1', config)).toMatchObject({ state: 'stalled', moved: 0 });
});

test('joined Regions keep the free space of each store and the time of its limits, also in a link', async () => {
  const count = 4_000;
  const status = { used_size: '20GiB', available: '1TiB', region_weight: 2.5 };
  const sketch = sketchOf(count, 10, { 1: { state: 'Offline' }, 4: { status } });
  const { scenario } = simulated(sketch, null, limitsText({ 1: [15, 40] }));
  const { stores, regions = [] } = scenario.cluster;
  const disk = diskUsageOf(
    must(stores[3]?.disk, 'a disk'),
    sum(regions, ({ mib }) => mib),
  );
  expect([disk.usedMib, disk.availableMib].map(Math.round)).toEqual([20 * GIB, GIB * GIB]);
  expect(stores[3]?.regionWeight).toBe(2.5);
  // Each real Region is small and counts a fifth. A joined one is not.
  expect(regions.length / (stores[0]?.limits?.removePeer ?? 0)).toBeCloseTo(count / 5 / 40, 1);
  const link = await encodeLink(scenario);
  const opened = link.ok ? await decodeLink(link.value) : link;
  expect(opened.ok && opened.value.doc.cluster.stores).toEqual(stores);
});

test('a run says what it does not know of disks', () => {
  const notesWith = (status: object) => simulated(sketchOf(4, 30, { 2: { status } }), null).notes;
  expect(notesWith({ used_size: undefined })).toContainEqual(['run.no-used-size', [2]]);
  expect(notesWith({ capacity: '0B', available: '0B' })).toContainEqual(['run.no-disks']);
  expect(notesWith({}).flat().join()).not.toMatch('run.no-');
});
