import { expect, test } from 'vitest';
import { aStoreDiesStory } from '../library/a-store-dies.ts';
import { authorshipAfter, authorshipAgainst, formerIndexes } from './authorship.ts';
import type { ScenarioCommand } from './document.ts';

const kill = (at: number, process = 'store-1'): ScenarioCommand => ({ at, do: 'kill', process });
const CONTINUE: ScenarioCommand = { at: 9, do: 'continueRun' };
const BEFORE = {
  document: { ...aStoreDiesStory, commands: [kill(1), kill(2), kill(3)] },
  clicks: [1, 2],
  captioned: [1],
};

test('an unchanged command keeps its author at any index, and a new one gets the given author', () => {
  expect(authorshipAfter(BEFORE, [kill(2), kill(3)], 'click')).toEqual({ clicks: [0, 1], captioned: [0] });
  expect(authorshipAfter(BEFORE, [kill(0), kill(1)], 'click')).toEqual({ clicks: [0], captioned: [] });
  expect(authorshipAfter(BEFORE, [kill(1), kill(4)], 'captioned')).toEqual({ clicks: [1], captioned: [1] });
});

test('a command that the builder rewrites keeps its author, and one that it adds is the script’s', () => {
  const commands = [kill(1), kill(2, 'store-2'), kill(3, 'store-2'), kill(4), CONTINUE];
  expect(authorshipAfter(BEFORE, commands, 'script')).toEqual({ clicks: [1, 2], captioned: [1] });
});

test('equal commands are matched one to one', () => {
  expect(formerIndexes([kill(1), kill(2), kill(2)], [kill(2), kill(2), kill(2)])).toEqual([1, 2, -1]);
});

test('a scenario tells the commands that were added to it, and those that its captions know', () => {
  const original = { ...aStoreDiesStory, commands: [kill(1), kill(2)], script: [kill(1)] };
  expect(authorshipAgainst(original, BEFORE.document.commands)).toEqual({ clicks: [1, 2], captioned: [1] });
});

test('a command that repeats one of the script is the user’s', () => {
  const original = { ...aStoreDiesStory, commands: [kill(1)] };
  expect(authorshipAgainst(original, [kill(1), kill(1)])).toEqual({ clicks: [1], captioned: [] });
});
