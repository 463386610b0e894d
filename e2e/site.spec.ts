import { cpSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import type { FrameLocator, Page } from '@playwright/test';
import { build } from 'vite';
import type { Plugin } from 'vite';
import { addToSite } from '../scripts/site.mjs';
import { RELEASE_NAME } from '../src/model/release.ts';
import { systemTourStory } from '../src/scenario/library/first-light.ts';
import { readAddress, runAddress, writeAddress } from '../src/scenario/link/address.ts';
import { embedSnippet } from '../src/ui/share/embed-snippet.ts';
import { fileServer } from './file-server.ts';
import { act, copiedBy, copyLink, expect, freshTest, momentOf, open, seek } from './helpers.ts';
import { say } from './strings.ts';

/** A site under a subpath, with its service worker on. It begins with this build, and gets a later one whose runs and words differ. */

const NEXT = '99.0.0';

const NEXT_CHANGES: Readonly<Record<string, readonly [RegExp, string]>> = {
  'model/release.ts': [/const RELEASE_NAME = .*/, `const RELEASE_NAME = '${NEXT}';`],
  'model/settings/net.ts': [/(?<=crossAzUs: \w+\()\d+/, '900'],
  'strings/en/story.ts': [/`killed \$/, '`shot down $'],
  'recorded/three-zones.txn.json': [/"writeMs":[\d.]+/g, '"writeMs":77'],
};

const nextRelease = (): Plugin => ({
  name: 'next-release',
  enforce: 'pre',
  transform(code, id) {
    const [, change] = Object.entries(NEXT_CHANGES).find(([file]) => id.endsWith(file)) ?? [];
    if (change === undefined) return null;
    const changed = code.replace(...change);
    if (changed === code) throw new Error(`${id} has nothing that matches ${change[0]}.`);
    return changed;
  },
  transformIndexHtml: {
    order: 'post',
    handler: (html) => html.replace(`Raftide ${RELEASE_NAME}`, `Raftide ${NEXT}`),
  },
});

interface TestSite {
  readonly root: string;
  readonly folder: string;
  deployNext(): void;
}

const test = freshTest.extend<{ site: TestSite }, { nextBuild: string }>({
  nextBuild: [
    async ({ browserName }, provide) => {
      const outDir = mkdtempSync(path.join(tmpdir(), `raftide-next-${browserName}-`));
      await build({
        logLevel: 'error',
        plugins: [nextRelease()],
        worker: { plugins: () => [nextRelease()] },
        build: { outDir, sourcemap: false },
      });
      await provide(outDir);
      rmSync(outDir, { recursive: true });
    },
    { scope: 'worker', timeout: 180_000 },
  ],
  site: async ({ nextBuild, context }, provide, info) => {
    const folder = info.outputPath('site');
    addToSite('dist', folder);
    const { address, stop } = await fileServer(folder);
    await provide({ root: address, folder, deployNext: () => void addToSite(nextBuild, folder) });
    // A page would report the requests that the server cuts off.
    if (info.status === 'passed') for (const page of context.pages()) await page.close();
    stop();
  },
});

test.use({ serviceWorkers: 'allow' });
// One worker runs them all, so the next release is built once.
test.describe.configure({ mode: 'default' });

const sentence = (page: Page | FrameLocator) => page.locator('[data-caption]');
const onward = (page: Page | FrameLocator) => page.getByRole('button', { name: say.link.openIn(NEXT) });
const note = (page: Page) => page.getByRole('status').filter({ hasText: 'This link was made with' });
const versionOf = (page: Page) => page.evaluate(() => window.raftide.version);
const isControlled = (page: Page) => page.waitForFunction(() => navigator.serviceWorker.controller !== null);

/** Another address behind the `#` alone would not load the page anew. */
async function visit(page: Page, link: string): Promise<void> {
  await page.goto('about:blank');
  await page.goto(link, { waitUntil: 'commit' });
}

async function updateWorker(page: Page): Promise<void> {
  const registration = await page.evaluateHandle(() => navigator.serviceWorker.ready);
  await registration.evaluate(async (own) => {
    await own.update();
  });
  await page.waitForFunction((own) => own.waiting !== null, registration);
}

async function killStore(page: Page, root: string) {
  await open(page, `${root}#/first-light?t=2s`);
  expect(await act(page, 'kill process=store-2')).toBe('');
  await seek(page, '2.2s');
  await expect(sentence(page)).toContainText('You killed store 2');
  const link = await copiedBy(page, copyLink(page));
  return { link, moment: await momentOf(page), words: (await sentence(page).textContent()) ?? 'nothing' };
}

test('a link shows its sender’s run after a deploy, and leads to the newest release and back', async ({
  page,
  site,
}) => {
  const sent = await killStore(page, site.root);
  await isControlled(page);
  site.deployNext();
  await visit(page, sent.link);
  await expect(sentence(page)).toHaveText(sent.words);
  expect(await momentOf(page)).toEqual(sent.moment);
  expect(page.url()).toBe(sent.link.replace('#', `r/${RELEASE_NAME}/#`));
  const passedOn = await copiedBy(page, copyLink(page));
  expect(passedOn).toContain(`${site.root}#`);
  expect(await readAddress(passedOn)).toEqual(await readAddress(sent.link));
  await expect(note(page)).toHaveCount(0);
  expect((await page.reload())?.fromServiceWorker()).toBe(false);

  await onward(page).click();
  await expect(sentence(page)).toContainText('You shot down store 2');
  await expect(note(page)).toContainText(`Raftide ${RELEASE_NAME}. In ${NEXT} the run differs from about`);
  await note(page)
    .getByRole('link', { name: say.link.openIn(RELEASE_NAME) })
    .click();
  await expect(sentence(page)).toHaveText(sent.words);
  const scopes = await page.evaluate(async () =>
    (await navigator.serviceWorker.getRegistrations()).map(({ scope }) => scope),
  );
  expect(scopes).toEqual([site.root]);
});

test('an embed shows its sender’s run, and only that release answers its host @full', async ({
  page,
  site,
}) => {
  const sent = await killStore(page, site.root);
  site.deployNext();
  // The host names an icon, or the browser would ask for one that the server lacks.
  writeFileSync(path.join(site.folder, 'host.html'), '<link rel="icon" href="data:,">');
  await page.goto(`${site.root}host.html`);
  const answered = await page.evaluate(
    (snippet) => {
      document.body.innerHTML = snippet;
      setInterval(() => frames[0]?.postMessage('PING', '*'), 5);
      return new Promise((resolve) =>
        addEventListener('message', ({ data }) => data === 'PONG' && resolve(frames[0]?.raftide.version)),
      );
    },
    embedSnippet(sent.link, 'story', 'A run'),
  );
  expect(answered).toBe(RELEASE_NAME);
  const frame = page.frameLocator('iframe');
  await expect(sentence(frame)).toHaveText(sent.words);
  const opening = page.context().waitForEvent('page');
  await onward(frame).click();
  await expect(sentence(await opening)).toContainText('You shot down store 2');
});

test('a link of layouts shows its sender’s figures', async ({ page, site }) => {
  const table = page.locator('[data-view=layouts]');
  await open(page, `${site.root}#/layouts?of=three-zones`);
  await expect(table).toContainText('without writes');
  const [link, figures] = [await copiedBy(page, copyLink(page)), await table.textContent()];
  site.deployNext();
  await visit(page, `${link}).`);
  await expect(table).toHaveText(figures ?? 'nothing');
  await onward(page).click();
  await expect(table).toContainText(/77\sms/);
  await expect(note(page)).toContainText(`In ${NEXT} the run may differ`);
});

test('a tab that is open across a deploy keeps its run, also when it is reloaded @full', async ({
  page,
  site,
}) => {
  const sent = await killStore(page, site.root);
  await isControlled(page);
  site.deployNext();
  await updateWorker(page);
  // The site has the tab's files, even if the browser drops its copies.
  await page.evaluate(async () => Promise.all((await caches.keys()).map((name) => caches.delete(name))));
  await page.getByRole('button', { name: say.header.share, exact: true }).click();
  await expect(page.getByRole('dialog')).toContainText(say.sharing.intro(RELEASE_NAME));
  expect(await momentOf(page)).toEqual(sent.moment);
  await page.reload({ waitUntil: 'commit' });
  await expect(onward(page)).toBeVisible();
  expect(await momentOf(page)).toEqual(sent.moment);
});

test('where a deploy replaces all files, an open tab keeps its own, and is told after a reload', async ({
  page,
  site,
  nextBuild,
}) => {
  const replaceWith = (built: string) => {
    rmSync(site.folder, { recursive: true });
    cpSync(built, site.folder, { recursive: true });
  };
  replaceWith('dist');
  await killStore(page, site.root);
  await isControlled(page);
  replaceWith(nextBuild);
  await updateWorker(page);
  await page.getByRole('button', { name: say.header.share, exact: true }).click();
  await expect(page.getByRole('dialog')).toContainText(say.sharing.intro(RELEASE_NAME));
  expect(await page.evaluate(async () => (await navigator.serviceWorker.ready).waiting?.state)).toBe(
    'installed',
  );
  await page.reload();
  await expect(note(page)).toContainText(`Raftide ${RELEASE_NAME}. In ${NEXT}`);
});

test('a link chooses only among the listed releases @full', async ({ page, site }) => {
  site.deployNext();
  await open(page, `${site.root}#/first-light?t=0.1s&r=98.7.6`);
  await expect(note(page)).toContainText(/Raftide 98\.7\.6\. In 99\.0\.0 .* git tag v98\.7\.6/);
  for (const bad of ['', `../r/${RELEASE_NAME}`, '//localhost/']) {
    await open(page, `${site.root}#/first-light?t=0.1s&r=${bad}`);
    await page
      .getByRole('alert')
      .filter({ hasText: say.errors.ignored('r') })
      .getByRole('button')
      .click();
    await expect(note(page)).toHaveCount(0);
    expect(await versionOf(page)).toBe(NEXT);
  }

  // As `raftide url` writes it, pasted into the open tab.
  const run = runAddress({ ...systemTourStory, id: 'mine' }, { at: 100_000, selection: null });
  const link = await writeAddress(run, { packsOrigin: true });
  if (!link.ok) throw new Error(link.error);
  await page.goto(site.root + link.value);
  await expect(onward(page)).toBeVisible();

  await page.goto('about:blank');
  rmSync(path.join(site.folder, 'r', RELEASE_NAME), { recursive: true });
  site.deployNext();
  await open(page, site.root + link.value);
  await expect(note(page)).toContainText(`Raftide ${RELEASE_NAME}. In ${NEXT}`);
  await expect(note(page).getByRole('link')).toHaveCount(0);
});
