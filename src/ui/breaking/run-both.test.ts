import { describe, expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import { ms, traceOf, violationOf } from '../../model/fork-testing.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { libraryDoc } from '../../scenario/library/index.ts';
import { GUARDED_RULES, withRule } from '../../scenario/rules/index.ts';
import { EngineHost } from '../../worker/host.ts';
import { advanceTo, findViolation, traceKindsNeeded, runWithAndWithout } from './run-both.ts';

const STORY = must(libraryDoc('h1-transfer-without-flush'), 'the story');
const RULE = must(
  GUARDED_RULES.find(({ id }) => id === 'R-FLUSH-LEADER'),
  'the rule',
);

/** An engine that advances by at most 250 ms a call, ends at `end`, and reports violations such as `700 linearizability.read`. */
function scripted(violations: string[] = [], end = Infinity) {
  const lines = violations.map((each) =>
    each.replace(/ (.*)\.(.*)/, ' - check.violated check=$1 says=["$1.$2"]'),
  );
  const { records } = traceOf(lines.join('\n'));
  const clock = { at: 0 };
  const engine = {
    advance(to: number) {
      clock.at = Math.min(to, clock.at + ms(250), ms(end));
      return Promise.resolve({ frame: { at: clock.at, run: clock.at < ms(end) ? 'running' : 'ended' } });
    },
    trace: ({ before }: { before: number }) =>
      Promise.resolve({ records: records.filter(({ at }) => at <= before) }),
  };
  return { clock, engine: engine as never };
}

test('an advance reports its progress, and whether the run ended first', async () => {
  const shares: number[] = [];
  expect(await advanceTo(scripted().engine, ms(1000), (share) => shares.push(share))).toBe(false);
  expect(shares).toEqual([0.25, 0.5, 0.75, 1]);
  expect(await advanceTo(scripted([], 600).engine, ms(1000))).toBe(true);
});

describe('the search for a violation', () => {
  async function search(
    violations: string[],
    end = Infinity,
    anyway = [violationOf(0, 'bank-sum.other-sum')],
  ) {
    const { clock, engine } = scripted(violations, end);
    const shares: number[] = [];
    const found = await findViolation(
      engine,
      { ...STORY, untilUs: ms(1200) },
      ['election-safety'],
      (share) => shares.push(share),
      anyway,
    );
    return { found: found?.check, stoppedAt: clock.at, shares };
  }

  test('stops within half a second of a wrong read', async () => {
    expect(await search(['100 election-safety.two-leaders', '700 linearizability.read'])).toEqual({
      found: 'linearizability',
      stoppedAt: ms(1000),
      shares: [0.25, 0.5],
    });
  });

  test('goes on to the end of the run after an internal violation', async () => {
    const internal = ['100 election-safety.two-leaders', '1300 linearizability.read'];
    expect(await search(internal)).toEqual({
      found: 'election-safety',
      stoppedAt: ms(1200),
      shares: [0.25, 0.5, 0.6],
    });
    expect((await search(internal, 400)).shares).toHaveLength(1);
  });

  test('ignores what also breaks with the rule', async () => {
    expect((await search(['100 bank-sum.other-sum'])).found).toBeUndefined();
  });
});

test("a log's records are kept only where no workload would flood them", () => {
  const busy = must(libraryDoc('first-light'), 'the story');
  expect(traceKindsNeeded({ ...busy, workload: [] })).toEqual(
    expect.arrayContaining([...traceKindsNeeded(busy), 'raft.appended']),
  );
  expect(traceKindsNeeded(busy)).not.toContain('raft.appended');
});

describe('both runs of a story with three requests', () => {
  async function run(rule: typeof RULE | null, scenario: ScenarioDoc = STORY) {
    const shares: number[] = [];
    let open = 0;
    const start = () => {
      open++;
      return Object.assign(new EngineHost({ frame: (frame) => frame, marks: (marks) => marks }), {
        close: () => open--,
      });
    };
    const result = await runWithAndWithout(start, rule, scenario, (share) => shares.push(share));
    expect(open, 'engines left open').toBe(0);
    expect([0, ...shares, 1]).toEqual([0, ...shares, 1].sort((a, b) => a - b));
    if (!result.ok) throw new Error(result.error);
    return result.value;
  }
  const withFlush = (isOn: boolean) => ({ ...STORY, rules: withRule(STORY.rules, RULE.id, isOn) });

  test('answer the same read, wrongly without the rule and rightly with it', async () => {
    const both = must(await run(RULE), 'a violation');
    const { safe, broken, played, alsoBroken } = must(both.halves, 'both halves');
    expect([safe.receipt?.holds, broken.receipt?.holds, alsoBroken]).toEqual([true, false, null]);
    expect(both).toMatchObject({ rule: RULE, receiptAt: both.damage.at, crashes: [], lostWrites: 0 });
    expect(both.violations).toContainEqual(both.damage);
    expect(both.guarantee).toBe(broken.judged.checks.find(({ id }) => id === both.damage.check)?.title);
    expect(played).toEqual({ from: must(STORY.commands[0], 'a command').at - ms(150), to: both.damage.at });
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
