import { buffer } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect } from '@playwright/test';
import type { Locator, Page, Worker } from '@playwright/test';
// For the type of `window.raftide`.
import type {} from '../src/app/api.ts';
import type { WordedFrame } from '../src/model/page-api.ts';
import type { ToolId } from '../src/scenario/link/viewpoint.ts';
import { say, startingWith } from './strings.ts';

export { expect };
export { endVisit, freshTest, test } from './fixtures.ts';

/** Opens the page at `hash` (`#/first-light`, or a whole link) and waits until a run stands on it; '': as a first visit does. */
export async function open(page: Page, hash = '#/first-light'): Promise<void> {
  await page.goto(hash.startsWith('http') ? hash : `./${hash}`);
  await page.waitForFunction(() => 'raftide' in window);
  await page.evaluate(async () => {
    await window.raftide.ready;
    await document.fonts.ready;
  });
  await expect(copyLink(page)).toBeEnabled();
}

/** The header's Copy link: some tools have one of their own. */
export function copyLink(page: Page): Locator {
  return page.getByRole('banner').getByRole('button', { name: say.header.copyLink });
}

/** Opens a story and holds it at a moment. With a `tool` the dock is open, so an action keeps the script and does not play. */
export async function openAt(page: Page, story: string, at: string, tool?: ToolId): Promise<void> {
  await open(page, tool === undefined ? `#/${story}?t=${at}` : `#/${story}?t=${at}&tool=${tool}`);
  await pause(page);
}

export async function pause(page: Page): Promise<void> {
  await page.evaluate(() => window.raftide.pause());
}

export async function seek(page: Page, at: string | number): Promise<void> {
  const error = await page.evaluate(async (where) => {
    const sought = await window.raftide.seek(where);
    await window.raftide.idle();
    return sought.ok ? '' : sought.error;
  }, at);
  expect(error).toBe('');
}

/** Waits until the engine has answered everything, and the canvases have drawn the answer. */
export async function painted(page: Page): Promise<void> {
  await page.evaluate(async () => {
    await window.raftide.idle();
    // A canvas asks for its frame when React has rendered, which may itself take until the next one.
    for (let i = 0; i < 3; i++) await new Promise(requestAnimationFrame);
  });
}

export async function frameOf(page: Page): Promise<WordedFrame> {
  // Playwright copies a text several times as fast as an object.
  const text = await page.evaluate(async () => {
    await window.raftide.idle();
    return JSON.stringify(await window.raftide.frame());
  });
  const frame: WordedFrame | null = JSON.parse(text);
  if (frame === null) throw new Error('nothing stands on the page');
  return frame;
}

/** Simulated moment and fingerprint, as the engine has them. */
export async function momentOf(page: Page): Promise<{ at: number; fingerprint: string }> {
  const { at, fingerprint } = await frameOf(page);
  return { at, fingerprint };
}

export const upstream = (frame: WordedFrame): WordedFrame['regions'] =>
  frame.regions.filter((region) => region.cluster === 'upstream');

/**
 * Lets simulated time go on, in steps, until the picture shows `wanted`; fails after `withinS` simulated seconds.
 * How far it goes depends on the run alone, not on the machine.
 */
export async function until(
  page: Page,
  what: string,
  wanted: (frame: WordedFrame) => boolean,
  withinS = 8,
  stepS = 0.1,
): Promise<WordedFrame> {
  let frame = await frameOf(page);
  const from = frame.at;
  while (!wanted(frame)) {
    expect(frame.at - from, `${what} within ${withinS} s of simulated time`).toBeLessThan(withinS * 1e6);
    await seek(page, frame.at / 1e6 + stepS);
    frame = await frameOf(page);
  }
  return frame;
}

/** A thing of the stage, by the name that a person using a screen reader hears. */
export function thing(page: Page, name: string | RegExp): Locator {
  return page.locator('.stage').getByRole('button', { name }).first();
}

/** The name of the cell that leads a Region. */
export function leaderName(region: number, store: number | '\\d+' = '\\d+'): RegExp {
  return new RegExp(`^Region ${region}, store ${store}, (new )?leader`);
}

/** The tabs of the bottom panel. */
export const TAB_NAMES = [
  say.dock.tools.checks,
  say.dock.tools.log,
  say.dock.tools.tracks,
  say.dock.tools.messages,
  say.dock.tools.inspector,
  say.dock.tools.rules,
  say.dock.whatIf,
  say.dock.tools.script,
  say.dock.tools.recovery,
  say.dock.tools.console,
] as const;

/** The views inside the bottom panel's tabs, by name, each with its tab's name and its own id. */
const VIEWS: Readonly<Record<string, readonly [string, ToolId]>> = {
  [say.dock.tools.servers]: [say.dock.tools.inspector, 'servers'],
  [say.dock.tools.heat]: [say.dock.tools.tracks, 'heat'],
  [say.dock.tools.timers]: [say.dock.tools.inspector, 'timers'],
  [say.dock.tools.variant]: [say.dock.whatIf, 'variant'],
  [say.dock.tools.range]: [say.dock.whatIf, 'range'],
};

/** The names of all tabs and views that `openTool` can open. */
export const TOOL_NAMES = [...TAB_NAMES, ...Object.keys(VIEWS)];

/** The link to the run as it stands. */
export async function linkOf(page: Page): Promise<string> {
  const link = await page.evaluate(() => window.raftide.link());
  if (!link.ok) throw new Error(link.error);
  return link.value;
}

/** Opens a tab or view of the bottom panel with the mouse. */
export async function openTool(page: Page, name: string): Promise<Locator> {
  const [tab, view] = VIEWS[name] ?? [name];
  const panel = await openTab(page, tab);
  if (view === undefined) return panel;
  const choice = panel.getByRole('button', { name: startingWith(name) }).first();
  // What if? has no button for a range of values where the scenario has none to offer.
  if ((await choice.count()) === 0) await page.evaluate((id) => window.raftide.show({ view: id }), view);
  else await choice.click();
  await expect(panel.locator('[data-view]').first()).toBeVisible();
  await page.evaluate(() => window.raftide.idle());
  return panel;
}

async function openTab(page: Page, name: string): Promise<Locator> {
  const dock = page.getByRole('region', { name: say.dock.title, exact: true });
  const panel = dock.getByRole('tabpanel', { name });
  await expect(dock.getByRole('tab').first()).toBeVisible();
  // The first screen names its tools only once the dock is open.
  if ((await dock.getByRole('tab').count()) === 1) await dock.locator('.dock-toggle').click();
  const tab = dock.getByRole('tab', { name: startingWith(name) });
  // It has a tab only where there is something to recover.
  if (name === say.dock.tools.recovery && (await tab.count()) === 0)
    await page.evaluate(() => window.raftide.show({ view: 'recovery' }));
  else if ((await tab.getAttribute('aria-selected')) !== 'true') await tab.click();
  await expect(panel.locator('[data-view]').first()).toBeVisible();
  await page.evaluate(() => window.raftide.idle());
  return panel;
}

/** The inspector, in its own tab or beside another tool. */
export function inspector(page: Page): Locator {
  return page.locator('[data-view="inspector"]');
}

/** Opens the header's Menu. */
export async function openMenu(page: Page): Promise<Locator> {
  await page.getByRole('banner').getByRole('button', { name: say.header.menu }).click();
  return page.getByRole('dialog', { name: say.header.menu });
}

export async function chooseInMenu(page: Page, name: string): Promise<void> {
  await (await openMenu(page)).getByRole('button', { name, exact: true }).click();
}

/** Presses a button in the card of the run's timers. */
export async function chooseInTimers(page: Page, name: string): Promise<void> {
  await page.locator('button[data-timers]:visible').click();
  await page.getByRole('dialog', { name: say.timers.title }).getByRole('button', { name }).click();
}

/** Opens the trade-off screen with the setting and range that its form proposes. */
export async function openTradeOff(page: Page): Promise<void> {
  await (
    await openTool(page, say.dock.tools.range)
  )
    .getByRole('button', { name: say.tradeOff.card.run })
    .click();
}

/** Right-clicks a thing and chooses from its menu. */
export async function choose(page: Page, target: Locator, words: string): Promise<void> {
  await target.click({ button: 'right' });
  await page.getByRole('menuitem', { name: words, exact: true }).click();
  await page.evaluate(() => window.raftide.idle());
}

/** What was done must be told in the log, and flagged on the run strip. */
export async function expectAnnounced(page: Page, words: string): Promise<void> {
  const log = await openTool(page, say.dock.tools.log);
  // A selection narrows the log.
  const everything = log.getByRole('button', { name: say.log.wholeCluster, exact: true });
  if ((await everything.count()) > 0) await everything.click();
  await page.getByRole('searchbox', { name: say.log.filter }).fill(words);
  await expect(page.getByRole('log').getByRole('button').filter({ hasText: words }).first()).toBeVisible();
  await expect(
    page.getByRole('button', { name: new RegExp(`^${RegExp.escape(words)}, at `) }).first(),
  ).toBeAttached();
}

/** Opens the palette with its keys, types, and takes the first thing it offers. */
export async function typeIntoPalette(page: Page, words: string): Promise<void> {
  await page.keyboard.press('ControlOrMeta+k');
  await expect(page.getByRole('dialog').getByRole('combobox')).toBeFocused();
  await page.keyboard.type(words);
  await page.keyboard.press('Enter');
  await expect(page.getByRole('dialog')).toHaveCount(0);
  await page.evaluate(() => window.raftide.idle());
}

/** What `press` puts on the clipboard, which the page does some time after the click. */
export async function copiedBy(page: Page, press: Locator): Promise<string> {
  const read = () => page.evaluate(() => navigator.clipboard.readText());
  // All tests share one clipboard: what another has left there must not pass for what is copied here.
  await page.evaluate(() => navigator.clipboard.writeText(''));
  await press.click();
  await expect.poll(read).not.toBe('');
  return read();
}

/** Calls `window.raftide.do` and gives the refusal, '' when it was carried out. */
export function act(page: Page, action: string): Promise<string> {
  return page.evaluate(async (text) => {
    const done = await window.raftide.do(text);
    await window.raftide.idle();
    return done.ok ? '' : done.error;
  }, action);
}

/** By how many pixels the story or its stage scrolls. */
export function scrollOf(page: Page): Promise<number> {
  return page
    .locator('.story, .story-body, .streams, .streams-clusters')
    .evaluateAll((all) => Math.max(...all.map((each) => each.scrollHeight - each.clientHeight)));
}

/** The file that a button saves. */
export async function save(page: Page, button: string): Promise<Buffer> {
  const saving = page.waitForEvent('download', { timeout: 90_000 });
  await page.getByRole('button', { name: button }).click();
  return buffer(await (await saving).createReadStream());
}

/** Waits until only the page's worker and up to two spares are left, and no spare is called for half a second. */
export async function expectWorkersAtRest(page: Page): Promise<void> {
  const isCalled = (worker: Worker) =>
    worker
      .evaluate(
        () =>
          new Promise((resolve) => {
            self.addEventListener('message', () => resolve(true), { once: true });
            setTimeout(() => resolve(false), 500);
          }),
      )
      // It was ended meanwhile.
      .catch(() => true);
  await expect.poll(() => page.workers().length).toBeLessThanOrEqual(3);
  // A worker that is ended while it starts never answers.
  const unanswered = () => sleep(3_000, [true]);
  await expect
    .poll(() => Promise.race([Promise.all(page.workers().slice(1).map(isCalled)), unanswered()]))
    .not.toContain(true);
}
