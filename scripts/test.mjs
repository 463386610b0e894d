import { readFileSync } from 'node:fs';
import path from 'node:path';
import process from 'node:process';
import { ensureInstalled } from './install.mjs';
import { runNode } from './run.mjs';
import { listFiles, root } from './sources.mjs';
import { EMPTY, Results } from './test/results.mjs';
import { closingLine, eventCounts, rerunCommands, slowestFiles } from './test/summary.mjs';
import { FULL, NOT_FULL, QUICK } from './test/tags.mjs';

/**
 * Runs one of the two tiers of tests: the quick one (`npm test`) or, with `--long`, the long one (`npm run test:long`). `TEST_ALL=1` adds
 * the tests marked `@full`. Either tier installs what is missing first. A step that is not a test counts only when it fails, as one failure.
 *
 * A test file or static check that has passed with the same inputs is not run again, unless `--no-cache` is given or `CI` is set.
 * `--built` keeps the page that is in `dist/`.
 */

const FLAGS = ['--long', '--built', '--no-cache'];
const MINUTE_MS = 60_000;
/** Each test has its own timeout. This one only ends a runner that hangs, so it leaves room for a slow machine. */
const RUNNER_MS = 150 * MINUTE_MS;
const VITEST = 'node_modules/vitest/vitest.mjs';

const flags = process.argv.slice(2);
const unknown = flags.find((flag) => !FLAGS.includes(flag));
if (unknown !== undefined) {
  process.stderr.write(
    `unknown argument ${JSON.stringify(unknown)}: expected --no-cache or --built; npm run unit and npm run e2e take files\n`,
  );
  process.exit(2);
}
const isLong = flags.includes('--long');
const tier = isLong ? 'long' : 'quick';
const isAll = process.env.TEST_ALL === '1';
const usesCache = !flags.includes('--no-cache') && !process.env.CI;

const startedAt = Date.now();
if (!(await ensureInstalled())) {
  process.stdout.write('the packages could not be installed\n0 passed, 1 failed\n');
  process.exit(1);
}
// These modules need the packages.
const { hashOfBuiltPage, readKeys } = await import('./test/keys.mjs');
const keys = await readKeys();
const results = new Results(path.join(root, '.reports', isAll ? `${tier}-all` : tier));
/** @type {import('./test/summary.mjs').Named[]} */
const outcomes = [];

/** @param {string} name @param {string} why */
function fail(name, why) {
  outcomes.push({ ...EMPTY, name, failures: [why] });
}

/** @param {string} line */
function print(line) {
  process.stdout.write(`${line}\n`);
}

/** @param {number} from */
function secondsSince(from) {
  return ((Date.now() - from) / 1000).toFixed(1);
}

/**
 * Runs a program between two lines that name it.
 *
 * @param {string} name
 * @param {readonly string[]} args
 * @param {NodeJS.ProcessEnv} [env]
 * @returns {Promise<string | null>} why it failed, or null
 */
async function section(name, args, env = {}, timeoutMs = 8 * MINUTE_MS) {
  print(`\n── ${name}`);
  const from = Date.now();
  const { code, timedOut } = await runNode(args, { env, timeoutMs });
  const exit = code === 0 ? null : `exit code ${code}`;
  const failure = timedOut ? 'out of time' : exit;
  print(`── ${name}: ${failure === null ? 'ok' : 'FAILED'} in ${secondsSince(from)} s`);
  return failure;
}

/** Runs a step whose output later steps need, so it is never cached. @param {string} name @param {readonly string[]} args */
async function step(name, ...args) {
  const failure = await section(name, args);
  if (failure !== null) fail(name, failure);
  return failure === null;
}

/** @param {string} name @param {readonly string[]} args */
async function staticCheck(name, ...args) {
  if (usesCache && results.hasPassed(name, keys.ofProject)) return print(`\n── ${name}: cached`);
  results.start(name, keys.ofProject);
  if (await step(name, ...args)) results.finish(name, EMPTY);
}

/**
 * Runs the files that have not passed with their present inputs, and collects the outcomes of all files.
 *
 * @param {string} name
 * @param {ReadonlyMap<string, string>} keyOfFile
 * @param {(files: string[]) => Promise<string | null>} runFiles returns why the runner failed, or null
 */
async function testFiles(name, keyOfFile, runFiles) {
  const due = [...keyOfFile].filter(([file, key]) => !usesCache || !results.hasPassed(file, key));
  if (due.length < keyOfFile.size)
    print(`\n── ${name}: ${keyOfFile.size - due.length} of ${keyOfFile.size} files cached`);
  for (const [file, key] of due) results.start(file, key);
  const failure = due.length === 0 ? null : await runFiles(due.map(([file]) => file));
  const own = [...keyOfFile.keys()].map((file) => {
    // A runner does not report a file that has no test in this tier.
    if (failure === null && results.outcomeOf(file) === undefined) results.finish(file, EMPTY);
    return { ...EMPTY, ...results.outcomeOf(file), name: file };
  });
  outcomes.push(...own);
  if (own.some(({ failures }) => failures.length > 0)) return;
  // A runner can fail without a failed test: it crashed, ran out of time, or met an error outside the tests.
  if (failure !== null) fail(name, failure);
  else if (own.every(({ passed }) => passed === 0)) fail(name, 'no test ran');
}

async function unitTests() {
  const project = `--project=${isLong ? '!quick' : 'quick'}`;
  const list = path.join(results.folder, 'files.json');
  const { code, output } = await runNode([VITEST, 'list', '--filesOnly', project, `--json=${list}`], {
    output: 'quiet',
  });
  if (code !== 0) return fail('unit', `Vitest could not list its files: ${output}`);
  /** @type {{ file: string }[]} */
  const listed = JSON.parse(readFileSync(list, 'utf8'));
  const files = listed.map(({ file }) => path.relative(root, file));
  const options = [
    project,
    ...(isAll ? [] : [`--testNamePattern=${NOT_FULL}`]),
    '--reporter=default',
    '--reporter=./scripts/test/vitest-reporter.mjs',
  ];
  return testFiles('unit', new Map(files.map((file) => [file, keys.ofTest(file)])), (due) =>
    section('unit', [VITEST, 'run', ...due, ...options], { TEST_RESULTS: results.folder }, RUNNER_MS),
  );
}

function browserTests() {
  const others = [hashOfBuiltPage(), process.env.CHROMIUM_PATH].join();
  const files = listFiles('e2e', /\.spec\.ts$/);
  const options = [
    ...(isLong ? ['--grep-invert', isAll ? QUICK : `${QUICK}|${FULL}`] : ['--grep', QUICK]),
    '--pass-with-no-tests',
    '--reporter=list,./scripts/test/playwright-reporter.mjs',
  ];
  return testFiles(
    'end to end',
    new Map(files.map((file) => [file, keys.ofTest(file, others)])),
    async (due) => {
      const { ensureBrowser } = await import('./browser.mjs');
      const browser = await ensureBrowser();
      if ('error' in browser) return browser.error;
      print(`browser: ${browser.path ?? "Playwright's own"}`);
      const env = { TEST_RESULTS: results.folder, ...(browser.path && { CHROMIUM_PATH: browser.path }) };
      const args = ['node_modules/@playwright/test/cli.js', 'test', ...due, ...options];
      return section('end to end', args, env, RUNNER_MS);
    },
  );
}

/** @returns {Promise<boolean>} whether the page was built */
async function quickSteps() {
  await staticCheck('lock file', 'scripts/check-lock.mjs');
  await types('node');
  await lint();
  const isBuilt = await build();
  if (isBuilt) await step('size', 'scripts/size.mjs');
  return isBuilt;
}

/** The project `node` has every file. The other two only add that the page needs no Node, and the engine no DOM either. */
async function longSteps() {
  await staticCheck('format', 'node_modules/oxfmt/bin/oxfmt', '--check');
  await lint('--type-aware');
  await staticCheck('unused code', 'node_modules/knip/bin/knip.js', '--no-progress');
  await types('engine');
  await types('app');
  return build();
}

/** @param {readonly string[]} options */
function lint(...options) {
  return staticCheck('lint', 'node_modules/oxlint/bin/oxlint', '--deny-warnings', ...options);
}

/** The compiler's threads would repeat much of each other's work. @param {string} project */
function types(project) {
  const tsc = 'node_modules/typescript/bin/tsc';
  return staticCheck(`types: ${project}`, tsc, '--singleThreaded', '-p', `tsconfig.${project}.json`);
}

function build() {
  if (flags.includes('--built')) return true;
  return step('build', 'node_modules/vite/bin/vite.js', 'build', '--logLevel', 'warn');
}

// The other steps take one core each, so they run beside the unit tests.
const [, isBuilt] = await Promise.all([unitTests(), isLong ? longSteps() : quickSteps()]);
if (isBuilt) await browserTests();

print(`\n── slowest files\n${slowestFiles(outcomes).join('\n')}`);
print(`\n── simulated events\n${eventCounts(outcomes).join('\n')}\n`);
if (!isAll)
  print(
    `A pull request runs both tiers with TEST_ALL=1, which adds the tests marked ${FULL} and every case of each matrix.`,
  );
const failed = outcomes.filter(({ failures }) => failures.length > 0);
for (const { name, failures } of failed) for (const why of failures) print(`${name} failed: ${why}`);
const names = failed.map(({ name }) => name);
for (const command of rerunCommands(names, isAll)) print(`run again: ${command}`);
print(`${failed.length === 0 ? 'all good' : 'FAILED'}, ${secondsSince(startedAt)} s`);
print(closingLine(outcomes));
process.exitCode = failed.length === 0 ? 0 : 1;
