import process from 'node:process';
import { Results } from './results.mjs';
import { failureLine } from './summary.mjs';
import { FULL } from './tags.mjs';

/** Saves the outcome of each unit file in the folder `TEST_RESULTS`. */
export default class VitestReporter {
  #results = new Results(String(process.env.TEST_RESULTS));

  /** @param {import('vitest/node').TestModule} file */
  onTestModuleEnd(file) {
    const tests = [...file.children.allTests()];
    // A test that is still pending was interrupted.
    if (tests.some((test) => test.result().state === 'pending')) return;
    const failures = [
      ...[file, ...file.children.allSuites()].flatMap((suite) =>
        suite.errors().map(({ message }) => failureLine('outside its tests', message)),
      ),
      ...[...file.children.allTests('failed')].map((test) =>
        failureLine(test.name, test.result().errors?.[0]?.message),
      ),
    ];
    // A test that only `TEST_ALL=1` runs must not hide one that lacks its server or browser.
    const skipped = [...file.children.allTests('skipped')].filter(({ fullName }) => !fullName.includes(FULL));
    const { events = 0 } = /** @type {{ events?: number }} */ (file.meta());
    this.#results.finish(file.relativeModuleId, {
      passed: [...file.children.allTests('passed')].length,
      skipped: skipped.length,
      failures,
      ms: file.diagnostic().duration,
      events,
    });
  }

  /**
   * An unhandled error may come from any file that ran, so none of them has passed.
   *
   * @param {readonly import('vitest/node').TestModule[]} files
   * @param {readonly unknown[]} unhandledErrors
   */
  onTestRunEnd(files, unhandledErrors) {
    if (unhandledErrors.length > 0) for (const file of files) this.#results.invalidate(file.relativeModuleId);
  }
}
