import type { Page } from '@playwright/test';
import { axeOn } from './axe.ts';
import {
  act,
  expect,
  frameOf,
  linkOf,
  open,
  openAt,
  painted,
  seek,
  test,
  typeIntoPalette,
} from './helpers.ts';
import { canvasTest, paintedTexts, SCREENS } from './labels.ts';
import { containing, say, waterfallEn } from './strings.ts';

const answer = (page: Page) => page.locator('.waterfall h3');
const rows = (page: Page) => page.getByRole('list', { name: waterfallEn.table }).getByRole('button');
const OUTAGE = /The put of “.+” takes 1\.\d+ s and \d+ retries: .*store 3 is down/;

const LAG = /^At 5\.\d+ s, changefeed cf-1 is 4\.\d s behind: for about 2\.\d s, capture B is down\.$/;

async function killThenSplit(page: Page): Promise<void> {
  await openAt(page, 'a-store-dies', '2.15s');
  await act(page, 'kill process=capture-b');
  await seek(page, '3.5s');
  await act(page, 'splitRegion region=4');
  await seek(page, '7s');
}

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
    const [sentences, link] = [await rows(page).allTextContents(), await linkOf(page)];
    await rows(page).first().click();
    await expect.poll(async () => (await frameOf(page)).at).toBeLessThan(4_200_000);
    await expect(rows(page)).toHaveText(sentences);
    await open(page);
    await open(page, link.slice(link.indexOf('#')));
    await expect(rows(page)).toHaveText(sentences);
  });

  canvasTest(`the chart names causes, and no command, at ${screen.width} px`, async ({ page }) => {
    await page.setViewportSize(screen);
    await killThenSplit(page);
    const words = async () => (await paintedTexts(page)).map((text) => text.words);
    await expect.poll(words).toContain('capture B is down');
    expect(await words()).not.toContain(say.offers.kill('capture B'));
    await seek(page, '2s');
    await expect.poll(words).not.toContain('capture B is down');
  });

  canvasTest(
    `a spike's label opens its waterfall, and a link keeps it, at ${screen.width} px`,
    async ({ page }) => {
      await page.setViewportSize(screen);
      await killThenSplit(page);
      const label = async () => (await paintedTexts(page)).find(({ words }) => words === 'capture B is down');
      await expect.poll(label).toBeDefined();
      const { left = 0, top = 0 } = (await label()) ?? {};
      const scale = await page.evaluate(() => devicePixelRatio);
      await page.locator('.stage').click({ position: { x: left / scale + 20, y: top / scale + 4 } });
      await expect(answer(page)).toHaveText(LAG);
      await expect(rows(page)).toContainText([waterfallEn.lag.kinds.usual, 'Capture B is down']);
      expect((await axeOn(page).analyze()).violations).toEqual([]);
      const [sentences, link] = [await rows(page).allTextContents(), await linkOf(page)];
      await open(page);
      await open(page, link.slice(link.indexOf('#')));
      await expect(rows(page)).toHaveText(sentences);
    },
  );
}

test('a command’s line has its name on hover, on focus and on a tap', async ({ page }) => {
  await openAt(page, 'a-store-dies', '4.5s');
  await act(page, 'splitRegion region=4');
  await seek(page, '5s');
  const [chart, name] = [page.locator('.stage [data-seeker]'), page.locator('.chart-command')];
  const { x, y, width } = (await chart.boundingBox()) ?? { x: 0, y: 0, width: 0 };
  await expect(name).toHaveText('');
  let line = x;
  for (; line < x + width && !(await name.innerText()).includes('kill'); line += 4)
    await page.mouse.move(line, y + 40);
  await expect(name).toHaveText('kill store 3');
  await page.mouse.move(0, 0);
  await expect(name).toHaveText('');
  await page.getByRole('slider', { name: say.story.chart.timeline }).focus();
  await expect(name).toHaveText(/^split Region 4/);
  const finger = { pointerType: 'touch', pointerId: 1, clientX: line, clientY: y + 40 };
  await chart.dispatchEvent('pointerdown', finger);
  await chart.dispatchEvent('pointerup', finger);
  await expect(name).toHaveText('kill store 3');
  expect((await frameOf(page)).at).toBe(5_000_000);
});

test('Worst lag and the palette explain a lag that is over, until an action takes it back', async ({
  page,
}) => {
  const why = /is 2\.\d s behind: for about 1\.\d s, store 3 is down\.$/;
  await openAt(page, 'a-store-dies', '6s');
  await page.getByRole('button', { name: say.story.table.worstLag }).click();
  await expect(answer(page)).toHaveText(why);
  await page.locator('.waterfall header').getByRole('button', { name: say.inspector.close }).click();
  await expect(answer(page)).toHaveCount(0);
  await typeIntoPalette(page, say.story.chart.explainLag);
  await expect(answer(page)).toHaveText(why);
  await seek(page, '1s');
  await act(page, 'kill process=store-1');
  await expect(answer(page)).toContainText(waterfallEn.lag.missing);
});

test('Slowest write opens the write behind its figure, until an action takes that write back', async ({
  page,
}) => {
  await openAt(page, 'a-store-dies', '6s');
  await expect(page.getByRole('row', { name: containing(say.story.table.slowest) })).toContainText('1.3 s');
  await page.getByRole('button', { name: say.story.table.slowest }).press('Enter');
  await expect(answer(page)).toHaveText(/takes 1\.(2[5-9]|3[0-4]) s/);
  await seek(page, '2s');
  await act(page, 'kill process=store-1');
  await expect(answer(page)).toContainText(waterfallEn.missing);
});

test('a transaction has its phases, and can be followed on the stage', async ({ page }) => {
  await openAt(page, 'txn-bank', '3s');
  await page.getByRole('button', { name: say.story.chart.latency }).click();
  await page.getByRole('button', { name: say.story.chart.explainSlowest }).click();
  await expect(rows(page)).toContainText([
    waterfallEn.phases['start-ts'],
    waterfallEn.phases.read,
    /Prewrite.*holds a lock on account/,
  ]);
  await page.getByRole('button', { name: waterfallEn.follow }).click();
  await expect(page.getByRole('group', { name: say.txn.strip.title })).toContainText(
    /Transfer \d→\d.*rolled back/,
  );
});
