// @module-tag long

import { describe, expect, test } from 'vitest';
import { clusterWithFarZone, simulateReadClients } from './testing.ts';

const CLOSEST = { replicaRead: 'closest-replicas' };

describe('a follower read', () => {
  test('takes as long as a leader read, for a fraction of the bytes', () => {
    const { reader, report } = simulateReadClients(
      { leader: {}, closest: CLOSEST },
      { bank: { noteBytes: 16_000 } },
    );
    const [leader, closest] = [reader('leader'), reader('closest')];
    expect(closest.served).toMatchObject({ follower: closest.answered, lease: 0 });
    expect(Math.abs((closest.latency?.p50Ms ?? 0) - (leader.latency?.p50Ms ?? Infinity))).toBeLessThan(5);
    expect(closest.crossAzBytes).toBeLessThan(leader.crossAzBytes / 20);
    // Each read takes a round trip for a timestamp, and one for a read index.
    expect(closest.crossAzBytes).toBeGreaterThan(200 * closest.answered);
    expect(report.outcome.result).toBe('ok');
  });

  test('waits while its follower does not apply, and is then right', () => {
    const script = ['1s fault id=s fault=stall-lane process=store-3 lane=apply', '1800ms heal id=s'];
    const { all, report } = simulateReadClients(
      { far: { ...CLOSEST, keys: 0 } },
      { script, bank: { thinkUs: '10ms' } },
    );
    expect(all('read.served', 1.2, 1.8)).toEqual([]);
    expect(all('read.served', 1.8).length).toBeGreaterThan(30);
    expect(report.outcome.result).toBe('ok');
  });

  test('wakes a hibernating Region', () => {
    const play = (seconds: number) =>
      simulateReadClients(
        { far: { ...CLOSEST, startAtUs: '4s' } },
        { seconds, bank: { endAtUs: '500ms' }, set: ['raft.hibernate=true'] },
      );
    const before = play(3.9).engine.frame();
    expect(before.peers.map(({ note }) => note)).toEqual(Array(3).fill('hibernated'));
    const { reader, report } = play(5);
    expect(reader('far').served.follower).toBeGreaterThan(3);
    expect(reader('far').latency?.maxMs).toBeLessThan(150);
    expect(report.ok).toBe(true);
  });
});

describe('the choice of a replica', () => {
  const storesOf = (run: ReturnType<typeof simulateReadClients>, id: string, from = 0, to = Infinity) => [
    ...new Set(
      run
        .all('read.served', from, to)
        .flatMap(({ reader, store }) => (reader === `reader-${id}` ? store : []))
        .sort((a, b) => a - b),
    ),
  ];

  test('follows tidb_replica_read, and labels', () => {
    const stores = [
      { az: 'az-1' },
      { az: 'az-2', labels: { host: 'h2' } },
      { az: 'az-3' },
      { az: 'az-3', learners: true },
    ];
    const ways = [
      'leader',
      'follower',
      'leader-and-follower',
      'prefer-leader',
      'closest-replicas',
      'learner',
    ];
    const run = simulateReadClients(
      {
        ...Object.fromEntries(ways.map((way) => [way, { replicaRead: way, keys: 3 }])),
        host: { ...CLOSEST, labels: { host: 'h2' } },
      },
      { cluster: { ...clusterWithFarZone(30_000), stores } },
    );
    expect([...ways, 'host'].map((id) => storesOf(run, id))).toEqual([
      [1],
      [2, 3, 4],
      [1, 2, 3, 4],
      [1],
      [3, 4],
      [4],
      [2],
    ]);
  });

  test('leaves a dead store out until it answers a probe', () => {
    const script = ['1s kill process=store-3', '2500ms restart process=store-3'];
    const run = simulateReadClients({ far: CLOSEST }, { seconds: 5, script });
    expect(storesOf(run, 'far', 1.1, 2.5)).toEqual([1]);
    expect(run.all('client.retried', 1.5, 2.5)).toEqual([]);
    expect(storesOf(run, 'far', 4)).toEqual([3]);
  });

  test('changes with setReads, also over a restart', () => {
    const script = [
      '1s setReads reader=far replicaRead=closest-replicas',
      '2s kill process=reader-far',
      '2s restart process=reader-far',
    ];
    const run = simulateReadClients({ far: {} }, { script });
    expect([storesOf(run, 'far', 0, 1), storesOf(run, 'far', 1.1, 2), storesOf(run, 'far', 2)]).toEqual([
      [1],
      [3],
      [3],
    ]);
  });
});
