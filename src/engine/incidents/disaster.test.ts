// @module-tag long

import { expect, test } from 'vitest';
import { replayIncident, WRITE_ONLY_WORKLOAD } from './testing.ts';

test('a disaster takes the upstream stores and PD in the downstream cluster’s zone too, but no capture there', () => {
  const { engine, all } = replayIncident({
    seconds: 2,
    cluster: {
      azs: [{ id: 'az-1', name: 'az-1' }],
      stores: [{ az: 'az-1' }],
      replicas: 1,
      captures: [{ az: 'az-1' }],
      changefeeds: [{ id: 'cf' }],
      recovery: { az: 'az-1' },
    },
    workload: [WRITE_ONLY_WORKLOAD],
    script: ['1s disaster'],
  });
  const running = engine
    .frame()
    .processes.filter(({ cluster, health }) => cluster === 'upstream' && health === 'up');
  expect(new Set(running.map(({ kind }) => kind))).toEqual(new Set(['client', 'etcd', 'capture']));
  expect([all('client.acked', 0, 1).length > 0, all('client.acked', 1.01)]).toEqual([true, []]);
});
