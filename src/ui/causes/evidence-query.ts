import type { Frame } from '../../model/frame.ts';
import type { SimTime } from '../../model/time.ts';
import type { TraceKind, TraceRecord } from '../../model/trace.ts';
import type { ViolationStatement } from '../../model/words/violations/index.ts';
import { firstTrueKey } from '../base/first-true.ts';
import { accountsPictureAt, balanceSumReadOf } from '../subjects/accounts.ts';
import { CLIENT_TRACE_KINDS, traceKindsFor } from '../subjects/trace-kinds.ts';
import {
  downstreamBankSumEvidence,
  compareReplicatedKeys,
  replicatedRowsEvidence,
} from './evidence-replication.ts';
import type { ClustersEqualClaim } from './evidence-replication.ts';
import { valueEqualityEvidence, inconclusiveEvidence } from './evidence-data.ts';
import type { ExpectedVersusFound } from './evidence-data.ts';
import {
  ORDER_CHECK_TRACE_KINDS,
  orderCheckTraceKindsFor,
  orderOrProgressEvidence,
} from './evidence-order.ts';
import {
  readEvidenceQueryFromTrace,
  readVersusWriteEvidence,
  compareAndSwapEvidence,
} from './evidence-reads.ts';
import type { ReadEvidenceQuery } from './evidence-reads.ts';

/**
 * Which promised and found values to compare (a receipt). The query is derived from the run with the violation, and can be evaluated on any
 * run of the same story.
 */
export type EvidenceQuery =
  | ({ readonly is: 'read' } & ReadEvidenceQuery)
  | { readonly is: 'swap'; readonly key: string; readonly at: SimTime }
  | { readonly is: 'sum'; readonly at: SimTime }
  | { readonly is: 'copied-sum' }
  /** A comparison of upstream and downstream rows, of which `keys` are shown. */
  | { readonly is: 'rows'; readonly claim: ClustersEqualClaim; readonly keys: readonly string[] }
  | { readonly is: 'view'; readonly stream: string; readonly view: string; readonly epoch: number }
  | { readonly is: 'promise'; readonly says: ViolationStatement; readonly at: SimTime };

type Records = readonly TraceRecord[];

const ROWS_SHOWN = 3;
const ACCOUNT_KINDS = traceKindsFor({ is: 'accounts' });
const COPY_KINDS: readonly TraceKind[] = [
  'raw.proposed',
  'txn.commit-proposed',
  'changefeed.checkpoint',
  'syncpoint.written',
  'recovery.ended',
  'check.violated',
];

/**
 * Every kind of trace record needed to show the evidence (receipt) of any violation. An engine must keep these records from the start of
 * the run.
 */
export const EVIDENCE_TRACE_KINDS: readonly TraceKind[] = [
  ...new Set<TraceKind>([
    ...CLIENT_TRACE_KINDS,
    ...ACCOUNT_KINDS,
    ...COPY_KINDS,
    ...ORDER_CHECK_TRACE_KINDS,
    'stream.committed',
  ]),
];

export function evidenceKindForViolation([name]: ViolationStatement): EvidenceQuery['is'] {
  switch (name) {
    case 'linearizability.read':
    case 'read-your-writes.older':
    case 'read-your-writes.never-written':
      return 'read';
    case 'linearizability.swapped':
      return 'swap';
    case 'bank-sum.other-sum':
      return 'sum';
    case 'txn-atomicity.carried-in-part':
      return 'copied-sum';
    case 'downstream-equality.differs':
    case 'checkpoint-soundness.lacks':
    case 'point-in-time.differs':
      return 'rows';
    case 'stream-content.differs':
      return 'view';
    default:
      return 'promise';
  }
}

/** Returns the kinds of trace record needed to show the evidence (receipt) of this violation. */
export function evidenceTraceKindsFor(statement: ViolationStatement): readonly TraceKind[] {
  switch (evidenceKindForViolation(statement)) {
    case 'read':
    case 'swap':
      return CLIENT_TRACE_KINDS;
    case 'sum':
      return ACCOUNT_KINDS;
    case 'copied-sum':
    case 'rows':
      return COPY_KINDS;
    case 'view':
      return ['stream.committed', 'check.violated'];
    case 'promise':
      return ['check.violated', ...orderCheckTraceKindsFor(statement)];
  }
}

/** Returns which promised and found values show a violation. `records` are from the run in which the check reported the violation at `at`. */
export function evidenceQueryForViolation(
  says: ViolationStatement,
  at: SimTime,
  records: Records,
): EvidenceQuery {
  const rows = (claim: ClustersEqualClaim): EvidenceQuery => {
    const mismatchedRows = compareReplicatedKeys(claim, records, at).filter(
      ({ status }) => status !== 'equal',
    );
    // List one key of each status first: three missing keys would hide that others are stale.
    const firstRowPerStatus = mismatchedRows.filter(
      (row) => mismatchedRows.find(({ status }) => status === row.status) === row,
    );
    const keys = [...new Set([...firstRowPerStatus, ...mismatchedRows])]
      .slice(0, ROWS_SHOWN)
      .map(({ key }) => key);
    return { is: 'rows', claim, keys };
  };
  switch (says[0]) {
    case 'linearizability.read':
    case 'read-your-writes.older':
    case 'read-your-writes.never-written':
      return { is: 'read', ...readEvidenceQueryFromTrace(records, says[1], says[2], at) };
    case 'linearizability.swapped':
      return { is: 'swap', key: says[1], at };
    case 'bank-sum.other-sum':
      return { is: 'sum', at };
    case 'txn-atomicity.carried-in-part':
      return { is: 'copied-sum' };
    case 'downstream-equality.differs':
      return rows({ is: 'at-rest' });
    case 'checkpoint-soundness.lacks':
      return rows({ is: 'checkpoint', changefeed: says[1] });
    case 'point-in-time.differs':
      return rows({ is: 'point', ts: says[1] });
    case 'stream-content.differs':
      return { is: 'view', stream: says[1], view: says[2], epoch: says[3] };
    default:
      return { is: 'promise', says, at };
  }
}

/**
 * Builds the receipt (what was promised, beside what was found) for a run whose `records` reach up to the frame. Null for a violation that
 * has no values to compare.
 */
export function evaluateEvidenceQuery(
  question: EvidenceQuery,
  frame: Frame,
  records: Records,
): ExpectedVersusFound | null {
  switch (question.is) {
    case 'read':
      return readVersusWriteEvidence(question, records);
    case 'swap':
      return compareAndSwapEvidence(question.key, question.at, records);
    case 'sum': {
      const sumReads = records.filter(({ at }) => at <= frame.at).flatMap(balanceSumReadOf);
      // Prefer reads of more than two accounts, since a transfer reads only two. The first total must come from the same bank as the last,
      // since a run may have several banks.
      const sums = sumReads.some(({ balances }) => balances.size > 2)
        ? sumReads.filter(({ balances }) => balances.size > 2)
        : sumReads;
      const last = sums.find(({ at }) => at >= question.at) ?? sums.at(-1);
      const first = sums.find(({ balances }) => [...balances.keys()].every((key) => last?.balances.has(key)));
      return valueEqualityEvidence(
        { label: 'firstSum', at: first?.at ?? null, value: first?.sum ?? null },
        { label: 'sum', at: last?.at ?? null, value: last?.sum ?? null },
      );
    }
    case 'copied-sum':
      return downstreamBankSumEvidence(records);
    case 'rows':
      return replicatedRowsEvidence(
        question.claim,
        compareReplicatedKeys(question.claim, records, frame.at),
        question.keys,
      );
    case 'view':
      return viewReceipt(question, records);
    case 'promise':
      return orderOrProgressEvidence(question.says, question.at, frame, records);
  }
}

/**
 * Compares a materialized view's published rows with the expected ones. The trace has the rows only as a count and a digest, so the check's
 * verdict decides whether they are right.
 */
function viewReceipt(
  { stream, view, epoch }: Extract<EvidenceQuery, { is: 'view' }>,
  records: Records,
): ExpectedVersusFound {
  let commit: { at: SimTime; epoch: number; rows: number } | null = null;
  const expectedByEpoch = new Map<number, number>();
  for (const { at, event } of records) {
    if (event.kind === 'stream.committed' && event.stream === stream && event.view === view) {
      if (event.epoch <= epoch) commit = { at, epoch: event.epoch, rows: event.rows };
    } else if (event.kind === 'check.violated' && event.says[0] === 'stream-content.differs') {
      if (event.says[1] === stream && event.says[2] === view)
        expectedByEpoch.set(event.says[3], event.says[5]);
    }
  }
  if (commit === null)
    return inconclusiveEvidence(
      { label: 'defined', of: view, at: null, value: null },
      { label: 'published', of: view, at: null, value: null },
    );
  const { rows } = commit;
  const expectedForEpoch = expectedByEpoch.get(commit.epoch);
  return {
    form: 'value',
    promised: { label: 'defined', of: view, at: null, value: expectedForEpoch ?? rows },
    found: {
      label: firstTrueKey({ otherRows: expectedForEpoch === rows, overdrawn: rows < 0 }, 'published'),
      of: view,
      at: commit.at,
      value: rows,
    },
    sign: expectedForEpoch === undefined ? '=' : '≠',
    holds: expectedForEpoch === undefined,
  };
}

/**
 * Returns the comparison of totals (receipt) shown above a bank's accounts: the total after a disaster, or else the newest wrong total that
 * a client read. Null if there is neither.
 */
export function bankTotalEvidenceAt(frame: Frame, records: Records): ExpectedVersusFound | null {
  const pastRecords = records.filter(({ at }) => at <= frame.at);
  const { cluster, reads, sum, accounts } = accountsPictureAt(pastRecords, frame.at);
  const [first] = reads;
  if (cluster === 'recovery' && first !== undefined && accounts.length > 0)
    return valueEqualityEvidence(
      { label: 'firstSum', at: first.at, value: first.sum },
      { label: 'copiedSum', at: frame.at, value: sum },
    );
  for (const { at, event } of pastRecords.toReversed())
    if (event.kind === 'check.violated' && evidenceKindForViolation(event.says) === 'sum')
      return evaluateEvidenceQuery(
        evidenceQueryForViolation(event.says, at, pastRecords),
        frame,
        pastRecords,
      );
  return null;
}
