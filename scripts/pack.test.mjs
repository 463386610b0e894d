import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import process from 'node:process';
import { pathToFileURL } from 'node:url';
import { afterAll, expect, test } from 'vitest';
import { root } from './sources.mjs';

const BUILD_MS = 600_000;
const scratch = mkdtempSync(path.join(tmpdir(), 'raftide-pack-'));
// Vitest sets it to `test`, with which React would be built for development.
const env = { ...process.env, NODE_ENV: undefined };

afterAll(() => rmSync(scratch, { recursive: true, force: true }));

/** @param {string} cwd @param {string} program @param {string[]} args */
function run(cwd, program, ...args) {
  return execFileSync(program, args, {
    cwd,
    env,
    encoding: 'utf8',
    stdio: 'pipe',
    shell: process.platform === 'win32',
  });
}

/** The project as it stands, committed or not. @param {string} name */
function checkout(name) {
  const folder = path.join(scratch, name);
  for (const entry of readdirSync(root).filter(
    (each) => !/^(\.git$|\.reports|node_modules|dist|test-results)/.test(each),
  ))
    cpSync(path.join(root, entry), path.join(folder, entry), { recursive: true });
  return folder;
}

/** @param {string} name @param {string} from */
async function expectToWork(name, from) {
  const folder = path.join(scratch, name);
  mkdirSync(folder);
  writeFileSync(path.join(folder, 'package.json'), '{ "type": "module" }');
  run(folder, 'npm', 'install', '--prefer-offline', '--no-audit', '--no-fund', from);
  expect(readdirSync(path.join(folder, 'node_modules')).filter((each) => !each.startsWith('.'))).toEqual([
    'raftide',
  ]);

  expect(run(folder, 'npx', '--no', 'raftide', 'run', 'first-light', '--until', '5s')).toContain(
    'ok: every check held',
  );

  const [, example] =
    /```ts\n(.*?)```/s.exec(readFileSync(path.join(root, 'docs/interfaces.md'), 'utf8')) ?? [];
  const typed = 'export const typed: 0 extends 1 & typeof engine.doc.workload ? never : true = true;';
  writeFileSync(path.join(folder, 'mine.ts'), `${example}${typed}`);
  run(
    folder,
    process.execPath,
    path.join(root, 'node_modules/typescript/bin/tsc'),
    '--strict',
    '--module',
    'nodenext',
    'mine.ts',
  );
  expect(run(folder, process.execPath, 'mine.js')).toMatch(/^\d+ .*lead.*\nno promise was broken\n$/);

  const server = spawn(process.execPath, ['node_modules/raftide/scripts/bin.mjs'], {
    cwd: folder,
    env: { ...env, PORT: '0' },
  });
  try {
    const [address = ''] = /http\S+/.exec(String(await once(server.stdout, 'data'))) ?? [];
    const [, script = ''] = /src="(.*?\.js)"/.exec(await (await fetch(address)).text()) ?? [];
    const answer = await fetch(new URL(script, address));
    expect([answer.status, answer.headers.get('content-type')]).toEqual([200, 'text/javascript']);
    for (const name of await (await fetch(`${address}files.json`)).json())
      expect((await fetch(`${address}${name}`)).status, name).toBe(200);
    expect((await fetch(`${address}main.js`)).status).toBe(404);
  } finally {
    server.kill();
  }
}

test(
  'installed from a tarball, it serves the page, runs headless and can be imported',
  { timeout: BUILD_MS },
  async () => {
    const folder = checkout('packed');
    symlinkSync(path.join(root, 'node_modules'), path.join(folder, 'node_modules'), 'junction');
    const tarball = path.join(folder, run(folder, 'npm', 'pack', '--silent').trim());
    expect(statSync(tarball).size).toBeLessThan(4_000_000);
    await expectToWork('from-tarball', tarball);
  },
);

test('so it does from a git URL', { timeout: BUILD_MS }, async () => {
  const folder = checkout('repository');
  run(folder, 'git', 'init');
  run(folder, 'git', 'add', '.');
  run(
    folder,
    'git',
    '-c',
    'user.name=test',
    '-c',
    'user.email=test@example.org',
    'commit',
    '--no-gpg-sign',
    '-qm',
    'all',
  );
  await expectToWork('from-git', `git+${pathToFileURL(folder).href}`);
});
