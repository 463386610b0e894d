import type { Page } from '@playwright/test';
import { partOf } from '../tests/matrix.ts';
import { chooseInTimers, expect, frameOf, linkOf, momentOf, openAt, pause, seek, test } from './helpers.ts';
import { say, startingWith } from './strings.ts';

const sentence = (page: Page) => page.locator('[data-caption]');

async function skip(page: Page, seconds: number): Promise<void> {
  await page.evaluate(() => window.raftide.idle());
  await pause(page);
  await seek(page, `${(await frameOf(page)).at + seconds * 1e6}us`);
  await page.evaluate(() => window.raftide.idle());
}

for (const [story, verb] of partOf(
  [
    ['one-write', 'move'],
    ['mq-consumer', 'kill'],
    ['resolved-ts', 'split'],
    ['ddl-column-first', 'merge'],
    ['dr-undo', 'split'],
  ] as const,
  4,
))
  test(`${story} takes ${verb} at its end, and its link says the same in a fresh profile @full`, async ({
    page,
    browser,
  }) => {
    await openAt(page, story, '60s');
    expect((await frameOf(page)).run).toBe('ended');
    // A design's own verbs have moved the usual ones into the menu.
    if (story === 'dr-undo') await page.getByRole('button', { name: say.story.verbs.more }).click();
    await page.locator(`[data-verb=${verb}], [data-more-verb=${verb}]`).click();
    const undo = page.getByTitle(`${say.timeline.undo} (Ctrl Z)`, { exact: true });
    await expect(undo).toBeEnabled();
    if (story === 'dr-undo') await expect(page.getByText(/rewound to 4\.9 s/)).toBeVisible();
    await skip(page, 6);
    await expect(sentence(page)).toHaveText(/^You (split|merged|transferred|killed) .*\. .*\d m?s/);

    const reader = await browser.newPage();
    await reader.goto(await linkOf(page));
    await expect(sentence(reader)).toHaveText((await sentence(page).textContent()) ?? '', {
      timeout: 60_000,
    });
    expect(await momentOf(reader)).toEqual(await momentOf(page));
    await reader.close();

    await undo.click();
    await skip(page, 60);
    expect((await frameOf(page)).run).toBe('ended');
  });

test('a click stops the script’s repair too, and a button offers it', async ({ page }) => {
  await openAt(page, 'a-store-dies', '6s');
  await page.locator('[data-verb=split]').click();
  await skip(page, 2);
  await page.locator('[data-way-out]', { hasText: say.offers.restart('store 3') }).click();
  await expect(sentence(page)).toContainText(say.story.actions.restarted('store 3'));
  await expect(page.locator('.story-caveat')).toHaveCount(0);
});

test('Keep running plays on, and is no change of the visitor’s', async ({ page }) => {
  await openAt(page, 'hlc-split', '5s');
  await page.getByRole('button', { name: say.story.transport.keepRunning }).click();
  await expect.poll(async () => (await frameOf(page)).at).toBeGreaterThan(5_000_000);
  await expect(sentence(page)).toHaveText(startingWith(say.story.keptRunning));
});

for (const width of partOf([390, 1440]))
  test(`left clicks alone break and repair PD, a store, a zone and the target at ${width} px`, async ({
    page,
  }) => {
    await page.setViewportSize({ width, height: 844 });
    await openAt(page, 'a-store-dies', '10s');
    const problems = async () => {
      const { processes, faults } = await frameOf(page);
      return [
        ...processes.flatMap(({ id, health }) => (health === 'up' ? [] : `${id} ${health}`)),
        ...faults.map(({ id }) => id),
      ].join();
    };
    for (const [ref, label, problem] of [
      ['process:pd-1', say.offers.labels.kill, 'pd-1 down'],
      ['process:pd-1', say.offers.labels.restart, ''],
      ['store:1', say.offers.labels.pause, 'store-1 paused'],
      ['store:1', say.offers.labels.resume, ''],
      ['az:az-2', say.offers.labels['partition-az'], 'cut-az-2'],
      ['az:az-2', say.offers.labels.reconnect, ''],
      ['changefeed:cf-1', say.offers.labels['slow-disk'], 'slow-r-store-101'],
      ['changefeed:cf-1', say.offers.labels.speedUp, ''],
    ] as const) {
      await page.locator(`.stage [data-ref="${ref}"]`).click();
      await page.getByRole('toolbar').getByRole('button', { name: label }).click();
      await expect.poll(problems).toBe(problem);
    }
  });

test('the flag of a click leads back to its own answer @full', async ({ page }) => {
  await openAt(page, 'a-store-dies', '10s');
  await page.locator('[data-verb=kill]').click();
  await skip(page, 1.6);
  await page.locator('[data-verb=split]').click();
  await skip(page, 5);
  await expect(sentence(page)).toHaveText(/^You split (?!.*behind)/);
  await page.locator('[data-command="3"]').click();
  await expect(sentence(page)).toHaveText(/^You killed capture B\. .* behind\.$/);
});

test('Production stops where the last command has shown its cost, and Fast comes back to the same moment @full', async ({
  page,
}) => {
  await openAt(page, 'a-store-dies', '20s');
  const fast = await momentOf(page);
  await chooseInTimers(page, say.timers.names.real);
  await expect(page.locator('.stage-target')).toContainText('RawKV adds 3.0 s', { timeout: 60_000 });
  expect((await momentOf(page)).at).toBe(100_000_000);
  await chooseInTimers(page, say.timers.names.watchable);
  await expect(page.locator('.stage-target')).toContainText('it has every write');
  expect(await momentOf(page)).toEqual(fast);
});
