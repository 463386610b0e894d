import type { Page } from '@playwright/test';
import { must } from '../src/base/assert.ts';
import {
  LEARNING_PATH_IDS,
  stepHref,
  stepsOfLearningPath,
  type LearningPathId,
} from '../src/scenario/library/paths.ts';
import { showPixels } from './cheap-page.ts';
import { demoOn } from './demo.ts';
import { expect, frameOf, freshTest, open, openAt, test } from './helpers.ts';
import { expectWholeLabels, watchCanvases } from './labels.ts';
import { LEARNING_PATHS, quizQuestionAt, learningStepAt } from '../src/scenario/library/path-runs.ts';
import { expectStop, goButton, question } from './lessons.ts';

const panel = (page: Page) => page.locator('[data-path]');
const moment = (page: Page) => page.evaluate(() => window.raftide.moment());

test('a card leads along its path, and the browser’s Back returns a step', async ({ page }) => {
  await page.goto('./#/course');
  await page.locator('[data-path-open=ticdc]').click();
  await expect(panel(page)).toHaveAttribute('data-path-step', '1');
  await page.locator('[data-path-next]').click();
  await expect(page.locator('[data-picture=sorter]')).toBeVisible();
  await expectStop(page, 1);
  await expect(page).toHaveTitle('TiCDC event streaming · Sorter · Raftide');
  await page.goBack();
  await expect(panel(page)).toHaveAttribute('data-path-step', '1');
});

test('a demo walks a lesson across steps, and a verb shows everything', async ({ page }) => {
  const demo = await demoOn(page, '#/design/rawkv-cdc/3');
  const first = await demo.sentence();
  expect(await demo.back()).toContain('the read returns v2');
  expect(await demo.next()).toBe(first);
  expect(await demo.next()).toContain('A merge starts');
  expect(await demo.next()).toContain('one Region');
  expect(await demo.moveLeader({ wait: false })).toMatch(/^You /);
  await expect(demo.next()).rejects.toThrow('next: no lesson is shown');
});

test('the sorter opens from a capture of the first screen', async ({ page }) => {
  await openAt(page, 'a-store-dies', '2.5s');
  await page.locator('[data-ref="process:capture-a"]').first().click();
  await page.getByRole('button', { name: 'Sorter' }).click();
  const { gateTs } = (await frameOf(page)).captures[0] ?? {};
  await expect(page.locator('[data-picture=sorter]')).toHaveAttribute('data-watermark', String(gateTs));
  await page.setViewportSize({ width: 960, height: 470 });
  await expectWholeLabels(page, 'the sorter at 200 % zoom');
  await page.getByRole('button', { name: 'Resolved ts' }).click();
  await expect(page.locator('[data-view=tide]')).toBeVisible();
});

test('a demo opens a step, and undo shows each of its inverses in turn', async ({ page }) => {
  const demo = await demoOn(page, '#/design/undo/3');
  await expect(page.locator('[data-picture=histories]')).toHaveAttribute('data-torn', '10');
  for (const [at, done] of [
    ['7.203s', 0],
    ['7.211s', 2],
    ['7.3s', 4],
  ] as const) {
    await demo.seek(at);
    await expect(page.locator('[data-inverse=done]')).toHaveCount(done);
    await expect(page.locator('[data-ref="store:2"]')).toBeVisible();
  }
});

test('a new syncpoint glides in from behind the last commit @full', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await open(page, '#/design/undo/2?stop=2');
  await expectStop(page, 2);
  await showPixels(page);
  const places = await page.evaluateHandle(() => {
    const seen: number[] = [];
    new MutationObserver(() => {
      const line = document.querySelector('.drawing-line');
      if (line !== null) seen.push(line.getBoundingClientRect().x / innerWidth);
    }).observe(document.body, { subtree: true, childList: true, attributeFilter: ['d'] });
    return seen;
  });
  await goButton(page).click();
  await expect.poll(async () => (await places.jsonValue()).at(-1)).toBeLessThan(0.5);
  expect((await places.jsonValue())[0]).toBeGreaterThan(0.8);
});

test('a wrong sum has one colour with the rule and without it @full', async ({ page }) => {
  await open(page, '#/design/undo/4?stop=4');
  const sums = page
    .locator('[data-side] [data-parts~="histories:commits"]', { hasText: '1036' })
    .locator('rect');
  await expect(sums).toHaveCount(2);
  await expect(sums.first()).toHaveCSS(
    'fill',
    await sums.last().evaluate((box) => getComputedStyle(box).fill),
  );
});

test('key a is listed in its new Region, aside from the time axis @full', async ({ page }) => {
  await open(page, '#/design/rawkv-cdc/2?stop=4');
  const home = page.locator('.subject-list li', { hasText: 'Key a' });
  await expect(home).toContainText('Region 3');
  const { x, width } = must(await home.boundingBox(), 'the Region');
  expect((await page.locator('.drawing').boundingBox())?.x).toBeGreaterThan(x + width);
});

test('on a phone, a max ts tag appears once it is explained, and keeps its name @full', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('./#/design/rawkv-cdc/1?t=3.6s');
  const broken = page.locator('[data-side=broken]');
  await page.setViewportSize({ width: 390, height: 844 });
  await expect(broken.getByText(/3\.0.s behind/)).toBeVisible();
  await expect(broken.locator('[data-max-ts]')).toHaveCount(0);
  await page.goto('./#/design/rawkv-cdc/3?t=4.6s');
  await expect(broken.locator('[data-max-ts]')).toHaveText([/max ts/, /max ts/, /max ts/]);
});

freshTest('a step can be embedded @full', async ({ page }) => {
  await page.goto('./?embed=v1&view=story#/design/rawkv-cdc/2');
  await expectStop(page, 1);
  await page.locator('[data-path-next]').click();
  await expect(goButton(page)).toHaveText('Merge the Regions');
});

test('Next and verbs out of turn leave the last step that was asked for @full', async ({ page }) => {
  await open(page, '#/design/undo/2');
  await page.locator('[data-lesson-explore]').click();
  await page.locator('[data-verb=disaster]').click();
  await page
    .locator('.course-parts button')
    .evaluateAll((all: HTMLElement[]) => [4, 3, 0, 2].forEach((i) => all[i]?.click()));
  await expect(panel(page)).toHaveAttribute('data-path-step', '3');
  await expectStop(page, 1);
  expect(await moment(page)).toMatchObject({ at: 6_990_000, playing: false });
});

const [LAPTOP, PHONE] = [
  { width: 1366, height: 650 },
  { width: 390, height: 844 },
];
/** What the bars of its browser leave of that phone. */
const LOW_PHONE = { ...PHONE, height: 664 };
/** The bank's right sum, which a sentence may set against the picture's. */
const RIGHT_SUM = '1000';
/** Numbers that are not part of a name, such as "store 2" or "v + 1". */
const FIGURES = /(?<![\w.]|(?:store|region|node|zone|\+)\s)\d+(?:\.\d+)?/gi;

const drawn = (page: Page) => page.locator('.lesson-picture').innerText();

async function expectInView(page: Page, where: string): Promise<void> {
  for (const part of ['[data-caption] > span', '[data-pointed]', '[data-lesson-go]'])
    await expect(page.locator(part).first(), `${where}: ${part}`).toBeInViewport({ ratio: 0.9 });
  await expectWholeLabels(page, where);
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(page.viewportSize()?.width);
}

/** At 200 % zoom, a laptop's window has half its pixels each way. */
async function expectRingAtZoom(page: Page, where: string): Promise<void> {
  await page.setViewportSize({ width: LAPTOP.width / 2, height: LAPTOP.height / 2 });
  await expect(page.locator('[data-pointed]').first(), where).toBeInViewport({ ratio: 0.4 });
  await expect(goButton(page), where).toBeInViewport({ ratio: 0.9 });
  expect((await page.locator('.lesson-picture').boundingBox())?.height, where).toBeGreaterThanOrEqual(130);
}

/** The picture is drawn from the frame, so it judges the figures of the written sentence. */
async function expectPlain(page: Page, caption: string): Promise<void> {
  const figures = caption.match(FIGURES) ?? [];
  const printed = (await drawn(page)).match(/\d+(\.\d+)?/g) ?? [];
  expect.soft([...printed, RIGHT_SUM], caption).toEqual(expect.arrayContaining(figures));
  const pointed = (await page.locator('[data-pointed]').allTextContents()).join(' ');
  for (const figure of caption.split('**')[1]?.match(FIGURES) ?? [])
    expect.soft(pointed, caption).toContain(figure);
  const controls = page.locator(
    ':is(a, button, input, select, summary):not(.term, [inert] *, [data-lesson-try], [data-lesson-again], .lesson-ending *):visible',
  );
  expect.soft(await controls.count(), caption).toBeLessThanOrEqual(16);
  if ((await page.locator('.streams, [data-side]').count()) > 0) return;
  const wordsIn = async (selector: string) =>
    (await page.locator(selector).allInnerTexts()).join(' ').match(/[A-Za-z][\w’]*/g)?.length ?? 0;
  expect.soft((await wordsIn('body')) - (await wordsIn('.sr-only')), caption).toBeLessThanOrEqual(150);
}

for (const design of LEARNING_PATH_IDS)
  for (const [language, colorScheme] of [
    ['en', 'light'],
    ['zh', 'dark'],
  ] as const)
    freshTest(
      `Enter alone walks ${design}, and every stop is whole (${language}) @full`,
      async ({ page }) => {
        await page.addInitScript((id) => localStorage.setItem('raftide.language', id), language);
        await page.emulateMedia({ reducedMotion: 'reduce', colorScheme });
        await watchCanvases(page);
        await page.goto(`./${stepHref({ design, step: 1 })}`);
        await goButton(page).focus();
        const sizes = [LAPTOP, PHONE, LOW_PHONE];
        for (const [step, { stops }] of LEARNING_PATHS[design].entries())
          for (const [index, { id, caption }] of stops.entries()) {
            await expect(panel(page)).toHaveAttribute('data-path-step', String(step + 1));
            if (quizQuestionAt({ design, step: step + 1 })?.before === id) {
              await expect(question(page)).toBeVisible();
              for (const size of sizes) {
                await page.setViewportSize(size);
                await expectInView(page, `the question before ${id} at ${size.width} × ${size.height}`);
              }
              await page.keyboard.press('Enter');
            }
            await expectStop(page, index + 1);
            for (const size of sizes.reverse()) {
              await page.setViewportSize(size);
              await expectInView(page, `${id} at ${size.width} × ${size.height}`);
              if (size === LAPTOP) await expectPlain(page, caption);
            }
            if (index === 1 && stops.length > 2)
              await expectRestored(page, quizQuestionAt({ design, step: step + 1 })?.before === stops[2]?.id);
            await expectRingAtZoom(page, id);
            await expect(goButton(page)).toBeFocused();
            await page.keyboard.press('Enter');
          }
        if (design === 'basics') return expect(panel(page)).toHaveAttribute('data-path', 'rawkv-cdc');
        await expect.poll(() => moment(page)).toMatchObject({ playing: true });
        await page.keyboard.press('Enter');
        await expect(page.locator('[data-view=trade-off]').getByRole('slider')).toBeFocused();
      },
    );

/** Visits the stops of a step that is embedded in an article's column. */
async function expectSubjectsInColumn(page: Page, design: LearningPathId, step: number): Promise<void> {
  await page.setViewportSize({ width: 700, height: 700 });
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto(`./?embed=v1&view=story${stepHref({ design, step })}`);
  await expect(panel(page)).toHaveAttribute('data-path-step', String(step));
  for (const [index, { id }] of must(learningStepAt({ design, step }), 'a step').stops.entries()) {
    if (index > 0) await goButton(page).click();
    if (quizQuestionAt({ design, step })?.before === id) await goButton(page).click();
    await expectStop(page, index + 1);
    await expectInView(page, id);
    await expect(page.locator('[data-pointed]').last(), id).toBeInViewport({ ratio: 0.9 });
    await expect(page.locator('[data-parts~="histories:commits"]', { hasNotText: /\d/ }), id).toHaveCount(0);
    await expect(page.locator('.streams-picture:not(:has(.streams-pipe))'), id).toHaveCount(0);
    await expect(page.getByText(/no data yet|Nothing to compare/), id).toHaveCount(0);
  }
}

freshTest(
  'in a column, undo’s Result keeps its chart and its sums, and leads to the slider',
  async ({ page }) => {
    await expectSubjectsInColumn(page, 'undo', 5);
    const entries = await page.evaluate(() => history.length);
    await goButton(page).click();
    await page.locator('[data-path-vary]').press('Enter');
    await expect(page.locator('[data-view=trade-off]').getByRole('slider')).toBeFocused();
    expect(await page.evaluate(() => history.length), 'the host’s history').toBe(entries);
  },
);

test('after a double click on Trade-off, Back returns to the Result @full', async ({ page }) => {
  await open(page, '#/design/undo/5?look=story');
  await page.locator('[data-path-vary]').evaluate((button: HTMLElement) => {
    button.click();
    button.click();
  });
  await expect(page.locator('[data-view=trade-off]').getByRole('slider')).toBeVisible();
  await page.goBack();
  await expect(panel(page)).toHaveAttribute('data-path-step', '5');
});

test('on a low phone, a Result scrolls to what it points at, and no ring lies on the verbs @full', async ({
  page,
}) => {
  await page.setViewportSize({ ...PHONE, height: 500 });
  await open(page, '#/design/partial-checkpoints/5?stop=9');
  const pointed = page.locator('[data-pointed]');
  await expect(pointed).toBeInViewport({ ratio: 0.9 });
  await expect(page.locator('.lesson-ring')).toHaveCount(1);
  await page.locator('main *').evaluateAll((all) => all.forEach((each) => each.scrollTo(0, 0)));
  await expect(page.locator('.lesson-ring')).toHaveCount(0);
  await expect(pointed).not.toBeInViewport();
});

for (const design of LEARNING_PATH_IDS)
  freshTest(`in a column, every stop of ${design} draws what it names @full`, async ({ page }) => {
    await watchCanvases(page);
    for (const { step } of stepsOfLearningPath(design)) await expectSubjectsInColumn(page, design, step);
  });

/** Leaves the second stop, and comes back to the same picture. */
async function expectRestored(page: Page, isAsked: boolean): Promise<void> {
  const before = await drawn(page);
  await page.keyboard.press('ArrowRight');
  if (isAsked) await page.keyboard.press('ArrowRight');
  await expectStop(page, 3);
  await page.keyboard.press('ArrowLeft');
  await expectStop(page, 2);
  await expect.poll(() => drawn(page)).toBe(before);
}
