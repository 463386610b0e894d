import { expect, freshTest, open } from './helpers.ts';

// A step of the page's clock waits for the next frame of playback.
freshTest.use({ hasPixels: true });

const FRAME_MS = 500;

freshTest(
  'captions that events bring within milliseconds can be read, however long a frame takes',
  async ({ page }) => {
    await open(page, '#/dr-redo?t=7.99s');
    const frames = await page.evaluate(async (ms) => {
      const { raftide } = window;
      await raftide.stepClock(0);
      await raftide.play();
      const seen: string[] = [];
      while (new Set(seen).size < 4 && seen.length < 100) {
        seen.push(document.querySelector('[data-caption]')?.textContent ?? '');
        await raftide.stepClock(ms);
      }
      return seen;
    }, FRAME_MS);
    // The first was there before, and the last has only just come.
    const whole = [...new Set(frames)].slice(1, -1);
    expect(whole).toHaveLength(2);
    for (const caption of whole)
      expect(frames.filter((each) => each === caption).length * FRAME_MS, caption).toBeGreaterThanOrEqual(
        caption.length * 50,
      );
  },
);

freshTest(
  'Now break it tells the harm at once, and shows its receipt when playback reaches it',
  async ({ page }) => {
    await open(page, '#/hlc-transfer?t=1s');
    await page.evaluate(() => window.raftide.stepClock(0));
    await page.keyboard.press('b');
    const receipt = page.locator('[data-side=broken] .receipt');
    await expect(receipt).toBeAttached();
    await expect(receipt).toBeHidden();
    await expect(page.locator('[data-caption]')).toContainText('Without the rule');
    await page.evaluate(() => window.raftide.stepClock(5_100));
    await expect(receipt).toBeVisible();
  },
);
