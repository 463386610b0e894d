import type { TimedViolation } from '../../model/fork.ts';
import { evidenceFindersOf } from './evidence.ts';

/** The violations that compare whole tables, and so are reported long after the event that caused them. */
const OF_TOTALS = [
  'downstream-equality.',
  'target-contents.differs',
  'stream-content.',
  'bank-sum.',
  'point-in-time.',
];

/**
 * Chooses which violation to explain for `violation`: normally the first of the same check. If `violation` only compares whole tables, prefers a
 * violation that is no later and can be traced to particular events, above all one of `checkpoint-soundness`.
 */
export function rootViolationOf(
  violation: TimedViolation,
  violations: readonly TimedViolation[],
): TimedViolation {
  const first = violations.find(({ check }) => check === violation.check) ?? violation;
  if (!OF_TOTALS.some((start) => violation.says[0].startsWith(start))) return first;
  const earlierViolations = violations.filter(
    ({ at, says }) => at <= first.at && evidenceFindersOf(says).length > 0,
  );
  return (
    earlierViolations.find(({ check }) => check === 'checkpoint-soundness') ?? earlierViolations[0] ?? first
  );
}

/**
 * Returns the checks that must hold for a violation to count as prevented. Diverged logs add `leader-completeness`, since a committed entry
 * is lost even if no store goes on to apply another.
 */
export function checksThatMustPass(origin: TimedViolation, violation: TimedViolation): readonly string[] {
  return [
    origin.check,
    violation.check,
    ...(origin.check === 'state-machine-safety' ? ['leader-completeness'] : []),
  ];
}
