// @module-tag long

import { expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import { DEFAULT_MIXED } from '../../scenario/workloads/mixed.ts';
import { createEngine } from '../index.ts';
import { engineAt, FULL_CLUSTER_SCENARIO, storyOf } from '../testing.ts';

const S = 1_000_000;

function limited(history: boolean) {
  const built = createEngine(FULL_CLUSTER_SCENARIO, { history, memoryBytes: 700_000 });
  return must(built.ok ? built.value : null, 'an engine');
}

test('a run stops at its budget and says so, at the same moment in any portions and after a seek', () => {
  const whole = limited(false);
  whole.advance(60 * S);
  expect(whole.state).toBe('full');
  expect(whole.report().warnings).toEqual([expect.stringMatching(/^stopped at .* its budget/)]);

  const seeking = limited(true);
  while (!seeking.ended) seeking.advance(60 * S, 77);
  seeking.seek(whole.at / 2);
  expect(seeking.state).toBe('running');
  seeking.advance(60 * S);
  expect([seeking.state, seeking.at, seeking.fingerprint]).toEqual(['full', whole.at, whole.fingerprint]);
});

test('values of a megabyte cost the simulated network a megabyte, and the run next to nothing', () => {
  const load = {
    ...DEFAULT_MIXED,
    kind: 'mixed',
    id: 'w',
    threads: 4,
    readPercent: 0,
    deletePercent: 0,
    valueBytes: 1_000_000,
    endAtUs: S,
  } as const;
  const engine = engineAt({ ...FULL_CLUSTER_SCENARIO, workload: [load] }, 6 * S);
  const { workload, traffic, downstream } = engine.report();
  expect(traffic.byKind['raft.batch']).toBeGreaterThan(workload.acked * 2_000_000);
  expect(downstream?.equal).toBe(true);
  expect(engine.memoryBytes).toBeLessThan(workload.acked * 100_000);
});

test('a sink writes such a value out', () => {
  const story = storyOf('storage-sink');
  const workload = story.workload.map((spec) => ({ ...spec, noteBytes: 20_000, threads: 1, endAtUs: S / 2 }));
  const texts = engineAt({ ...story, workload }, 6 * S)
    .written()
    .map(({ text }) => text)
    .join('');
  expect(texts.includes('opened'.padEnd(20_000, '.'))).toBe(true);
});
