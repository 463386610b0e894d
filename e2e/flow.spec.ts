import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { axeOn } from './axe.ts';
import { demoOn } from './demo.ts';
import {
  act,
  copiedBy,
  expect,
  freshTest,
  inspector,
  linkOf,
  momentOf,
  open,
  openAt,
  seek,
  test,
  typeIntoPalette,
} from './helpers.ts';
import { badLabels } from './labels.ts';
import { messagesEn, say, startingWith } from './strings.ts';

const flow = (page: Page) => page.locator('[data-view=flow]');
const arrow = (page: Page, name: string | RegExp) => flow(page).getByRole('button', { name });

test('one button opens the flow of a click on a laptop, and an arrow leads to its moment', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  await openAt(page, 'a-store-dies', '2s');
  await page.getByRole('button', { name: startingWith(say.story.verbs.names.move) }).click();
  await page.locator('[data-flow-offer]').click();
  await seek(page, '2.5s');
  await expect(arrow(page, /scanned, initialized/).first()).toBeAttached();
  await expect(flow(page).getByText('Capture B', { exact: true })).toBeInViewport({ ratio: 1 });

  await arrow(page, /^Store \d → Store \d: MsgTimeoutNow$/).click();
  await expect(flow(page).getByText(/^MsgTimeoutNow · Region \d · term \d+$/)).toBeVisible();
  await expect.poll(async () => (await momentOf(page)).at).toBeLessThan(2_005_000);
  await expect(arrow(page, /scanned, initialized/).first()).toBeAttached();
  expect((await axeOn(page).include('.dock').analyze()).violations).toEqual([]);

  await flow(page).getByRole('button', { name: say.spacetime.all }).click();
  await expect(page.getByRole('button', { name: messagesEn.lanes.pd, exact: true })).toBeAttached();
  expect(await linkOf(page)).toContain('messages=all');
});

test('a finished flow opens at its start while the run plays on', async ({ page }) => {
  await page.setViewportSize({ width: 900, height: 650 });
  await openAt(page, 'a-store-dies', '2.32s');
  await page.getByRole('button', { name: startingWith(say.story.verbs.names.merge) }).click();
  await seek(page, '2.8s');
  await page.evaluate(() => window.raftide.play());
  await page.evaluate(() => window.raftide.show({ view: 'messages' }));
  await expect(arrow(page, /client-1: ok$/)).toBeAttached();
  const { at } = await momentOf(page);
  await expect.poll(async () => (await momentOf(page)).at).toBeGreaterThan(at + 50_000);
  await expect(arrow(page, /^PD → Store \d: merge$/)).toBeInViewport();
  await expect(arrow(page, /client-1: ok$/)).not.toBeInViewport();
});

test('on a laptop, All messages has room for the nodes that a barrier passes', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  await open(page, '#/ckpt-global-vs-partial?t=2.5s&tool=messages');
  const all = page.locator('[data-view=spacetime]');
  await expect(all).toContainText(say.spacetime.recentBarrier);
  for (const name of ['global-meta', 'partial-compute-2'])
    await expect(all.getByTitle(name)).toBeInViewport({ ratio: 0.9 });
});

test('the flow grows with the playhead, and leaves as Mermaid and as SVG with a key as text', async ({
  page,
}) => {
  await openAt(page, 'a-store-dies', '2s', 'messages');
  await act(page, 'put key=<b>;x value=1');
  await seek(page, '2.01s');
  await expect(arrow(page, /client-1: ok$/)).toBeVisible();
  await expect(arrow(page, /save checkpoint/)).toHaveCount(0);
  await expect(flow(page).locator('.lanes-mark[data-look=expected]').first()).toBeAttached();
  await seek(page, '3.6s');
  await expect(arrow(page, /save checkpoint/)).toBeAttached();

  await flow(page).getByRole('button', { name: messagesEn.flow.copy }).click();
  await expect
    .poll(() => page.evaluate(() => navigator.clipboard.readText()))
    .toMatch(/^sequenceDiagram\n[^]*#60;b#62;#59;x/);
  const saving = page.waitForEvent('download');
  await flow(page).getByRole('button', { name: messagesEn.flow.save }).click();
  const svg = readFileSync(await (await saving).path(), 'utf8');
  expect(svg).toMatch(/<text[^>]*>save checkpoint</);
  expect(svg).toContain('&lt;b&gt;;x');
  expect(svg).not.toContain('<image');
});

test('all messages leave as Mermaid, with only the kinds that are shown', async ({ page }) => {
  await openAt(page, 'a-store-dies', '2s', 'messages');
  const copy = async () => {
    await page.getByRole('button', { name: say.spacetime.export }).click();
    const source = await copiedBy(page, page.getByRole('button', { name: messagesEn.flow.copy }));
    await page.keyboard.press('Escape');
    return source;
  };
  await expect(page.getByText(say.spacetime.waiting)).toBeHidden();
  expect(await copy()).toMatch(/^sequenceDiagram\n[^]*store_\d->>store_\d: .*\(Msg/);
  await page.getByRole('button', { name: say.spacetime.kinds }).click();
  await page.getByRole('checkbox', { name: /^raft/i }).uncheck();
  await page.keyboard.press('Escape');
  expect(await copy()).not.toContain('(Msg');
});

test('a link opens the flow of a story’s own command, which scrolls on a phone', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await open(page, '#/a-store-dies?t=6s&tool=messages');
  const last = arrow(page, /client-1: ok/).last();
  await expect(last).not.toBeInViewport();
  await last.scrollIntoViewIfNeeded();
  await expect(flow(page).getByText('Store 3', { exact: true })).toBeInViewport({ ratio: 1 });
});

test('on a phone the button of the flow leaves a step the room for its time', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await openAt(page, 'a-store-dies', '2s');
  await page.getByRole('button', { name: startingWith(say.story.verbs.names.move) }).click();
  await page.evaluate(() => window.raftide.pause());
  await seek(page, '2.008s');
  await expect(page.locator('.story-steps p')).toContainText(say.story.steps.freshTimestamps);
  await expect(page.locator('.story-steps p b')).toBeInViewport({ ratio: 0.8 });
  await page.locator('[data-flow-offer]').click();
  await expect(arrow(page, /MsgTimeoutNow$/)).toBeAttached();
});

test('the driver opens the flow of a command that a written caption tells', async ({ page }) => {
  const demo = await demoOn(page, '#/first-light?t=8.3s');
  expect(await demo.flow()).toContainEqual(expect.stringMatching(/^Store \d → Store \d: MsgTimeoutNow$/));
  expect(await badLabels(page)).toEqual([]);
  await demo.seek('0s');
  expect(await demo.flow()).toBeNull();
});

test('Messages draws the selected write, with as many refusals as its waterfall counts', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  await openAt(page, 'a-store-dies', '6.2s');
  await typeIntoPalette(page, 'slowest write');
  const listed = await inspector(page)
    .getByRole('button', { name: /NotLeader/ })
    .innerText();
  await expect(page.locator('.stage')).toBeInViewport({ ratio: 0.95 });
  await page.getByRole('tab', { name: say.dock.tools.messages }).click();
  await expect(flow(page).getByRole('button', { name: /^The put of/ })).toHaveAttribute(
    'aria-pressed',
    'true',
  );
  const labels = await arrow(page, /NotLeader/).evaluateAll((all) => all.map((each) => each.ariaLabel ?? ''));
  const countIn = (text: string) => Number(/×(\d+)/.exec(text)?.[1] ?? 1);
  expect(labels.reduce((sum, label) => sum + countIn(label), 0)).toBe(countIn(listed));
});

freshTest('Messages draws a write whose waterfall arrives after the tab was opened', async ({ page }) => {
  const { promise: released, resolve: release } = Promise.withResolvers<void>();
  await page.route(/\/replay-[\w-]+\.js/, (route) => released.then(() => route.continue()));
  await openAt(page, 'a-store-dies', '6.2s');
  await page.keyboard.press('ControlOrMeta+k');
  await page.getByRole('dialog').getByRole('combobox').fill('slowest write');
  await page.keyboard.press('Enter');
  await page.getByRole('tab', { name: say.dock.tools.messages }).click();
  await expect(page.locator('.tool-empty[aria-busy=true]')).toBeVisible();
  release();
  await expect(arrow(page, /^The put of/)).toHaveAttribute('aria-pressed', 'true');
});
