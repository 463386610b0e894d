import { expect, test } from 'vitest';
import { must } from '../base/assert.ts';
import type { ScenarioCommand } from '../scenario/document/document.ts';
import { validate } from '../scenario/document/validate.ts';
import { libraryDoc } from '../scenario/library/index.ts';
import type { TrialResult } from './job.ts';
import { Shrinker } from './shrink.ts';

test.each([
  ['the workload that a changefeed waits for', 'rawkv-case-2-after'],
  ['the bank of a reader', 'reads-three-ways'],
])('shrinking keeps %s', (_, story) => {
  const scenario = must(libraryDoc(story), 'the story');
  const finding = { check: 'causality', says: null, words: '', at: 0, seenAt: 0 };
  const found = { scenario, finding, linkFingerprint: { steps: 0, digits: [] } };
  const offered = [...new Shrinker(found, { goal: { on: 'violation' }, control: null }).steps()].flat();
  expect(offered).not.toEqual([]);
  expect(offered.flatMap((job) => validate(job.scenario) ?? [])).toEqual([]);
});

/** Commands for ten consecutive network partitions of four cut links each. */
const PARTITIONS = Array.from({ length: 10 }, (_, n): ScenarioCommand[] => {
  const ids = [1, 2, 3, 4].map((link) => `p${n}-${link}`);
  const at = (n + 1) * 100_000;
  const ends = { from: 'store-1', to: 'store-2' };
  return [
    ...ids.map((id) => ({ at, do: 'fault', id, fault: 'cut-link', with: ends }) as const),
    ...ids.map((id) => ({ at: at + 50_000, do: 'heal', id }) as const),
  ];
}).flat();

/** Shrinks a mock run that fails as long as it has the faults `needed`, and that costs `events` per try. */
function shrunkWith(needed: readonly string[], events: number) {
  const scenario = { ...must(libraryDoc('first-light'), 'the story'), commands: PARTITIONS };
  const finding = { check: 'causality', says: null, words: '', at: 0, seenAt: 0 };
  const fingerprint = { steps: 0, digits: [] };
  const shrinker = new Shrinker(
    { scenario, finding, linkFingerprint: fingerprint },
    { goal: { on: 'violation' }, control: null },
  );
  const run: string[] = [];
  for (const jobs of shrinker.steps())
    for (const [i, job] of jobs.entries()) {
      run.push(JSON.stringify(job.scenario));
      const faults = job.scenario.commands.flatMap((each) => (each.do === 'fault' ? [each.id] : []));
      const played: TrialResult = {
        scenario: job.scenario,
        linkFingerprint: fingerprint,
        events,
        control: null,
        isJudged: true,
        refused: [],
        actions: {},
        paths: {},
        marks: [],
        finding: needed.every((id) => faults.includes(id)) ? finding : null,
      };
      if (!shrinker.hear(played, i)) break;
    }
  return { best: shrinker.best, run };
}

test('shrinking finds the two faults that matter, and runs no document twice', () => {
  const { best, run } = shrunkWith(['p2-1', 'p7-3'], 1_000);
  expect(best.scenario.commands).toMatchObject([{ id: 'p2-1' }, { id: 'p7-3' }]);
  expect(best.kept.map((i) => PARTITIONS[i])).toMatchObject([{ id: 'p2-1' }, { id: 'p7-3' }]);
  expect(new Set(run).size).toBe(run.length);
});

test('a large run is shrunk to the partitions that matter, within a bounded number of events', () => {
  const needed = ['p2', 'p7'].flatMap((id) => [1, 2, 3, 4].map((link) => `${id}-${link}`));
  const { best } = shrunkWith(needed, 150_000);
  expect(best.scenario.commands).toHaveLength(16);
  expect(best.events).toBeLessThanOrEqual(2_400_000);
});

test.each<[ScenarioCommand, ScenarioCommand]>([
  [
    { at: 1_000, do: 'fault', id: 'f', fault: 'cut-link', with: { from: 'store-1', to: 'store-2' } },
    { at: 4_000, do: 'heal', id: 'f' },
  ],
  [
    { at: 1_000, do: 'killAz', az: 'az-1' },
    { at: 4_000, do: 'restartAz', az: 'az-1' },
  ],
])('in an explanation, a $do without its healing does not stand in for a crash', (fault, healing) => {
  const crash: ScenarioCommand = { at: 5_000, do: 'kill', process: 'store-3' };
  const scenario = { ...must(libraryDoc('first-light'), 'the story'), commands: [fault, healing, crash] };
  const finding = { check: 'causality', says: null, words: '', at: 0, seenAt: 0 };
  const fingerprint = { steps: 0, digits: [] };
  const shrinker = new Shrinker(
    { scenario, finding, linkFingerprint: fingerprint },
    { goal: { on: 'violation' }, control: null },
  );
  for (const jobs of shrinker.dropCommands())
    for (const [i, job] of jobs.entries()) {
      const has = (command: ScenarioCommand) => job.scenario.commands.includes(command);
      const fails = has(fault) && (has(crash) || !has(healing));
      const answer = {
        scenario: job.scenario,
        linkFingerprint: fingerprint,
        events: 1,
        control: null,
        refused: [],
      };
      if (!shrinker.hear({ ...answer, finding: fails ? finding : null }, i)) break;
    }
  expect(shrinker.best.scenario.commands).toEqual([fault, crash]);
});
