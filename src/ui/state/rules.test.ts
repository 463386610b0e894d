import { expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import { BREAKABLE_RULES } from '../../scenario/rules/index.ts';
import { ruleAfter } from './rules.ts';

test('"Next rule" visits every rule that can be broken, and then begins again', () => {
  const shown = BREAKABLE_RULES;
  let rule = must(shown[0], 'a rule');
  const visited = shown.map(() => (rule = ruleAfter(rule)));
  expect(new Set(visited).size).toBe(shown.length);
  expect(rule).toBe(shown[0]);
});
