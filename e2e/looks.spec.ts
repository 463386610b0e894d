import type { Page } from '@playwright/test';
import type { ShowOptions } from '../src/model/page-api.ts';
import { linkWithPayload } from '../src/scenario/testing.ts';
import { partOf } from '../tests/matrix.ts';
import {
  act,
  copiedBy,
  endVisit,
  expect,
  frameOf,
  inspector,
  momentOf,
  open,
  openTool,
  pause,
  seek,
  test,
  thing,
} from './helpers.ts';
import { badLabels } from './labels.ts';
import { ANY_TEXT, say, startingWith, titleOf } from './strings.ts';

/** Links, calls, embeds and keys that are published, and so must go on working. Their ids are spelled out here for that reason. */

/** Each view that is a tool, with the name of the tool and the `data-view` of its content. */
const TOOL_VIEWS = [
  ['spacetime', say.dock.tools.messages, 'spacetime'],
  ['tracks', say.dock.tools.tracks, 'tracks'],
  ['heat', say.dock.tools.tracks, 'heat'],
  ['recovery', say.dock.tools.recovery, 'recovery'],
  ['log', say.dock.tools.log, 'log'],
  ['checks', say.dock.tools.checks, 'checks'],
  ['console', say.dock.tools.console, 'console'],
  ['messages', say.dock.tools.messages, 'spacetime'],
  ['rules', say.dock.tools.rules, 'rules'],
  ['variant', say.dock.whatIf, 'variant'],
  ['tries', say.dock.whatIf, 'tries'],
  ['script', say.dock.tools.script, 'script'],
  ['servers', say.dock.tools.inspector, 'servers'],
] as const;

const caption = (page: Page) => page.locator('[data-caption]');
const view = (page: Page, id: string) => page.locator(`[data-view=${id}]`);
const replicas = (page: Page) => page.getByRole('button', { name: /^Region \d, store \d/ });

/** `name` is the open tool; null: the dock is closed. The story stands above it either way. */
async function expectTool(page: Page, name: string | null): Promise<void> {
  await expect(caption(page)).toBeInViewport({ ratio: 1 });
  await expect(page.getByRole('region', { name: say.dock.title, exact: true })).toBeVisible();
  if (name === null) await expect(page.getByRole('tabpanel')).toHaveCount(0);
  else await expect(page.getByRole('tabpanel')).toHaveAccessibleName(name);
}

/** Another address behind the `#` alone would not start the page anew. */
async function openAnew(page: Page, address: string): Promise<void> {
  await endVisit(page);
  await open(page, address);
}

async function embed(page: Page, query: string, hash = '#/a-store-dies?t=4.76s'): Promise<void> {
  await page.setViewportSize({ width: 900, height: 600 });
  await page.goto(`./?embed=v1${query}${hash}`);
  await page.waitForFunction(() => 'raftide' in window);
  await page.evaluate(() => window.raftide.idle());
}

async function show(page: Page, wanted: ShowOptions): Promise<void> {
  expect(await page.evaluate((each) => window.raftide.show(each), wanted)).toMatchObject({ ok: true });
}

async function linkOf(page: Page): Promise<string> {
  const link = await page.evaluate(() => window.raftide.link());
  if (!link.ok) throw new Error(link.error);
  return link.value;
}

/** The ids of a real cluster make a document an imported one. */
async function importedLink(): Promise<string> {
  const stores = [1, 2, 3].map((id) => ({ az: `az-${id}`, realId: 10 + id }));
  const cluster = { stores, splitKeys: [], regions: [{ voters: [1, 2, 3], leader: 1, realId: 20 }] };
  return `${await linkWithPayload(JSON.stringify({ fp: '', doc: { v: 1, id: 'imported', cluster } }))}?t=1s`;
}

async function chooseStory(page: Page, title: string): Promise<void> {
  await page.getByRole('banner').getByRole('button', { name: 'Scenarios' }).click();
  await page.getByRole('searchbox').fill(title);
  await page.getByRole('dialog').getByText(title, { exact: true }).first().click();
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(title);
}

for (const [query, tool] of [
  ['', null],
  ['&look=story', null],
  ['&look=instruments', say.dock.tools.log],
  ['&tool=servers', say.dock.tools.inspector],
  ['&look=instruments&tool=messages', say.dock.tools.messages],
] as const)
  test(`the link ?t=4.6s${query} opens the story with ${tool ?? 'no tool'}`, async ({ page }) => {
    await open(page, `#/a-store-dies?t=4.6s${query}`);
    await expectTool(page, tool);
    await expect(caption(page)).toContainText(say.story.hasDied('Store 3'));
    await expect(page.locator('.stage [data-ref="peer:1@1"]')).toBeVisible();
  });

test('a link with vs= opens What if?, with either look, and is copied with it', async ({ page }) => {
  const versus = `vs=${encodeURIComponent('--off R-SORT')}`;
  for (const look of ['', '&look=story']) {
    await openAnew(page, `#/first-light?t=1s&${versus}${look}`);
    await expectTool(page, say.dock.whatIf);
    await expect(view(page, 'variant').getByRole('listitem')).toContainText('R-SORT');
    expect(await linkOf(page)).toContain(versus);
  }
});

test('a link with sel= selects on the stage, and in the inspector when the dock is open', async ({
  page,
}) => {
  await open(page, '#/a-store-dies?t=3s&sel=region:2&look=instruments');
  await expect(inspector(page).getByRole('heading', { name: 'Region 2' })).toBeVisible();
  await expect(thing(page, startingWith(say.story.stage.regionName(2, ANY_TEXT, ANY_TEXT)))).toHaveAttribute(
    'aria-pressed',
    'true',
  );
  await openAnew(page, '#/a-store-dies?t=3s&sel=region:2');
  await expectTool(page, null);
  await expect(thing(page, startingWith(say.story.stage.regionName(2, ANY_TEXT, ANY_TEXT)))).toHaveAttribute(
    'aria-pressed',
    'true',
  );
});

test('link() writes the look, and the tool if one is open', async ({ page }) => {
  await open(page, '#/a-store-dies?t=3s');
  const query = async () => {
    const fields = new URLSearchParams((await linkOf(page)).split('?').at(-1));
    return [fields.get('look'), fields.get('tool')];
  };
  expect(await query()).toEqual(['story', null]);
  await openTool(page, say.dock.tools.heat);
  expect(await query()).toEqual(['instruments', 'heat']);
  await openAnew(page, await linkOf(page));
  await expect(view(page, 'heat')).toBeVisible();
});

test('a copied link opens in its look, whatever the recipient chose before', async ({ page }) => {
  await open(page, '');
  await pause(page);
  const link = await copiedBy(page, page.getByRole('button', { name: say.header.copyLink }));
  await openTool(page, say.dock.tools.log);
  await expect(page).toHaveURL(/tool=log/);
  await page.reload();
  await expectTool(page, say.dock.tools.log);
  await openAnew(page, link);
  await expectTool(page, null);
});

test('show() opens and closes the dock by its look, and any tool by its view', async ({ page }) => {
  await open(page, '#/a-store-dies?t=3s');
  for (const [look, tool] of [
    ['story', null],
    ['instruments', say.dock.tools.log],
    ['instruments', say.dock.tools.log],
    ['story', null],
  ] as const) {
    await show(page, { look });
    await expectTool(page, tool);
  }
  await show(page, { view: 'inspector' });
  await expect(view(page, 'servers')).toBeVisible();
  for (const [id, name, content] of TOOL_VIEWS) {
    await show(page, { view: id });
    await expectTool(page, name);
    await expect(view(page, content)).toBeVisible();
  }
});

test('show() brings the parts of the stage out from behind a picture or a board, and the board back', async ({
  page,
}) => {
  await open(page, '#/half-committed?t=4.1s');
  await expect(page.locator('.stage-subject')).toBeVisible();
  await show(page, { view: 'tide' });
  await expect(page.locator('.stage-subject')).toHaveCount(0);

  await openAnew(page, '#/ckpt-slow-view?t=1s');
  for (const [id, part] of [
    ['map', replicas(page).first()],
    ['latency', page.getByRole('button', { name: say.story.chart.latency })],
    ['tide', page.locator('.stage-water')],
  ] as const) {
    await show(page, { view: id });
    await expect(part).toBeVisible();
    await show(page, { view: 'streams' });
    await expect(page.locator('.streams')).toBeVisible();
    await expect(part).toHaveCount(0);
  }

  await openAnew(page, await importedLink());
  for (const id of ['stores', 'regions'] as const) {
    await show(page, { view: 'map' });
    await expect(page.locator('.stage')).toBeVisible();
    await show(page, { view: id });
    await expect(page.locator('.imported-board')).toBeVisible();
  }
});

for (const [query, parts] of partOf([
  ['&view=story', ['map', 'tide', 'latency']],
  ['', ['map']],
  ['&view=map', ['map']],
  ['&view=tide', ['tide']],
  ['&view=latency', ['latency']],
] as const))
  test(`?embed=v1${query} shows ${parts.join(', ')}, and names its timers`, async ({ page }) => {
    await embed(page, query);
    await expect(caption(page)).toContainText(say.story.hasDied('Store 3'));
    const marks = { map: replicas(page), tide: view(page, 'tide'), latency: page.locator('.chart-title') };
    for (const [part, mark] of Object.entries(marks))
      await expect(mark.first(), part).toBeVisible({ visible: parts.some((each) => each === part) });
    await expect(page.getByRole('button', { name: startingWith(say.timers.names.watchable) })).toBeInViewport(
      { ratio: 1 },
    );
    await expect(view(page, 'timeline')).toBeInViewport({ ratio: 1 });
    expect(await badLabels(page)).toEqual([]);
  });

test('an embed shows any tool alone, whatever its link says of the dock', async ({ page }) => {
  for (const [id, , content] of partOf([...TOOL_VIEWS, ['inspector', '', 'servers']])) {
    await embed(page, `&view=${id}`, '#/a-store-dies?t=1s&look=instruments');
    await expect(view(page, content), id).toBeInViewport({ ratio: 1 });
    await expect(page.locator('.stage, .dock')).toHaveCount(0);
    await expect(page.getByRole('button', { name: say.timeline.play, exact: true })).toBeInViewport({
      ratio: 1,
    });
  }
});

test('an embedded tool goes on following the run after a key that would close it', async ({ page }) => {
  await embed(page, '&view=log', '#/a-store-dies?t=1s');
  for (const key of ['Escape', 'c']) await page.keyboard.press(key);
  await seek(page, '5s');
  await expect(page.getByRole('log')).toContainText(/kill.* store 3/i);
});

test('an embed shows the boards of views and of an imported cluster', async ({ page }) => {
  await embed(page, '&view=streams', '#/ckpt-slow-view?t=1s');
  await expect(page.locator('.streams')).toBeVisible();
  for (const id of ['stores', 'regions']) {
    await embed(page, `&view=${id}`, await importedLink());
    await expect(page.locator('.imported-board')).toBeVisible();
  }
});

test('P opens and closes the dock, and I, L, C, V and E open their tools', async ({ page }) => {
  await open(page, '#/a-store-dies?t=3s');
  for (const [key, tool] of [
    ['p', say.dock.tools.log],
    ['c', say.dock.tools.checks],
    ['v', say.dock.whatIf],
    ['l', say.dock.tools.log],
    ['e', say.dock.tools.script],
    ['p', null],
    ['p', say.dock.tools.script],
    ['p', null],
  ] as const) {
    await page.keyboard.press(key);
    await expectTool(page, tool);
  }
  await page.keyboard.press('i');
  await expect(view(page, 'servers')).toBeVisible();
});

test('1 to 4 focus the stage, the tide, the chart and the dock', async ({ page }) => {
  await open(page, '#/a-store-dies?t=3s');
  for (const [key, part] of [
    ['1', page.locator('.stage [data-ref^="region:"]:focus')],
    ['2', thing(page, /^Downstream/)],
    ['3', page.locator('.stage').getByRole('slider')],
    ['4', page.getByRole('tab', { name: startingWith(say.dock.tools.checks) })],
  ] as const) {
    await page.keyboard.press(key);
    await expect(part, key).toBeFocused();
  }
});

for (const look of ['story', 'instruments'])
  test(`the arrows go by sentence, A and D by time (look=${look}) @full`, async ({ page }) => {
    await open(page, `#/a-store-dies?t=4.4s&look=${look}`);
    const at = async () => (await momentOf(page)).at;
    const stepUs = 10 * Number(await view(page, 'timeline').getByRole('slider').getAttribute('max'));
    await page.keyboard.press('d');
    await expect.poll(at).toBe(4_400_000 + stepUs);
    await page.keyboard.press('a');
    await expect.poll(at).toBe(4_400_000);
    for (const [key, words] of [
      ['ArrowRight', 'needs two of three votes'],
      ['ArrowRight', 'No writes were lost'],
      ['ArrowLeft', 'needs two of three votes'],
    ] as const) {
      await page.keyboard.press(key);
      await expect(caption(page)).toContainText(words);
    }
  });

for (const width of [1440, 390])
  test(`a pointer opens the dock and closes it at ${width} px @full`, async ({ page }) => {
    await page.setViewportSize({ width, height: 844 });
    await open(page, '');
    await openTool(page, say.dock.tools.log);
    await expectTool(page, say.dock.tools.log);
    await expect(page.getByRole('button', { name: say.header.copyLink })).toBeInViewport({ ratio: 1 });
    await page.getByRole('button', { name: say.dock.title, exact: true }).click();
    await expectTool(page, null);
  });

test('the cluster is drawn after a streaming story, and a reload keeps the tool @full', async ({ page }) => {
  await open(page, '#/first-light?tool=checks');
  await chooseStory(page, titleOf('ckpt-slow-view'));
  await chooseStory(page, titleOf('a-store-dies'));
  await expect(replicas(page)).toHaveCount(18);
  await page.reload();
  await expectTool(page, say.dock.tools.checks);
});

test('Inspect opens the inspector under the story', async ({ page }) => {
  await open(page, '#/a-store-dies?t=3s&look=story');
  await thing(page, /^Region 1, store 1/).click({ button: 'right' });
  await page.getByRole('menuitem', { name: say.menu.inspect }).click();
  await expect(inspector(page).getByRole('heading', { name: /Region 1/ })).toBeVisible();
  await expect(replicas(page)).toHaveCount(18);
  await page.getByRole('button', { name: say.dock.title, exact: true }).click();
  await expect(inspector(page)).toHaveCount(0);
});

test('a finished run goes on at a click', async ({ page }) => {
  await open(page, '#/rawkv-case-3-3-transfer?t=0s&look=story');
  await seek(page, '600s');
  const { at } = await frameOf(page);
  await page.getByRole('button', { name: startingWith(say.story.verbs.names.kill) }).click();
  await expect(page.locator('[data-caption]')).toContainText('You killed capture A');
  await expect.poll(async () => (await frameOf(page)).at).toBeGreaterThan(at);
});

test('a cut zone is known by the kind of its fault, not by its id', async ({ page }) => {
  await open(page, '#/a-store-dies?t=2.5s&look=story');
  expect(await act(page, 'fault id=mine fault=partition-az az=az-2')).toBe('');
  await seek(page, '3s');
  await expect(page.locator('[data-caption]')).toContainText('You isolated AZ 2');
  await page.getByRole('button', { name: /reconnect/i }).click();
  await expect.poll(async () => (await frameOf(page)).faults).toEqual([]);
});
