// @module-tag long

import { describe, expect, test } from 'vitest';
import { physicalMs } from '../../model/ts.ts';
import { clusterWithFarZone, simulateReadClients } from './testing.ts';

type Played = ReturnType<typeof simulateReadClients>;

const SLOW = { far: { thinkUs: '500ms' } };

/** How old each safe ts of a store was when the store adopted it, in ms. The leader's come fresh from PD. */
function agesAt(store: number, { all }: Played, from = 0): number[] {
  const [granted] = all('tso.granted', 1);
  const originMs = granted === undefined ? NaN : physicalMs(granted.last) - granted.s * 1_000;
  return all('safe-ts.advanced', from)
    .filter((each) => each.store === store)
    .map(({ s, ts }) => s * 1_000 + originMs - physicalMs(ts));
}

function expectSound({ report }: Played): void {
  expect(report.checks.filter(({ violations }) => violations > 0)).toEqual([]);
  expect(report.checks.find(({ id }) => id === 'safe-ts-sound')?.evaluations).toBeGreaterThan(100);
}

describe('the safe ts', () => {
  test('reaches followers and learners one round after the leader', () => {
    const stores = [{ az: 'az-1' }, { az: 'az-2' }, { az: 'az-3' }, { az: 'az-3', learners: true }];
    const run = simulateReadClients(SLOW, { cluster: { ...clusterWithFarZone(30_000), stores } });
    expect(agesAt(1, run).length).toBeGreaterThanOrEqual(4);
    expect(Math.max(...agesAt(1, run))).toBeLessThan(100);
    for (const store of [3, 4]) {
      expect(agesAt(store, run).length).toBeGreaterThanOrEqual(3);
      for (const age of agesAt(store, run)) expect(age).toSatisfy((ms: number) => ms > 450 && ms < 750);
    }
    expectSound(run);
  });

  test('advances while its Region hibernates', () => {
    const run = simulateReadClients(
      { far: { endAtUs: '500ms' } },
      { seconds: 6, bank: { endAtUs: '500ms' }, set: ['raft.hibernate=true'] },
    );
    expect(run.engine.frame().peers.map(({ note }) => note)).toEqual(Array(3).fill('hibernated'));
    expect(agesAt(3, run, 4.2).length).toBeGreaterThanOrEqual(3);
    expect(Math.max(...agesAt(3, run, 4.2))).toBeLessThan(750);
  });

  test('stays sound through a split, a transfer, a merge, a restart and a snapshot', () => {
    const script = [
      '1200ms splitRegion region=1 key=t1_r5',
      '2200ms transferLeader region=1 store=2',
      '3200ms mergeRegion region=2 target=1',
      '4200ms kill process=store-2',
      '4400ms restart process=store-2',
      '6500ms fault id=cut fault=partition-az az=az-3',
      '9s heal id=cut',
    ];
    const set = ['raft.logGcCountLimit=20', 'raft.logGcTickUs=200ms'];
    const run = simulateReadClients(SLOW, {
      seconds: 12,
      script,
      set,
      cluster: {},
      bank: { threads: 2, asyncCommit: true },
    });
    expect([...new Set(run.all('safe-ts.reset').map(({ after }) => after))]).toEqual(['merge', 'snapshot']);
    for (const store of [1, 2, 3]) expect(agesAt(store, run, 11)).not.toEqual([]);
    expectSound(run);
  });
});
