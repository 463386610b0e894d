import { test as noisy } from '@playwright/test';
import { act, expect, momentOf, open, openAt, seek, freshTest as test, chooseInMenu } from './helpers.ts';
import { say } from './strings.ts';

// The browser prints each request that fails.
noisy(
  'a part that is gone from the server is named, and the run outlives the reload @full',
  async ({ page }) => {
    await openAt(page, 'first-light', '2s');
    expect(await act(page, 'kill process=store-2')).toBe('');
    await seek(page, '2.5s');
    const before = await momentOf(page);
    await page.route('**/assets/**', (route) => route.fulfill({ status: 404 }));
    await page.getByRole('button', { name: say.header.share, exact: true }).click();
    await expect(page.getByRole('alertdialog', { name: say.errors.troubles.unfetched.title })).toBeVisible();
    await page.unrouteAll();
    await Promise.all([
      page.waitForEvent('load'),
      page.getByRole('button', { name: say.errors.crashReload }).click(),
    ]);
    await expect.poll(() => momentOf(page)).toEqual(before);
  },
);

noisy('a screen or a tool that throws says so, and the run is kept', async ({ page }) => {
  await openAt(page, 'first-light', '2s');
  expect(await act(page, 'kill process=store-2')).toBe('');
  const before = await page.evaluate(() => window.raftide.commands());
  await page.evaluate(() => {
    const { observe } = ResizeObserver.prototype;
    ResizeObserver.prototype.observe = function (...given) {
      if (document.body.dataset['broken'] && given[0].closest(document.body.dataset['broken']))
        throw new Error('planted by a test');
      observe.apply(this, given);
    };
  });
  const breakWithin = (selector: string) =>
    page.evaluate((each) => void (document.body.dataset['broken'] = each), selector);
  const failure = page.locator('[data-failed]');

  await breakWithin('.dock-tool');
  await page.evaluate(() => window.raftide.show({ view: 'heat' }));
  await expect(failure).toContainText(/could not be shown.*planted by a test/);
  await expect(page.locator('[data-view=map]')).toBeVisible();
  await breakWithin('');
  await failure.getByRole('button', { name: say.errors.part.retry }).click();
  await expect(page.locator('[data-view=heat]')).toBeVisible();

  await breakWithin('main');
  await chooseInMenu(page, say.header.edit);
  await expect(failure).toContainText(say.errors.part.title('This screen'));
  await breakWithin('');
  await failure.getByRole('button', { name: say.errors.part.leave }).click();
  await expect(page.locator('[data-view=map]')).toBeVisible();
  expect(await page.evaluate(() => window.raftide.commands())).toEqual(before);
});

noisy('a script gets one line where a part cannot be fetched', async ({ page }) => {
  await page.route('**/assets/address-*', (route) => route.abort());
  await open(page, '');
  expect(await page.evaluate(() => window.raftide.link())).toMatchObject({ ok: false });
});

test('a worker that ends without a word is noticed, and the run goes on in a new one @full', async ({
  page,
}) => {
  await openAt(page, 'first-light', '2s');
  expect(await act(page, 'kill process=store-2')).toBe('');
  await seek(page, '3s');
  const before = await momentOf(page);
  await page.workers()[0]?.evaluate(() => void setTimeout(() => self.close()));
  const dialog = page.getByRole('alertdialog', { name: say.errors.troubles.ended.title });
  await expect(dialog).toBeVisible();
  expect(await page.evaluate(() => window.raftide.seek(1))).toMatchObject({ ok: false });
  await dialog.getByRole('button').click();
  await expect(page.getByRole('button', { name: say.header.copyLink })).toBeEnabled();
  await seek(page, '3s');
  expect(await momentOf(page)).toEqual(before);
});

for (const [what, part, hash, shown] of [
  ['a preset', 'standby.txn', '#/layouts?of=standby', 'without writes'],
  ['the reader of addresses', 'address', '#/txn-bank?t=0.1s', 'Percolator transactions'],
] as const)
  noisy(`when ${what} did not arrive, loading again opens what the address names @full`, async ({ page }) => {
    await page.route(`**/assets/${part}-*`, (route) => route.fulfill({ status: 404 }));
    await open(page, '');
    await page.goto(`./${hash}`);
    const again = page.getByRole('button', { name: say.errors.crashReload });
    await expect(again).toBeVisible();
    await page.unrouteAll();
    await Promise.all([page.waitForEvent('load'), again.click()]);
    await expect(page.locator('#root')).toContainText(shown);
  });

test('when the worker of one’s own layout ends, the layouts go on in a new one @full', async ({ page }) => {
  await open(page, '#/layouts?of=one-write');
  await expect.poll(() => page.workers().length).toBeGreaterThan(1);
  const layouts = page.locator('[data-view=layouts]');
  await expect(layouts).toContainText(/\d\sms/, { timeout: 45_000 });
  await page
    .workers()
    .at(-1)
    ?.evaluate(() => void setTimeout(() => self.close()));
  await page.getByRole('alertdialog', { name: say.errors.troubles.ended.title }).getByRole('button').click();
  await expect(layouts).toContainText('Running');
  await expect(layouts).not.toHaveText((await layouts.textContent()) ?? '', { timeout: 45_000 });
  await expect(page).toHaveURL(/#\/layouts\?of=one-write$/);
});

test('when the engine’s worker ends, the builder comes back with its edits @full', async ({ page }) => {
  const builder = page.locator('[data-view=builder][data-running=false]');
  await open(page, '#/new');
  await page.getByRole('button', { name: say.builder.more('Regions') }).click();
  await expect(builder).toContainText('seven Regions', { timeout: 45_000 });
  await page.workers()[0]?.evaluate(() => void setTimeout(() => self.close()));
  await page.getByRole('alertdialog', { name: say.errors.troubles.ended.title }).getByRole('button').click();
  await expect(builder).toContainText('seven Regions', { timeout: 45_000 });
});

test('a run that would take too much memory stops, says so, and leaves the page alive', async ({ page }) => {
  await open(page);
  const workload = [{ kind: 'bank', id: 'w', threads: 1_000, accounts: 1_000, sumPercent: 100 }];
  await page.evaluate((scenario) => window.raftide.load(scenario), { v: 1, id: 'large', workload });
  await seek(page, '10s');
  await expect(page.getByText('has reached its memory limit')).toBeVisible();
});

test('window.raftide has its calls, and what it loads stands in the title and the address', async ({
  page,
}) => {
  await open(page);
  const promised =
    'version ready idle load play pause step runUntil undo redo commands edit seek do inspect select report link frame';
  expect(await page.evaluate(() => Object.keys(window.raftide))).toEqual(
    expect.arrayContaining(promised.split(' ')),
  );
  await page.evaluate(() => window.raftide.load({ v: 1, id: 'mine', title: 'My own run' }));
  await expect(page).toHaveTitle(/My own run/);
  await page.reload();
  await expect(page).toHaveTitle(/My own run/);
});

noisy('a link whose # was escaped opens', async ({ page }) => {
  await page.goto('./%23/first-light', { waitUntil: 'commit' });
  await expect(page).toHaveTitle(/First light/);
});
