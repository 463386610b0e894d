import { readFileSync } from 'node:fs';
import { must } from '../src/base/assert.ts';
import { orThrow } from '../src/model/arguments.ts';
import { libraryDoc } from '../src/scenario/library/index.ts';
import { decodeLink, encodeLink } from '../src/scenario/link/codec.ts';
import { axeOn } from './axe.ts';
import { act, copiedBy, expect, freshTest, open, openAt, openTool, seek, test } from './helpers.ts';
import { tabTo } from './keys.ts';
import { ANY_NUMBER, say, startingWith } from './strings.ts';

test('what was done is told with captions, at a moment and at an event @full', async ({ page }) => {
  await openAt(page, 'first-light', '2s');
  expect(await act(page, 'splitRegion region=2 key=g')).toBe('');
  await seek(page, '2.4s');
  await page.evaluate(() => window.raftide.select('region:2'));

  const script = await openTool(page, say.dock.tools.script);
  const { violations } = await axeOn(page).analyze();
  expect(violations.map(({ id, nodes }) => `${id}: ${nodes[0]?.html ?? ''}`)).toEqual([]);
  await script.getByLabel(say.author.name).fill('A split of mine');
  await script.getByLabel(say.author.newCaption).fill('Two seconds and a bit.');
  await script.getByRole('button', { name: say.author.addButton }).click();
  await script.getByLabel(say.author.newCaption).fill('The last thing of Region 2.');
  await script.getByRole('radio', { name: /^when this happens/ }).check();
  await script.getByRole('button', { name: say.author.addButton }).click();
  // The story's own welcome is said otherwise, and its second caption goes.
  await script.getByLabel(say.author.caption(1), { exact: true }).fill('Watch Region 2.');
  await script.getByRole('button', { name: say.author.remove(2) }).click();
  await expect(page.getByRole('heading', { name: 'A split of mine' })).toBeVisible();
  await expect(page.locator('[data-caption]')).toContainText(
    /Two seconds and a bit|The last thing of Region 2/,
  );
  const sentences = await page.evaluate(async () => {
    await window.raftide.pause();
    await window.raftide.seek(0);
    const words: string[] = [];
    for (;;) {
      const met = await window.raftide.runUntil('caption');
      if (!met.ok || met.value.at > 2_400_000) return words;
      words.push(met.value.met);
    }
  });
  expect(sentences).toContain('Two seconds and a bit.');
  expect(sentences).toContain('The last thing of Region 2.');
});

test('a story is told by keyboard alone, and saved as a file', async ({ page }) => {
  await openAt(page, 'h5-merge-without-flush', '0.5s');
  await page.keyboard.press('e');
  const script = page.getByRole('tabpanel', { name: say.dock.tools.script });
  await expect(script).toBeVisible();
  const reach = (name: string, role: 'textbox' | 'button') =>
    tabTo(page, script.getByRole(role, { name, exact: true }));
  await reach(say.author.newCaption, 'textbox');
  await page.keyboard.type('Half a second.');
  await reach(say.author.addButton, 'button');
  await page.keyboard.press('Enter');
  await expect(
    script
      .getByRole('textbox', { name: startingWith(say.author.caption(ANY_NUMBER)) })
      .filter({ hasText: 'Half a second.' }),
  ).toHaveCount(1);
  await reach(say.author.name, 'textbox');
  await page.keyboard.press('ControlOrMeta+a');
  await page.keyboard.type('By keys alone');
  const saving = page.waitForEvent('download');
  await page.getByRole('button', { name: say.header.share, exact: true }).press('Enter');
  await page.getByRole('button', { name: say.sharing.saveDocument }).press('Enter');
  const file: unknown = JSON.parse(readFileSync(await (await saving).path(), 'utf8'));
  expect(file).toMatchObject({ title: 'By keys alone' });
  expect(JSON.stringify(file)).toContain('"caption":"Half a second."');
});

test('a moment outside of the run is refused in one line', async ({ page }) => {
  await openAt(page, 'h5-merge-without-flush', '0.5s');
  await page.keyboard.press('e');
  const script = page.getByRole('tabpanel', { name: say.dock.tools.script });
  await script.getByLabel(say.author.at(1)).fill('soon');
  await script.getByLabel(say.author.name).fill('Still applied');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('heading', { name: 'Still applied' })).toBeVisible();
  await expect(script.getByRole('alert')).toContainText('soon is not a');
  await expect(script.getByLabel(say.author.at(1))).toHaveValue('soon');
});

freshTest('no way of leaving the form loses typed words', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  await open(page, '#/first-light?t=1s');
  const script = await openTool(page, say.dock.tools.script);
  const [shown, unfinished] = [
    script.getByLabel(say.author.caption(2), { exact: true }),
    script.getByLabel(say.author.newCaption),
  ];
  await expect(unfinished).toBeInViewport({ ratio: 1 });
  await unfinished.fill('Half a');
  const ways = {
    'another tool': async () => {
      await openTool(page, say.dock.tools.log);
      await openTool(page, say.dock.tools.script);
    },
    'a slow click on the stage': async () => {
      await page.locator('.stage [data-ref="store:2"]').first().click({ delay: 100 });
      await expect(script.getByLabel(say.author.points).first()).toHaveValue('store:2');
    },
    'a reload': () => page.reload(),
    'another story': async () => {
      await page.goto('./#/one-write?t=0.1s');
      await expect(script).toBeHidden();
      await page.goBack();
    },
  };
  for (const [way, leave] of Object.entries(ways)) {
    await shown.fill(`Before ${way}.`);
    await leave();
    await expect(page.locator('[data-caption]')).toHaveText(`Before ${way}.`);
    await expect(unfinished, way).toHaveValue('Half a');
  }
  await shown.fill('In the link.');
  const link = await copiedBy(page, page.getByRole('button', { name: say.header.copyLink }));
  await page.goto('about:blank');
  await open(page, link.replace(/&tool=\w+/, ''));
  await expect(page.locator('[data-caption]')).toHaveText('In the link.');
});

test('a caption whose event does not come stays in the link, and can be rebound', async ({ page }) => {
  const link = await encodeLink(
    {
      ...must(libraryDoc('a-store-dies'), 'a story'),
      id: 'mine',
      untilUs: 3_000_000,
      commands: [{ at: 1_000_000, do: 'kill', process: 'store-2' }],
      beats: [
        { id: 'caption-1', on: { at: 500_000 }, caption: 'All is well.' },
        { id: 'caption-2', on: { kind: 'process.paused', nth: 1 }, caption: 'A new leader.' },
      ],
    },
    { at: null, selection: null, look: 'lesson' },
  );
  await open(page, orThrow(link));
  await expect(page.getByRole('alert')).toContainText('“A new leader.”');
  await seek(page, '2.8s');
  await page.evaluate(() => window.raftide.select('region:2'));
  const script = await openTool(page, say.dock.tools.script);
  await expect(script).toContainText(say.author.never);
  const copied = async () =>
    orThrow(await decodeLink(await copiedBy(page, page.getByRole('button', { name: say.header.copyLink }))))
      .doc.beats;
  expect((await copied())[1]).toMatchObject({ caption: 'A new leader.', on: { kind: 'process.paused' } });
  await script.getByRole('button', { name: say.author.rebindCaption(2) }).click();
  await script.getByRole('button', { name: /becomes leader/ }).click();
  await expect(script).toContainText('election no. 2 of Region 2');
  await expect(page.getByRole('alert')).toBeHidden();
  expect((await copied())[1]).toMatchObject({ caption: 'A new leader.', on: { role: 'leader', nth: 2 } });
});
