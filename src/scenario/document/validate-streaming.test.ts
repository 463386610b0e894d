import { expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import { libraryDoc } from '../library/index.ts';
import { setScenarioFields } from './set-fields.ts';

function problem(assignment: string): string {
  const set = setScenarioFields(must(libraryDoc('ckpt-global-vs-partial'), 'story'), [assignment]);
  return set.ok ? '' : set.error;
}

test.each([
  [
    'SELECT id FROM accounts WHERE id = 1 OR id = 2',
    'syntax error at character 38: expected <end>, got "OR"',
  ],
  [
    'SELECT n FROM accounts LEFT JOIN levels ON id = n',
    'syntax error at character 24: expected <end>, got "LEFT"',
  ],
  ['SELECT max(id) FROM accounts', 'syntax error at character 8: expected COUNT | SUM, got "max"'],
  ['SELECT * FROM alike', 'there is no view alike; there are accounts, levels, rich'],
  ['SELECT n FROM rich', 'there is no column n; there are rich.id, rich.balance'],
  ['SELECT sum(note) FROM accounts', 'column note is text, expected int'],
  ['SELECT id, count(*) FROM accounts', 'column id must appear in GROUP BY'],
  ['SELECT id, id FROM accounts', 'two columns are named id'],
  ['SELECT balance FROM accounts JOIN levels ON id = n', 'both sides of the join have a column balance'],
  ['SELECT id FROM accounts JOIN levels ON money = n', 'ON must compare a column from each side'],
  ['SELECT id FROM feed', 'only a view defined as SELECT * FROM feed reads the changefeed'],
])('a view defined as %s is refused', (sql, words) => {
  expect(problem(`cluster.streaming.views.3.sql=${sql}`)).toContain(
    `cluster.streaming[0].views[3]: ${words}`,
  );
});

test.each([
  ['streaming.1.id=global', 'expected a unique ID'],
  ['streaming.changefeed=cf-9', 'expected the ID of an entry in cluster.changefeeds'],
  ['streaming.computeNodes=1', 'there is no compute node 2'],
  ['streaming.scope=table', 'connected'],
  ['changefeeds.sink=blackhole://', 'expected a changefeed into kafka://'],
  ['changefeeds.startKey=t1_r3', 'expected a changefeed without startKey'],
])('cluster.%s is refused', (assignment, words) => {
  expect(problem(`cluster.${assignment}`)).toContain(words);
});
