import { expect, it } from 'vitest';
import { aStoreDiesStory } from '../../scenario/library/a-store-dies.ts';
import { NO_CLICKS } from '../../scenario/document/authorship.ts';
import type { ScenarioCommand } from '../../scenario/document/document.ts';
import { historyOf, UNDO_MAX, withEdit } from './history.ts';
import type { Commands, Edit, History } from './history.ts';

const EMPTY = { ...aStoreDiesStory, commands: [] };
const kill = (at: number): ScenarioCommand => ({ at, do: 'kill', process: 'store-1' });
const from = (commands: Commands) => historyOf({ document: { ...EMPTY, commands }, ...NO_CLICKS });
const change = (history: History, commands: Commands, more: Partial<Edit> = {}) =>
  withEdit(history, { document: { ...EMPTY, commands }, names: [], ...more }, 0);

it('holds so many and no more', () => {
  let history = from([]);
  for (let i = 1; i <= 200; i++) history = change(history, [kill(i)]);
  expect(history.past.length).toBe(UNDO_MAX);
  expect([history.isCut, change(from([]), [kill(1)]).isCut]).toEqual([true, false]);
});

it('makes one step of a gesture, and none of an edit that changes nothing', () => {
  const gesture = {};
  const twice = change(change(from([]), [kill(1)], { gesture }), [kill(1), kill(2)], { gesture });
  expect(twice.past.map(({ document }) => document.commands)).toEqual([[]]);
  expect(change(twice, [kill(1), kill(2)])).toBe(twice);
});

it('makes a step of each click in a document that is opened, with the commands that the click brought', () => {
  const split: Commands = [
    { at: 5, do: 'continueRun' },
    { at: 5, do: 'splitRegion', region: 4 },
    { at: 2_005, do: 'put', key: 'm-test999', value: 'test-of-region-4' },
  ];
  const { past } = historyOf({
    document: { ...EMPTY, commands: [kill(1), ...split, kill(3_000)] },
    clicks: [0, 1, 2, 3, 4],
    captioned: [0],
  });
  expect(past.map(({ clicks }) => clicks)).toEqual([[0], [0, 1, 2, 3]]);
  expect(past.map(({ document }) => document.commands)).toEqual([[kill(1)], [kill(1), ...split]]);
});
