import { must } from '../src/base/assert.ts';
import { libraryDoc } from '../src/scenario/library/index.ts';
import { encodeLink } from '../src/scenario/link/codec.ts';
import { partOf } from '../tests/matrix.ts';
import { axeOn } from './axe.ts';
import { badLabels } from './labels.ts';
import { expect, open, openAt, pause, save, test } from './helpers.ts';
import { forkEn, say, startingWith } from './strings.ts';

const caption = '[data-view=breaking] [data-caption]';

test('a rule’s story ends with the same run without the rule, stopped at the damage', async ({ page }) => {
  await openAt(page, 'half-committed', '8s');
  await page.getByRole('button', { name: say.breaking.offer, exact: true }).click();
  await expect(page.locator(caption)).toHaveText(
    say.breaking.lacking('money appears: the total is 203 instead of 200.'),
    {
      timeout: 30_000,
    },
  );
  const safe = page.getByRole('region', { name: say.breaking.withRule });
  const broken = page.getByRole('region', { name: say.breaking.without });
  await expect(broken.getByRole('figure')).toHaveAccessibleName('Total: 203', { timeout: 15_000 });
  await expect(safe.getByRole('figure')).toHaveAccessibleName('Total: 200');
  await expect(broken.getByRole('group', { name: say.receipt.wrong })).toContainText(/200.*≠.*203/);
  await expect(safe.getByRole('group', { name: say.receipt.right })).toContainText(/200.*=.*200/);
  await expect(page.locator('.fork-harm')).toContainText('203');

  await page.getByRole('button', { name: say.breaking.lookAtStep }).click();
  await expect(page.locator('[data-view=breaking]')).toHaveCount(0);
  const rules = await page.evaluate(async () => {
    await window.raftide.idle();
    const link = await window.raftide.link();
    return link.ok ? link.value : link.error;
  });
  expect(rules).toContain('#/run/');
});

test('a card opens the run at its moment, by keyboard too, and both ways back return', async ({ page }) => {
  await open(page, '#/pd-late-save?break=R-TSO-SAVE-GUARDED');
  const cards = page.getByRole('region', { name: forkEn.title }).getByRole('listitem').getByRole('button');
  const shownMs = () => page.evaluate(async () => Math.round((await window.raftide.moment()).at / 1_000));
  await expect(cards.nth(1)).toContainText(/3.004 s.*where the rule applies/);
  await expect(page.locator('.fork-card [data-mark]')).toHaveText(['6503 ms', '4001 ms']);
  await expect(page.locator('.lanes')).toContainText(forkEn.history.onItsWay('write to etcd', '3.5 s'));
  const { violations } = await axeOn(page).analyze();
  expect(violations.map(({ id, nodes }) => `${id}: ${nodes[0]?.html}`)).toEqual([]);

  await cards.nth(1).press('Tab');
  await page.keyboard.press('Enter');
  await expect(page).toHaveURL(/#\/run\//);
  await expect.poll(shownMs).toBe(3_505);
  await page.goBack();
  await page.getByRole('button', { name: say.breaking.lookAtStep }).click();
  await expect.poll(shownMs).toBe(3_004);
  await page.getByRole('button', { name: say.breaking.backToWhy }).click();
  await expect(cards).toHaveCount(5);
});

test('a race grows step by step, is saved as SVG, and is cards on a phone', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  await open(page, '#/late-heartbeat?break=R-READ-CTX-UNIQUE');
  const history = page.locator('.lanes');
  await expect(history).toContainText(forkEn.history.onItsWay('heartbeat reply', '4.0 s'), {
    timeout: 30_000,
  });
  await expect(page.locator('.fork-notes')).toContainText(forkEn.fullKey('k', 'aa-t000k0000'));
  await expect(page.locator('.fork-harm')).toBeInViewport({ ratio: 1 });
  expect(await badLabels(page)).toEqual([]);
  await page.getByRole('button', { name: startingWith(say.header.share) }).click();
  const svg = (await save(page, say.sharing.save(say.story.screen, 'SVG'))).toString();
  for (const words of ['two leaders for the keys of Region 1', 'lease: local reads', say.breaking.withRule])
    expect(svg).toContain(words);
  expect(svg).not.toContain(await page.locator('.fork-steps path').first().getAttribute('d'));
  await page.keyboard.press('Escape');

  for (let i = 0; i < 9; i++) await page.keyboard.press('ArrowLeft');
  await expect(history.locator('.lanes-number')).toHaveText(['1']);
  await expect(history).not.toContainText(/term 7|With the rule|heartbeat reply/);
  await page.keyboard.press('ArrowRight');
  await page.getByRole('button', { name: forkEn.further }).click();
  await expect(history.locator('.lanes-number')).toHaveText(['1', '2', '3']);
  await expect(history).toContainText('leader of Region 1, term 7');

  await page.setViewportSize({ width: 390, height: 844 });
  await expect(history).toHaveCount(0);
  await expect(page.locator('.fork-card').filter({ visible: true })).toHaveCount(6);
});

test('what the person did is kept in both runs, and the next rule follows', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openAt(page, 'h1-transfer-without-flush', '3.4s');
  // Without a second write nothing can be lost.
  await page.evaluate(async () => {
    const commands = await window.raftide.commands();
    const second = commands.findIndex(({ action }) => action.includes('v2'));
    await window.raftide.edit(second, null);
    await window.raftide.idle();
  });
  await page.keyboard.press('b');
  await expect(page.locator(caption)).toContainText('Disabling this rule broke nothing', { timeout: 30_000 });
  await page.getByRole('button', { name: say.breaking.next }).click();
  await expect(page.locator(caption)).toContainText(say.breaking.lacking('a newer write is lost'), {
    timeout: 30_000,
  });
  await page.keyboard.press('Escape');
  await expect(page.locator('[data-view=breaking]')).toHaveCount(0);
});

for (const [name, width, height] of partOf(
  [
    ['a screen', 1440, 900],
    ['an embed', 900, 600],
    ['a phone', 390, 844],
  ] as const,
  2,
))
  test(`the two runs fit ${name} @full`, async ({ page }) => {
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await page.setViewportSize({ width, height });
    await open(page, '#/old-term-entry');
    await pause(page);
    await page.keyboard.press('b');
    await expect(page.locator(caption)).toContainText('disagree about entry 8', { timeout: 30_000 });
    await expect(page.locator('.fork')).toBeVisible();
    const overflow = await page.evaluate(() => {
      const box = (element: Element) => element.getBoundingClientRect();
      const parts = [...document.querySelectorAll('.subject, .receipt, .breaking-foot .btn')];
      return {
        page: document.documentElement.scrollHeight - window.innerHeight,
        cut: parts.filter((part) => {
          const frame = part.closest('.subject-frame, .breaking-side, .breaking') ?? document.body;
          return box(part).right > box(frame).right + 1 || box(part).bottom > box(frame).bottom + 1;
        }).length,
      };
    });
    expect(overflow).toEqual({ page: 0, cut: 0 });
    const { violations } = await axeOn(page).analyze();
    expect(violations.map(({ id, nodes }) => `${id}: ${nodes[0]?.html}`)).toEqual([]);
  });

for (const [width, height] of partOf([
  [390, 844],
  [1440, 900],
] as const))
  for (const [story, violation] of [
    ['forgotten-lease', 'a read is stale'],
    ['full-hands', 'keys are wrong'],
    ['ckpt-whole-way', 'rows that TiKV never had'],
  ] as const)
    test(`no text leaves its half or card in ${story} at ${width} px @full`, async ({ page }) => {
      await page.emulateMedia({ reducedMotion: 'reduce' });
      await page.setViewportSize({ width, height });
      await open(page, `#/${story}`);
      await pause(page);
      await page.keyboard.press('b');
      await expect(page.locator(caption)).toContainText(violation, { timeout: 60_000 });
      await expect(page.locator('.fork')).toBeVisible();
      await expect(page.locator('.breaking-side .subject-frame:empty')).toHaveCount(0);
      const outside = await page.evaluate(() =>
        [...document.querySelectorAll('.breaking-side, .fork button')].flatMap((side) => {
          const half = side.getBoundingClientRect();
          return [...side.querySelectorAll('text, b, small, th, td, .fork-unit')]
            .filter((text) => {
              const { left, right, width: wide } = text.getBoundingClientRect();
              return wide > 0 && (left < half.left || right > half.right);
            })
            .map((text) => text.textContent);
        }),
      );
      expect(outside).toEqual([]);
      // The buttons stay at the bottom, also under cards that hold only words.
      const next = await page.getByRole('button', { name: /^Next (rule|bug)$/ }).boundingBox();
      expect(next?.y).toBeGreaterThan(0.85 * height);
      // A phone scrolls through the halves.
      if (width > 700) expect(await badLabels(page)).toEqual([]);
    });

test('a value is no markup in the headline, in `sentence()` or in a saved picture', async ({ page }) => {
  const value = '**v**[[a|b]]';
  const story = must(libraryDoc('forgotten-lease'), 'the story');
  const commands = story.commands.map((command) =>
    command.do === 'put' && command.value === 'old' ? { ...command, value } : command,
  );
  const link = await encodeLink({ ...story, commands });
  if (!link.ok) throw new Error(link.error);
  await open(page, `${link.value}?break=R-NO-EARLY-VOTE`);
  await expect(page.locator(`${caption} mark`)).toHaveText(['a read is stale'], { timeout: 30_000 });
  expect(await page.evaluate(() => window.raftide.sentence())).toBe(
    `Without the rule, a read is stale: it returns “${value}” instead of “new”.`,
  );
  await page.getByRole('button', { name: startingWith(say.header.share) }).click();
  const svg = (await save(page, say.sharing.save(say.story.screen, 'SVG'))).toString();
  expect(svg).toContain(`it returns “${value}”`);
  expect(svg).not.toMatch(/[\ufdd0-\ufdef]/);
});
