// @module-tag long

import { expect, test } from 'vitest';
import { CDC_CLUSTER } from '../../scenario/library/cdc-cluster.ts';
import { playScript } from '../testing.ts';
import { replayIncident } from './testing.ts';

/** The lost keys match those of TiKV 8.5.5: docs/protocols/known-bugs.md#a-slow-merge-loses-changes. Here store 2 leads the merge's target. */
test.each([
  { name: 'a stall of 14 s', writes: 14, stalled: [1, 3], endKey: 'm', lost: 11 },
  { name: 'a stall of 4 s', writes: 4, stalled: [1, 3], endKey: 'm', lost: 0 },
  { name: 'a changefeed over both Regions', writes: 14, stalled: [1, 3], endKey: '', lost: 0 },
  { name: 'a stall of the leader alone', writes: 14, stalled: [1], endKey: 'm', lost: 0 },
])('a slow merge with $name loses the same keys as TiKV @full', ({ writes, stalled, endKey, lost }) => {
  const keys = Array.from({ length: writes }, (_, i) => `c${i}`);
  const { all, first } = replayIncident({
    seconds: 40,
    realClocks: true,
    cluster: { ...CDC_CLUSTER, splitKeys: ['m'], changefeeds: [{ id: 'cf-1', endKey, spans: 1 }] },
    script: [
      ...stalled.map((n) => `11s fault id=f${n} fault=stall-lane process=store-${n} lane=apply region=1`),
      '11.5s mergeRegion region=1 target=2',
      ...keys.map((key, i) => `${12 + i}.5s put key=${key} value=v`),
      ...stalled.map((n) => `${12 + writes}.4s heal id=f${n}`),
    ],
  });
  expect(first('region.merge-committed').s).toBeLessThan(12.5);
  expect(all('client.acked', 0, 12 + writes)).toHaveLength(writes);
  expect(new Set(all('changefeed.persisted').map(({ state }) => state))).toEqual(new Set(['normal']));
  const arrived = new Set(all('sink.wrote').map(({ key }) => key));
  expect(keys.filter((key) => !arrived.has(key))).toEqual(keys.slice(0, lost));
});

test('R-RTS-HONOUR-DISCARD holds for a PrepareMerge that is committed before its leader has persisted it', () => {
  const engine = playScript('merge-resolved-ts', 6, [
    '2s fault id=disk fault=stall-disk process=store-1',
    '2s fault id=apply fault=stall-lane process=store-3 lane=apply region=1',
    '2.3s mergeRegion region=1 target=2',
    '4s put key=c value=new',
  ]);
  expect(engine.violations).toEqual([]);
  expect(engine.report().outcome.service).toMatchObject({ answered: 1 });
});
