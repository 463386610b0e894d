import type { Page } from '@playwright/test';
import { expect, frameOf, inspector, leaderName, openAt, openTool, seek, test, thing } from './helpers.ts';
import { say } from './strings.ts';

/** What all links between zones cost in a month, as their cards say. */
async function billOf(page: Page): Promise<number> {
  const servers = await openTool(page, say.dock.tools.servers);
  const cards = await servers.getByRole('button', { name: /^link / }).allTextContents();
  return cards.reduce((sum, card) => sum + Number(/\$([\d.,]+)/.exec(card)?.[1]?.replace(',', '') ?? 0), 0);
}

async function openDial(page: Page) {
  const rules = await openTool(page, say.dock.tools.rules);
  await rules.getByRole('button', { name: say.rules.replicationArea }).click();
  return { dial: rules.getByLabel(say.rules.replication.name), effect: rules.getByRole('status') };
}

test('who passes writes on is marked, and the links between zones say what they cost @full', async ({
  page,
}) => {
  await openAt(page, 'fr-vs-leader', '4s');
  await expect(thing(page, /^Region 1, store 2, (follower, )?agent$/)).toBeAttached();
  await expect(thing(page, /^Region 1, store 5, learner$/)).toBeAttached();
  const shared = await billOf(page);
  expect(shared).toBeGreaterThan(0);

  // The same writes, and the leader sends them to everybody itself.
  const { dial } = await openDial(page);
  await dial.selectOption('leader');
  await expect(thing(page, /^Region 1, store 2, follower$/)).toBeAttached();
  expect((await frameOf(page)).at).toBe(4_000_000);
  expect((await billOf(page)) / shared).toBeGreaterThan(1.6);
});

test('the rules say what another way between zones saves', async ({ page }) => {
  await openAt(page, 'fr-three-az-learners', '2s');
  const { dial, effect } = await openDial(page);
  const relays = async () => (await frameOf(page)).peers.filter(({ note }) => note === 'relaying');
  await expect(dial).toHaveValue('broadcast');
  await expect(effect).toContainText(say.rules.replication.saved(50));
  expect(await relays()).not.toEqual([]);
  await dial.selectOption('leader');
  await expect(effect).toHaveText(say.rules.replication.modes.leader);
  await seek(page, '2s');
  expect(await relays()).toEqual([]);

  // The What if? tab must describe the changed setting's effect before that variant has been run.
  const variant = await openTool(page, say.dock.tools.variant);
  await variant.getByLabel(say.compare.what).selectOption('replication');
  await expect(variant).toContainText(say.compare.replication.broadcast(50));

  await page.goto('about:blank');
  await openAt(page, 'first-light', '1s');
  await openDial(page);
  await dial.selectOption('broadcast');
  await expect(effect).toContainText(say.rules.replication.saved(0));
});

test('the inspector says from whom each replica gets its entries, and why @full', async ({ page }) => {
  await openAt(page, 'fr-2-2-1', '3s', 'inspector');
  await thing(page, leaderName(1, 1)).click();
  const panel = inspector(page);
  await expect(panel).toContainText('from store 3');
  await expect(panel).toContainText('from the leader: alone in its zone');
  await expect(panel).toContainText('from the leader: same zone');
});
