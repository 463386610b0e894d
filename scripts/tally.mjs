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
  const r =
    /** @type {{ testResults?: { status: string, assertionResults: { status: string }[] }[] } | null} */ (
      report
    );
  if (!Array.isArray(r?.testResults)) return null;
  const tally = { passed: 0, failed: 0, skipped: 0 };
  for (const file of r.testResults) {
    let failedHere = 0;
    for (const { status } of file.assertionResults) {
      if (status === 'passed') tally.passed++;
      else if (status === 'failed') failedHere++;
      else tally.skipped++;
    }
    // A file that could not be loaded has no tests to count, and must not vanish.
    if (file.status === 'failed' && failedHere === 0) failedHere = 1;
    tally.failed += failedHere;
  }
  return tally;
}

/**
 * @typedef {{ name: string, status: string, message?: string, assertionResults: { status: string, title?: string, failureMessages?: string[] }[] }} FileResult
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
 * The first report, with the results of the files that were run again in place of their first ones.
 *
 * @param {unknown} first @param {unknown} second both from vitest's json reporter
 * @returns {VitestReport}
 */
export function withSecondTry(first, second) {
  const again = /** @type {VitestReport | null} */ (second)?.testResults ?? [];
  const { testResults } = /** @type {VitestReport} */ (first);
  return { testResults: testResults.map((file) => again.find(({ name }) => name === file.name) ?? file) };
}

/**
 * @param {unknown} report what Playwright's json reporter wrote
 * @returns {Tally | null} null when it is not such a report
 */
export function fromPlaywright(report) {
  const r =
    /** @type {{ stats?: { expected: number, unexpected: number, flaky: number, skipped: number }, errors?: unknown[] } | null} */ (
      report
    );
  if (r?.stats === undefined) return null;
  const { expected, unexpected, flaky, skipped } = r.stats;
  return { passed: expected + flaky, failed: unexpected + (r.errors?.length ?? 0), skipped };
}

/** How many end-to-end tests needed their second try. @param {unknown} report what Playwright's json reporter wrote */
export function flakyCount(report) {
  return /** @type {{ stats?: { flaky: number } } | null} */ (report)?.stats?.flaky ?? 0;
}

/** @param {Tally} tally */
export function closingLine({ passed, failed, skipped }) {
  return `${passed} passed, ${failed} failed${skipped === 0 ? '' : `, ${skipped} skipped`}`;
}
