import { expect, openAt, openTool, test, TOOL_NAMES } from './helpers.ts';
import { ANY_TEXT, exactly, say } from './strings.ts';

/** Dialogs by what the palette calls them. */
const DIALOGS = [
  [say.stories.title, say.stories.title],
  [say.help.title, say.help.title],
  [say.glossary.title, say.glossary.title],
  [say.share.open, say.sharing.title],
  [say.fidelity.open, say.fidelity.about],
] as const;

test('on a narrow page the palette opens every dialog, and none is wider than it @full', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await openAt(page, 'first-light', '5s');
  for (const [words, title] of DIALOGS) {
    await page.keyboard.press('ControlOrMeta+k');
    await expect(page.getByRole('dialog').getByRole('combobox')).toBeFocused();
    await page.keyboard.type(words);
    await page.keyboard.press('Enter');
    const dialog = page.getByRole('dialog', { name: title, exact: true });
    await expect(dialog).toBeVisible();
    const beside = await dialog.evaluate((sheet) =>
      [sheet, ...sheet.children].some((part) => part.scrollWidth > part.clientWidth + 1),
    );
    expect(beside, title).toBe(false);
    await page.keyboard.press('Escape');
    await expect(dialog).toHaveCount(0);
  }
});

test('on a narrow page no tool is wider than it', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await openAt(page, 'first-light', '5s');
  for (const name of TOOL_NAMES) {
    const tool = await openTool(page, name);
    const beside = await tool.evaluate((panel) =>
      [panel, ...panel.children].some((part) => part.scrollWidth > part.clientWidth + 1),
    );
    expect.soft(beside, name).toBe(false);
  }
});

test('whatever happens, the stage keeps its things inside it @full', async ({ page }) => {
  await openAt(page, 'first-light', '0s');
  const stage = await page.getByRole('region', { name: exactly(say.story.map(ANY_TEXT)) }).boundingBox();
  if (stage === null) throw new Error('there is no stage');
  for (const at of [5, 17, 28, 40, 50, 58, 70]) {
    await page.evaluate(async (seconds) => {
      await window.raftide.seek(seconds);
      await window.raftide.idle();
    }, at);
    const outside = await page
      .getByRole('region', { name: exactly(say.story.map(ANY_TEXT)) })
      .getByRole('button')
      .evaluateAll((buttons, inside) => {
        const out = [];
        for (const button of buttons) {
          const box = button.getBoundingClientRect();
          if (box.left < inside.x - 1 || box.right > inside.x + inside.width + 1) out.push(button.ariaLabel);
        }
        return out;
      }, stage);
    expect(outside, `at ${at} s`).toEqual([]);
  }
});
