import { expect, test } from 'vitest';
import { affectedUnitFiles, readChange } from './test-changes.mjs';

const IMPORTS_PAGE = 'tests/stories/staging.test.ts';
const READS_DOCS = 'src/engine/metrics/alerts.test.ts';
const ALL = ['src/raft/fuzz.test.ts', IMPORTS_PAGE, READS_DOCS];

/** @param {string} [revision] */
const list = (revision) => Promise.resolve(revision === undefined ? ALL : [IMPORTS_PAGE]);

test.each([
  [[], []],
  [['src/ui/state/composition.ts'], ['scripts/import-rules.test.mjs', IMPORTS_PAGE]],
  [['docs/validation.md', 'src/raft/README.md'], [READS_DOCS]],
  [['src/ui/state/composition.ts', 'src/raft/log.ts'], ALL],
  [['src/ui/subjects/recorded.json'], ALL],
  [['package.json'], ALL],
])('a change of %j affects %j', async (files, affected) => {
  expect(await affectedUnitFiles({ revision: 'HEAD', files }, list)).toEqual(affected);
});

test.each([
  [[], 'no revision is given'],
  [['no-such-branch'], 'no revision "no-such-branch"'],
  [['HEAD', 'e2e/nothing.spec.ts'], '"e2e/nothing.spec.ts" is not a file of browser tests'],
])('the arguments %j are refused', async (args, words) => {
  expect(await readChange(args)).toEqual({ error: expect.stringContaining(words) });
});
