import { describe, expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { ms } from '../../src/model/fork-testing.ts';
import type { ScenarioDoc } from '../../src/scenario/document/document.ts';
import { libraryDoc } from '../../src/scenario/library/index.ts';
import { RULES_GUARDED_BY_CHECKS, withRuleSwitched } from '../../src/scenario/rules/index.ts';
import { runWithAndWithoutRule } from '../../src/ui/breaking/run-both.ts';
import { EngineHost } from '../../src/worker/host.ts';

const STORY = must(libraryDoc('h1-transfer-without-flush'), 'the story');
const RULE = must(
  RULES_GUARDED_BY_CHECKS.find(({ id }) => id === 'R-FLUSH-LEADER'),
  'the rule',
);

describe('both runs of a story with three requests', () => {
  async function run(rule: typeof RULE | null, scenario: ScenarioDoc = STORY) {
    const shares: number[] = [];
    let open = 0;
    const start = () => {
      open++;
      return Object.assign(new EngineHost({ frame: (frame) => frame, marks: (marks) => marks }), {
        signal: new AbortController().signal,
        close: () => open--,
      });
    };
    const result = await runWithAndWithoutRule(start, rule, scenario, (share) => shares.push(share));
    expect(open, 'engines left open').toBe(0);
    expect([0, ...shares, 1]).toEqual([0, ...shares, 1].sort((a, b) => a - b));
    if (!result.ok) throw new Error(result.error);
    return result.value;
  }
  const withFlush = (isOn: boolean) => ({ ...STORY, rules: withRuleSwitched(STORY.rules, RULE.id, isOn) });

  test('answer the same read, wrongly without the rule and rightly with it', async () => {
    const both = must(await run(RULE), 'a violation');
    const { safe, broken, played, alsoBroken } = must(both.halves, 'both halves');
    expect([safe.receipt?.holds, broken.receipt?.holds, alsoBroken]).toEqual([true, false, null]);
    expect(both).toMatchObject({ rule: RULE, receiptAt: both.violation.at, crashes: [], lostWrites: 0 });
    expect(both.violations).toContainEqual(both.violation);
    expect(both.guarantee).toBe(broken.judged.checks.find(({ id }) => id === both.violation.check)?.title);
    expect(played).toEqual({
      from: must(STORY.commands[0], 'a command').at - ms(150),
      to: both.violation.at,
    });
    expect([safe.cause, broken.cause]).toMatchObject([
      { pictures: { length: 17 } },
      { pictures: { length: 17 } },
    ]);
  });

  test('have nothing to show once the requests are taken out', async () => {
    expect(await run(RULE, { ...STORY, commands: [] })).toBeNull();
  });

  test('find the rule if none is given, and nothing if every rule is on', async () => {
    expect((await run(null, withFlush(false)))?.rule).toBe(RULE);
    expect(await run(null, withFlush(true))).toBeNull();
  });
});
