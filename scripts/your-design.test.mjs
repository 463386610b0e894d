// @module-tag long

import { spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import process from 'node:process';
import { afterAll, expect, test } from 'vitest';
import { stepsOf } from './shown-commands.mjs';
import { readSource, root } from './sources.mjs';

/** What the author of a design meets in a checkout: the commands of the guide, and errors in their own code. */

const TIMEOUT_MS = 600_000;
const scratch = mkdtempSync(path.join(tmpdir(), 'raftide-design-'));

afterAll(() => rmSync(scratch, { recursive: true, force: true }));

/** Copies what the command line is built from. @param {string} name */
function checkout(name) {
  const folder = path.join(scratch, name);
  for (const entry of ['src', 'scripts', 'examples', 'package.json', 'package-lock.json'])
    cpSync(path.join(root, entry), path.join(folder, entry), { recursive: true });
  symlinkSync(path.join(root, 'node_modules'), path.join(folder, 'node_modules'), 'junction');
  return folder;
}

/** @param {string} cwd @param {string} command */
function run(cwd, command) {
  const line = command.replace(/^raftide /, `"${process.execPath}" scripts/raftide.mjs `);
  return spawnSync(line, { cwd, shell: true, encoding: 'utf8', timeout: TIMEOUT_MS });
}

test('the commands of the guide print what it shows', { timeout: TIMEOUT_MS }, () => {
  const folder = checkout('guide');
  const steps = stepsOf(readSource('docs/guides/your-design.md')).filter((step) => 'command' in step);
  expect(steps).toHaveLength(5);
  for (const { command, output } of steps) {
    const { stdout, stderr } = run(folder, command);
    expect(stdout + stderr, command).toMatch(output);
  }
});

/** Plants `bug` after a line of a copy, and returns the copy with the place that a stack must name. @param {Plant} plant */
function planted({ file, after, bug }) {
  const folder = checkout(path.basename(file));
  const lines = readSource(file).split('\n');
  const line = lines.indexOf(after) + 2;
  expect(line).toBeGreaterThan(1);
  writeFileSync(path.join(folder, file), lines.toSpliced(line - 1, 0, bug).join('\n'));
  return { folder, place: `${path.normalize(file)}:${line}:` };
}

/** @typedef {{ file: string, after: string, bug: string }} Plant */

test.each([
  [
    'a server',
    { file: 'src/systems/tikv/store.ts', after: '  afterCrash(): StoreActor {', bug: 'null.restarts;' },
  ],
  [
    'a check @full',
    {
      file: 'src/checks/txn/deadlock-ends.ts',
      after: '    const { at, event } = record;',
      bug: "if (event.kind === 'process.crashed') null.restarts;",
    },
  ],
])(
  'an error in %s is a find with a link, whose replay names the source line',
  { timeout: TIMEOUT_MS },
  (_, plant) => {
    const { folder, place } = planted(plant);
    for (const search of ['sweep txn-deadlock --nemesis --seeds 0..11', 'hunt txn-deadlock']) {
      const { stdout, stderr, status } = run(folder, `raftide ${search} --jobs 2`);
      expect([status, stderr.includes('unexpected failure')], stderr).toEqual([1, false]);
      expect(stdout).toContain('TypeError');
      if (search.startsWith('hunt')) expect(stdout).toContain(place);
      const replay = run(folder, `raftide run "${/http:\S+/.exec(stdout)?.[0]}"`).stderr;
      expect(replay).toContain(place);
      expect(replay).toContain('reproduce it with');
    }
  },
);

test(
  'an error of the search itself names its source line from a thread, and offers no link',
  { timeout: TIMEOUT_MS },
  () => {
    const after = '      rareEventCounter.observe(record.event);';
    const { folder, place } = planted({ file: 'src/engine/sweep/trial.ts', after, bug: 'null.counts;' });
    const { stderr } = run(folder, 'raftide sweep txn-deadlock --seeds 0..3 --jobs 2');
    expect(stderr).toContain(place);
    expect(stderr).not.toContain('reproduce it with');
  },
);

test('`npm version` carries the version to every file that names it', { timeout: TIMEOUT_MS }, () => {
  const folder = checkout('version');
  const examples = ['README.md', 'Containerfile', 'docs/guides/package.md'];
  for (const file of examples) cpSync(path.join(root, file), path.join(folder, file));
  expect(run(folder, 'npm version 7.8.9 --no-git-tag-version').status).toBe(0);
  for (const file of [...examples, 'src/model/release.ts', 'examples/README.md', 'package-lock.json'])
    expect(readFileSync(path.join(folder, file), 'utf8'), file).toContain('7.8.9');
});
