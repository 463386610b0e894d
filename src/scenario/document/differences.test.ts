import { expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import { libraryDoc } from '../library/index.ts';
import { documentDifferences, WHOLE_DOCUMENT } from './differences.ts';
import type { ScenarioCommand, ScenarioDoc } from './document.ts';

const kill = (at: number, process = 'store-1'): ScenarioCommand => ({ at, do: 'kill', process });
const caption = (id: string, words = 'Look.') => ({ id, caption: words, on: { at: 0 } });
const BEFORE: ScenarioDoc = {
  ...must(libraryDoc('first-light'), 'a story'),
  commands: [kill(1), kill(2)],
  beats: [caption('a'), caption('ab')],
};
const found = (change: Partial<ScenarioDoc>, except?: readonly string[]) =>
  documentDifferences(BEFORE, { ...BEFORE, ...change }, except).map(({ how, path }) => `${how} ${path}`);

test.each<[Partial<ScenarioDoc>, readonly string[]]>([
  [{}, []],
  [{ seed: 99, shows: '', waitsUs: 1 }, ['removed shows', 'changed seed', 'added waitsUs']],
  [{ beats: [caption('ab', 'See.')] }, ['removed beats.a', 'changed beats.ab.caption']],
  [{ cluster: { ...BEFORE.cluster, stores: [] } }, ['changed cluster.stores']],
  [{ commands: [kill(1), kill(2), kill(3)] }, []],
  [{ commands: [kill(2, 'store-2')] }, ['removed commands.0', 'changed commands.1']],
])('%j differs in %j', (change, expected) => expect(found(change).toSorted()).toEqual(expected.toSorted()));

test('a named path hides what lies below it, and not a name that only starts alike', () => {
  expect(found({ beats: [] }, ['beats.a'])).toEqual(['removed beats.ab']);
  expect(found({ beats: [], commands: [] }, ['beats', 'commands.1'])).toEqual(['removed commands.0']);
  expect(found({ beats: [] }, [WHOLE_DOCUMENT])).toEqual([]);
});

test('the commands that the page adds to a click go with it unreported', () => {
  const commands: ScenarioCommand[] = [
    { at: 5, do: 'continueRun' },
    { at: 5, do: 'splitRegion', region: 4 },
    { at: 2_005, do: 'put', key: 'm-test999', value: 'test-of-region-4' },
  ];
  expect(documentDifferences({ ...BEFORE, commands }, BEFORE)).toEqual([
    { path: 'commands.1', how: 'removed' },
  ]);
});
