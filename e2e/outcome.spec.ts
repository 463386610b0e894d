import { execFileSync } from 'node:child_process';
import process from 'node:process';
import type { Page } from '@playwright/test';
import type { Report } from '../src/model/report.ts';
import { staleLeaderStory } from '../src/scenario/library/stale-leader.ts';
import { encodeLink } from '../src/scenario/link/codec.ts';
import { formatAge, secondsWithTenths } from '../src/ui/strings/format.ts';
import { axeOn } from './axe.ts';
import {
  act,
  expect,
  frameOf,
  freshTest,
  open,
  openTool,
  painted as settled,
  seek,
  test,
} from './helpers.ts';
import { ANY_NUMBER, exactly, say, startingWith } from './strings.ts';

const badge = (page: Page) => page.locator('[data-result]');
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

async function ran(page: Page): Promise<void> {
  await expect(page.locator('[data-view=builder]')).toHaveAttribute('data-running', 'false', {
    timeout: 60_000,
  });
}

/** The result gives the words that canvases have painted since, one a line. */
async function watchPaintedWords(page: Page): Promise<() => Promise<string>> {
  const words = await page.evaluateHandle(() => {
    const seen: string[] = [];
    const fillText = Reflect.get(CanvasRenderingContext2D.prototype, 'fillText');
    CanvasRenderingContext2D.prototype.fillText = function (this: CanvasRenderingContext2D, ...given) {
      seen.push(given[0]);
      fillText.apply(this, given);
    };
    return seen;
  });
  return () => words.evaluate((seen) => seen.join('\n'));
}

/** Whether the chart has the shade of a gap in service just left of the playhead, where it has no curve. */
function hasShade(page: Page): Promise<boolean> {
  return page.evaluate(() => {
    const canvas = document.querySelector<HTMLCanvasElement>('.stage canvas');
    const chart = document.querySelector('.stage [data-seeker]')?.getBoundingClientRect();
    if (canvas === null || chart === undefined) return false;
    const { x, y } = canvas.getBoundingClientRect();
    const pixel = canvas
      .getContext('2d')
      ?.getImageData(chart.x + chart.width * 0.6 - x, chart.y + 3 - y, 1, 1);
    const [red = 0, , blue = 0] = pixel?.data ?? [];
    return red - blue > 20;
  });
}

test('the builder counts the writes that wait, and says what an edit changed @full', async ({ page }) => {
  await open(page, '#/new');
  await ran(page);
  await expect(badge(page)).toHaveText(exactly(say.outcome.ok(ANY_NUMBER)));
  for (const store of [1, 2]) {
    await button(page, 'kill').click();
    await page.getByRole('menuitem', { name: say.offers.kill(`store ${store}`), exact: true }).click();
    await ran(page);
  }
  await expect(badge(page)).toHaveText(say.outcome.unavailable);
  await expect(page.locator('[data-figure=slowest] b')).toHaveText(/^3\.\d s$/);
  await expect(page.locator('[data-figure=gap]')).toContainText(/^Writes unavailable ongoingwas 1\.\d s$/);
  await expect(page.locator('[data-effects]')).toContainText(
    /worse: writes are unavailable for [\d.]+ s instead of/,
  );

  const plot = await page.locator('.builder-plot rect').boundingBox();
  for (const drawn of ['[data-gap=open]', '[data-curve=oldest-waiting]', '[data-curve=lag]']) {
    const box = await page.locator(drawn).boundingBox();
    const short = (plot?.x ?? 0) + (plot?.width ?? 0) - (box?.x ?? 0) - (box?.width ?? 0);
    expect(short, `${drawn} reaches the playhead`).toBeLessThan(2);
  }

  await badge(page).click();
  await button(page, say.outcome.toChecks).click();
  await expect(
    page.getByRole('tab', { name: startingWith(say.dock.tools.checks), selected: true }),
  ).toBeVisible();
});

test('the builder does not call an action at the end of the run harmless', async ({ page }) => {
  await open(page, '#/new');
  await expect(page.locator('[data-figure=slowest] b')).toContainText('ms', { timeout: 60_000 });
  await ran(page);
  expect(await act(page, 'kill process=store-1')).toBe('');
  await expect(page.locator('[data-effects]')).toContainText(say.difference.tooSoon);
});

test('the builder keeps actions that come while it runs, and cuts none of their words', async ({ page }) => {
  await open(page, '#/new');
  await expect(page.locator('[data-figure=slowest] b')).toContainText('ms', { timeout: 60_000 });
  await ran(page);
  await page.evaluate(async () => {
    await window.raftide.do('kill process=store-1');
    await window.raftide.do('kill process=store-2');
  });
  const flags = page.locator('.builder-flag button');
  await expect(flags).toHaveCount(2);
  await ran(page);
  await expect(flags).toHaveText(['kill store 1', 'kill store 2']);
  expect(await flags.evaluateAll((all) => all.map((flag) => flag.scrollWidth - flag.clientWidth))).toEqual([
    0, 0,
  ]);
});

test('the builder keeps no dots of former runs', async ({ page }) => {
  await open(page, '#/new');
  for (const load of [
    say.builder.loads.bank,
    say.builder.loads.ycsb,
    say.builder.loads.mixed,
    say.builder.loads.none,
  ]) {
    await button(page, load).click();
    await ran(page);
  }
  await expect(page.locator('.builder-plot circle')).toHaveCount(0);
  await expect(page.locator('[data-figure=slowest] b')).toHaveText('–');
});

freshTest(
  'the verdict and the chart say that writes have no service, and Checks opens by keyboard @full',
  async ({ page }) => {
    await open(page, '#/first-light?t=3s&look=story');
    const painted = await watchPaintedWords(page);
    for (const store of [1, 2]) expect(await act(page, `kill process=store-${store}`)).toBe('');
    await seek(page, '7s');
    await expect(badge(page)).toHaveAttribute('data-result', 'degraded');
    await expect.poll(() => hasShade(page)).toBe(true);
    await expect.poll(painted).toMatch(/\n[34]\.\d s\nand rising\n/);

    await badge(page).press('Enter');
    await expect(badge(page)).toHaveAttribute('data-result', 'degraded');
    const parts = page.getByRole('region', { name: say.outcome.title });
    await expect(parts.locator('dt')).toHaveText([
      say.outcome.parts.waiting,
      say.outcome.parts.safety,
      say.outcome.parts.service,
      say.outcome.parts.delivery,
      say.outcome.parts.notJudged,
    ]);
    await expect(parts).toContainText('All four threads are waiting.');
    expect((await axeOn(page).include('.dock').analyze()).violations).toEqual([]);
    await page.keyboard.press('Escape');
    await expect(parts).toHaveCount(0);
    await expect(badge(page)).toBeFocused();
  },
);

test('in an embed, which has no dock, the badge opens its card by keyboard', async ({ page }) => {
  await page.goto('./?embed=v1&view=story#/first-light?t=3s');
  await page.waitForFunction(() => 'raftide' in window);
  for (const store of [1, 2]) expect(await act(page, `kill process=store-${store}`)).toBe('');
  await seek(page, '7s');
  await badge(page).press('Enter');
  const card = page.getByRole('dialog', { name: say.outcome.title });
  await expect(card.getByRole('term')).toHaveText([
    say.outcome.parts.waiting,
    say.outcome.parts.safety,
    say.outcome.parts.service,
    say.outcome.parts.delivery,
    say.outcome.parts.notJudged,
  ]);
  await expect(card).toContainText('All four threads are waiting.');
  expect((await axeOn(page).include('[role=dialog]').analyze()).violations).toEqual([]);
  await page.keyboard.press('Escape');
  await expect(badge(page)).toBeFocused();
});

test('the page has the outcome of the headless run, and prints one lag', async ({ page }) => {
  await open(page, '#/first-light?t=5s&look=story');
  expect(await act(page, 'fault id=f fault=cut-link from=client-1 to=store-2')).toBe('');
  await seek(page, '15s');
  const { outcome } = await frameOf(page);
  const link = await page.evaluate(async () => {
    const made = await window.raftide.link();
    return made.ok ? made.value : made.error;
  });
  const printed = execFileSync(
    process.execPath,
    ['scripts/raftide.mjs', 'open', link, '--until', '15s', '--json'],
    { encoding: 'utf8' },
  );
  expect(outcome.result).toBe('degraded');
  expect(outcome).toEqual((JSON.parse(printed) as Report).outcome);

  const lagMs = outcome.delivery[0]?.lagMs ?? 0;
  await expect(button(page, `Downstream: ${secondsWithTenths(lagMs * 1_000)} behind`)).toBeVisible();
  const servers = await openTool(page, say.dock.tools.servers);
  await expect(servers.getByText(formatAge(lagMs), { exact: true }).first()).toBeVisible();
});

test('before anything has run nothing holds, and the changefeed is starting', async ({ page }) => {
  await open(page, '#/first-light?t=0s&look=story');
  await expect(badge(page)).toHaveText(say.outcome.notBegun);
  await expect(button(page, 'Downstream: starting')).toBeVisible();
  await seek(page, '15s');
  const { outcome, checks } = await frameOf(page);
  expect(outcome.safety.judged).toBeLessThan(checks.length);
  await expect(badge(page)).toHaveText(say.outcome.ok(outcome.safety.judged));
});

freshTest('a comparison leads with the time without service @full', async ({ page }) => {
  const variant = encodeURIComponent(`--do 'at=3s fault id=f fault=cut-link from=client-1 to=store-2'`);
  await page.goto(`./#/first-light?t=2s&vs=${variant}`);
  const tool = page.getByRole('tabpanel', { name: say.dock.whatIf });
  await expect(tool.locator('[data-effects]')).toContainText(
    /^The variant is worse in 3 of 3 pairs of runs: writes are unavailable for [\d.]+ s/,
    { timeout: 60_000 },
  );
  await expect(tool.locator('[data-result]')).toHaveText([/^OK/, say.outcome.unavailable]);
  const waiting = tool.getByRole('row', { name: startingWith(say.range.rows.unanswered) });
  await expect(waiting.getByRole('cell')).toHaveText(['0 · 0', /^0 · [1-9]/]);
  const painted = await watchPaintedWords(page);
  await seek(page, '4s');
  await expect.poll(painted).toContain(say.latency.variant);
});

test('on a phone every screen of a run has one badge, in sight @full', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  for (const hash of [
    '#/first-light?t=2s&look=story',
    '#/first-light?t=2s&look=instruments',
    '#/design/basics/3',
  ]) {
    await page.goto('about:blank');
    await open(page, hash);
    if (hash.includes('design')) await page.locator('[data-lesson-explore]').click();
    await expect(badge(page)).toBeInViewport({ ratio: 1 });
    await expect(button(page, say.header.copyLink)).toBeInViewport({ ratio: 1 });
  }
});

freshTest('a run claims to have every write only until it has lost one', async ({ page }) => {
  const claims = /every write up to|replicated below|final below|writes replicated|is fully caught up/;
  const link = await encodeLink(
    { ...staleLeaderStory, rules: { off: ['R-CHECK-LEADER'] } },
    { at: 0, selection: null },
  );
  if (!link.ok) throw new Error(link.error);
  await open(page, link.value);
  const wordsAt = async (at: string) => {
    await seek(page, at);
    await settled(page);
    const paintedWords = await watchPaintedWords(page);
    // Another width makes every canvas paint again.
    await page.setViewportSize({ width: (page.viewportSize()?.width ?? 0) + 1, height: 900 });
    await expect.poll(paintedWords).toContain('Checkpoint');
    return `${await paintedWords()}\n${await page.locator('body').innerText()}`;
  };
  expect(await wordsAt('1.9s')).toMatch(/final below.*replicated below.*every write up to/s);
  expect(await wordsAt('8.6s')).not.toMatch(claims);
  expect(await wordsAt('1h')).not.toMatch(claims);
  const [delivery] = (await frameOf(page)).outcome.delivery;
  await expect(page.locator('.stage-target')).toContainText(`${delivery?.wrong} keys are wrong`);
});
