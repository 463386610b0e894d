import { axeOn } from './axe.ts';
import { expect, frameOf, openAt, openTool, test } from './helpers.ts';

test('a disaster is dragged along the run, the ways are compared, and one is played', async ({ page }) => {
  await openAt(page, 'dr-redo', '1s');
  await openTool(page, 'Recovery');
  const undo = page.locator('[data-way=undo]');
  await expect(undo).toContainText('3.9');
  const slider = page.getByRole('slider', { name: 'Time of the disaster' });
  await page.locator('[data-view=recovery] [data-seeker]').click({ position: { x: 12, y: 20 } });
  await expect(undo).toContainText('no syncpoint was written');
  await slider.fill('4900000');
  await slider.press('ArrowRight');
  await undo.getByRole('radio').check();
  await page.getByText('Undo SQL').click();
  await expect(page.locator('[data-details]')).toContainText(
    /matches the upstream as of 2\.000 s.*UPDATE `bank`/s,
  );
  const { violations } = await axeOn(page).include('[data-view=recovery]').analyze();
  expect(violations.map(({ id, nodes }) => `${id}: ${nodes[0]?.html ?? ''}`)).toEqual([]);
  await page.getByRole('button', { name: 'Play this' }).click();
  await expect
    .poll(async () => (await frameOf(page)).recovery)
    .toMatchObject({ way: 'undo', disasterAtMs: 5_000, rpoMs: 3_000 });
});

test('the console takes the command line of the real tool @full', async ({ page }) => {
  await openAt(page, 'dr-redo', '6.5s');
  await openTool(page, 'Console');
  const line = page.getByRole('textbox', { name: 'Operation to send' });
  await line.fill('cdc redo apply --storage s3://redo/cf-1');
  await line.press('Enter');
  await expect(page.locator('[data-view=console]')).toContainText('required flag(s) "sink-uri" not set');
  await line.fill('cdc redo apply --storage s3://redo/cf-1 --sink-uri tidb://');
  await line.press('Enter');
  await page.evaluate(() => window.raftide.idle().then(() => window.raftide.play()));
  await expect(page.locator('[data-view=console]')).toContainText('service is restored');
});
