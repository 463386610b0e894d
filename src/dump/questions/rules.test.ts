import { expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import { pdCtlOutput, pdCtlRegionOutput, encodedTidbRowKey, pdCtlStoreOutput } from '../synthetic-cluster.ts';
import type { SyntheticRegion, SyntheticStore } from '../synthetic-cluster.ts';
import { scenarioOfImportedCluster } from '../document/index.ts';
import { findingsText, clusterFromTexts } from '../testing.ts';

/** Parses stores 1, 2, 3 … from words of the form `zone`, `zone:Offline` or `zone+tiflash`. */
const storesIn = (places: string, status: (id: number) => object = () => ({})): SyntheticStore[] =>
  places.split(' ').map((place, i) => {
    const [where = '', state = 'Up'] = place.split(':');
    const [zone = '', engine] = where.split('+');
    return {
      id: i + 1,
      state,
      labels: engine === undefined ? { zone } : { zone, engine },
      status: status(i + 1),
    };
  });
const regionsLike = (like: Omit<SyntheticRegion, 'id'>, count = 3): SyntheticRegion[] =>
  Array.from({ length: count }, (_, i) => ({
    id: 100 + i,
    start: i === 0 ? '' : encodedTidbRowKey(50, i),
    ...like,
  }));

function cluster(places: string, like: Omit<SyntheticRegion, 'id'>, count?: number): string {
  const sketch = { stores: storesIn(places), regions: regionsLike(like, count) };
  return pdCtlStoreOutput(sketch) + pdCtlRegionOutput(sketch);
}
const counted = (places: string, region_count: number, leaders: (id: number) => number): string =>
  pdCtlStoreOutput({
    regions: [],
    stores: storesIn(places, (id) => ({
      region_count,
      region_size: 90 * region_count,
      leader_count: leaders(id),
    })),
  });

const config = (more: object = {}): string =>
  pdCtlOutput('config show', {
    schedule: {},
    replication: { 'max-replicas': 3, 'location-labels': 'zone', ...more },
  });
const rules = (...list: object[]): string =>
  pdCtlOutput(
    'config placement-rules show',
    list.map((rule) => ({
      group_id: 'pd',
      id: 'default',
      role: 'voter',
      location_labels: ['zone'],
      ...rule,
    })),
  );
const inZones = (...values: string[]) => ({ label_constraints: [{ key: 'zone', op: 'in', values }] });
const FIVE = { voters: [1, 2, 3, 4, 5] };
const FOLLOWER_ZONE = rules(
  { count: 2, ...inZones('a', 'b') },
  { id: 'far', role: 'follower', count: 1, ...inZones('c') },
);
const DR = pdCtlOutput('config show replication-mode', {
  'replication-mode': 'dr-auto-sync',
  'dr-auto-sync': { 'label-key': 'zone', primary: 'a', dr: 'b', 'wait-store-timeout': '30s' },
});

test.each<[name: string, text: string, says: string, never: string]>([
  [
    'five voters by rule on five stores, one leaving',
    cluster('a a b b c:Offline', FIVE) + config() + rules({ count: 5 }),
    'Store 5 is stuck Offline: the rule pd/default requires 5 replicas, and the other stores can hold 4.',
    'being scaled in',
  ],
  [
    'the same without the rules',
    cluster('a a b b c:Offline', FIVE) + config(),
    'pasted output does not say whether other stores can take its replicas. 3 Regions (100, 101, 102) have a voter count other than 3. Paste',
    'being scaled in',
  ],
  [
    'a store that only a constraint keeps',
    counted('a a b b c:Offline', 60, () => 20) + FOLLOWER_ZONE,
    'the rule pd/far requires 1 replica, and the other stores can hold 0',
    'being scaled in',
  ],
  [
    'the last store of a zone, from stores alone',
    counted('a a b b c:Offline', 60, () => 20) + config({ 'isolation-level': 'zone' }),
    'allows one replica in each zone',
    'being scaled in',
  ],
  [
    'learners on both TiFlash stores',
    cluster('a b c a+tiflash b+tiflash:Offline', { voters: [1, 2, 3], learners: [4, 5] }),
    'no other TiFlash store can take its replicas',
    'being scaled in',
  ],
  [
    'learners on one of two TiFlash stores',
    cluster('a b c a+tiflash b+tiflash:Offline', { voters: [1, 2, 3], learners: [5] }),
    'Region 100 can move to store 4',
    'stays Offline',
  ],
  [
    'a TiFlash store without Regions',
    counted('a b c a+tiflash b+tiflash:Offline', 60, (id) => (id > 3 ? 0 : 20)),
    'depends on how many TiFlash replicas',
    'being scaled in',
  ],
  [
    'the time left from counts',
    counted('a a b b c c c:Offline', 3_001, () => 1_000) + config(),
    'at least 1 h 39 min 58 s: store limit lets stores 5, 6 take 30 replicas per minute',
    'stays Offline',
  ],
  [
    'the time left at a pasted limit, with small Regions',
    cluster('a b c c:Offline', { voters: [1, 2, 4], mib: 10 }, 55) +
      JSON.stringify({ 3: { 'add-peer': 5, 'remove-peer': 5 } }),
    'at least 2 min: store limit lets store 3 take 5 replicas per minute',
    'default limits',
  ],
  [
    'five replicas per leader',
    counted('a a b b c', 300, () => 60),
    'If a goes down, 0 of about 300 Regions become unavailable',
    'of about 500',
  ],
  [
    'the same against max-replicas',
    counted('a a b b c', 300, () => 60) + config(),
    'The stores have 5 replicas per leader, not 3',
    'If a dies',
  ],
  [
    'empty Regions of five voters',
    cluster('a a b b c', { ...FIVE, mib: 1 }) + config() + rules({ count: 5 }),
    'PD may merge 3 Regions',
    'one too many',
  ],
  [
    'empty Regions on both sides of a rule',
    cluster('a b c', { voters: [1, 2, 3], mib: 1 }, 2) +
      rules(
        { count: 3, end_key: encodedTidbRowKey(50, 1) },
        { id: 'rest', count: 3, start_key: encodedTidbRowKey(50, 1) },
      ),
    'Another placement rule starts between the two',
    'PD may merge',
  ],
  [
    'three voters where a rule asks for five',
    cluster('a a b b c', { voters: [1, 3, 5] }) + rules({ count: 5 }),
    'have fewer than 5 voters',
    'Every Region',
  ],
  [
    'a leader in a zone for followers',
    cluster('a b c', { voters: [3, 1, 2] }) + FOLLOWER_ZONE,
    'a replica in the wrong role, where a rule requires 1 follower',
    'meets its placement rules',
  ],
  [
    'a zone for followers',
    counted('a a b b c c', 100, (id) => (id > 4 ? 0 : 50)) + FOLLOWER_ZONE,
    'Placement rules keep leaders off stores 5, 6.',
    'unbalanced',
  ],
  [
    'the same without the rules',
    counted('a a b b c c', 100, (id) => (id > 4 ? 0 : 50)),
    'No store in c has a leader, as if a rule',
    'than PD tolerates',
  ],
  [
    'DR auto-sync',
    cluster('a a b b', { voters: [1, 2, 3], learners: [4] }) + DR,
    'If b goes down, writes stall for at least 30 s.',
    'no Region becomes unavailable',
  ],
  [
    'DR auto-sync, known from the Regions alone',
    cluster('a a b', { voters: [1, 2, 3] }).replaceAll(
      '"epoch"',
      '"replication_status": {"state_id": 7}, "epoch"',
    ),
    'writes may wait even though Regions keep their majority',
    'writes stall',
  ],
  [
    'zones that differ in case',
    cluster('east East west', { voters: [1, 2, 3] }),
    'If east goes down, 3 Regions become unavailable',
    'East',
  ],
  [
    'SHOW PLACEMENT',
    '| Target | Placement | Scheduling_State |\n| POLICY p | FOLLOWERS=4 | NULL |\n| TABLE shop.t | FOLLOWERS=4 | PENDING |',
    'PD is not moving TABLE shop.t to satisfy the policy',
    'nothing recognized',
  ],
])('%s', (_, text, says, never) => {
  const answer = findingsText(text);
  expect(answer).toContain(says);
  expect(answer).not.toContain(never);
});

test('a scenario carries no name, label or key of a rule, a policy or a site', () => {
  const where = { label_constraints: [{ key: 'secretlabel', op: 'notIn', values: ['secretvalue'] }] };
  const text = [
    cluster('secreta secreta secretb secretb', { voters: [1, 2, 3], learners: [4] }),
    rules(
      { count: 3, ...where },
      { group_id: 'secretgroup', id: 'secretrule', role: 'learner', count: 1, ...inZones('secretb') },
      {
        id: 'secretrange',
        count: 3,
        index: 2,
        override: true,
        start_key: encodedTidbRowKey(50, 1),
        end_key: encodedTidbRowKey(7_777),
      },
    ),
    pdCtlOutput('config placement-rules rule-group show', [{ id: 'secretgroup', index: 1 }]),
    DR.replace('"a"', '"secreta"').replace('"b"', '"secretb"'),
    '| TABLE secretdb.t | PRIMARY_REGION="secretregion" | PENDING |',
  ].join('\n');
  expect(findingsText(text)).toContain('secretgroup/secretrule');
  const scenario = JSON.stringify(
    must(scenarioOfImportedCluster(clusterFromTexts(text)).scenario, 'a scenario'),
  );
  expect(scenario).not.toMatch(
    new RegExp(`secret|7777|${encodedTidbRowKey(7_777)}|${encodedTidbRowKey(50, 1)}`, 'i'),
  );
});
