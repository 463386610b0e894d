import { expect, test } from 'vitest';
import { LastComputationCache } from './last-computation-cache.ts';

/** Asks one question for each letter, and returns the letters whose computation had to begin. `|` changes the subject. */
function begun(callers: number, letters: string): string {
  const cache = new LastComputationCache<string>(callers);
  let result = '';
  for (const part of letters.split('|')) {
    const subject = {};
    for (const letter of part) {
      const work = cache.get(subject, [letter], () => {
        result += letter;
        return letter;
      });
      expect(work).toBe(letter);
    }
  }
  return result;
}

test.each([
  [1, 'aabba', 'aba'],
  [2, 'ababab', 'ab'],
  [2, 'abacab', 'abcb'],
  [2, 'ab|ab', 'abab'],
])('with %i callers, the questions %s begin %s', (callers, letters, expected) => {
  expect(begun(callers, letters)).toBe(expected);
});
