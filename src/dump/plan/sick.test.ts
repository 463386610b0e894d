// @module-tag long

import { describe, expect, test } from 'vitest';
import {
  pdCtlOutput,
  type SyntheticRegion,
  encodedTidbRowKey,
  type SyntheticCluster,
  type SyntheticStore,
} from '../synthetic-cluster.ts';
import { scenarioOfImportedCluster } from '../document/index.ts';
import { diagnoseCluster } from '../questions/index.ts';
import { MINUTE } from '../time.ts';
import { configShowText, planForTest } from './testing.ts';

/** Tests plans for unhealthy or unequal clusters against values calculated without the planner. */

interface Own extends Partial<SyntheticStore> {
  /** The ratio of the store's disk usage to the size of its Regions as PD reports it. */
  readonly onDisk?: number;
  /** GiB of files on the disk that are not the store's. */
  readonly other?: number;
  /** How many Regions the store gets in each round of the round-robin placement. */
  readonly turns?: number;
}

interface Shape {
  readonly each?: number;
  readonly count?: number;
  readonly mib?: number;
  readonly gib?: number;
  readonly all?: Own;
  readonly own?: Readonly<Record<number, Own>>;
  /** Returns the defect to give each of the first five Regions. */
  readonly five?: (voters: readonly number[]) => Partial<SyntheticRegion>;
}

/**
 * Returns a cluster with zones a, b and c, and stores numbered zone by zone. Each Region has a voter in each zone, and the leaders rotate
 * among the zones.
 */
function cluster({
  each = 2,
  count = 60,
  mib = 96,
  gib = 500,
  all,
  own = {},
  five,
}: Shape): SyntheticCluster {
  const ownOf = (id: number): Own => ({ ...all, ...own[id] });
  const zones = [0, 1, 2].map((zone) => Array.from({ length: each }, (_, i) => zone * each + i + 1));
  const dealt = zones.map((ids) =>
    ids.flatMap((id) => Array.from({ length: ownOf(id).turns ?? 1 }, () => id)),
  );
  const regions = Array.from({ length: count }, (_, i): SyntheticRegion => {
    const voters = [0, 1, 2].map((k) => {
      const ids = dealt[(i + k) % 3] ?? [];
      return ids[Math.floor(i / 3) % ids.length] ?? 0;
    });
    const leader = voters.find((id) => !/Down|Disconnected/.test(ownOf(id).state ?? '')) ?? 0;
    return {
      id: 1_000 + i,
      start: i === 0 ? '' : encodedTidbRowKey(i),
      voters,
      leader,
      mib,
      ...(i < 5 && five?.(voters)),
    };
  });
  const stores = zones.flatMap((ids, zone) =>
    ids.map((id) => {
      const { onDisk = 0.5, other = 0, state = 'Up', labels, status } = ownOf(id);
      const used = (regions.filter(({ voters }) => voters.includes(id)).length * mib * onDisk) / 1_024;
      const disk = { capacity: `${gib}GiB`, available: `${gib - used - other}GiB`, used_size: `${used}GiB` };
      return {
        id,
        state,
        labels: { zone: 'abc'.charAt(zone), host: `h${id}`, ...labels },
        status: { ...disk, ...status },
      };
    }),
  );
  return { stores, regions };
}

const plan = (shape: Shape, text: string, ...more: string[]) =>
  planForTest(
    cluster(shape),
    text,
    ...(more.some((each) => each.includes('replication')) ? [] : [configShowText({})]),
    ...more,
  );

const FIVE = [1_000, 1_001, 1_002, 1_003, 1_004];
const DOWN: Shape = { five: (voters) => ({ down: voters.slice(1, 2) }) };
const LAGGING: Shape = { five: (voters) => ({ pending: voters.slice(1, 2) }) };
const NO_MAJORITY: Shape = { five: (voters) => ({ down: voters.slice(1) }) };
const DISCONNECTED: Shape = { own: { 3: { state: 'Disconnected' } } };
const BY_ZONE = configShowText({ 'isolation-level': 'zone' });

describe('what is wrong already', () => {
  test.each<[string, Shape, string, number]>([
    ['down peers', DOWN, 'broken', 5],
    [
      'a joint change',
      { five: () => ({ voters: [1, 3, 6], outgoing: [1, 3, 5], down: [5], leader: 1 }) },
      'broken',
      5,
    ],
    ['a Disconnected store', DISCONNECTED, 'broken', 30],
    ['no majority', NO_MAJORITY, 'broken', 5],
    ['two dead stores', { own: { 3: { state: 'Down' }, 5: { state: 'Down' } } }, 'broken', 30],
    ['replicas that lag', LAGGING, 'risk', 5],
  ])('makes a restart unsafe: %s', (_, shape, state, count) => {
    const { facts } = plan(shape, 'restart 30s');
    expect([facts[0]?.state, facts[0]?.regions.length]).toEqual([state, count]);
    expect(facts.map((each) => each.state)).not.toContain('fine');
  });

  test('replicas that lag keep the facts from saying that any store may die', () => {
    const losses = (shape: Shape) =>
      diagnoseCluster(plan(shape, 'restart').imported, 0, ['loss']).sections[0]?.facts ?? [];
    expect(losses({}).map(({ state }) => state)).not.toContain('risk');
    expect(
      losses(LAGGING)
        .filter(({ state }) => state === 'risk')
        .flatMap(({ regions }) => regions),
    ).toEqual(expect.arrayContaining(FIVE));
    expect(
      losses(LAGGING)
        .filter(({ state }) => state === 'fine')
        .map(({ says }) => says[0]),
    ).not.toContain('all.any-store');
  });

  test('counts for today, whatever is taken to come back', () => {
    expect(plan(DOWN, 'remove 1').words).toContain('If a goes down, 4 Regions become unavailable today');
    expect(plan(DISCONNECTED, 'remove 1').zones[0]).toMatchObject({ before: 30, after: 0 });
  });

  test.each<[Shape, string]>([
    [NO_MAJORITY, 'has no majority'],
    [{ five: () => ({ leader: 0 }) }, 'has no leader'],
  ])('keeps a scale-in from ending, which then has no time (%#)', (shape, why) => {
    const { words, json } = plan(shape, 'remove 1');
    expect(words).toMatch(new RegExp(`^broken: It cannot finish: store 1 keeps .* ${why}`));
    expect(words).not.toContain('It takes');
    expect(json.least.ms).toBeNull();
  });

  test('a state that was not read makes nothing fine', () => {
    const { facts, words } = plan({ own: { 3: { state: 'N/A' } } }, 'restart');
    expect(facts.map(({ state }) => state)).not.toContain('fine');
    expect(words).toMatch(/unknown: Every Region keeps its majority.* store 3/);
  });

  test('a healthy cluster gets calm answers', () => {
    expect(plan({}, 'restart').facts[0]).toMatchObject({ state: 'fine', says: ['plan.restart-safe'] });
    expect(plan({}, 'remove 1').words).not.toMatch(/broken:|risk:/);
  });
});

describe('what PD will not do', () => {
  test.each([
    [configShowText({}, { 'halt-scheduling': 'true' }), '`halt-scheduling` is true'],
    [
      configShowText({ 'enable-placement-rules': 'false' }, { 'enable-replace-offline-replica': 'false' }),
      '`enable-replace-offline-replica` is false',
    ],
  ])('repair while it is switched off (%#)', (settings, why) => {
    const { words, replicas } = plan({}, 'remove 1', settings);
    expect(words).toMatch(/^broken: It cannot finish/);
    expect(words).toContain(why);
    expect(replicas).toBe(0);
  });

  test('send replicas to a store with a special use', () => {
    const { words } = plan(
      { own: { 2: { turns: 0, labels: { specialUse: 'reserved' } } } },
      'remove 1',
      BY_ZONE,
    );
    expect(words).toMatch(/^broken: It cannot finish.* `specialUse` keeps replicas off store 2/);
  });

  test('fill new stores that lack a label which the rule demands', () => {
    const rules = pdCtlOutput('config placement-rules show', [
      {
        group_id: 'pd',
        id: 'default',
        role: 'voter',
        count: 3,
        location_labels: ['zone', 'host'],
        label_constraints: [{ key: 'disk', op: 'in', values: ['ssd'] }],
      },
    ]);
    const shape = { count: 600, all: { labels: { disk: 'ssd' } } };
    expect(plan(shape, 'add 3', rules).words).toMatch(
      /risk: The new stores 7, 8, 9 get no replicas.* `disk=ssd`/,
    );
    expect(plan(shape, 'add 3 disk=ssd', rules).replicas).toBeGreaterThan(400);
  });

  test('delete a store that leaves too few, so nothing is rehearsed', () => {
    const refused = plan({ each: 1 }, 'remove 1');
    expect(refused.words).toMatch(/^broken: PD rejects this/);
    expect(refused.json).toMatchObject({ refused: [1], replicas: 0, least: { ms: null } });
    expect(scenarioOfImportedCluster(refused.imported, { plan: refused })).toMatchObject({ scenario: null });
  });

  test('steps are one change in any order, and the answer says which comes first', () => {
    const first = plan({ each: 1 }, 'remove 1; limit 30; add 1 zone=a');
    expect(plan({ each: 1 }, 'add 1 zone=a; limit 30; remove 1').words).toBe(first.words);
    expect(first.words).toContain('in this order: `add`, `limit`, and only then `remove`');
    expect(first.json).toMatchObject({ refused: [], stuck: [] });
  });
});

describe('room', () => {
  const usedAfter = (shape: Shape, text: string, store: number) =>
    plan(shape, text).json.stores[store - 1]?.after.used;

  test.each<[string, Shape]>([
    [
      'one zone compresses badly',
      { gib: 200, count: 2_000, all: { onDisk: 0.3 }, own: { 1: { onDisk: 0.9 }, 2: { onDisk: 0.9 } } },
    ],
    ['replicas take twice what PD counts', { gib: 200, count: 1_000, all: { onDisk: 2 } }],
  ])('runs out where %s', (_, shape) => {
    expect(plan(shape, 'remove 1').words).toContain('risk: Store 2 fills up');
    expect(plan(shape, 'remove 1', BY_ZONE).words).toMatch(
      /^broken: It cannot finish.* No space is left on store 2/,
    );
    expect(usedAfter(shape, 'remove 1', 1)).toBeCloseTo(0);
  });

  test('other people’s files stay, and do not grow', () => {
    const shape = { count: 3_000, all: { onDisk: 0.3, other: 300 } };
    expect(usedAfter(shape, 'remove 2', 1)).toBeCloseTo(0.77);
    expect(usedAfter(shape, 'remove 2', 2)).toBeCloseTo(0.6);
    expect(plan(shape, 'remove 2').zones.map(({ after }) => after)).toEqual([0, 0, 0]);
  });

  test('a Down store whose zone is full does not hold up the removal of another', () => {
    const { json } = plan(
      { count: 600, own: { 1: { state: 'Down' }, 2: { other: 420 } } },
      'remove 3',
      BY_ZONE,
    );
    expect(json.stores.map(({ after }) => after.replicas)).toEqual([300, 300, 0, 600, 300, 300]);
    expect(json.obstacle).toEqual(['plan.full', [2]]);
  });

  test('a store with few replicas is not full', () => {
    expect(plan({ own: { 2: { other: 420 } } }, 'remove 1', BY_ZONE).json).toMatchObject({
      replicas: 30,
      stuck: [],
    });
  });

  test('is withheld where the texts lack `used_size` and that decides', () => {
    const unsized = { status: { used_size: undefined } };
    const open = plan({ count: 3_000, all: { onDisk: 0.3, other: 300, ...unsized } }, 'remove 2', BY_ZONE);
    expect(open.json).toMatchObject({ replicas: null, stuck: null, least: { ms: null } });
    expect(open.words).toMatch(/unknown: The outcome depends .* `used_size`/);
    expect(open.words).not.toMatch(/The replicas fit|cannot finish/);
    const roomy = plan({ all: unsized }, 'remove 2');
    expect(roomy.words).toMatch(/fine: The replicas fit.* at most/);
    expect(roomy.json.replicas).toBe(30);
  });
});

describe('balancing follows the region score', () => {
  test('with weights', () => {
    const heavy = { turns: 3, status: { region_weight: 3 } };
    const { replicas, stores } = plan(
      { gib: 2_000, count: 2_400, own: { 1: heavy, 3: heavy, 5: heavy } },
      'add 3',
    );
    expect(replicas / 1_410).toBeCloseTo(1, 1);
    expect((stores[0]?.after.replicas ?? 0) / 1_446).toBeCloseTo(1, 1);
  });

  test('and may never settle on small disks', () => {
    expect(plan({ gib: 40 }, 'add 3').words).toMatch(/risk: There is so little free space on stores 1, 2/);
    expect(plan({}, 'add 3').words).not.toContain('so little free space');
  });

  test('with capacities', () => {
    const { replicas } = plan({ gib: 2_000, count: 6_000, mib: 256 }, 'add 3 capacity=500GiB');
    expect(replicas / 4_420).toBeCloseTo(1, 1);
  });
});

describe('the least time', () => {
  test.each([200, 2_000])('counts the only receiver’s snapshot rate under a store limit of %i', (limit) => {
    const { least } = plan({ gib: 2_000, count: 6_000, mib: 256 }, `remove 1; limit ${limit}`);
    expect(least).toMatchObject({ limit: 'snapshot-rate', stores: [2], ms: 64 * MINUTE });
  });

  const wide = (state: string): Shape => ({ each: 16, count: 9_600, own: { 1: { state } } });

  test('counts the `remove-peer` limit of a Down store, until `store delete` lifts it', () => {
    const { least, words } = plan(wide('Down'), 'replicas 3');
    expect(least).toMatchObject({ limit: 'remove-peer', stores: [1] });
    expect(Math.round(least.ms / MINUTE)).toBe(8);
    expect(words).toContain('`store delete` removes this limit');
    expect(plan(wide('Down'), 'remove 1').least.limit).toBe('add-peer');
  });

  test('takes the pasted limit of an Offline store as it is', () => {
    const limits = pdCtlOutput('store limit', { 1: { 'add-peer': 15, 'remove-peer': 15 } });
    expect(Math.round(plan(wide('Offline'), 'replicas 3', limits).least.ms / MINUTE)).toBe(40);
    expect(plan(wide('Offline'), 'replicas 3').least.limit).toBe('add-peer');
  });
});
