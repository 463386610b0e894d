// @module-tag long

import { expect, test } from 'vitest';
import { US_PER_S } from '../../model/time.ts';
import { replayIncident, WRITE_ONLY_WORKLOAD, type Incident } from './testing.ts';

/** Tests of what TiKV 8.5.5 and client-go were seen to do, on production timers. */

/** The second at which Region 1 has a new leader, after its first one was lost at 5 s. No client wakes a follower. */
function electedAfter(loss: string, set: string[] = [], setup: Partial<Incident> = {}): number {
  const script = ['4.9s put key=a value=1', `5s ${loss}`];
  return (
    replayIncident({ seconds: 50, realClocks: true, set, script, ...setup }).leaders(5)[0]?.s ?? Infinity
  );
}

test.each(['pause process=store-1', 'killAz az=az-1'])(
  'after %s, followers that send nothing wait for the keepalive, unless hibernation is off',
  (loss) => {
    const afterKill = electedAfter('kill process=store-1');
    // Of the keepalive's 13 s, a follower counts seven towards its election timeout.
    expect(electedAfter(loss) - afterKill).toSatisfy((later: number) => later > 4.9 && later < 8.1);
    expect(electedAfter(loss, ['raft.hibernate=false'])).toBeCloseTo(afterKill, 1);
  },
);

test.each(['fault id=f fault=partition-az az=az-1', 'killAz az=az-1'])(
  'after %s, busy stores elect as soon as after a kill',
  (loss) => {
    const cluster = { splitKeys: ['i', 'q'], pd: { az: 'az-2' }, clientAz: 'az-2' };
    const after = (what: string) =>
      electedAfter(what, [], { seconds: 30, cluster, workload: [WRITE_ONLY_WORKLOAD] });
    expect(Math.abs(after(loss) - after('kill process=store-1'))).toBeLessThan(1.1);
  },
);

/** Store 1 leads all 24 Regions. */
const PILED = {
  splitKeys: Array.from({ length: 23 }, (_, i) => `k${10 + i}`),
  regions: Array.from({ length: 24 }, () => ({ voters: [1, 2, 3], leader: 1 })),
};

test.each([
  ['pdScheduler name=balance-leader state=on', 10],
  ['evictLeader store=1', 24],
])('after %s, PD moves %i leaders within 0.3 s, and one round at a time on fast timers', (action, count) => {
  const incident = { seconds: 14, cluster: PILED, script: [`12.5s ${action}`] };
  const real = replayIncident({ ...incident, realClocks: true });
  expect([real.leaders(12.5, 12.8).length, real.leaders(12.8).length]).toEqual([count, 0]);
  expect(replayIncident(incident).leaders(12.5, 12.8).length).toBeLessThanOrEqual(count / 2);
});

test('on a connection that lives, the second stale check ends the wait for a silent leader', () => {
  const at = electedAfter('pause process=store-1', [
    'net.keepaliveTimeoutUs=100s',
    'store.peerStaleCheckUs=15s',
  ]);
  expect(at).toBeGreaterThan(30);
  expect(at).toBeLessThan(43);
});

test('a busy Region is not called hibernated while its followers wait', () => {
  const script = ['5s pause process=store-1'];
  const { peers, timers } = replayIncident({
    seconds: 13,
    realClocks: true,
    workload: [WRITE_ONLY_WORKLOAD],
    script,
  }).engine.frame();
  expect(peers.map(({ note }) => note)).toEqual(['', '', '']);
  expect(timers.filter(({ what }) => what === 'election')).toEqual([]);
});

test('a client retries for 40 s', () => {
  const script = [...[1, 2, 3].map((n) => `2s kill process=store-${n}`), '3s get key=a'];
  const { first } = replayIncident({ seconds: 50, realClocks: true, script });
  expect(first('client.failed').s - 3).toSatisfy((s: number) => s > 38 && s <= 41);
});

test('a write that waited 30 s for a hung disk still has its retries, and is answered after the election', () => {
  const hang = '2s fault id=f fault=stall-disk process=store-1 io=all';
  const script = [hang, '3s put key=a value=1', '33s kill process=store-1'];
  const { first } = replayIncident({ seconds: 60, realClocks: true, script });
  expect(first('client.acked').s).toBeGreaterThan(3 + 40);
});

test('a Region’s only replica leads as soon as its store is back', () => {
  const cluster = { stores: [{ az: 'az-1' }], replicas: 1 };
  const script = ['2s kill process=store-1', '3s restart process=store-1'];
  expect(replayIncident({ seconds: 4, realClocks: true, cluster, script }).leaders(3, 3.1)).toHaveLength(1);
});

test.each([
  ['batch-tso', 'ts.flushed', [1, 2, 3]],
  ['hlc', 'ts.led', [2]],
] as const)('after a merge with %s, %s comes from the stores %j', (generation, kind, stores) => {
  const { all } = replayIncident({
    seconds: 8,
    realClocks: true,
    cluster: { splitKeys: ['m'] },
    workload: [{ ...WRITE_ONLY_WORKLOAD, endAtUs: 2 * US_PER_S }],
    set: [`causalTs.generation=${generation}`],
    script: ['3s mergeRegion region=1 target=2'],
  });
  expect(new Set(all(kind, 3).map(({ store }) => store))).toEqual(new Set(stores));
});
