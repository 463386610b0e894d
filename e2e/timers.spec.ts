import { chooseInTimers, expect, momentOf, open, test } from './helpers.ts';
import { containing, say } from './strings.ts';

test('the switch runs the story again on production timers, and brings it back', async ({ page }) => {
  await open(page, '#/a-store-dies?t=6.3s');
  const sentence = page.locator('[data-caption]');
  await expect(sentence).toHaveText(/^Store 3 has crashed\. .* the slowest for 1\.3 s/);
  const fast = await momentOf(page);

  await chooseInTimers(page, say.timers.names.real);
  await expect(sentence).toHaveText(/^Store 3 has crashed\. .* the slowest for 10\.6 s/, { timeout: 60_000 });
  expect((await momentOf(page)).at).toBe(63_000_000);
  await expect(page.locator('.stage-span')).toHaveText(Array(4).fill(/^replicates|sets the checkpoint$/));
  await expect(page.getByRole('button', { name: say.timers.names.real })).toBeFocused();
  await chooseInTimers(page, say.timers.about);
  await expect(
    page.locator('[data-view=timers]').getByRole('row', { name: containing(say.timers.rows.election) }),
  ).toHaveText(/1 to 2 s\s*10 to 20 s/);

  await chooseInTimers(page, say.timers.names.watchable);
  await expect(sentence).toHaveText(/the slowest for 1\.3 s/);
  expect(await momentOf(page)).toEqual(fast);
});

test('a story that stages a race says that it may not happen', async ({ page }) => {
  await open(page, '#/hlc-transfer?t=0.1s');
  await expect(page.getByRole('button', { name: /^Shortened timeouts \+\d$/ })).toBeVisible();
  await chooseInTimers(page, say.timers.names.real);
  await expect(page.locator('[data-toast]')).toContainText(say.timers.race);
});

test('the builder runs its scenario again on the other timers', async ({ page }) => {
  await open(page, '#/new');
  await page.getByRole('button', { name: say.timers.names.real }).click();
  await expect(page.locator('[data-timers]')).toHaveAttribute('data-timers', 'real');
  await expect(page.locator('.builder-foot output')).not.toHaveText('10 s');
});

for (const [screen, address, width] of [
  ['a phone', '#/a-store-dies?t=1s', 360],
  ['a tablet', '#/a-store-dies?t=1s', 720],
  ['the board of views', '#/ckpt-slow-view?t=1s', 1440],
  ['a step', '#/design/basics/1', 1440],
  ['a hunt', '#/hunt/R-VOTE-LOG-CHECK', 1440],
  ['an embedded story', '?embed=v1&view=story#/a-store-dies?t=1s', 600],
  ['an embedded chart', '?embed=v1&view=latency#/a-store-dies?t=1s', 900],
  ['an embedded tide', '?embed=v1&view=tide#/a-store-dies?t=1s', 900],
  ['an embedded tool', '?embed=v1&view=spacetime#/a-store-dies?t=1s', 900],
] as const)
  test(`${screen} names its timers, once @full`, async ({ page }) => {
    await page.setViewportSize({ width, height: 800 });
    await page.goto(`./${address}`);
    if (screen === 'a step') await page.locator('[data-lesson-explore]').click();
    const timers = page.locator('main [data-timers]:visible');
    await expect(timers).toHaveText([/^(Timeouts: Shortened|Shortened timeouts)/]);
    await expect(timers).toBeInViewport({ ratio: 1 });
  });

test('a broken rule names its timers', async ({ page }) => {
  await open(page, '#/hlc-transfer?t=1s');
  await page.getByRole('button', { name: say.breaking.offer }).click();
  await expect(page.locator('[data-view="breaking"] [data-timers]')).toContainText(
    say.timers.label(say.timers.names.watchable),
  );
});
