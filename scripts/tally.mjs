import { stripVTControlCharacters } from 'node:util';
import { FULL } from './test-budget.mjs';

/**
 * Counting tests from the reports that the runners write.
 *
 * @typedef {{ passed: number, failed: number, skipped: number }} Tally
 */

/**
 * @param {unknown} report what vitest's json reporter wrote
 * @returns {Tally | null} null when it is not such a report
 */
export function fromVitest(report) {
  const written =
    /** @type {{ testResults?: { status: string, assertionResults: { status: string, fullName?: string }[] }[] } | null} */ (
      report
    );
  if (!Array.isArray(written?.testResults)) return null;
  const tally = { passed: 0, failed: 0, skipped: 0 };
  for (const file of written.testResults) {
    let failedHere = 0;
    for (const { status, fullName = '' } of file.assertionResults) {
      if (status === 'passed') tally.passed++;
      else if (status === 'failed') failedHere++;
      // A test that only `TEST_ALL=1` runs must not hide one that lacks its server or browser.
      else if (!fullName.includes(FULL)) tally.skipped++;
    }
    // A file that could not be loaded has no tests to count, and must not vanish.
    if (file.status === 'failed' && failedHere === 0) failedHere = 1;
    tally.failed += failedHere;
  }
  return tally;
}

/**
 * @typedef {{ name: string, status: string, message?: string, startTime: number, endTime: number, assertionResults: { status: string, title?: string, failureMessages?: string[] }[] }} FileResult
 * @typedef {{ testResults: FileResult[] }} VitestReport
 */

/**
 * The test files that failed, each with the first line of its first failure.
 *
 * @param {unknown} report what vitest's json reporter wrote
 * @returns {{ file: string, why: string }[]}
 */
export function failedFiles(report) {
  const files = /** @type {VitestReport | null} */ (report)?.testResults ?? [];
  return files
    .filter(({ status }) => status === 'failed')
    .map(({ name, message = '', assertionResults }) => {
      const test = assertionResults.find(({ status }) => status === 'failed');
      const why = test === undefined ? message : `${test.title}: ${test.failureMessages?.[0]}`;
      return { file: name, why: why.split('\n', 1)[0] ?? '' };
    });
}

/**
 * @param {unknown} report what Playwright's json reporter wrote
 * @returns {Tally | null} null when it is not such a report
 */
export function fromPlaywright(report) {
  const written =
    /** @type {{ stats?: { expected: number, unexpected: number, flaky: number, skipped: number }, errors?: unknown[] } | null} */ (
      report
    );
  if (written?.stats === undefined) return null;
  const { expected, unexpected, flaky, skipped } = written.stats;
  // A test that passed only on a retry, which a command line can still ask for, has failed.
  return { passed: expected, failed: unexpected + flaky + (written.errors?.length ?? 0), skipped };
}

/**
 * @typedef {{ results: { duration: number, error?: { message?: string } }[] }} Attempts
 * @typedef {{ specs?: { file: string, title: string, ok: boolean, tests: Attempts[] }[], suites?: Suite[] }} Suite
 */

/**
 * The browser tests that failed, each with the start of its error on one line.
 *
 * @param {unknown} report what Playwright's json reporter wrote, or a suite in it
 * @returns {{ file: string, why: string }[]}
 */
export function failedSpecs(report) {
  const { specs = [], suites = [] } = /** @type {Suite | null} */ (report) ?? {};
  const failed = specs
    .filter(({ ok }) => !ok)
    .map(({ file, title, tests }) => {
      const message = stripVTControlCharacters(tests[0]?.results[0]?.error?.message ?? '');
      return { file, why: `${title}: ${message.replaceAll(/\s+/g, ' ').slice(0, 400)}` };
    });
  return [...failed, ...suites.flatMap(failedSpecs)];
}

/** @typedef {{ file: string, ms: number }} Duration */

/** @param {unknown} report what vitest's json reporter wrote @returns {Duration[]} one for each file */
export function vitestDurations(report) {
  const files = /** @type {VitestReport | null} */ (report)?.testResults ?? [];
  return files.map(({ name, startTime, endTime }) => ({ file: name, ms: endTime - startTime }));
}

/** @param {unknown} report what Playwright's json reporter wrote, or a suite in it @returns {Duration[]} one for each test */
export function playwrightDurations(report) {
  const { specs = [], suites = [] } = /** @type {Suite | null} */ (report) ?? {};
  const own = specs.map(({ file, tests }) => ({ file, ms: tests[0]?.results[0]?.duration ?? 0 }));
  return [...own, ...suites.flatMap(playwrightDurations)];
}

/** One line for each of the `count` slowest files. @param {readonly Duration[]} durations @param {number} count */
export function slowestFiles(durations, count) {
  /** @type {Map<string, number>} */
  const sums = new Map();
  for (const { file, ms } of durations) sums.set(file, (sums.get(file) ?? 0) + ms);
  return [...sums]
    .toSorted((a, b) => b[1] - a[1])
    .slice(0, count)
    .map(([file, ms]) => `${(ms / 1000).toFixed(1).padStart(7)} s  ${file}`);
}

/** @param {Tally} tally */
export function closingLine({ passed, failed, skipped }) {
  return `${passed} passed, ${failed} failed${skipped === 0 ? '' : `, ${skipped} skipped`}`;
}
