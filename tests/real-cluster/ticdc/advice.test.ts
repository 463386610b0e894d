// @module-tag long

import { expect, test } from 'vitest';
import { must } from '../../../src/base/assert.ts';
import { triesComparison } from '../../../src/headless/tries.ts';
import { orThrow } from '../../../src/model/arguments.ts';
import { TEST_ALL } from '../../matrix.ts';
import { RECORDED_FIGURES } from '../recorded.ts';
import { TICDC_EXPERIMENTS } from './experiments.ts';
import { playTicdc } from './play.ts';

/** Checks the winner of What would help? against remedies timed on a real cluster. This is the tolerance, in seconds. */

const MARGIN_S = 5;

/** Each incident, with the expected winning remedy and the real experiment that timed that remedy. */
const INCIDENTS = [
  ['worker-from-store', /^drainCapture process=<worker>$/, 'worker-from-store+drain'],
  // The real owner was stopped only in a healthy cluster. That time applies here too, since one capture remains and the cut no longer
  // matters.
  ['owner-from-worker', /^terminate process=(?!<worker>)capture-.$/, 'owner-term'],
  ['worker-from-mysql', /^terminate process=<worker>$/, 'worker-from-mysql+term-worker'],
  ['store-frozen', /^kill process=store-3/, 'store-frozen+kill-store'],
  // On SIGTERM a store has its leaders evicted, and then closes its connections.
  ['disk-hangs', /^(terminate|evictLeader store=3; \S+ kill) process=store-3$/, 'disk-hangs+evict-kill'],
] as const;

/** Returns the mean time, in seconds, until the real cluster's lag was normal again; Infinity if it never was in some pass. */
function realSecondsOf(experiment: string): number {
  const { real } = must(
    RECORDED_FIGURES.find(({ id }) => id === `${experiment}.usualAfter`),
    experiment,
  );
  return (
    real.reduce<number>((sum, value) => sum + (typeof value === 'number' ? value : Infinity), 0) / real.length
  );
}

// These cases run only with TEST_ALL, since each plays about fifteen runs of 90 s.
test.runIf(TEST_ALL).each(INCIDENTS)(
  '%s: the winner was about the best on the real cluster',
  async (incident, written, real) => {
    const experiments = TICDC_EXPERIMENTS.filter(({ id }) => id.startsWith(`ticdc-${incident}+`));
    const untouched = must(
      experiments.find(({ id }) => id.endsWith('+nothing')),
      'doing nothing',
    );
    const { scenario, remedyAt, worker } = playTicdc(untouched, 1).replay;
    const plan = { scenario, at: remedyAt, tries: [], until: null, base: null };
    const { tries, verdict } = orThrow(await triesComparison(plan)).report;
    expect(tries[0]?.name.replaceAll(worker, '<worker>'), verdict).toMatch(written);
    const bestS = Math.min(...experiments.map(({ id }) => realSecondsOf(id)));
    expect(realSecondsOf(`ticdc-${real}`)).toBeLessThanOrEqual(bestS + MARGIN_S);
  },
  600_000,
);
