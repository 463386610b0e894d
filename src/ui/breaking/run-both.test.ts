import { describe, expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import { ms, parseTestTrace, testViolation } from '../../model/fork-testing.ts';
import { libraryDoc } from '../../scenario/library/index.ts';
import { advanceTo } from '../state/spare-runs.ts';
import { findViolation, traceKindsToShowViolation } from './run-both.ts';

const STORY = must(libraryDoc('h1-transfer-without-flush'), 'the story');

/** An engine that advances by at most 250 ms a call, ends at `end`, and reports violations such as `700 linearizability.read`. */
function scripted(violations: string[] = [], end = Infinity) {
  const lines = violations.map((each) =>
    each.replace(/ (.*)\.(.*)/, ' - check.violated check=$1 says=["$1.$2"]'),
  );
  const { records } = parseTestTrace(lines.join('\n'));
  const clock = { at: 0 };
  const engine = {
    signal: new AbortController().signal,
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
  expect(await advanceTo(scripted().engine, ms(1000), (share) => shares.push(share))).toMatchObject({
    frame: { run: 'running' },
  });
  expect(shares).toEqual([0.25, 0.5, 0.75, 1]);
  expect(await advanceTo(scripted([], 600).engine, ms(1000))).toEqual({
    frame: { at: ms(600), run: 'ended' },
  });
});

describe('the search for a violation', () => {
  async function search(
    violations: string[],
    end = Infinity,
    anyway = [testViolation(0, 'bank-sum.other-sum')],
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
  expect(traceKindsToShowViolation({ ...busy, workload: [] })).toEqual(
    expect.arrayContaining([...traceKindsToShowViolation(busy), 'raft.appended']),
  );
  expect(traceKindsToShowViolation(busy)).not.toContain('raft.appended');
});
