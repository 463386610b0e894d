import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import process from 'node:process';
import { pathToFileURL } from 'node:url';
import type { Page } from '@playwright/test';
import { TOOL_PANEL_IDS } from '../src/scenario/link/viewpoint.ts';
import type { ToolId } from '../src/scenario/link/viewpoint.ts';
import { isWhatIf, tabOf } from '../src/ui/base/tool-keys.ts';
import * as words from '../src/ui/strings/en/dock.ts';
import { partOf } from '../tests/matrix.ts';
import { endVisit, expect, freshTest, open, save, test } from './helpers.ts';
import { BROWSERS } from './other-browsers.ts';
import type { Tab } from './other-browsers.ts';
import { BROWSER_STORIES } from './stories.ts';
import { say, startingWith, zh } from './strings.ts';

/** Loads the page anew, and collects from then on what it throws. */
async function visit(tab: Tab, url: string): Promise<void> {
  await tab.goto('about:blank');
  await tab.goto(url);
  await expect.poll(() => tab.evaluate(() => 'raftide' in window), { timeout: 60_000 }).toBe(true);
  await tab.evaluate(() => {
    const note = (error: unknown) => document.body.setAttribute('data-thrown', String(error));
    addEventListener('error', ({ message }) => {
      // A browser uses this event, although nothing was thrown, to say that it will report an element's new size in the next frame.
      if (!message.startsWith('ResizeObserver loop')) note(message);
    });
    addEventListener('unhandledrejection', (event) => note(event.reason));
    return window.raftide.ready;
  });
}

/** The text of the error box, or else of an uncaught error. */
const problem = (tab: Tab) =>
  tab.evaluate(
    () => document.querySelector('[role=alertdialog]')?.textContent ?? document.body.dataset['thrown'] ?? '',
  );

const caption = (tab: Tab) => tab.evaluate(() => document.querySelector('[data-caption]')?.textContent ?? '');

/** The open tool, and how it stands in the window. */
const dock = (tab: Tab) =>
  tab.evaluate(() => {
    const panel = document.querySelector('.dock [role=tabpanel]');
    const view = panel?.querySelector<HTMLElement>('[data-view]');
    const bottomOf = (selector: string) => document.querySelector(selector)?.getBoundingClientRect().bottom;
    const top = document.querySelector('.dock')?.getBoundingClientRect().top ?? 0;
    return {
      tool: panel?.getAttribute('aria-label'),
      isFilled: (view?.offsetHeight ?? 0) > 100 && view?.innerText.trim() !== '',
      coversStory: (bottomOf('.story-play') ?? Infinity) > top,
    };
  });

const seek = (tab: Tab, at: string) =>
  tab.evaluate(async (moment) => {
    await window.raftide.pause();
    await window.raftide.seek(moment);
    const { fingerprint, events } = await window.raftide.report();
    return { fingerprint, events };
  }, at);

/** Saves the story as a PNG, and tells where it has the dark theme's light ink. The Share dialog must be open. */
const savedPng = (tab: Tab) =>
  tab.evaluate(async () => {
    const png = await new Promise<Blob>((resolve) => {
      HTMLAnchorElement.prototype.click = () => undefined;
      URL.createObjectURL = (blob) => {
        resolve(blob as Blob);
        return '';
      };
      document.querySelector<HTMLElement>('[aria-label$=PNG]')?.click();
    });
    const image = await createImageBitmap(png);
    const pen = new OffscreenCanvas(image.width, image.height).getContext('2d');
    const pane = document.querySelector('[data-view=story]')?.getBoundingClientRect();
    if (pen === null || pane === undefined) throw new Error('no canvas, or no story');
    pen.drawImage(image, 0, 0);
    const hasInk = ({ x, y, width, height }: DOMRect) =>
      pen
        .getImageData(2 * (x - pane.x), 2 * (y - pane.y), 2 * width, 2 * height)
        .data.some((value, i) => i % 4 === 0 && value > 120);
    const inkIn = (selector: string) => [
      ...new Set(
        [...document.querySelectorAll(selector)].map((each) => hasInk(each.getBoundingClientRect())),
      ),
    ];
    return {
      rings: inkIn('.stage-detail svg'),
      sentence: inkIn('[data-caption]'),
      topEdge: hasInk(new DOMRect(pane.x, pane.y, pane.width, 1)),
    };
  });

function fingerprintInNode(link: string, until: string): string {
  const args = ['scripts/raftide.mjs', 'open', link, '--until', until, '--json'];
  return JSON.parse(execFileSync(process.execPath, args, { encoding: 'utf8' })).fingerprint;
}

async function expectFirstVisitToShareItsRun(tab: Tab): Promise<void> {
  await expect.poll(() => caption(tab)).not.toBe('');
  const at = () => tab.evaluate(async () => (await window.raftide.frame())?.at ?? 0);
  await expect.poll(at).toBeGreaterThan(await at());

  // The first link needs a script that is not yet fetched, and WebKit allows copying only during the click.
  await tab.click(say.header.copyLink);
  let answer: string | undefined;
  await expect
    .poll(async () => {
      const text = await tab.evaluate(() => document.body.innerText);
      return (answer = /Link copied|blocked clipboard access/.exec(text)?.[0]);
    })
    .toBeDefined();
  expect(answer).toBe('Link copied');

  await seek(tab, '3s');
  expect(await tab.evaluate(async () => (await window.raftide.do('kill process=store-1')).ok)).toBe(true);
  const { fingerprint } = await seek(tab, '3.6s');
  await expect.poll(() => caption(tab)).toMatch(/store 1/i);
  // The link goes into the address bar as well as to the clipboard.
  await tab.click(say.header.copyLink);
  await expect.poll(() => tab.evaluate(() => location.hash)).toContain('t=3.6s');
  expect(await problem(tab)).toBe('');

  const link = await tab.evaluate(() => location.href);
  await visit(tab, link);
  expect(await tab.evaluate(async () => (await window.raftide.frame())?.fingerprint)).toBe(fingerprint);
  expect(fingerprintInNode(link, '3.6s')).toBe(fingerprint);
  expect(await problem(tab)).toBe('');
}

const LESSON = '#/design/undo/3';

async function saveLesson(page: Page, file: string): Promise<void> {
  await open(page, LESSON);
  await page.getByRole('button', { name: say.header.menu }).click();
  await page.getByRole('button', { name: startingWith(say.header.share) }).click();
  writeFileSync(file, await save(page, say.sharing.saveOneFile));
  await endVisit(page);
}

async function expectLessonToPlay(tab: Tab, file: string): Promise<void> {
  await visit(tab, pathToFileURL(file).href);
  await expect.poll(() => tab.evaluate(() => document.querySelector('[data-stop="1"]') !== null)).toBe(true);
  await tab.click('Read the changes');
  await expect.poll(() => caption(tab)).toContain('the inverse');
  // The report is in a module that the engine loads on demand.
  expect((await seek(tab, '7s')).fingerprint).toBe(fingerprintInNode(LESSON, '7s'));
  expect(await problem(tab)).toBe('');
}

for (const browser of BROWSERS)
  test.describe(browser.name, () => {
    test.skip(
      !browser.installed && process.env['NEEDS_PROGRAMS'] === undefined,
      `${browser.name} is not installed (Debian: ${browser.packages})`,
    );
    const inTab = test.extend<{ tab: Tab }>({
      tab: async ({ baseURL }, provide, testInfo) => {
        const tab = await browser.open(testInfo.outputPath('home'));
        try {
          await visit(tab, baseURL ?? '');
          await provide(tab);
        } finally {
          await tab.close();
        }
      },
    });

    // Starting a browser costs more than either check, so they share one.
    inTab(
      'a first visit shares a link that opens as in Node, and a saved lesson plays from disk',
      async ({ tab, page }, info) => {
        await expectFirstVisitToShareItsRun(tab);
        const file = info.outputPath('lesson.html');
        await saveLesson(page, file);
        await expectLessonToPlay(tab, file);
      },
    );

    inTab(
      'the tools of the dock open under the stage, and a reload keeps the last @full',
      async ({ tab, baseURL }) => {
        await visit(tab, `${baseURL}#/a-store-dies`);
        await seek(tab, '4.76s');
        await tab.click(say.dock.title);
        await expect
          .poll(() => dock(tab))
          .toEqual({ tool: say.dock.tools.log, isFilled: true, coversStory: false });
        for (const tool of partOf(TOOL_PANEL_IDS, 2)) {
          await tab.evaluate(async (view) => (await window.raftide.show({ view: view as ToolId })).ok, tool);
          const opened = {
            tool: isWhatIf(tool) ? words.dock.whatIf : words.dock.tools[tabOf(tool)],
            isFilled: true,
            coversStory: false,
          };
          await expect.poll(() => dock(tab)).toEqual(opened);
          expect(await problem(tab), tool).toBe('');
        }
        await tab.click(say.dock.tools.messages);
        await expect.poll(() => tab.evaluate(() => location.hash)).toContain('tool=messages');
        await visit(tab, await tab.evaluate(() => location.href));
        await expect
          .poll(() => dock(tab))
          .toEqual({ tool: say.dock.tools.messages, isFilled: true, coversStory: false });
        await expect.poll(() => caption(tab)).toContain('Store 3 has crashed');
        expect(await problem(tab)).toBe('');
      },
    );

    inTab(
      'a dark PNG in Chinese has its timer rings, and its sentence is not cut off @full',
      async ({ tab, baseURL }) => {
        await tab.evaluate(() => {
          localStorage.setItem('raftide.theme', 'dark');
          localStorage.setItem('raftide.language', 'zh');
        });
        await visit(tab, `${baseURL}#/txn-follow?t=1s&tool=log`);
        const has = (selector: string) =>
          tab.evaluate((wanted) => document.querySelector(wanted) !== null, selector);
        await expect.poll(() => has('.stage-detail svg')).toBe(true);
        await tab.click(zh.header.share);
        await expect.poll(() => has('[aria-label$=PNG]')).toBe(true);
        expect(await savedPng(tab)).toEqual({ rings: [true], sentence: [true], topEdge: false });
      },
    );

    inTab('stories have the fingerprints that they have in Node @full', async ({ tab }) => {
      inTab.setTimeout(BROWSER_STORIES.length * 60_000);
      for (const { scenario, untilMs, fingerprint, events } of partOf(BROWSER_STORIES)) {
        expect(await tab.evaluate(async (id) => (await window.raftide.load(id)).ok, scenario)).toBe(true);
        expect(await seek(tab, `${untilMs}ms`), scenario).toEqual({ fingerprint, events });
        expect(await problem(tab), scenario).toBe('');
      }
    });
  });

freshTest('the page does without what an iPhone or a page over plain http lacks @full', async ({ page }) => {
  await page.addInitScript(() => {
    for (const name of ['requestIdleCallback', 'cancelIdleCallback']) Reflect.deleteProperty(window, name);
    for (const name of ['clipboard', 'serviceWorker']) Reflect.deleteProperty(Navigator.prototype, name);
    for (const name of ['fullscreenElement', 'fullscreenEnabled', 'exitFullscreen'])
      Reflect.deleteProperty(Document.prototype, name);
    Reflect.deleteProperty(Element.prototype, 'requestFullscreen');
  });
  await open(page, '');
  await page.keyboard.press('f');
  await page.getByRole('button', { name: say.header.copyLink }).click();
  await expect(page.getByText(say.errors.clipboard)).toBeVisible();
  await page.getByRole('button', { name: say.header.share, exact: true }).click();
  await page.getByRole('button', { name: say.sharing.copySnippet }).click();
  await expect(page.getByText(say.sharing.clipboard)).toBeVisible();
  await expect(page.getByRole('alertdialog')).toHaveCount(0);
});

freshTest('a browser that refuses workers gets an error, not an empty stage', async ({ page }) => {
  await page.addInitScript(() => Reflect.deleteProperty(window, 'Worker'));
  await page.goto('./#/design/undo/3');
  await expect(page.getByRole('alertdialog')).toContainText('the worker could not be started');
});
