import { act, expect, openAt, openTool, seek, test } from './helpers.ts';
import { say, startingWith, youKilled } from './strings.ts';

const caption = '[data-caption]';

test('a story’s captions fall silent once the run is another one, and the page tells what happens instead @full', async ({
  page,
}) => {
  await openAt(page, 'first-light', '9s');
  await expect(page.locator(caption)).toContainText('Region 2 transfers its leadership to store 3');
  // With the dock open, an action leaves the rest of the script in place.
  await openTool(page, say.dock.tools.script);
  await expect(page.getByRole('button', { name: startingWith(say.timeline.tryNext) })).toBeVisible();
  await seek(page, '5s');
  expect(await act(page, 'kill process=store-3')).toBe('');
  await seek(page, '5.6s');
  await expect(page.locator(caption)).toContainText(youKilled('store 3'));
  await seek(page, '9s');
  await expect(page.locator(caption)).not.toContainText('transfers its leadership');
  // The run is at an end of what the story suggests, too.
  await expect(page.getByRole('button', { name: startingWith(say.timeline.tryNext) })).toHaveCount(0);
});

test('without a rule the page does not say that all is well', async ({ page }) => {
  await openAt(page, 'half-committed', '9s');
  await expect(page.locator(caption)).toContainText('The sum has not changed.');
  await page.keyboard.press('b');
  await page.getByRole('button', { name: say.breaking.lookAtStep }).click({ timeout: 30_000 });
  await expect(page.locator('[data-view=story]')).toBeVisible();
  await seek(page, '8.5s');
  await expect(page.locator(caption)).toContainText('An invariant is violated.');
  await expect(page.locator(caption)).not.toContainText('The sum has not changed');
});

test('what a story is about is drawn large', async ({ page }) => {
  await openAt(page, 'half-committed', '4.1s');
  await expect(page.getByRole('figure', { name: 'Total: 200' })).toBeVisible();
  await openAt(page, 'h1-transfer-without-flush', '3.6s');
  await expect(page.locator('.stage-subject')).toContainText('get a → v2');
  await openAt(page, 'old-term-entry', '9.4s');
  await expect(page.locator('.log-entries')).toHaveCount(3);
  await openAt(page, 'lease-in-merge', '2.5s');
  await expect(page.getByRole('button', { name: 'Region 1, store 1, stale leader' })).toBeVisible();
  await openAt(page, 'hot-region', '4s');
  await expect(page.getByRole('button', { name: /^Region 1, store \d, leader, \d+\/s$/ })).toHaveCount(1);
});

for (const [story, at, shown] of [
  ['mq-consumer', '2s', /Partition 0\d+ rows/],
  ['fr-2-2-1', '1.5s', /Store 3agent.*2 cross-AZ copies/],
] as const)
  test(`the story view of ${story} shows what its captions speak of @full`, async ({ page }) => {
    await openAt(page, story, at);
    await expect(page.locator('.stage-subject')).toContainText(shown);
    expect(await act(page, 'fault id=f fault=stall-disk process=store-2')).toBe('');
    await expect(page.getByTitle('the disk on store 2 is stalled').first()).toBeVisible();
  });
