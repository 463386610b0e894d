// @module-tag long

import { expect, test } from 'vitest';
import { replayIncident, WRITE_ONLY_WORKLOAD } from './testing.ts';

const EVICTS = 'pd.schedulers=["evict-slow-store","rule-checker","joint-state-checker"]';
const HANG = '2s fault id=f fault=stall-disk process=store-1';

function run(script: readonly string[], set: readonly string[] = []) {
  const cluster = {
    stores: [1, 2, 3, 3].map((n) => ({ az: `az-${n}` })),
    regions: [{ voters: [1, 2, 3], leader: 1 }],
  };
  return replayIncident({ seconds: 10, cluster, workload: [WRITE_ONLY_WORKLOAD], set, script });
}

test('a stalled log alone does not stop a light load', () => {
  expect(run([HANG]).report.outcome.service.withoutServiceMs).toBe(0);
});

test('a stalled device does, and the report says what a stock PD would do (tikv#15474)', () => {
  const { all, report } = run([`${HANG} io=all`]);
  expect(all('client.acked', 2.01)).toEqual([]);
  expect(report.warnings).toContainEqual(expect.stringMatching(/^store 1 .* a stock PD would move them/));
});

test('a slow device delays each batch of applied writes once, however many wait', () => {
  const { all } = replayIncident({
    seconds: 4,
    workload: [{ ...WRITE_ONLY_WORKLOAD, threads: 26 }],
    script: ['2s fault id=f fault=slow-disk process=store-1 addUs=50ms io=all'],
  });
  const ms = all('client.acked', 2.1).map(({ latencyUs }) => latencyUs / 1_000);
  expect(Math.min(...ms)).toBeGreaterThan(50);
  expect(Math.max(...ms)).toBeLessThan(2 * 50 + 10);
});

test('an eviction replaces a move that needs the hung leader (tikv#17363)', () => {
  const alone = run([`${HANG} io=all`], [EVICTS]);
  const moving = run([`${HANG} io=all`, '2.1s deleteStore store=3'], [EVICTS]);
  expect(moving.first('pd.operator-cancelled')).toMatchObject({
    says: ['operator.replace-offline-replica', 1, 3, 4],
    reason: ['cancel.replaced', 2],
  });
  expect(moving.first('client.acked', 2.1).s).toBeCloseTo(alone.first('client.acked', 2.1).s, 0);
  expect(moving.report.warnings.join()).not.toContain('a stock PD');
});

test('a person’s request replaces a repair, and an eviction does not replace that request', () => {
  const script = [`${HANG} io=all`, '2.1s deleteStore store=3', '3s splitRegion region=1 key=m'];
  const cancelled = run(script, [EVICTS]).all('pd.operator-cancelled', 0, 8);
  expect(cancelled.map(({ s, reason }) => [s, reason[0]])).toEqual([[3, 'cancel.replaced']]);
});
