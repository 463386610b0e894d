import type { Locator, Page } from '@playwright/test';
import { must } from '../src/base/assert.ts';
import { PICTURE_IDS, type CaptionPicture, type PictureId } from '../src/model/picture.ts';
import { libraryDoc } from '../src/scenario/library/index.ts';
import { encodeLink } from '../src/scenario/link/codec.ts';
import { showPixels } from './cheap-page.ts';
import { demoOn } from './demo.ts';
import { copiedBy, expect, freshTest, momentOf, open, openTool, save, seek, test } from './helpers.ts';
import { expectStop, goButton } from './lessons.ts';
import { say } from './strings.ts';

const words = say.author;
const STORY = 'h1-transfer-without-flush';

const menu = (within: Locator, name: string) => within.getByRole('combobox', { name });
const shownPicture = (page: Page) => page.locator('[data-caption-picture]');

async function openShare(page: Page): Promise<Locator> {
  await page.getByRole('button', { name: say.header.share, exact: true }).click();
  return page.getByRole('dialog', { name: say.sharing.title });
}

test('captions take the pictures that their author looks at, and Share makes a lesson of them', async ({
  page,
}) => {
  await open(page, `#/${STORY}?t=3.2s`);
  const script = await openTool(page, say.dock.tools.script);
  const form = script.getByRole('group', { name: words.add });
  const add = async (caption: string) => {
    await form.getByLabel(words.newCaption).fill(caption);
    await form.getByRole('button', { name: words.addButton }).click();
  };
  await script.getByRole('button', { name: words.removeAll }).click();
  await expect(menu(form, words.picture)).toHaveValue('clocks');
  await menu(form, words.points).selectOption('clocks:read');
  await menu(form, words.picture).selectOption('log');
  await expect(form.getByRole('status')).toHaveAttribute('data-picture-problem', 'target-not-shown');
  await menu(form, words.picture).selectOption('clocks');
  await expect(form.getByRole('status')).toHaveAttribute('data-picture-problem', 'target-absent');
  await menu(form, words.points).selectOption('store:2');
  await expect(form.getByRole('status')).toHaveCount(0);
  await add('**Store 2** has flushed.');

  await openTool(page, say.dock.tools.messages);
  await page.getByRole('button', { name: words.captionThis }).click();
  await expect(page.locator('.flow-picture .lanes-arrow').first()).toBeVisible();
  await menu(form, words.points).selectOption('store:1');
  await add('**Store 1** hands over.');

  await seek(page, '4s');
  await page.getByRole('button', { name: say.breaking.offer }).click();
  await page.getByRole('button', { name: words.captionThis }).click();
  await menu(form, words.points).selectOption('clocks:read');
  await add('Without the flush, **the read** is stale.');

  const share = await openShare(page);
  await expect(share.getByLabel(say.sharing.asLesson)).toBeChecked();
  const link = await copiedBy(page, share.getByRole('button', { name: say.header.copyLink }));
  await expect(share.getByRole('textbox', { name: say.sharing.demo })).toHaveValue(
    new RegExp(RegExp.escape(new URL(link).hash)),
  );
  await page.goto(link);
  const stops = [
    ['clocks', 'clock:store-2'],
    ['messages', 'process:store-1'],
    ['rule', 'clocks:read'],
  ] as const;
  for (const [index, [picture, part]] of stops.entries()) {
    if (index > 0) await goButton(page).click();
    await expectStop(page, index + 1);
    await expect(shownPicture(page)).toHaveAttribute('data-caption-picture', picture);
    await expect(page.locator('[data-pointed]').first()).toHaveAttribute('data-parts', part);
  }
  await expect(page.locator('[data-parts="clocks:read"]')).toHaveText(['get a → v2', 'get a → v1']);
});

/** For each scenario, the pictures that are tried on it, each with an element that only that picture draws there. */
const DRAWN: Readonly<Record<string, Partial<Record<PictureId, string>>>> = {
  'a-store-dies?t=5s': {
    stage: '.stage-capture',
    cluster: '.stage:not(:has([data-view=tide])) .stage-store',
    tide: '.stage:not(:has(.stage-store)) [data-view=tide]',
    clocks: '[data-parts="clock:store-1"]',
    messages: '.flow-picture .lanes-arrow',
    log: '[data-parts="log:1"]',
    sorter: '[data-parts="sorter:name"]',
    spans: '[data-parts="spans:target"]',
    copies: '[data-parts="copies:capture"]',
    alerts: '.stage-subject .drawing',
  },
  'fr-agent-crash?t=1s&stage=plain': { relay: '[data-parts~="role:leader"]' },
  'one-write?t=1.2s': {
    writes: '.write-scene:not([data-election])',
    election: '.write-scene[data-election]',
  },
  'dr-undo?t=2.5s': {
    accounts: '[data-parts="accounts:sum"]',
    histories: '[data-parts~="histories:commits"]',
  },
  'ddl-column-first?t=1s': { sink: '[data-parts="sink:names"]', gate: '.stage-subject .drawing' },
  'reads-three-ways?t=1s&stage=plain': { reads: '.stage-store' },
  'ckpt-slow-view?t=1s&stage=plain': { views: '.streams-card' },
};

test('the driver can choose each picture @full', async ({ page }) => {
  const tried = Object.values(DRAWN).flatMap((pictures) => Object.keys(pictures));
  expect(PICTURE_IDS.filter((id) => !tried.includes(id))).toEqual(['tracks', 'rule', 'stores']);
  const demo = await demoOn(page, STORY);
  await demo.show({ picture: { show: 'rule', rule: 'R-FLUSH-LEADER' } });
  expect(await page.locator('.breaking-side .drawing').count()).toBe(2);
  await demo.show({ picture: { show: 'rule', rule: 'R-SORT' } });
  expect(await page.locator('.picture-note').count()).toBe(1);
  await demo.show({ picture: { show: 'tracks', from: 3_000_000, to: 4_000_000 } });
  expect(await page.locator('.tracks-picture [data-parts="region:1"]').count()).toBe(1);
  await expect(demo.show({ picture: 'sorter' })).rejects.toThrow('picture: this run has no "sorter"');
  await demo.select('region:2');
  await expect(shownPicture(page)).toHaveCount(0);
  for (const [link, pictures] of Object.entries(DRAWN)) {
    await demo.open(`#/${link}`);
    for (const picture of PICTURE_IDS.filter((id) => id in pictures)) {
      await demo.show({ picture });
      await expect(page.locator(`main ${pictures[picture]}`).first(), picture).toBeVisible();
    }
  }
});

freshTest(
  'a lesson’s video has each caption’s picture, and leaves the page as it was @full',
  async ({ page }) => {
    await showPixels(page);
    await page.setViewportSize({ width: 900, height: 600 });
    const pictures: CaptionPicture[] = [
      { show: 'clocks' },
      { show: 'messages' },
      { show: 'rule', rule: 'R-FLUSH-LEADER' },
    ];
    const beats = pictures.map((picture, i) => ({
      id: `caption-${i}`,
      caption: `Caption ${i}.`,
      on: { at: 3_200_000 },
      picture,
    }));
    const link = await encodeLink(
      { ...must(libraryDoc(STORY), STORY), beats },
      { at: 1_000_000, selection: 'store:1', tool: 'script' },
    );
    await open(page, link.ok ? link.value : '');
    // Each frame of a video is drawn from an SVG image, so note which pictures those have.
    const frames = await page.evaluateHandle(() => {
      const seen: string[] = [];
      const { prototype } = XMLSerializer;
      const serialize = Reflect.get(prototype, 'serializeToString');
      prototype.serializeToString = function (node) {
        seen.push(node.textContent ?? '');
        return serialize.call(this, node);
      };
      return seen;
    });
    await openShare(page);
    expect((await save(page, say.sharing.record)).includes('webm')).toBe(true);
    expect(await frames.jsonValue()).toEqual([
      expect.stringMatching(/Caption 0.*Key a/s),
      expect.stringMatching(/Caption 1.*MsgTimeoutNow/s),
      expect.stringMatching(/Caption 2.*get a → v2.*get a → v1/s),
    ]);
    await expect(page.locator('[data-view=script]')).toBeAttached();
    await expect.poll(async () => (await momentOf(page)).at).toBe(1_000_000);
  },
);
