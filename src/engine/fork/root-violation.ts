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
 * Chooses which violation to explain for `harm`: normally the first of the same check. If `harm` only compares whole tables, prefers a
 * violation that is no later and can be traced to particular events, above all one of `checkpoint-soundness`.
 */
export function rootViolationOf(harm: TimedViolation, violations: readonly TimedViolation[]): TimedViolation {
  const first = violations.find(({ check }) => check === harm.check) ?? harm;
  if (!OF_TOTALS.some((start) => harm.says[0].startsWith(start))) return first;
  const earlier = violations.filter(({ at, says }) => at <= first.at && evidenceFindersOf(says).length > 0);
  return earlier.find(({ check }) => check === 'checkpoint-soundness') ?? earlier[0] ?? first;
}

/**
 * Returns the checks that must hold for a violation to count as prevented. Diverged logs add `leader-completeness`, since a committed entry
 * is lost even if no store goes on to apply another.
 */
export function checksThatMustPass(origin: TimedViolation, harm: TimedViolation): readonly string[] {
  return [
    origin.check,
    harm.check,
    ...(origin.check === 'state-machine-safety' ? ['leader-completeness'] : []),
  ];
}
