import { expect } from 'vitest';
import { ok } from '../../src/base/result.ts';
import type { Rng } from '../../src/base/rng.ts';
import { pick } from '../../src/hunt/random-draws.ts';
import type { ScenarioEdit } from '../../src/scenario/builder/edits.ts';
import type { ScenarioCommand, ScenarioDoc } from '../../src/scenario/document/document.ts';
import { parseScenario } from '../../src/scenario/document/parse.ts';
import { DISPLAY_CHOICE_KEYS } from '../../src/scenario/link/display-choices.ts';
import { withRuleSwitched } from '../../src/scenario/rules/index.ts';
import { storyNeedsTestWrite } from '../../src/ui/actions/action-button-verbs.ts';
import { insertCaption } from '../../src/ui/script/authoring.ts';
import { removeCaptions, editStoryText } from '../../src/ui/script/edit-story-text.ts';
import { applyClickedAction } from '../../src/ui/state/apply-click.ts';
import { moveCommand, removeCommand } from '../../src/ui/state/command-edits.ts';
import { pressLessonSwitch } from '../../src/ui/state/lesson-exercise.ts';
import { goToLessonStop } from '../../src/ui/state/lesson-moves.ts';
import {
  lessonIfOpen,
  isUserActingInLesson,
  isRunUnchanged,
  exitLessonToFullView,
  timedLessonStopsOf,
} from '../../src/ui/state/lesson.ts';
import { openBuilder, openFailureHunt, openLayoutComparison } from '../../src/ui/state/navigate.ts';
import { rerun, rerunWithTimerPreset } from '../../src/ui/state/rerun.ts';
import { RUN_SCREEN, withoutHuntScreen } from '../../src/ui/state/screen.ts';
import { showTool } from '../../src/ui/state/tools.ts';
import { OTHER_CHOICES } from './other-choices.ts';
import { valueOf, type TestTab } from './tab.ts';

/** What a visitor can do on each screen, for `walk.test.ts`. */

/** What an act was asked to do to the document. An act that returns none must leave the document alone. */
export interface Intent {
  /** The commands and captions that it may take away without a word. */
  readonly takes?: readonly (ScenarioCommand | ScenarioDoc['beats'][number])[] | 'anything';
}

type Act = (tab: TestTab, rng: Rng, document: ScenarioDoc) => Promise<Intent | undefined>;

/** The builder's runs are short, to save time. */
const BUILDER_MOMENT = 700_000;

/** Returns a document that no link can hold. Its values are random, so they do not compress. */
export function largeDocument(rng: Rng, commands = 40, valueChars = 1_990): ScenarioDoc {
  const text = () =>
    Array.from({ length: valueChars }, () => String.fromCodePoint(0x4e00 + rng.below(0x5000))).join('');
  const puts = Array.from({ length: commands }, (_, i) => ({
    at: 5e6 + i,
    do: 'put',
    key: `k${i}`,
    value: text(),
  }));
  return valueOf(parseScenario({ v: 2, id: 'large', commands: puts }));
}

const looking =
  (act: (tab: TestTab, rng: Rng) => unknown): Act =>
  async (tab, rng) => {
    await act(tab, rng);
  };

/** These controls are only on the whole page. */
const outside =
  (act: Act): Act =>
  (tab, rng, document) => {
    exitLessonToFullView(tab.store);
    return act(tab, rng, document);
  };

const editing =
  (act: (tab: TestTab, rng: Rng) => Promise<unknown>, intent: Intent = {}): Act =>
  (tab, rng) =>
    act(tab, rng).then(() => intent);

async function reachStop(tab: TestTab, index: number): Promise<void> {
  await goToLessonStop(tab.controller, index);
  const { lesson, cursor } = tab.state;
  if (lesson === null) return;
  const stops = timedLessonStopsOf(lesson);
  expect(lesson).toMatchObject({ isOpen: true, move: null, index: Math.min(index, stops.length - 1) });
  expect([cursor, isRunUnchanged(lesson.run, tab.state)]).toEqual([stops[lesson.index]?.at, true]);
}

const onCommand =
  (edit: (tab: TestTab, index: number, rng: Rng) => Promise<unknown>): Act =>
  async (tab, rng, { commands }) => {
    const command = commands.length === 0 ? undefined : pick(commands, rng);
    if (command === undefined || command.do === 'continueRun') return undefined;
    await edit(tab, commands.indexOf(command), rng);
    return { takes: [command] };
  };

const LEAVING: Readonly<Record<string, Act>> = {
  layouts: looking(({ store }) => openLayoutComparison(store)),
  hunt: looking(({ store }) => openFailureHunt(store, { rule: 'R-FENCE' })),
};

const ON_RUN: Readonly<Record<string, Act>> = {
  ...LEAVING,
  builder: looking(({ store }) => openBuilder(store, 'open-run', BUILDER_MOMENT)),
  stop: editing((tab, rng) => reachStop(tab, rng.below(tab.state.lesson?.stops.length || 1)), {
    takes: 'anything',
  }),
  async 'overtaken stop'(tab) {
    void goToLessonStop(tab.controller, 0);
    await reachStop(tab, 1);
    return { takes: 'anything' };
  },
  /** Goes to the lesson's "Your turn" exercise first, and presses one of its switches when it is there. */
  async press(tab, rng) {
    const stops = tab.state.lesson?.stops ?? [];
    const index = stops.findIndex(({ switches }) => switches !== undefined);
    if (index < 0) return undefined;
    if (lessonIfOpen(tab.state)?.index === index || isUserActingInLesson(tab.state)) {
      await pressLessonSwitch(tab.controller, pick(stops[index]?.switches ?? [], rng));
      await tab.frame();
      expect(lessonIfOpen(tab.state)).toMatchObject({ index });
    } else await reachStop(tab, index);
    return { takes: 'anything' };
  },
  seek: looking(({ controller }, rng) => controller.seek(1 + rng.below(2_000_000))),
  play: outside(
    looking(async (tab) => {
      tab.controller.play();
      for (let i = 0; i < 3; i++) await tab.frame();
    }),
  ),
  click: editing(({ controller }, rng) =>
    applyClickedAction(controller, { do: 'put', key: 'z', value: `${rng.below(1_000)}` }),
  ),
  split: outside(
    editing(({ controller, state }, rng) => {
      const regions = state.frame?.regions.filter(({ cluster }) => cluster === 'upstream') ?? [];
      const region = regions.length === 0 ? 1 : pick(regions, rng).id;
      return applyClickedAction(
        controller,
        { do: 'splitRegion', region },
        { sendsTestWrite: storyNeedsTestWrite(state) },
      );
    }),
  ),
  speed: outside(looking(({ controller }) => controller.faster())),
  'click in the past': editing(async ({ controller, state }) => {
    await controller.seek(Math.floor(state.cursor / 2));
    await applyClickedAction(controller, { do: 'put', key: 'y', value: '1' });
  }),
  /** Seeks forward and back, and then acts through the API. The story's own later commands must survive that. */
  'look ahead and act': outside(
    editing(async ({ controller, state: { cursor, history } }, rng) => {
      const scriptOf = (present = history?.present) =>
        present?.document.commands.filter((_, index) => !present.clicks.includes(index));
      await controller.seek(cursor + pick([1, 300_000], rng));
      await controller.seek(cursor);
      await controller.act({ do: 'put', key: 'x', value: `${rng.below(1_000)}` });
      expect(scriptOf(controller.store.getState().history?.present)).toEqual(scriptOf());
    }),
  ),
  'remove command': outside(onCommand(({ controller }, index) => removeCommand(controller, index))),
  'move command': outside(
    onCommand(({ controller }, index, rng) => moveCommand(controller, index, rng.below(2_000_000))),
  ),
  tool: looking(({ controller }, rng) =>
    showTool(controller, rng.chance(1, 3) ? null : pick(['log', 'script'] as const, rng)),
  ),
  select: outside(looking(({ controller }, rng) => controller.select(pick(['region:1', 'store:2'], rng)))),
  choose: outside(
    looking(({ store }, rng) => {
      const key = pick(DISPLAY_CHOICE_KEYS, rng);
      store.setState({ [key]: OTHER_CHOICES[key] });
    }),
  ),
  rule: outside(
    editing(({ controller }, rng) =>
      rerun(controller, ({ rules }) => ({ rules: withRuleSwitched(rules, 'R-PREVOTE', rng.chance(1, 2)) })),
    ),
  ),
  timers: outside(
    editing(
      ({ controller }, rng) => rerunWithTimerPreset(controller, pick(['real', 'watchable'] as const, rng)),
      { takes: 'anything' },
    ),
  ),
  title: outside(
    editing((tab, rng) =>
      editStoryText(tab, (texts) => ok({ ...texts, title: `第 ${rng.below(1_000)} 课` })),
    ),
  ),
  caption: outside(
    editing((tab, rng) => {
      const { cursor: at, marks } = tab.state;
      const on = rng.chance(2, 3)
        ? { at: Math.floor(at) }
        : ({ kind: 'raft.committed', nth: 1 + rng.below(3) } as const);
      return editStoryText(tab, (texts) =>
        ok({ ...texts, beats: insertCaption(texts.beats, { caption: 'Look.', on }, at, marks) }),
      );
    }),
  ),
  reword: outside(
    editing((tab, rng) =>
      editStoryText(tab, (texts) =>
        ok({
          ...texts,
          beats: texts.beats.map((beat, i) =>
            i === 0 && beat.caption !== 'Look.' ? { ...beat, caption: `No. ${rng.below(1_000)}` } : beat,
          ),
        }),
      ),
    ),
  ),
  'remove captions': outside(async (tab, rng, { beats }) => {
    const takes = beats.filter(() => rng.chance(1, 2));
    await removeCaptions(tab, ({ id }) => takes.some((each) => each.id === id));
    return { takes };
  }),
};

function drawBuilderEdit({ cluster }: ScenarioDoc, rng: Rng): ScenarioEdit {
  const [zone, index] = [pick(cluster.azs, rng).id, rng.below(cluster.stores.length)];
  const edits: readonly ScenarioEdit[] = [
    { do: 'addZone' },
    { do: 'addServer', kind: 'store', zone },
    { do: 'removeZone', zone },
    { do: 'removeServer', kind: 'store', index },
    { do: 'leaders', zone },
    { do: 'regions', value: 1 + rng.below(3) },
    {
      do: 'addCommand',
      command: { at: rng.below(BUILDER_MOMENT), do: 'kill', process: `store-${index + 1}` },
    },
  ];
  return pick(edits, rng);
}

const IN_BUILDER: Readonly<Record<string, Act>> = {
  watch: looking(({ store }) => store.setState({ screen: RUN_SCREEN })),
  ...Object.fromEntries(
    ['edit', 'another edit', 'a third edit'].map((name): [string, Act] => [
      name,
      async (tab, rng, document) => {
        tab.builder().edit(drawBuilderEdit(document, rng));
        await tab.controller.recorded;
        return {};
      },
    ]),
  ),
};

const WITHOUT_RUN: Readonly<Record<string, Act>> = {
  leave: looking(({ store, state: { screen } }) =>
    store.setState({ screen: screen.kind === 'hunt' ? withoutHuntScreen(screen) : RUN_SCREEN }),
  ),
};

export function actsOnScreenOf({ state: { screen } }: TestTab): Readonly<Record<string, Act>> {
  if (screen.kind === 'builder') return IN_BUILDER;
  return screen.kind === 'run' || screen.kind === 'path' ? ON_RUN : WITHOUT_RUN;
}
