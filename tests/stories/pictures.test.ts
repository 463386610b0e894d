// @module-tag long

import { expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { Rng } from '../../src/base/rng.ts';
import { createEngine } from '../../src/engine/index.ts';
import { withLighterLoad, withLoadEndingAt, storyOf } from '../../src/engine/testing.ts';
import { drawRegionRaceScenario } from '../../src/hunt/draw/race.ts';
import type { ScenarioDoc } from '../../src/scenario/document/document.ts';
import { libraryDoc } from '../../src/scenario/library/index.ts';
import { traceKindsToKeep, diagramSubjectFor } from '../../src/ui/subjects/for-story.ts';
import { pictureDataAt } from '../../src/ui/subjects/picture.ts';
import type { PictureData, PictureDataOfKind } from '../../src/ui/subjects/picture.ts';
import { mayWriteSpan } from '../../src/ui/subjects/spans.ts';
import { fetchRecordsForDiagram } from '../../src/ui/subjects/subject.ts';

/** Each picture is compared with what the engine counts in another way. */

/** Gives the picture of one run at any second, in their order. */
function picturesOf<Is extends PictureData['is']>(is: Is, story: string, change: Partial<ScenarioDoc> = {}) {
  const scenario = { ...must(libraryDoc(story), story), stopOnViolation: false, ...change };
  const built = createEngine(scenario, { history: true, keptKinds: traceKindsToKeep(scenario) });
  if (!built.ok) throw new Error(built.error);
  const engine = built.value;
  const subject = diagramSubjectFor(scenario);
  return async (seconds: number) => {
    engine.advance(seconds * 1e6, Infinity, true);
    const records = await fetchRecordsForDiagram(subject, engine.at, (filter) =>
      Promise.resolve(engine.trace(filter)),
    );
    const picture = pictureDataAt(subject, engine.frame(), records);
    expect(picture.is).toBe(is);
    return { picture: picture as PictureDataOfKind<Is>, engine };
  };
}

function pictured<Is extends PictureData['is']>(
  is: Is,
  story: string,
  seconds: number,
  change: Partial<ScenarioDoc> = {},
) {
  return picturesOf(is, story, change)(seconds);
}

test('a new leader jumps out of the past, and without its rule it stays there', async () => {
  const leaderOf = async (off: readonly string[]) =>
    (await pictured('clocks', 'hlc-transfer', 3.2, { rules: { off } })).picture.clocks.find(
      ({ leads }) => leads,
    );
  expect(await leaderOf([])).toMatchObject({
    process: 'store-2',
    isBehind: false,
    jumpedFrom: expect.any(Number),
  });
  expect(await leaderOf(['R-RMT-LEADER'])).toMatchObject({
    process: 'store-2',
    isBehind: true,
    jumpedFrom: null,
  });
});

test('the duplicates in the files are the lines that they have in common', async () => {
  const { picture, engine } = await pictured(
    'sink',
    'storage-sink',
    12,
    withLighterLoad(storyOf('storage-sink'), 5),
  );
  const lines = engine
    .written()
    .filter(({ path }) => path.endsWith('.csv'))
    .flatMap(({ text }) => text.trim().split(/\r?\n/));
  const [tape] = picture.targets[0]?.tapes ?? [];
  expect(tape?.rows).toBe(lines.length);
  expect(tape?.repeated).toBeGreaterThan(0);
  expect(tape?.repeated).toBe(lines.length - new Set(lines).size);
});

test('a capture that has lost its spans to a drain is told from one that waits for its first', async () => {
  const commands = [{ at: 3e6, do: 'drainCapture', process: 'capture-b' }] as const;
  const { picture } = await pictured('spans', 'owner-switch', 6, { commands });
  expect(picture.captures.flatMap(({ process, isDrained }) => (isDrained ? [process] : []))).toEqual([
    'capture-b',
  ]);
  expect(picture.columns.map(({ holdings }) => holdings[1])).toEqual([null, null, null]);
});

test('a span has two writers only without its rule', async () => {
  const writers = async (off: readonly string[]) =>
    (await pictured('spans', 'owner-switch', 6, { rules: { off } })).picture.columns.map(
      ({ holdings }) => holdings.filter(mayWriteSpan).length,
    );
  expect(await writers([])).toEqual([1, 1, 1]);
  expect(await writers(['R-WAIT-UNDETERMINED'])).toEqual([1, 2, 1]);
});

test('rows pile up before the gate of their own table, and pass it only without the rule', async () => {
  const at = (off: readonly string[]) =>
    pictured('gate', 'ddl-index-stops-checkpoint', 5, { rules: { off } });
  const { picture, engine } = await at([]);
  const [accounts, journal] = picture.lanes;
  expect(picture.gates).toMatchObject([{ verb: 'ADD INDEX', is: 'running', lane: 1, barsAll: false }]);
  expect(picture.checkpointMs).toBe(picture.gates[0]?.ageMs);
  expect(journal?.waiting).toBeGreaterThan(10 + (accounts?.waiting ?? 0));
  expect([journal?.upstream?.indexes, journal?.downstream?.indexes]).toEqual([['amount'], []]);
  expect(accounts?.upstream?.rows).toBe(engine.frame().targets[0]?.balances?.each.length);
  expect(journal?.early).toBe(0);
  expect((await at(['R-DDL-BARRIER'])).picture.lanes[1]?.early).toBeGreaterThan(10);
});

test('undo is stopped at the gate of a TRUNCATE, and redo goes through it', async () => {
  const at = picturesOf('gate', 'ddl-no-way-back');
  expect((await at(9)).picture.gates).toMatchObject([{ verb: 'TRUNCATE TABLE', is: 'refused' }]);
  expect((await at(13)).picture.gates).toMatchObject([{ is: 'replayed' }]);
});

test('a lock in the job table holds every lane, with no gate', async () => {
  const { picture } = await pictured('gate', 'ddl-job-lock', 5);
  expect(picture).toMatchObject({ gates: [], jobs: { isLocked: true } });
  expect(picture.lanes.map(({ waiting }) => waiting > 20)).toEqual([true, true]);
});

test('a new column is in every partition, and its DDL in the first alone', async () => {
  const { partitions } = (await pictured('gate', 'ddl-column-first', 3.8)).picture;
  const tapes = partitions?.tapes.map(({ before, hasDdl, after }) => [before.at(-1), hasDdl, after[0]]);
  expect(tapes).toEqual([true, false, false].map((hasDdl) => ['without', hasDdl, 'with']));
});

test('the tables of a dead owner keep their columns', async () => {
  const { picture } = await pictured('spans', 'capture-joins', 15);
  const names = ['accounts', 'journal', 'loans', 'cards', 'fees', 'audit'];
  expect(picture.columns.map(({ table }) => table)).toEqual(names.map((name) => `bank.${name}`));
  expect(picture.columns.filter(({ holdings }) => !holdings.some(mayWriteSpan))).toHaveLength(3);
});

test('the ribbons that are paid for carry the bill, and keep it when the load has ended', async () => {
  const story = withLoadEndingAt(storyOf('fr-three-az-learners'), 2e6);
  const { picture, engine } = await pictured('relay', story.id, 2, story);
  const paid = picture.copies.filter(({ isPaid }) => isPaid);
  expect(picture.copies.map(({ from, to }) => `${from}>${to}`).sort()).toEqual([
    '1>2',
    '1>3',
    '1>4',
    '2>5',
    '3>6',
  ]);
  expect(paid.map(({ to }) => to).sort((a, b) => a - b)).toEqual([2, 3]);
  const billed = () => engine.frame().links.reduce((sum, { usdPerMonth }) => sum + usdPerMonth, 0);
  expect(picture.usdPerMonth).toBeCloseTo(billed(), 0);
  engine.advance(5e6, Infinity, true);
  expect(engine.frame().replication?.usdPerMonth).toBeGreaterThan(10 * billed());
});

test('the gauges that have waited long enough are the alerts that fire', async () => {
  const { picture, engine } = await pictured('alerts', 'alerts-fire', 24.5);
  const full = picture.gauges.filter(({ heldS, forS }) => heldS !== null && heldS >= forS);
  expect(full).not.toEqual([]);
  expect(full.map(({ alert }) => alert)).toEqual([
    ...new Set(engine.frame().alerts.map(({ alert }) => alert)),
  ]);
});

test('a table that the filter leaves out is marked, and its changes do not wait', async () => {
  const everywhere = must(libraryDoc('ddl-by-name'), 'story').workload.map((spec) =>
    spec.kind === 'journal' ? { ...spec, tables: ['bank.*'] } : spec,
  );
  const { lanes } = (await pictured('gate', 'ddl-by-name', 4, { workload: everywhere })).picture;
  expect(lanes.map(({ name, isLeftOut, dots }) => [name, isLeftOut, dots.length > 0])).toEqual([
    ['bank.accounts', undefined, true],
    ['bank.journal', undefined, true],
    ['bank.drafts', true, false],
  ]);
  expect((await pictured('gate', 'ddl-by-name', 6.5)).picture.hasFailed).toBe(true);
});

test('a race shows its Regions, whichever way of replication the hunt drew for it', () => {
  const races = Array.from({ length: 20 }, (_, seed) => drawRegionRaceScenario(Rng.fromSeed(seed)));
  const relayed = races.filter(({ config }) => config.replication.mode !== 'leader');
  expect(new Set(relayed.map((race) => diagramSubjectFor(race).is))).toEqual(new Set(['cluster']));
});

test('a zombie’s rows are shown as fenced, and only where the target has a fence', async () => {
  const withFence = picturesOf('spans', 'zombie-writer');
  const without = picturesOf('spans', 'zombie-writer', { rules: { off: [] } });
  const fenced = async (seconds: number, at = withFence) => (await at(seconds)).picture.columns[0]?.fenced;
  expect(await fenced(8.51)).toBeUndefined();
  // Capture A resumes with four batches.
  expect(await fenced(8.6)).toEqual([2 + 6 + 1 + 3, 0]);
  expect(await fenced(8.6, without)).toBeUndefined();
});

test('a rollback record stands on its key until its next write, and not without its rule', async () => {
  const runOf = (...off: string[]) => picturesOf('accounts', 'late-lock', { rules: { off } });
  const withRule = runOf();
  const marked = async (seconds: number, at = withRule) => (await at(seconds)).picture.rolledBack;
  expect([await marked(4.3), await marked(4.744), await marked(4.75)]).toEqual([
    undefined,
    ['t1_r0', 't1_r1'],
    undefined,
  ]);
  expect(await marked(4.6, runOf('R-TXN-ROLLBACK-RECORD'))).toBeUndefined();
});
