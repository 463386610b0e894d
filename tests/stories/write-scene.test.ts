import { expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { engineOf } from '../../src/engine/testing.ts';
import { libraryDoc } from '../../src/scenario/library/index.ts';
import { writesAt } from '../../src/ui/course/writes.ts';
import { slowWrites } from '../../src/ui/narration/slow-writes.ts';
import { kindsFor } from '../../src/ui/subjects/kinds.ts';
import { recordsOf } from '../../src/ui/subjects/subject.ts';

const STORY = must(libraryDoc('one-write'), 'a story');

test.each([
  [500_100, '- - -', 0, false],
  [501_600, 'disk - -', 1, false],
  [1_300_000, 'disk disk memory', 2, true],
  [2_300_000, 'memory disk disk', 2, true],
  [3_300_000, 'disk memory memory', 1, false],
  [3_450_000, 'disk lost lost', 1, false],
  [5_000_000, 'disk disk disk', 2, true],
])('at %i µs the scene has the newest write as “%s”', async (at, states, counted, isAnswered) => {
  const engine = engineOf(STORY);
  engine.advance(at);
  const kinds = kindsFor({ is: 'log', region: 1, line: null });
  const records = await recordsOf((filter) => Promise.resolve(engine.trace(filter)), at, kinds, null);
  const put = must(writesAt(records, STORY.commands, [1, 2, 3], at).puts.at(-1), 'a write');
  expect(put.copies.map((copy) => copy?.state ?? '-').join(' ')).toBe(states);
  expect(put.copies.filter((copy) => typeof copy?.savedUs === 'number')).toHaveLength(counted);
  expect([put.isCommitted, put.answeredUs !== null]).toEqual([isAnswered, isAnswered]);
  // The slow motion lasts until a healthy write is answered.
  const slow = slowWrites(STORY.commands).find(({ from }) => from === put.at);
  if (at < 3_000_000) expect(slow?.to).toBeGreaterThan(put.at + (put.answeredUs ?? 0));
});
