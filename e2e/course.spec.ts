import type { Page } from '@playwright/test';
import { axeOn } from './axe.ts';
import { demoOn } from './demo.ts';
import { expect, linkOf, momentOf, open, test } from './helpers.ts';
import { expectStop, goButton, question } from './lessons.ts';
import { say } from './strings.ts';

const press = (page: Page, name: string) =>
  page.getByRole('main').getByRole('button', { name, exact: true }).click();
const verdict = (page: Page) => page.locator('[data-verdict]');

async function expectSound(page: Page): Promise<void> {
  const { violations } = await axeOn(page).analyze();
  expect(violations.map(({ id, nodes }) => `${id}: ${nodes[0]?.html ?? ''}`)).toEqual([]);
}

test('a question stands between two stops, has a link, and replies to each guess', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await open(page, '#/design/basics/5?stop=2');
  for (const [guess, reply] of [
    ['Half', /^Not quite.*“All of it”.*“Half”.*a split does not move anything/],
    ['All of it', /^Correct/],
  ] as const) {
    await expectStop(page, 2);
    await goButton(page).click();
    await expect(page).toHaveURL(/basics\/5\?question/);
    await press(page, guess);
    await expectStop(page, 3);
    await expect(verdict(page)).toHaveText(reply);
    await expect(goButton(page)).toBeFocused();
    await expectSound(page);
    await page.locator('[data-lesson-back]').click();
  }
});

test('a demo passes through a question', async ({ page }) => {
  const demo = await demoOn(page, '#/design/basics/3');
  expect(await demo.next()).toContain('each has an election timer');
  await demo.open('#/course/3?part=predict');
  await expect(question(page)).toBeVisible();
  expect(await demo.next()).toContain('Each half is a Region');
});

for (const [step, expected] of [
  ['ticdc/6', /sent twice/],
  ['partial-checkpoints/2', /of log|in the log/],
] as const)
  test(`${step} hides “${expected.source}” until the guess @full`, async ({ page }) => {
    await open(page, `#/design/${step}?question`);
    const option = page.getByRole('group', { name: say.course.guess }).getByRole('button').first();
    const words = page.locator('.lesson-picture').getByText(expected);
    await expect(words.first()).toBeAttached();
    await expect(words.filter({ visible: true })).toHaveCount(0);
    await option.click();
    await expect(words.first()).toBeVisible();
  });

test('a write waits for two stalled disks, and is told in slow motion too', async ({ page }) => {
  await open(page, '#/design/basics/1?stop=6');
  await expectStop(page, 6);
  for (const [label, answer] of [
    ['Stall disk 1', 'stalled'],
    ['Write', 'writing'],
    [null, 'answered'],
    ['Stall disk 3', 'stalled'],
    ['Write', 'waits'],
    ['Free disk 3', 'answered'],
  ] as const) {
    if (label !== null) await press(page, label);
    await expect(page.locator('[data-lesson]')).toHaveAttribute('data-answer', answer);
  }
  await expect(page.locator('.write-request').last()).toContainText('put a=5 OK');
});

test('Basics draws an election in its first scene, and nothing before it is taught', async ({ page }) => {
  const picture = page.locator('.lesson-picture');
  for (const [step, stop, pointed, absent] of [
    [2, 3, [/returns a=3 instead of a=4/], /term/],
    [3, 1, [say.course.scene.says.heartbeat], /term|timer|Region/],
    [3, 2, ['0.68 s', '0.37 s'], /term/],
    [3, 4, [/2 of 3 votes/], /Region/],
    [3, 5, [/follower term 7.*a=2 caught up/], /missing/],
    [4, 2, [say.course.scene.refusals.log, say.course.scene.refusals.log], /Yes/],
    [4, 3, [/returns a=first instead of a=second/], /a=second\s+on disk/],
    [5, 3, [/store 1/], /\d\/s|PD/],
  ] as const) {
    await page.goto(`./#/design/basics/${step}?stop=${stop}`);
    await expect(picture.locator('[data-pointed]')).toHaveText([...pointed]);
    await expect(picture).not.toContainText(absent);
  }
});

test('Explain, a path’s ending and the list all lead to the next lesson', async ({ page }) => {
  await open(page, '#/explain?stop=99');
  await expect(page.locator('[data-stop]')).toBeVisible();
  await page.evaluate(() =>
    localStorage.setItem('raftide.course', `${localStorage.getItem('raftide.course')} write leader`),
  );
  await goButton(page).click();
  await page.getByRole('link', { name: say.course.next('Basics') }).click();
  await expect(page.locator('[data-path=basics]')).toHaveAttribute('data-path-step', '5');
  await open(page, '#/design/undo/5?stop=3');
  await expectStop(page, 3);
  await page.getByText(say.paths.toClaims).click();
  await page.getByText(say.course.next(say.stories.designs['partial-checkpoints'].name)).click();
  await expect(page.locator('[data-path=partial-checkpoints]')).toBeVisible();
  await page.goto('./#/course');
  await expect(page.getByRole('dialog').locator('[data-path-open]')).toHaveText([
    /4 of 6/,
    /0 of 5/,
    /0 of 6/,
    /1 of 5/,
    /0 of 5/,
    /0 of 5/,
  ]);
});

test('a step with other clocks is shared as its run @full', async ({ page }) => {
  await open(page, '#/course/2?part=do');
  await expectStop(page, 6);
  await press(page, 'Show everything');
  expect(await linkOf(page)).toContain('#/design/basics/3');
  await page.getByText('HLC', { exact: true }).click();
  await expect(page).toHaveURL(/#\/run\//);
  await page.evaluate(() => window.raftide.pause());
  const [link, { fingerprint }] = [await linkOf(page), await momentOf(page)];
  await page.goto('about:blank');
  await open(page, link.slice(link.indexOf('#')));
  expect(await momentOf(page)).toMatchObject({ fingerprint });
});
