import { expect, test } from 'vitest';
import { candidateRules, rulesNeededTogether } from './candidates.ts';
import { runSlicedWork } from './testing.ts';

test('the rules that guard the violated check are tried first, then those that were switched off, then those that are off by default', () => {
  const off = ['R-VOTE-LOG-CHECK', 'R-FLUSH-LEADER'];
  expect(candidateRules({ off }, 'leader-completeness').slice(0, 2)).toEqual(off);
  expect(candidateRules({ off }, 'causality').slice(0, 2)).toEqual(off.toReversed());
  expect(candidateRules({ off }, 'causality').slice(2)).toContain('R-RTS-HONOUR-DISCARD');
});

test('a rule that is on is not tried', () => {
  const tried = candidateRules({ off: [], on: ['R-RTS-HONOUR-DISCARD'] }, 'causality');
  expect(tried).not.toContain('R-RTS-HONOUR-DISCARD');
  expect(tried).not.toContain('R-FLUSH-LEADER');
});

test.each([
  ['AC', 'AC'],
  ['BCD', 'BCD'],
  ['AE', ''],
])('of the rules A to D, a violation that only %s prevent together names "%s"', (needed, named) => {
  const search = rulesNeededTogether(['A', 'B', 'C', 'D'], function* (rules) {
    yield 0;
    return needed.split('').every((id) => rules.includes(id));
  });
  expect(runSlicedWork(search).result.join('')).toBe(named);
});
