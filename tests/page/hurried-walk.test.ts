// @module-tag long

import { setImmediate } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { runToOpenFromUrl } from '../../src/app/address.ts';
import { must } from '../../src/base/assert.ts';
import { Rng } from '../../src/base/rng.ts';
import { pick } from '../../src/hunt/random-draws.ts';
import { US_PER_S } from '../../src/model/time.ts';
import { omitDefaults } from '../../src/scenario/document/omit-defaults.ts';
import { withRuleSwitched } from '../../src/scenario/rules/index.ts';
import { allActionButtonVerbs } from '../../src/ui/actions/action-button-verbs.ts';
import { clickActionButton } from '../../src/ui/actions/click-action-button.ts';
import { applyClickedAction } from '../../src/ui/state/apply-click.ts';
import { goToCaption } from '../../src/ui/state/next-caption.ts';
import { rerun } from '../../src/ui/state/rerun.ts';
import { skipToTime } from '../../src/ui/state/run-to-time.ts';
import { showTool } from '../../src/ui/state/tools.ts';
import { TEST_ALL } from '../matrix.ts';
import { startSlowEngine } from './slow-engine.ts';
import { openTab, startEngine, valueOf, type TestTab } from './tab.ts';

/**
 * The walk of `walk.test.ts` in a hurry: one visitor makes bursts of gestures without waiting for a slow engine, and another makes the same
 * gestures one at a time. After each burst, both must have the same undo history, playhead and run, and must have received the same answers.
 */

/** A gesture resolves to what it told the visitor, if that is to be compared. */
type Gesture = (tab: TestTab) => Promise<unknown> | undefined;

/** Chooses a gesture while looking at the hurried visitor's screen. */
type Draw = (rng: Rng, screen: TestTab) => Gesture;

const silently =
  (act: (tab: TestTab) => unknown): Gesture =>
  async (tab) => {
    await act(tab);
  };

const clickButton: Draw = (rng, { state }) => {
  const buttons = allActionButtonVerbs(state).slice(0, 4);
  const seen = buttons[rng.below(4)];
  // While a run is being rebuilt, the buttons are disabled.
  return silently((tab) => seen && clickActionButton(tab.controller, seen));
};

const randomTime = (rng: Rng) => rng.below(4 * US_PER_S);

const DRAWS = {
  button: clickButton,
  'another button': clickButton,
  'a third button': clickButton,
  menu(rng) {
    const action = { do: 'put', key: 'z', value: `${rng.below(1_000)}` } as const;
    return (tab) => applyClickedAction(tab.controller, action);
  },
  refused: () => (tab) => applyClickedAction(tab.controller, { do: 'restart', process: 'store-1' }),
  undo: () => (tab) => tab.undo(),
  'undo again': () => (tab) => tab.undo(),
  redo: () => (tab) => tab.redo(),
  seek(rng) {
    const at = rng.chance(1, 4) ? 0 : randomTime(rng);
    return (tab) => tab.controller.seek(at);
  },
  'seek by'(rng) {
    const us = rng.below(US_PER_S) - US_PER_S / 2;
    return (tab) => tab.controller.seekBy(us);
  },
  step: () => (tab) => tab.controller.step('event'),
  'previous sentence': () => (tab) => goToCaption(tab.controller, -1),
  'run until'(rng) {
    const at = randomTime(rng);
    return (tab) => skipToTime(tab.controller, at);
  },
  rule(rng) {
    const isOn = rng.chance(1, 2);
    return (tab) =>
      rerun(tab.controller, ({ rules }) => ({ rules: withRuleSwitched(rules, 'R-PREVOTE', isOn) }));
  },
  tool(rng) {
    const tool = rng.chance(1, 2) ? 'log' : null;
    return silently((tab) => showTool(tab.controller, tool));
  },
  // A link has a fingerprint only if the engine has caught up, and shows the tool that is open once it is ready.
  link: () => async (tab) => {
    const { scenario, viewpoint } = valueOf(await runToOpenFromUrl(await tab.link()));
    return [omitDefaults(scenario), viewpoint.at ?? 0, viewpoint.clicks];
  },
  'script acts'(rng) {
    const action = `put key=y value=${rng.below(1_000)}`;
    return async ({ script }) => (await script.do(action)).ok;
  },
  'script undoes':
    () =>
    async ({ script }) =>
      (await script.undo()).ok,
  'script lists':
    () =>
    ({ script }) =>
      script.commands(),
  play: () => silently((tab) => tab.controller.play()),
  pause: () => silently((tab) => tab.controller.pause()),
} satisfies Record<string, Draw>;

type GestureName = keyof typeof DRAWS;

/** Pause stops a seek where it is, by design. After these gestures there is no seek to stop. */
const NOT_SEEKING: readonly GestureName[] = [
  'button',
  'another button',
  'a third button',
  'menu',
  'refused',
  'script acts',
];

function drawName(rng: Rng, previous: GestureName | undefined): GestureName {
  const canPause = previous !== undefined && NOT_SEEKING.includes(previous);
  if (canPause && rng.chance(1, 5)) return 'pause';
  return pick(
    (Object.keys(DRAWS) as GestureName[]).filter((name) => name !== 'pause'),
    rng,
  );
}

function arrive(link: string, rng: Rng): Promise<TestTab> {
  return openTab(link, {}, { startEngine: () => startSlowEngine(rng), startSpareEngine: startEngine });
}

async function outcomeFor(tab: TestTab) {
  await tab.settled();
  const { history, cursor, frame, playing } = tab.state;
  const { past, present, future } = must(history, 'a history');
  const versions = [past, [present], future].map((list) =>
    list.map(({ document: { commands, rules }, clicks }) => ({ commands, rules, clicks })),
  );
  expect(omitDefaults(await tab.engine.document())).toEqual(omitDefaults(present.document));
  return { versions, cursor, fingerprint: frame?.fingerprint, playing };
}

const STARTS = ['#/healthy-cluster?t=2s', '#/a-store-dies?t=2.5s', '#/capture-joins?t=2s'];
const SEEDS = Array.from({ length: TEST_ALL ? 12 : 2 }, (_, i) => i + 1);
const BURSTS_PER_WALK = 6;

test.each(STARTS.flatMap((start) => SEEDS.map((seed) => [start, seed] as const)))(
  'from %s, on seed %i, overlapping gestures have the result of the same gestures made one at a time',
  async (start, seed) => {
    const rng = Rng.fromSeed(seed).fork(start);
    const [hurried, patient] = [
      await arrive(start, rng.fork('hurried')),
      await arrive(start, rng.fork('patient')),
    ];
    for (let burst = 0; burst < BURSTS_PER_WALK; burst++) {
      const made: { name: GestureName; gesture: Gesture; answer: unknown }[] = [];
      for (let left = 2 + rng.below(5); left > 0; left--) {
        const name = drawName(rng, made.at(-1)?.name);
        const draw: Draw = DRAWS[name];
        const gesture = draw(rng, hurried);
        made.push({ name, gesture, answer: gesture(hurried) });
        // Each click or call comes in a task of its own.
        for (let turns = pick([1, 1, 3, 12], rng); turns > 0; turns--) await setImmediate();
      }
      const why = `burst ${burst}: ${made.map(({ name }) => name).join(', ')}`;
      const answers = [];
      for (const { gesture } of made) {
        answers.push(await gesture(patient));
        await patient.settled();
      }
      expect(await outcomeFor(hurried), why).toEqual(await outcomeFor(patient));
      expect(await Promise.all(made.map(({ answer }) => Promise.resolve(answer))), why).toEqual(answers);
    }
  },
);
