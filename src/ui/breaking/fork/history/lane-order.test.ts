import { expect, test } from 'vitest';
import { testMessage } from '../../../../model/fork-testing.ts';
import { makeTestBar, makeTestRaceHistory } from '../../testing.ts';
import { orderedLanes } from './lane-order.ts';
import type { LabelledRaceHistory } from './labels.ts';

const ordered = (ids: string, more: Partial<LabelledRaceHistory> = {}) =>
  orderedLanes(makeTestRaceHistory({ lanes: ids.split(' ').map((id) => ({ id, name: id })), ...more }))
    .map(({ id }) => id)
    .join(' ');

test('lanes go from clients to targets, and by name among equals', () => {
  expect(ordered('mysql store-2 capture-a store-1 client-1 pd-1')).toBe(
    'client-1 pd-1 store-1 store-2 capture-a mysql',
  );
});

test('lanes that an arrow or an overlap joins become neighbours, with as few moves as that takes', () => {
  const flights = [{ ...testMessage('any', 'store-2>store-4', 0, 1), types: [], label: '' }];
  const overlaps = [{ bars: [0, 1] as const, from: 0, to: null, label: '' }];
  const bars = [makeTestBar('store-2', 0, null), makeTestBar('store-4', 0, null)];
  for (const more of [{ flights }, { bars, overlaps }])
    expect(ordered('store-1 store-2 store-3 store-4', more)).toMatch(/^store-1 .*store-2 store-4/);
});
