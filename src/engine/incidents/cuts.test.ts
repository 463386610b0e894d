// @module-tag long

import { expect, test } from 'vitest';
import { partOf } from '../../../tests/matrix.ts';
import { replayIncident, THREE_PDS, WRITE_ONLY_WORKLOAD } from './testing.ts';

/** Zone 1 has PD's leader, the Region's leader and the owner. The client is in zone 2. All is on production timers. */
function played(seconds: number, ...script: string[]) {
  const cluster = {
    ...THREE_PDS,
    clientAz: 'az-2',
    captures: [{ az: 'az-1' }, { az: 'az-2' }],
    changefeeds: [{ id: 'cf-1', sink: 'blackhole://' }],
  };
  return replayIncident({ seconds, realClocks: true, cluster, workload: [WRITE_ONLY_WORKLOAD], script });
}

const cut = (fromMs: number, toMs: number, what = 'partition-az az=az-1') => [
  `${fromMs}ms fault id=x fault=${what}`,
  `${toMs}ms heal id=x`,
];

/** Short cuts, whose start times cover a renewal of each lease and a heartbeat of each Raft group. */
const SHORT_CUTS = [200, 1_000, 2_000].flatMap((ms) =>
  Array.from({ length: 12 }, (_, i) => [ms, 5_000 + 290 * i] as const),
);

test.each(partOf(SHORT_CUTS, 5))(
  'a cut of %i ms at %i ms only delays writes, by no more than its length',
  (ms, fromMs) => {
    const { all, leaders } = played(25, ...cut(fromMs, fromMs + ms));
    const faultKinds = [
      'net.dropped',
      'net.connection-lost',
      'pd.stepped-down',
      'capture.session-lost',
    ] as const;
    expect([...leaders(2), ...faultKinds.flatMap((kind) => all(kind, 2))]).toEqual([]);
    expect(all('net.resumed').reduce((sum, { messages }) => sum + messages, 0)).toBe(
      all('net.waiting').length,
    );
    const slowestMs = Math.max(...all('client.acked', 2).map(({ latencyUs }) => latencyUs / 1_000));
    expect(slowestMs).toSatisfy((slowest: number) => slowest > ms - 300 && slowest < ms + 10);
  },
);

test.each([4_500, 7_300, 30_000])('writes resume within 2 s after a cut of %i ms', (ms) => {
  const { first } = played(10 + ms / 1_000, ...cut(5_000, 5_000 + ms, 'cut-link from=client-1 to=store-1'));
  expect(first('net.connection-lost').s).toBeCloseTo(8, 0);
  expect(first('client.acked', 5.1).s - 5 - ms / 1_000).toSatisfy((s: number) => s > 0 && s < 2);
});

/** Checks the result for etcd in docs/validation.md#against-real-systems. */
test.each([
  [300, 'both', null],
  [1_100, 'both', null],
  [2_000, 'both', null],
  [14_000, 'both', [2.5, 6]],
  [14_000, 'one', [5.5, 10]],
] as const)('etcd’s leader is cut off for %i ms (ways=%s), and replaced after %j s', (ms, ways, range) => {
  const script = ['pd-2', 'pd-3'].flatMap((id) => [
    `5s fault id=${id} fault=cut-link from=${id} to=pd-1 ways=${ways}`,
    `${5_000 + ms}ms heal id=${id}`,
  ]);
  const isReplacedAfter = (s: number) =>
    replayIncident({ seconds: 5 + s, realClocks: true, cluster: THREE_PDS, script }).engine.frame().etcd
      ?.process !== 'pd-1';
  expect((range ?? [2.5, 20]).map(isReplacedAfter)).toEqual([false, range !== null]);
});

test('a zone that has power again resets its old connections, before their data times out', () => {
  const { all } = played(16, '2s killAz az=az-1', '4s restartAz az=az-1');
  const [learned] = all('net.connection-lost').filter(
    ({ from, to }) => from === 'client-1' && to === 'store-1',
  );
  expect(learned?.s).toBeCloseTo(4, 2);
  expect(all('net.connection-lost', 0, 4)).toEqual([]);
});

/** Checks the result for gRPC in docs/validation.md#against-real-systems. */
test.each([
  ['fault id=x fault=cut-link from=client-1 to=store-1', 3],
  ['fault id=x fault=cut-link from=client-1 to=store-1 ways=one', 3],
  ['fault id=x fault=cut-link from=store-1 to=client-1 ways=one', 3],
  ['killAz az=az-1', 3],
  ['pause process=store-1', 13],
])('after %s, a client loses its connection in %i s', (fault, seconds) => {
  const { all } = played(6 + seconds, `5s ${fault}`);
  const lost = all('net.connection-lost').find(({ from, to }) => from === 'client-1' && to === 'store-1');
  expect((lost?.s ?? NaN) - 5 - seconds).toSatisfy((later: number) => later >= 0 && later < 0.4);
});

test('a write that a cut-off leader has taken waits for the client’s 30 s', () => {
  const script = [2, 3].map((n) => `5s fault id=f${n} fault=cut-link from=store-1 to=store-${n}`);
  const { all, leaders } = played(40, ...script);
  expect(leaders(5, 25)).toHaveLength(1);
  const slowest = Math.max(...all('client.acked').map(({ latencyUs }) => latencyUs / 1e6));
  expect(slowest).toSatisfy((s: number) => s >= 30 && s < 32);
});

test('a leader that hears its client but cannot answer costs no timeout of a call', () => {
  const script = ['store-2', 'store-3', 'client-1'].map(
    (to) => `5s fault id=${to} fault=cut-link from=store-1 to=${to} ways=one`,
  );
  const { first, leaders } = played(30, ...script);
  expect(first('client.acked', 5.1).s - (leaders(5)[0]?.s ?? NaN)).toBeLessThan(1);
});

test('a capture gives a handshake 3 s, and a store 5 s', () => {
  const { all } = played(30, '5s fault id=x fault=partition-az az=az-2');
  const handshakeOf = (from: string, to: string) => {
    const next = (kind: 'net.waiting' | 'net.connection-lost', after: number) =>
      all(kind, after).find((each) => each.from === from && each.to === to)?.s ?? NaN;
    const began = next('net.waiting', next('net.connection-lost', 5));
    return next('net.connection-lost', began) - began;
  };
  expect(handshakeOf('capture-b', 'pd-1')).toBeCloseTo(3);
  expect(handshakeOf('store-1', 'store-2')).toBeCloseTo(5);
});

test('a frame tells a link that reconnects from one that is cut', () => {
  const script = cut(5_000, 21_000, 'cut-link from=client-1 to=store-1');
  const at = (seconds: number) =>
    played(seconds, ...script.slice(0, seconds < 21 ? 1 : 2)).engine.frame().backlogs;
  expect([20.99, 21.001, 22.1].map(at)).toMatchObject([
    [{ isReconnecting: false }],
    [{ isReconnecting: true }],
    [],
  ]);
});
