import { expect, test } from 'vitest';
import type { ScenarioCommand } from '../../scenario/document/document.ts';
import { aStoreDiesStory } from '../../scenario/library/a-store-dies.ts';
import { commandEffectLanes, shrunkCommandRows } from './command-rows.ts';

const kill = (at: number): ScenarioCommand => ({ at, do: 'kill', process: 'store-1' });
const withCommands = (commands: readonly ScenarioCommand[]) => ({
  scenario: { ...aStoreDiesStory, commands },
});

test('a long list folds struck steps, and shows the kept ones as shrinking left them', () => {
  const find = withCommands(Array.from({ length: 30 }, (_, i) => kill(i)));
  const rows = shrunkCommandRows(find, { ...withCommands([kill(100), kill(200)]), kept: [2, 29] });
  expect(rows).toHaveLength(10);
  expect(rows.flatMap((row) => (row.is === 'kept' ? [row.command.at] : []))).toEqual([100, 200]);
  expect(rows.reduce((sum, row) => sum + (row.is === 'folded' ? row.count : 1), 0)).toBe(30);
});

test('a command that shrinking has moved is listed at its new time', () => {
  const rows = shrunkCommandRows(withCommands([kill(5), kill(9)]), { ...withCommands([kill(2)]), kept: [1] });
  expect(rows).toMatchObject([
    { is: 'kept', command: { at: 2 } },
    { is: 'struck', command: { at: 5 } },
  ]);
});

test('a lane lasts until the command that ends it, which gets no lane of its own', () => {
  const restart: ScenarioCommand = { at: 5, do: 'restart', process: 'store-1' };
  const lanes = commandEffectLanes([kill(1), restart, kill(7), { at: 8, do: 'reroll', salt: 1 }]);
  expect(lanes.map(({ command, until }) => [command.at, until])).toEqual([
    [1, 5],
    [7, 'end'],
    [8, null],
  ]);
});
