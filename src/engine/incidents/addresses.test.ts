// @module-tag long

import { describe, expect, test } from 'vitest';
import { replayIncident, WRITE_ONLY_WORKLOAD } from './testing.ts';

const FOUR = { stores: ['az-1', 'az-2', 'az-3', 'az-1'].map((zone) => ({ az: zone })) };
const REUSE = ['1s deleteStore store=1', '3s addStore az=az-1 addressOf=1'];

describe('a new store at an old address', () => {
  test('tidb#21584: a client with an old route is told StoreNotMatch once, and finds the Region', () => {
    const { all, first, report } = replayIncident({
      seconds: 5,
      cluster: FOUR,
      script: ['0.8s put key=k value=1', ...REUSE, '4s put key=k value=2'],
    });
    expect(all('region.store-not-match')).toMatchObject([
      { store: 5, meantFor: 'store-1', from: 'client-1' },
    ]);
    expect(first('client.retried', 4).error).toEqual(['failure.error', 'StoreNotMatch']);
    expect(first('client.acked', 4).s).toBeLessThan(4.1);
    expect(report.ok).toBe(true);
  });

  test('a client notices at once when the new store is down too', () => {
    const { first } = replayIncident({
      seconds: 5,
      cluster: FOUR,
      script: ['0.8s put key=k value=1', ...REUSE, '3.5s kill process=store-5', '4s put key=k value=2'],
    });
    expect(first('client.retried', 4).error).toEqual(['failure.connection-lost']);
    expect(first('client.acked', 4).s).toBeLessThan(4.5);
  });

  test('tiflow#12162: the changefeed follows a Region to the third store at one address', () => {
    const { all, report } = replayIncident({
      seconds: 9,
      cluster: {
        ...FOUR,
        captures: [{ az: 'az-2' }],
        recovery: { az: 'az-3' },
        changefeeds: [{ id: 'cf-1' }],
      },
      workload: [{ ...WRITE_ONLY_WORKLOAD, endAtUs: '7.5s' }],
      script: [
        ...REUSE,
        '3.2s deleteStore store=5',
        '4.5s addStore az=az-1 addressOf=5',
        '5s deleteStore store=4',
        '7s transferLeader region=1 store=6',
      ],
    });
    const stores = all('cdc.subscribed').map(({ store }) => store);
    expect([stores[0], stores.at(-1)]).toEqual([1, 6]);
    expect(all('run.drained')).toHaveLength(1);
    expect(report.ok).toBe(true);
  });

  describe('a capture may keep asking for the former store while PD names it as the leader', () => {
    const refusals = (script: readonly string[]) => {
      const { all, engine } = replayIncident({
        seconds: 9,
        cluster: { captures: [{ az: 'az-2' }], recovery: { az: 'az-3' }, changefeeds: [{ id: 'cf-1' }] },
        script: [
          '1s loseDisk store=1',
          ...script,
          '3.5s removeFailedStores stores=1',
          '4s addStore az=az-1 addressOf=1',
        ],
      });
      expect(engine.violations).toEqual([]);
      return all('region.store-not-match').map(({ s }) => s);
    };

    test.each([
      ['since the Region has no majority', ['1s kill process=store-2']],
      [
        'since the new leader cannot reach PD',
        [2, 3].map((n) => `1s fault id=n${n} fault=cut-link from=store-${n} to=pd-1`),
      ],
    ])('%s', (_, script) => {
      const times = refusals(script);
      expect(Math.max(...times) - Math.min(...times)).toBeGreaterThan(2);
    });
  });

  test.each([
    ['addStore az=az-2 addressOf=2', '"no.free-address","store-2"'],
    ['addStore az=az-1 addressOf=1', '"no.free-address","store-5"'],
    ['addStore az=az-2 addressOf=1', 'no.address-in-zone'],
    ['addStore az=az-1 addressOf=9', '"no.store",9'],
    ['restart process=store-1', 'no.disk'],
  ])('%s is refused afterwards', (action, reason) => {
    expect(() => replayIncident({ seconds: 4, cluster: FOUR, script: [...REUSE, `3.5s ${action}`] })).toThrow(
      reason,
    );
  });
});
