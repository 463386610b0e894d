import type { Locator, Page } from '@playwright/test';
import {
  act,
  copyLink,
  expect,
  freshTest,
  linkOf,
  momentOf,
  open,
  openAt,
  openMenu,
  painted,
  pause,
  seek,
  test,
} from './helpers.ts';
import { DemoError, openDemo } from '../src/playwright/index.ts';
import { say, titleOf } from './strings.ts';

const LAPTOP = { width: 1366, height: 650 };

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true }).first();
const sentence = (page: Page) => page.locator('[data-caption]');
const commands = (page: Page) =>
  page.evaluate(async () => (await window.raftide.commands()).map(({ action }) => action).join());

test('the page says what it is, and offers no tool that has nothing to do', async ({ page }) => {
  await page.setViewportSize(LAPTOP);
  await openAt(page, 'a-store-dies', '1s');
  await expect(page.getByRole('banner').getByText(say.app.tagline)).toBeVisible();
  await expect(page.getByRole('banner')).not.toContainText(say.header.hunt);
  await expect(page.getByRole('tab', { name: say.dock.tools.recovery })).toHaveCount(0);
  await copyLink(page).click();
  await expect(page.locator('[data-toast]')).toContainText('only on this computer');
  await (await openMenu(page)).getByRole('button', { name: say.header.about }).click();
  await expect(page.getByRole('dialog', { name: say.fidelity.about })).toContainText(
    'simulated from assumed costs',
  );
});

test('Enter runs the highlighted row of the palette', async ({ page }) => {
  await openAt(page, 'one-write', '0.2s');
  const highlighted = page.locator('[cmdk-item][aria-selected=true]');
  await page.keyboard.press('ControlOrMeta+k');
  await page.locator('[cmdk-input]').fill('put key=disaster value=1');
  await expect(highlighted).toContainText('put key=disaster');
  await page.locator('[cmdk-input]').fill('a disaster with no recovery plan');
  await expect(highlighted).toContainText(titleOf('dr-nothing'));
  await page.keyboard.press('Enter');
  await expect(page).toHaveURL(/dr-nothing/);
});

test('the keyboard reaches the arrows, which leave the centres of the cells free', async ({ page }) => {
  await page.setViewportSize(LAPTOP);
  await openAt(page, 'first-light', '3s');
  await expect(page.locator('.stage-arrow').first()).toBeVisible();
  const covered = await page.locator('[data-ref^="peer:"]').evaluateAll(
    (cells) =>
      cells.filter((cell) => {
        const { x, y, width, height } = cell.getBoundingClientRect();
        return !cell.contains(document.elementFromPoint(x + width / 2, y + height / 2));
      }).length,
  );
  expect(covered).toBe(0);
  await page.keyboard.press(']');
  await expect(page.getByRole('toolbar')).toContainText(
    /Region 1: append from store 1 .*committed up to entry \d+/,
  );
  await page.keyboard.press('Enter');
  await expect(sentence(page)).toContainText('You dropped the append from store 1');
});

test('Messages opens on a Raft exchange, with the stores in view', async ({ page }) => {
  await page.setViewportSize(LAPTOP);
  for (const at of ['2s', '2.35s', '2.99s']) {
    await openAt(page, 'a-store-dies', at, 'messages');
    await painted(page);
    const tool = page.locator('[data-view=spacetime]');
    await expect(tool.locator('p.chart-voice')).toHaveCount(0);
    for (const n of [1, 2, 3])
      await expect(tool.locator(`[data-ref="process:store-${n}"]`).first()).toBeInViewport({ ratio: 0.9 });
  }
});

type Press = (target: Locator) => Promise<void>;

async function dropAVote(page: Page, press: Press): Promise<void> {
  await openAt(page, 'a-store-dies', '2s');
  await act(page, 'kill process=store-1');
  await seek(page, 3.7);
  await press(page.locator('.story-steps button', { hasText: say.story.steps.asksForVotes }));
  await press(button(page, /: vote request from store \d to store [23]/));
  await expect(page.getByRole('toolbar')).toContainText('Vote for me in term');
  await press(button(page, say.arrow.drop));
  await expect(sentence(page)).toContainText('dropped the vote request');
  await pause(page);
  await seek(page, 6.5);
  await expect(sentence(page)).toContainText('It took another election');
}

function writeThrough(victim: string, name: string) {
  return async (page: Page, press: Press): Promise<void> => {
    await openAt(page, 'a-store-dies', '2s');
    await press(page.locator(`[data-ref="${victim}"]`).first());
    await press(button(page, say.offers.labels.kill));
    await pause(page);
    await seek(page, 2.1);
    await press(button(page, say.story.stage.client));
    await press(button(page, say.story.verbs.names['write-key']));
    await pause(page);
    await seek(page, 2.8);
    await expect(page.locator('.story-steps')).toContainText(`waiting: ${name} is down`);
    await seek(page, 8);
    await expect(
      page.locator('.story-steps [data-state=done]', { hasText: say.story.steps.copied }),
    ).toBeAttached();
  };
}

for (const [name, task] of [
  ['a vote request is dropped', dropAVote],
  ['a write is followed through a killed store', writeThrough('store:1', 'store 1')],
  ['a write is followed through a killed capture', writeThrough('process:capture-b', 'capture B')],
] as const) {
  test(`${name} with the mouse, and Undo takes that back`, async ({ page }) => {
    await task(page, (target) => target.click());
    await button(page, say.timeline.undo).click();
    await expect.poll(() => commands(page)).not.toMatch(/put|dropMessage/);
  });

  freshTest(
    `${name} by touch, and its link shows the same in a fresh profile @full`,
    async ({ page: reader, browser, baseURL }) => {
      const page = await browser.newPage({
        baseURL: baseURL ?? '',
        hasTouch: true,
        viewport: { width: 390, height: 844 },
      });
      await task(page, (target) => target.tap());
      await open(reader, await linkOf(page));
      expect(await momentOf(reader)).toEqual(await momentOf(page));
      for (const part of ['[data-caption]', '.story-steps'])
        await expect(reader.locator(part)).toHaveText((await page.locator(part).textContent()) ?? '');
      await page.close();
    },
  );
}

freshTest(
  'a demo drops a vote request, and writes a key through a killed capture @full',
  async ({ page }) => {
    const demo = await openDemo('a-store-dies', { page, url: './', pace: 0, rate: 8, at: '2s' });
    await demo.moveLeader({ region: 4, store: 2, wait: false });
    await demo.play('2ms');
    await demo.show({ rate: 0.001 });
    const vote = async () => (await demo.messages()).find(({ name }) => name.includes('vote request'));
    for (let i = 0; i < 20 && (await vote()) === undefined; i++) await demo.play('400us');
    await demo.choose((await vote())?.ref ?? 'none', /drop|lose/i, { wait: false });
    await demo.show({ rate: 8 });
    await demo.play('2s');
    expect(await demo.sentence()).toContain('The other votes were enough');
    await demo.verb('kill', { wait: false });
    await demo.verb('write-key');
    await expect(page.locator('.story-steps')).toContainText(/replicated \+[2-4]\.\d/);
    await expect(demo.verb(JSON.parse('3'))).rejects.toThrow(DemoError);
  },
);

test('a bank’s client offers a transfer, and an added store one click that fills it', async ({ page }) => {
  await openAt(page, 'txn-bank', '1s');
  await button(page, say.story.stage.client).click();
  await button(page, say.story.verbs.names.transfer).click();
  await pause(page);
  await seek(page, 2.5);
  await expect(sentence(page)).toContainText(/committed/);
  await act(page, 'addStore az=az-1');
  await button(page, say.balance.offer).click();
  await expect(sentence(page)).toContainText(say.balance.did);
});
