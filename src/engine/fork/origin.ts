import type { Harm } from '../../model/fork.ts';
import { witnessesOf } from './witnesses.ts';

/** These compare whole tables, long after the event that spoiled them. */
const OF_TOTALS = [
  'downstream-equality.',
  'target-contents.differs',
  'stream-content.',
  'bank-sum.',
  'point-in-time.',
];

/** The violation whose history is drawn: the first of the harm's kind, or an earlier one that names the single write behind it. */
export function originOf(harm: Harm, violations: readonly Harm[]): Harm {
  const first = violations.find(({ check }) => check === harm.check) ?? harm;
  if (!OF_TOTALS.some((start) => harm.says[0].startsWith(start))) return first;
  const earlier = violations.filter(({ at, says }) => at <= first.at && witnessesOf(says).length > 0);
  return earlier.find(({ check }) => check === 'checkpoint-soundness') ?? earlier[0] ?? first;
}

/** The checks that must hold for the harm to count as prevented. A committed entry is lost even where no store goes on to apply another. */
export function checksOf(origin: Harm, harm: Harm): readonly string[] {
  return [
    origin.check,
    harm.check,
    ...(origin.check === 'state-machine-safety' ? ['leader-completeness'] : []),
  ];
}
