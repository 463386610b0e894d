import { builder } from '../src/ui/strings/en/builder.ts';
import { aria } from '../src/ui/strings/en/map.ts';
import { clusterWithHighIds, lowIdsIn } from '../tests/imported/high-ids.ts';
import {
  chooseInMenu,
  expect,
  frameOf,
  freshTest as test,
  open,
  openTool,
  pause,
  seek,
  TOOL_NAMES,
  typeIntoPalette,
} from './helpers.ts';
import { say } from './strings.ts';

test('a pasted cluster obeys its real ids, and no screen or tool shows another', async ({ page }) => {
  page.setDefaultTimeout(30_000);
  const { stores, regions, text } = clusterWithHighIds(3, 1_001);
  const expectOnlyRealIds = async (place: string) => {
    const shown = await page.evaluate(() => {
      const labels = [...document.querySelectorAll('[aria-label], [title], option')].flatMap((each) => [
        ...['aria-label', 'title'].map((name) => each.getAttribute(name)),
        each.matches('option') ? each.textContent : '',
      ]);
      return [document.body.innerText, ...labels].join('\n');
    });
    expect.soft(lowIdsIn(shown), place).toEqual([]);
  };
  const press = (name: string | RegExp) => page.getByRole('button', { name, exact: true }).first().click();

  await open(page, '');
  await chooseInMenu(page, say.header.inspect);
  await page.evaluate((copied) => navigator.clipboard.writeText(copied), text);
  await page.getByRole('textbox').first().press('ControlOrMeta+v');
  await press('Run this cluster');
  await expect(page).toHaveTitle(/Imported from PD/);
  await pause(page);
  await seek(page, '2s');
  for (const typed of [
    `splitRegion region=${regions[2]}`,
    `kill store ${stores[1]}`,
    `kill process=store-${stores[2]}`,
  ]) {
    await typeIntoPalette(page, typed);
    await pause(page);
    await expectOnlyRealIds(typed);
  }
  await seek(page, '8s');
  const dead = (await frameOf(page)).stores.filter(({ health }) => health === 'down');
  expect(dead.map(({ id }) => id)).toEqual(stores.slice(1, 3));

  for (const view of [say.story.stage.board, say.story.stage.plain]) {
    await press(view);
    await expectOnlyRealIds(view);
  }
  for (const ref of [`store:${stores[0]}`, `region:${regions[0]}`, `peer:${regions[0]}@${stores[0]}`]) {
    await page.evaluate((each) => window.raftide.select(each), ref);
    await openTool(page, say.dock.tools.inspector);
    await expectOnlyRealIds(ref);
  }
  await page.evaluate(() => window.raftide.select(null));
  for (const tool of TOOL_NAMES) {
    await openTool(page, tool);
    await expectOnlyRealIds(tool);
  }
  await press('What would help?');
  await expect(page.locator('[data-view=tries]')).toContainText(new RegExp(`store.${stores[1]}`), {
    timeout: 60_000,
  });
  await expectOnlyRealIds('Tries');
  await page.keyboard.press('ControlOrMeta+k');
  await expect(page.getByRole('option').first()).toBeVisible();
  await expectOnlyRealIds('the palette');
  await page.keyboard.press('Escape');

  await press('Share');
  await expect(page.getByRole('dialog')).toBeVisible();
  await expectOnlyRealIds(say.header.share);
  await page.keyboard.press('Escape');
  await chooseInMenu(page, say.header.edit);
  await expect(page.getByRole('button', { name: say.layouts.open })).toBeVisible();
  await expectOnlyRealIds('the builder');
  await press('Open in Topologies');
  const cities = page.getByRole('dialog', { name: say.layouts.places.title });
  await expect(cities).toContainText('north');
  await cities.getByRole('button', { name: say.layouts.open }).click();
  await page
    .locator('[data-column="0"] [data-failure^="store:"]:not([data-waiting])')
    .first()
    .click({ timeout: 60_000 });
  await expect(page.locator('.layouts-detail')).toContainText(/The run kills store \d{4}\./);
  await expectOnlyRealIds(say.header.layouts);
});

test('each screen shows a pasted store’s own replicas and leaders', async ({ page }) => {
  const { stores, regions, text } = clusterWithHighIds(3, 1_001);
  // As pasted, Region `i` has replicas on the three stores from `stores[i]` on, and the first of them is its leader.
  const pasted = stores.map((id, i) => ({
    id,
    held: regions.filter((_, first) => first <= i && i < first + 3),
    leaders: i < regions.length ? 1 : 0,
  }));
  await open(page, '');
  await chooseInMenu(page, say.header.inspect);
  await page.evaluate((copied) => navigator.clipboard.writeText(copied), text);
  await page.getByRole('textbox').first().press('ControlOrMeta+v');
  await page.getByRole('button', { name: say.paste.run }).click();
  await expect(page).toHaveTitle(/Imported from PD/);
  await pause(page);
  await seek(page, '2s');
  const named = (name: string | RegExp) => page.getByRole('button', { name });
  for (const { id, held } of pasted) await expect(named(`Store ${id}: ${held.length} replica`)).toBeVisible();
  await page.getByRole('button', { name: say.story.stage.plain, exact: true }).click();
  for (const { id, held, leaders } of pasted) {
    await expect(named(new RegExp(`^Region \\d+, store ${id}, `))).toHaveCount(held.length);
    await expect(named(new RegExp(`^Region \\d+, store ${id}, leader`))).toHaveCount(leaders);
  }
  const inspector = await openTool(page, say.dock.tools.inspector);
  for (const { id, held, leaders } of pasted) {
    await page.evaluate((ref) => window.raftide.select(ref), `store:${id}`);
    await expect(inspector.getByRole('heading', { name: `Store ${id}` })).toBeVisible();
    const fact = (name: string) =>
      inspector.getByRole('definition').filter({ has: page.getByRole('button', { name, exact: true }) });
    await expect(fact('peers')).toHaveText(`peers${held.length}`);
    await expect(fact('leaders')).toHaveText(`leaders${leaders}`);
  }
  const servers = await openTool(page, say.dock.tools.servers);
  for (const { id, held, leaders } of pasted)
    await expect(servers.getByLabel(aria.store(id, 'up', leaders, held.length))).toBeVisible();
  await chooseInMenu(page, say.header.edit);
  for (const { id, held, leaders } of pasted)
    await expect(
      page.locator('[data-view=builder] [data-kind=store]', { hasText: `store ${id}` }),
    ).toContainText(builder.holds(held.length, leaders));
});
