import { expect, test } from 'vitest';
import type { ScenarioCommand } from '../../scenario/document/document.ts';
import { namesOf } from '../strings/index.ts';
import { commandLabel, describeCommand, playButtonLabel } from './command-labels.ts';

const heal: ScenarioCommand = { at: 3, do: 'heal', id: 'f' };

function stall(at: number, id: string, process: string): ScenarioCommand {
  return { at, do: 'fault', id, fault: 'stall-disk', with: { process } };
}

test('a heal is named by the latest earlier fault with its id', () => {
  const all = [
    stall(0, 'f', 'store-1'),
    stall(1, 'f', 'store-2'),
    stall(2, 'g', 'store-3'),
    heal,
    stall(4, 'f', 'store-4'),
  ];
  expect(commandLabel(heal, all, namesOf(null))).toMatch(/^healed \(was: .*store.2/);
});

test('a heal without a fault keeps its own words', () => {
  expect(commandLabel(heal, [heal], namesOf(null))).toBe(describeCommand(heal, namesOf(null)));
});

test('a lesson’s button does not name the write that tests a split', () => {
  const commands: ScenarioCommand[] = [
    { at: 0, do: 'splitRegion', region: 4 },
    { at: 2_000, do: 'put', key: 'm-test999', value: 'test-of-region-4' },
  ];
  expect(playButtonLabel(commands, 0, 5_000, namesOf(null))).toBe(
    playButtonLabel([], 0, 5_000, namesOf(null)),
  );
});
