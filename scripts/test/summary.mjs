import { stripVTControlCharacters } from 'node:util';
import { FULL, NOT_FULL } from './tags.mjs';

/**
 * The lines that end a tier's log.
 *
 * @typedef {import('./results.mjs').Outcome & { name: string }} Named
 */

const LISTED = 10;

/** @param {string} title of the failed test @param {string} [message] */
export function failureLine(title, message = '') {
  return `${title}: ${stripVTControlCharacters(message).replaceAll(/\s+/g, ' ').slice(0, 400)}`;
}

/** `.ci/run` reads this line. @param {readonly import('./results.mjs').Outcome[]} outcomes */
export function closingLine(outcomes) {
  const passed = sum(outcomes.map((outcome) => outcome.passed));
  const failed = sum(outcomes.map((outcome) => outcome.failures.length));
  const skipped = sum(outcomes.map((outcome) => outcome.skipped));
  return `${passed} passed, ${failed} failed${skipped === 0 ? '' : `, ${skipped} skipped`}`;
}

/** @param {readonly Named[]} outcomes */
export function slowestFiles(outcomes) {
  return largest(outcomes, 'ms').map(({ name, ms }) => `${(ms / 1000).toFixed(1).padStart(7)} s  ${name}`);
}

/** Lists the files that simulate the most events, and then the total. @param {readonly Named[]} outcomes */
export function eventCounts(outcomes) {
  const total = sum(outcomes.map(({ events }) => events));
  return [
    ...largest(outcomes, 'events').map(({ name, events }) => `${millions(events).padStart(9)}  ${name}`),
    `${millions(total).padStart(9)}  in total`,
  ];
}

/**
 * A shell command for each runner that runs only its failed files.
 *
 * @param {readonly string[]} names of what failed
 * @param {boolean} isAll whether it ran with `TEST_ALL=1`
 */
export function rerunCommands(names, isAll) {
  const runners = [
    { script: 'unit', files: names.filter((name) => name.includes('.test.')), notFull: `-t '${NOT_FULL}'` },
    {
      script: 'e2e',
      files: names.filter((name) => name.includes('.spec.')),
      notFull: `--grep-invert ${FULL}`,
    },
  ];
  return runners
    .filter(({ files }) => files.length > 0)
    .map(({ script, files, notFull }) => {
      const command = `npm run ${script} -- ${files.join(' ')}`;
      return isAll ? `TEST_ALL=1 ${command}` : `${command} ${notFull}`;
    });
}

/** @param {readonly Named[]} outcomes @param {'ms' | 'events'} field */
function largest(outcomes, field) {
  return outcomes
    .filter((outcome) => outcome[field] > 0)
    .toSorted((a, b) => b[field] - a[field])
    .slice(0, LISTED);
}

/** @param {readonly number[]} numbers */
function sum(numbers) {
  return numbers.reduce((total, each) => total + each, 0);
}

/** @param {number} count */
function millions(count) {
  return `${(count / 1e6).toFixed(2)} M`;
}
