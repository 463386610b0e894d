import type { Page } from '@playwright/test';
import { must } from '../src/base/assert.ts';
import { pdCtlRegionOutput, pdCtlStoreOutput } from '../src/dump/synthetic-cluster.ts';
import { EXAMPLE_CLUSTER } from '../src/dump/example.ts';
import { changefeedText, TROUBLESHOOTING_TEST_CASES, slowTableLine } from '../src/dump/testing.ts';
import { decodeLink } from '../src/scenario/link/codec.ts';
import { axeOn } from './axe.ts';
import {
  chooseInMenu,
  copiedBy,
  copyLink,
  expect,
  frameOf,
  freshTest as test,
  inspector,
  open,
  openTool,
  pause,
  seek,
  thing,
} from './helpers.ts';
import { ANY_NUMBER, ANY_TEXT, say, startingWith, titleOf } from './strings.ts';

/** From the text that an operator has to the answer, and on to the simulation. */

const press = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true }).click();

async function paste(page: Page, text: string): Promise<void> {
  await page.evaluate((copied) => navigator.clipboard.writeText(copied), text);
  await page.getByRole('textbox').first().press('ControlOrMeta+v');
}

// `src/dump/facts.test.ts` checks the answer to each question.
test('a question is answered from a pasted text, and answers lead to stories', async ({ page }) => {
  await open(page, '');
  await chooseInMenu(page, say.header.inspect);
  const [, text, answer] = must(TROUBLESHOOTING_TEST_CASES[0], 'a question');
  await expect(page.getByRole('region', { name: say.paste.shelf })).toBeVisible();
  await paste(page, text);
  await expect(page.getByText(answer)).toBeVisible();
  await press(page, /^Remove Paste/);
  await press(page, 'Try an example');
  await paste(page, slowTableLine(600, 2));
  await expect(page.getByRole('dialog').getByRole('listitem')).toHaveCount(1);
  await expect(page.getByRole('button', { name: titleOf('slow-sink-backpressure') })).toBeVisible();
  await paste(page, TROUBLESHOOTING_TEST_CASES.at(-1)?.[1] ?? '');
  await page.getByRole('region', { name: 'What is blocking barriers' }).getByRole('button').click();
  await expect(page).toHaveURL(/#\/ckpt-slow-view(\?|$)/);
});

test('a change is planned from menus, and its rehearsal runs to its end @full', async ({ page }) => {
  await open(page, '');
  await chooseInMenu(page, say.header.inspect);
  await press(page, 'Try an example');
  const plan = page.getByRole('region', { name: say.paste.plan.title });
  await plan.getByLabel(say.paste.plan.remove).selectOption('remove 1');
  await expect(plan).toContainText(/\d+ replicas move/);
  await plan.getByRole('button', { name: say.paste.whatIf }).click();
  await expect.poll(async () => (await frameOf(page)).rehearsal).not.toBeNull();
  await seek(page, '60s');
  expect((await frameOf(page)).rehearsal?.state).toBe('done');
});

test('dropped files add up, a zone dies with one click, and nothing private leaves the page', async ({
  page,
  baseURL,
}) => {
  await open(page, '');
  const sent: string[] = [];
  page.on('request', (request) =>
    sent.push(`${request.method()} ${request.url().replace(baseURL ?? '', '')}`),
  );
  await page.evaluate(
    (texts) => {
      const dataTransfer = new DataTransfer();
      for (const [i, text] of texts.entries()) dataTransfer.items.add(new File([text], `${i}.txt`));
      window.dispatchEvent(new DragEvent('drop', { dataTransfer }));
    },
    [pdCtlRegionOutput(EXAMPLE_CLUSTER), changefeedText('normal', 5), pdCtlStoreOutput(EXAMPLE_CLUSTER)],
  );
  const north = page.getByRole('listitem').filter({ hasText: 'If north goes down' });
  await north.getByRole('button', { name: '1 Region' }).click();
  await expect(north.getByRole('row').last()).toContainText('60t1103 (north), 4 (north), 2 (east)');
  await page.getByLabel(say.paste.price).fill('0.1');
  await expect(page.getByText('$1,313 in 30 days')).toBeVisible();
  expect((await axeOn(page).include('[role=dialog]').analyze()).violations).toEqual([]);

  await north.getByRole('button', { name: say.paste.whatIf }).click();
  await expect(page).toHaveTitle(/Imported from PD/);
  await pause(page);
  await seek(page, '6s');
  expect((await frameOf(page)).regions.filter(({ leader }) => leader === 0).map(({ id }) => id)).toEqual([
    60,
  ]);
  await expect(page.locator('[data-caption]')).toContainText(
    /1 of \d+ Regions is unavailable, without a majority/,
  );
  const carried = async () => {
    const link = await copiedBy(page, copyLink(page));
    return JSON.stringify(await decodeLink(new URL(link).hash));
  };
  const hidden = await carried();
  expect(hidden).toContain('Zone 2');
  expect(hidden).not.toMatch(/north|t108|example|machine|payroll|hunter2/);

  await press(page, 'Your cluster');
  await page.getByLabel(say.paste.keepNames).check();
  await press(page, 'Run this cluster');
  await expect.poll(carried).toMatch(/north.*t108/);
  expect(await carried()).not.toMatch(/example|machine|payroll|hunter2/);
  expect(sent.filter((request) => !/^GET (assets\/[\w.-]+|favicon\.svg)$/.test(request))).toEqual([]);
});

test('the run of a cluster shows what stands still, with the dock closed and open @full', async ({
  page,
}) => {
  await open(page, '');
  await chooseInMenu(page, say.header.inspect);
  await paste(page, pdCtlStoreOutput(EXAMPLE_CLUSTER) + pdCtlRegionOutput(EXAMPLE_CLUSTER));
  const north = page.getByRole('listitem').filter({ hasText: 'If north goes down' });
  await north.getByRole('button', { name: say.paste.whatIf }).click();
  await expect(page).toHaveTitle(/Imported from PD/);
  await pause(page);
  await seek(page, '6s');
  const count = page.getByRole('region', { name: say.board.stopped }).locator('header b');
  await expect(count).toHaveText('1');
  await expect(page.getByRole('button', { name: /^Store 3, down/ })).toBeVisible();
  expect((await axeOn(page).include('[data-view=story]').analyze()).violations).toEqual([]);
  await press(page, 'Region 60: no majority');
  await expect(inspector(page).getByRole('heading', { name: /^Region 60/ })).toBeVisible();
  await press(page, 'Tools');
  await expect(inspector(page)).toHaveCount(0);

  await seek(page, '500ms');
  await expect(count).toHaveText('0');
  await openTool(page, say.dock.tools.log);
  await seek(page, '6s');
  await expect(count).toHaveText('1');
  await expect(page.locator('[data-view=tide]')).toHaveCount(0);
  await expect(page.getByRole('button', { name: /^Store 3, down/ })).toBeVisible();
  await press(page, 'Cluster');
  await expect(count).toHaveCount(0);
  await expect(
    thing(page, startingWith(say.story.stage.regionName(ANY_NUMBER, ANY_TEXT, ANY_TEXT))),
  ).toBeVisible();
  await press(page, 'Overview');
  await expect(count).toHaveText('1');
});
