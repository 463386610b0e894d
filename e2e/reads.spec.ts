import type { Page } from '@playwright/test';
import { expect, inspector, open, openAt, openTool, seek, test } from './helpers.ts';
import { say } from './strings.ts';

const pill = (page: Page, id: string) => page.locator(`.stage [data-ref="process:reader-${id}"]`);

test('a reader is changed with the mouse, and its bill follows', async ({ page }) => {
  await openAt(page, 'reads-three-ways', '6s');
  await expect(pill(page, 'leader')).toHaveAccessibleName(/^Reader leader in AZ 3: From the leader, \d+\/s$/);
  const bill = page.locator('.reads-bill').first();
  await expect(bill).toContainText(/^\$\d+\.\d\d/);
  await expect(bill).not.toContainText('$0.');
  await pill(page, 'leader').click();
  await expect(page.getByRole('menu')).toBeVisible();
  await expect(page.getByRole('menuitem', { name: /Reader leader: from the leader/ })).toHaveCount(0);
  await page.getByRole('menuitem', { name: 'Reader leader: from the nearest' }).click();
  await expect(pill(page, 'leader')).toHaveAccessibleName(/: From the nearest,/);
  await expect(pill(page, 'leader')).toContainText(say.reads.short['closest-replicas']);
  await seek(page, '9s');
  await expect(bill).toContainText('$0.');
});

test('readers in a zone that is cut off say so, and have no figures, until it is reconnected @full', async ({
  page,
}) => {
  await openAt(page, 'reads-three-ways', '6s');
  const cut = page.locator('[data-verb="cut"]');
  await cut.click();
  await expect(cut).toContainText(say.story.verbs.names.reconnect);
  await seek(page, '7.5s');
  await expect(pill(page, 'nearest')).toContainText(say.reads.state.silent);
  await expect(pill(page, 'stale')).toContainText(/\d\/s/);
  await expect(page.locator('.reads-bill')).toHaveText(['–', '–', /per month/]);
  await cut.click();
  await expect(cut).toContainText(say.story.verbs.names.cut);
  await seek(page, '9.9s');
  await expect(pill(page, 'nearest')).toContainText(/\d\/s/);
});

test('the lock that holds a safe ts is marked in its cell, and named by the inspector', async ({ page }) => {
  await openAt(page, 'reads-lock-holds-safe-ts', '4.8s');
  await expect(
    page.getByRole('button', { name: /^prewritten lock of .* on account 1, store 2/ }),
  ).toBeVisible();
  await page.locator('.stage [data-ref="peer:2@3"]').click();
  await openTool(page, say.dock.tools.log);
  await expect(inspector(page)).toContainText(/lock on account 1/);
});

test('with a changefeed too, a click on a capture or a reader says which tide is drawn', async ({ page }) => {
  await open(page);
  const workload = [
    { kind: 'bank', id: 'bank', threads: 1 },
    { kind: 'reads', id: 'stale', az: 'az-3', replicaRead: 'closest-replicas', stalenessUs: 1_500_000 },
  ];
  const cluster = { captures: [{ az: 'az-1' }], changefeeds: [{ id: 'cf', sink: 'blackhole://' }] };
  await page.evaluate((doc) => window.raftide.load(doc), { v: 1, id: 'mine', cluster, workload });
  await seek(page, '3s');
  await expect(pill(page, 'stale')).toBeVisible();
  const writeChart = page.getByRole('button', { name: say.story.chart.latency });
  await expect(writeChart).toHaveCount(0);
  await page.locator('.stage-capture').first().click();
  await expect(writeChart).toBeVisible();
  await pill(page, 'stale').click();
  await page.keyboard.press('Escape');
  await expect(writeChart).toHaveCount(0);
});
