// @module-tag long

import { readFileSync } from 'node:fs';
import { expect, test, vi } from 'vitest';
import { runToOpenFromUrl } from '../../src/app/address.ts';
import { must } from '../../src/base/assert.ts';
import { cli } from '../../src/cli/testing.ts';
import { LEARNING_PATH_IDS, stepsOfLearningPath } from '../../src/scenario/library/paths.ts';
import { goToLessonStop } from '../../src/ui/state/lesson-moves.ts';
import { exitLessonToFullView } from '../../src/ui/state/lesson.ts';
import {
  isLessonFinished,
  firstUnfinishedLesson,
  lessonAfterPath,
} from '../../src/ui/state/lesson-progress.ts';
import { lessonAddress } from '../../src/ui/state/viewpoint.ts';
import { EngineHost } from '../../src/worker/host.ts';
import { openTab, valueOf } from './tab.ts';

/** Written by release 0.5.0: each lesson's stops, and the link to chapter 1's run with a reader's write. */
const SAVED = JSON.parse(readFileSync(new URL('course-0.5.0.json', import.meta.url), 'utf8')) as {
  stops: Record<string, string>;
  changedChapter: string;
};

/** The id of the stop that a link opens. A question has that of its answer, and a question mark. */
async function stopAt(link: string): Promise<string | undefined> {
  const { lesson, viewpoint } = valueOf(await runToOpenFromUrl(link));
  const { stops, isAsking, question } = must(lesson, 'a lesson');
  return isAsking ? `${question?.before}?` : stops[(viewpoint.stop ?? 1) - 1]?.id;
}

test.each(Object.entries(SAVED.stops))('%s keeps the numbers of its stops', async (link, ids) => {
  const opened = await Promise.all(ids.split(' ').map((_, i) => stopAt(`${link}?stop=${i + 1}`)));
  expect(opened.join(' ')).toBe(ids);
});

test.each([
  [1, 'basics', 'leader stalled majority? stall-disks disk-rule'],
  [2, 'basics', 'heartbeats heartbeats timer? kill-stores vote-rule'],
  [3, 'basics', 'one hot halves? reshape halves'],
  [4, 'rawkv-cdc', 'stores first-write jump? your-turn lost'],
  [5, 'ticdc', 'regions checkpoint stuck? stuck wrong-sum'],
  [6, 'ticdc', 'owner lease reassigned? your-turn reassigned'],
  [7, 'ticdc', 'tiles queued replayed? replayed wrong-sum'],
  [8, 'undo', 'standby captures torn? your-turn kept'],
  [9, 'follower-replication', 'roles agents price? your-turn lost'],
  [10, 'partial-checkpoints', 'views barriers log? your-turn wrong'],
])('the links of chapter %i open %s at %s, also on the command line', async (chapter, path, ids) => {
  for (const [i, part] of ['', '?stop=4', '?part=predict', '?part=do', '?part=break'].entries()) {
    const link = `#/course/${chapter}${part}`;
    const printed = new URL((await cli(['url', link])).out).hash;
    const id = ids.split(' ')[i];
    expect(printed).toContain(`#/design/${path}/`);
    expect([await stopAt(link), await stopAt(printed)]).toEqual([id, id]);
  }
});

test('a chapter that was shared with a reader’s command keeps its run', async () => {
  const { state } = await openTab(SAVED.changedChapter);
  expect(state).toMatchObject({ scenario: { id: 'one-write' }, cursor: 2_600_000, lesson: null });
  expect(state.commands.at(-1)).toMatchObject({ at: 2_500_000, value: 'mine' });
  expect((await cli(['open', SAVED.changedChapter])).scenarios[0]?.commands).toEqual(state.commands);
});

test('a step’s short link stands only for an unchanged run', async () => {
  const tab = await openTab('#/course/2?part=predict');
  expect(lessonAddress(tab.state)).toMatchObject({ design: 'basics', step: 3, isQuestion: true });
  exitLessonToFullView(tab.store);
  await tab.controller.act({ do: 'kill', process: 'store-2' });
  expect(lessonAddress(tab.state)).toBeNull();
  const { out } = await cli(['url', '#/course/2', '--seed', '9']);
  expect(valueOf(await runToOpenFromUrl(new URL(out).hash)).scenario.seed).toBe(9);
});

test('finished chapters count, and a step is finished only by playing on to its last stop', async () => {
  const tab = await openTab('#/design/basics/5', { reducedMotion: true });
  const stored = new Map([['raftide.course', 'write leader sink']]);
  vi.stubGlobal('localStorage', { getItem: stored.get.bind(stored), setItem: stored.set.bind(stored) });
  await goToLessonStop(tab.controller, 2);
  expect(firstUnfinishedLesson()).toEqual({ design: 'basics', step: 5 });
  // Jump to the lesson's last stop without playing it, as Back from the next lesson does.
  await goToLessonStop(tab.controller, Infinity);
  await tab.opener.openAddress('#/design/basics/5?stop=4');
  await tab.settled();
  expect([tab.state.lesson?.index, firstUnfinishedLesson()]).toEqual([3, { design: 'basics', step: 5 }]);
  await goToLessonStop(tab.controller, 2);
  await goToLessonStop(tab.controller, 3, 'play');
  expect(LEARNING_PATH_IDS.flatMap(stepsOfLearningPath).filter(isLessonFinished)).toEqual([
    ...stepsOfLearningPath('basics').slice(0, 5),
    { design: 'ticdc', step: 6 },
  ]);
  expect(lessonAfterPath('follower-replication')).toEqual({ design: 'basics', step: 6 });
});

test.each(['undo', 'follower-replication'] as const)(
  'the Result of %s and its baseline are computed ahead',
  async (design) => {
    const prepare = vi.spyOn(EngineHost.prototype, 'prepare');
    const tab = await openTab(`#/design/${design}/4`);
    await expect
      .poll(
        () => prepare.mock.settledResults.filter((call) => call.type === 'fulfilled' && call.value.done),
        { timeout: 60_000 },
      )
      .toHaveLength(2);
    const load = vi.spyOn(EngineHost.prototype, 'load');
    await tab.opener.openStep({ design, step: 5 });
    await tab.controller.idle();
    const atItsStop = { value: { value: { frame: { at: tab.state.cursor } } } };
    expect(load.mock.settledResults).toMatchObject([atItsStop, atItsStop]);
    vi.restoreAllMocks();
  },
);
