import { describe, expect, test } from 'vitest';
import { ms, parseTestTrace, testViolation } from '../../../model/fork-testing.ts';
import type { ExplanationCard, TimedViolation } from '../../../model/fork.ts';
import type { ForbiddenStateOverlap } from '../../../model/race-diagram.ts';
import { raceDiagramScopeOfTrace, fakeSearchResult } from '../testing.ts';
import { buildStateBars } from './bars.ts';
import { differencesWithRuleOn } from './differences.ts';

const STALE_READ = testViolation(1000, 'linearizability.read', 'a');
const STEP = '! 400 store-1 raw.locked key=a region=1';

interface Given {
  readonly origin?: TimedViolation;
  readonly instead?: readonly ExplanationCard[];
  readonly overlaps?: readonly ForbiddenStateOverlap[];
}

/** Compares the run without the rule with the run that has it from its step on. */
function differences(
  broken: string,
  saved: string,
  { origin = STALE_READ, instead = [], overlaps = [] }: Given = {},
) {
  const search = fakeSearchResult(broken, saved);
  const scope = raceDiagramScopeOfTrace(search, origin);
  return differencesWithRuleOn(
    search,
    instead,
    buildStateBars(search.records, [], origin.at, scope),
    overlaps,
    scope,
  );
}

test('nothing is compared if the rule has no step', () => {
  expect(differences('* 500 store-1 cdc.resolved ts=40', '')).toEqual([]);
});

describe('the event of the last card', () => {
  const BROKEN = `${STEP}\n* 500 store-1 cdc.resolved ts=40`;
  const MISSING = [{ is: 'no-event', card: 1 }];

  test('is no difference if it also occurs with the rule, at whatever time', () => {
    expect(differences(BROKEN, '450 store-1 ts.led\n700 store-1 cdc.resolved ts=40')).toEqual([]);
  });

  test('is missing if only another process has it, or if it has another value', () => {
    expect(differences(BROKEN, '500 store-2 cdc.resolved ts=40')).toEqual(MISSING);
    expect(differences(BROKEN, '500 store-1 cdc.resolved ts=30')).toEqual(MISSING);
  });

  test('is not compared if it precedes the step', () => {
    expect(differences(`${STEP}\n* 300 store-1 cdc.resolved ts=40`, '')).toEqual([]);
  });

  test('gives way to an event of its kind that the rule brings about', () => {
    const instead = (kind: string) => parseTestTrace(`* 450 store-1 ${kind} ts=30`).cards;
    expect(differences(BROKEN, '', { instead: instead('cdc.resolved') })).toMatchObject([
      { is: 'event', lane: 'store-1', at: ms(450) },
    ]);
    expect(differences(BROKEN, '', { instead: instead('ts.flushed') })).toMatchObject([
      { is: 'event' },
      ...MISSING,
    ]);
  });

  test('gives way to the last copy, which is recognised by its source timestamp', () => {
    const copy = (ts: number, sourceTs: number) =>
      `500 r-store-1 raw.proposed key=a ts=${ts} sourceTs=${sourceTs}`;
    const broken = `${STEP}\n* ${copy(70, 40)}\n* 600 store-1 raw.proposed sourceTs=0`;
    expect(differences(broken, copy(71, 40))).toEqual([]);
    expect(differences(broken, copy(70, 41))).toEqual(MISSING);
  });
});

describe('a harmed request', () => {
  const ASKED = '450 client-1 client.invoked request=7 key=a';
  const answer = (value: string) => `500 client-1 client.acked request=7 key=a value=${value}`;
  const OTHERS = `
    460 client-2 client.acked request=7 key=a value=other
    470 client-1 client.acked request=8 key=a value=other
    480 client-1 client.acked request=7 key=b value=other
    490 client-1 client.invoked request=8 key=a
    495 client-1 client.invoked request=7 key=b`;
  const withRule = (saved: string, before = '') =>
    differences(`${before}\n${STEP}\n* ${answer('old')}`, `${OTHERS}\n${saved}`);

  test('is shown with its other answer, and not with the same one', () => {
    expect(withRule(answer('new'))).toMatchObject([
      { is: 'event', lane: 'client-1', at: ms(500), event: { value: 'new' } },
    ]);
    expect(withRule(answer('old'))).toEqual([]);
  });

  test('gets no answer only if it is still made', () => {
    expect(withRule(ASKED)).toEqual([{ is: 'no-answer', card: 1 }]);
    expect(withRule('', ASKED.replace('450', '350'))).toEqual([{ is: 'no-answer', card: 1 }]);
    expect(withRule('')).toEqual([]);
  });
});

describe('of two leaders at once', () => {
  const role = (time: number, store: number, to: string) =>
    `${time} store-${store} raft.role-changed region=1 role=${to}`;
  const overlaps: ForbiddenStateOverlap[] = [{ bars: [0, 1], from: ms(500), to: null }];
  const SECOND = role(500, 2, 'leader');
  const withRule = (saved: string, more = '', given = { overlaps }) =>
    differences([role(100, 1, 'leader'), STEP, `* ${SECOND}`, more].join('\n'), saved, given);

  test('the first may step down sooner', () => {
    const sooner = `${role(450, 1, 'follower')}\n${SECOND}`;
    expect(withRule(sooner)).toEqual([{ is: 'end', bar: 0, at: ms(450) }]);
    expect(withRule(sooner, '', { overlaps: [] })).toEqual([]);
    expect(withRule(`${SECOND}\n${role(700, 1, 'follower')}`, role(600, 1, 'follower'))).toEqual([]);
  });

  test('the second may not be elected before the violation, which is said once', () => {
    expect(withRule('')).toEqual([{ is: 'no-bar', bar: 1 }]);
    expect(withRule(role(500, 3, 'leader'))).toEqual([{ is: 'no-bar', bar: 1 }]);
    expect(withRule(role(1100, 2, 'leader'))).toEqual([{ is: 'no-bar', bar: 1 }]);
    expect(withRule(role(900, 2, 'leader'))).toEqual([]);
  });
});

test('a write that was never copied is shown with its copy, even one after the violation', () => {
  const origin = testViolation(1000, 'checkpoint-soundness.lacks', 'cf', 50, 'a');
  const broken = '* 100 store-2 raw.proposed key=a ts=40 sourceTs=0\n! 400 store-1 ts.flushed';
  const saved = '400 store-1 ts.flushed\n1200 r-store-1 raw.proposed key=a sourceTs=40';
  expect(differences(broken, saved, { origin })).toEqual([{ is: 'end', bar: 0, at: ms(1200) }]);
});
