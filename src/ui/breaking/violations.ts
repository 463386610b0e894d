import type { Outcome } from '../../model/outcome.ts';
import type { SimTime } from '../../model/time.ts';
import type { TraceRecord } from '../../model/trace.ts';
import type { ViolationStatement } from '../../model/words/violations/index.ts';
import { isOrderViolation } from '../causes/evidence-order.ts';
import { evidenceKindForViolation } from '../causes/evidence-query.ts';
import { VIOLATION_GRACE_US } from '../../model/fork.ts';
import type { TimedViolation } from '../../model/fork.ts';

/** The ranks of violations. The lower the rank, the better a violation shows what a rule is for. */
const RANK_BY_EVIDENCE_KIND = {
  /** The best rank: a wrong read, sum or row whose full extent is known. No later violation can outrank it. */
  harm: 0,
  /** Downstream rows that are wrong at present. More may follow, or they may stay wrong for good. */
  rows: 1,
  /** The rank of a torn transaction: a reader of the downstream cluster can see half of it. */
  torn: 2,
  /** The rank of any other violation that is visible to a client, or to a reader of a changefeed's target. */
  seen: 3,
  /** The rank of two numbers, such as timestamps, that are in the wrong order without any client having noticed yet. */
  numbers: 4,
  inner: 5,
} as const;

const USER_VISIBLE_PREFIXES = [
  'linearizability.',
  'scan-sees-writes.',
  'target-contents.',
  'stream-answer.',
  'ddl-complete.',
  'no-loop.',
  'write-availability.',
];
/**
 * How much longer to simulate after a torn transaction. The first torn transactions are those that open the bank's accounts, and a total
 * can be shown only once all accounts exist.
 */
const TORN_US = 3_000_000;

function rankOf(statement: ViolationStatement): number {
  const evidenceKind = evidenceKindForViolation(statement);
  if (statement[0] === 'checkpoint-soundness.lacks') return RANK_BY_EVIDENCE_KIND.rows;
  if (evidenceKind === 'copied-sum') return RANK_BY_EVIDENCE_KIND.torn;
  if (evidenceKind !== 'promise' || statement[0] === 'target-contents.differs')
    return RANK_BY_EVIDENCE_KIND.harm;
  if (USER_VISIBLE_PREFIXES.some((start) => statement[0].startsWith(start)))
    return RANK_BY_EVIDENCE_KIND.seen;
  return isOrderViolation(statement) ? RANK_BY_EVIDENCE_KIND.numbers : RANK_BY_EVIDENCE_KIND.inner;
}

/** Returns the time that a run must reach to show a violation's full extent. */
export function timeWhenViolationFullyShown({ at, says }: TimedViolation): SimTime {
  return rankOf(says) === RANK_BY_EVIDENCE_KIND.torn ? at + TORN_US : at;
}

/** True if the search can stop at `found`: a violation of the best rank, or a torn transaction whose full extent is known by `now`. */
export function canStopViolationSearch(found: TimedViolation | null, now: SimTime): boolean {
  if (found === null) return false;
  const rank = rankOf(found.says);
  return (
    rank === RANK_BY_EVIDENCE_KIND.harm ||
    (rank === RANK_BY_EVIDENCE_KIND.torn && now >= timeWhenViolationFullyShown(found))
  );
}

export function violationsInTrace(records: readonly TraceRecord[]): TimedViolation[] {
  return records.flatMap(({ at, event }) =>
    event.kind === 'check.violated' ? [{ at, check: event.check, says: event.says }] : [],
  );
}

/**
 * True if the safety rule prevents a violation: the run with the rule, whose first violations are `remaining`, does not break the same
 * check by about the same time.
 */
export function isPreventedByRule(
  { check, at }: TimedViolation,
  remaining: readonly TimedViolation[],
): boolean {
  return !remaining.some((each) => each.check === check && each.at <= at + VIOLATION_GRACE_US);
}

export function lostWritesIn({ damage }: Outcome): number {
  return damage.reduce(
    (sum, statement) => sum + (statement[0] === 'damage.writes-lost' ? statement[1] : 0),
    0,
  );
}

const sizeOf = (statement: ViolationStatement): number =>
  statement[0] === 'checkpoint-soundness.lacks' ? statement[6] : 0;

/**
 * Chooses the violation to show: the one most visible to a user. Ties go to diverging Raft logs, then to the largest violation, then to the
 * first. A broken internal invariant counts only if its check is in `guards`, or if it is about diverging logs.
 */
export function violationToShow(
  violations: readonly TimedViolation[],
  guards: readonly string[],
): TimedViolation | null {
  return (
    violations
      .filter(
        ({ check, says }) =>
          rankOf(says) < RANK_BY_EVIDENCE_KIND.inner || guards.includes(check) || isOfLog(says),
      )
      .sort(
        (a, b) =>
          rankOf(a.says) - rankOf(b.says) ||
          Number(isOfLog(b.says)) - Number(isOfLog(a.says)) ||
          sizeOf(b.says) - sizeOf(a.says),
      )[0] ?? null
  );
}

const isOfLog = ([name]: ViolationStatement): boolean => name === 'state-machine-safety.other-command';
