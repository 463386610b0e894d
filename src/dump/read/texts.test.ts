// @module-tag long

import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import { reduceToLayout } from '../../scenario/layouts/layout.ts';
import { decodeLink, encodeLink } from '../../scenario/link/codec.ts';
import { pdCtlRegionOutput, encodedTidbRowKey, pdCtlStoreOutput } from '../synthetic-cluster.ts';
import { scenarioOfImportedCluster } from '../document/index.ts';
import type { ImportedCluster } from '../cluster.ts';
import { planClusterChange } from '../plan/index.ts';
import { findingsText, clusterFromTexts, slowTableLine } from '../testing.ts';

/** Tests one cluster in every format in which operators may paste it. Region 12 has two voters in the zone `quay`. */
const ZONES = ['quay', 'quay', 'moor', 'glen'];
const SKETCH = {
  stores: ZONES.map((zone, i) => ({ id: i + 1, labels: { zone } })),
  regions: [
    { id: 10, voters: [1, 3, 4], start: '' },
    { id: 11, voters: [3, 2, 4], start: encodedTidbRowKey(777) },
    { id: 12, voters: [2, 1, 3], start: encodedTidbRowKey(777, 5) },
    { id: 13, voters: [4, 2, 3], start: encodedTidbRowKey(888) },
  ],
};
const QUAY = 'If quay goes down, 1 Region becomes unavailable';
const hostOf = (id: number): string => `tikv-${id}.db.example`;

type Rows = readonly (readonly (string | number)[])[];
const STORE_ROWS: Rows = [
  ['STORE_ID', 'ADDRESS', 'STORE_STATE_NAME', 'LABEL', 'CAPACITY', 'LEADER_COUNT'],
  ...ZONES.map((zone, i) => [
    i + 1,
    `${hostOf(i + 1)}:20160`,
    'Up',
    `[{"key": "zone", "value": "${zone}"}]`,
    '2 TiB',
    1,
  ]),
];
const PEER_ROWS: Rows = [
  ['REGION_ID', 'STORE_ID', 'IS_LEARNER', 'IS_LEADER', 'STATUS', 'DOWN_SECONDS'],
  ...SKETCH.regions.flatMap(({ id, voters }) =>
    voters.map((store, i) => [id, store, 0, Number(i === 0), 'NORMAL', 'NULL']),
  ),
];
const STATUS_ROWS: Rows = [
  ['REGION_ID', 'START_KEY', 'END_KEY', 'DB_NAME', 'TABLE_NAME', 'APPROXIMATE_SIZE'],
  ...SKETCH.regions.map(({ id, start }, i) => [
    id,
    start,
    SKETCH.regions[i + 1]?.start ?? '',
    'ledger',
    'payroll',
    70 + i,
  ]),
];

const lines = (rows: Rows, between: string): string => `${rows.map((row) => row.join(between)).join('\n')}\n`;
const quoted = (rows: Rows): Rows =>
  rows.map((row) => row.map((cell) => `"${String(cell).replaceAll('"', '""')}"`));
const barred = ([names = [], ...rows]: Rows): string =>
  `+---+\n| ${names.join(' | ')} |\n+---+\n${rows.map((row) => `| ${row.join(' | ')} |\n`).join('')}+---+\n${rows.length} rows in set (0.01 sec)\n`;
const FORMS: Readonly<Record<string, (rows: Rows) => string>> = {
  bars: barred,
  'one column a line': ([names = [], ...rows]) =>
    rows
      .map(
        (row, i) =>
          `****** ${i + 1}. row ******\n${row.map((cell, k) => `  ${names[k]}: ${cell}\n`).join('')}`,
      )
      .join(''),
  CSV: (rows) => lines(quoted(rows), ',').replaceAll('\n', '\r\n'),
  semicolons: (rows) => lines(rows, ';'),
  'tabs, in lower case': (rows) => lines(rows, '\t').toLowerCase(),
  'no-break spaces': (rows) => lines(rows, '\u00a0\u00a0'),
  'columns in another order': (rows) => barred(rows.map((row) => row.toReversed())),
};
const STORES = barred(STORE_ROWS);
const PEERS = barred(PEER_ROWS);
const only = (rows: Rows, ...columns: number[]): Rows => rows.map((row) => columns.map((i) => row[i] ?? ''));

const display = (
  members: readonly (readonly [number, string])[],
  states: readonly string[],
  extra = '',
): string => {
  const rows = [
    ...members.map(
      ([at, state], i) =>
        `${hostOf(at)}:${2379 + 2 * i}  pd  ${hostOf(at)}  2379/2380  linux/x86_64  ${state}`,
    ),
    ...states.map(
      (state, i) =>
        `${hostOf(i + 1)}:20160  tikv (patched)  ${hostOf(i + 1)}  20160/20180  linux/x86_64  ${state}`,
    ),
  ];
  return `Cluster name: takings\nCluster version: v7.5.2\nID  Role  Host  Ports  OS/Arch  Status\n--  ----\n${rows.map((row) => `${row}  ${extra}/data  /deploy\n`).join('')}Total nodes: ${rows.length}\n`;
};
const UP = ['Up', 'Up', 'Up', 'Up'];
const TWO_IN_QUAY = display(
  [
    [1, 'Up|L|UI'],
    [2, 'Up'],
    [3, 'Up'],
  ],
  UP,
);

const topology = (pd: string): string => `# takings
global:
  user: tidb
server_configs:
  pd:
    ${pd}
pd_servers:
${[1, 3, 4].map((id) => `  - host: ${hostOf(id)}\n`).join('')}tikv_servers:
${ZONES.map((zone, i) => `  - host: ${hostOf(i + 1)}\n    config:\n      server.labels: { zone: ${zone} }\n`).join('')}`;
const TOPOLOGY = topology('replication.location-labels: [zone]');

const pinned = (zone: string, members: number): string => `---
apiVersion: pingcap.com/v1alpha1
kind: TidbCluster
metadata:
  name: takings-${zone}
spec:
  version: v8.5.2
  nodeSelector:
    topology.kubernetes.io/zone: ${zone}
  pd:
    replicas: ${members}
    config: |
      [replication]
        location-labels = ["zone", "host"]
  tikv:
    replicas: 2
`;
const OPERATOR = pinned('quay', 2) + pinned('moor', 1) + pinned('glen', 0);

const JQ_REGIONS = `» region --jq=".regions[] | {id: .id, peer_stores: [.peers[].store_id]}"\n${SKETCH.regions
  .map(({ id, voters }) => JSON.stringify({ id, peer_stores: voters }))
  .join('\n')}\n`;

describe('tables of SQL', () => {
  test.each(Object.entries(FORMS))('give the losses, with %s', (_, form) => {
    const texts = [form(STORE_ROWS), form(PEER_ROWS)];
    expect(findingsText(...texts)).toContain(`${QUAY} and 1 leader moves.`);
    expect(findingsText(texts.join(''))).toBe(findingsText(...texts));
    expect(clusterFromTexts(...texts).readings.flatMap(({ problems }) => problems)).toEqual([]);
  });

  test('are enough for a plan and a simulation, without keys', () => {
    const imported = clusterFromTexts(STORES, PEERS);
    expect(planClusterChange(imported, 'remove 1')).toMatchObject({ ok: true, value: { replicas: 2 } });
    expect(scenarioOfImportedCluster(imported).scenario?.cluster.regions).toHaveLength(4);
  });

  test('take keys and sizes from the status of Regions', () => {
    const shape = ({ regions }: ImportedCluster) =>
      regions.map(({ id, start, end, voters }) => [id, start, end, voters]);
    const imported = clusterFromTexts(barred(STATUS_ROWS), STORES, PEERS);
    expect(shape(imported)).toEqual(shape(clusterFromTexts(pdCtlRegionOutput(SKETCH))));
    expect(imported.regions[2]).toMatchObject({ mib: 72, table: 'ledger.payroll' });
    expect(findingsText(barred(STATUS_ROWS))).toContain('The largest is Region 13, with 73 MiB');
  });

  test('claim nothing of a column that was not selected', () => {
    const answer = findingsText(barred(only(STORE_ROWS, 0, 3)), barred(only(PEER_ROWS, 0, 1)));
    expect(answer).toContain(`${QUAY}.`);
    expect(answer).not.toMatch(/Every store is Up|has a leader|no leader|leaders? moves?/);
  });

  test('show a silent store by times without a zone', () => {
    const rows = [
      ['STORE_ID', 'STORE_STATE_NAME', 'LAST_HEARTBEAT_TS'],
      [1, 'Up', '2025-03-04 18:00:00'],
      [2, 'Down', '2025-03-04 17:00:00'],
    ];
    expect(findingsText(barred(rows))).toMatch(/^(?!.*as of).*It has been unresponsive for 1 h/);
  });

  test.each([
    ['a condition', `mysql> select *\n    -> from tikv_region_peers\n    -> where region_id < 20;\n${PEERS}`],
    ['a limit', `mysql> select * from tikv_region_peers limit 12;\n${PEERS}`],
    ['fewer Regions than the stores count', barred(PEER_ROWS.slice(0, 10))],
    ['a cut within a Region', lines(PEER_ROWS.slice(0, -1), ',')],
    ['the leaders only', barred(PEER_ROWS.filter((row) => row[3] !== 0))],
  ])('are a part of the Regions with %s', (_, peers) => {
    expect(clusterFromTexts(STORES, peers).whole.has('region')).toBe(false);
    expect(findingsText(STORES, peers)).not.toMatch(
      /fewer than 3 voters|every Region stays available|no Region becomes unavailable/,
    );
  });
});

describe('tiup cluster display', () => {
  test('tells a store that cannot leave, by its address', () => {
    const answer = findingsText(
      display([[1, 'Up|L']], ['Up', 'Tombstone', 'Up', 'Pending Offline'], '3d4h  '),
    );
    expect(answer).toContain('It needs 3 other stores Up, and has 2. Store 4 is tikv-4.db.example:20160.');
    expect(answer).toContain('If tikv-1.db.example goes down, PD loses its majority');
  });

  test('is joined with pd-ctl by address, and tells the zone that takes PD with it', () => {
    const safe = pdCtlRegionOutput({
      regions: SKETCH.regions.map((region) => ({ ...region, voters: [1, 3, 4] })),
    });
    const texts = [TWO_IN_QUAY, pdCtlStoreOutput(SKETCH), safe];
    expect(findingsText(...texts)).toMatch(
      /^4 stores.*If quay goes down, PD loses its majority: 2 of its 3.*no Region becomes unavailable[^.]*\. However, PD becomes unavailable/,
    );
    const { cluster } = must(
      scenarioOfImportedCluster(clusterFromTexts(...texts), { keepNames: true }).scenario,
      'a scenario',
    );
    const names = [cluster.pd.az, ...cluster.pd.otherAzs].map(
      (zone) => cluster.azs.find(({ id }) => id === zone)?.name,
    );
    expect(names).toEqual(['quay', 'quay', 'moor']);
  });

  test('keeps a dead member of PD dead, also in a layout', () => {
    const members = display(
      [
        [1, 'Up|L'],
        [3, 'Down'],
        [4, 'Up'],
      ],
      UP,
    );
    const { scenario } = scenarioOfImportedCluster(
      clusterFromTexts(members, pdCtlStoreOutput(SKETCH), pdCtlRegionOutput(SKETCH)),
    );
    expect(reduceToLayout(must(scenario, 'a scenario'))).toMatchObject({
      value: { commands: [{ at: 0, do: 'kill', process: 'pd-2' }] },
    });
  });

  test('does not take stores for dead when PD cannot be asked', () => {
    const answer = findingsText(
      display(
        [
          [1, 'Down'],
          [2, 'Down'],
          [3, 'Down'],
        ],
        ['N/A', 'Down', 'N/A'],
      ),
    );
    expect(answer).toContain('PD has lost its majority');
    expect(answer).not.toMatch(/Store \d is|Every store is Up/);
  });

  test('gives no numbers to stores beside Regions that have the real ones', () => {
    expect(clusterFromTexts(TWO_IN_QUAY, pdCtlRegionOutput(SKETCH)).stores.size).toBe(0);
  });
});

describe('jq and grep', () => {
  test('the stores of each Region give the losses, unless a filter has picked some', () => {
    expect(findingsText(pdCtlStoreOutput(SKETCH), JQ_REGIONS)).toContain(`${QUAY}.`);
    const picked = JQ_REGIONS.replace(']}"', '] | select(length == 3)}"');
    expect(findingsText(pdCtlStoreOutput(SKETCH), picked)).toContain(
      'If quay goes down, at least 1 Region becomes unavailable',
    );
  });

  test('two excerpts of the stores add up', () => {
    const imported = clusterFromTexts(
      '{"id":7,"address":"a:1","state_name":"Down"}\n',
      '{"id":7,"region_count":9}\n',
    );
    expect(imported.stores.get(7)).toMatchObject({
      state: 'Down',
      address: 'a:1',
      replicas: 9,
      leaders: null,
    });
  });

  test.each(['"id"|state_name|leader_count', 'address|state_name|leader_count'])(
    'the lines with %s are stores',
    (pattern) => {
      const picked = pdCtlStoreOutput(SKETCH)
        .split('\n')
        .filter((line) => new RegExp(pattern).test(line));
      const imported = clusterFromTexts(`$ pd-ctl store | grep -E '${pattern}'\n${picked.join('\n')}\n`);
      expect(imported.tikv.map(({ leaders }) => leaders)).toEqual([1, 1, 1, 1]);
      expect(imported.whole.has('store')).toBe(true);
    },
  );
});

describe('a layout', () => {
  test('gets invented Regions that obey its labels', () => {
    const answer = findingsText(TOPOLOGY);
    expect(answer).toMatch(
      /60 generated Regions.*If quay goes down, no Region becomes unavailable.*PD keeps its majority if any one zone/,
    );
    expect(answer).not.toMatch(/is Up|Leaders|empty/);
    expect(scenarioOfImportedCluster(clusterFromTexts(TOPOLOGY)).scenario?.shows).toContain(
      'generated Regions',
    );
  });

  test('without location-labels does not survive the zone with two stores', () => {
    expect(findingsText(topology('replication: { max-replicas: 3 }'))).toMatch(
      /PD will ignore the label zone.*If quay goes down, \d+ Regions become unavailable/,
    );
  });

  test('of TiDB Operator tells where PD is lost', () => {
    expect(findingsText(OPERATOR)).toMatch(
      /^6 stores 3 zones.*If quay goes down, PD loses its majority.*If glen goes down, no Region becomes unavailable/,
    );
  });

  test('that is damaged gives what stands before, and invents nothing', () => {
    expect(findingsText(`${TOPOLOGY}   - host: [`)).toMatch(
      /^4 stores \(possibly incomplete\)(?!.*generated).*truncated or corrupted at line 24/,
    );
  });

  test('leaves a cluster that runs as it is', () => {
    const imported = clusterFromTexts(TOPOLOGY, pdCtlStoreOutput(SKETCH));
    expect([imported.stores.size, imported.regions.length, imported.members.length]).toEqual([4, 0, 3]);
  });
});

describe('answers that need no labels', () => {
  const bare = { ...SKETCH, stores: [1, 2, 3, 4].map((id) => ({ id })) };

  test('two of three stores stop everything', () => {
    const regions = SKETCH.regions.map((region) => ({ ...region, voters: [1, 2, 3] }));
    expect(findingsText(pdCtlStoreOutput({ stores: bare.stores.slice(0, 3), regions }))).toContain(
      'If two stores go down, 4 of about 4 Regions become unavailable',
    );
  });

  test('stores on one machine die together', () => {
    const stores = pdCtlStoreOutput(bare).replace(`${hostOf(2)}:20160`, `${hostOf(1)}:20161`);
    const answer = findingsText(stores, pdCtlRegionOutput(bare));
    expect(answer).toContain(
      'The machine tikv-1.db.example has stores 1, 2. If it goes down, 1 Region becomes unavailable. No label',
    );
    expect(answer).not.toContain('The cluster tolerates the loss of any one store');
    expect(findingsText(stores)).toContain('If it goes down, some Regions become unavailable');
  });

  test('a single Region gets its voters, size and table', () => {
    const region = {
      id: 5,
      voters: [1, 2, 3],
      leader: 0,
      mib: 80,
      start: encodedTidbRowKey(777),
      end: encodedTidbRowKey(778),
    };
    expect(findingsText(pdCtlRegionOutput({ regions: [region] }, 'region 5'))).toContain(
      'on stores 1, 2, 3. It stores about 80 MiB in 395,000 keys. It is in the table with ID 777.',
    );
  });
});

test('no-break spaces are blanks', () => {
  const line = slowTableLine(600, 2);
  expect(findingsText(line.replaceAll(' ', '\u00a0'))).toBe(findingsText(line));
});

test.each([
  [
    'case-sensitive = true\n[filter]\nrules = [\n  "*.*",\n]\n[[sink.dispatchers]]\n',
    'a TOML configuration',
    'config show',
  ],
  [
    '# HELP pd_cluster_status Status\npd_cluster_status{type="store_up_count"} 3\n',
    'output of /metrics',
    'pd-ctl store',
  ],
  ['ERROR 1227 (42000): Access denied; you need the PROCESS privilege\n', 'a SQL error', 'TIKV_STORE_STATUS'],
  ['| Id | User |\n+--+\n| 1 | root |\n+--+\n', 'a table', 'TIKV_STORE_STATUS'],
  ['NAME     READY   STATUS\nbasic-pd-0   1/1   Running\n', 'a kubectl listing', 'kubectl get tidbcluster'],
  ['{"id": 71, "max_peer_count": 3}\n', 'JSON of an unknown kind', 'pd-ctl store'],
  ...[
    '[{"id": "7a-4f", "is-owner": true, "address": "192.0.2.1:8300"}]\n',
    '[{"id": "7a-4f", "is_owner": true, "address": "192.0.2.1:8300"}]\n',
    '{"total": 1, "items": [{"id": "7a-4f", "is_owner": true, "address": "192.0.2.1:8300", "cluster_id": "default"}]}\n',
  ].map((text) => [text, 'a list of TiCDC captures', 'changefeed list']),
  ['kind: Service\nspec:\n  type: ClusterIP\n', 'YAML', 'show-config'],
])('%j is refused by its kind, also beside a text that is read', (text, kind, command) => {
  const problemsOf = (whole: string) => clusterFromTexts(whole).readings[0]?.problems;
  expect(findingsText(text)).toMatch(new RegExp(`^text: line 1: ${kind}.*${command}`));
  expect(problemsOf(text)).toHaveLength(1);
  expect(findingsText(STORES + text)).toContain(`line ${STORES.split('\n').length}: ${kind}`);
});

test('a packed file and stray lines are named', () => {
  expect(findingsText('\u001f\ufffd\b\0')).toContain('decompress it with gunzip');
  expect(findingsText(`$ date\n\`\`\`\nwhat now: hunter2\n${STORES}and then\n`)).toContain(
    'line 3 (“what now”) was not recognized, nor was 1 later line.',
  );
});

const CLUSTERS = {
  SQL: STORES + PEERS + barred(STATUS_ROWS),
  tiup: TWO_IN_QUAY + pdCtlStoreOutput(SKETCH) + JQ_REGIONS,
  topology: TOPOLOGY,
  TidbCluster: OPERATOR,
};

test.each(Object.entries(CLUSTERS))('a link made of %s carries no name, address or key', async (_, text) => {
  const link = await encodeLink(
    must(scenarioOfImportedCluster(clusterFromTexts(text)).scenario, 'a scenario'),
  );
  const opened = link.ok ? await decodeLink(link.value) : link;
  if (!opened.ok) throw new Error(opened.error);
  const secrets = /quay|moor|glen|db\.example|takings|ledger|payroll|20160|2379|777|74800/;
  expect(text).toMatch(secrets);
  expect(JSON.stringify(opened.value.doc)).not.toMatch(secrets);
});

test('damage anywhere in these texts gets words', async () => {
  const junk = fc.constantFrom('', '"', '{', ']', '\n', '|', ': ', '*a', '-1', '…', '\t');
  await fc.assert(
    fc.property(
      fc.constantFrom(...Object.values(CLUSTERS)),
      fc.nat(),
      fc.nat(300),
      junk,
      (text, where, length, put) => {
        const at = where % text.length;
        const damaged = text.slice(0, at) + put + text.slice(at + length);
        expect(findingsText(damaged)).toMatch(/^(?!.*(NaN|undefined|Infinity)).+ /);
        expect(scenarioOfImportedCluster(clusterFromTexts(damaged))).toHaveProperty('scenario');
      },
    ),
    { numRuns: 150 },
  );
});
