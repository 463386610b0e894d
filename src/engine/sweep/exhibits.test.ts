// @module-tag long

import { describe, expect, test } from 'vitest';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { libraryDoc } from '../../scenario/library/index.ts';
import { RULES, withRuleSwitched } from '../../scenario/rules/index.ts';
import { setScenarioFields } from '../../scenario/document/set-fields.ts';
import { playUntilViolation } from '../index.ts';

/**
 * Tests each protocol rule that has a story, on the story's own seed: without the rule, one of the checks that guard it is violated.
 * `tests/stories/play.test.ts` plays the story with the rule. `npm run -s raftide -- exhibit` does it on 200 seeds.
 */
const TIMEOUT_MS = 60_000;

const exhibits = RULES.filter((rule) => rule.story !== '' && rule.guards.length > 0);

/** Settings with which the real systems once had bugs, and the checks that detect them. */
const VARIANTS: readonly {
  readonly story: string;
  readonly set: readonly string[];
  readonly off: readonly string[];
  readonly guards: readonly string[];
}[] = [
  {
    story: 'h2-flush-too-late',
    set: ['config.causalTs.flushOn=leader'],
    off: [],
    guards: ['causality', 'stamped-under-leadership'],
  },
  {
    story: 'h3-flush-too-early',
    set: ['config.causalTs.flushOn=candidate'],
    off: [],
    guards: ['resolved-ts-safety'],
  },
];

function storyOf(id: string): ScenarioDoc {
  const scenario = libraryDoc(id);
  if (scenario === null) throw new Error(`no story ${id}`);
  return scenario;
}

/** Returns the checks that a run violates, by its end or until one of `wanted` is violated. */
function violated(scenario: ScenarioDoc, wanted: readonly string[] = []): readonly string[] {
  const found = playUntilViolation(scenario, wanted);
  if (!found.ok) throw new Error(found.error);
  return found.value.violated;
}

function without(scenario: ScenarioDoc, rule: string): ScenarioDoc {
  return { ...scenario, rules: withRuleSwitched(scenario.rules, rule, false) };
}

function withSettings(scenario: ScenarioDoc, settings: readonly string[]): ScenarioDoc {
  const set = setScenarioFields(scenario, settings);
  if (!set.ok) throw new Error(set.error);
  return set.value;
}

describe.each(exhibits.map((rule) => [rule.id, rule] as const))('%s', (_, rule) => {
  test(
    `switched off in ${rule.story}, is missed by a check that guards it`,
    () => {
      const { given = [] } = rule;
      const scenario = given.length === 0 ? storyOf(rule.story) : withSettings(storyOf(rule.story), given);
      const guards = (checks: readonly string[]) => checks.filter((check) => rule.guards.includes(check));
      expect(guards(violated(without(scenario, rule.id), rule.guards))).not.toEqual([]);
      if (given.length > 0) expect(guards(violated(scenario))).toEqual([]);
    },
    TIMEOUT_MS,
  );
});

describe.each(
  VARIANTS.map((variant) => [`${variant.story} with ${variant.set.join(' ')}`, variant] as const),
)('%s', (_, variant) => {
  test('is caught', () => {
    const scenario = variant.off.reduce(without, withSettings(storyOf(variant.story), variant.set));
    expect(violated(scenario, variant.guards).filter((check) => variant.guards.includes(check))).not.toEqual(
      [],
    );
  });
});
