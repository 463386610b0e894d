import { expect, test } from 'vitest';
import { DEFAULT_CLUSTER } from './defaults.ts';
import { crossZoneSavingShare } from './zone-saving.ts';

const places = (...zones: readonly string[]) => zones.map((zone) => ({ az: zone }));
const learners = (...zones: readonly string[]) => zones.map((zone) => ({ az: zone, learners: true }));
const three = places('az-1', 'az-2', 'az-3');

test.each([
  ['one replica per zone', { stores: three }, 0],
  ['more stores than replicas change nothing', { stores: [...three, ...three, ...three] }, 0],
  ['learners in two zones: 10 copies become 6', { stores: [...three, ...learners('az-1', 'az-2')] }, 0.4],
  ['a learner per zone', { stores: [...three, ...learners('az-1', 'az-2', 'az-3')] }, 0.5],
  ['all in one zone', { stores: places('az-1', 'az-1', 'az-1') }, 0],
  [
    'two, two and one: 16 copies become 10',
    { stores: places('az-1', 'az-1', 'az-2', 'az-2', 'az-3'), replicas: 5 },
    0.375,
  ],
])('%s', (_, cluster, saved) => {
  expect(crossZoneSavingShare({ ...DEFAULT_CLUSTER, ...cluster })).toBeCloseTo(saved);
});
