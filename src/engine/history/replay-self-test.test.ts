// @module-tag long

import { expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import { NO_CHECK_RESULTS } from '../analysis/check-results.ts';
import { Keyframes } from './keyframes.ts';
import { ReplayCheck } from './replay-check.ts';
import { ReplaySelfTest } from './replay-self-test.ts';
import type { Run, RunChecker } from '../run/run.ts';
import { startRun } from '../run/start.ts';
import { FULL_CLUSTER_SCENARIO } from '../testing.ts';

const KEYFRAMES = 6;
const SILENT: RunChecker = {
  observe: () => [],
  sample: () => {},
  checkResults: () => NO_CHECK_RESULTS,
};

function started(): Run {
  const run = startRun(FULL_CLUSTER_SCENARIO, true);
  if (!run.ok) throw new Error(run.error);
  return run.value;
}

/**
 * Plays a run up to its sixth keyframe, with a self-test at every second one. `noted` maps each record's fingerprint to the value that the
 * replay check gets.
 */
function rehearsed(noted: (word: number) => number): {
  readonly run: Run;
  readonly replayCheck: ReplayCheck;
} {
  const run = started();
  const keyframes = new Keyframes(run);
  const replayCheck = new ReplayCheck();
  run.observe({ onRecord: (record) => replayCheck.note(record, noted(run.world.fingerprint.short)) });
  const selfTest = new ReplaySelfTest(2);
  while (keyframes.count <= KEYFRAMES) {
    must(
      run.advance(run.scenario.untilUs, keyframes.itemsLeft(run)) || null,
      'items enough for all keyframes',
    );
    if (keyframes.maybeKeep(run)) selfTest.onKept(run, keyframes, replayCheck, SILENT);
  }
  return { run, replayCheck };
}

test('a selfTest changes nothing of the run, and records nothing', () => {
  const { run, replayCheck } = rehearsed((word) => word);
  const twin = started();
  twin.advance(run.world.now, run.world.handled);
  expect(twin.world.handled).toBe(run.world.handled);
  expect(twin.world.fingerprint.hex()).toBe(run.world.fingerprint.hex());
  expect(replayCheck.length).toBe(run.world.traceLength);
});

test('a replay that differs from what was recorded is named where it happens', () => {
  expect(() => rehearsed((word) => word + 1)).toThrow(/replay differs from the recorded run at record \d+/);
});
