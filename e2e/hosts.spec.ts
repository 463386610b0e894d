import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync } from 'node:fs';
import path from 'node:path';
import process from 'node:process';
import type { Page } from '@playwright/test';
import { addToSite } from '../scripts/site.mjs';
import { partOf } from '../tests/matrix.ts';
import { fileServer } from './file-server.ts';
import type { Host } from './file-server.ts';
import { expect, frameOf, momentOf, open, pause, seek, freshTest as test } from './helpers.ts';
import { say } from './strings.ts';

test.use({ serviceWorkers: 'allow' });

/** `raftide serve` as the package has it: the runner, with the built page beside it. */
async function raftideServe(folder: string): Promise<Host> {
  execFileSync(process.execPath, ['scripts/build-cli.mjs', folder]);
  cpSync('dist', path.join(folder, 'page'), { recursive: true });
  const script = `import('./main.js').then(({ main }) => main(['serve', '--port', '0']))`;
  const server = spawn(process.execPath, ['--eval', script], { cwd: folder });
  const [address = ''] = /http\S+/.exec(String(await once(server.stdout, 'data'))) ?? [];
  return { address, stop: () => server.kill() };
}

function site(folder: string): Promise<Host> {
  addToSite('dist', folder);
  return fileServer(folder);
}

const HOSTS = { 'raftide serve': raftideServe, 'a file server': () => fileServer('dist'), 'a site': site };

/** Each step needs a part of the engine that the first story does not. */
async function expectEveryPartToLoad(page: Page) {
  const answers = await page.evaluate(async () => [
    await window.raftide.do('backup storage=s3://backups/one'),
    await window.raftide.load('ddl-every-kind'),
    await window.raftide.load('ckpt-slow-view'),
    await window.raftide.seek('0.2s'),
  ]);
  expect(answers.filter(({ ok }) => !ok)).toEqual([]);
}

for (const [name, start] of partOf(Object.entries(HOSTS), 2))
  test(`from ${name}, the page works offline and saves itself as one file @full`, async ({
    page,
    context,
  }, info) => {
    const { address, stop } = await start(info.outputPath('package'));
    const visit = async () => {
      await page.goto('about:blank');
      await open(page, `${address}#/first-light`);
      await pause(page);
      await seek(page, '2s');
      return momentOf(page);
    };
    const save = async () => {
      await page.getByRole('button', { name: say.header.share, exact: true }).click();
      const saving = page.waitForEvent('download', { timeout: 60_000 });
      await page.getByRole('button', { name: say.sharing.saveOneFile }).click();
      await (await saving).saveAs(info.outputPath('run.html'));
    };
    let online, saved;
    try {
      online = await visit();
      await save();
      await page.waitForFunction(() => navigator.serviceWorker.controller !== null);
      saved = await frameOf(page);
      // The page fetches its other parts while it is idle, and would report a request that the server cut off.
      await page.goto('about:blank');
    } finally {
      stop();
    }

    await test.step('the saved file opens from the disk, at its moment', async () => {
      const asked: string[] = [];
      const alone = await context.newPage();
      alone.on('request', (request) => {
        if (request.url().startsWith('http')) asked.push(request.url());
      });
      await alone.goto(`file://${info.outputPath('run.html')}`);
      await alone.waitForFunction(() => 'raftide' in window);
      expect(await frameOf(alone)).toEqual(saved);
      await expectEveryPartToLoad(alone);
      expect(asked).toEqual([]);
      await alone.close();
    });

    await test.step('the page opens with the server gone, and has what is fetched on demand', async () => {
      expect(await visit()).toEqual(online);
      await save();
      await expectEveryPartToLoad(page);
    });
  });

test('the server of `npm start` has every listed file, and answers 404 for another', async ({ request }) => {
  expect(await (await request.get('schema.json')).json()).toHaveProperty('title', 'Raftide scenario');
  const names: readonly string[] = await (await request.get('files.json')).json();
  for (const name of names) expect((await request.get(name)).status(), name).toBe(200);
  expect((await request.get('assets/missing.js')).status()).toBe(404);
});

test('the page can be installed', async ({ page, request }) => {
  await open(page);
  const href = await page.locator('link[rel=manifest]').getAttribute('href');
  const manifest = await (await request.get(new URL(href ?? '', page.url()).href)).json();
  expect(manifest).toMatchObject({ name: 'Raftide', display: 'standalone', start_url: './' });
  const icon = await request.get(new URL(manifest.icons[0].src, page.url()).href);
  expect(icon.ok()).toBe(true);
});
