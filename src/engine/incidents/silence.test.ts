// @module-tag long

import { describe, expect, test } from 'vitest';
import { replayIncident, THREE_PDS } from './testing.ts';

/** Tests of servers that go silent instead of closing their connections, on production timers. */

/** A call's timeout and the longest backoff after it, in seconds, for a store and for PD. */
const STORE_RETRY_S = 10 + 2;
const PD_RETRY_S = 3 + 3;

/** The second at which a server is lost. The cluster has settled by then. */
const LOST_S = 3;

const LOSSES = {
  kill: (process: string) => [`${LOST_S}s kill process=${process}`],
  pause: (process: string) => [`${LOST_S}s pause process=${process}`],
  'cut off': (process: string) =>
    [1, 2, 3].map((n) => `${LOST_S}s fault id=f${n} fault=cut-link from=${process} to=az:az-${n}`),
};

/** Plays `script` with few threads over many Regions, so that each timeout holds up a large share of the load. */
function lose(script: readonly string[], regions: number) {
  const splitKeys = Array.from({ length: regions - 1 }, (_, i) => `t1_r${(i + 1) * (150 / regions)}`);
  const run = replayIncident({
    seconds: LOST_S + 45,
    realClocks: true,
    cluster: { ...THREE_PDS, clientAz: 'az-2', splitKeys },
    workload: [{ kind: 'bank', id: 'bank', threads: 2, accounts: 150, thinkUs: '300ms', sumPercent: 0 }],
    script,
  });
  const slow = run.all('txn.committed', LOST_S).filter(({ latencyUs }) => latencyUs > 1_000_000);
  const faults = [
    ...slow,
    ...run.all('client.retried').filter(({ error }) => error[0] === 'failure.timed-out'),
  ];
  expect(run.report.outcome.safety.violated).toEqual([]);
  expect(run.all('txn.committed', LOST_S + 35).length).toBeGreaterThan(40);
  return {
    ...run,
    backAt: Math.max(run.first('txn.committed', LOST_S + 5).s, ...faults.map(({ s }) => s)),
  };
}

describe.each([6, 150])(
  'with %i Regions, service returns within a timeout and a backoff of the last election',
  (regions) => {
    test.each(Object.entries(LOSSES))('%s a store', (_, loss) => {
      const { backAt, leaders } = lose(loss('store-1'), regions);
      expect(leaders(LOST_S).length).toBeGreaterThanOrEqual(regions / 3);
      expect(backAt).toBeLessThan((leaders(LOST_S).at(-1)?.s ?? 0) + STORE_RETRY_S);
    });

    test.each(Object.entries(LOSSES))('%s PD’s leader', (_, loss) => {
      const { backAt, first } = lose(loss('pd-1'), regions);
      expect(first('pd.elected').pd).toBe('pd-1');
      expect(backAt).toBeLessThan(first('pd.elected', LOST_S).s + PD_RETRY_S);
    });
  },
);

test('a silent store is used again once it answers', () => {
  const script = [
    ...LOSSES.pause('store-1'),
    '28s resume process=store-1',
    '35s transferLeader region=1 store=1',
  ];
  const { backAt, all } = lose(script, 6);
  expect(backAt).toBeLessThan(33);
  expect(all('txn.prewrite-proposed', 36).filter(({ store }) => store === 1).length).toBeGreaterThan(5);
});

test('a changefeed gets past a frozen store', () => {
  const { report } = replayIncident({
    seconds: LOST_S + 50,
    realClocks: true,
    cluster: { captures: [{ az: 'az-2' }], changefeeds: [{ id: 'cf-1', sink: 'blackhole://' }] },
    workload: [{ kind: 'bank', id: 'bank', threads: 1, thinkUs: '1s' }],
    script: LOSSES.pause('store-1'),
  });
  expect(report.latency.checkpointLag?.maxMs).toBeGreaterThan(13_000);
  expect(report.changefeeds[0]?.checkpointLagMs).toBeLessThan(3_000);
});

test.each(['kill', 'pause'] as const)(
  'after a %s of PD’s leader, commits may come before the stores have found the next',
  (how) => {
    const { report } = replayIncident({
      seconds: LOST_S + 25,
      realClocks: true,
      cluster: {
        ...THREE_PDS,
        captures: [{ az: 'az-2' }],
        changefeeds: [{ id: 'cf-1', sink: 'blackhole://' }],
      },
      workload: [{ kind: 'bank', id: 'bank', threads: 2, thinkUs: '300ms', sumPercent: 0 }],
      script: LOSSES[how]('pd-1'),
    });
    expect(report.outcome.safety.violated).toEqual([]);
  },
);

test('on fast timers a route with an unreachable store expires after 60 to 66 s (client-go#879)', () => {
  const { all } = replayIncident({
    seconds: 75,
    cluster: {
      stores: [1, 2, 3, 3].map((n) => ({ az: `az-${n}` })),
      regions: [{ voters: [1, 2, 3], leader: 1 }],
    },
    workload: [
      { kind: 'bank', id: 'bank', threads: 1, thinkUs: '10s' },
      { kind: 'reads', id: 'near', az: 'az-3', replicaRead: 'closest-replicas', thinkUs: '200ms' },
    ],
    script: ['2s kill process=store-3', '3s deleteStore store=3'],
  });
  const stores = (from: number, to: number) => [
    ...new Set(all('read.served', from, to).map(({ store }) => store)),
  ];
  expect([stores(1, 2), stores(3, 62), stores(69, 75)]).toEqual([[3], [1], [4]]);
});
