import { existsSync, mkdirSync, readFileSync, rmSync } from 'node:fs';
import path from 'node:path';
import process from 'node:process';
import { budgetLines, FULL } from './test-budget.mjs';
import { affectedUnitFiles, readChange } from './test-changes.mjs';
import { NOT_FULL, readShard, rerunCommands } from './test-selection.mjs';
import { ensureInstalled } from './install.mjs';
import { runNode } from './run.mjs';
import { root } from './sources.mjs';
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

/**
 * Runs one of the two tiers of tests: the quick one (`npm test`) or, with `--long`, exactly the rest (`npm run test:long`). Either
 * installs what is missing first. The closing line is summed from the runners' own reports. A step that is not a test counts
 * only when it fails, as one failure.
 *
 * `--changed REV` adds to the quick tier the long tests that a change can affect. `--built` keeps the page that is in `dist/`.
 *
 * @typedef {import('./tally.mjs').Tally} Tally
 * @typedef {'quick' | 'long'} Tier
 */

const MINUTE_MS = 60_000;
/** Each test has its own timeout. This one only ends a runner that hangs, so it leaves room for a slow machine. */
const RUNNER_MS = 150 * MINUTE_MS;
const TIER = process.argv.includes('--long') ? 'long' : 'quick';
const isAll = process.env.TEST_ALL === '1';
const shard = orExit(readShard(process.env.TEST_SHARD));
const change = process.argv[2] === '--changed' ? orExit(await readChange(process.argv.slice(3))) : null;
const isSharded = shard.count > 1;
const shardFlags = isSharded ? [`--shard=${shard.index}/${shard.count}`] : [];
/** The first shard has the static checks. The others only build the page for their browser tests. */
const hasStaticChecks = shard.index === 1;

/** @type {Tally} */
const total = { passed: 0, failed: 0, skipped: 0 };
/** @type {string[]} */
const failures = [];
/** What failed and why, repeated at the end of a long log. @type {{ file: string, why: string }[]} */
const details = [];
/** @type {import('./tally.mjs').Duration[]} */
const durations = [];

/** @template {object} Value @param {Value | { error: string }} read @returns {Value} */
function orExit(read) {
  if (!('error' in read)) return read;
  process.stderr.write(`${read.error}\n`);
  return process.exit(2);
}

/** An earlier report is removed, or it would count for a runner that crashed. @param {Tier} tier @param {string} runner */
function newReport(tier, runner) {
  const file = path.join(root, `.reports/${tier}/${runner}.json`);
  rmSync(file, { force: true });
  mkdirSync(path.dirname(file), { recursive: true });
  return file;
}

/** @param {string} file @returns {unknown} null when there is no readable report */
function readReport(file) {
  try {
    return JSON.parse(readFileSync(file, 'utf8'));
  } catch {
    return null;
  }
}

/**
 * One section: prints its name, does it, prints how it ended and how long it took.
 *
 * @param {string} name
 * @param {() => Promise<{ ok: boolean, tally?: Tally | null, words?: string }>} work
 */
async function section(name, work) {
  process.stdout.write(`\n── ${name}\n`);
  const from = Date.now();
  const { ok, tally = null, words = '' } = await work();
  if (tally !== null) {
    total.passed += tally.passed;
    total.failed += tally.failed;
    total.skipped += tally.skipped;
  }
  // A runner that failed without a failed test still failed: it crashed, ran out of time, or found no test.
  if (!ok && (tally === null || tally.failed === 0)) total.failed += 1;
  if (!ok) failures.push(name);
  const counts = tally === null ? '' : `, ${closingLine(tally)}`;
  const seconds = ((Date.now() - from) / 1000).toFixed(1);
  process.stdout.write(
    `── ${name}: ${ok ? 'ok' : 'FAILED'} in ${seconds} s${counts}${words === '' ? '' : `, ${words}`}\n`,
  );
  return ok;
}

/**
 * @param {readonly string[]} args
 * @param {NodeJS.ProcessEnv} [env]
 */
async function node(args, env = {}, timeoutMs = 8 * MINUTE_MS) {
  const { code, timedOut } = await runNode(args, { env, timeoutMs });
  return { ok: code === 0 && !timedOut, ...(timedOut ? { words: 'out of time' } : {}) };
}

/** A runner's tests, with at least one of them passed. A shard may have none. @param {Awaited<ReturnType<typeof node>>} ended @param {Tally | null} tally */
const tested = (ended, tally) => ({
  ...ended,
  ok: ended.ok && tally !== null && tally.failed === 0 && (isSharded || tally.passed > 0),
  tally,
});

async function main() {
  const from = Date.now();
  const installed = await section('packages', async () => ({ ok: await ensureInstalled() }));
  if (installed) {
    const steps = TIER === 'long' ? slowSteps : quickSteps;
    // The other steps take one core each, so they run beside the unit tests.
    const [, isBuilt] = await Promise.all([
      section('unit', () => unit(TIER)),
      hasStaticChecks ? steps() : build(),
    ]);
    if (isBuilt) await section('end to end', () => endToEnd(TIER));
    if (change !== null) await affectedTests(change, isBuilt);
  }

  const seconds = ((Date.now() - from) / 1000).toFixed(0);
  process.stdout.write(`\n── slowest files\n${slowestFiles(durations, 10).join('\n')}\n`);
  if (!isAll && !isSharded && change === null)
    process.stdout.write(`\n── budget\n${budgetLines(TIER, durations).join('\n')}\n`);
  for (const { file, why } of details) process.stdout.write(`\n${file} failed: ${why}`);
  const files = details.map(({ file }) => file);
  for (const command of rerunCommands(files, isAll)) process.stdout.write(`\nrun again: ${command}`);
  process.stdout.write(
    `\n${failures.length === 0 ? 'all good' : `FAILED: ${failures.join(', ')}`}, ${seconds} s\n`,
  );
  process.stdout.write(`${closingLine(total)}\n`);
  return failures.length === 0 ? 0 : 1;
}

/** @param {import('./test-changes.mjs').Change} changed @param {boolean} isBuilt */
async function affectedTests({ specs, ...changed }, isBuilt) {
  const files = await affectedUnitFiles(changed);
  process.stdout.write(`\nlong unit files affected since ${changed.revision}: ${files.length}\n`);
  if (files.length > 0) await section('long unit', () => unit('long', files));
  if (isBuilt && specs.length > 0) await section('long end to end', () => endToEnd('long', specs));
}

/** A section that is no test. @param {string} name @param {readonly string[]} args */
async function step(name, ...args) {
  const from = Date.now();
  const ok = await section(name, () => node(args));
  durations.push({ file: name, ms: Date.now() - from });
  return ok;
}

/** @returns {Promise<boolean>} whether the page was built */
async function quickSteps() {
  await step('lock file', 'scripts/check-lock.mjs');
  await types('node');
  await lint();
  const isBuilt = await build();
  if (isBuilt) await step('size', 'scripts/size.mjs');
  return isBuilt;
}

/** The project `node` has every file. The other two only add that the page needs no Node, and the engine no DOM either. */
async function slowSteps() {
  await step(
    'format',
    'node_modules/prettier/bin/prettier.cjs',
    '--check',
    '--cache',
    '--log-level',
    'warn',
    '.',
  );
  await lint('--type-aware');
  await types('engine');
  await types('app');
  return build();
}

/** @param {readonly string[]} flags */
function lint(...flags) {
  return step('lint', 'node_modules/oxlint/bin/oxlint', '--deny-warnings', ...flags);
}

/** The compiler's threads would repeat much of each other's work. @param {string} project */
function types(project) {
  return step(
    `types: ${project}`,
    'node_modules/typescript/bin/tsc',
    '--singleThreaded',
    '-p',
    `tsconfig.${project}.json`,
  );
}

function build() {
  if (process.argv.includes('--built')) return true;
  return step('build', 'node_modules/vite/bin/vite.js', 'build', '--logLevel', 'warn');
}

/** @param {Tier} tier @param {readonly string[]} files by default, all of the tier */
async function unit(tier, files = []) {
  const file = newReport(tier, 'unit');
  const reporters = ['--reporter=default', '--reporter=json', `--outputFile.json=${file}`];
  const project = `--project=${tier === 'long' ? '!quick' : 'quick'}`;
  const names = isAll ? [] : [`--testNamePattern=${NOT_FULL}`];
  const part = isSharded ? [...shardFlags, '--passWithNoTests'] : [];
  const ended = await node(
    ['node_modules/vitest/vitest.mjs', 'run', ...files, project, ...names, ...part, ...reporters],
    {},
    RUNNER_MS,
  );
  const report = readReport(file);
  for (const failed of failedFiles(report))
    details.push({ ...failed, file: path.relative(root, failed.file) });
  for (const each of vitestDurations(report))
    durations.push({ ...each, file: path.relative(root, each.file) });
  return tested(ended, fromVitest(report));
}

/** @param {Tier} tier @param {readonly string[]} files by default, all of the tier */
async function endToEnd(tier, files = []) {
  const isLong = tier === 'long';
  const hasFull = isAll || files.length > 0;
  const reportFile = newReport(tier, 'e2e');
  const { ensureBrowser } = await import('./browser.mjs');
  const browser = await ensureBrowser();
  if ('error' in browser) return { ok: false, words: browser.error };
  process.stdout.write(`browser: ${browser.path ?? "Playwright's own"}\n`);
  const env = {
    PLAYWRIGHT_JSON_OUTPUT_NAME: reportFile,
    ...(browser.path === undefined ? {} : { CHROMIUM_PATH: browser.path }),
  };
  const ended = await node(
    [
      'node_modules/@playwright/test/cli.js',
      'test',
      ...files,
      '--reporter=list,json',
      ...shardFlags,
      isLong ? '--grep-invert' : '--grep',
      isLong && !hasFull ? `@quick|${FULL}` : '@quick',
    ],
    env,
    RUNNER_MS,
  );
  const report = readReport(reportFile);
  for (const { file, why } of failedSpecs(report)) details.push({ file: `e2e/${file}`, why });
  for (const { file, ms } of playwrightDurations(report)) durations.push({ file: `e2e/${file}`, ms });
  return tested(ended, fromPlaywright(report));
}

if (!existsSync(path.join(root, 'package-lock.json'))) process.stdout.write('package-lock.json is missing\n');
process.exitCode = await main();
