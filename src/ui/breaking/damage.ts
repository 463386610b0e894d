import type { SimTime } from '../../model/time.ts';
import type { TraceRecord } from '../../model/trace.ts';
import type { ViolationStatement } from '../../model/words/violations/index.ts';
import type { Subject } from '../subjects/subject.ts';

/** What a rule is there to prevent, as it happened. */
export interface Damage {
  readonly at: SimTime;
  readonly check: string;
  readonly says: ViolationStatement;
}

/** What somebody sees who uses the database; then what its data are; everything else is an inner promise. */
const SEEN = [
  'linearizability.',
  'read-your-writes.',
  'bank-sum.',
  'scan-sees-writes.',
  'state-machine-safety.other-command',
];
const STORED = [
  'checkpoint-soundness.',
  'downstream-equality.',
  'txn-atomicity.',
  'causality.',
  'tso-monotonic.',
  'single-writer.',
];
/** A promise to whoever copies the data, which nobody notices yet. */
const PROMISED = ['resolved-ts-safety.'];
/** Damage that is nearer to a reader may come a little later than the promise that was broken first. */
const PATIENCE_US = 4_000_000;

function rankOf([name]: ViolationStatement): number {
  if (SEEN.some((start) => name.startsWith(start))) return 0;
  if (STORED.some((start) => name.startsWith(start))) return 1;
  return PROMISED.some((start) => name.startsWith(start)) ? 2 : 3;
}

/** Whether nothing that would be shown instead can still come. */
export function isSettled(found: Damage | null, first: SimTime | null, now: SimTime): boolean {
  if (found === null || first === null) return false;
  return rankOf(found.says) === 0 || now > first + PATIENCE_US;
}

/**
 * The violation that shows best what a rule is for: the first that a reader notices, else the first in the data, else the first
 * of the rule's own guards.
 */
export function damageOf(records: readonly TraceRecord[], guards: readonly string[]): Damage | null {
  let best: Damage | null = null;
  let first: SimTime | null = null;
  for (const { at, event } of records) {
    if (event.kind !== 'check.violated') continue;
    first ??= at;
    if (at > first + PATIENCE_US) break;
    const { check, says } = event;
    const rank = rankOf(says);
    if (rank === 3 && !guards.includes(check)) continue;
    if (best === null || rank < rankOf(best.says)) best = { at, check, says };
  }
  return best;
}

export type Damaged = Extract<Subject, { is: 'key' | 'log' | 'copy' }> | { readonly is: 'accounts' };

/** What was damaged; null: the events speak for themselves. */
export function subjectOf({ says }: Damage): Damaged | null {
  switch (says[0]) {
    case 'linearizability.read':
    case 'linearizability.swapped':
    case 'linearizability.not-swapped':
    case 'linearizability.acknowledged':
    case 'read-your-writes.older':
    case 'read-your-writes.never-written':
    case 'causality.earlier':
      return { is: 'key', key: says[1] };
    case 'bank-sum.other-sum':
      return { is: 'accounts' };
    case 'state-machine-safety.other-command':
      return { is: 'log', region: says[1], line: says[3] };
    case 'checkpoint-soundness.lacks':
      return { is: 'copy', key: says[3] };
    case 'downstream-equality.differs':
      return { is: 'copy', key: says[6][1] };
    default:
      return null;
  }
}
