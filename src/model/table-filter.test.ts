import { expect, test } from 'vitest';
import { filterAccepts, splitRules, filterRuleError } from './table-filter.ts';

const NAMES = ['accounts', 'audit', 'log_1', 'log_2', 'log_x'];

test.each([
  ['*.*', 'accounts audit log_1 log_2 log_x'],
  ['bank.*, !bank.audit', 'accounts log_1 log_2 log_x'],
  ['!bank.audit,bank.*', 'accounts audit log_1 log_2 log_x'],
  ['bank.*,!*.log_*,bank.log_2', 'accounts audit log_2'],
  ['!bank.audit', ''],
  ['shop.*', ''],
  ['bank.log', ''],
  ['BANK.Audit', 'audit'],
  ['b?nk.a*t*', 'accounts audit'],
  ['bank.log_[0-9]', 'log_1 log_2'],
  ['bank.log_[!1x]', 'log_2'],
  ['bank.log\\_1', 'log_1'],
  ['bank.log\\*', ''],
  ['`bank`."audit"', 'audit'],
  ['bank."a*"', ''],
])('%s chooses “%s”', (text, chosen) => {
  const rules = splitRules(text);
  expect(rules.map(filterRuleError).filter(Boolean)).toEqual([]);
  expect(NAMES.filter((name) => filterAccepts(rules, `bank.${name}`)).join(' ')).toBe(chosen);
});

test.each(['', 'audit', 'bank.', '.audit', 'a.b.c', 'bank.a-b', 'bank.\\d', 'bank.[a', 'bank."a', '!!a.b'])(
  '“%s” is no rule',
  (text) => {
    expect(filterRuleError(text)).toBe('a rule database.table, such as bank.* or !bank.audit');
  },
);

test.each(['@/etc/rules', '/^b/.*', 'bank./^log_\\d+$/'])('%s is named as not modelled', (text) => {
  expect(filterRuleError(text)).toContain('neither /regular expressions/ nor @files');
});

test('a rule of many stars does not backtrack', () => {
  expect(filterAccepts([`bank.${'*a'.repeat(16)}${'*'.repeat(80)}b`], `bank.${'a'.repeat(32)}`)).toBe(false);
});
