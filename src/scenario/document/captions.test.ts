import { expect, test } from 'vitest';
import { US_PER_S } from '../../model/time.ts';
import { aStoreDiesStory } from '../library/a-store-dies.ts';
import { clipCaptionTimes, inOrderOfTime } from './captions.ts';

const clicked = { ...aStoreDiesStory, beats: [], commands: [{ at: US_PER_S, do: 'continueRun' } as const] };
const times = (at: readonly (number | null)[], reached: number) => ({
  at: at.map((s) => s && s * US_PER_S),
  reached: reached * US_PER_S,
});

test.each([
  ['goes on before the horizon', times([null], 64), times([null], 64)],
  ['ends at the horizon', times([null], 65), times([null], Infinity)],
  ['goes further after each stop', times([120, 65, null], 183), times([120, 65, null], 183)],
  ['ignores what a seek has seen beyond it', times([10, 75], Infinity), times([10, null], Infinity)],
])('the search for captions %s', (_, found, counted) => {
  expect(clipCaptionTimes(clicked, found)).toEqual(counted);
});

test('captions are listed in the order in which they come', () => {
  const beats = ([{ at: 5 }, { kind: 'process.crashed', nth: 1 }, { at: 2 }] as const).map((on, i) => ({
    id: `${i}`,
    caption: '',
    on,
  }));
  expect(inOrderOfTime(beats, []).map(({ id }) => id)).toEqual(['2', '0', '1']);
});
