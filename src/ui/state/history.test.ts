import { expect, it } from 'vitest';
import { aStoreDiesStory } from '../../scenario/library/a-store-dies.ts';
import { NO_CLICKS } from '../../scenario/document/authorship.ts';
import type { ScenarioCommand } from '../../scenario/document/document.ts';
import { BRANCHES_MAX, divergenceTimeOf, historyOf, UNDO_MAX, withEdit } from './history.ts';
import type { Commands, Edit, History } from './history.ts';

const EMPTY = { ...aStoreDiesStory, commands: [] };
const kill = (at: number): ScenarioCommand => ({ at, do: 'kill', process: 'store-1' });
const from = (commands: Commands) => historyOf({ document: { ...EMPTY, commands }, ...NO_CLICKS });
const change = (history: History, newest: number, commands: Commands, more: Partial<Edit> = {}) =>
  withEdit(history, { document: { ...EMPTY, commands }, names: [], ...more }, 0, newest);

it('keeps a former future only where some of it was computed, on the same cluster', () => {
  expect(change(from([]), 50, [kill(50)]).present.branches).toEqual([]);
  expect(change(from([]), 50, [kill(20)]).present.branches).toEqual([
    { commands: [], ...NO_CLICKS, newest: 50 },
  ]);
  expect(change(from([kill(90)]), 50, []).present.branches).toEqual([]);
  const document = { ...EMPTY, cluster: { ...EMPTY.cluster, replicas: 1 } };
  expect(change(from([kill(20)]), 50, [], { document }).present.branches).toEqual([]);
});

it('never holds the present run as a branch', () => {
  const back = change(change(from([]), 50, [kill(20)]), 40, []);
  expect(back.present.branches).toEqual([{ commands: [kill(20)], clicks: [0], captioned: [], newest: 40 }]);
});

it('holds so many and no more', () => {
  let history = from([]);
  for (let i = 1; i <= 200; i++) history = change(history, 1_000, [kill(i)]);
  expect([history.present.branches.length, history.past.length]).toEqual([BRANCHES_MAX, UNDO_MAX]);
  expect([history.isCut, change(from([]), 0, [kill(1)]).isCut]).toEqual([true, false]);
  expect(history.present.branches.at(-1)?.commands).toEqual([kill(199)]);
});

it('makes one step of a gesture, and none of an edit that changes nothing', () => {
  const gesture = {};
  const twice = change(change(from([]), 0, [kill(1)], { gesture }), 0, [kill(1), kill(2)], { gesture });
  expect(twice.past.map(({ document }) => document.commands)).toEqual([[]]);
  expect(change(twice, 0, [kill(1), kill(2)])).toBe(twice);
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

it('a branch forks at the first difference', () => {
  const branch = { commands: [kill(5), kill(30)], ...NO_CLICKS, newest: 50 };
  expect(divergenceTimeOf(branch, [kill(5), kill(40)])).toBe(30);
  expect(divergenceTimeOf(branch, [kill(5), kill(30), kill(40)])).toBe(40);
});
