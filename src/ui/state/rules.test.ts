import { expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import type { TimeAxisMark } from '../../model/series.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { EXPLAIN_ANY_VIOLATION } from '../../scenario/link/viewpoint.ts';
import { RULES_WITH_FAILING_STORY } from '../../scenario/rules/index.ts';
import { nextBreakableRule, ruleToExplain } from './rules.ts';
import { libraryDoc } from '../../scenario/library/index.ts';

test('"Next rule" visits every rule that can be broken, and then begins again', () => {
  const shown = RULES_WITH_FAILING_STORY;
  let rule = must(shown[0], 'a rule');
  const visited = shown.map(() => (rule = nextBreakableRule(rule)));
  expect(new Set(visited).size).toBe(shown.length);
  expect(rule).toBe(shown[0]);
});

const STORY = must(libraryDoc('stale-leader'), 'the story');
const VIOLATION: TimeAxisMark = { at: 1, kind: 'violation', says: '', command: null };

function offered(
  changes: Partial<ScenarioDoc>,
  marks: readonly TimeAxisMark[] = [],
  openedFromRule: string | null = null,
) {
  const scenario = { ...STORY, ...changes };
  return ruleToExplain({ scenario, commands: scenario.commands, marks, openedFromRule, shown: null });
}

test('a run that a card has opened leads back to its rule only while that is off', () => {
  expect(offered({ rules: { off: ['R-SORT', 'R-CHECK-LEADER'] } }, [], 'R-CHECK-LEADER')).toBe(
    'R-CHECK-LEADER',
  );
  expect(offered({ rules: { off: ['R-SORT'] } }, [], 'R-CHECK-LEADER')).toBe(EXPLAIN_ANY_VIOLATION);
});

test('only a story is known to show its rule, and any other broken run is asked why', () => {
  const rules = { off: ['R-CHECK-LEADER'] };
  expect(offered({})).toBe('R-CHECK-LEADER');
  expect(offered({ rules }, [VIOLATION])).toBe('R-CHECK-LEADER');
  expect(offered({ rules, commands: [] }, [VIOLATION])).toBe(EXPLAIN_ANY_VIOLATION);
  expect(offered({ seed: 99 }, [VIOLATION])).toBe(EXPLAIN_ANY_VIOLATION);
  expect(offered({ id: 'mine' }, [VIOLATION])).toBe(EXPLAIN_ANY_VIOLATION);
  expect(offered({ id: 'mine' })).toBeNull();
});
