// @module-tag long

import { describe, expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { engineAt, engineOf, storyOf } from '../../src/engine/testing.ts';
import { libraryDoc, libraryList } from '../../src/scenario/library/index.ts';
import { scenarioOfLesson } from '../../src/scenario/library/path-runs.ts';
import { RULES, withRuleSwitched } from '../../src/scenario/rules/index.ts';
import { captionsValidUntil } from '../../src/ui/narration/caption-validity.ts';
import { stripMarkup } from '../../src/ui/narration/markup.ts';
import { narrate } from '../../src/ui/narration/narrate.ts';
import { narrateRun } from '../../src/ui/narration/testing.ts';

const stories = libraryList().map(({ id }) => must(libraryDoc(id), 'a story'));

describe('what a story tells fits the run that stands on the page', () => {
  test('with all that was written for it where nothing was changed', () => {
    for (const scenario of stories)
      expect(captionsValidUntil(scenario, scenario, scenario.commands), scenario.id).toBe(Infinity);
  });

  test('without a rule only the beginning is told, and there both runs are the same', () => {
    for (const { id, story } of RULES) {
      const scenario = libraryDoc(story);
      if (scenario === null) continue;
      const rules = withRuleSwitched(scenario.rules, id, false);
      if (JSON.stringify(rules) === JSON.stringify(scenario.rules)) continue;
      expect(captionsValidUntil(scenario, { ...scenario, rules }, scenario.commands)).toBeLessThanOrEqual(0);
      // What a beginning speaks of: which Regions there are, where, and who leads them.
      const [whole, without] = [scenario, { ...scenario, rules }].map((each) => {
        const engine = engineOf({ ...each, stopOnViolation: false }, false);
        engine.advance(100_000);
        return engine.frame().regions.map(({ id: region, leader, stores: on }) => [region, leader, on]);
      });
      expect(without, id).toEqual(whole);
    }
  });
});

test.each([
  ['fr-late-read', 1_690_000, /^Store 5 is down/],
  ['merge-restart', 1_700_000, /all three stores go down/],
])('%s does not speak of a dead store as if it worked', (id, at, caption) => {
  const story = storyOf(id);
  expect(narrateRun(engineAt(story, at), story).plain).toMatch(caption);
});

test('a lesson’s sentence names its moment once the script has gone on', () => {
  const screen = { kind: 'path', design: 'partial-checkpoints', step: 3 } as const;
  const scenario = must(scenarioOfLesson(screen), 'a lesson');
  const engine = engineAt(scenario, 10_286_000);
  const state = {
    scenario,
    screen,
    commands: scenario.commands,
    marks: engine.marks(),
    tracedFrom: Infinity,
  };
  const captionAt = (now: number) =>
    stripMarkup(
      narrate({ ...state, episode: null, experiment: null, followed: null }, engine.frame(), now).words,
    );
  expect(captionAt(9_000_000)).toMatch(/^This join .* The sum is 108/);
  expect(captionAt(engine.at)).toMatch(/^At 7\.9\ss: This join .* The sum is 108/);
});
