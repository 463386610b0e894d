// @module-tag long

import { expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { Rng } from '../../src/base/rng.ts';
import { cli } from '../../src/cli/testing.ts';
import type { Report } from '../../src/model/report.ts';
import type { TriesComparison } from '../../src/model/tries.ts';
import { formatRoundedMs } from '../../src/model/words/amounts.ts';
import { drawsOf } from '../matrix.ts';

/** Checks the write-up's figures against the report of `raftide run`, and against remedies that start at the fault itself. */

const FAULTS = [
  'kill process=store-1',
  'kill process=capture-b',
  'killAz az=az-3',
  'pause process=store-2',
  'fault id=f fault=cut-link from=capture-b to=store-3',
];
const QUIET = ['a-store-dies', '--set', 'commands=[]', '--set', 'workload.thinkUs=200ms'];

async function printed(...args: string[]): Promise<string> {
  const { out, err } = await cli(args, { real: true });
  expect(err).toBe('');
  return out;
}

test.each(Array.from({ length: drawsOf(2) }, (_, i) => i + 1))(
  'the times and figures of write-up %i are those of its run',
  async (seed) => {
    const rng = Rng.fromSeed(seed);
    const [faultMs, waitMs] = [rng.between(2_000, 3_000), rng.between(200, 6_000)];
    const fault = must(FAULTS[seed % FAULTS.length], 'a fault');
    const run = [...QUIET, '--seed', `${seed}`, '--do', `at=${faultMs}ms ${fault}`, '--until', '14s'];
    const triesFrom = (ms: number) => ['tries', ...run, '--at', `${ms}ms`, '--try', 'evictLeader store=3'];
    const text = await printed(...triesFrom(faultMs + waitMs), '--write-up', 'markdown');
    const { outcome } = JSON.parse(await printed('run', ...run, '--json')) as Report;
    const { tries } = JSON.parse(await printed(...triesFrom(faultMs), '--json')) as TriesComparison;
    const untouched = must(
      tries.find(({ commands }) => commands.length === 0),
      'doing nothing',
    );
    const { withoutServiceMs, gaps, writes } = outcome.service;
    const row = (...cells: (number | string)[]) =>
      `| ${cells.map((cell) => (typeof cell === 'number' ? formatRoundedMs(cell) : cell)).join(' | ')} |`;
    const expected = [
      untouched.recoveredAfterMs === null
        ? row(14_000 - faultMs, 'The simulation ends before the cluster recovers.')
        : row(untouched.recoveredAfterMs, 'The cluster has recovered.'),
      row('Write latency', must(writes.slowestMs, 'a write')),
      row('Checkpoint lag of cf-1', must(untouched.worstLagMs, 'a lag')),
      `Each mitigation is applied ${formatRoundedMs(waitMs)} after the fault.`,
      gaps.length === 0
        ? 'All keys remain available'
        : `unavailable for ${formatRoundedMs(withoutServiceMs)}`,
      ...(gaps.length === 0
        ? []
        : [
            row(
              Math.max(...gaps.map(({ untilMs }) => untilMs ?? NaN)) - faultMs,
              'All keys are available again.',
            ),
          ]),
    ];
    for (const part of expected) expect(text).toContain(part);
    expect(text).toMatch(/^\| [\d.]+ m?s \| .* waiting (for|while) /m);
  },
);

test('a write-up tells of missing replicas, and of a recovery that is too young to count', async () => {
  const fault = ['--do', 'at=2s killAz az=az-2', '--at', '2.2s', '--try', 'resignOwner'];
  const text = await printed('tries', ...QUIET, ...fault, '--until', '7s', '--write-up', 'html');
  // Lag and writes are usual from 5.2 s on, and a recovery must last for 3 s.
  expect(text).toContain(
    'the cluster looks healthy after 5.0 s, but the simulation ends too soon to confirm a recovery.',
  );
  expect(text).toContain('After 5.0 s, Regions are still under-replicated.');
  expect(text).toContain('Plotted metric: Checkpoint lag.');
  expect(text).not.toContain('before the cluster recovers');
});

test('the write-up of a run without writes does not vouch for them', async () => {
  const fault = [
    '--do',
    'at=1s kill process=store-1',
    '--at',
    '1.2s',
    '--until',
    '6s',
    '--try',
    'resignOwner',
  ];
  const idle = ['a-store-dies', '--set', 'commands=[]', '--set', 'workload=[]'];
  const text = await printed('tries', ...idle, ...fault, '--write-up', 'markdown');
  expect(text).toContain('No client writes in this run');
  expect(text).not.toContain('no writes fail');
});

test('a name stays text in both formats', async () => {
  const name = '<img src=x> | [a](b) ```';
  const args = [
    ...['tries', ...QUIET, '--at', '1s', '--until', '2s', '--do', `at=0.5s kill process=store-1`],
    ...['--try', `put key=k value="${name}"`, '--write-up'],
  ];
  expect(await printed(...args, 'html')).toContain('&lt;img src=x>');
  expect(await printed(...args, 'markdown')).toContain('\\<img src=x\\> \\| \\[a\\](b) \\`\\`\\`');
});
