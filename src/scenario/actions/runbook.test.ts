import { expect, test } from 'vitest';
import { orThrow } from '../../model/arguments.ts';
import { asStoreId } from '../../model/ids.ts';
import { runbookWordsEn } from '../../model/words/runbook.ts';
import type { ScenarioDoc } from '../document/document.ts';
import { aStoreDiesStory as RAW } from '../library/a-store-dies.ts';
import { sqlSinkStory as TABLES } from '../library/sql-sink.ts';
import { withTimers } from '../document/with-timers.ts';
import { parseTry } from './parse-try.ts';
import { runbookOf } from './runbook.ts';

const PRODUCTION = withTimers(RAW, 'real');
const PASTED: ScenarioDoc = {
  ...RAW,
  cluster: {
    ...RAW.cluster,
    azs: RAW.cluster.azs.map(({ id }, i) => ({
      id,
      name: ['us-east-1a', 'Zone 2', 'x; rm -r $HOME'][i] ?? id,
    })),
    regions: [{ realId: 7, voters: [11, 12, 13].map(asStoreId), leader: asStoreId(11), mib: 0, keys: 0 }],
    firstNewIds: { store: 14, region: 1 },
    stores: RAW.cluster.stores.map((each, i) => ({ ...each, realId: 11 + i })),
  },
};

const of = (text: string, scenario: ScenarioDoc = RAW) =>
  runbookOf(orThrow(parseTry(text, 0)).commands, scenario, runbookWordsEn);

test('a runbook names its system, and has the commands to apply, verify and roll back', () => {
  expect(of('evictLeader store=2')).toEqual({
    notes: [
      expect.stringMatching(/^# For TiKV and PD 8\.5 .*TiKV-CDC/),
      expect.stringMatching(/angle brackets/),
    ],
    steps: ['pd-ctl -u <PD> scheduler add evict-leader-scheduler <id of store-2>'],
    check: ['pd-ctl -u <PD> store <id of store-2>', '# Check that leader_count is 0.'],
    undo: ['pd-ctl -u <PD> scheduler remove evict-leader-scheduler-<id of store-2>'],
  });
  expect(of('resignOwner', TABLES)?.notes[0]).toMatch(/TiDB 8\.5.*classic architecture/);
});

test('steps that one check covers list it once', () => {
  expect(of('evictLeader store=1 state=off; evictLeader store=2 state=off')?.check).toEqual([
    'pd-ctl -u <PD> scheduler config evict-leader-scheduler',
    expect.stringMatching(/not listed, or the response is 404/),
  ]);
});

test('a step waits for a condition, and one that a later step reverts leaves nothing to roll back', () => {
  expect(of('terminate process=pd-1; at=0.5s restart process=pd-1')).toMatchObject({
    steps: [
      expect.stringMatching(/^tiup cluster stop/),
      expect.stringMatching(/systemctl is-active/),
      '# Repeat until it prints inactive or failed.',
      expect.stringMatching(/^tiup cluster start/),
    ],
    undo: ['# Nothing needs to be rolled back.'],
  });
  expect(of('evictLeader store=1; at=1s evictLeader store=1 state=off')?.undo).toEqual([
    '# Nothing needs to be rolled back.',
  ]);
});

test('data loss is said first, and an irreversible step does not hide the other rollbacks', () => {
  const runbook = of('evictLeader store=1; removeFailedStores stores=2,3', TABLES);
  expect(runbook?.notes[0]).toMatch(/^# DATA LOSS: Unsafe recovery/);
  expect(runbook?.steps.join('\n')).toMatch(/DATA LOSS.*TiFlash.*remove-failed-stores/s);
  expect(runbook?.check).toContain('ADMIN CHECK TABLE <each affected table>;');
  expect(runbook?.undo).toEqual([
    expect.stringMatching(/cannot be rolled back/),
    expect.stringMatching(/scheduler remove evict-leader/),
  ]);
});

test.each([
  'removeChangefeed changefeed=cf-1',
  'resumeChangefeed changefeed=cf-1 overwriteCheckpointTs=now',
  'updateChangefeed changefeed=cf-1 sink=blackhole://',
  'sql text="DROP MATERIALIZED VIEW total"',
])('%s warns of data loss first', (text) => {
  expect(of(text, TABLES)?.notes[0]).toMatch(/^# DATA LOSS/);
});

test('placement rules are backed up once and printed, and only the group pd is written', () => {
  const { steps = [], undo } =
    of('placeLeaders az=az-1 where=out; placeLeaders az=az-2 where=out', PASTED) ?? {};
  expect(steps.filter((line) => line.includes('rule-bundle get pd'))).toHaveLength(1);
  expect(undo).toEqual(['pd-ctl -u <PD> config placement-rules rule-bundle set --in rules-before.json']);
  const last = steps.slice(steps.findLastIndex((line) => line.startsWith('# In rules.json')) + 1, -1);
  const rules = JSON.parse(`[${last.map((line) => line.slice(1)).join('')}]`) as {
    id: string;
    role: string;
    count: number;
    label_constraints: { op: string; values: string[] }[];
  }[];
  expect(new Set(rules.map(({ id }) => id)).size).toBe(rules.length);
  expect(rules.reduce((sum, { count }) => sum + count, 0)).toBe(3);
  const barred = rules
    .filter(({ role }) => role === 'voter')
    .flatMap((rule) => rule.label_constraints.flatMap(({ op, values }) => (op === 'notIn' ? values : [])));
  expect(barred.toSorted()).toEqual(['<label of Zone 2>', 'us-east-1a']);
});

test.each<[string, ScenarioDoc, RegExp]>([
  ['deleteStore store=12; deleteStore store=14', PASTED, /delete 12\n.*delete <id of store-14>\n/],
  ['removeFailedStores stores="12, 13"', PASTED, /remove-failed-stores 12,13$/],
  ['addStore az=az-1', PASTED, /server\.labels.* zone us-east-1a\./],
  ['addStore az=az-3', PASTED, /zone <label of az-3>\./],
  ['addStore az=az-1', RAW, /zone <label of /],
  ['kill process=store-1', RAW, /kill -s KILL.*\n#.*\ntiup cluster stop/],
  ['terminate process=store-1', RAW, /only since 8\.5\.5/],
  ['terminate process=mysql-1', TABLES, /\nssh .*systemctl stop <unit of mysql-1>$/],
  [
    'pdConfig name=max-store-down-time value="9 s"',
    RAW,
    /default .* is 30m.*config set max-store-down-time <new /s,
  ],
  ['pdConfig name=max-store-down-time value=2s', PRODUCTION, /2s is outside the safe range/],
  [
    'pdConfig name=max-store-down-time value=10m scale=real',
    RAW,
    /down-time 10m\n.*region check down-peer\n# Repeat until count is 0.*down-time <previous [\w-]+>$/s,
  ],
  [
    'pdConfig name=store-limit value=8',
    PASTED,
    /default of store-limit is 15.*limit all <new store-limit>$/s,
  ],
  ['pdConfig name=store-limit value=1200', PRODUCTION, /does not accept 1200/],
  ['pdConfig name=store-limit value=60', PRODUCTION, /store limit all 60$/],
  ['pdConfig name=patrol-region-interval value=50ms', PRODUCTION, /is 10ms.*<new patrol-region-interval>$/s],
  [
    'storeConfig name=cdc.sink-memory-quota value=1gb scale=real',
    TABLES,
    /SET CONFIG tikv `cdc.sink-memory-quota` = '1GiB';\n.*edit-config/,
  ],
  [
    'storeConfig name=cdc.sink-memory-quota value=1gb',
    PRODUCTION,
    /\/config -d '\{"cdc.sink-memory-quota":"1GiB"\}'\n/,
  ],
  ['pdScheduler name=hot-region state=on', RAW, /scheduler add balance-hot-region-scheduler\n/],
  ['pdScheduler name=rule-checker state=on', RAW, /api\/v1\/checker\/rule -d '\{"delay":0\}'\n/],
  ['resignOwner', TABLES, /api\/v2\/owner\/resign$/],
  [
    'resignOwner; pauseChangefeed changefeed=cf-1',
    RAW,
    /api\/v1\/owner\/resign\ntikv-cdc cli changefeed pause.*\n.*blocks GC.*24 hours/,
  ],
  [
    'pauseChangefeed changefeed=cf-1; updateChangefeed changefeed=cf-1 workerCount=64; resumeChangefeed changefeed=cf-1',
    TABLES,
    /until the state is stopped.*masks its password.*update --sink-uri '<original sink URI with worker-count=64>'[^\n]*\n[^\n]*resume[^\n]*$/s,
  ],
  [
    'drainCapture process=capture-b',
    TABLES,
    /^cdc cli changefeed list.*\n# Continue only if every changefeed is normal/,
  ],
  ['drainCapture process=capture-b', RAW, /^# TiKV-CDC has no command for/],
  ['splitSpans changefeed=cf-1', TABLES, /^# TiCDC has no command for/],
  ['resignPd; loseDisk store=1', RAW, /member leader resign\n# Raftide knows no real command/],
])('applies %s', (text, scenario, steps) => {
  expect(of(text, scenario)?.steps.join('\n')).toMatch(steps);
});

test.each<[string, 'check' | 'undo', RegExp]>([
  ['terminate process=store-1', 'check', /is Disconnected after 20 s/],
  ['restart process=store-1', 'check', /start_ts/],
  ['restart process=mv-meta', 'check', /rw_recovery_status.*FLUSH;.*views/s],
  ['deleteStore store=1', 'undo', /store cancel-delete/],
  ['addStore az=az-1', 'undo', /scale-in.*Tombstone.*prune/s],
  ['pdConfig name=store-limit value=60', 'undo', /<store id> .* add-peer\n.*<store id> .* remove-peer$/],
])('%s has its %s', (text, part, lines) => {
  expect(of(text)?.[part].join('\n')).toMatch(lines);
});

test.each([
  'pdConfig name=max-store-down-time value="1s; touch x"',
  `storeConfig name=cdc.min-ts-interval value="1s'; DROP"`,
  'setLoad times=0',
])('%s has none', (text) => {
  expect(of(text)).toBeNull();
});
