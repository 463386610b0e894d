import { describe, expect, test } from 'vitest';
import { encodedTidbRowKey } from '../dump/synthetic-cluster.ts';
import { engineAt } from '../engine/testing.ts';
import { encodeRawKey } from '../model/key.ts';
import { parseScenario } from '../scenario/document/parse.ts';
import { cli } from './testing.ts';

const hex = (key: string) =>
  key === ''
    ? ''
    : [...encodeRawKey(key)]
        .map((char) => char.charCodeAt(0).toString(16).padStart(2, '0'))
        .join('')
        .toUpperCase();

const store = (id: number, zone: string | null, more = {}) => ({
  store: {
    id,
    address: `10.0.0.${id}:20160`,
    labels: zone === null ? [] : [{ key: 'zone', value: zone }],
    state_name: 'Up',
    ...more,
  },
  status: { capacity: '100GiB' },
});

const region = (id: number, start: string, end: string, stores: readonly number[], leader: number) => ({
  id,
  start_key: start,
  end_key: end,
  epoch: { conf_ver: 5, version: 9 },
  peers: stores.map((store_id, i) => ({ id: id * 10 + i, store_id, role_name: 'Voter' })),
  leader: { id: id * 10, store_id: leader, role_name: 'Voter' },
});

const STORES = [store(1, 'east'), store(4, 'west'), store(7, 'north')];
const REGIONS = [
  region(44, hex('m'), '', [1, 4, 7], 7),
  region(2, '', hex('g'), [1, 4, 7], 4),
  region(30, hex('g'), hex('m'), [1, 4, 7], 4),
];

type Given = string | readonly unknown[];
const listText = (name: string, list: Given): string =>
  typeof list === 'string' ? list : JSON.stringify({ count: list.length, [name]: list });

function run(stores: Given, regions: Given) {
  const files = { 'stores.json': listText('stores', stores), 'regions.json': listText('regions', regions) };
  return cli(['inspect', 'stores.json', 'regions.json', '--document', '--keep-names'], { files });
}

async function imported(stores: Given, regions: Given) {
  const { out, err } = await run(stores, regions);
  const parsed = parseScenario(JSON.parse(out || 'null'));
  if (!parsed.ok) throw new Error(err);
  return { doc: parsed.value, notes: err };
}

describe('inspect --document --keep-names', () => {
  test('takes zones, stores, boundaries and leaders over, and the result runs', async () => {
    const { doc: scenario } = await imported(STORES, REGIONS);
    expect(scenario.cluster.azs.map((zone) => zone.name)).toEqual(['east', 'north', 'west']);
    expect(scenario.cluster.stores.map(({ az: zone }) => zone)).toEqual(['az-1', 'az-3', 'az-2']);
    expect(scenario.cluster.splitKeys).toEqual(['g', 'm']);
    expect(scenario.cluster.replicas).toBe(3);
    const engine = engineAt(scenario, 4_000_000);
    expect(engine.refusals).toEqual([]);
    expect(engine.frame().regions.map((row) => row.leader)).toEqual([4, 4, 7]);
    expect(engine.report().ok).toBe(true);
  });

  test('reads prompts, fences and the pages of region scan', async () => {
    const pages = REGIONS.map((each) => listText('regions', [each])).join('\n');
    expect(
      await imported(`\`\`\`json\n${listText('stores', STORES)},\n\`\`\``, `» region scan\r\n${pages}\n» `),
    ).toEqual(await imported(STORES, REGIONS));
  });

  test.each(['az', 'Zone', 'topology.kubernetes.io/zone'])(
    'finds zones under the label %s',
    async (label) => {
      const { doc: scenario } = await imported(
        listText('stores', STORES).replaceAll('"zone"', `"${label}"`),
        REGIONS,
      );
      expect(scenario.cluster.azs).toHaveLength(3);
    },
  );

  test('says what it leaves out, and lets dead stores stay dead', async () => {
    const stores = [
      ...STORES,
      store(8, null, { state_name: 'Down' }),
      store(9, 'east', { state_name: 'Tombstone' }),
      store(10, 'east', { state_name: 'Tombstone' }),
      store(11, null, { labels: [{ key: 'engine', value: 'tiflash_compute' }] }),
    ];
    const { doc: scenario, notes } = await imported(stores, [
      region(1, '', encodedTidbRowKey(5), [1, 4, 7, 9], 1),
      region(2, encodedTidbRowKey(5), '', [1, 4, 8], 4),
    ]);
    expect(scenario.cluster.splitKeys).toEqual(['t5']);
    expect(scenario.cluster.azs.map((zone) => zone.name)).toContain('no zone label');
    expect(scenario.commands).toEqual(
      ['store-8', 'store-9'].map((process) => ({ at: 0, do: 'kill', process })),
    );
    expect(notes).toMatch(/stores 8, 9.*Left out: 1 tombstone.*Voters are left on store 9/s);
  });

  test('says when there are more zones than the map draws', async () => {
    const stores = Array.from({ length: 10 }, (_, i) => store(i + 1, `z${i}`));
    expect((await imported(stores, REGIONS)).notes).toContain('at most 9 zones, not 10');
  });

  test.each<[string, Given, Given, string]>([
    ['no stores', [], REGIONS, 'needs every store'],
    ['one store', JSON.stringify(STORES[0]), REGIONS, '`pd-ctl store`, without a number'],
    [
      'a store without id',
      [{ store: {} }],
      REGIONS,
      'stores.json: stores.0.store.id: expected a number, got nothing',
    ],
    [
      'a key that is no hex',
      STORES,
      [region(1, '', 'xyz', [1], 1)],
      'regions.json: regions.0.end_key: expected hexadecimal digits, got "xyz"',
    ],
    ['another cluster', STORES, [region(1, '', '', [5], 5)], 'No voter is on a listed store'],
    ['a gap', STORES, [REGIONS[0], REGIONS[1]], 'needs the whole key space'],
    ['a cut list', STORES, [REGIONS[1]], 'needs the whole key space'],
    ['region check', STORES, [{ id: 3, peers: [{ store_id: 1 }] }], 'Region 3 has no start_key'],
  ])('refuses %s with one line', async (_, stores, regions, line) => {
    const { code, err } = await run(stores, regions);
    expect([code, err.trim().split('\n')]).toEqual([2, [expect.stringContaining(line)]]);
  });
});
