import type { Page } from '@playwright/test';
import { must } from '../src/base/assert.ts';
import type { ScenarioDoc } from '../src/scenario/document/document.ts';
import { libraryDoc } from '../src/scenario/library/index.ts';
import { encodeLink } from '../src/scenario/link/codec.ts';
import { axeOn } from './axe.ts';
import { showPixels } from './cheap-page.ts';
import { demoOn } from './demo.ts';
import { copiedBy, expect, freshTest, linkOf, momentOf, open, test } from './helpers.ts';
import { expectStop, goButton } from './lessons.ts';
import { say, startingWith } from './strings.ts';

const moment = (page: Page) => page.evaluate(() => window.raftide.moment());
const explore = (page: Page) => page.locator('[data-lesson-explore]').click();

freshTest('a lesson waits, plays to its next stop, and takes a press in mid-motion', async ({ page }) => {
  await open(page, '#/design/rawkv-cdc/1');
  await expectStop(page, 1);
  await showPixels(page);
  const pass = async (ms: number) => (await page.evaluate((span) => window.raftide.stepClock(span), ms)).at;
  await pass(0);
  expect(await pass(1_000)).toBe(450_000);
  const setOff = async () => {
    await goButton(page).click();
    await expect.poll(() => moment(page)).toMatchObject({ playing: true });
  };
  await setOff();
  // A quarter of the way to 2.99 s.
  expect(await pass(1_000)).toBeCloseTo(1_085_000, -5);
  await expect(page.locator('[data-caption]')).toContainText('TiKV keeps keys');
  await page.locator('[data-lesson-back]').click();
  await expectStop(page, 1);
  expect(await moment(page)).toMatchObject({ at: 450_000, playing: false });

  await setOff();
  await goButton(page).click();
  await expectStop(page, 2);
  await setOff();
  await pass(1_000);
  await pass(1_000);
  await expectStop(page, 3);
  expect(await moment(page)).toMatchObject({ at: 3_040_000, playing: false });
});

test('Show everything opens the same moment, and the way back takes back what was done', async ({ page }) => {
  await open(page, '#/design/ticdc/2?t=2.14s');
  await expectStop(page, 3);
  const picture = page.locator('[data-picture=sorter]');
  const [before, drawn] = [await momentOf(page), await picture.textContent()];
  expect(await linkOf(page)).toContain('#/design/ticdc/2?t=2.14s');
  expect((await axeOn(page).analyze()).violations).toEqual([]);
  await explore(page);
  expect(await momentOf(page)).toEqual(before);
  await page.locator('[data-ref="store:2"]').first().click({ button: 'right' });
  await page.getByRole('menuitem', { name: startingWith(say.offers.kill('store 2')) }).click();
  await expect.poll(async () => (await moment(page)).at).toBeGreaterThan(before.at);
  expect(await linkOf(page)).toContain('#/run/');
  await explore(page);
  await expectStop(page, 3);
  expect(await momentOf(page)).toEqual(before);
  await expect(picture).toHaveText(drawn ?? '');
});

test('the slider settles on the nearest stop', async ({ page }) => {
  await open(page, '#/design/rawkv-cdc/2');
  await expectStop(page, 1);
  const { x, y, width, height } = must(await page.getByRole('slider').boundingBox(), 'the slider');
  await page.mouse.move(x + 10, y + height / 2);
  await page.mouse.down();
  await page.mouse.move(x + 0.42 * width, y + height / 2, { steps: 3 });
  await expect.poll(async () => (await moment(page)).at).toBeGreaterThan(3_200_000);
  await page.mouse.up();
  await expectStop(page, 3);
  await page.keyboard.press('ArrowLeft');
  await expectStop(page, 2);
});

async function ownLesson(
  beats: ScenarioDoc['beats'],
  commands: ScenarioDoc['commands'] = [],
): Promise<string> {
  const scenario = {
    ...must(libraryDoc('ack-before-disk'), 'a story'),
    id: 'mine',
    commands,
    untilUs: 1_000_000,
    beats,
  };
  const link = await encodeLink(scenario, { at: null, selection: null, look: 'lesson' });
  return must(link.ok ? link.value : null, 'a link');
}

freshTest('any run with captions is a lesson, in an embed too', async ({ page }) => {
  const link = await ownLesson([
    { id: 'b', on: { at: 500_000 }, caption: 'Nothing **here**.', points: 'store:99' },
    { id: 'a', on: { at: 200_000 }, caption: 'See **<b>this</b>**.', points: 'store:2', button: 'Onward' },
    { id: 'never', on: { kind: 'process.crashed', nth: 9 }, caption: 'Never.' },
  ]);
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto(`./?embed=v1&view=story${link}`);
  await expectStop(page, 1);
  await expect(page.locator('[data-caption] mark')).toHaveText('<b>this</b>');
  await expect(page.locator('[data-pointed]').first()).toHaveAttribute('data-ref', 'store:2');
  await page.getByRole('button', { name: 'Onward' }).click();
  await expectStop(page, 2);
  await expect(page.locator('[data-pointed]')).toHaveCount(0);
  await expect(goButton(page)).toHaveText(say.lesson.again);

  await page.goto(`./?embed=v1&view=story${await ownLesson([])}`);
  await expect(page.locator('[data-verb=split]')).toBeVisible();
});

freshTest(
  'a reader keeps a lesson through stray keys and a reload, with its author’s changefeed',
  async ({ page }) => {
    await open(page, '#/two-feeds?t=1s&look=story&changefeed=cf-2&log=1');
    await page.getByRole('button', { name: say.header.share, exact: true }).click();
    const share = page.getByRole('dialog', { name: say.sharing.title });
    await share.getByLabel(say.sharing.asLesson).check();
    await page.goto(
      `${await copiedBy(page, share.getByRole('button', { name: say.header.copyLink }))}&stop=2`,
    );
    const expectAsAuthored = async () => {
      await expectStop(page, 2);
      await expect(page.locator('.stage [aria-pressed=true]', { hasText: 'cf-2' })).toBeVisible();
      await expect(page.locator('.log-entries').first()).toBeVisible();
    };
    await expectAsAuthored();
    const before = await momentOf(page);
    for (const key of ['m', 'd', 'l', 'Home', '2']) await page.keyboard.press(key);
    expect(await momentOf(page)).toEqual(before);
    await expectStop(page, 2);
    await explore(page);
    await expect(page).toHaveURL(/look=story/);
    await page.reload();
    await page.getByRole('button', { name: say.lesson.backTo }).click();
    await expectAsAuthored();
  },
);

freshTest('letters can be switched off, which is remembered', async ({ page }) => {
  await open(page, '#/one-write?t=0.1s');
  await page.keyboard.press('?');
  await page.getByLabel(say.help.letterKeys).uncheck();
  await page.reload();
  await page.waitForFunction(() => 'raftide' in window);
  const before = await momentOf(page);
  for (const key of ['m', 'Shift+D', '.', '?']) await page.keyboard.press(key);
  expect(await momentOf(page)).toEqual(before);
  await page.keyboard.press('Home');
  await expect.poll(() => moment(page)).toMatchObject({ at: 0 });
});

test('a script finds the last stop, although a caption waits for an event that never comes', async ({
  page,
}) => {
  const link = await ownLesson(
    [
      { id: 'a', on: { at: 200_000 }, caption: 'Keys **[a, m]** are here.', points: 'region:1' },
      { id: 'b', on: { at: 500_000 }, caption: 'It is **over**.' },
      { id: 'never', on: { kind: 'process.paused', nth: 1 }, caption: 'Never.' },
    ],
    [{ at: 100_000, do: 'continueRun' }],
  );
  const demo = await demoOn(page, link);
  await expect(page.locator('[data-caption] mark')).toHaveText('[a, m]');
  const sentences = [];
  while (!(await demo.isAtLastStop())) sentences.push(await demo.next());
  expect(sentences).toEqual(['It is over.']);
});

for (const link of [
  '#/design/undo/3?stop=3',
  '#/design/rawkv-cdc/4?t=2.605105s',
  '#/course/1?stop=3',
  '#/course/7?part=predict',
  '#/one-write?look=lesson&stop=3',
])
  test(`${link} shows no other stop’s sentence first`, async ({ page }) => {
    await open(page, '#/one-write?t=0.1s');
    const sentences = await page.evaluate(
      (hash) =>
        new Promise<string[]>((resolve) => {
          const seen = new Set<string>();
          const observer = new MutationObserver(() => {
            for (const each of document.querySelectorAll('[data-lesson] [data-caption]'))
              if (each.textContent !== '') seen.add(each.textContent);
            if (document.querySelector('[data-stop="3"]') === null) return;
            observer.disconnect();
            resolve([...seen]);
          });
          observer.observe(document.body, {
            subtree: true,
            childList: true,
            attributes: true,
            characterData: true,
          });
          location.hash = hash;
        }),
      link,
    );
    expect(sentences).toHaveLength(1);
  });
