import { expect, test } from 'vitest';
import { ruleName } from '../model/placement/rules.ts';
import { pdCtlOutput, pdCtlRegionOutput, encodedTidbRowKey, pdCtlStoreOutput } from './synthetic-cluster.ts';
import { EXAMPLE_CLUSTER } from './example.ts';
import { rulesOfRegion } from './fit.ts';
import { clusterFromTexts, storeOutputWithStatuses } from './testing.ts';
import { isStoreFull } from './store-space.ts';

const SHOW = 'config placement-rules show';
const USUAL = { group_id: 'pd', id: 'default', start_key: '', end_key: '', role: 'voter', count: 3 };
const RANGE = { start_key: encodedTidbRowKey(108).toUpperCase(), end_key: encodedTidbRowKey(110) };
const CLUSTER = pdCtlStoreOutput(EXAMPLE_CLUSTER) + pdCtlRegionOutput(EXAMPLE_CLUSTER);

/** Returns the names of the rules of one Region outside of `RANGE`, and of one inside. */
function inForce(...texts: string[]): string[] {
  const imported = clusterFromTexts(CLUSTER, ...texts);
  return imported.regions
    .filter(({ id }) => id === 48 || id === 52)
    .map((region) => rulesOfRegion(region, imported).map(ruleName).join());
}

test('without rules, the settings make the default rule', () => {
  const replication = { 'max-replicas': 5, 'location-labels': 'zone,host', 'isolation-level': 'zone' };
  expect(clusterFromTexts(pdCtlOutput('config show', { replication }))).toMatchObject({
    hasRules: false,
    rules: [{ id: 'default', count: 5, locationLabels: ['zone', 'host'], isolationLevel: 'zone' }],
  });
});

test('a policy of TiDB overrides the default rule in its range, and TiFlash adds to both', () => {
  const policy = { ...USUAL, ...RANGE, group_id: 'TiDB_DDL_108', id: 'table', index: 40 };
  const tiflash = { ...USUAL, group_id: 'tiflash', id: 'r', role: 'learner' };
  expect(inForce(pdCtlOutput(SHOW, [policy, USUAL, tiflash]))).toEqual([
    'pd/default,tiflash/r',
    'TiDB_DDL_108/table,tiflash/r',
  ]);
});

test('bundles and groups say which group overrides', () => {
  const own = { ...USUAL, ...RANGE, group_id: 'own', id: 'a' };
  const rules = pdCtlOutput(SHOW, [own, USUAL]);
  const groups = JSON.stringify([{ id: 'pd' }, { id: 'own', index: 2, override: true }]);
  const bundles = JSON.stringify([
    { group_id: 'pd', rules: [USUAL] },
    { group_id: 'own', group_index: 2, group_override: true, rules: [own] },
  ]);
  expect(clusterFromTexts(rules).unknownGroups).toEqual(['own']);
  for (const texts of [[rules, groups], [bundles]]) {
    expect(inForce(...texts)).toEqual(['pd/default', 'own/a']);
    expect(clusterFromTexts(...texts)).toMatchObject({ hasRules: true, unknownGroups: [] });
  }
});

test.each([
  ['one group', pdCtlOutput(`${SHOW} --group pd`, [USUAL])],
  ['a cut list', pdCtlOutput(SHOW, [USUAL, USUAL]).slice(0, -20)],
  ['a list that leaves keys without a voter', pdCtlOutput(SHOW, [{ ...USUAL, ...RANGE }])],
  ['a rule with an unknown role', pdCtlOutput(SHOW, [USUAL, { ...USUAL, role: 'witness' }])],
])('%s is not all rules', (_, text) => {
  expect(clusterFromTexts(text).hasRules).toBe(false);
});

test('a bundle that is cut gives the rules before the cut', () => {
  const text = JSON.stringify([
    {
      group_id: 'pd',
      rules: [
        { ...USUAL, count: 5 },
        { ...USUAL, id: 'cut' },
      ],
    },
  ]);
  expect(clusterFromTexts(text.slice(0, -20))).toMatchObject({ hasRules: false, rules: [{ count: 5 }] });
});

test('store limits come from their command or from the settings, else they are the default', () => {
  const limits = { 2: { 'add-peer': 40, 'remove-peer': 50 } };
  for (const value of [limits, { schedule: { 'store-limit': limits } }])
    expect([
      ...clusterFromTexts(storeOutputWithStatuses({}, {}), JSON.stringify(value)).storeLimits.values(),
    ]).toEqual([
      { addPeer: 15, removePeer: 15, isPasted: false },
      { addPeer: 40, removePeer: 50, isPasted: true },
    ]);
});

test('DR auto-sync is read from its own answer and from all settings', () => {
  const sites = { 'label-key': 'DC', primary: 'east', dr: 'west', 'wait-store-timeout': '30s' };
  const mode = { 'replication-mode': 'dr-auto-sync', 'dr-auto-sync': sites };
  for (const value of [mode, { schedule: {}, 'replication-mode': mode }])
    expect(clusterFromTexts(JSON.stringify(value)).replicationMode).toMatchObject({
      labelKey: 'dc',
      dr: 'west',
      waitStoreMs: 30_000,
    });
  expect(
    clusterFromTexts(JSON.stringify({ ...mode, 'replication-mode': 'majority' })).replicationMode,
  ).toBeNull();
});

test('a store is full by its free share, unless it is nearly empty', () => {
  const imported = clusterFromTexts(
    storeOutputWithStatuses(
      { capacity: '40GiB', available: '30GiB', region_score: 4e9 },
      { capacity: '100GiB', available: '10GiB', region_count: 20 },
      { capacity: '100GiB', available: '10GiB' },
      { capacity: '100GiB', available: '7GiB', region_count: 20 },
    ),
  );
  expect(imported.tikv.map((store) => isStoreFull(store, imported))).toEqual([false, false, true, true]);
});
