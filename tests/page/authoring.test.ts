// @module-tag long

import { readFileSync } from 'node:fs';
import { expect, onTestFinished, test, vi } from 'vitest';
import { ok } from '../../src/base/result.ts';
import { captionTimeOf } from '../../src/scenario/document/captions.ts';
import type { CaptionSpec } from '../../src/scenario/document/document.ts';
import { World } from '../../src/sim/world.ts';
import { removeCaptions, editStoryText } from '../../src/ui/script/edit-story-text.ts';
import { applyClickedAction } from '../../src/ui/state/apply-click.ts';
import { editableCaptionsOf, insertCaption } from '../../src/ui/script/authoring.ts';
import { removeCommand } from '../../src/ui/state/command-edits.ts';
import { goToLessonStop } from '../../src/ui/state/lesson-moves.ts';
import { timedLessonStopsOf } from '../../src/ui/state/lesson.ts';
import { openTab, type TestTab } from './tab.ts';

const KILL = { do: 'kill', process: 'store-3' } as const;
const PUT = { do: 'put', key: 'z', value: '1' } as const;

const addCaption = (tab: TestTab, caption: string, on: CaptionSpec['on'] = { at: tab.state.cursor }) =>
  editStoryText(tab, (texts) =>
    ok({ ...texts, beats: insertCaption(texts.beats, { caption, on }, Infinity, []) }),
  );

const captionsIn = ({ state }: TestTab) => state.scenario?.beats.map(({ caption }) => caption);

async function allStops(tab: TestTab): Promise<number[]> {
  await goToLessonStop(tab.controller, 99);
  return tab.state.lesson === null ? [] : timedLessonStopsOf(tab.state.lesson).map(({ at }) => at);
}

test('editing or removing words computes no event, and the stage stands', async () => {
  const tab = await openTab('#/h5-merge-without-flush?t=3.5s&tool=script');
  const step = vi.spyOn(World.prototype, 'step');
  onTestFinished(() => step.mockRestore());
  const stands: boolean[] = [];
  tab.store.subscribe(({ shown, pendingSeek }) => stands.push(shown?.at === 3.5e6 && pendingSeek === null));
  const moments = () => tab.state.scenario?.beats.map((beat) => captionTimeOf(beat, tab.state.marks));
  const before = moments();
  await editStoryText(tab, ({ beats }) =>
    ok({ title: 'Mine', shows: '', beats: beats.map((beat) => ({ ...beat, caption: 'Same.' })) }),
  );
  await removeCaptions(tab, ({ on }) => 'kind' in on);
  expect(tab.state.marks.map(({ kind }) => kind)).not.toContain('caption');
  await tab.controller.undo();
  await tab.controller.idle();
  expect([step.mock.calls.length, new Set(stands), tab.state.scenario?.title]).toEqual([
    0,
    new Set([true]),
    'Mine',
  ]);
  expect(moments()).toEqual(before);
  expect(tab.state.marks.findLast(({ kind }) => kind === 'caption')?.says).toBe('Same.');

  await addCaption(tab, 'A new event is counted from the start.', { kind: 'process.started', nth: 1 });
  expect([step.mock.calls.length > 0, moments()?.at(-1), tab.state.cursor]).toEqual([true, 0, 3.5e6]);
});

test.each(['', '&tool=script'])('a click in the past keeps the commands of an author%s', async (tool) => {
  const tab = await openTab(`#/a-store-dies?t=0.5s${tool}`);
  await applyClickedAction(tab.controller, KILL);
  await addCaption(tab, 'It is dead.');
  await tab.controller.seek(300_000);
  await applyClickedAction(tab.controller, PUT);
  expect(tab.state.commands.slice(0, 3)).toMatchObject([
    { do: 'continueRun' },
    PUT,
    { ...KILL, at: 500_000 },
  ]);
});

test.each([
  [100_000, false],
  [3_500_000, true],
])('with a caption at %i µs, a first click keeps the story’s script: %s', async (at, isKept) => {
  const tab = await openTab('#/h5-merge-without-flush?t=0.2s');
  await addCaption(tab, 'Look.', { at });
  await applyClickedAction(tab.controller, PUT);
  expect(tab.state.commands.some((command) => command.do === 'mergeRegion')).toBe(isKept);
});

test('Undo brings back what Back to the lesson has taken away', async () => {
  const tab = await openTab('#/h5-merge-without-flush?look=lesson&stop=2');
  await applyClickedAction(tab.controller, KILL);
  const { commands } = tab.state;
  await goToLessonStop(tab.controller, 1);
  expect(tab.state.commands).not.toEqual(commands);
  expect(tab.state.toasts).toMatchObject([
    { tone: 'side-effect', text: expect.stringContaining('without your changes') },
  ]);
  await tab.controller.undo();
  expect(tab.state.commands).toEqual(commands);
});

test('a removal can be undone after other edits and a reload', async () => {
  const tab = await openTab('#/hlc-split?t=0.2s');
  const written = captionsIn(tab);
  await removeCaptions(tab, () => true);
  await editStoryText(tab, (texts) => ok({ ...texts, title: 'Emptied' }));
  tab.unload();
  const reloaded = await openTab(tab.browser);
  await reloaded.controller.undo();
  expect(captionsIn(reloaded)).toEqual([]);
  await reloaded.controller.undo();
  expect(captionsIn(reloaded)).toEqual(written);
});

test('an edit late in the script keeps the captions before it, also those that have not been reached', async () => {
  const tab = await openTab('#/first-light?t=1s&tool=script');
  const written = captionsIn(tab) ?? [];
  await removeCommand(tab.controller, tab.state.commands.length - 1);
  expect(editableCaptionsOf(tab.state).map(({ caption }) => caption)).toEqual(written.slice(0, -1));
  await editStoryText(tab, (texts) => ok({ ...texts, title: 'Mine' }));
  expect(captionsIn(tab)).toEqual(written);
  await addCaption(tab, 'Mine too.');
  expect(captionsIn(tab)).toEqual([...written.slice(0, -1), 'Mine too.']);
  expect(tab.state.toasts.at(-1)?.text).toBe('That also removed a caption.');
});

test('a caption whose event never comes is named', async () => {
  const author = await openTab('#/hlc-split?t=0.2s');
  await applyClickedAction(author.controller, PUT);
  await addCaption(author, 'A **store** dies.', { kind: 'process.crashed', nth: 1 });
  const reader = await openTab(await author.lessonLink());
  expect(await allStops(reader)).toEqual([0]);
  expect(reader.state.banner).toContain('“A store dies.”');
});

test.each([
  ['v1-lesson-edited', 3],
  ['v1-lesson-late', 2],
])('%s has its %i stops, also in a link that is copied at the first', async (name, count) => {
  const file = new URL(`../../src/scenario/testdata/links/${name}.json`, import.meta.url);
  const reader = await openTab((JSON.parse(readFileSync(file, 'utf8')) as { link: string }).link);
  const next = await openTab(await reader.link());
  const stops = await allStops(reader);
  expect([stops.length, await allStops(next), next.state.banner]).toEqual([count, stops, '']);
});
