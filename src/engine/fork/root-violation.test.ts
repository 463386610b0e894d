import { expect, test } from 'vitest';
import { testViolation } from '../../model/fork-testing.ts';
import { checksThatMustPass, rootViolationOf } from './root-violation.ts';

const LATE_WRITE = testViolation(1, 'resolved-ts-safety.late-write');
const PASSED = testViolation(2, 'checkpoint-soundness.lacks');
const TABLES = testViolation(5, 'downstream-equality.differs', 1, 1, 0, 0, 1, ['difference.extra', 'a']);

test('a violation is explained by the first one of its check', () => {
  const again = testViolation(3, 'checkpoint-soundness.lacks');
  expect(rootViolationOf(again, [LATE_WRITE, PASSED, again])).toBe(PASSED);
});

test('tables that differ are explained by the checkpoint that passed a write, or else by the earliest violation with evidence', () => {
  expect(rootViolationOf(TABLES, [LATE_WRITE, PASSED, TABLES])).toBe(PASSED);
  expect(rootViolationOf(TABLES, [testViolation(0, 'target-contents.differs'), LATE_WRITE, TABLES])).toBe(
    LATE_WRITE,
  );
  expect(rootViolationOf(TABLES, [TABLES, { ...PASSED, at: TABLES.at + 1 }])).toBe(TABLES);
});

test('a rule must keep the checks of both violations, and must not lose a committed entry in silence', () => {
  expect(checksThatMustPass(PASSED, TABLES)).toEqual(['checkpoint-soundness', 'downstream-equality']);
  const diverged = testViolation(1, 'state-machine-safety.other-command');
  expect(checksThatMustPass(diverged, diverged)).toContain('leader-completeness');
});
