import { axeOn } from './axe.ts';
import { choose, expect, linkOf, open, openAt, openTool, save, test, thing } from './helpers.ts';
import { say, triesEn } from './strings.ts';

const SLOWLY = { timeout: 90_000 };
const NAME = '<b>Evict</b> & wait';

test('two remedies are compared by mouse, and a link and a saved page have both', async ({ page }) => {
  await openAt(page, 'wrong-remedy', '4s');
  const tool = page.getByRole('tabpanel', { name: say.dock.whatIf });
  const names = tool.getByRole('rowheader').getByRole('button');
  await choose(page, thing(page, /^Capture B/i), say.offers.kill('capture B'));
  await openTool(page, say.dock.whatIf);
  await tool.getByRole('button', { name: say.timeline.tryElse }).click();
  await expect(names).toHaveCount(2);
  await choose(page, thing(page, /^Store 3/i), say.offers.evictLeader(3));
  await expect(tool.getByRole('status')).toHaveText(/^“Evict leaders from store 3” is best/, SLOWLY);
  await tool.getByRole('button', { name: /^Rename “Evict/ }).click();
  await page.keyboard.type(`${NAME}\n`);
  await expect(names).toHaveText([NAME, say.offers.kill('capture B'), triesEn.nothing]);
  expect((await axeOn(page).include('[role=tabpanel]').analyze()).violations).toEqual([]);

  const html = (await save(page, say.sharing.reportFormats.html)).toString();
  expect(html).toContain('&lt;b>Evict&lt;/b> &amp; wait');
  expect(html).toMatch(
    /ended the impact: evict leaders.*Timeline.*<svg.*Simulated alternatives.*href="[^"]*tries=/s,
  );

  await names.nth(1).click();
  await expect(tool.locator('[aria-current]')).toContainText(say.offers.kill('capture B'));
  const link = await linkOf(page);
  await page.goto('about:blank');
  await open(page, link);
  await expect(names).toHaveText([NAME, say.offers.kill('capture B'), triesEn.nothing], SLOWLY);
  await expect(tool.locator('[aria-current]')).toContainText(say.offers.kill('capture B'));
});

test('on the first screen, What would help? says that waiting is enough @full', async ({ page }) => {
  await openAt(page, 'a-store-dies', '4.4s');
  await page.getByRole('button', { name: say.timeline.help, exact: true }).click();
  const tool = page.getByRole('tabpanel', { name: say.dock.whatIf });
  await expect(tool.getByRole('status')).toHaveText(
    /^For writes and lag, no mitigation beats waiting: the cluster recovers after/,
    SLOWLY,
  );
  await expect(tool.locator('details[open] pre')).toContainText('tiup cluster start');
});

test('What would help? names the cause, and its search goes on after Cancel', async ({ page }) => {
  await openAt(page, 'wrong-remedy', '4.5s');
  await page.getByRole('button', { name: say.timeline.help, exact: true }).click();
  const tool = page.getByRole('tabpanel', { name: say.dock.whatIf });
  await expect(tool.getByRole('status')).toHaveText(/^“Evict leaders from store 3” is best/, SLOWLY);
  await expect(tool).toContainText(/there is a network partition between capture B and store 3/);
  await expect(tool.locator('details[open] pre')).toContainText(/add evict-leader-scheduler.*Roll back/s);
  await tool.locator('.tries-unlisted summary').click();
  await expect(tool.locator('.tries-unlisted p').last()).toContainText(say.offers.pauseChangefeed('cf-1'));
  await tool.getByRole('button', { name: triesEn.searchAll }).click();
  await tool.getByRole('button', { name: say.timeline.edit.cancel }).click();
  await expect(tool.getByRole('status')).toHaveText(triesEn.cancelled);
  await tool.getByRole('button', { name: triesEn.resume }).click();
  await expect(tool.getByRole('progressbar')).toBeVisible();
});
