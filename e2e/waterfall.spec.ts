import type { Page } from '@playwright/test';
import { axeOn } from './axe.ts';
import { act, expect, frameOf, linkOf, open, openAt, painted, seek, test } from './helpers.ts';
import { canvasTest, paintedTexts, SCREENS } from './labels.ts';

const answer = (page: Page) => page.locator('.waterfall h3');
const rows = (page: Page) => page.getByRole('list', { name: 'Where the time went' }).getByRole('button');
const OUTAGE =
  /The put of “.+” takes 1\.\d+ s and \d+ retries: .*store 3 is down and Region \d has no leader/;

/** Finds the dot as a visitor does: the pointer changes its shape over it. */
async function clickHighestDot(page: Page): Promise<void> {
  await painted(page);
  const chart = page.locator('.stage [data-seeker]');
  const position = await chart.evaluate((element: HTMLElement) => {
    const { left, top, width, height } = element.getBoundingClientRect();
    for (let y = 1; y < height; y += 3)
      for (let x = Math.floor(width); x > 0; x -= 3) {
        element.dispatchEvent(
          new PointerEvent('pointermove', { bubbles: true, clientX: left + x, clientY: top + y }),
        );
        if (element.style.cursor === 'pointer') return { x, y: y + 2 };
      }
    throw new Error('the chart has no dot');
  });
  await chart.click({ position });
}

for (const screen of SCREENS.slice(1)) {
  test(`one click on a dot gives its key and retries, and a link keeps it, at ${screen.width} px`, async ({
    page,
  }) => {
    await page.setViewportSize(screen);
    await openAt(page, 'a-store-dies', '6s');
    await clickHighestDot(page);
    await expect(answer(page)).toHaveText(OUTAGE);
    await expect(rows(page).filter({ hasText: 'NotLeader' })).toHaveText(/×\d+/);
    expect((await axeOn(page).analyze()).violations).toEqual([]);
    const [told, link] = [await rows(page).allTextContents(), await linkOf(page)];
    await rows(page).first().click();
    await expect.poll(async () => (await frameOf(page)).at).toBeLessThan(4_200_000);
    await expect(rows(page)).toHaveText(told);
    await open(page);
    await open(page, link.slice(link.indexOf('#')));
    await expect(rows(page)).toHaveText(told);
  });

  canvasTest(
    `the chart names the dead store and the killed capture, at ${screen.width} px`,
    async ({ page }) => {
      await page.setViewportSize(screen);
      await openAt(page, 'a-store-dies', '5.39s');
      await act(page, 'kill process=capture-b');
      await seek(page, '5.93s');
      const names = async () => (await paintedTexts(page)).filter(({ words }) => words.startsWith('Kill'));
      await expect.poll(names).toMatchObject([{ words: 'Kill store 3' }, { words: 'Kill capture B' }]);
      const [store, capture] = await names();
      expect(store?.right).toBeLessThan(capture?.left ?? 0);
    },
  );
}

canvasTest('a capture that is killed during an outage is named below the spike', async ({ page }) => {
  await openAt(page, 'a-store-dies', '4.5s');
  await act(page, 'kill process=capture-b');
  await seek(page, '5.5s');
  const topOf = async (name: string) =>
    (await paintedTexts(page)).find(({ words }) => words === name)?.top ?? Number.NaN;
  await expect.poll(async () => (await topOf('Kill capture B')) - (await topOf('10 ms'))).toBeGreaterThan(0);
  expect(await topOf('Kill store 3')).toBeLessThan(await topOf('10 ms'));
});

test('Slowest write opens the write behind its figure, until an action takes that write back', async ({
  page,
}) => {
  await openAt(page, 'a-store-dies', '6s');
  await expect(page.getByRole('row', { name: /Slowest write/ })).toContainText('1.3 s');
  await page.getByRole('button', { name: 'Slowest write' }).press('Enter');
  await expect(answer(page)).toHaveText(/takes 1\.(2[5-9]|3[0-4]) s/);
  await seek(page, '2s');
  await act(page, 'kill process=store-1');
  await expect(answer(page)).toContainText('The run has not made this write');
});

test('a transaction has its phases, and can be followed on the stage', async ({ page }) => {
  await openAt(page, 'txn-bank', '3s');
  await page.getByRole('button', { name: 'Write latency' }).click();
  await page.getByRole('button', { name: 'Explain the slowest write' }).click();
  await expect(rows(page)).toContainText(['Get a start ts', 'Read', /Prewrite.*has locked account/]);
  await page.getByRole('button', { name: 'Follow on the stage' }).click();
  await expect(page.getByRole('group', { name: 'Transactions' })).toContainText(
    /Transfer \d→\d.*rolled back/,
  );
});
