import { statSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { openDemo } from '../src/playwright/index.ts';
import type { Screen } from '../src/ui/state/screen.ts';
import {
  act,
  copiedBy,
  copyLink,
  expect,
  freshTest as test,
  linkOf,
  open,
  openMenu,
  painted,
  save,
  seek,
} from './helpers.ts';
import { showPixels } from './cheap-page.ts';
import { lacksFfmpeg } from './ffmpeg.ts';
import { expectStop, goButton } from './lessons.ts';
import { say, startingWith } from './strings.ts';

/** A state of the page: the link from which its sender starts, what they do there, and a selector of what they then see. */
type Sent = readonly [name: string, link: string, reach: (page: Page) => Promise<unknown>, shows: string];

const click = (name: string) => (page: Page) => page.getByRole('button', { name }).first().click();
const toStop = (stop: number) => (page: Page) =>
  goButton(page)
    .click()
    .then(() => expectStop(page, stop));
const explore = click(say.lesson.everything);
const [SORTER, PAIR] = ['[data-picture=sorter]', '[data-side=broken]'];

/** A new kind of screen needs its rows here, or the reason why it has none. */
const SCREENS: Record<Screen['kind'], readonly Sent[] | string> = {
  run: [
    ['another view @full', '#/dr-undo?t=3s', click('Sorter'), SORTER],
    [
      'a curve beyond its story’s end @full',
      '#/dr-undo?vary',
      (page) => seek(page, '15s'),
      '.trade-off-mark',
    ],
    [
      'an open log @full',
      '#/a-store-dies?t=3s&sel=region:2',
      (page) => page.locator('.stage-log-button').click(),
      '.log-entries',
    ],
    ['a run as a lesson @full', '#/ack-before-disk?look=lesson', toStop(2), '[data-stop="2"]'],
  ],
  break: [['a broken rule @full', '#/ack-before-disk?t=1s', (page) => page.keyboard.press('b'), PAIR]],
  path: [
    ['the second of two stops at one moment', '#/design/ticdc/2', toStop(2), `[data-stop="2"] ${SORTER}`],
    ['a stop with two runs @full', '#/design/rawkv-cdc/3?stop=4', toStop(5), PAIR],
    ['everything at a stop @full', '#/design/ticdc/2', explore, '[data-verb]'],
    ['a step between its stops @full', '#/design/ticdc/2', (page) => seek(page, '4.5s'), SORTER],
    [
      'a click in a step @full',
      '#/design/ticdc/2',
      (page) => act(page, 'splitRegion region=2').then(() => seek(page, '2.3s')),
      SORTER,
    ],
    [
      'a question @full',
      '#/design/basics/3',
      (page) => expectStop(page, 1).then(() => click(say.lesson.go)(page)),
      '[data-question]',
    ],
  ],
  course: 'a list',
  claims: 'a table, whose rows open as runs',
  builder: 'a form, whose run is shared once it is opened',
  layouts: 'a table, whose cells open as runs',
  hunt: 'a search, whose find opens as a run',
};

async function seen(page: Page, shows: string) {
  await expect(page.locator(shows).first()).toBeVisible();
  await painted(page);
  return page.evaluate(async () => ({
    ...(await window.raftide.moment()),
    sentence: await window.raftide.sentence(),
  }));
}

/** After a reload, the same document may have its keys in another order. */
const withoutDocument = (link: string) => link.replace(/\/run\/[^?]*/, '/run/');

test.use({ reducedMotion: 'reduce', viewport: { width: 1280, height: 720 } });

const KINDS = Object.values(SCREENS).filter((rows) => typeof rows !== 'string');
/** One video for each kind of screen is enough. */
const RECORDED = new Set(KINDS.map((rows) => rows[0]?.[0]));

for (const [name, link, reach, shows] of KINDS.flat())
  test(`a reload, a link, a picture and a script show ${name}`, async ({ page }, testInfo) => {
    await open(page, link);
    await reach(page);
    const sent = await seen(page, shows);
    // Copy link writes the address too, so the address must be there before.
    await expect(page).toHaveURL(await linkOf(page));
    const address = page.url();
    const copied = await copiedBy(page, copyLink(page));
    expect(copied).toBe(address);
    await page.reload();
    expect(await seen(page, shows)).toEqual(sent);

    const share = page.getByRole('button', { name: startingWith(say.header.share) });
    if (!(await share.isVisible())) await openMenu(page);
    await share.click();
    const field = page.getByRole('textbox', { name: say.sharing.link, exact: true });
    await expect.poll(() => field.inputValue().then(withoutDocument)).toBe(withoutDocument(copied));
    const svg = (await save(page, say.sharing.save(say.story.screen, 'SVG'))).toString();
    expect(svg).toContain('>Simulated · ');
    expect(svg.replaceAll(/<[^>]*>|&\w+;|\W/g, '')).toContain(sent.sentence.replaceAll(/\W/g, ''));

    const demo = await openDemo(copied, { page, url: './', pace: 0.3 });
    expect(await page.locator(shows).count()).toBeGreaterThan(0);
    expect(await demo.sentence()).toBe(sent.sentence);
    const video = RECORDED.has(name) ? testInfo.outputPath('screen.mp4') : null;
    test.skip(video !== null && lacksFfmpeg(), 'no ffmpeg');
    if (video !== null) await showPixels(page).then(() => demo.record(video, { fps: 3 }));
    await demo.caption('My own words');
    expect(await demo.sentence()).toBe('My own words');
    if (video === null) return;
    await demo.stopRecording();
    expect(statSync(video).size).toBeGreaterThan(10_000);
  });
