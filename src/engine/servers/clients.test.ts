// @module-tag long

import { describe, expect, test } from 'vitest';
import { replayIncident } from '../incidents/testing.ts';

const MIXED = { kind: 'mixed', id: 'mixed', threads: 4, keys: 8, thinkUs: '20ms', readPercent: 0 };
const COUNTER = { kind: 'counter', id: 'counter', threads: 4, keys: 3 };
const LOCKS = { kind: 'locks', id: 'locks', threads: 2, locks: 2 };

describe('with two clients', () => {
  test.each([
    ['mixed, locks', [MIXED, LOCKS]],
    ['locks, counter', [LOCKS, COUNTER]],
    ['locks, mixed, counter', [LOCKS, MIXED, COUNTER]],
    ['counter, mixed, locks, mixed', [COUNTER, MIXED, LOCKS, { ...MIXED, id: 'more' }]],
  ])('no lock is also written by a plain put: %s', (_, workload) => {
    const { all, engine } = replayIncident({ seconds: 0.5, cluster: { clients: 2 }, workload, script: [] });
    const keysOf = (op: string) =>
      new Set(all('client.invoked').flatMap((each) => (each.op === op ? [each.key] : [])));
    const [locks, plain] = [keysOf('cas'), keysOf('put')];
    expect(locks.size).toBe(2);
    expect(plain.size).toBeGreaterThan(4);
    expect([...locks].filter((key) => plain.has(key))).toEqual([]);
    expect(engine.violations).toEqual([]);
  });

  test('a changefeed that waits for the first puts of the second client is created', () => {
    const { all } = replayIncident({
      seconds: 2,
      cluster: {
        clients: 2,
        captures: [{ az: 'az-1' }],
        recovery: { az: 'az-3' },
        changefeeds: [{ id: 'cf-1', after: 'first-puts' }],
      },
      workload: [MIXED, COUNTER],
      script: [],
    });
    expect(all('changefeed.state-changed')).toMatchObject([{ state: 'normal' }]);
  });
});
