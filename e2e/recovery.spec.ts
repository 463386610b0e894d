import { axeOn } from './axe.ts';
import { expect, frameOf, openAt, openTool, test } from './helpers.ts';
import { say } from './strings.ts';

test('a disaster is dragged along the run, the ways are compared, and one is played', async ({ page }) => {
  await openAt(page, 'dr-redo', '1s');
  await openTool(page, say.dock.tools.recovery);
  const undo = page.locator('[data-way=undo]');
  await expect(undo).toContainText('3.9');
  const slider = page.getByRole('slider', { name: say.recovery.moment });
  await page.locator('[data-view=recovery] [data-seeker]').click({ position: { x: 12, y: 20 } });
  await expect(undo).toContainText('no syncpoint was written');
  await slider.fill('4900000');
  await slider.press('ArrowRight');
  await undo.getByRole('radio').check();
  await page.getByText(say.recovery.sql).click();
  await expect(page.locator('[data-details]')).toContainText(
    /matches the upstream as of 2\.000 s.*UPDATE `bank`/s,
  );
  const { violations } = await axeOn(page).include('[data-view=recovery]').analyze();
  expect(violations.map(({ id, nodes }) => `${id}: ${nodes[0]?.html ?? ''}`)).toEqual([]);
  await page.getByRole('button', { name: say.recovery.play }).click();
  await expect
    .poll(async () => (await frameOf(page)).recovery)
    .toMatchObject({ way: 'undo', disasterAtMs: 5_000, rpoMs: 3_000 });
});

test('the console takes the command line of the real tool @full', async ({ page }) => {
  await openAt(page, 'dr-redo', '6.5s');
  await openTool(page, say.dock.tools.console);
  const line = page.getByRole('textbox', { name: say.console.line });
  await line.fill('cdc redo apply --storage s3://redo/cf-1');
  await line.press('Enter');
  await expect(page.locator('[data-view=console]')).toContainText('required flag(s) "sink-uri" not set');
  await line.fill('cdc redo apply --storage s3://redo/cf-1 --sink-uri tidb://');
  await line.press('Enter');
  await page.evaluate(() => window.raftide.idle().then(() => window.raftide.play()));
  await expect(page.locator('[data-view=console]')).toContainText(say.story.steps.serviceBack);
});
