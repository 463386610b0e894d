import { expect, test } from 'vitest';
import { parseScenario } from './parse.ts';

const zones = [
  { id: 'east', name: 'East' },
  { id: 'west', name: 'West' },
];

test('what a document does not place stands in its own zones', () => {
  expect(parseScenario({ v: 1, id: 'mine', cluster: { azs: zones } })).toMatchObject({
    value: {
      cluster: {
        stores: [{ az: 'east' }, { az: 'west' }, { az: 'east' }],
        pd: { az: 'east' },
        clientAz: 'east',
      },
    },
  });
});

test('what it places in a zone that it lacks is refused', () => {
  expect(parseScenario({ v: 1, id: 'mine', cluster: { azs: zones, pd: { az: 'az-1' } } })).toMatchObject({
    error: expect.stringContaining('cluster.pd.az: expected one of east, west') as string,
  });
});
