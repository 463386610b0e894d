import { describe, expect, test } from 'vitest';
import { missingFromLock } from './check-lock.mjs';
import { firstScripts } from './size.mjs';
import {
  closingLine,
  failedFiles,
  failedSpecs,
  fromPlaywright,
  fromVitest,
  playwrightDurations,
  slowestFiles,
  vitestDurations,
} from './tally.mjs';
import { readShard, rerunCommands } from './test-selection.mjs';

describe('the closing line', () => {
  test('sums what vitest reports, and a file that did not load is a failure', () => {
    const report = {
      testResults: [
        {
          status: 'passed',
          assertionResults: [{ status: 'passed' }, { status: 'passed' }, { status: 'skipped' }],
        },
        { status: 'failed', assertionResults: [{ status: 'failed' }, { status: 'passed' }] },
        { status: 'failed', assertionResults: [] },
      ],
    };
    expect(fromVitest(report)).toEqual({ passed: 3, failed: 2, skipped: 1 });
  });

  test('names the files that failed, each with its reason', () => {
    const passed = { status: 'passed' };
    const failed = { status: 'failed', title: 'adds', failureMessages: ['expected 2\n    at b'] };
    const first = {
      testResults: [
        { name: 'a', status: 'failed', message: 'no such module', assertionResults: [] },
        { name: 'b', status: 'failed', assertionResults: [passed, failed] },
        { name: 'c', status: 'passed', assertionResults: [passed] },
      ],
    };
    expect(failedFiles(first)).toEqual([
      { file: 'a', why: 'no such module' },
      { file: 'b', why: 'adds: expected 2' },
    ]);
  });

  test('sums what Playwright reports; a test that needed a retry has failed', () => {
    const report = { stats: { expected: 7, unexpected: 1, flaky: 1, skipped: 2 }, errors: [{}] };
    expect(fromPlaywright(report)).toEqual({ passed: 7, failed: 3, skipped: 2 });
  });

  test('names each failed browser test with its error, in nested suites too', () => {
    const error = { message: '\u001B[31mexpected\u001B[39m []\n\n+ "cut off"' };
    const failed = { file: 'a.spec.ts', title: 'fits', ok: false, tests: [{ results: [{ error }] }] };
    const report = { suites: [{ specs: [{ ...failed, ok: true }], suites: [{ specs: [failed] }] }] };
    expect(failedSpecs(report)).toEqual([{ file: 'a.spec.ts', why: 'fits: expected [] + "cut off"' }]);
    expect(failedSpecs(null)).toEqual([]);
  });

  test('does not count a report that is not there', () => {
    expect(fromVitest(null)).toBeNull();
    expect(fromPlaywright({})).toBeNull();
  });

  test('names skipped tests only when there are any', () => {
    expect(closingLine({ passed: 5, failed: 0, skipped: 0 })).toBe('5 passed, 0 failed');
    expect(closingLine({ passed: 5, failed: 1, skipped: 2 })).toBe('5 passed, 1 failed, 2 skipped');
  });
});

describe('the lock file', () => {
  const tool = { optionalDependencies: { '@tool/linux': '1', '@tool/mac': '1' } };

  test('is complete when every platform package is locked, nested or hoisted', () => {
    const packages = {
      '': {},
      'node_modules/tool': tool,
      'node_modules/@tool/linux': {},
      'node_modules/tool/node_modules/@tool/mac': {},
    };
    expect(missingFromLock({ packages })).toEqual([]);
  });

  test('is reported when a platform package is missing', () => {
    const packages = { '': {}, 'node_modules/tool': tool, 'node_modules/@tool/linux': {} };
    expect(missingFromLock({ packages })).toEqual(['@tool/mac, needed by node_modules/tool']);
  });
});

test('the size budget counts the entry, the worker and their static imports, but no dynamic import', () => {
  const files = new Map([
    ['index.html', '<script src="./assets/index-a.js"></script><link href="./assets/index-b.css">'],
    ['assets/index-a.js', 'import"./shared-c.js";new URL(`worker-d.js`);import(`./dialog-e.js`)'],
    ['assets/worker-d.js', 'import{a}from"./shared-c.js";import{b}from"./engine-f.js"'],
  ]);
  expect(firstScripts((file) => files.get(file) ?? '')).toEqual(
    ['index-a.js', 'shared-c.js', 'worker-d.js', 'engine-f.js'].map((name) => `assets/${name}`),
  );
});

test('the slowest files of both runners are listed together, with the tests of a file summed', () => {
  const spec = (/** @type {number} */ duration) => ({
    file: 'b.spec.ts',
    tests: [{ results: [{ duration }] }],
  });
  const testResults = [
    { name: 'a.test.ts', startTime: 1_000, endTime: 3_500 },
    { name: 'c.test.ts', startTime: 3_500, endTime: 3_600 },
  ];
  const suites = [{ specs: [spec(2_000)], suites: [{ specs: [spec(1_000)] }] }];
  const durations = [...vitestDurations({ testResults }), ...playwrightDurations({ suites })];
  expect(slowestFiles(durations, 2)).toEqual(['    3.0 s  b.spec.ts', '    2.5 s  a.test.ts']);
});

describe('a part of the tests', () => {
  test('is all of them, or the shard that TEST_SHARD names', () => {
    expect(readShard(undefined)).toEqual({ index: 1, count: 1 });
    expect(readShard('2/4')).toEqual({ index: 2, count: 4 });
    for (const bad of ['2', '0/4', '5/4', '1/0', '1.5/2', '1/2/3', 'half'])
      expect(readShard(bad)).toEqual({
        error: expect.stringContaining(`TEST_SHARD is "${bad}": expected I/N`),
      });
  });

  test('that failed is run again by one command for each runner', () => {
    expect(
      rerunCommands(['src/a.test.ts', 'e2e/b.spec.ts', 'e2e/b.spec.ts', 'tests/c.test.ts'], true),
    ).toEqual([
      'TEST_ALL=1 npm run unit -- src/a.test.ts tests/c.test.ts',
      'TEST_ALL=1 npm run e2e -- e2e/b.spec.ts',
    ]);
    expect(rerunCommands(['e2e/b.spec.ts'], false)).toEqual([
      'npm run e2e -- e2e/b.spec.ts --grep-invert @full',
    ]);
  });
});
