// @module-tag long

import { expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { US_PER_MS, US_PER_S } from '../../src/model/time.ts';
import { applyEdit, type ScenarioEdit } from '../../src/scenario/builder/edits.ts';
import { editableCopy, newScenario, presetScenario } from '../../src/scenario/builder/presets.ts';
import { citiesOf } from '../../src/scenario/document/cities.ts';
import { roundTripUs } from '../../src/scenario/document/distances.ts';
import type { ScenarioDoc } from '../../src/scenario/document/document.ts';
import { reduceToLayout } from '../../src/scenario/layouts/layout.ts';
import { libraryDoc } from '../../src/scenario/library/index.ts';
import { describeNewlyRefused } from '../../src/ui/builder/refused-commands.ts';
import { startEngine, valueOf } from '../page/tab.ts';
import { sideEffectsOf } from './side-effects.ts';

const after = (start: ScenarioDoc, ...edits: readonly ScenarioEdit[]): ScenarioDoc =>
  edits.reduce((scenario, edit) => valueOf(applyEdit(editableCopy(scenario, 'Mine'), edit)), start);
const describe = (before: ScenarioDoc, edit: ScenarioEdit) =>
  sideEffectsOf(edit, before, after(before, edit));

const FEED = { changefeed: 'cf-1' } as const;
const plain = newScenario('');
const five = after(
  plain,
  { do: 'addZone' },
  { do: 'addZone' },
  { do: 'leaders', zone: 'az-2' },
  { do: 'addCommand', command: { at: 2 * US_PER_S, do: 'kill', process: 'store-4' } },
  { do: 'addCommand', command: { at: 4 * US_PER_S, do: 'restart', process: 'store-4' } },
);
const kafka = after(plain, { do: 'target', ...FEED, target: 'kafka' });
const cities = presetScenario('three-cities', '');
const ledFromB = after(
  plain,
  { do: 'addCity' },
  { do: 'cityReplicas', city: 'b', value: 1 },
  { do: 'cityReplicas', city: 'a', value: 2 },
  { do: 'leaderCity', city: 'b' },
);
const tables = after(plain, { do: 'load', load: 'tables' });
const guarded = after(
  tables,
  { do: 'redo', ...FEED, isOn: true },
  { do: 'syncpoints', ...FEED, isOn: true },
  { do: 'spans', ...FEED, value: 2 },
);
const placed = {
  ...five,
  cluster: {
    ...five.cluster,
    regions: Array.from({ length: 6 }, () => ({ voters: [1, 2, 3], leader: 2, mib: 1, keys: 1 }) as const),
  },
};

test.each<[string, ScenarioDoc, ScenarioEdit]>([
  [
    'That also removed “kill store 4” at 2.000 s and “restart store 4” at 4.000 s.',
    five,
    { do: 'removeServer', kind: 'store', index: 3 },
  ],
  [
    'That also removed “leaders in”, and changed “kill store 4” at 2.000 s to “kill store 3” and “restart store 4” at 4.000 s to “restart store 3”.',
    five,
    { do: 'removeServer', kind: 'store', index: 1 },
  ],
  ['That also changed “leaders in”, and added the PD leader priorities.', five, { do: 'addCity' }],
  [
    'That also changed the clients’ zone from AZ 1 to AZ 2.',
    after(plain, { do: 'addZone' }),
    { do: 'removeZone', zone: 'az-1' },
  ],
  [
    'That also removed the downstream cluster and the syncpoints of cf-1, and changed the spans of cf-1 from 2 to 1.',
    guarded,
    { do: 'target', ...FEED, target: 'mysql' },
  ],
  [
    'That also removed the downstream cluster, the syncpoints of cf-1 and the redo log of cf-1.',
    guarded,
    { do: 'target', ...FEED, target: 'kafka' },
  ],
  [
    'That also removed the table filter of cf-1.',
    after(tables, { do: 'table', ...FEED, table: 'bank.audit', isOn: false }),
    { do: 'load', load: 'bank' },
  ],
  [
    'That also removed the placement rules, the PD leader priorities and “leaders in”.',
    ledFromB,
    { do: 'removeZone', zone: 'az-4' },
  ],
  [
    'That also removed the PD leader priorities and “leaders in”.',
    ledFromB,
    { do: 'cityReplicas', city: 'b', value: 0 },
  ],
  ['That also removed the downstream cluster.', plain, { do: 'removeChangefeed', ...FEED }],
  [
    'That also removed the read ratio.',
    after(plain, { do: 'reads', value: 50 }),
    { do: 'load', load: 'ycsb' },
  ],
  [
    'That also changed the round trip between AZ 1 and AZ 3 from 2 ms to 30 ms, the replicas in City A from 3 to 2 and the replicas in City B from 0 to 1.',
    after(plain, { do: 'distance', between: ['az-1', 'az-3'], us: 2_000 }, { do: 'addCity' }),
    { do: 'toCity', zone: 'az-3', city: 'b' },
  ],
  ['That also changed Region placement.', placed, { do: 'regions', value: 7 }],
  [
    'That also removed 13 captions and the summary, and changed the title.',
    must(libraryDoc('first-light'), 'a story'),
    { do: 'addZone' },
  ],
])('%s', (line, before, edit) => expect(describe(before, edit)).toBe(line));

test('an edit that changes only what its control stands for says nothing', () => {
  const quiet: readonly (readonly [ScenarioDoc, ScenarioEdit])[] = [
    [plain, { do: 'addZone' }],
    [plain, { do: 'addCity' }],
    [plain, { do: 'addChangefeed' }],
    [kafka, { do: 'removeChangefeed', ...FEED }],
    [plain, { do: 'addServer', kind: 'pd', zone: 'az-1' }],
    [plain, { do: 'removeServer', kind: 'capture', index: 1 }],
    [plain, { do: 'regions', value: 7 }],
    [plain, { do: 'replicas', value: 1 }],
    [plain, { do: 'threads', value: 3 }],
    [plain, { do: 'reads', value: 50 }],
    [plain, { do: 'load', load: 'tables' }],
    [plain, { do: 'clients', zone: 'az-2' }],
    [plain, { do: 'moveZone', zone: 'az-2', us: 30_000 }],
    [kafka, { do: 'targetDistance', us: 80_000 }],
    [kafka, { do: 'target', ...FEED, target: 'tikv' }],
    [plain, { do: 'length', us: 90 * US_PER_S }],
    [five, { do: 'moveCommand', index: 1, at: 5 * US_PER_S }],
    [five, { do: 'removeCommand', index: 1 }],
    [guarded, { do: 'redo', ...FEED, isOn: false }],
    [guarded, { do: 'syncpoints', ...FEED, isOn: false }],
    [cities, { do: 'leaderCity', city: 'b' }],
    [cities, { do: 'cityReplicas', city: 'a', value: 1 }],
    [cities, { do: 'moveCity', city: 'b', us: 10_000 }],
    [cities, { do: 'addServer', kind: 'store', zone: 'b1' }],
  ];
  expect(quiet.map(([before, edit]) => [edit.do, describe(before, edit)])).toEqual(
    quiet.map(([, edit]) => [edit.do, null]),
  );
});

test('the redo log stays with a target that can be recovered from it', () => {
  const [changefeed] = after(guarded, { do: 'target', ...FEED, target: 'mysql' }).cluster.changefeeds;
  expect(changefeed?.redo).toEqual(must(guarded.cluster.changefeeds[0]?.redo, 'a redo log'));
});

test('a typed round trip stays when a zone moves, and the others follow', () => {
  const typed = after(five, { do: 'distance', between: ['az-2', 'az-3'], us: 7 * US_PER_MS });
  const moved = after(typed, { do: 'moveZone', zone: 'az-2', us: 40 * US_PER_MS });
  expect(['az-1', 'az-3', 'az-4'].map((zone) => roundTripUs(moved, 'az-2', zone) / US_PER_MS)).toEqual([
    40, 7, 40,
  ]);
});

test('a typed round trip stays when its city moves, or its zone moves to another city', () => {
  const typed = after(cities, { do: 'distance', between: ['b1', 'c1'], us: 45 * US_PER_MS });
  const moved = after(typed, { do: 'moveCity', city: 'c', us: 100 * US_PER_MS });
  expect(['a1', 'b1', 'b2'].map((zone) => roundTripUs(moved, 'c1', zone) / US_PER_MS)).toEqual([
    100, 45, 100,
  ]);
  expect(roundTripUs(after(typed, { do: 'toCity', zone: 'b1', city: 'a' }), 'b1', 'c1')).toBe(45 * US_PER_MS);
});

test('another load keeps the threads and a chosen share of reads, and divides the spans by its keys', () => {
  const busy = after(
    plain,
    { do: 'threads', value: 128 },
    { do: 'reads', value: 50 },
    { do: 'spans', ...FEED, value: 2 },
  );
  const bank = after(busy, { do: 'load', load: 'bank' });
  expect(bank.workload).toMatchObject([{ threads: 128, sumPercent: 50 }]);
  expect(bank.cluster.changefeeds).toMatchObject([{ spans: 1, splitKeys: ['t1_r30'] }]);
  expect(after(bank, { do: 'load', load: 'mixed' })).toEqual(busy);
});

test('the downstream site of a new scenario is a city of its own, as far away as it is drawn', () => {
  const layout = valueOf(reduceToLayout(plain));
  expect(citiesOf(layout).map(({ zones }) => zones)).toEqual([['az-1', 'az-2', 'az-3'], ['dr']]);
  for (const each of [layout, after(plain, { do: 'addCity' })])
    expect(roundTripUs(each, 'az-1', 'dr')).toBe(30 * US_PER_MS);
  expect(
    after(plain, { do: 'addCity' })
      .cluster.azs.map(({ city }) => city)
      .join(''),
  ).toBe('aaabc');
});

test('a command that an edit makes impossible is named, once', async () => {
  const engine = startEngine();
  const six = after(plain, { do: 'addCommand', command: { at: US_PER_S, do: 'splitRegion', region: 6 } });
  const four = after(six, { do: 'regions', value: 4 });
  expect(await describeNewlyRefused(engine, six, four)).toMatch(
    /^That also made “split Region 6 .* there is no Region 6\.$/,
  );
  expect(await describeNewlyRefused(engine, four, after(four, { do: 'regions', value: 3 }))).toBeNull();
  engine.close();
});
