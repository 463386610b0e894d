import { expect, test } from 'vitest';
import { US_PER_MS as MS } from '../../model/time.ts';
import type { ScenarioCommand } from '../../scenario/document/document.ts';
import { commandAt, NO_CHANGEFEED, scriptRunnerFor, tinyScenario } from '../causes/testing.ts';
import { RunMeter } from '../figures/meter.ts';
import { WriteAndLagJournal } from '../journal/journal.ts';
import { WithAndWithoutRuns } from './run-pair.ts';

const AT = 500 * MS;

/** Builds a pair of runs with and without the first of the commands, which comes at `AT`. A put at 200 ms is the only write before them. */
function pairOf(...commands: ScenarioCommand[]) {
  const earlier = [commandAt(100 * MS, 'get key=a'), commandAt(200 * MS, 'put key=a value=v')];
  const { run } = scriptRunnerFor(
    { ...tinyScenario(NO_CHANGEFEED), commands: [...earlier, ...commands] },
    0,
  )();
  const journal = new WriteAndLagJournal(50 * MS, new RunMeter(run));
  run.observe(journal.meter);
  run.observe(journal);
  run.advance(AT - 1, Infinity);
  const applied: string[] = [];
  const pair = new WithAndWithoutRuns(run, journal, [earlier.length], AT, ({ at, event }, side) => {
    if (event.kind === 'command.applied') applied.push(`${side} ${at / MS}`);
  });
  return { pair, applied, usualMs: journal.window(run, 0, AT - 1).figures.writeP50Ms ?? NaN };
}

test('one run lacks the commands, and both have all others', () => {
  const { pair, applied } = pairOf(
    commandAt(AT, 'kill process=store-3'),
    commandAt(600 * MS, 'put key=a value=v'),
  );
  expect(pair.advance(700 * MS, Infinity)).toBe(true);
  expect(applied).toEqual(['with 500', 'with 600', 'without 600']);
});

test('a moment is reached only once both runs are there', () => {
  const { pair } = pairOf(commandAt(AT, 'pause process=client-1'), commandAt(600 * MS, 'put key=a value=v'));
  while (!pair.advance(700 * MS, 1)) expect(pair.reached).toBe(AT - 1);
  expect([pair.reached, pair.with.run.world.now, pair.without.run.world.now]).toEqual([
    700 * MS,
    700 * MS,
    700 * MS,
  ]);
});

test('a slowed test write is told beside the usual latency, and does not count as a difference in the latency of all', () => {
  const { pair, usualMs } = pairOf(
    commandAt(AT, 'transferLeader region=1 store=3'),
    commandAt(AT + 2 * MS, 'put key=a value=test-of-region-1'),
    commandAt(600 * MS, 'put key=z value=v'),
  );
  pair.advance(700 * MS, Infinity);
  const { testWrites, differences, ...figures } = pair.upTo(700 * MS, []);
  expect(testWrites).toMatchObject([{ key: 'a', usualUs: usualMs * MS }]);
  expect(figures.with.meanWriteMs).toBeGreaterThan(1.2 * (figures.without.meanWriteMs ?? NaN));
  expect(differences).toEqual([]);
});
