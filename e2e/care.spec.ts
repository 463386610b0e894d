import type { Page } from '@playwright/test';
import { encodeLink } from '../src/scenario/link/codec.ts';
import { libraryDoc } from '../src/scenario/library/index.ts';
import {
  act,
  expect,
  frameOf,
  freshTest,
  inspector,
  leaderName,
  momentOf,
  open,
  openAt,
  openTool,
  painted,
  seek,
  test,
  thing,
  TAB_NAMES,
  typeIntoPalette,
  until,
  upstream,
} from './helpers.ts';
import { chooseByKeys, focusByArrows, tabTo } from './keys.ts';
import { ANY_TEXT, containing, exactly, say, startingWith } from './strings.ts';

/** What the page does is done by keyboard alone, is told to a screen reader, and needs no motion. */

const dialog = (page: Page) => page.getByRole('dialog');
const idle = (page: Page) => page.evaluate(() => window.raftide.idle());

async function closeDialog(page: Page): Promise<void> {
  await page.keyboard.press('Escape');
  await expect(dialog(page)).toHaveCount(0);
}

test.describe('by keyboard alone', () => {
  test('time: play, rates, steps, seeking, running until something, undo, redo, a former future @full', async ({
    page,
  }) => {
    await open(page, '#/first-light?tool=script');
    await expect(page.getByRole('button', { name: say.timeline.pause, exact: true })).toBeVisible();
    await page.keyboard.press('Space');
    await expect(page.getByRole('button', { name: say.timeline.play, exact: true })).toBeVisible();
    const speed = page.getByRole('combobox', { name: say.story.transport.speed });
    const normal = await speed.inputValue();
    await page.keyboard.press('w');
    await expect(speed).not.toHaveValue(normal);
    await page.keyboard.press('s');
    await expect(speed).toHaveValue(normal);

    await page.keyboard.press('d');
    await idle(page);
    let { at } = await momentOf(page);
    for (const key of ['.', 'm', 't']) {
      await page.keyboard.press(key);
      await idle(page);
      const now = await momentOf(page);
      expect(now.at, key).toBeGreaterThanOrEqual(at);
      at = now.at;
    }
    await page.keyboard.press(',');
    await idle(page);
    expect((await momentOf(page)).at).toBeLessThan(at);

    await page.keyboard.press('u');
    await expect(page.getByRole('radio', { name: say.until.caption })).toBeVisible();
    await tabTo(page, page.getByRole('radio', { name: say.until.leader }));
    await page.keyboard.press('ArrowDown');
    await page.keyboard.press('Enter');
    await expect(page.getByText(startingWith(say.until.met(ANY_TEXT)))).toBeVisible();

    await page.keyboard.press('Home');
    await idle(page);
    expect((await momentOf(page)).at).toBe(0);
    await page.keyboard.press('Shift+d');
    await idle(page);
    const here = await momentOf(page);
    await typeIntoPalette(page, 'put key=g value=hello');
    await page.keyboard.press('ControlOrMeta+z');
    await idle(page);
    await expect(page.getByRole('button', { name: say.timeline.redo })).toBeEnabled();
    await page.keyboard.press('ControlOrMeta+Shift+z');
    await idle(page);
    await page.keyboard.press('d');
    await idle(page);

    // Act at an earlier moment, save that action as an alternative to compare, and reopen the alternative with the keyboard.
    await seek(page, here.at / 1e6 - 1);
    await typeIntoPalette(page, 'put key=m value=other');
    await page.keyboard.press('v');
    for (const name of [say.dock.tools.tries, say.timeline.tryElse, 'Put key=m value=other']) {
      await tabTo(page, page.getByRole('button', { name }).first());
      await page.keyboard.press('Enter');
      await idle(page);
    }
    await expect
      .poll(() => page.evaluate(async () => (await window.raftide.commands()).map(({ action }) => action)))
      .toContain('put key=m value=other');
  });

  test('acting: split, merge, transfer, kill and restart, pause and resume, a cut zone and its healing @full', async ({
    page,
  }) => {
    await openAt(page, 'first-light', '3s', 'log');
    const forward = async (what: string, wanted: Parameters<typeof until>[2]) =>
      until(page, what, wanted, 12, 0.4);
    const before = upstream(await frameOf(page)).length;

    await focusByArrows(page, leaderName(2));
    await chooseByKeys(page, 'Split Region 2 in the middle');
    const split = await forward('two halves', (frame) => upstream(frame).length === before + 1);
    const half = Math.max(...upstream(split).map(({ id }) => id));
    await forward('a leader of the new half', (frame) =>
      upstream(frame).some(({ id, leader }) => id === half && leader !== 0),
    );
    await typeIntoPalette(page, `mergeRegion region=${half} target=2`);
    const merged = await forward('one Region again', (frame) => upstream(frame).length === before);

    const { leader = 1, stores = [] } = upstream(merged).find(({ id }) => id === 3) ?? {};
    const next = stores.find((store) => store !== leader) ?? 1;
    await focusByArrows(page, leaderName(3));
    await chooseByKeys(page, `Transfer leader of Region 3 to store ${next}`);
    await forward('the chosen leader', (frame) =>
      upstream(frame).some((row) => row.id === 3 && row.leader === next),
    );

    const health =
      (id: string, wanted: string) => (frame: { processes: readonly { id: string; health: string }[] }) =>
        frame.processes.some((row) => row.id === id && row.health === wanted);
    await focusByArrows(page, /^Capture A(, owner)?$/);
    await chooseByKeys(page, 'Kill capture A');
    await forward('it is down', health('capture-a', 'down'));
    await focusByArrows(page, /^Capture A, down/);
    await chooseByKeys(page, 'Restart capture A');
    await forward('it is up', health('capture-a', 'up'));
    await typeIntoPalette(page, 'Freeze store 3');
    await forward('it is paused', health('store-3', 'paused'));
    await typeIntoPalette(page, 'Resume store-3');
    await forward('it goes on', health('store-3', 'up'));

    await typeIntoPalette(page, 'Isolate AZ 1');
    await forward('a fault', (frame) => frame.faults.length === 1);
    await page.keyboard.press('c');
    await tabTo(page, page.getByRole('button', { name: say.checks.heal }));
    await page.keyboard.press('Enter');
    await forward('no fault', (frame) => frame.faults.length === 0);
  });

  test('the page: tools, narrowing, language, colours, dialogs, the glossary @full', async ({ page }) => {
    await openAt(page, 'first-light', '6.2s');
    // From tab to tab. This story has nothing to recover.
    const tab = (name: string) => page.getByRole('tab', { name: new RegExp(`^${RegExp.escape(name)}`) });
    await page.keyboard.press('4');
    await expect(tab(say.dock.tools.checks)).toBeFocused();
    for (const name of [
      ...TAB_NAMES.slice(1).filter((each) => each !== say.dock.tools.recovery),
      say.dock.tools.checks,
    ]) {
      await page.keyboard.press('ArrowRight');
      await expect(tab(name)).toHaveAttribute('aria-selected', 'true');
      await expect(tab(name)).toBeFocused();
    }
    await typeIntoPalette(page, 'Select Region 2');
    await page.keyboard.press('l');
    const everything = page.getByRole('button', { name: say.log.wholeCluster, exact: true });
    await tabTo(page, everything);
    await page.keyboard.press('Enter');
    await expect(everything).toHaveAttribute('aria-pressed', 'true');

    // A term where it stands, its neighbour, and all of them.
    await tabTo(page, page.locator('[data-caption] .term').first());
    await page.keyboard.press('Enter');
    await expect(dialog(page)).toBeVisible();
    await tabTo(page, dialog(page).getByRole('button', { name: say.glossary.all }));
    await page.keyboard.press('Enter');
    await expect(page.getByRole('dialog', { name: say.glossary.title })).toBeVisible();
    await tabTo(page, page.getByRole('searchbox', { name: say.glossary.search }));
    await page.keyboard.type('RPO');
    await expect(dialog(page)).toContainText('Recovery point objective');
    await closeDialog(page);

    // The tools that have a key.
    await page.keyboard.press('p');
    await expect(inspector(page)).toHaveCount(0);
    await page.keyboard.press('i');
    await expect(inspector(page)).toContainText('Region 2');
    for (const [key, name] of [
      ['e', say.dock.tools.script],
      ['v', say.dock.whatIf],
      ['l', say.dock.tools.log],
      ['c', say.dock.tools.checks],
    ] as const) {
      await page.keyboard.press(key);
      await expect(tab(name)).toHaveAttribute('aria-selected', 'true');
    }
    await tabTo(page, tab(say.dock.tools.checks));
    await page.keyboard.press('ArrowLeft');
    await tabTo(page, page.getByRole('textbox', { name: say.console.line }));
    await page.keyboard.type('put key=hand value=made');
    await page.keyboard.press('Enter');
    await idle(page);
    // Time goes on outside the field.
    await page.keyboard.press('Tab');
    await page.keyboard.press('d');
    await idle(page);
    await expect(page.getByRole('log', { name: say.console.answers })).toContainText('ok, version');

    // Dialogs that have a key, and those that have a button.
    for (const [key, title] of [
      ['?', say.help.title],
      ['h', say.glossary.title],
    ] as const) {
      await page.keyboard.press(key);
      await expect(page.getByRole('dialog', { name: title })).toBeVisible();
      await closeDialog(page);
    }
    await tabTo(page, page.getByRole('button', { name: say.header.share, exact: true }));
    await page.keyboard.press('Enter');
    await expect(page.getByRole('dialog', { name: say.sharing.title })).toBeVisible();
    await closeDialog(page);

    const press = async (name: string) => {
      await tabTo(page, page.getByRole('button', { name, exact: true }));
      await page.keyboard.press('Enter');
    };
    await press('Menu');
    for (const theme of [
      say.header.themeNames.light,
      say.header.themeNames.dark,
      say.header.themeNames.contrast,
    ]) {
      await press(theme);
      await expect(page.locator('html')).toHaveAttribute('data-theme', theme.toLowerCase());
    }
    await press('中文');
    await expect(page.locator('html')).toHaveAttribute('lang', 'zh-Hans');
    await press('菜单');
    await press('English');
    await expect(page.locator('html')).toHaveAttribute('lang', 'en');

    // A rule switched off starts the run again without it.
    await typeIntoPalette(page, 'Show Rules');
    await tabTo(page, page.getByRole('searchbox', { name: say.rules.filter }));
    await page.keyboard.type('R-SORT');
    await tabTo(page, page.getByRole('switch', { name: 'R-SORT', exact: true }));
    await page.keyboard.press('Space');
    await expect(page.getByRole('button', { name: containing(say.header.rulesOff(1)) })).toBeVisible();
    await idle(page);
    await expect(page.getByRole('switch', { name: 'R-SORT', exact: true })).toBeFocused();

    // Another story.
    await page.keyboard.press('g');
    await expect(page.getByRole('searchbox', { name: say.stories.search })).toBeFocused();
    await page.keyboard.type('owner');
    await tabTo(page, dialog(page).getByRole('button', { name: /owner/i }).first());
    await page.keyboard.press('Enter');
    await expect(dialog(page)).toHaveCount(0);
    await expect(page.getByRole('heading', { level: 1 })).not.toContainText('First light');
  });
});

test('a screen reader hears who leads, what was done, and what is violated', async ({ page }) => {
  const story = libraryDoc('h1-transfer-without-flush');
  if (story === null) throw new Error('the story is gone');
  const link = await encodeLink({ ...story, rules: { off: ['R-FLUSH-LEADER'] } });
  if (!link.ok) throw new Error(link.error);
  await open(page, link.value);
  await page.evaluate(() => window.raftide.pause());
  const polite = page.locator('[data-live=polite]');
  await seek(page, 0);
  await seek(page, 1.5);
  await expect(polite).toContainText(/Store \d is now the leader of Region \d/);
  expect(await act(page, 'put key=z value=1')).toBe('');
  await expect(polite).toContainText('put key=z');
  await page.evaluate(() => window.raftide.runUntil('violation'));
  await expect(page.locator('[data-live=assertive]')).toContainText('Violated: ');
});

test.describe('with reduced motion', () => {
  freshTest.use({ contextOptions: { reducedMotion: 'reduce' } });

  freshTest('nothing moves and nothing is lost @full', async ({ page, browser, baseURL }) => {
    await openAt(page, 'first-light', '6.3s');
    // A quiet stretch with messages under way.
    await page.evaluate(async () => {
      for (let steps = 0; steps < 50; steps++) {
        const frame = await window.raftide.frame();
        if (frame !== null && frame.flights.length > 0 && frame.validUntil - frame.at > 100) return;
        await window.raftide.step('event');
      }
      throw new Error('it is never quiet');
    });
    const still = await frameOf(page);
    // Until something happens, the same messages are under way: their picture is the same too.
    // The tide and the chart share the canvas, and they follow the time.
    const picture = () =>
      page.locator('.stage canvas').evaluate((canvas) => {
        if (!(canvas instanceof HTMLCanvasElement)) throw new Error('no canvas');
        const box = canvas.getBoundingClientRect();
        const bands = [...document.querySelectorAll('.stage-band')].map((band) =>
          band.getBoundingClientRect(),
        );
        const [first, last] = [bands[0], bands.at(-1)];
        if (first === undefined || last === undefined) throw new Error('no zones');
        const zones = Object.assign(document.createElement('canvas'), {
          width: first.width,
          height: last.bottom - first.top,
        });
        zones
          .getContext('2d')
          ?.drawImage(canvas, box.left - first.left, box.top - first.top, box.width, box.height);
        return zones.toDataURL();
      });
    await painted(page);
    const before = await picture();
    await seek(page, (still.validUntil - 1) / 1e6);
    await painted(page);
    expect((await frameOf(page)).flights.map(({ id }) => id)).toEqual(still.flights.map(({ id }) => id));
    expect(await picture()).toBe(before);
    const moving = await page.evaluate(
      () =>
        document.getAnimations().filter(({ effect, playState }) => {
          const { duration } = effect?.getComputedTiming() ?? {};
          return playState === 'running' && typeof duration === 'number' && duration > 1;
        }).length,
    );
    expect(moving).toBe(0);

    // With motion the picture would have changed; and what can be reached by name is the same.
    await seek(page, still.at / 1e6);
    const names = (of: Page) =>
      of
        .getByRole('region', { name: exactly(say.story.map(ANY_TEXT)) })
        .getByRole('button')
        // Moving arrows are slowed down, so they are those of earlier messages.
        .and(of.locator(':not(.stage-arrow)'))
        .evaluateAll((buttons) =>
          buttons.map((button) => button.getAttribute('aria-label') ?? button.textContent),
        );
    const context = await browser.newContext({
      reducedMotion: 'no-preference',
      viewport: { width: 1440, height: 900 },
      ...(baseURL === undefined ? {} : { baseURL }),
    });
    const other = await context.newPage();
    await openAt(other, 'first-light', `${still.at / 1e6}s`);
    expect(await names(page)).toEqual(await names(other));
    expect((await momentOf(page)).fingerprint).toBe((await momentOf(other)).fingerprint);
    await context.close();
  });
});

test('a first visit shows something happening, says what it is, and offers something to try', async ({
  page,
}) => {
  await open(page);
  await expect(page.getByRole('button', { name: say.timeline.pause, exact: true })).toBeVisible();
  await expect(page.locator('[data-caption]')).not.toBeEmpty();
  await expect(thing(page, /^store 1$/)).toBeVisible();
  await page.evaluate(() => window.raftide.pause());
  await seek(page, '1s');
  await expect(page.getByRole('button', { name: startingWith(say.story.verbs.names.split) })).toBeEnabled();
  const script = await openTool(page, say.dock.tools.script);
  const offer = script.getByRole('button', { name: startingWith(say.timeline.tryNext) });
  await expect(offer).toBeVisible();
  const commands = () => page.evaluate(async () => (await window.raftide.commands()).length);
  const before = await commands();
  await offer.click();
  await expect.poll(commands).toBe(before + 1);
});

test('the person’s own colours are used by what the page paints itself', async ({ page }) => {
  await page.emulateMedia({ forcedColors: 'active' });
  await openAt(page, 'first-light', '6s');
  const ink = await page.evaluate(() =>
    getComputedStyle(document.documentElement).getPropertyValue('--ink').trim(),
  );
  expect(ink).toBe('CanvasText');
});

test('who asks the system for more contrast gets it', async ({ page }) => {
  await page.emulateMedia({ contrast: 'more' });
  await open(page);
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'contrast');
});
