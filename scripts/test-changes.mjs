import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { run, runNode } from './run.mjs';
import { root } from './sources.mjs';

/** Finds the long tests that a change can affect, for `npm run test:changed`. */

const USAGE = 'npm run test:changed -- REV [e2e/FILE.spec.ts ...]';
/** The page's JSON files are left out: they are recorded runs, which tests read from disk. */
const PAGE = /^(src\/(ui|app)\/(?!.*\.json$)|e2e\/|public\/|index\.html$)/;
const DOCS = /^docs\/|\.md$/;
/** It reads every source file, and imports none. */
const IMPORT_RULES = 'scripts/import-rules.test.mjs';

/** @typedef {{ revision: string, files: string[], specs: string[] }} Change */

/**
 * Reads the arguments, and lists the files that have changed since the revision, committed or not.
 *
 * @param {readonly string[]} args
 * @returns {Promise<Change | { error: string }>}
 */
export async function readChange([revision, ...specs]) {
  if (revision === undefined) return { error: `no revision is given: expected ${USAGE}` };
  const unknown = specs.find((spec) => !spec.endsWith('.spec.ts') || !existsSync(path.resolve(root, spec)));
  if (unknown !== undefined)
    return { error: `"${unknown}" is not a file of browser tests: expected ${USAGE}` };
  const tracked = await git(
    'diff',
    '--name-only',
    '--no-renames',
    '--merge-base',
    '--end-of-options',
    revision,
    '--',
  );
  if (tracked === null)
    return { error: `git knows no revision "${revision}": expected one such as HEAD or main` };
  const untracked = (await git('ls-files', '--others', '--exclude-standard')) ?? [];
  return { revision, specs, files: [...tracked, ...untracked] };
}

/** @param {readonly string[]} args @returns {Promise<string[] | null>} the lines printed, or null if git failed */
async function git(...args) {
  const { code, output } = await run('git', args, { output: 'quiet' });
  return code === 0 ? output.split('\n').filter(Boolean) : null;
}

/**
 * The unit files of the long tier that a change can affect. Imports show neither data files nor spawned programs, so they are
 * trusted only for the page.
 *
 * @param {Pick<Change, 'revision' | 'files'>} change
 */
export async function affectedUnitFiles({ revision, files }, list = listLongFiles) {
  if (files.some((file) => !PAGE.test(file) && !DOCS.test(file))) return list();
  const ofPage = files.some((file) => PAGE.test(file)) ? [IMPORT_RULES, ...(await list(revision))] : [];
  const ofDocs = files.some((file) => DOCS.test(file)) ? (await list()).filter(readsDocs) : [];
  return [...new Set([...ofPage, ...ofDocs])];
}

/** @param {string} file */
function readsDocs(file) {
  return /docs\/[\w./-]+'|\.md'/.test(readFileSync(path.join(root, file), 'utf8'));
}

/**
 * The files are listed first and run afterwards, because `vitest run --changed` would load them without the bundle.
 *
 * @param {string} [revision] lists only the files that import something changed since then
 * @returns {Promise<string[]>}
 */
async function listLongFiles(revision) {
  const report = path.join(root, '.reports/long-files.json');
  const changed = revision === undefined ? [] : [`--changed=${revision}`];
  const { code, output } = await runNode(
    [
      'node_modules/vitest/vitest.mjs',
      'list',
      '--filesOnly',
      '--project=!quick',
      `--json=${report}`,
      ...changed,
    ],
    { output: 'quiet' },
  );
  if (code !== 0) throw new Error(`Vitest could not list its files:\n${output}`);
  /** @type {{ file: string }[]} */
  const listed = JSON.parse(readFileSync(report, 'utf8'));
  return listed.map(({ file }) => path.relative(root, file));
}
