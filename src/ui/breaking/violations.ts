import type { Outcome } from '../../model/outcome.ts';
import type { SimTime } from '../../model/time.ts';
import type { TraceRecord } from '../../model/trace.ts';
import type { ViolationStatement } from '../../model/words/violations/index.ts';
import { isOrderViolation } from '../causes/receipt-promises.ts';
import { receiptTypeForViolation } from '../causes/receipt.ts';
import { VIOLATION_GRACE_US } from '../../model/fork.ts';
import type { TimedViolation } from '../../model/fork.ts';

/** The ranks of violations. The lower the rank, the better a violation shows what a rule is for. */
const RANK = {
  /** A wrong read, sum or row whose full extent is known. No later violation can rank better. */
  harm: 0,
  /** Downstream rows that are wrong at present. More may follow, or they may stay wrong for good. */
  rows: 1,
  /** A reader of the downstream cluster can see half a transaction. */
  torn: 2,
  /** Any other violation that a client or a target's reader can see. */
  seen: 3,
  /** Two numbers, such as timestamps, are in the wrong order, which no client has noticed yet. */
  numbers: 4,
  inner: 5,
} as const;

const SEEN = [
  'linearizability.',
  'scan-sees-writes.',
  'target-contents.',
  'stream-answer.',
  'ddl-complete.',
  'no-loop.',
  'write-availability.',
];
/** How long to run on after a torn transaction. The first torn transactions open the accounts, and a sum needs all of them. */
const TORN_US = 3_000_000;

function rankOf(says: ViolationStatement): number {
  const topic = receiptTypeForViolation(says);
  if (says[0] === 'checkpoint-soundness.lacks') return RANK.rows;
  if (topic === 'copied-sum') return RANK.torn;
  if (topic !== 'promise' || says[0] === 'target-contents.differs') return RANK.harm;
  if (SEEN.some((start) => says[0].startsWith(start))) return RANK.seen;
  return isOrderViolation(says) ? RANK.numbers : RANK.inner;
}

/** Returns the time that a run must reach to show a violation's full extent. */
export function timeOfFullViolation({ at, says }: TimedViolation): SimTime {
  return rankOf(says) === RANK.torn ? at + TORN_US : at;
}

/** True if the search can stop at `found`: a violation of the best rank, or a torn transaction whose full extent is known by `now`. */
export function canStopViolationSearch(found: TimedViolation | null, now: SimTime): boolean {
  if (found === null) return false;
  const rank = rankOf(found.says);
  return rank === RANK.harm || (rank === RANK.torn && now >= timeOfFullViolation(found));
}

export function violationsInTrace(records: readonly TraceRecord[]): TimedViolation[] {
  return records.flatMap(({ at, event }) =>
    event.kind === 'check.violated' ? [{ at, check: event.check, says: event.says }] : [],
  );
}

/**
 * True if the rule prevents a violation: the run with the rule, whose first violations are `remaining`, does not break the same check by
 * about the same time.
 */
export function isPreventedByRule(
  { check, at }: TimedViolation,
  remaining: readonly TimedViolation[],
): boolean {
  return !remaining.some((each) => each.check === check && each.at <= at + VIOLATION_GRACE_US);
}

export function lostWritesIn({ damage }: Outcome): number {
  return damage.reduce((sum, says) => sum + (says[0] === 'damage.writes-lost' ? says[1] : 0), 0);
}

const sizeOf = (says: ViolationStatement): number => (says[0] === 'checkpoint-soundness.lacks' ? says[6] : 0);

/**
 * Chooses the violation to show: the most visible to a user, and of those a divergence of logs, else the largest, else the first. An
 * internal invariant counts only if the rule guards it, or if it is the divergence of logs.
 */
export function violationToShow(
  violations: readonly TimedViolation[],
  guards: readonly string[],
): TimedViolation | null {
  return (
    violations
      .filter(({ check, says }) => rankOf(says) < RANK.inner || guards.includes(check) || isOfLog(says))
      .sort(
        (a, b) =>
          rankOf(a.says) - rankOf(b.says) ||
          Number(isOfLog(b.says)) - Number(isOfLog(a.says)) ||
          sizeOf(b.says) - sizeOf(a.says),
      )[0] ?? null
  );
}

const isOfLog = ([name]: ViolationStatement): boolean => name === 'state-machine-safety.other-command';
