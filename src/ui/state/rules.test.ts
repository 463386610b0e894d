import { expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import { BREAKABLE_RULES } from '../../scenario/rules/index.ts';
import { ruleAfter, ruleFor } from './rules.ts';
import { libraryDoc } from '../../scenario/library/index.ts';

test('"Next rule" visits every rule that can be broken, and then begins again', () => {
  const shown = BREAKABLE_RULES;
  let rule = must(shown[0], 'a rule');
  const visited = shown.map(() => (rule = ruleAfter(rule)));
  expect(new Set(visited).size).toBe(shown.length);
  expect(rule).toBe(shown[0]);
});

test('a run that a card has opened leads back to its rule only while that is off', () => {
  const original = must(libraryDoc('stale-leader'), 'the story');
  const ruleWith = (off: string[]) =>
    ruleFor({ scenario: { ...original, rules: { off } }, original, ruleLeft: 'R-CHECK-LEADER' })?.id;
  expect(ruleWith(['R-SORT', 'R-CHECK-LEADER'])).toBe('R-CHECK-LEADER');
  expect(ruleWith(['R-SORT'])).toBe('R-SORT');
});
