import { expect, test } from 'vitest';
import { suspectDisabledRules, rulesNeededToPrevent } from './candidates.ts';
import { runTimeSlicedTask } from './testing.ts';

test('the rules that guard the violated check are tried first, then those that were switched off, then those that are off by default', () => {
  const off = ['R-VOTE-LOG-CHECK', 'R-FLUSH-LEADER'];
  expect(suspectDisabledRules({ off }, 'leader-completeness').slice(0, 2)).toEqual(off);
  expect(suspectDisabledRules({ off }, 'causality').slice(0, 2)).toEqual(off.toReversed());
  expect(suspectDisabledRules({ off }, 'causality').slice(2)).toContain('R-RTS-HONOUR-DISCARD');
});

test('a rule that is on is not tried', () => {
  const tried = suspectDisabledRules({ off: [], on: ['R-RTS-HONOUR-DISCARD'] }, 'causality');
  expect(tried).not.toContain('R-RTS-HONOUR-DISCARD');
  expect(tried).not.toContain('R-FLUSH-LEADER');
});

test.each([
  ['AC', 'AC'],
  ['BCD', 'BCD'],
  ['AE', ''],
])('of the rules A to D, a violation that only %s prevent together names "%s"', (needed, named) => {
  const search = rulesNeededToPrevent(['A', 'B', 'C', 'D'], function* (rules) {
    yield 0;
    return needed.split('').every((id) => rules.includes(id));
  });
  expect(runTimeSlicedTask(search).result.join('')).toBe(named);
});
