import type { Page } from '@playwright/test';
import * as fc from 'fast-check';
import { PUBLISHED_DESIGN_IDS, type PublishedDesignId } from '../src/scenario/library/designs.ts';
import { stepHref } from '../src/scenario/library/paths.ts';
import { YOUR_TURNS, yourTurnOf } from '../tests/stories/your-turn.ts';
import { axeOn } from './axe.ts';
import { showPixels } from './cheap-page.ts';
import { demoOn } from './demo.ts';
import { expect, frameOf, freshTest, linkOf, momentOf, open, test } from './helpers.ts';
import { expectWholeLabels } from './labels.ts';
import { expectStop } from './lessons.ts';
import { say } from './strings.ts';

const switchAt = (page: Page, index: number) => page.locator('[data-lesson-try]').nth(index);
const startAgain = (page: Page) => page.locator('[data-lesson-again]').click();

async function openTurn(page: Page, design: PublishedDesignId) {
  const turn = yourTurnOf(design);
  await open(page, `${stepHref(turn)}?stop=${turn.stop}`);
  await expectStop(page, turn.stop);
  return turn;
}

test('a switch acts in the frame and is answered; Start again restores the run, the whole page and a link keep it, and one that cannot act is disabled', async ({
  page,
}) => {
  const { stop } = await openTurn(page, 'follower-replication');
  const before = await momentOf(page);
  const leader = page.locator('[data-parts~="role:leader"]');
  await switchAt(page, 0).press('Space');
  await expect(switchAt(page, 0)).toHaveText(say.offers.restart('store 1'));
  await expect(page.locator('.lesson-faults')).toHaveText('store 1: down');
  await expect(leader).toContainText(/Store [2-5]/);
  await expect(page.locator('[data-caption]')).toContainText(/is the leader, and store.3 is relaying/);
  await expect(page.locator('[data-pointed]')).toContainText('Store 3');
  await expect(page.locator('[data-lesson]')).toHaveAttribute('data-stop');
  expect((await axeOn(page).analyze()).violations).toEqual([]);
  const link = await linkOf(page);

  await startAgain(page);
  await expect(leader).toContainText('Store 1');
  await expectStop(page, stop);
  expect(await momentOf(page)).toEqual(before);

  const down = async () =>
    (await frameOf(page)).stores.filter(({ health }) => health === 'down').map(({ id }) => id);
  await switchAt(page, 4).dblclick();
  for (const index of [1, 2, 3]) await switchAt(page, index).click();
  await expect(page.locator('.lesson-picture')).toContainText(say.pictures.relay.noMajority);
  await page.locator('[data-lesson-explore]').click();
  expect(await down()).toEqual([2, 3, 4, 5]);
  await open(page, link.slice(link.indexOf('#')));
  await expect.poll(down).toEqual([1]);

  const refusing = await openTurn(page, 'rawkv-cdc');
  const split = page.getByRole('button', { name: say.story.verbs.names.split });
  await split.click();
  await expect(page.locator('.subject-list li')).toHaveCount(3);
  await expect(split).toBeDisabled();
  await expectStop(page, refusing.stop);
});

for (const design of PUBLISHED_DESIGN_IDS)
  freshTest(
    `the switches of ${design} give different answers, and take any order @full`,
    async ({ page }) => {
      await page.setViewportSize({ width: 1366, height: 650 });
      const { stop, switches } = await openTurn(page, design);
      const before = await momentOf(page);
      await showPixels(page);
      const pass = (ms: number) => page.evaluate((span) => window.raftide.stepClock(span), ms);
      const press = async (index: number, seconds: number) => {
        // It may be disabled.
        await switchAt(page, index).click({ force: true });
        await pass(0);
        for (let i = 0; i < seconds; i++) await pass(1_000);
      };
      const restore = async () => {
        await startAgain(page);
        await expectStop(page, stop);
        expect(await momentOf(page)).toEqual(before);
      };
      await pass(0);
      const answers = new Set<string>();
      for (const index of switches.keys()) {
        await press(index, 4);
        answers.add(await page.locator('.lesson-picture').innerText());
        await restore();
      }
      expect(answers.size).toBe(switches.length);

      const presses = fc.tuple(fc.nat(switches.length - 1), fc.nat(2));
      for (const [index, seconds] of await fc.sample(fc.noBias(presses), { seed: 1, numRuns: 14 }))
        await press(index, seconds);
      await expectStop(page, stop);
      await expectWholeLabels(page, 'on a laptop');
      await page.setViewportSize({ width: 390, height: 844 });
      await pass(100);
      await expectWholeLabels(page, 'on a phone');
      await restore();
    },
  );

/** Two switches that can act, and leave a majority to commit. Elsewhere the second and the first do. */
const PRESSES: Readonly<Record<string, readonly number[]>> = {
  'basics/stall-disks': [1, 3],
  'basics/kill-stores': [1, 1],
  'basics/reshape': [0, 2],
};

for (const turn of YOUR_TURNS)
  test(`a demo plays ${turn.name} in the frame, with the same run twice${turn.design === 'rawkv-cdc' ? '' : ' @full'}`, async ({
    page,
  }) => {
    const demo = await demoOn(page, `${stepHref(turn)}?stop=${turn.stop}`);
    await expect(demo.press('Explode')).rejects.toThrow(/the switches are: .+; Start again$/);
    await expect(demo.press('Start again')).rejects.toThrow('it is disabled now');
    const question = await demo.sentence();
    const pressAt = async (index: number) => demo.press(await switchAt(page, index).innerText());
    const [one = 1, other = 0] = PRESSES[turn.name] ?? [];
    const play = async () => {
      await pressAt(one);
      expect(await demo.raftide.moment()).toMatchObject({ at: turn.at, playing: false });
      await demo.play('400ms');
      await pressAt(other);
      await demo.waitFor('log commit');
      await demo.play('500ms');
      await expectStop(page, turn.stop);
      return [await demo.raftide.moment(), await demo.raftide.commands(), await demo.sentence()];
    };
    const first = await play();
    expect(await demo.press('Start again')).toBe(question);
    expect(await play()).toEqual(first);
  });
