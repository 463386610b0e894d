import type { SimTime } from '../../model/time.ts';
import type { TraceEvent, TraceKind, TraceRecord } from '../../model/trace.ts';
import type { Ts } from '../../model/ts.ts';
import { accountsAt } from '../subjects/accounts.ts';
import { keyAt } from '../subjects/key.ts';
import { CLIENT_KINDS, kindsFor } from '../subjects/kinds.ts';
import type { Damage } from './damage.ts';
import { witnessesOf } from './witnesses.ts';

/** One of the operations that no order explains, as a run had it. */
export interface Step {
  readonly at: SimTime;
  readonly what:
    | { readonly is: 'write'; readonly key: string; readonly value: string | null; readonly ts: Ts }
    | { readonly is: 'read'; readonly key: string; readonly value: string | null }
    | { readonly is: 'sum'; readonly client: string; readonly sum: number }
    | { readonly is: 'applied'; readonly store: number; readonly line: number; readonly term: number }
    /** A key's version upstream, as the second cluster got it, and what that cluster is said to have. */
    | { readonly is: 'origin'; readonly key: string; readonly value: string | null; readonly ts: Ts }
    | { readonly is: 'copy'; readonly key: string; readonly value: string | null; readonly ts: Ts }
    | { readonly is: 'promise'; readonly upTo: Ts }
    | { readonly is: 'event'; readonly event: TraceEvent };
}

/** The same place in both runs; null: it did not come to that there. */
export interface Row {
  readonly safe: Step | null;
  readonly broken: Step | null;
  readonly differs: boolean;
}

type Records = readonly TraceRecord[];

/** What was damaged; null: the events that the violation speaks of tell it. */
function subjectOf({ says }: Damage) {
  switch (says[0]) {
    case 'linearizability.read':
    case 'linearizability.swapped':
    case 'read-your-writes.older':
    case 'read-your-writes.never-written':
    case 'causality.earlier':
      return { is: 'key', key: says[1] } as const;
    case 'bank-sum.other-sum':
      return { is: 'accounts' } as const;
    case 'state-machine-safety.other-command':
      return { is: 'log', region: says[1], line: says[3] } as const;
    default:
      return null;
  }
}

/** The violation whose steps are told. Rows that are wrong in the end went wrong earlier, when a promise was first broken. */
export function toldOf(damage: Damage, before: readonly Damage[]): Damage {
  // With a bank in each cluster, nobody adds up all accounts, so there are no sums to show.
  if (subjectOf(damage) !== null) return before.find(({ check }) => check === 'no-loop') ?? damage;
  const tellable = before.filter(({ says }) => witnessesOf(says).length > 0);
  const isLate = damage.says[0] === 'stream-content.differs' || witnessesOf(damage.says).length === 0;
  return (
    tellable.find(({ check }) => check === 'checkpoint-soundness') ?? (isLate ? tellable[0] : null) ?? damage
  );
}

export function stepKindsFor(damage: Damage): readonly TraceKind[] {
  const subject = subjectOf(damage);
  if (subject === null) return [...new Set(witnessesOf(damage.says).map(({ kind }) => kind))];
  if (subject.is === 'key') return CLIENT_KINDS;
  return subject.is === 'log' ? ['raft.applied'] : kindsFor(subject);
}

/** What matters of both runs, side by side, oldest first. */
export function rowsOf(damage: Damage, safe: Records, broken: Records): Row[] {
  const subject = subjectOf(damage);
  const { at } = damage;
  const end = safe.at(-1)?.at ?? at;
  const pairsOf = (): readonly Pair[] => {
    if (subject === null) return ofEvents(damage, safe, broken);
    if (subject.is === 'key') return paired(ofKey(safe, subject.key, end), ofKey(broken, subject.key, at));
    if (subject.is === 'accounts') return inStep(ofSums(safe, end), ofSums(broken, at));
    return paired(ofLine(safe, subject, end), ofLine(broken, subject, at));
  };
  const rows = pairsOf().map(([a, b]) => ({ safe: a, broken: b }));
  const [inSafe, inBroken] = (['safe', 'broken'] as const).map((side) =>
    rows.filter((row) => row[side] !== null).sort((a, b) => (a[side]?.at ?? 0) - (b[side]?.at ?? 0)),
  );
  return rows
    .map((row) => ({
      ...row,
      // The same operations in another order, or much later, are no longer the same.
      differs:
        told(row.safe) !== told(row.broken) ||
        inSafe?.indexOf(row) !== inBroken?.indexOf(row) ||
        Math.abs((row.safe?.at ?? 0) - (row.broken?.at ?? 0)) > LATER_US,
    }))
    .sort((a, b) => timeOf(a) - timeOf(b));
}

const LATER_US = 500_000;

type Pair = readonly [Step | null, Step | null];

const timeOf = ({ safe, broken }: Omit<Row, 'differs'>): SimTime => broken?.at ?? safe?.at ?? 0;
/** Moments differ by chance once runs have parted. */
const told = (step: Step | null): string => (step === null ? '' : JSON.stringify(step.what));

/** The newest writes of the key, and the read that found the wrong one. */
function ofKey(records: Records, key: string, at: SimTime): Map<string, Step> {
  const { versions, reads } = keyAt(records, key, at);
  const steps = new Map<string, Step>();
  for (const { request, at: when, value, ts } of [...versions].sort((a, b) => a.at - b.at).slice(-2))
    steps.set(`w${request}`, { at: when, what: { is: 'write', key, value, ts } });
  const read = reads.at(-1);
  if (read !== undefined)
    steps.set(`r${read.request}`, { at: read.at, what: { is: 'read', key, value: read.value } });
  return steps;
}

/** The last two who added all accounts up. */
function ofSums(records: Records, at: SimTime): readonly Step[] {
  return accountsAt(records, at)
    .reads.slice(-2)
    .map(({ at: when, client, sum }) => ({ at: when, what: { is: 'sum', client, sum } }));
}

/** Pairs from the end: transactions of runs that have parted have nothing else in common. */
function inStep(safe: readonly Step[], broken: readonly Step[]): Pair[] {
  return broken.map((step, i) => [safe[safe.length - broken.length + i] ?? null, step]);
}

/** Which entry each store carried out at the line. */
function ofLine(
  records: Records,
  { region, line }: { readonly region: number; readonly line: number | null },
  at: SimTime,
): Map<string, Step> {
  const steps = new Map<string, Step>();
  for (const { at: when, event } of records) {
    if (when > at) break;
    if (event.kind !== 'raft.applied' || event.region !== region || line === null) continue;
    const term = event.terms[line - event.from];
    if (term !== undefined)
      steps.set(`s${event.store}`, { at: when, what: { is: 'applied', store: event.store, line, term } });
  }
  return steps;
}

function paired(safe: Map<string, Step>, broken: Map<string, Step>): Pair[] {
  return [...broken].map(([id, step]) => [safe.get(id) ?? null, step]);
}

/** The events that the violation speaks of; in the safe run the very same ones, if they came to be. */
function ofEvents({ at, says }: Damage, safe: Records, broken: Records): Pair[] {
  return witnessesOf(says).flatMap((witness): Pair[] => {
    const wrong = broken.findLast((record) => record.at <= at && witness.is(record));
    const right = safe.findLast((record) => witness.is(record));
    return wrong === undefined && right === undefined ? [] : [[stepOf(right), stepOf(wrong)]];
  });
}

function stepOf(record: TraceRecord | undefined): Step | null {
  return record === undefined ? null : { at: record.at, what: whatOf(record.event) };
}

function whatOf(event: TraceEvent): Step['what'] {
  if (event.kind === 'changefeed.checkpoint') return { is: 'promise', upTo: event.checkpoint };
  if (event.kind !== 'raw.proposed' && event.kind !== 'txn.commit-proposed') return { is: 'event', event };
  const { key, value, ts, sourceTs } = event;
  // Neither an origin nor a copy in the second cluster: it has come from there.
  if (event.cluster === 'upstream' && sourceTs > 0) return { is: 'event', event };
  return event.cluster === 'upstream'
    ? { is: 'origin', key, value, ts }
    : { is: 'copy', key, value, ts: sourceTs };
}
