// @module-tag long

import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import process from 'node:process';
import { pathToFileURL } from 'node:url';
import { chromium } from '@playwright/test';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { ensureBrowser } from './browser.mjs';
import { readSource, root } from './sources.mjs';
import { deadLinks } from './links.mjs';
import { stepsOf } from './shown-commands.mjs';
import { decodeLink } from '../src/scenario/link/codec.ts';
import { UNDO_LESSONS } from '../src/scenario/library/lessons/undo.ts';

const BUILD_MS = 600_000;
const TARBALL = `raftide-${JSON.parse(readSource('package.json')).version}.tgz`;
const scratch = mkdtempSync(path.join(tmpdir(), 'raftide-pack-'));
// Vitest sets it to `test`, with which React would be built for development.
/** @type {NodeJS.ProcessEnv} */
const env = { ...process.env, NODE_ENV: undefined };
const lacksFfmpeg =
  process.env.NEEDS_PROGRAMS === undefined && spawnSync('ffprobe', ['-version']).status !== 0;

afterAll(() => rmSync(scratch, { recursive: true, force: true }));

/** @param {string} cwd @param {string} program @param {string[]} args */
function run(cwd, program, ...args) {
  return execFileSync(program, args, {
    cwd,
    env,
    encoding: 'utf8',
    stdio: 'pipe',
    timeout: BUILD_MS,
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

function tarball() {
  const folder = checkout('packed');
  symlinkSync(path.join(root, 'node_modules'), path.join(folder, 'node_modules'), 'junction');
  expect(run(folder, 'npm', 'pack', '--silent').trim()).toBe(TARBALL);
  const file = path.join(folder, TARBALL);
  expect(statSync(file).size).toBeLessThan(9_500_000);
  return file;
}

function gitUrl() {
  const folder = checkout('repository');
  run(folder, 'git', 'init');
  run(folder, 'git', 'add', '.');
  const author = ['-c', 'user.name=test', '-c', 'user.email=test@example.org'];
  run(folder, 'git', ...author, 'commit', '--no-gpg-sign', '-qm', 'all');
  return `git+${pathToFileURL(folder).href}`;
}

/** The first program on a page of the docs. @param {string} page */
const programIn = (page) => /```ts\n(.*?)```/s.exec(readSource(page))?.[1] ?? '';

/** Runs a server on a free port while `visit` lasts. @param {string} folder @param {string} script @param {(address: string) => Promise<void>} visit */
async function whileServed(folder, script, visit) {
  const server = spawn(process.execPath, [script], { cwd: folder, env: { ...env, PORT: '0' } });
  try {
    await visit(/http\S+/.exec(String(await once(server.stdout, 'data')))?.[0] ?? '');
  } finally {
    server.kill();
  }
}

/** What a command prints in a shell. The one that serves the page is ended after its first line. @param {string} cwd @param {string} command */
async function printedBy(cwd, command) {
  if (command !== 'npx raftide')
    return spawnSync(command, { cwd, env, shell: true, encoding: 'utf8' }).stdout;
  // In a group of its own, since npx does not pass a signal on.
  const server = spawn(command, { cwd, env: { ...env, PORT: '0' }, shell: true, detached: true });
  const line = String(await once(server.stdout, 'data'));
  process.kill(-Number(server.pid));
  return line;
}

/** @type {string | undefined} */
let executablePath;
beforeAll(async () => {
  const browser = await ensureBrowser();
  if ('error' in browser) throw new Error(browser.error);
  executablePath = browser.path;
  env.CHROMIUM_PATH = browser.path;
}, 2 * BUILD_MS);

/** Installs the package in an empty folder. @param {string} folder @param {string} source */
function install(folder, source) {
  mkdirSync(folder);
  writeFileSync(path.join(folder, 'package.json'), '{ "type": "module" }');
  run(folder, 'npm', 'install', '--prefer-offline', '--no-audit', '--no-fund', source);
}

/** Without the hashes in the names of built scripts, which can differ between two build folders. @param {string} folder */
function installedFiles(folder) {
  return readdirSync(path.join(folder, 'node_modules'), { recursive: true, encoding: 'utf8' })
    .map((file) => file.replace(/-[\w-]{8}\.js$/, '.js'))
    .toSorted();
}

// These tests are the steps of one user, in one folder.
describe('installed from a tarball', { timeout: BUILD_MS }, () => {
  const folder = path.join(scratch, 'from-tarball');
  const node = (/** @type {string[]} */ ...args) => run(folder, process.execPath, ...args);

  beforeAll(() => install(folder, tarball()), BUILD_MS);

  test('it has the same files as an install from a git URL @full', () => {
    const other = path.join(scratch, 'from-git');
    install(other, gitUrl());
    expect(installedFiles(other)).toEqual(installedFiles(folder));
    expect(run(other, 'npx', '--no', 'raftide', 'list')).toContain('first-light');
  });

  test('it brings no other package, and its driver says that it needs Playwright', () => {
    expect(readdirSync(path.join(folder, 'node_modules')).filter((each) => !each.startsWith('.'))).toEqual([
      'raftide',
    ]);
    expect(node('-e', "import('raftide/playwright').catch((error) => console.log(error.stack))")).toBe(
      'DemoError: raftide/playwright needs Playwright: npm install --save-dev playwright-core\n',
    );
  });

  test('it runs headless, and serves the page', async () => {
    expect(run(folder, 'npx', '--no', 'raftide', 'run', 'first-light', '--until', '5s')).toMatch(
      /^ok: \d+ checks passed, every write was acknowledged/m,
    );
    await whileServed(folder, 'node_modules/raftide/scripts/bin.mjs', async (address) => {
      const [, script = ''] = /src="(.*?\.js)"/.exec(await (await fetch(address)).text()) ?? [];
      const answer = await fetch(new URL(script, address));
      expect([answer.status, answer.headers.get('content-type')]).toEqual([200, 'text/javascript']);
      for (const name of await (await fetch(`${address}files.json`)).json())
        expect((await fetch(`${address}${name}`)).status, name).toBe(200);
      expect((await fetch(`${address}main.js`)).status).toBe(404);
    });
  });

  test('it has its docs and examples, and their links resolve', () => {
    const installed = path.join(folder, 'node_modules/raftide');
    const pages = readdirSync(installed, { recursive: true, encoding: 'utf8' }).filter((file) =>
      file.endsWith('.md'),
    );
    expect(pages).toEqual(
      expect.arrayContaining(['docs/tutorial.md', 'examples/README.md'].map((file) => path.normalize(file))),
    );
    expect(pages.flatMap((page) => deadLinks(installed, page))).toEqual([]);
  });

  test.each([
    ['README.md', ''],
    ['docs/tutorial.md', '@full'],
  ])('the commands of %s print what it shows %s', async (page) => {
    const steps = stepsOf(readSource(page));
    expect(steps.length).toBeGreaterThan(3);
    for (const step of steps) {
      if ('file' in step) writeFileSync(path.join(folder, step.file), step.text);
      // The package was installed that way before the first test.
      else if (step.command.startsWith('npm install')) expect(step.command).toBe(`npm install ./${TARBALL}`);
      else expect(await printedBy(folder, step.command), step.command).toMatch(step.output);
    }
  });

  test('the examples and the programs in the docs compile strictly', () => {
    for (const tool of ['playwright-core', '@types/node']) {
      const link = path.join(folder, 'node_modules', tool);
      mkdirSync(path.dirname(link), { recursive: true });
      symlinkSync(path.join(root, 'node_modules', tool), link, 'junction');
    }
    cpSync(path.join(folder, 'node_modules/raftide/examples'), folder, { recursive: true });
    const isTyped = (/** @type {string} */ value) =>
      `export const typed: 0 extends 1 & typeof ${value} ? never : true = true;`;
    writeFileSync(
      path.join(folder, 'mine.ts'),
      programIn('docs/guides/package.md') + isTyped('engine.doc.workload'),
    );
    writeFileSync(path.join(folder, 'demo.ts'), programIn('docs/guides/talks.md') + isTyped('demo.page'));
    writeFileSync(
      path.join(folder, 'ids.ts'),
      `import type { Action, ScenarioDoc } from 'raftide';
      export const transfer = (region: number, store: number): Action => ({ do: 'transferLeader', region, store });
      export const placed = (voters: number[], leader: number): ScenarioDoc['cluster']['regions'] => [
        { voters, leader, mib: 0, keys: 0 },
      ];`,
    );
    const tsc = path.join(root, 'node_modules/typescript/bin/tsc');
    const { stdout, status } = spawnSync(process.execPath, [tsc], { cwd: folder, encoding: 'utf8' });
    expect({ stdout, status }).toEqual({ stdout: '', status: 0 });
  });

  test.each([
    ['CHROMIUM_PATH', /^Chromium does not start .*install chromium\n$/],
    ['FFMPEG_PATH', /^record: .* install ffmpeg.*\n$/],
  ])('with a wrong %s, `runDemo` says in one line what to install', (variable, line) => {
    writeFileSync(
      path.join(folder, 'record.mjs'),
      `import { runDemo } from 'raftide/playwright';
      await runDemo('first-light', { at: '3s' }, (demo) => demo.record('demo.mp4'));`,
    );
    const options = { cwd: folder, env: { ...env, [variable]: path.join(folder, 'missing') } };
    const { stderr, status } = spawnSync(process.execPath, ['record.mjs'], options);
    expect([String(stderr), status]).toEqual([expect.stringMatching(line), 1]);
  });

  test('the engine runs in a program', () => {
    expect(node('mine.js')).toMatch(/^\d+ .*lead.*\nno guarantee was violated\n$/);
  });

  test('the sweep finds failures without its rule, and replays one', () => {
    const said = node('sweep/sweep.js');
    expect(said).toMatch(/^with the rule, 0 of 3 seeds fail\nwithout it, [1-3] of 3 seeds fail$/m);
    expect(said).toMatch(/^seed \d, at [\d.]+ s: \S+/m);
  });

  test.skipIf(lacksFfmpeg)(
    'one script records the five designs, and each verb gets its sentence @full',
    () => {
      expect(node('talk/designs.js', '--rehearse').split('\n')).toEqual([
        expect.stringMatching(/^You transferred the leader .*\. \S/),
        expect.stringMatching(/^You killed capture A\. .* s behind\.$/),
        expect.stringMatching(/^The upstream cluster is permanently lost\./),
        expect.stringMatching(/^Recovered by undo after /),
        expect.stringMatching(/^You failed the view \w+\. .* restarted four views; .* restarted one\./),
        expect.stringMatching(/^You partitioned .*\. Cross-AZ traffic /),
        '',
      ]);
    },
  );

  test.skipIf(lacksFfmpeg)('one script records every stop of a path @full', () => {
    const stops = UNDO_LESSONS.flatMap((step) => step.stops).map(({ caption }) =>
      caption.replaceAll('**', ''),
    );
    expect(node('talk/path.js', '--rehearse').replaceAll('\u00a0', ' ').split('\n').slice(0, -1)).toEqual(
      stops,
    );
  });

  test.skipIf(lacksFfmpeg)(
    'the talk’s link is recorded caption by caption, as a video that moves @full',
    async () => {
      const link = await decodeLink(readSource('examples/talk/link.txt').trim());
      const captions = link.ok ? link.value.doc.beats.map(({ caption }) => caption.replaceAll('**', '')) : [];
      expect(node('talk/talk.js', '--rehearse').replaceAll('\u00a0', ' ').split('\n')).toEqual([
        ...captions,
        '',
      ]);
      const probe = (/** @type {string} */ file) =>
        run(
          folder,
          'ffprobe',
          '-v',
          'error',
          '-show_entries',
          'stream=codec_name,width,height',
          '-of',
          'csv=p=0',
          file,
        ).trim();
      expect([probe('talk.mp4'), probe('talk.png')]).toEqual(['h264,1280,720', 'png,1280,720']);
      // Of frames that look alike, `mpdecimate` keeps the first. A still video would have one or two.
      const frames = run(
        folder,
        'ffmpeg',
        '-v',
        'error',
        '-i',
        'talk.mp4',
        '-vf',
        'mpdecimate',
        '-f',
        'framecrc',
        '-',
      );
      expect(frames.match(/^0,/gm)?.length).toBeGreaterThanOrEqual(9);
    },
  );

  test('the article steers its two runs, and quotes each @full', async () => {
    const browser = await chromium.launch({
      args: ['--disable-gpu'],
      ...(executablePath === undefined ? {} : { executablePath }),
    });
    try {
      await whileServed(folder, 'embed/serve.js', async (address) => {
        const page = await browser.newPage({ viewport: { width: 1400, height: 1600 } });
        page.setDefaultTimeout(BUILD_MS / 2);
        await page.goto(address);
        await page.getByRole('button', { name: 'Crash both' }).click();
        await page.locator('output:not(:empty)').nth(1).waitFor();
        const quoted = await page.locator('output').allTextContents();
        expect(quoted).toEqual([
          expect.stringMatching(/^You killed store 1\. .*stalled/),
          expect.stringMatching(/^You killed capture B\. .* s behind\.$/),
        ]);
        for (const [i, sentence] of quoted.entries()) {
          const section = page.locator('section').nth(i);
          await section.frameLocator('iframe').locator('[data-caption]', { hasText: sentence }).waitFor();
          await section.locator('time', { hasText: /^(?!3\.0 )[\d.]+ s$/ }).waitFor();
        }
      });
    } finally {
      await browser.close();
    }
  });
});
