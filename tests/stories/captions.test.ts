import { describe, expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { engineOf } from '../../src/engine/testing.ts';
import { libraryDoc, libraryList } from '../../src/scenario/library/index.ts';
import { RULES, withRuleSwitched } from '../../src/scenario/rules/index.ts';
import { captionsValidUntil } from '../../src/ui/narration/caption-validity.ts';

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
