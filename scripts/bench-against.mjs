import { fork } from 'node:child_process';
import path from 'node:path';
import process from 'node:process';
import { median } from 'd3-array';
import { bundleEngines } from './bench-bundles.mjs';
import { COLD_LOADS, LOADS, Skipped } from './bench-loads.mjs';
import { root } from './sources.mjs';

/**
 * `npm run bench:against -- COMMIT [TEXT…]`: CPU time of the working tree as a share of that commit's, for the loads of `bench` whose
 * name has one of the texts. The two take turns, each in a process of its own, so that a busy machine slows both alike.
 */

const WARM_UP = 3;
const PAIRS = Number(process.env.BENCH_PAIRS ?? 11);

/** @typedef {import('./bench-loads.mjs').Figures} Figures */

/** @param {import('node:child_process').ChildProcess} runner @param {string} name @returns {Promise<Figures>} */
function runOnce(runner, name) {
  return new Promise((resolve, reject) => {
    const ended = () => reject(new Error(`the process of ${name} ended without an answer`));
    runner.once('exit', ended);
    runner.once('message', (/** @type {{ figures: Figures } | { skipped: string }} */ answer) => {
      runner.off('exit', ended);
      if ('figures' in answer) resolve(answer.figures);
      else reject(new Skipped(`${name} ${answer.skipped}`));
    });
    runner.send('run', (error) => error === null || ended());
  });
}

/** Runs a load so many times in one process for each version. @param {string} load @param {readonly string[]} versions @param {number} count */
async function runPairs(load, versions, count) {
  const start = (version = '') =>
    fork(path.join(root, 'scripts/bench-loads.mjs'), [load, version, ...versions]);
  const [before, now] = [start(versions[0]), start(versions[1])];
  /** @type {[Figures, Figures][]} */
  const pairs = [];
  try {
    while (pairs.length < count)
      pairs.push([await runOnce(before, commit), await runOnce(now, 'the working tree')]);
  } finally {
    before.kill();
    now.kill();
  }
  return pairs;
}

/** @param {string} load @param {readonly string[]} versions */
async function measure(load, versions) {
  if (!COLD_LOADS.includes(load)) return (await runPairs(load, versions, WARM_UP + PAIRS)).slice(WARM_UP);
  const pairs = [];
  while (pairs.length < PAIRS) pairs.push(...(await runPairs(load, versions, 1)));
  return pairs;
}

/** @param {string} load @param {readonly string[]} versions */
async function compare(load, versions) {
  const pairs = await measure(load, versions);
  for (const figure of Object.keys(pairs[0]?.[0] ?? {})) {
    const [before, now] = [0, 1].map((side) =>
      median(pairs, (pair) => pair[side]?.[figure])
        ?.toFixed(0)
        .padStart(6),
    );
    const ratio = median(pairs, (pair) => Number(pair[1][figure]) / Number(pair[0][figure]))?.toFixed(2);
    const name = figure === '' ? load : `${load}: ${figure}`;
    process.stdout.write(`${name.padEnd(32)}${before} ms →${now} ms   ${ratio}\n`);
  }
}

const [commit = '', ...texts] = process.argv.slice(2);
const loads = Object.keys(LOADS).filter(
  (name) => texts.length === 0 || texts.some((text) => name.includes(text)),
);
const versions = loads.length === 0 ? null : await bundleEngines(commit);
if (versions === null) {
  process.stderr.write(
    `expected a commit of this repository, then parts of these names: ${Object.keys(LOADS).join('; ')}\n`,
  );
  process.exit(2);
}
for (const load of loads)
  await compare(load, versions).catch((error) => {
    if (error instanceof Skipped)
      return process.stdout.write(`${load.padEnd(32)}skipped: ${error.message}\n`);
    process.stderr.write(`${load}: ${error.message}\n`);
    process.exit(1);
  });
process.stdout.write(`CPU time of ${commit} and of the working tree; medians of ${PAIRS} pairs\n`);
