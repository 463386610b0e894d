import { expect, test } from 'vitest';
import { ms, testViolation } from '../../model/fork-testing.ts';
import { VIOLATION_GRACE_US } from '../../model/fork.ts';
import type { ScenarioCommand } from '../../scenario/document/document.ts';
import { commandAt, tinyScenario } from '../causes/testing.ts';
import { minimiseFailingCommands } from './needed-commands.ts';
import { runTimeSlicedTask } from './testing.ts';

const VIOLATION = testViolation(100, 'linearizability.read', 'a');
const put = (time: number, key: string) => commandAt(ms(time), `put key=${key} value=x`);
const PUTS = [put(10, 'a'), put(20, 'b'), put(30, 'c'), put(40, 'd')];

/** Searches with a stand-in for the simulation, in which a run fails if it has the commands at the indexes `causes`. */
function search(
  commands: readonly ScenarioCommand[],
  causes: number[],
  { witnessed = [] as number[], events = 1 } = {},
) {
  const runs: (readonly ScenarioCommand[])[] = [];
  const { result, progress } = runTimeSlicedTask(
    minimiseFailingCommands(
      { ...tinyScenario(), commands },
      VIOLATION,
      witnessed,
      function* (scenario, share) {
        yield share;
        runs.push(scenario.commands);
        return { fails: causes.every((i) => scenario.commands.some((each) => each === commands[i])), events };
      },
    ),
  );
  return { ...result, runs, progress };
}

test.each([[[]], [[2]], [[0, 3]], [[0, 1, 2, 3]]])(
  'a failure that needs the commands %j is proved to need those',
  (causes) => {
    expect(search(PUTS, causes)).toMatchObject({ kept: causes, isProved: true });
  },
);

test('a search that reaches its bound claims no proof, and keeps what it has not ruled out', () => {
  expect(search(PUTS, [2], { events: 1e9 })).toMatchObject({ kept: [0, 1, 2, 3], isProved: false });
});

test('a command whose result is on a card is kept, though the run fails without it', () => {
  expect(search(PUTS, [2], { witnessed: [0] }).kept).toEqual([0, 2]);
});

test('a command after the violation is never named, and is delayed until a trial is over', () => {
  const { kept, runs } = search([...PUTS, put(200, 'late')], [1]);
  expect(kept).toEqual([1]);
  expect(new Set(runs.map((commands) => commands.at(-1)?.at))).toEqual(
    new Set([VIOLATION.at + VIOLATION_GRACE_US + 1]),
  );
});

test('the restart after an earlier crash keeps its time', () => {
  const restart = commandAt(ms(200), 'restart process=store-1');
  const { runs } = search([commandAt(ms(5), 'kill process=store-1'), ...PUTS, restart], [0]);
  expect(new Set(runs.map((commands) => commands.at(-1)))).toEqual(new Set([restart]));
});

test('progress rises with every trial, and stays below 1', () => {
  const { progress } = search(PUTS, [0, 3]);
  expect([0, ...progress, 1]).toEqual([...new Set([0, ...progress, 1])].sort((a, b) => a - b));
});
