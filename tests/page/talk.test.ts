import { expect, test } from 'vitest';
import { ok } from '../../src/base/result.ts';
import { editableCaptionsOf, hiddenCaptionsOf, insertCaption } from '../../src/ui/script/authoring.ts';
import { editStoryText, removeCaptions, showHiddenCaptions } from '../../src/ui/script/edit-story-text.ts';
import { applyActionKeepingScript } from '../../src/ui/state/apply-click.ts';
import { removeCommand } from '../../src/ui/state/command-edits.ts';
import { openTab, type TestTab } from './tab.ts';

const put = (value: string) => ({ do: 'put', key: 'g', value }) as const;
const noticeOf = ({ state }: TestTab) => state.toasts.at(-1)?.text ?? '';
const addCaption = (tab: TestTab, at: number) =>
  editStoryText(tab, (texts) =>
    ok({ ...texts, beats: insertCaption(texts.beats, { caption: 'Look.', on: { at } }, at, []) }),
  );

test.each([0, 1, 400_000])(
  'after a look %i µs ahead, an action keeps the script and drops a later click',
  async (aheadUs) => {
    const author = await openTab('#/first-light?t=0.3s');
    const script = author.state.commands;
    await author.controller.act(put('later'));
    await author.controller.seek(100_000);
    const link = await author.link();
    for (const act of [
      (tab: TestTab) => tab.controller.act(put('earlier')),
      (tab: TestTab) => applyActionKeepingScript(tab.controller, put('earlier')),
    ]) {
      const tab = await openTab(link);
      await tab.controller.seek(100_000 + aheadUs);
      await tab.controller.seek(100_000);
      await act(tab);
      const commands = tab.state.commands.filter((command) => command.do !== 'continueRun');
      expect(commands).toEqual([{ at: 100_000, ...put('earlier') }, ...script]);
      expect(noticeOf(tab)).toMatch(/^That also removed “.*” at 0\.300\ss\.$/);
    }
  },
);

test('a click before an author’s caption hides it with a notice, until the author shows it again', async () => {
  const tab = await openTab('#/first-light?t=0.3s');
  await removeCaptions(tab, () => true);
  for (const at of [100_000, 200_000, 500_000]) await addCaption(tab, at);
  await applyActionKeepingScript(tab.controller, put('1'));
  expect(noticeOf(tab)).toBe('That also hid a later caption, which you can restore in the Script tool.');
  expect([tab.state.tracedFrom, hiddenCaptionsOf(tab.state).length]).toEqual([300_000, 1]);
  await showHiddenCaptions(tab);
  await tab.settled();
  expect([tab.state.tracedFrom, hiddenCaptionsOf(tab.state).length]).toEqual([Infinity, 0]);
  await tab.undo();
  expect(tab.state.tracedFrom).toBe(300_000);
});

test('a story’s captions after a removed command can be kept, and go only with a notice', async () => {
  const tab = await openTab('#/first-light?t=0');
  const all = editableCaptionsOf(tab.state).map(({ caption }) => caption);
  await removeCommand(tab.controller, 0);
  const hiddenCount = hiddenCaptionsOf(tab.state).length;
  expect(noticeOf(tab)).toMatch(`That also hid ${hiddenCount} later captions`);
  expect(editableCaptionsOf(tab.state)).toHaveLength(all.length - hiddenCount);
  await addCaption(tab, 100_000);
  expect(noticeOf(tab)).toBe(`That also removed ${hiddenCount} captions.`);
  await tab.undo();
  await showHiddenCaptions(tab);
  await tab.settled();
  expect(editableCaptionsOf(tab.state).map(({ caption }) => caption)).toEqual(all);
  expect(tab.state.tracedFrom).toBe(Infinity);
});
