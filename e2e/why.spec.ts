import type { Page } from '@playwright/test';
import { must } from '../src/base/assert.ts';
import type { ScenarioDoc } from '../src/scenario/document/document.ts';
import { libraryDoc } from '../src/scenario/library/index.ts';
import { encodeLink } from '../src/scenario/link/codec.ts';
import type { Viewpoint } from '../src/scenario/link/viewpoint.ts';
import { axeOn } from './axe.ts';
import { demoOn } from './demo.ts';
import { act, expect, frameOf, linkOf, open, seek, test } from './helpers.ts';
import { ANY_TEXT, forkEn, say, startingWith } from './strings.ts';

const headline = (page: Page) => page.locator('[data-view=breaking] [data-caption]');
const why = (page: Page) => page.getByRole('button', { name: say.breaking.why });

async function linkTo(id: string, changes: Partial<ScenarioDoc>, viewpoint: Partial<Viewpoint>) {
  const scenario = { ...must(libraryDoc(id), id), id: 'mine', beats: [], ...changes };
  const link = await encodeLink(scenario, { at: null, selection: null, ...viewpoint });
  return must(link.ok ? link.value : null, 'a link');
}

test('after a click that breaks a guarantee, a phone has the button, and a card returns to the run', async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await open(
    page,
    await linkTo('first-light', { commands: [], rules: { off: ['R-CKPT-MIN'] } }, { at: 2_000_000 }),
  );
  await act(page, 'kill process=capture-b');
  await expect(why(page)).toHaveCount(0);
  await seek(page, '6s');
  await expect(why(page)).toBeInViewport();
  await why(page).click();
  // Allow a long timeout: the explanation replays the run many times, while other tests share the cores.
  await expect(headline(page)).toContainText(/^Without the rule, \d+ keys? (is|are) wrong/, {
    timeout: 180_000,
  });
  await expect(page.locator('.breaking-foot')).toContainText('R-CKPT-MIN');
  expect(await linkOf(page)).toContain('break=why');
  await page
    .locator('.fork-card')
    .filter({ hasText: say.story.steps.dies('Capture B') })
    .click();
  await expect.poll(async () => (await frameOf(page)).at).toBe(2_000_000);
  await expect(why(page)).toBeVisible();
});

test('a failure that no rule prevents has its commands and its harm, also from the builder', async ({
  page,
}) => {
  const lies = [2, 3].map(
    (store) =>
      ({
        at: 500_000,
        do: 'fault',
        id: `l${store}`,
        fault: 'lying-disk',
        with: { process: `store-${store}` },
      }) as const,
  );
  const commands = [...lies, ...must(libraryDoc('ack-before-disk'), 'the story').commands];
  await page.goto(`./${await linkTo('ack-before-disk', { commands }, { opens: 'edit', at: 30_000_000 })}`);
  await why(page).click();
  await expect(headline(page)).toContainText(startingWith(say.breaking.inSpite(ANY_TEXT)));
  await expect(page.locator('.fork-saved')).toContainText(forkEn.noRule);
  await expect(page.locator('.fork')).toContainText(
    /disk on store.[23] acknowledges writes that it has not persisted/,
  );
  expect((await axeOn(page).analyze()).violations).toEqual([]);
});

test('a demo presses the button', async ({ page }) => {
  const link = await linkTo('forgotten-lease', { rules: { off: ['R-NO-EARLY-VOTE'] } }, { at: 6_000_000 });
  const demo = await demoOn(page, link);
  expect(await demo.why()).toMatch(/^Without the rule, a read is stale/);
});
