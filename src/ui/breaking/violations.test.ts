import { describe, expect, test } from 'vitest';
import { ms, parseTestTrace, testViolation } from '../../model/fork-testing.ts';
import { outcomeWith } from '../../model/testing.ts';
import {
  violationToShow,
  timeWhenViolationFullyShown,
  isPreventedByRule,
  canStopViolationSearch,
  lostWritesIn,
  violationsInTrace,
} from './violations.ts';

const READ = testViolation(10, 'linearizability.read');
const rows = (more: number) => testViolation(10, 'checkpoint-soundness.lacks', 'cf', 50, 'a', 40, null, more);
const TORN = testViolation(10, 'txn-atomicity.carried-in-part');
const LOST_DDL = testViolation(10, 'ddl-complete.lost');
const TWO_NUMBERS = testViolation(10, 'causality.earlier', 'a', 40, 1, 50);
const TWO_LEADERS = testViolation(10, 'election-safety.two-leaders');

describe('the violation that the screen shows', () => {
  const BY_RANK = [READ, rows(0), TORN, LOST_DDL, TWO_NUMBERS, TWO_LEADERS];

  test.each(BY_RANK.map((each, i) => [each.says[0], i] as const))(
    'is %s rather than any that a user notices less',
    (_, i) => {
      expect(violationToShow(BY_RANK.slice(i).toReversed(), ['election-safety'])).toBe(BY_RANK[i]);
    },
  );

  test("is a target's wrong table rather than its wrong message", () => {
    const table = testViolation(20, 'target-contents.differs');
    expect(violationToShow([testViolation(10, 'target-contents.untrue'), table], [])).toBe(table);
  });

  test('is an internal invariant only if the rule guards it', () => {
    expect(violationToShow([TWO_LEADERS], ['linearizability'])).toBeNull();
  });

  test('is a diverged log rather than another invariant, guarded or not', () => {
    const log = testViolation(20, 'state-machine-safety.other-command');
    expect(violationToShow([TWO_LEADERS, log], ['election-safety'])).toBe(log);
  });

  test('is the one with most rows, and of equals the first', () => {
    const all = [rows(1), rows(7), rows(7), rows(3)];
    expect(violationToShow(all, [])).toBe(all[1]);
  });
});

test('the search for a violation ends at a wrong read, 3 s after a torn transaction, and otherwise goes on', () => {
  expect([timeWhenViolationFullyShown(READ), timeWhenViolationFullyShown(TORN)]).toEqual([ms(10), ms(3010)]);
  expect([canStopViolationSearch(READ, ms(10)), canStopViolationSearch(TORN, ms(3010))]).toEqual([
    true,
    true,
  ]);
  expect([
    canStopViolationSearch(TORN, ms(3009)),
    canStopViolationSearch(rows(0), ms(9000)),
    canStopViolationSearch(null, ms(9000)),
  ]).toEqual([false, false, false]);
});

test('a rule prevents a violation unless the same check fails with it, at most a second later', () => {
  const again = (time: number) => [TORN, { ...READ, at: ms(time) }];
  expect([5, 1010, 1011].map((time) => isPreventedByRule(READ, again(time)))).toEqual([false, false, true]);
});

test("the violations are read from a trace's records", () => {
  const { records } = parseTestTrace(
    '5 a ts.led\n10 - check.violated check=linearizability says=["linearizability.read"]',
  );
  expect(violationsInTrace(records)).toEqual([READ]);
});

test('the writes that each unsafe recovery has lost add up', () => {
  const damage = [
    ['damage.writes-lost', 3],
    ['damage.other', 100],
    ['damage.writes-lost', 4],
  ] as never;
  expect(lostWritesIn(outcomeWith({ damage }))).toBe(7);
});
