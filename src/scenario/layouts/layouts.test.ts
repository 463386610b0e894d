import { expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import type { FailureRunResult } from '../../model/layouts.ts';
import { citiesOf } from '../document/cities.ts';
import { DEFAULT_CONFIG } from '../document/defaults.ts';
import { parseScenario } from '../document/parse.ts';
import { omitDefaults } from '../document/omit-defaults.ts';
import { timersInUseOf } from '../document/timers.ts';
import { validate } from '../document/validate.ts';
import { libraryDoc, libraryList } from '../library/index.ts';
import { layoutFailureResultOf, worstLayoutFailureResult } from './cells.ts';
import { settingsIgnoredByLayout } from './ignored-settings.ts';
import { possibleFailuresOf } from './failures.ts';
import { dataCopyCountOf, reduceToLayout } from './layout.ts';
import { PRESET_IDS, presetLayout } from './presets.ts';
import { scenarioWithLoad, readsScenario } from './runs.ts';

test.each(PRESET_IDS)('%s is a document, and a layout as it is', (id) => {
  const preset = presetLayout(id);
  expect(parseScenario(omitDefaults(preset))).toEqual({ ok: true, value: preset });
  expect(reduceToLayout(preset)).toEqual({ ok: true, value: preset });
});

test('the presets have the copies and the failures of their places', () => {
  const counts = PRESET_IDS.map(presetLayout).map((layout) => [
    dataCopyCountOf(layout),
    possibleFailuresOf(layout).length,
  ]);
  expect(counts).toEqual([
    [3, 14],
    [3, 13],
    [5, 13],
    [5, 24],
    [6, 19],
    [6, 19],
  ]);
});

test('every story gives a layout whose runs are valid, or one line that says why not', () => {
  const problems = libraryList().flatMap(({ id }) => {
    const layout = reduceToLayout(must(libraryDoc(id), id));
    if (!layout.ok) return /^[^\n]+; expected [^\n]+$/.test(layout.error) ? [] : [`${id}: ${layout.error}`];
    expect(timersInUseOf(layout.value).timers, id).toBe('real');
    const job = { layout: layout.value, seed: 1 };
    const runs = (['txn', 'raw'] as const).map((load) =>
      scenarioWithLoad({ ...job, load }, job.layout.cluster.clientAz, 1),
    );
    return [...runs, readsScenario(job)].flatMap((run) => validate(run)?.replace(/^/, `${id}: `) ?? []);
  });
  expect(problems).toEqual([]);
});

test('zones without a city share one if they are less than 5 ms apart', () => {
  const azs = [{ id: 'x' }, { id: 'y' }, { id: 'z', city: 'west' }, { id: 'w' }].map((zone) => ({
    ...zone,
    name: zone.id,
  }));
  const distances = ['xz', 'xw', 'yz', 'yw'].map((pair) => ({ between: pair.split(''), roundTripUs: 5_000 }));
  const cluster = {
    azs,
    distances,
    stores: [{ az: 'x' }],
    replicas: 1,
    pd: { az: 'x' },
    etcd: null,
    clientAz: 'x',
  };
  const parsed = parseScenario({ v: 1, id: 'mine', cluster });
  expect(parsed.ok && citiesOf(parsed.value)).toEqual([
    { id: 'x', zones: ['x', 'y'] },
    { id: 'west', zones: ['z', 'w'] },
  ]);
});

test('the application moves to the nearest zone that survives', () => {
  const from = Object.fromEntries(
    possibleFailuresOf(presetLayout('three-cities')).map((each) => [each.id, each.from]),
  );
  expect(from).toMatchObject({ 'zone:a1': 'a2', 'zone:a2': 'a1', 'city:a': 'b1', 'store:a1': 'a1' });
  expect(possibleFailuresOf(presetLayout('three-zones')).find(({ id }) => id === 'city:a')?.from).toBe('a1');
});

test('a layout keeps the settings of its document, and names those that it does not use', () => {
  const standby = presetLayout('standby');
  const mine = {
    ...standby,
    cluster: {
      ...standby.cluster,
      changefeeds: standby.cluster.changefeeds.map((each) => ({ ...each, endKey: 'm' })),
    },
    config: { ...standby.config, replication: { ...DEFAULT_CONFIG.replication, groupCommit: true } },
    rules: { off: ['R-SORT'] },
    limits: { 'txn.async-keys': 1 },
  };
  const made = reduceToLayout(mine);
  const layout = must(made.ok ? made.value : null, 'a layout');
  expect(layout.config).toEqual(mine.config);
  expect(settingsIgnoredByLayout(mine, layout)).toEqual([
    'cluster.changefeeds[0].endKey',
    'rules.off',
    'limits',
  ]);
  expect(settingsIgnoredByLayout(standby, layout)).toEqual([]);
});

const CALM: FailureRunResult = {
  is: 'failure',
  commands: [],
  untilMs: 70_000,
  violated: [],
  remedy: null,
  withoutServiceMs: 0,
  writeMsBefore: 9,
  writeMsAfter: 9,
  lostWrites: 0,
  lostMs: null,
  step: null,
  standby: null,
  slowestMsBefore: 9,
  slowestMsAfter: 9,
  pdZone: null,
  leaderZones: [],
  curve: [],
  gaps: [],
  stoppedRegions: 0,
  regions: 6,
};
const STOPPED: Partial<FailureRunResult> = {
  remedy: 'mend-link',
  withoutServiceMs: null,
  writeMsAfter: null,
};

function cellWith(...changes: Partial<FailureRunResult>[]) {
  const failure = must(possibleFailuresOf(presetLayout('three-zones'))[0], 'a failure');
  return must(
    layoutFailureResultOf(failure, { [failure.id]: changes.map((change) => ({ ...CALM, ...change })) }),
    'a cell',
  );
}

test('a stop without an end on one seed leaves the cell without a number', () => {
  expect(cellWith({ withoutServiceMs: 12_000 }, STOPPED)).toMatchObject({
    ...STOPPED,
    lostWrites: { min: 0, max: 0 },
  });
});

test('the worst cell is found in any order', () => {
  const worseAndWorse = [
    {},
    { standby: { state: 'behind', peakLagMs: 60_000 } },
    { slowestMsAfter: 40 },
    { writeMsAfter: 60, slowestMsAfter: 60 },
    { withoutServiceMs: 16_000, stoppedRegions: 2 },
    { withoutServiceMs: 15_000, stoppedRegions: 6 },
    STOPPED,
    { ...STOPPED, lostWrites: 3 },
    { ...STOPPED, lostWrites: null },
    { violated: ['bank-sum'] },
  ].map((change) => cellWith(change as Partial<FailureRunResult>));
  for (const [i, cell] of worseAndWorse.entries()) {
    expect(worstLayoutFailureResult(worseAndWorse.slice(0, i + 1))).toBe(cell);
    expect(worstLayoutFailureResult(worseAndWorse.slice(0, i + 1).toReversed())).toBe(cell);
  }
});
