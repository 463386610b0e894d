import { expect, test } from 'vitest';
import { PLAYHEAD_SHARE, windowOf } from './chart-window.ts';
import { INITIAL } from './store.ts';

const S = 1_000_000;
const ZOOMED = { ...INITIAL, zoom: { from: 4 * S, to: 5 * S } };

test('a zoomed chart shows its range up to where the playhead usually stands, wherever in it the playhead is', () => {
  for (const now of [4 * S, 4.5 * S, 5 * S])
    expect(windowOf(ZOOMED, now)).toEqual({ from: 4 * S, to: 4 * S + S / PLAYHEAD_SHARE });
});

test('outside its range it follows the playhead, at the same scale', () => {
  expect([3 * S, 7 * S].map((now) => windowOf(ZOOMED, now).from)).toEqual([2 * S, 6 * S]);
});

test('a zoom wins over the whole run', () => {
  expect(windowOf({ ...INITIAL, showsWholeRun: true }, 50 * S).from).toBe(0);
  expect(windowOf({ ...ZOOMED, showsWholeRun: true }, 5 * S).from).toBe(4 * S);
});
