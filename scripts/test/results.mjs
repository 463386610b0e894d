import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';

/**
 * @typedef {object} Outcome
 * @property {number} passed
 * @property {number} skipped
 * @property {string[]} failures one line for each failed test
 * @property {number} ms
 * @property {number} events simulated in the test's own process
 */

/** @type {Outcome} */
export const EMPTY = { passed: 0, skipped: 0, failures: [], ms: 0, events: 0 };

/** The latest outcome of each test file and static check. Each is saved when it is known, so an interrupted run keeps it. */
export class Results {
  /** @param {string} folder */
  constructor(folder) {
    this.folder = folder;
    mkdirSync(folder, { recursive: true });
  }

  /** A file with a skipped test has not passed: the missing program may be installed by now. @param {string} name @param {string} key */
  hasPassed(name, key) {
    const { key: savedKey, outcome } = this.#read(name);
    return savedKey === key && outcome?.failures.length === 0 && outcome.skipped === 0;
  }

  /** Discards the old outcome. @param {string} name @param {string} key */
  start(name, key) {
    writeFileSync(this.#fileOf(name), JSON.stringify({ key }));
  }

  /** @param {string} name @param {Outcome} outcome */
  finish(name, outcome) {
    writeFileSync(this.#fileOf(name), JSON.stringify({ key: this.#read(name).key, outcome }));
  }

  /** Keeps the outcome for the summary, but no longer counts it as a pass. @param {string} name */
  invalidate(name) {
    writeFileSync(this.#fileOf(name), JSON.stringify({ outcome: this.#read(name).outcome }));
  }

  /** @param {string} name @returns {Outcome | undefined} undefined if it did not run to its end */
  outcomeOf(name) {
    return this.#read(name).outcome;
  }

  /** @param {string} name @returns {{ key?: string, outcome?: Outcome }} */
  #read(name) {
    try {
      return JSON.parse(readFileSync(this.#fileOf(name), 'utf8'));
    } catch {
      return {};
    }
  }

  /** @param {string} name */
  #fileOf(name) {
    return path.join(this.folder, `${encodeURIComponent(name)}.json`);
  }
}
