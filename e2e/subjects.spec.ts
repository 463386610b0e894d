import type { Locator, Page } from '@playwright/test';
import { axeOn } from './axe.ts';
import { expect, frameOf, open, seek, test, until, upstream } from './helpers.ts';
import { ANY_TEXT, say, startingWith, titleOf } from './strings.ts';

const openStory = (page: Page, story: string, at: string) => open(page, `#/${story}?t=${at}&look=story`);

async function dragBy(page: Page, from: { x: number; y: number }, x: number, y: number): Promise<void> {
  await page.mouse.move(from.x, from.y);
  await page.mouse.down();
  await page.mouse.move(from.x + x, from.y + y, { steps: 4 });
  await page.mouse.up();
}

async function boxOf(locator: Locator) {
  await expect(locator).toBeVisible();
  const { x = 0, y = 0, width = 0, height = 0 } = (await locator.boundingBox()) ?? {};
  return { x, y, width, height, middle: { x: x + width / 2, y: y + height / 2 } };
}

async function expectSound(page: Page): Promise<void> {
  const { violations } = await axeOn(page).analyze();
  expect(violations.map(({ id, nodes }) => `${id}: ${nodes[0]?.html ?? ''}`)).toEqual([]);
}

test('the sink counts what the consumer counts, also after the crash is dragged @full', async ({ page }) => {
  await openStory(page, 'mq-consumer', '9s');
  const twice = async () => (await frameOf(page)).targets[0]?.reader?.repeated;
  const before = await twice();
  expect(before).toBeGreaterThan(0);
  await expect(page.getByRole('figure', { name: `${before} rows arrived twice` })).toBeVisible();
  await expect(page.getByRole('complementary', { name: say.result.title })).toContainText(
    `${before} of them duplicates`,
  );
  await expectSound(page);
  const strip = page.locator('[data-view=timeline]');
  const { width } = await boxOf(strip.getByRole('slider'));
  const { middle } = await boxOf(strip.getByRole('button', { name: /^kill capture A, at /i }));
  await dragBy(page, middle, -width * 0.032, 0);
  await expect.poll(twice).not.toBe(before);
  await seek(page, '9s');
  await expect(page.getByRole('figure', { name: `${await twice()} rows arrived twice` })).toBeVisible();
});

test('a span is dragged to another capture, which takes it over', async ({ page }) => {
  await openStory(page, 'full-hands', '1.8s');
  const holders = (frame: Awaited<ReturnType<typeof frameOf>>) =>
    new Set(frame.changefeeds[0]?.spans.map(({ primary }) => primary)).size;
  expect(holders(await frameOf(page))).toBe(2);
  const handles = page.getByRole('button', { name: startingWith(say.pictures.spans.move(ANY_TEXT)) });
  const [first, second] = [await boxOf(handles.first()), await boxOf(handles.last())];
  await expectSound(page);
  await dragBy(page, first.middle, 0, second.y - first.y);
  await expect(page.locator('[data-caption]')).toContainText('You ');
  await page.evaluate(() => window.raftide.pause());
  await until(page, 'one capture has both spans', (frame) => holders(frame) === 1, 4, 0.5);
});

test('both ways of replication follow when the leader is moved by keyboard @full', async ({ page }) => {
  await openStory(page, 'fr-2-2-1', '2s');
  const maps = page.getByRole('figure', { name: /cross-AZ cop/ });
  const copies = () => maps.evaluateAll((all) => all.map((map) => map.ariaLabel?.split(' ')[0]).join());
  await expect.poll(copies).toBe('3,2');
  await page.getByRole('button', { name: say.pictures.relay.move }).press('Enter');
  await page.getByRole('button', { name: say.pictures.relay.to(5) }).press('Enter');
  await expect(page.locator('[data-caption]')).toContainText('You ');
  await page.evaluate(() => window.raftide.pause());
  await seek(page, '3.8s');
  expect(upstream(await frameOf(page))[0]?.leader).toBe(5);
  await expect.poll(copies).toBe('4,2');
});

test('a story skips its quiet stretch, steps back and on, and ends with its result @full', async ({
  page,
}) => {
  await open(page, '#/hlc-transfer?look=story');
  // At its own speed the first write would come after 30 s. Its sentence is brief, so every frame is looked at.
  await page.waitForFunction(
    () => document.querySelector('[data-caption]')?.textContent?.includes('first write'),
    null,
    { timeout: 22_000 },
  );
  await page.evaluate(() => window.raftide.pause());
  await seek(page, '3.02s');
  await page.getByRole('button', { name: say.story.forward }).click();
  await expect(page.locator('[data-caption]')).toContainText('is the leader now');
  await page.getByRole('button', { name: say.story.back }).click();
  await expect(page.locator('[data-caption]')).toContainText('first write');
  await expect.poll(async () => (await frameOf(page)).at).toBeLessThan(3_020_000);
  await seek(page, '4.5s');
  await page.locator('[data-caption] [data-term]').first().click();
  await expect(page.getByRole('dialog')).toBeVisible();
  await page.keyboard.press('Escape');
  const result = page.getByRole('complementary', { name: say.result.title });
  await expect(result).toContainText(/got timestamps 2,998#0 and then 2,998#1; all \d+ applicable checks/);
  await result.getByRole('button', { name: /^Next: / }).click();
  await expect(page.getByRole('heading', { level: 1 })).toContainText(titleOf('hlc-split'));
  await page.goto('./#/a-store-dies?t=10s&look=story');
  await expect(page.getByRole('link', { name: say.course.begin })).toBeVisible();
});
