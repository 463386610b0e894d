import { expect, test } from 'vitest';
import { runTimeSlicedTask } from './testing.ts';
import { gallopToLastPassing, withProgressRange } from './time-slicing.ts';

test('the progress of a part is scaled to its range of the whole', () => {
  function* part() {
    yield* [0, 0.5, 1];
    return 'done';
  }
  expect(runTimeSlicedTask(withProgressRange([0.25, 0.75], part()))).toEqual({
    result: 'done',
    progress: [0.25, 0.5, 0.75],
  });
});

/** Searches 0 to `length` − 1, of which those up to `last` pass. The progress lists the elements that were tried. */
const searched = (length: number, last: number) =>
  runTimeSlicedTask(
    gallopToLastPassing([...Array(length).keys()], function* (each) {
      yield each;
      return each <= last;
    }),
  );

test('the last element that passes is found wherever it is, and −1 if none passes', () => {
  for (let length = 0; length < 25; length++)
    for (let last = -1; last < length; last++) expect(searched(length, last).result).toBe(last);
});

test('the search takes few tries near the end, and a logarithmic number anywhere', () => {
  expect(searched(1000, 999).progress).toEqual([999]);
  expect(searched(1000, 996).progress.length).toBeLessThan(5);
  expect(searched(1000, 3).progress.length).toBeLessThan(20);
});
