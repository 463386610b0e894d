import type { Page } from '@playwright/test';
import type { WrittenInspection as Inspection } from '../src/model/page-api.ts';
import { expect, frameOf, inspector, openAt, test } from './helpers.ts';
import { say } from './strings.ts';

/** What the inspector shows of a Region's raft group, as a person sees it. */

/** A fact of Region 1: its group, and what its name and value must match, as `name: value`. */
type Wanted = readonly [group: string, words: string];

/** Goes on by half a millisecond at a time until Region 1 shows what is wanted, and selects it there. */
async function goUntil(page: Page, wanted: Wanted): Promise<Inspection> {
  const found = await page.evaluate(async ([group, words]) => {
    const describe = ({ facts }: Inspection): boolean =>
      facts.some((fact) => fact.group === group && new RegExp(words).test(`${fact.name}: ${fact.value}`));
    await window.raftide.idle();
    const from = (await window.raftide.frame())?.at ?? 0;
    for (let atUs = from; atUs < from + 400_000; atUs += 500) {
      await window.raftide.seek(atUs / 1e6);
      await window.raftide.idle();
      const now = await window.raftide.inspect('region:1');
      if (now === null || !describe(now)) continue;
      await window.raftide.select('region:1');
      await window.raftide.idle();
      return now;
    }
    return null;
  }, wanted);
  if (found === null) throw new Error(`never seen: ${wanted.join(', ')}`);
  return found;
}

test('terms, votes, the lease and what the leader knows of each follower are in words', async ({ page }) => {
  await openAt(page, 'az-move', '2s', 'inspector');
  const now = await goUntil(page, ['raft', '^lease left: \\d']);
  const panel = inspector(page);
  const leader = now.log?.rows.find((row) => row.leader)?.store ?? 0;
  const followers = now.log?.rows.filter((row) => !row.leader).map((row) => row.store) ?? [];
  expect(followers).toHaveLength(2);
  const table = panel.getByRole('table', { name: say.inspector.progress });
  await expect(table.getByRole('columnheader')).toHaveText([
    say.inspector.follower,
    say.inspector.matched,
    say.inspector.next,
    say.inspector.sends,
    say.inspector.inFlight,
    say.inspector.heard,
  ]);
  for (const store of followers) {
    const seen = now.log?.rows.find((row) => row.store === store)?.progress;
    const row = table
      .getByRole('row')
      .filter({ has: page.getByRole('rowheader', { name: `store ${store}` }) });
    await expect(row.getByRole('cell')).toHaveText([
      String(seen?.match),
      String(seen?.next),
      'replicate: appends',
      /^\d+ appends?$/,
      say.inspector.heardLately,
    ]);
    await expect(
      panel
        .locator('dd')
        .filter({ hasText: new RegExp(`^store ${store}`) })
        .filter({ hasText: /in term \d+/ }),
    ).toBeVisible();
  }
  await expect(
    panel
      .locator('dd')
      .filter({ hasText: new RegExp(`^store ${leader}`) })
      .filter({ hasText: /in term \d+/ }),
  ).toBeVisible();
  await expect(panel.locator('dd').filter({ hasText: 'lease left' })).toContainText(/\d/);
});

test('a replica that moves shows its snapshot in flight and then both halves of the joint state @full', async ({
  page,
}) => {
  await openAt(page, 'az-move', '1s', 'inspector');
  await goUntil(page, ['progress', 'snapshot up to \\d+ in flight']);
  const panel = inspector(page);
  await expect(panel.getByRole('table', { name: say.inspector.progress })).toContainText(
    /snapshot: a snapshot.*snapshot up to \d+/,
  );
  await expect(panel.locator('dd').filter({ hasText: 'learners' })).toContainText('store 4');
  await goUntil(page, ['members', '^outgoing voters']);
  await expect(panel.locator('dd').filter({ hasText: 'incoming voters' })).toContainText('store 4');
  await expect(panel.locator('dd').filter({ hasText: 'outgoing voters' })).toContainText('store 3');
  await expect(panel.locator('dd').filter({ hasText: 'needed' })).toContainText('a majority of both');
  await expect(panel.getByRole('table', { name: say.inspector.progress }).locator('tbody tr')).toHaveCount(3);
});

/** What the inspector says of each type of message beside sender, receiver, epoch and term. */
const FIELDS: readonly [type: string, fields: readonly string[]][] = [
  ['MsgAppend', ['comes after', 'entries', 'committed up to']],
  ['MsgAppendResponse', ['answer']],
  ['MsgHeartbeat', ['committed up to', 'confirms reads']],
  ['MsgHeartbeatResponse', ['confirms reads']],
];

test('a raft message tells every field in words @full', async ({ page }) => {
  await openAt(page, 'az-move', '2s', 'inspector');
  const open = new Map(FIELDS);
  for (let i = 0; i < 2_000 && open.size > 0; i++) {
    const frame = await frameOf(page);
    for (const flight of frame.flights.filter((row) => row.family === 'raft')) {
      const facts = await page.evaluate((id) => window.raftide.inspect(`message:${id}`), flight.id);
      const group = [...open.keys()].find((each) =>
        facts?.facts.some((fact) => fact.group.endsWith(`: ${each}`)),
      );
      if (group === undefined) continue;
      await page.evaluate((id) => window.raftide.select(`message:${id}`), flight.id);
      await page.evaluate(() => window.raftide.idle());
      const list = inspector(page)
        .locator('dl')
        .filter({ has: page.locator('dt', { hasText: new RegExp(`: ${group}$`) }) })
        .first();
      for (const name of ['from', 'to', 'sender’s epoch', 'term', ...(open.get(group) ?? [])])
        await expect(list.locator('dd').filter({ hasText: name }).first()).toBeVisible();
      open.delete(group);
    }
    await page.evaluate(() => window.raftide.step('message'));
  }
  expect([...open.keys()]).toEqual([]);
});
