// @module-tag long

import { expect, test } from 'vitest';
import { createEngine } from '../../engine/index.ts';
import { compareCheckpointScopes, predictViewStaleness } from './checkpoint.ts';

test('the smaller the scope, the fewer views grow old, restart and repeat work; the smallest keeps a log', () => {
  const rows = compareCheckpointScopes({ createEngine });
  expect(rows.map(({ ageMs }) => Object.values(ageMs).filter((ms) => ms > 3_000).length)).toEqual([
    4, 3, 2, 1,
  ]);
  expect(rows.map(({ viewsRestarted }) => viewsRestarted)).toEqual([5, 4, 3, 1]);
  expect(rows.map(({ logKeptBytes }) => logKeptBytes > 0)).toEqual([false, false, false, true]);
  for (const [i, row] of rows.slice(1).entries())
    expect(row.rowsRepeated).toBeLessThan(rows[i]?.rowsRepeated ?? 0);
}, 60_000);

test('the terms of one interval predict the ages at others @full', () => {
  const rows = predictViewStaleness({ createEngine }, 30);
  expect(rows).toHaveLength(12);
  for (const { offPercent } of rows) expect(Math.abs(offPercent)).toBeLessThan(5);
}, 60_000);
