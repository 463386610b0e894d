import { writeFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import type { FrameLocator, Locator, Page } from '@playwright/test';
import { must } from '../src/base/assert.ts';
import { libraryDoc } from '../src/scenario/library/index.ts';
import { encodeLink } from '../src/scenario/link/codec.ts';
import { aStoreDiesStory } from '../src/scenario/library/a-store-dies.ts';
import { copiedBy, expect, freshTest, momentOf, open, openTool, test } from './helpers.ts';
import { expectStop, goButton } from './lessons.ts';
import { ANY_TEXT, containing, say, startingWith, youKilled } from './strings.ts';

const PHONE = { width: 390, height: 700 };

const lineOf = (script: Locator, index: number) =>
  script.getByRole('region', { name: say.author.captions }).getByRole('listitem').nth(index);

freshTest(
  'a lesson made with the mouse on the first screen is the same in a link, an embed and a file @full',
  async ({ page, browser }, info) => {
    await open(page, '');
    const playPause = page.locator('.story-play');
    const playPast = (at: number) => expect.poll(async () => (await momentOf(page)).at).toBeGreaterThan(at);
    const capture = 'process:capture-a';
    const stops = [
      { words: 'This capture copies <b>half</b> of the keys.', points: capture, button: 'Kill capture A' },
      { words: 'Now capture A is dead.', points: capture, button: 'And the <i>stores</i>?' },
      { words: '写入不受影响，store 2 照常工作。', points: 'store:2', button: 'Start again' },
    ] as const;
    await playPause.click();
    await page.locator(`.stage [data-ref="${capture}"]`).first().click();
    const script = await openTool(page, say.dock.tools.script);
    const add = async (words: string) => {
      await script.getByLabel(say.author.newCaption).fill(words);
      await script.getByRole('button', { name: say.author.addButton }).click();
      await expect(page.locator('[data-caption]')).toHaveText(words.replaceAll('**', ''));
      await expect(script.getByLabel(say.author.newCaption)).toBeFocused();
    };
    // The first two captions and the click between them are made at one moment.
    await add(stops[0].words.replace('This capture', '**$&**'));
    await page
      .getByRole('button', { name: startingWith(say.story.verbs.names.kill) })
      .first()
      .click();
    await expect(page.locator('[data-caption]')).toContainText(containing(youKilled(ANY_TEXT)));
    await add(stops[1].words);
    const { at } = await momentOf(page);
    await playPause.click();
    await playPast(at + 100_000);
    await page.locator('.stage [data-ref="store:2"]').first().click();
    await add(stops[2].words);
    await lineOf(script, 1).getByLabel(say.author.button).fill(stops[1].button);

    await page.getByRole('button', { name: say.header.share, exact: true }).click();
    const share = page.getByRole('dialog', { name: say.sharing.title });
    await share.getByLabel(say.sharing.asLesson).check();
    const link = await copiedBy(page, share.getByRole('button', { name: say.header.copyLink }));
    const [article, file] = [info.outputPath('article.html'), info.outputPath('lesson.html')];
    writeFileSync(
      article,
      await copiedBy(page, share.getByRole('button', { name: say.sharing.copySnippet })),
    );
    const saving = page.waitForEvent('download');
    await share.getByRole('button', { name: say.sharing.saveOneFile }).click();
    await (await saving).saveAs(file);

    const profile = await browser.newContext({ viewport: PHONE, reducedMotion: 'reduce' });
    const reader = await profile.newPage();
    const read = async (lesson: Page | FrameLocator) => {
      const fingerprints = [];
      for (const [index, { words, points, button }] of stops.entries()) {
        const screen = lesson.locator(`[data-stops="3"][data-stop="${index + 1}"]`);
        await expect(screen.locator('[data-caption]')).toHaveText(words);
        await expect(screen.locator('[data-caption] mark')).toHaveCount(1);
        await expect(screen.locator(`[data-pointed][data-ref="${points}"]`).first()).toBeInViewport();
        const frame = await screen.evaluate(() => window.raftide.frame());
        expect(frame?.captures[0]?.health === 'up').toBe(index === 0);
        fingerprints.push(frame?.fingerprint);
        await screen.getByRole('button', { name: button, exact: true }).click();
      }
      return fingerprints;
    };
    await reader.goto(link);
    const fingerprints = await read(reader);
    expect(fingerprints.at(-1)).toBe((await momentOf(page)).fingerprint);
    await reader.setViewportSize({ width: 716, height: 720 });
    await reader.goto(pathToFileURL(article).href);
    expect(await read(reader.frameLocator('iframe'))).toEqual(fingerprints);
    await profile.setOffline(true);
    await reader.goto(pathToFileURL(file).href);
    expect(await read(reader)).toEqual(fingerprints);
    await profile.close();
  },
);

test('a lesson is edited under Show everything, and a long caption leaves its button in view', async ({
  page,
}) => {
  const beats = ['One.', 'Two.', 'Three.'].map((caption, i) => ({
    id: `caption-${i}`,
    caption,
    points: 'process:capture-b',
    on: { at: 500_000 },
  }));
  const link = await encodeLink({ ...aStoreDiesStory, beats }, { at: null, selection: null, look: 'lesson' });
  await open(page, link.ok ? link.value : '');
  await page.getByRole('button', { name: say.lesson.everything }).click();
  const script = await openTool(page, say.dock.tools.script);
  await script.getByRole('button', { name: say.author.removeAll }).click();
  await script.getByRole('button', { name: say.timeline.undo }).click();
  await script.getByRole('button', { name: say.author.remove(2) }).click();
  const long = `${'x'.repeat(200)}${' and so on'.repeat(170)}`;
  await script.getByLabel(say.author.caption(1), { exact: true }).fill(long);
  await lineOf(script, 0).getByLabel(say.author.button).fill('Go on '.repeat(20));
  await page.getByRole('button', { name: say.lesson.backTo }).click();
  await expectStop(page, 1);
  await expect(page.locator('[data-caption]')).toHaveText(long);
  for (const size of [PHONE, { width: 960, height: 400 }]) {
    await page.setViewportSize(size);
    await expect(goButton(page)).toBeInViewport({ ratio: 1 });
  }
  await page.keyboard.press('ArrowRight');
  await expectStop(page, 2);
  await expect(page.locator('[data-caption]')).toHaveText('Three.');
  await expect(page.locator('[data-pointed]').first()).toBeInViewport();
});

const POINTED = {
  'two-feeds': [
    'region:1',
    'store:2',
    'process:store-1',
    'peer:1@2',
    'process:pd-1',
    'capture:capture-a',
    'changefeed:cf-2',
    'changefeed:cf-1',
    'az:az-1',
    'link:az-1/az-2',
    'stage:chart',
    'stage:tide',
    'tide:checkpoint',
  ],
  'capture-joins': [
    'table:bank.journal',
    'changefeed:cf-1',
    'process:mysql-1',
    'capture:capture-a',
    'tide:resolved-ts',
  ],
  'ckpt-global-vs-partial': ['view:partial/rich', 'stage:chart'],
  'txn-follow': ['txn:pay'],
};

for (const [story, refs] of Object.entries(POINTED))
  test(`in ${story}, each kind of reference highlights something`, async ({ page }) => {
    const beats = refs.map((points, i) => ({
      id: `caption-${i}`,
      caption: `**${i}**`,
      points,
      on: { at: 2_205_000 },
    }));
    const link = await encodeLink(
      { ...must(libraryDoc(story), story), beats },
      { at: null, selection: null, look: 'lesson' },
    );
    await open(page, link.ok ? link.value : '');
    for (const [index, ref] of refs.entries()) {
      await expectStop(page, index + 1);
      await expect(page.locator('[data-pointed]').first(), ref).toBeInViewport();
      await goButton(page).click();
    }
  });

test('a lesson shows the lag chart of a second changefeed, and a message in flight', async ({ page }) => {
  await open(page, '#/two-feeds?t=3s');
  await page.getByRole('button', { name: 'cf-2', exact: true }).click();
  const script = await openTool(page, say.dock.tools.script);
  await script.getByRole('button', { name: say.author.removeAll }).click();
  await script.getByLabel(say.author.newCaption).fill('See **the lag**.');
  await script.getByLabel(say.author.points).first().selectOption(say.author.parts['stage:lag']);
  await script.getByRole('button', { name: say.author.addButton }).click();
  await page.getByRole('button', { name: say.header.share, exact: true }).click();
  const share = page.getByRole('dialog', { name: say.sharing.title });
  await share.getByLabel(say.sharing.asLesson).check();
  await page.goto(await copiedBy(page, share.getByRole('button', { name: say.header.copyLink })));
  await expectStop(page, 1);
  await expect(page.locator('[data-pointed]')).toHaveAttribute('data-parts', 'stage:lag');
  await expect(page.locator('.stage [aria-pressed=true]', { hasText: 'cf-2' })).toBeVisible();

  const points = must(await page.locator('.stage-arrow').first().getAttribute('data-ref'), 'an arrow');
  const beats = [{ id: 'arrow', caption: '**This**', points, on: { at: 3_000_000 } }];
  const link = await encodeLink(
    { ...must(libraryDoc('two-feeds'), 'a story'), beats },
    { at: null, selection: null, look: 'lesson' },
  );
  await open(page, link.ok ? link.value : '');
  await expect(page.locator('.stage-arrow[data-pointed]').first()).toBeVisible();
});
