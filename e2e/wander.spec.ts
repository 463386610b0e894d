import process from 'node:process';
import { setTimeout } from 'node:timers/promises';
import type { Page } from '@playwright/test';
import { Rng } from '../src/base/rng.ts';
import { blocksUntilUserActs } from '../src/model/cause.ts';
import { CATALOGUE } from '../src/scenario/library/catalogue.ts';
import { TOOL_PANEL_IDS } from '../src/scenario/link/viewpoint.ts';
import { readGolden } from '../tests/goldens.ts';
import { drawsOf } from '../tests/matrix.ts';
import { expect, frameOf, open, freshTest as test } from './helpers.ts';
import { SCREEN_ROUTES } from '../src/scenario/link/route.ts';

const SEED = Number(process.env['WANDER_SEED'] ?? 1);
const DURATION_MS = Number(process.env['WANDER_S'] ?? drawsOf(40)) * 1_000;
const PATIENCE_MS = 60_000;
const HANGS = 'a move that got no answer';

/** In the largest stories the visitor would only wait. `huge` has few events, but each of them is about hundreds of Regions. */
const STORIES = CATALOGUE.map(({ id }) => readGolden(id))
  .filter(({ scenario, events }) => events < 50_000 && scenario !== 'huge')
  .map(({ scenario }) => scenario);

const SCREENS = [
  ...SCREEN_ROUTES.filter((route) => route !== 'design').map((route) => `#/${route}`),
  '#/first-light',
];

const CONTROLS = ['button', 'menuitem', 'tab', 'option', 'radio', 'switch', 'checkbox'];
const KEYS = [
  'Space',
  'ControlOrMeta+z',
  'ControlOrMeta+Shift+z',
  'ArrowLeft',
  'ArrowRight',
  'Home',
  'End',
  'b',
];
const DOCK_KEYS = ['p', 'p', 'i', 'l', 'c', 'v', 'e', 'u', '1', '2', '3', '4'];

/** One thing that a visitor does. It returns what it did, for the report of a failure. */
type Move = (page: Page, rng: Rng) => Promise<string>;

function pick<T>(rng: Rng, items: readonly T[]): T | undefined {
  return items[rng.below(Math.max(1, items.length))];
}

/** The enabled controls that a pointer can reach now. An open menu or dialog covers the others. */
function controlsOf(page: Page, within: string) {
  const kinds = ['button', ...CONTROLS.map((role) => `[role=${role}]`)];
  return page.evaluate((selector) => {
    const all = document.querySelectorAll(selector);
    return [...all].flatMap((control) => {
      if (control.matches(':disabled')) return [];
      const box = control.getBoundingClientRect();
      const [x, y] = [box.x + box.width / 2, box.y + box.height / 2];
      const top = document.elementFromPoint(x, y);
      // The controls of a painted picture lie over its canvas, and let the pointer through.
      if (box.width === 0 || !(control.contains(top) || top instanceof HTMLCanvasElement)) return [];
      return [{ x, y, name: (control.ariaLabel ?? control.textContent).slice(0, 60) }];
    });
  }, `${within} :is(${kinds.join()})`);
}

const click =
  (button: 'left' | 'right', within = 'body'): Move =>
  async (page, rng) => {
    const control = pick(rng, await controlsOf(page, within));
    if (control !== undefined) await page.mouse.click(control.x, control.y, { button });
    return `${button} click on "${control?.name}"`;
  };

const press =
  (...keys: readonly string[]): Move =>
  async (page, rng) => {
    const key = pick(rng, keys) ?? '';
    await page.keyboard.press(key);
    return `press ${key}`;
  };

const changeStory: Move = async (page, rng) => {
  const dock = pick(rng, ['', '?look=story', '?look=instruments', `?tool=${pick(rng, TOOL_PANEL_IDS)}`]);
  const hash = `#/${pick(rng, STORIES)}${dock}`;
  await page.evaluate((next) => location.assign(next), hash);
  return `open ${hash}`;
};

const openScreen =
  (hash?: string): Move =>
  async (page, rng) => {
    const next = hash ?? pick(rng, SCREENS) ?? '';
    await page.evaluate((each) => location.assign(each), next);
    return `open ${next}`;
  };

const seek: Move = async (page, rng) => {
  const seconds = rng.below(8_000) / 1_000;
  await page.evaluate((at) => window.raftide.seek(at), seconds);
  return `seek ${seconds} s`;
};

const passTheEnd: Move = async (page) => {
  await page.evaluate(() => window.raftide.seek(30));
  return 'seek past the end of most stories';
};

/** Selects a thing of any kind, and every other time takes one of the actions that it offers. */
const select: Move = async (page, rng) => {
  const frame = await frameOf(page);
  const kinds = [
    frame.regions.map(({ id }) => `region:${id}`),
    frame.peers.map(({ region, store }) => `peer:${region}@${store}`),
    frame.processes.map(({ id }) => `process:${id}`),
    frame.changefeeds.map(({ id }) => `changefeed:${id}`),
    frame.flights.map(({ id }) => `message:${id}`),
    frame.azs.map(({ id }) => `az:${id}`),
  ];
  const ref = pick(rng, pick(rng, kinds) ?? []) ?? 'region:1';
  await page.evaluate((each) => window.raftide.select(each), ref);
  const inspection = await page.evaluate((each) => window.raftide.inspect(each), ref);
  const action = rng.below(2) === 0 ? pick(rng, inspection?.actions ?? []) : undefined;
  if (action === undefined) return `select ${ref}`;
  await page.evaluate((text) => window.raftide.do(text), action.command);
  return `select ${ref}, ${action.command}`;
};

const resize: Move = async (page, rng) => {
  const width = pick(rng, [390, 1440, 1440]) ?? 0;
  // A window in full screen cannot be resized, and the visitor may have asked for one.
  await page.evaluate(async () => {
    if (document.fullscreenElement !== null) await document.exitFullscreen();
  });
  await page.setViewportSize({ width, height: 900 });
  return `resize to ${width}`;
};

const resizeDock: Move = async (page, rng) => {
  const [edge] = await page
    .locator('.dock-splitter')
    .evaluateAll((all) =>
      all.map((each) => each.getBoundingClientRect()).map(({ y, height }) => y + height / 2),
    );
  if (edge === undefined) return 'find no dock to resize';
  const to = rng.below(900);
  await page.mouse.move(200, edge);
  await page.mouse.down();
  await page.mouse.move(200, to, { steps: 2 });
  await page.mouse.up();
  return `drag the dock to ${to}`;
};

/** Only within the page: before its first entry in the history lies a blank one. */
const travel =
  (way: 'Back' | 'Forward'): Move =>
  async (page) => {
    if (!(await page.evaluate((each) => navigation[`canGo${each}`], way))) return `find no way ${way}`;
    await page[`go${way}`]();
    await page.waitForFunction(() => 'raftide' in window);
    return way;
  };

const reload: Move = async (page) => {
  await page.reload();
  await page.waitForFunction(() => 'raftide' in window);
  return `reload ${page.url().slice(0, 2_000)}`;
};

/** Each move with its weight. */
const MOVES = (
  [
    [click('left'), 12],
    [click('right'), 2],
    [press('Escape'), 4],
    [click('left', '.dock-tabs'), 3],
    [click('left', ':is(.dock-tool, .dock-inspector)'), 4],
    [press(...DOCK_KEYS), 2],
    [resizeDock, 1],
    [travel('Back'), 2],
    [travel('Forward'), 1],
    [reload, 1],
    [press(...KEYS), 3],
    [changeStory, 2],
    [openScreen(), 2],
    [seek, 2],
    [passTheEnd, 2],
    [click('left', '.story-verbs'), 4],
    [select, 4],
    [resize, 1],
  ] as const
).flatMap(([move, weight]) => Array.from({ length: weight }, () => move));

/** The fixed moves before the random ones: open each screen, click at random, go Back and Forward, and click again. */
const TOUR = SCREENS.flatMap((hash) => {
  const inside = click('left', 'main');
  return [
    openScreen(hash),
    inside,
    inside,
    travel('Back'),
    inside,
    travel('Forward'),
    travel('Back'),
    travel('Forward'),
  ];
});

/** What is wrong with the page, or ''. Runs in the page. The stage is the first named section of `main`, or else all of it. */
function fault(): string {
  const box = document.querySelector('[role=alertdialog], [data-failed]');
  if (box !== null) return `an error box: ${box.textContent}`;
  const sections = document.querySelectorAll<HTMLElement>('main section[aria-label]');
  const stage = [...sections].find(({ offsetHeight }) => offsetHeight > 0) ?? document.querySelector('main');
  // The list of the course has no run behind it.
  if (stage === null) return document.querySelector('[role=dialog] a') === null ? 'no stage' : '';
  const canvases = [...stage.querySelectorAll('canvas')].filter(({ width, height }) => width * height > 0);
  const isPainted = (canvas: HTMLCanvasElement): boolean => {
    const small = new OffscreenCanvas(64, 64).getContext('2d');
    small?.drawImage(canvas, 0, 0, 64, 64);
    return new Set(new Uint32Array(small?.getImageData(0, 0, 64, 64).data.buffer ?? [])).size > 1;
  };
  // Without the lag chart, the canvas may rightly be blank until a message is sent. The trade-off plot replaces that chart, and so does the
  // bottom panel on a phone.
  const hasOnlyRows =
    stage.querySelector('.stage-cell, .streams-card') !== null &&
    (stage.querySelector('.chart-title') === null || stage.querySelector('[data-view=trade-off]') !== null);
  const shown =
    canvases.length > 0 && !hasOnlyRows
      ? canvases.some(isPainted)
      : stage.innerText.trim() !== '' || stage.querySelector('svg *') !== null;
  return shown ? '' : `an empty stage: ${stage.ariaLabel}`;
}

/** Whether no verb is possible, and nothing on the screen leads on. Playing does, unless the run has ended or waits for a person. */
async function isTrapped(page: Page): Promise<boolean> {
  const count = (selector: string) => page.locator(selector).count();
  if (
    (await count('[data-verb][aria-disabled=true]')) < 4 ||
    (await count('[data-way-out], .stage-mend:enabled')) > 0
  )
    return false;
  const { run, at, pdCause, outcome } = await frameOf(page);
  const hasScript = (await page.evaluate(() => window.raftide.commands())).some(
    (command) => command.at * 1e6 > at,
  );
  return (
    run !== 'running' ||
    (!hasScript && [pdCause, ...outcome.service.waits.map(({ cause }) => cause)].some(blocksUntilUserActs))
  );
}

test(`a restless visitor meets no error and no empty stage @full (seed ${SEED})`, async ({ page }) => {
  test.setTimeout(DURATION_MS + 5 * PATIENCE_MS);
  const rng = Rng.fromSeed(SEED);
  const done: string[] = [];
  const thrown: string[] = [];
  page.on('pageerror', (error) => thrown.push(error.stack ?? error.message));
  page.on('console', (message) => {
    if (message.type() === 'error') thrown.push(message.text());
  });
  // With a listener, no file dialog opens.
  page.on('filechooser', () => undefined);
  await open(page, '');
  // The seed fixes the choices, but a run plays in real time: what there is to choose from can differ.
  for (let end = Infinity; Date.now() < end;) {
    if (done.length === TOUR.length) end = Date.now() + DURATION_MS;
    const move = (TOUR[done.length] ?? pick(rng, MOVES) ?? seek)(page, rng);
    done.push(await Promise.race([move, setTimeout(PATIENCE_MS, HANGS, { ref: false })]));
    const since = Math.max(0, done.findLastIndex((each) => each.startsWith('open')) - 3);
    const message = `after ${done.length} moves:\n${done.slice(since).join('\n')}\n`;
    expect(done.at(-1), message).not.toBe(HANGS);
    await expect.poll(() => page.evaluate(fault), { message, timeout: PATIENCE_MS }).toBe('');
    await expect.poll(() => isTrapped(page), { message }).toBe(false);
    expect(thrown, message).toEqual([]);
  }
  const counts = ['open', 'Back', 'Forward', 'reload'].map(
    (kind) => `${kind} ${done.filter((each) => each.startsWith(kind)).length}`,
  );
  process.stdout.write(`${done.length} moves, among them: ${counts.join(', ')}\n`);
});
