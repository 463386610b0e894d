import { expect, test } from 'vitest';
import { must } from '../base/assert.ts';
import { Rng } from '../base/rng.ts';
import { rawKeyBetween } from './key-between.ts';

test.each([
  ['', '', 'i'],
  ['a', 'e', 'c'],
  ['t1', 't2', 't1i'],
  ['t1', 't1:2', 't15'],
  ['a', 'a1', 'a0i'],
  ['a', 'a0', null],
])('between %j and %j lies %j', (low, high, key) => {
  expect(rawKeyBetween(low, high)).toBe(key);
});

test('a range can be halved again and again', () => {
  const rng = Rng.fromSeed(1);
  let [low, high] = ['t01', 't01:02'];
  for (let i = 0; i < 100; i++) {
    const key = must(rawKeyBetween(low, high), `a key between ${low} and ${high}`);
    expect([low < key, key < high]).toEqual([true, true]);
    [low, high] = rng.chance(1, 2) ? [low, key] : [key, high];
  }
});
