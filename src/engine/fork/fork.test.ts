import { describe, expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import { libraryDoc } from '../../scenario/library/index.ts';
import { withRuleSwitched } from '../../scenario/rules/index.ts';
import { buildForkExplanation, findRuleBehindViolation, rerunWithRuleOn } from './index.ts';
import { runTimeSlicedTask } from './testing.ts';

/** The searches run a cluster, so these tests use one of the smallest stories: two writes around a leader transfer, and a read. */
const RULE = 'R-FLUSH-LEADER';
const STORY = must(libraryDoc('h1-transfer-without-flush'), 'the story');
const withFlush = (isOn: boolean) => ({ ...STORY, rules: withRuleSwitched(STORY.rules, RULE, isOn) });
const BROKEN = withFlush(false);

/** The first violation of each check, with a rule that does not help. */
const violations = runTimeSlicedTask(rerunWithRuleOn(BROKEN, 'R-PREVOTE')).result.remaining;
const violation = must(
  violations.find(({ check }) => check === 'causality'),
  'a violation',
);

describe('the search for a rule', () => {
  test('finds the one that was switched off at its first try', () => {
    expect(runTimeSlicedTask(findRuleBehindViolation(BROKEN)).result).toMatchObject({
      first: violations[0],
      rule: RULE,
      tried: [RULE],
      remaining: [],
      untried: 0,
    });
  });

  test('finds nothing in a run that holds', () => {
    expect(runTimeSlicedTask(findRuleBehindViolation(withFlush(true))).result).toMatchObject({
      first: null,
      rule: null,
      tried: [],
    });
  });

  test('lists each check once that still fails with a given rule', () => {
    const checks = violations.map(({ check }) => check);
    expect(checks.length).toBeGreaterThan(1);
    expect(checks).toEqual([...new Set(checks)]);
  });
});

describe('a fork', () => {
  const search = (rule: string | null) =>
    runTimeSlicedTask(buildForkExplanation({ scenario: BROKEN, rule, violation, violations }));

  test('has its step on the new leader, between the two writes, and ends clean with the rule', () => {
    const { result, progress } = search(RULE);
    const steps = result.cards.filter(({ isStep }) => isStep);
    const writes = result.cards.filter(({ events }) => events.some(({ kind }) => kind === 'raw.proposed'));
    expect(steps.map(({ process }) => process)).toEqual([writes[1]?.process]);
    expect(steps[0]?.at).toBeGreaterThan(must(writes[0], 'the first write').at);
    expect(writes[1]?.messages.at(-1)?.to).toBe(writes[1]?.process);
    expect(result).toMatchObject({
      ending: 'clean',
      instead: [{ events: [{ kind: 'ts.flushed' }] }],
      needs: { isProved: true },
    });
    const needed = result.needs.all.map((i) => BROKEN.commands[i]?.do);
    expect(needed.filter((kind) => kind !== 'fault')).toEqual(['put', 'transferLeader', 'put']);
    expect([0, ...progress, 1]).toEqual([0, ...progress, 1].sort((a, b) => a - b));
  });

  test.each([null, 'R-PREVOTE', 'R-LOCK-BEFORE-TS'])(
    'has no step for %s, which does not prevent the violation',
    (rule) => {
      const { cards, ending } = search(rule).result;
      expect([cards.some(({ isStep }) => isStep), ending]).toEqual([false, 'harmed']);
      expect(cards.length).toBeGreaterThan(1);
    },
  );
});
