import process from 'node:process';
import { Results } from './results.mjs';
import { failureLine } from './summary.mjs';

/** @typedef {import('@playwright/test/reporter').TestCase} TestCase */

/** Saves the outcome of each file of browser tests in the folder `TEST_RESULTS`. */
export default class PlaywrightReporter {
  #results = new Results(String(process.env.TEST_RESULTS));
  /** @type {TestCase[]} */
  #tests = [];
  /** @type {Set<TestCase>} */
  #ended = new Set();
  #hasUnhandledError = false;

  /** @param {unknown} _ @param {import('@playwright/test/reporter').Suite} suite */
  onBegin(_, suite) {
    this.#tests = suite.allTests();
  }

  /** @param {TestCase} test @param {import('@playwright/test/reporter').TestResult} result */
  onTestEnd(test, { status }) {
    if (status !== 'interrupted') this.#ended.add(test);
    const tests = this.#tests.filter((other) => fileOf(other) === fileOf(test));
    if (!tests.every((other) => this.#ended.has(other))) return;
    // A test that passed only on a retry, which a command line can still ask for, has failed.
    const failed = tests.filter((other) => other.outcome() === 'unexpected' || other.outcome() === 'flaky');
    this.#results.finish(fileOf(test), {
      passed: tests.filter((other) => other.outcome() === 'expected').length,
      skipped: tests.filter((other) => other.outcome() === 'skipped').length,
      failures: failed.map(({ title, results }) => failureLine(title, results[0]?.error?.message)),
      ms: tests.reduce((sum, { results }) => sum + (results[0]?.duration ?? 0), 0),
      events: 0,
    });
  }

  onError() {
    this.#hasUnhandledError = true;
  }

  /** An error outside the tests may come from any file that ran, so none of them has passed. */
  onEnd() {
    if (this.#hasUnhandledError) for (const test of this.#tests) this.#results.invalidate(fileOf(test));
  }

  printsToStdio() {
    return false;
  }
}

/** A title path starts with the root, the project and the file. @param {TestCase} test */
function fileOf(test) {
  return `e2e/${test.titlePath()[2]}`;
}
