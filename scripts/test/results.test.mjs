import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { EMPTY, Results } from './results.mjs';

const FILE = 'src/a.test.ts';
const PASSED = { ...EMPTY, passed: 2 };

/** @param {import('./results.mjs').Outcome} outcome */
function resultsAfter(outcome) {
  const folder = mkdtempSync(path.join(tmpdir(), 'raftide-results-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  // The tier starts a file, and the runner's reporter finishes it from another process.
  new Results(folder).start(FILE, 'key');
  new Results(folder).finish(FILE, outcome);
  return new Results(folder);
}

test('a pass holds for its own file and key', () => {
  const results = resultsAfter(PASSED);
  expect(results.hasPassed(FILE, 'key')).toBe(true);
  expect(results.hasPassed(FILE, 'other key')).toBe(false);
  expect(results.hasPassed('src/b.test.ts', 'key')).toBe(false);
});

test('a file with a failed or a skipped test has not passed', () => {
  expect(resultsAfter({ ...PASSED, failures: ['wrong'] }).hasPassed(FILE, 'key')).toBe(false);
  expect(resultsAfter({ ...PASSED, skipped: 1 }).hasPassed(FILE, 'key')).toBe(false);
});

test('a file that was started again and interrupted has no outcome', () => {
  const results = resultsAfter(PASSED);
  results.start(FILE, 'key');
  expect([results.hasPassed(FILE, 'key'), results.outcomeOf(FILE)]).toEqual([false, undefined]);
});

test('an invalidated pass still counts in the summary', () => {
  const results = resultsAfter(PASSED);
  results.invalidate(FILE);
  expect([results.hasPassed(FILE, 'key'), results.outcomeOf(FILE)]).toEqual([false, PASSED]);
});
