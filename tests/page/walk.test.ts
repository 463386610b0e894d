import { expect, test } from 'vitest';
import { ok } from '../../src/base/result.ts';
import { Rng } from '../../src/base/rng.ts';
import { pick } from '../../src/hunt/random-draws.ts';
import { DISPLAY_CHOICE_KEYS, nonDefaultDisplayChoices } from '../../src/scenario/link/display-choices.ts';
import { withRuleSwitched } from '../../src/scenario/rules/index.ts';
import { removeCaptions, editStoryText, undoCaptionRemoval } from '../../src/ui/script/edit-story-text.ts';
import { applyClickedAction } from '../../src/ui/state/apply-click.ts';
import { insertCaption } from '../../src/ui/state/authoring.ts';
import { undo } from '../../src/ui/state/command-edits.ts';
import { goToLessonStop } from '../../src/ui/state/lesson-moves.ts';
import {
  lessonIfOpen,
  isUserActingInLesson,
  isRunUnchanged,
  exitLessonToFullView,
  timedLessonStopsOf,
  lessonStopForText,
} from '../../src/ui/state/lesson.ts';
import { userCommandIndexesOf } from '../../src/ui/state/original.ts';
import { rerun } from '../../src/ui/state/rerun.ts';
import { showTool } from '../../src/ui/state/tools.ts';
import { pressLessonSwitch } from '../../src/ui/state/lesson-exercise.ts';
import { TEST_ALL } from '../matrix.ts';
import { OTHER_CHOICES } from './other-choices.ts';
import { openTab, type TestTab } from './tab.ts';

/** A visitor acts at random. After each act, a copied link must open what the visitor has. */

type Act = (tab: TestTab, rng: Rng) => unknown;

async function reachStop(tab: TestTab, index: number): Promise<void> {
  await goToLessonStop(tab.controller, index);
  const { lesson, cursor } = tab.state;
  if (lesson === null) return;
  const stops = timedLessonStopsOf(lesson);
  expect(lesson).toMatchObject({ isOpen: true, move: null, index: Math.min(index, stops.length - 1) });
  expect([cursor, isRunUnchanged(lesson.run, tab.state)]).toEqual([stops[lesson.index]?.at, true]);
}

/** These controls are only on the whole page. */
const outside =
  (act: Act): Act =>
  (tab, rng) => {
    exitLessonToFullView(tab.store);
    return act(tab, rng);
  };

const ACTS: Readonly<Record<string, Act>> = {
  stop: (tab, rng) => reachStop(tab, rng.below(tab.state.lesson?.stops.length || 1)),
  async 'overtaken stop'(tab) {
    void goToLessonStop(tab.controller, 0);
    await reachStop(tab, 1);
  },
  async press(tab, rng) {
    const stops = tab.state.lesson?.stops ?? [];
    const index = stops.findIndex(({ switches }) => switches !== undefined);
    if (index < 0) return;
    if (!isUserActingInLesson(tab.state)) await reachStop(tab, index);
    await pressLessonSwitch(tab.controller, pick(stops[index]?.switches ?? [], rng));
    await tab.frame();
    expect(lessonIfOpen(tab.state)).toMatchObject({ index });
  },
  seek: ({ controller }, rng) => controller.seek(1 + rng.below(2_000_000)),
  click: ({ controller }, rng) =>
    applyClickedAction(controller, { do: 'put', key: 'z', value: `${rng.below(1_000)}` }),
  undo: ({ controller }) => undo(controller),
  tool: ({ controller }, rng) =>
    showTool(controller, rng.chance(1, 3) ? null : pick(['log', 'script'] as const, rng)),
  select: outside(({ controller }, rng) => controller.select(pick(['region:1', 'store:2'], rng))),
  choose: outside(({ store }, rng) => {
    const key = pick(DISPLAY_CHOICE_KEYS, rng);
    store.setState({ [key]: OTHER_CHOICES[key] });
  }),
  rule: outside(({ controller }, rng) =>
    rerun(controller, ({ rules }) => ({ rules: withRuleSwitched(rules, 'R-PREVOTE', rng.chance(1, 2)) })),
  ),
  title: outside((tab, rng) =>
    editStoryText(tab, (telling) => ok({ ...telling, title: `第 ${rng.below(1_000)} 课` })),
  ),
  caption: outside((tab, rng) => {
    const { cursor: at, marks } = tab.state;
    const on = rng.chance(2, 3)
      ? { at: Math.floor(at) }
      : ({ kind: 'raft.committed', nth: 1 + rng.below(3) } as const);
    return editStoryText(tab, (telling) =>
      ok({ ...telling, beats: insertCaption(telling.beats, { caption: 'Look.', on }, at, marks) }),
    );
  }),
  remove: outside((tab, rng) => removeCaptions(tab, () => rng.chance(1, 2))),
  'undo removal': outside(undoCaptionRemoval),
};

async function seenIn({ state, engine }: TestTab) {
  const { cursor, frame, selection, tool, differsFrom } = state;
  // A Your turn that was played is shared as its run, on the whole page.
  const lesson = isUserActingInLesson(state) ? null : lessonIfOpen(state);
  return {
    ...{
      document: await engine.document(),
      at: Math.round(cursor),
      fingerprint: frame?.fingerprint,
      differsFrom,
    },
    ...{
      selection,
      tool,
      ...nonDefaultDisplayChoices(state),
      ...userCommandIndexesOf(state),
      stop: lesson && lessonStopForText(lesson)?.id,
    },
  };
}

const STARTS = ['#/design/rawkv-cdc/3', '#/h5-merge-without-flush?look=lesson', '#/one-write?t=0.5s'];
const SEEDS = Array.from({ length: TEST_ALL ? 12 : 1 }, (_, i) => i + 1);
const ACTS_PER_WALK = 14;

test.each(STARTS.flatMap((start) => SEEDS.map((seed) => [start, seed] as const)))(
  'from %s, on seed %i, each link opens what its sender has',
  async (start, seed) => {
    const rng = Rng.fromSeed(seed).fork(start);
    let tab = await openTab(start);
    const done: string[] = [];
    while (done.length < ACTS_PER_WALK) {
      const name = done.length === 0 ? 'press' : pick(Object.keys(ACTS), rng);
      done.push(name);
      await ACTS[name]?.(tab, rng);
      tab.controller.pause();
      await tab.controller.idle();
      const link = await tab.link();
      const recipient = await openTab(link);
      expect(await seenIn(recipient), `after ${done.join(', ')}: ${link}`).toEqual(await seenIn(tab));
      // The recipient may be the next sender.
      if (rng.chance(1, 5)) tab = recipient;
    }
  },
);
