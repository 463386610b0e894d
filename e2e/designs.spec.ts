import { openDemo } from '../src/playwright/index.ts';
import { expect, freshTest, open, openAt, test } from './helpers.ts';
import { say } from './strings.ts';

// `tests/narration/designs.test.ts` checks each design's result.
test('two clicks open a design, which ends beside its baseline', async ({ page }) => {
  await open(page, '#/a-store-dies?t=1s');
  await page.getByRole('button', { name: say.stories.title, exact: true }).click();
  await page.locator('li[data-design=rawkv-cdc] .design-opener').click();
  await expect(page).not.toHaveURL(/a-store-dies/);
  await page.evaluate(async () => {
    await window.raftide.idle();
    await window.raftide.seek('60s');
    await window.raftide.idle();
  });
  await expect(page.locator('.story-ending')).toContainText(/meets the goal of under 10%/);
  await expect(page.locator('table[data-design=rawkv-cdc] tbody tr')).toHaveCount(3);
});

freshTest(
  'the driver presses the verbs of a design, and the usual ones under More @full',
  async ({ page }) => {
    const demo = await openDemo('ckpt-global-vs-partial', { page, url: './', pace: 0, rate: 8, at: '2.5s' });
    expect(await demo.verb('fail-view', 'view:partial/rich')).toMatch(
      /^You failed the view rich\. .* restarted four views/,
    );
    await expect(demo.verb('roll-back')).rejects.toThrow(/^verb roll-back: .*slow-view/);

    await demo.open('dr-undo');
    await demo.show({ rate: 8 });
    await demo.seek('3s');
    expect(await demo.split()).toMatch(/^You split Region/);
    await demo.verb('disaster', undefined, { wait: false });
    await demo.play('500ms');
    expect(await demo.verb('roll-back')).toMatch(/\d\.\d s/);
    expect((await demo.raftide.frame())?.recovery?.way).toBe('undo');
  },
);

test('after a recovery, another method starts where that one did', async ({ page }) => {
  await openAt(page, 'dr-undo', '60s');
  await page.locator('[data-verb=flashback]').click();
  await expect(page.getByText(/rewound to/)).toBeVisible();
  const recoveries = async () =>
    (await page.evaluate(() => window.raftide.commands())).filter(({ action }) =>
      action.startsWith('recover'),
    );
  await expect.poll(recoveries).toMatchObject([{ action: 'recover way=flashback' }]);
});

freshTest('on a slow machine, every picture has both halves of a comparison @full', async ({ page }) => {
  const demo = await openDemo('fr-vs-leader', { page, url: './', pace: 0 });
  const session = await page.context().newCDPSession(page);
  await session.send('Emulation.setCPUThrottlingRate', { rate: 4 });
  for (const at of ['3s', '1s']) {
    await demo.seek(at);
    // No retry: the step itself must have waited.
    expect(await page.locator('main').innerText()).not.toContain('being computed');
    expect(await page.locator('table[data-design]').count()).toBe(1);
  }
});

test('on a phone, an ending stands under its chart, and both boards of views are in view @full', async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await openAt(page, 'dr-undo', '60s');
  await expect(page.locator('.story-ending')).toContainText('Undo lost');
  const bottomOf = (selector: string) =>
    page.locator(selector).evaluate((box) => box.getBoundingClientRect().bottom);
  await expect.poll(async () => (await bottomOf('.stage')) - (await bottomOf('.story-body'))).toBeLessThan(2);
  await openAt(page, 'ckpt-global-vs-partial', '60s');
  await expect(page.locator('.story-ending')).toContainText(say.designs.sides.view.inSentence);
  await expect
    .poll(() => page.locator('.streams-clusters').evaluate((box) => box.scrollHeight - box.clientHeight))
    .toBeLessThan(2);
  await openAt(page, 'ckpt-view-fails', '8s');
  await expect(page.locator('.streams-answers')).toContainText('1000');
  await expect(page.locator('.streams-card').last()).toBeInViewport({ ratio: 0.9 });
});

test('the board counts down to the move of a dead node’s views, and a click moves them at once', async ({
  page,
}) => {
  await openAt(page, 'ckpt-global-vs-partial', '2.5s');
  await page.locator('[data-verb=kill-node]').click();
  await expect(page.getByText(/leaves node 2 in \d+\ss/)).toHaveCount(4);
  await page.getByRole('button', { name: say.streams.moveNow }).click();
  await expect(page.getByText(/leaves node/)).toHaveCount(0);
  await expect(page.locator('.streams-name small', { hasText: /node 1|→ 1/ })).toHaveCount(8);
});
