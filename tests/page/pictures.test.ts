// @module-tag long

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { applyShowOptions } from '../../src/app/presenting.ts';
import { must } from '../../src/base/assert.ts';
import { ok } from '../../src/base/result.ts';
import { cli } from '../../src/cli/testing.ts';
import { PICTURE_IDS } from '../../src/model/picture.ts';
import type { CaptionSpec } from '../../src/scenario/document/document.ts';
import { libraryDoc } from '../../src/scenario/library/index.ts';
import { encodeLink } from '../../src/scenario/link/codec.ts';
import { editStoryText } from '../../src/ui/script/edit-story-text.ts';
import { lessonToScript, needsLesson } from '../../src/ui/share/lesson-address.ts';
import { goToLessonStop } from '../../src/ui/state/lesson-moves.ts';
import { exitLessonToFullView } from '../../src/ui/state/lesson.ts';
import { pictureInView } from '../../src/ui/state/picture-in-view.ts';
import { pictureOnScreen } from '../../src/ui/state/picture-on-screen.ts';
import { ruleToExplain } from '../../src/ui/state/rules.ts';
import type { UiState } from '../../src/ui/state/store.ts';
import { chooseStoryViewContents } from '../../src/ui/state/story-view-contents.ts';
import { openTab, valueOf } from './tab.ts';

/** Lessons that were saved before captions had pictures, with what release 0.11.0 drew at each of their stops. */
const SAVED = JSON.parse(readFileSync(new URL('lessons-0.11.0.json', import.meta.url), 'utf8')) as Record<
  string,
  { link: string; stops: string[] }
>;

function drawn(state: UiState): string {
  const { shown, subject, hidden } = chooseStoryViewContents(
    must(state.scenario, 'a run'),
    state.frame,
    state,
  );
  return `${shown === 'picture' ? subject.is : shown} without ${[...hidden].sort().join(', ')}`;
}

async function lessonLink(id: string, ...rows: Pick<CaptionSpec, 'picture' | 'points'>[]): Promise<string> {
  const beats = rows.map((row, i) => ({
    id: `caption-${i}`,
    caption: 'Look.',
    on: { at: 100_000 * i },
    ...row,
  }));
  const run = { ...must(libraryDoc(id), id), beats };
  return valueOf(await encodeLink(run, { at: null, selection: null, look: 'lesson' }));
}

test.each(Object.entries(SAVED))('the saved lesson “%s” looks as it did', async (_, { link, stops }) => {
  const tab = await openTab(link);
  for (const [index, stop] of stops.entries()) {
    await goToLessonStop(tab.controller, index);
    expect(drawn(tab.state)).toBe(stop);
  }
});

test('a lesson draws each caption’s picture in any order, and the full page has none', async () => {
  const tab = await openTab(
    await lessonLink(
      'healthy-cluster',
      { picture: { show: 'clocks' } },
      {},
      { picture: { show: 'tide', with: ['regions', 'sink'] } },
      { picture: { show: 'histories' } },
      { picture: { show: 'rule', rule: 'R-FLUSH-LEADER' } },
    ),
  );
  const stops: string[] = [];
  for (const index of [3, 1, 2, 0]) {
    await goToLessonStop(tab.controller, index);
    stops[index] = drawn(tab.state);
  }
  expect(stops).toEqual([
    'clocks without chart, cluster, regions, sink, switch',
    'clocks without chart, cluster, regions, sink, switch',
    'plain without chart, cluster, switch',
    'plain without chart, switch',
  ]);
  expect(ruleToExplain(tab.state)).toBe('R-FLUSH-LEADER');
  exitLessonToFullView(tab.store);
  expect(drawn(tab.state)).toBe('plain without ');
});

test('a lesson computes the whole range of its Timeline, and stays at its caption', async () => {
  const tab = await openTab(
    await lessonLink('a-store-dies', {}, { picture: { show: 'tracks', from: 0, to: 2_000_000 } }),
  );
  await goToLessonStop(tab.controller, 1);
  expect(tab.state).toMatchObject({
    cursor: 100_000,
    newest: 2_000_000,
    lesson: { isOpen: true, index: 1, move: null },
  });
});

test.each([
  ['#/healthy-cluster?t=1s', { show: 'stage' }],
  ['#/healthy-cluster?t=1s&log=2', { show: 'stage', region: 2 }],
  ['#/healthy-cluster?t=1s&tool=messages', { show: 'messages' }],
  ['#/healthy-cluster?t=1s&tool=tracks&tracks=0.5s-0.8s', { show: 'tracks', from: 500_000, to: 800_000 }],
  ['#/hlc-split?t=1s', { show: 'clocks' }],
  ['#/hlc-split?t=1s&stage=plain', { show: 'stage' }],
  ['#/two-feeds?t=2s&stage=sorter&changefeed=cf-2', { show: 'sorter', changefeed: 'cf-2' }],
  ['#/ckpt-slow-view?t=1s', { show: 'views' }],
])('a new caption at %s takes %j', async (link, picture) => {
  expect(pictureInView((await openTab(link)).state)).toEqual(picture);
});

test('a run whose captions choose other pictures than its own is shared as a lesson', async () => {
  const tab = await openTab('#/hlc-split?t=1s');
  const caption = (show: 'clocks' | 'log') =>
    editStoryText(tab, (texts) =>
      ok({ ...texts, beats: [{ id: 'caption-1', caption: 'Look.', on: { at: 0 }, picture: { show } }] }),
    );
  await caption('clocks');
  expect(needsLesson(tab.state)).toBe(false);
  await caption('log');
  expect(needsLesson(tab.state)).toBe(true);
});

test('the script of a built-in lesson starts at its first stop, and ends at its last', async () => {
  const tab = await openTab('#/design/rawkv-cdc/2?stop=3');
  expect(await lessonToScript(tab, false)).toEqual({
    link: expect.stringMatching(/^#\/design\/rawkv-cdc\/2(\?r=[^&]*)?$/),
    stops: 6,
  });
  exitLessonToFullView(tab.store);
  expect(await lessonToScript(tab, false)).toBeNull();
});

test('the clocks of a caption still have a write that the newest trace records have lost', async () => {
  const tab = await openTab('#/healthy-cluster?t=1s');
  await tab.controller.act({ do: 'put', key: 'a', value: 'v1' });
  const beats: CaptionSpec[] = [
    { id: 'caption-1', caption: 'Look.', on: { at: 0 }, picture: { show: 'clocks' } },
  ];
  await editStoryText(tab, (texts) => ok({ ...texts, beats }));
  await tab.controller.seek(60_000_000);
  await applyShowOptions(tab.controller, { picture: 'clocks' });
  await tab.controller.idle();
  expect(
    tab.state.subjectRecords.some(({ event }) => event.kind === 'client.acked' && event.key === 'a'),
  ).toBe(true);
});

test('a script can choose each picture that a run has, and is told of the others', async () => {
  const tab = await openTab('#/hlc-split?t=1s');
  const available = ['stage', 'cluster', 'clocks', 'tracks', 'messages', 'rule', 'log'];
  for (const show of PICTURE_IDS) {
    const picture = {
      show,
      ...(show === 'tracks' && { from: 0, to: 1_000 }),
      ...(show === 'rule' && { rule: 'R-RMT-SPLIT' }),
    };
    const error = `picture: this run has no "${show}"; it has ${available.join(', ')}`;
    const result = await applyShowOptions(tab.controller, { picture });
    expect(result.ok ? pictureOnScreen(tab.state) : result.error).toEqual(
      available.includes(show) ? picture : error,
    );
  }
  await applyShowOptions(tab.controller, { picture: null });
  expect(pictureOnScreen(tab.state)).toBeNull();
});

test('the command line names a caption whose picture does not show its target', async () => {
  const link = await lessonLink('healthy-cluster', {
    picture: { show: 'clocks' },
    points: 'tide:checkpoint',
  });
  expect((await cli(['url', link])).err).toBe(
    'note: caption caption-0: its picture does not show tide:checkpoint, so nothing is highlighted\n',
  );
});

test('the talk in the examples replays as it was made, and each picture shows what its caption points at', async () => {
  const link = readFileSync(new URL('../../examples/talk/link.txt', import.meta.url), 'utf8').trim();
  const tab = await openTab(link);
  await goToLessonStop(tab.controller, Infinity);
  expect(tab.state).toMatchObject({
    linkNote: null,
    banner: '',
    lesson: { index: 13 },
    frame: { outcome: { result: expect.stringMatching(/^(ok|degraded)$/) } },
  });
  expect((await cli(['url', link])).err).toBe('');
});
