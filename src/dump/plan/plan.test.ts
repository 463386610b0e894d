// @module-tag long

import { describe, expect, test } from 'vitest';
import { formatStatement } from '../../model/words/statement.ts';
import {
  pdCtlOutput,
  pdCtlRegionOutput,
  encodedTidbRowKey,
  type SyntheticCluster,
  pdCtlStoreOutput,
} from '../synthetic-cluster.ts';
import { scenarioOfImportedCluster } from '../document/index.ts';
import { clusterFromTexts } from '../testing.ts';
import { englishSentences } from '../words/index.ts';
import { parseChange } from './change.ts';
import { configShowText, planForTest } from './testing.ts';

const ZONES = ['east', 'north', 'west'];

/** Returns a cluster of three zones with `each` stores each, numbered zone by zone. Every Region has 200 MiB, and the leaders rotate. */
function cluster(each: number, count: number, status: object = {}): SyntheticCluster {
  return {
    stores: ZONES.flatMap((zone, z) =>
      Array.from({ length: each }, (_, i) => ({
        id: z * each + i + 1,
        labels: { zone, host: `box-${z}-${i}` },
        status,
      })),
    ),
    regions: Array.from({ length: count }, (_, i) => {
      const voters = ZONES.map((__, z) => z * each + 1 + (i % each));
      return {
        id: 100 + i,
        start: i === 0 ? '' : encodedTidbRowKey(100 + i),
        voters,
        leader: voters[Math.floor(i / each) % 3] ?? 0,
        mib: 200,
      };
    }),
  };
}

describe('a plan', () => {
  test('sends the replicas of a store to its own zone, as fast as their store limits allow', () => {
    const plan = planForTest(cluster(3, 9_000), 'remove 1');
    expect(plan.stores.map(({ gets }) => gets)).toEqual([0, 1_500, 1_500, 0, 0, 0, 0, 0, 0]);
    expect(plan).toMatchObject({
      replicas: 3_000,
      mib: 600_000,
      crossZoneMib: 600_000,
      likelyCrossZoneMib: 400_000,
    });
    expect(plan.words).toContain(
      'It takes at least 1 h 39 min 56 s. The store limit (`add-peer`) is the bottleneck: 30 replicas per minute for stores 2, 3 together.',
    );
    expect(plan.words).toContain('costs up to $12.58');
    expect(plan.words).toContain('fine: Every Region survives the loss of any one zone');
  });

  test('goes by the pasted limits, and by the snapshots where those are high', () => {
    const limits = pdCtlOutput('store limit', {
      2: { 'add-peer': 60, 'remove-peer': 15 },
      3: { 'add-peer': 30, 'remove-peer': 15 },
    });
    const plan = planForTest(cluster(3, 900), 'remove 1', limits);
    expect([plan.stores[1]?.gets, plan.stores[2]?.gets, plan.least.perMinute]).toEqual([200, 100, 90]);
    expect(planForTest(cluster(3, 900), 'remove 1; limit 5000').least.limit).toBe('snapshot-rate');
  });

  test('says when the replicas do not fit, and what PD gives up then', () => {
    const tight = cluster(2, 3_000, { capacity: '500GiB', available: '200GiB', used_size: '300GiB' });
    const plan = planForTest(tight, 'remove 1');
    expect(plan.words).toMatch(/risk: Store \d fills up: its disk goes from 60% to 80%/);
    expect(plan.zones.find(({ zone }) => zone === 'north')).toMatchObject({
      before: 0,
      after: expect.toSatisfy((count: number) => count > 400),
    });
    expect(planForTest(tight, 'remove 1', configShowText({ 'isolation-level': 'zone' })).words).toMatch(
      /broken: It cannot finish: store 1 keeps .* No space is left on/,
    );
  });

  test.each([
    [cluster(1, 6), 'remove 1', '', 'broken: PD rejects this'],
    [
      cluster(2, 6),
      'remove zone=east',
      configShowText({ 'isolation-level': 'zone' }),
      'each of 3 replicas needs its own zone',
    ],
    [
      cluster(1, 6),
      'replicas 5',
      '',
      'A rule requires 5 replicas, each on a different store, but only 3 would be Up.',
    ],
    [
      cluster(2, 6),
      'remove 1',
      configShowText({}, { 'replica-schedule-limit': 0 }),
      '`replica-schedule-limit` is 0',
    ],
    [
      cluster(2, 60),
      'add 3',
      pdCtlOutput('scheduler show', ['balance-leader-scheduler']),
      '`balance-region-scheduler` is not running',
    ],
    [cluster(2, 6), 'remove zone=east', '', 'The change leaves voters less isolated than they are today.'],
    [
      cluster(2, 6),
      'replicas 5',
      '',
      'If east goes down, no Region becomes unavailable today, up to 6 during the change, and none after it.',
    ],
    [cluster(2, 6), 'restart 45s', '', 'It takes at least 4 min 30 s.'],
    [
      cluster(2, 6),
      'restart',
      '',
      'At worst, if north goes down while store 1 restarts, 3 Regions become unavailable',
    ],
  ])('names what stands in the way or is at risk (%#)', (sketch, text, more, expected) => {
    expect(planForTest(sketch, text, ...(more === '' ? [] : [more])).words).toContain(expected);
  });

  test('fills new stores up to the others, less the tolerance of PD', () => {
    const { stores, reasons } = planForTest(cluster(2, 3_000), 'add 3');
    expect(Object.keys(reasons)).toEqual(['balance']);
    expect(stores.filter(({ is }) => is === 'new').map(({ zone }) => zone)).toEqual(ZONES);
    for (const { after } of stores) expect(Math.abs(after.replicas - 1_000)).toBeLessThanOrEqual(10);
  });

  test('a restart stops the Regions that have lost a voter already', () => {
    const sketch = cluster(2, 6);
    const stores = sketch.stores.map((store) => ({ ...store, state: store.id === 1 ? 'Down' : 'Up' }));
    expect(planForTest({ ...sketch, stores }, 'restart').restart).toMatchObject({
      regions: [100, 102, 104],
      stores: [3, 5],
    });
  });

  test('is withheld where rules that were not pasted decide', () => {
    const sketch = cluster(2, 6);
    const regions = sketch.regions.map((region) => ({
      ...region,
      learners: [region.voters[0] === 1 ? 2 : 1],
    }));
    expect(() => planForTest({ ...sketch, regions }, 'remove 3')).toThrow('placement-rules');
  });
});

describe('the text of a change', () => {
  const sketch = cluster(2, 6);
  const imported = clusterFromTexts(pdCtlStoreOutput(sketch), pdCtlRegionOutput(sketch));
  const read = (text: string) => {
    const change = parseChange(text, imported);
    if (!change.ok) return formatStatement(change.error, englishSentences);
    const { remove, add, replicas, limit, restartMs } = change.value;
    return [remove, add.map(({ labels }) => labels.get('zone')), replicas, limit, restartMs]
      .flat()
      .filter(Boolean)
      .join(' ');
  };

  test.each([
    ['remove 1,4', '1 4'],
    ['Take out stores 1 and 4', '1 4'],
    ['scale-in --node tikv-2.db.example:20160', '2'],
    ['deleteStore store=2; addStore az=EAST', '2 east'],
    ['remove host=box-1-0 and add 2 stores in west', '3 west west'],
    ['remove 3; add 1', '3 north'],
    ['add a zone south', 'south south'],
    ['max-replicas 3 to 5, limit=60', '5 60'],
    ['rolling restart 2m', '120000'],
    [
      'remove 9',
      'remove: expected the ID or address of a store (1, 2, 3, 4, 5, 6), or a label such as `zone=east`, got "9"',
    ],
    ['add 0', 'add: expected a whole number from 1 to 1,000, got "0"'],
    [
      'add 2 capacity=big',
      'add: expected a number, labels such as `zone=east`, or `capacity=2TiB`, got "capacity=big"',
    ],
    ['restart 3', 'restart: expected how long each store is down, from `1s` to `1h`, got "3"'],
    ['restart; add 1', 'restart: expected no other step, since a rolling restart must be planned separately'],
  ])('%s', (text, expected) => expect(read(text)).toBe(expected));
});

test('a rehearsal of any size fits into a run, and carries no name, address or label of the cluster @full', () => {
  const sketch = cluster(2, 20_000);
  const rule = {
    group_id: 'pd',
    id: 'secret-rule',
    role: 'voter',
    count: 3,
    start_key: '',
    end_key: '',
    location_labels: ['zone', 'host'],
    label_constraints: [{ key: 'tenant', op: 'notIn', values: ['acme'] }],
  };
  const plan = planForTest(
    sketch,
    'remove 1; add 1 zone=atlantis tenant=initech',
    pdCtlOutput('config placement-rules show', [rule]),
  );
  const { scenario } = scenarioOfImportedCluster(plan.imported, { plan });
  expect(plan.least.ms).toBeGreaterThan(3_600_000);
  expect((scenario?.rehearsal?.leastS ?? 0) / (scenario?.rehearsal?.speedup ?? 0)).toBeLessThan(300);
  expect(scenario?.cluster.placement?.rules).toHaveLength(1);
  expect(JSON.stringify(scenario)).not.toMatch(/\beast|atlantis|box-|example|secret|tenant|acme|initech/);
});
