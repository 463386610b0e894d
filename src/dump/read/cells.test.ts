// @module-tag long

import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { decodeText } from '../../base/text.ts';
import { pdCtlRegionOutput, encodedTidbRowKey, pdCtlStoreOutput } from '../synthetic-cluster.ts';
import { diagnoseCluster } from '../questions/index.ts';
import { findingsText, clusterFromTexts } from '../testing.ts';

const GIB = 1_024 * 1_024 * 1_024;
const problemsOf = (...texts: string[]) => diagnoseCluster(clusterFromTexts(...texts)).problems;
const factsOf = (topic: string, ...texts: string[]) =>
  diagnoseCluster(clusterFromTexts(...texts)).sections.flatMap((each) =>
    each.topic === topic ? each.facts : [],
  );
const fineOf = (topic: string, ...texts: string[]) =>
  factsOf(topic, ...texts).flatMap(({ state, says }) => (state === 'fine' ? [says[0]] : []));

const SKETCH = {
  stores: ['quay', 'moor', 'glen'].map((zone, i) => ({ id: i + 1, labels: { zone } })),
  regions: [
    { id: 10, voters: [1, 2, 3], start: '' },
    { id: 11, voters: [2, 3, 1], start: encodedTidbRowKey(777) },
    { id: 12, voters: [3, 1, 2], start: encodedTidbRowKey(888) },
  ],
};
const [STORES, REGIONS] = [pdCtlStoreOutput(SKETCH), pdCtlRegionOutput(SKETCH)];
const PEERS = `REGION_ID,STORE_ID,IS_LEARNER,IS_LEADER,STATUS\n${SKETCH.regions
  .flatMap(({ id, voters }) => voters.map((store, i) => `${id},${store},0,${Number(i === 0)},NORMAL\n`))
  .join('')}`;

describe('numbers in a table', () => {
  test('are read with decimal commas and grouping dots', () => {
    const text = `STORE_ID;ADDRESS;STORE_STATE_NAME;CAPACITY;AVAILABLE;LEADER_COUNT;REGION_COUNT
1;10.0.0.1:20160;Up;1,5TiB;120,5GiB;2.640;7.912
2;10.0.0.2:20160;Up;1,5TiB;900,5GiB;2.636;7.912
3;10.0.0.3:20160;Down;1,5TiB;900,5GiB;2.636;7.912
`;
    expect(findingsText(text)).toMatch(
      /Store 1 is low on space .*120\.5 GiB of 1\.5 TiB.*7,912 replicas and 2,636/,
    );
    expect(problemsOf(text)).toEqual([]);
  });

  const storeOf = (cells: string) =>
    `STORE_ID\tUSED_SIZE\tREGION_COUNT\tREGION_WEIGHT\n1\t${cells.replaceAll('|', '\t')}\n`;

  test.each([
    ['3.5GiB|7.912|1,125', 3.5, 7_912, 1.125],
    ['3.125GiB|7.912|1.125', 3.125, 7_912, 1_125],
    ['3,125GiB|7.000|0,5', 3.125, 7_000, 0.5],
    ['1,000.5 GiB|7,000|1.125', 1_000.5, 7_000, 1.125],
    ['3GiB|7.000|0.500', 3, 7, 0.5],
    ['3GiB|12,34,567|1', 3, 1_234_567, 1],
    ['3GiB|="7912"|\'2', 3, 7_912, 2],
  ])('%s tell each other their decimal mark', (cells, gib, replicas, regionWeight) => {
    expect(clusterFromTexts(storeOf(cells)).stores.get(1)).toMatchObject({
      used: gib * GIB,
      replicas,
      regionWeight,
    });
    expect(problemsOf(storeOf(cells))).toEqual([]);
  });

  test.each([
    ['3GiB|79|1,125', 'region_weight: expected a number with an unambiguous decimal', { regionWeight: null }],
    ['3,125GiB|79|1', 'used_size: expected a number with an unambiguous decimal', { used: null }],
    ['3GiB|7.912|1.5', 'region_count: expected a whole number, got "7.912"', { replicas: null }],
    ['3GiB|-4|1', 'region_count: expected a whole number', { replicas: null }],
    ['3GiB|0x10|1', 'region_count: expected a whole number', { replicas: null }],
    ['3 Go|79|1', 'used_size: expected a size', { used: null }],
    ['3GiB|7.9E+03|1', 'region_count: expected all digits', { replicas: 7_900 }],
  ])('%s are named with their line', (cells, words, store) => {
    expect(findingsText(storeOf(cells))).toContain(`text: line 2: ${words}`);
    expect(clusterFromTexts(storeOf(cells)).stores.get(1)).toMatchObject(store);
  });

  test('a rounded id joins no two Regions', () => {
    const text = PEERS.replaceAll(/^1[01],/gm, '1.23E+11,');
    expect(findingsText(text)).toContain('6 lines (2, 3, 4, 5, 6, 7): region_id: expected all digits');
    expect(clusterFromTexts(text).regions.map(({ id }) => id)).toEqual([12]);
  });

  test('a comma without quotes is named by the count of cells', () => {
    expect(findingsText('ADDRESS,CAPACITY,AVAILABLE\nkv-1:20160,1,5TiB,1TiB\n')).toContain(
      'line 2, which has 4 cells where the header has 3',
    );
  });
});

describe('a field that cannot be read', () => {
  const field = (text: string, name: string, value: string): string =>
    text.replace(new RegExp(`"${name}": [^,\\n]+`), `"${name}": ${value}`);
  const added = (member: string): string => REGIONS.replace('"peers":', `${member}, "peers":`);

  test.each([
    [
      field(STORES, 'available', '"lots"'),
      'store 1: available: expected a size such as 120.5GiB, got "lots"',
    ],
    [field(STORES, 'region_count', '7.912'), 'store 1: region_count: expected a whole number, got 7.912'],
    [field(REGIONS, 'approximate_size', '"big"'), 'Region 10: approximate_size: expected a whole number'],
    [added('"pending_peers": [{ "id": 4 }]'), 'Region 10: pending_peers: expected a list with the store'],
    ['{"id":7,"state_name":"Up","leader_count":"n/a"}\n', 'store 7: leader_count: expected a whole number'],
    ['{"id":7,"peer_stores":[1,2,"x"]}\n', 'Region 7: peer_stores: expected a list with the store'],
    ['$ pd-ctl store | grep -E "id|count"\n"id": 7,\n"leader_count": NaN,\n', 'store 7: leader_count'],
    ['*** 1. row ***\nSTORE_ID: 7\nCAPACITY: ###\n', 'store 7: capacity: expected a size'],
    ['STORE_ID\tLABEL\n7\t[{"key": "zone", "val\n', 'line 2: label: expected a list of keys and values'],
    ['STORE_ID;CAPACITY;LAST_HEARTBEAT_TS\n7;1TiB;04.03.2025 18:00\n', 'last_heartbeat_ts: expected a time'],
    ['REGION_ID;START_KEY;END_KEY\n7;7,48E+35;\n', 'line 2: start_key: expected hexadecimal digits'],
    ['{"max-replicas": "three"}\n', 'text: max-replicas: expected a whole number, got "three"'],
    ['{"1": {"add-peer": "x", "remove-peer": 15}}\n', 'store 1: add-peer: expected a number'],
    ['{"id":"a","checkpoint_tso":"4,5E+17"}\n', 'checkpoint_tso: expected a timestamp'],
  ])('is named (%#)', (text, words) => {
    expect(findingsText(text)).toContain(words);
  });

  test('is not the 0 that an old PD leaves out', () => {
    const text = '{"store":{"id":6},"status":{"leader_weight":1,"region_weight":1,"region_count":"?"}}';
    expect(clusterFromTexts(text).stores.get(6)).toMatchObject({ leaders: 0, replicas: null });
  });

  test.each([
    ['a state in JSON', [field(STORES, 'state_name', '"N/A"'), REGIONS]],
    ['a down peer', [STORES, added('"down_peers": [{ "peer": { "store_id": "x" } }]')]],
    ['the status of a peer', [STORES, PEERS.replace(/NORMAL\n$/, '#N/A\n')]],
    ['the role of a peer', [STORES, PEERS.replace('12,2,0', '12,2,WAHR')]],
    ['the store of a peer', [STORES, PEERS.replace('11,3,0', '11,?,0')]],
    ['a table without states', ['select * from t;\nSTORE_ID,LEADER_COUNT\n1,1\n2,1\n3,1\n', PEERS]],
  ])('leaves no loss fine: %s', (_, texts) => {
    expect(fineOf('loss', STORES, PEERS)).toContain('all.any-store');
    expect(fineOf('loss', ...texts)).toEqual([]);
    expect(findingsText(...texts)).not.toMatch(/lost a majority|fewer than 3/);
  });

  test('leaves the health open where it is a disk', () => {
    expect(fineOf('broken', STORES)).toEqual(['store.up']);
    expect(factsOf('broken', field(STORES, 'available', '"lots"'))).toMatchObject([
      { state: 'unknown', more: [['unproven.cells', 'available']] },
    ]);
  });
});

describe('tiup cluster display', () => {
  const display = (statuses: Record<string, string>): string => {
    const rows = Object.entries(statuses).flatMap(([role, list], k) =>
      list
        .split(',')
        .map(
          (status, i) =>
            `10.0.${k}.${i + 1}:80  ${role}  10.0.${k}.${i + 1}  80/81  linux/x86_64  ${status}  /data\n`,
        ),
    );
    return `ID  Role  Host  Ports  OS/Arch  Status\n${rows.join('')}Total nodes: ${rows.length}\n`;
  };
  const UP = { pd: 'Up|L,Up,Up', tikv: 'Up,Up,Up' };
  const rowsOf = (...texts: string[]) =>
    factsOf('broken', ...texts).flatMap(({ state, says }) =>
      says[0] === 'tiup.status' ? [`${state} ${says[1]} ${says[2]} ${says[3]}`] : [],
    );

  test('of a healthy cluster is fine', () => {
    const text = display({ ...UP, tidb: 'Up', cdc: 'Up' });
    expect(factsOf('broken', text).map(({ state }) => state)).toEqual(['fine', 'fine']);
    expect(fineOf('loss', text)).toEqual(['loss.any-uncounted', 'pd.survives']);
  });

  test('has nothing fine while PD is down', () => {
    const text = display({ pd: 'Down,Down,Down', tidb: 'Down', tikv: 'N/A,N/A,N/A' });
    expect([...fineOf('broken', text), ...fineOf('loss', text)]).toEqual([]);
    expect(findingsText(text)).toContain('PD is not responding, so they are unknown');
  });

  test.each(['N/A', 'Unknown', '-'])('does not take a store that is %s for a tombstone', (status) => {
    const text = display({ ...UP, tikv: `Up,Up,Up,${status}` });
    expect(clusterFromTexts(text).tikv.map(({ lacks }) => lacks?.state)).toEqual([false, false, false, true]);
    expect([...fineOf('broken', text), ...fineOf('loss', text)]).toEqual(['pd.up', 'pd.survives']);
    expect(rowsOf(text)).toEqual([`risk tikv ${status} 10.0.1.4:80`]);
  });

  test('names the rows that are not Up, of every role', () => {
    const others = { cdc: 'Down,Down', tidb: 'Up,Down', tiflash: 'Pending Offline', grafana: 'inactive' };
    expect(rowsOf(display({ ...UP, ...others, pd: 'Up,Up,N/A' }))).toEqual([
      'broken cdc Down 10.0.2.1:80, 10.0.2.2:80',
      'risk pd N/A 10.0.0.3:80',
      'risk tidb Down 10.0.3.2:80',
      'note tiflash Pending Offline 10.0.4.1:80',
      'note grafana inactive 10.0.5.1:80',
    ]);
  });

  test('names a dead store once, also where no text gives its id', () => {
    const text = display({ ...UP, tikv: 'Up,Up,Down' });
    expect(findingsText(text)).toContain('Store 3 is Down');
    expect(rowsOf(text)).toEqual([]);
    expect(rowsOf(text, REGIONS)).toEqual(['broken tikv Down 10.0.1.3:80']);
    expect(fineOf('loss', text, REGIONS)).toEqual(['pd.survives']);
  });

  test('names a row that is damaged or missing', () => {
    expect(findingsText(display(UP).replace(/(10\.0\.1\.2:80).*/, '$1  tikv'))).toContain(
      'corrupted at line 6',
    );
    expect(findingsText(display(UP).replace(/10\.0\.1\.2:80.*\n/, ''))).toContain('5 of the 6 rows');
  });
});

test.each(['stores|"id"|state_name|_count', 'stores|"address|state_name', 'store|"id"|state_name'])(
  'grep for %s keeps an opening bracket, and loses no store',
  (pattern) => {
    const lines = STORES.split('\n').filter((line) => line.includes('"') && new RegExp(pattern).test(line));
    for (const command of ['', `$ pd-ctl store | grep -E '${pattern}'\n`]) {
      const text = `${command}${lines.join('\n')}\n`;
      expect(clusterFromTexts(text).tikv.map(({ lacks }) => lacks?.state)).toEqual([false, false, false]);
      expect(problemsOf(text)).toEqual([]);
    }
  },
);

describe('aliases in a topology', () => {
  const topology = (config: string, count = 101): string =>
    `pd_servers:\n  - host: pd\ntikv_servers:\n  - { host: kv, config: &kv { log.level: warn } }\n${Array.from(
      { length: count },
      (_, i) => `  - { host: kv-${i}, config: ${config} }\n`,
    ).join('')}`;

  test.each(['*kv', '{ <<: *kv }'])('may be used by every server: %s', (config) => {
    expect(clusterFromTexts(topology(config)).stores.size).toBe(102);
    expect(problemsOf(topology(config))).toEqual([]);
  });

  test('are refused by name where they nest too deeply, or have no anchor', () => {
    const levels = [1, 2, 3, 4, 5, 6].map((i) => `  a${i}: &a${i} [${`*a${i - 1}, `.repeat(9)}x]\n`);
    expect(findingsText(`global:\n  a0: &a0 x\n${levels.join('')}${topology('{}', 0)}`)).toMatch(
      /^text: line 8: aliases such as \*a5 expand to thousands of copies/,
    );
    expect(findingsText(topology('*other', 2))).toMatch(/^text: line 5: the alias \*other has no anchor/);
  });
});

describe('tables as people save them', () => {
  type Cell = string | number | readonly [amount: number, unit: string];
  type Rows = readonly (readonly Cell[])[];

  const styles = fc.record({
    delimiter: fc.constantFrom(',', ';', '\t'),
    mark: fc.constantFrom('.', ','),
    group: fc.constantFrom('', 'other', ' ', '\u00a0', '\u202f', '\u2009', "'", '’'),
    digits: fc.constantFrom('plain', 'plain', 'fixed', 'scientific', 'rounded'),
    quotesAll: fc.boolean(),
    namesDelimiter: fc.boolean(),
    newline: fc.constantFrom('\n', '\r\n'),
    encoding: fc.constantFrom('utf8', 'utf8 with BOM', 'utf16le', 'utf16be'),
  });
  type Style = typeof styles extends fc.Arbitrary<infer T> ? T : never;
  const CLEAN: Style = {
    delimiter: '\t',
    mark: '.',
    group: '',
    digits: 'plain',
    quotesAll: false,
    namesDelimiter: false,
    newline: '\n',
    encoding: 'utf8',
  };

  function spelt(value: number, { mark, group, digits }: Style): string {
    if (digits === 'scientific' || digits === 'rounded')
      return value
        .toExponential(digits === 'rounded' && Number.isInteger(value) && value > 99_999 ? 2 : 14)
        .toUpperCase()
        .replace('.', mark);
    const [whole = '', fraction = digits === 'fixed' ? '00' : ''] = String(value).split('.');
    const separator = group === 'other' ? '.,'.replace(mark, '') : group;
    return whole.replaceAll(/\B(?=(?:\d{3})+$)/g, separator) + (fraction && mark + fraction);
  }

  function saved(rows: Rows, style: Style): string {
    const { delimiter, encoding } = style;
    const textOf = (cell: Cell): string => {
      if (typeof cell === 'object') return String(cell[0]).replace('.', style.mark) + cell[1];
      return typeof cell === 'number' ? spelt(cell, style) : cell;
    };
    const quoted = (text: string): string =>
      style.quotesAll || text.includes(delimiter) || text.includes('"')
        ? `"${text.replaceAll('"', '""')}"`
        : text;
    const lines = rows.map((row) => row.map(textOf).map(quoted).join(delimiter));
    if (style.namesDelimiter && delimiter !== '\t') lines.unshift(`sep=${delimiter}`);
    const text = (encoding === 'utf8' ? '' : '\ufeff') + lines.join(style.newline) + style.newline;
    if (encoding.startsWith('utf8')) return text;
    const units = text.split('').map((char) => [char.charCodeAt(0) % 256, char.charCodeAt(0) >> 8]);
    return decodeText(
      Uint8Array.from(units.flatMap((pair) => (encoding === 'utf16le' ? pair : pair.toReversed()))),
    );
  }

  const count = fc.oneof(
    fc.nat(999),
    fc.nat(9_999_999),
    fc.nat(99).map((k) => 1_000 * k),
  );
  const eighths = fc.integer({ min: 1, max: 8_000 }).map((k) => k / 8);
  const figures = fc.tuple(eighths, eighths, count, count, fc.constantFrom(1, 0.5, 1.125, 2), eighths);
  const clusters = fc
    .tuple(fc.constantFrom(1, 1_000, 1_234_567), fc.array(figures, { minLength: 3, maxLength: 3 }))
    .map(([first, all]): Rows[] => [
      [
        'STORE_ID STORE_STATE_NAME LABEL CAPACITY AVAILABLE USED_SIZE LEADER_COUNT REGION_COUNT REGION_WEIGHT REGION_SCORE'.split(
          ' ',
        ),
        ...all.map(([free, used, leaders, replicas, weight, score], i): Cell[] => [
          ...[first + i, 'Up', `[{"key": "zone", "value": "z${i}"}]`],
          ...([
            [3.438, 'TiB'],
            [free, 'GiB'],
            [used, ' GiB'],
          ] as const),
          ...[leaders, replicas, weight, score],
        ]),
      ],
      [
        'REGION_ID STORE_ID IS_LEARNER IS_LEADER STATUS DOWN_SECONDS'.split(' '),
        ...all.flatMap(([, , seconds], k) =>
          [0, 1, 2].map((i) => [
            first + 10 + k,
            first + i,
            0,
            Number(i === k),
            ...(i + k === 1 ? ['DOWN', seconds] : ['NORMAL', '']),
          ]),
        ),
      ],
      [
        'REGION_ID APPROXIMATE_SIZE WRITTEN_BYTES'.split(' '),
        ...all.map(([, , mib, bytes], k) => [first + 10 + k, mib, bytes]),
      ],
    ]);

  test('give the same result as clean ones, or name the cause', async () => {
    let same = 0;
    await fc.assert(
      fc.property(clusters, styles, (tables, style) => {
        const resultOf = (each: Style) => {
          const imported = clusterFromTexts(...tables.map((rows) => saved(rows, each)));
          return { ...diagnoseCluster(imported), stores: imported.stores, regions: imported.regions };
        };
        const [clean, result] = [resultOf(CLEAN), resultOf(style)];
        expect([clean.problems, clean.stores.size, clean.regions.length]).toEqual([[], 3, 3]);
        const causes = style.digits === 'rounded' ? ['one-mark', 'all-digits'] : ['one-mark'];
        for (const problem of result.problems) expect(causes).toContain(problem[5]);
        if (result.problems.length > 0) return;
        expect(result).toEqual(clean);
        same++;
      }),
      { numRuns: 300, seed: 53 },
    );
    expect(same).toBeGreaterThan(210);
  });
});
