import fc from 'fast-check';
import { expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import { orThrow } from '../../model/arguments.ts';
import { NO_CHANGES, withChanges } from '../document/variant.ts';
import { libraryDoc } from '../library/index.ts';
import { fieldsOf, proposedValues, searchFields } from './fields.ts';
import { planVary } from './plan.ts';
import { formatVary, parseVary, readLists } from './request.ts';

const story = (id: string) => must(libraryDoc(id), 'a story');

test('flags survive a link, whatever their quotes', () => {
  fc.assert(
    fc.property(
      fc.record({
        over: fc.array(fc.string()),
        against: fc.string(),
        until: fc.integer({ min: 1, max: 1e9 }),
      }),
      (request) => {
        expect(orThrow(parseVary(formatVary(request)))).toEqual(request);
      },
    ),
  );
});

test('a comma inside JSON belongs to its value', () => {
  expect(orThrow(readLists(['cluster.splitKeys=["a","b]"], ["c"]']))[0]?.values).toEqual([
    '["a","b]"]',
    '["c"]',
  ]);
});

test('a click that is varied is still left out of the baseline, which is run once', () => {
  const clicked = orThrow(
    withChanges(story('a-store-dies'), { ...NO_CHANGES, do: ['at=1s kill process=capture-b'] }),
  );
  const { points, runs } = orThrow(planVary(clicked, [0], { over: ['commands.0.at=1s,5s'] }));
  expect(points.map(({ clicks }) => clicks)).toEqual([[0], [], [1], []]);
  expect(runs).toHaveLength(3);
});

test.each([
  ['capture lease', 'config.ticdc.sessionTtlUs'],
  ['raft-election-timeout', 'config.raft.electionTicks'],
  ['Syncpoint interval', 'cluster.changefeeds.0.syncpointIntervalUs'],
])('“%s” finds %s', (words, path) => {
  expect(
    searchFields(fieldsOf(story('dr-undo')), words, () => '')
      .slice(0, 3)
      .map((each) => each.path),
  ).toContain(path);
});

test.each(['dr-undo', 'ckpt-global-vs-partial'])(
  'every field of %s has a meaning, and proposed values that can be run @full',
  (id) => {
    const problems = fieldsOf(story(id)).flatMap((field) => {
      const plan = planVary(story(id), [], {
        over: [`${field.path}=${proposedValues(story(id), field).join()}`],
      });
      return [...(plan.ok ? [] : [plan.error]), ...(field.meaning === '' ? [field.path] : [])];
    });
    expect(problems).toEqual([]);
  },
);
