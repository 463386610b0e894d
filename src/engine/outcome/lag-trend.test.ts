// @module-tag long

import { expect, test } from 'vitest';
import { composeTs } from '../../model/ts.ts';
import { isLagGrowing, trendAfterMove, type LagTrend } from './lag-trend.ts';

/** Each case lists the checkpoint's advances as pairs of a time and the lag then, in seconds. */
test.each<[string, number[][], boolean, number | undefined]>([
  [
    'a steady lag',
    [
      [1, 1],
      [2, 1],
      [3, 1],
    ],
    false,
    undefined,
  ],
  [
    'a slow sink',
    [
      [1, 1],
      [2, 1],
      [3, 1.5],
      [4, 2],
    ],
    true,
    2,
  ],
  [
    'the end of a stall',
    [
      [1, 1],
      [2, 1],
      [6, 4.5],
      [7, 3],
    ],
    false,
    2,
  ],
  [
    'a backlog that has drained',
    [
      [1, 1],
      [2, 1.5],
      [3, 2],
      [4, 1],
    ],
    false,
    undefined,
  ],
])('%s', (_, moves, isGrowing, sinceS) => {
  const trend = moves.reduce<LagTrend | undefined>(
    (last, [at = 0, lag = 0]) => trendAfterMove(last, at * 1e6, composeTs((at - lag) * 1_000, 0)),
    undefined,
  );
  expect([trend && isLagGrowing(trend, trend.at), trend?.rise?.since]).toEqual([
    isGrowing,
    sinceS && sinceS * 1e6,
  ]);
});
