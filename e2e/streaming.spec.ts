import { axeOn } from './axe.ts';
import { expect, freshTest, open, openAt, pause, seek, test } from './helpers.ts';
import { say, startingWith } from './strings.ts';

freshTest(
  'the views say who is late and why, answer SQL, and are fetched only where there are any',
  async ({ page, context }) => {
    const fetched: string[] = [];
    context.on('request', (request) => fetched.push(request.url()));
    const ofStreaming = () => fetched.filter((url) => /assets\/streams-/.test(url));
    await openAt(page, 'first-light', '1s');
    await expect(page.locator('.streams')).toHaveCount(0);
    expect(ofStreaming()).toEqual([]);

    await open(page, '#/ckpt-global-vs-partial');
    const card = (cluster: string, view: string) =>
      page
        .getByRole('region', { name: say.streams.cluster(cluster) })
        .getByRole('button', { name: new RegExp(`^${view} `) });
    await expect(card('global', 'rich')).toBeVisible();
    expect(ofStreaming()).not.toEqual([]);
    await pause(page);
    await seek(page, '10.5s');
    await expect(card('global', 'rich')).toHaveAccessibleName(/[5-9]\.\d s old .*waiting for alike$/);
    await expect(card('partial', 'rich')).toHaveAccessibleName(/ [01]\.\d s old$/);
    const shows = page.locator('.story-board-head').getByRole('group').first().getByRole('button');
    await shows.last().click();
    await page.getByRole('button', { name: say.story.chart.latency }).click();
    await expect(page.getByRole('checkbox', { name: /^partial\/alike/ })).toBeVisible();
    await page.keyboard.press('Escape');
    await shows.first().click();

    await card('global', 'alike').click();
    expect((await axeOn(page).include('.streams').analyze()).violations).toEqual([]);
    await page.getByRole('button', { name: startingWith(say.story.verbs.names['restore-speed']) }).click();
    await seek(page, '12.5s');
    await expect(card('global', 'rich')).toHaveAccessibleName(/ [01]\.\d s old$/);

    await page.locator('[data-verb=query]').click();
    const line = page.getByRole('textbox', { name: say.streams.statement });
    await line.fill('SELECT sum(money) levels');
    await line.press('Enter');
    await expect(page.getByRole('alert').filter({ hasText: 'expected FROM' })).toBeVisible();
    await line.fill('SELECT sum(money) FROM levels');
    await line.press('Enter');
    await expect(page.getByRole('region', { name: 'SQL' }).getByText('1000', { exact: true })).toHaveCount(2);
  },
);

test('the board keeps its pipes above the answers to a query', async ({ page }) => {
  await openAt(page, 'ckpt-global-vs-partial', '2s');
  await page.locator('[data-verb=query]').click();
  await expect(page.locator('.streams-answers > div')).toHaveCount(2);
  await expect(page.locator('.streams-pipes')).toHaveCount(2);
});
