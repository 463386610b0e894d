import type { ClusterName, ProcessId } from '../../model/ids.ts';
import { clusterOf } from '../../model/ids.ts';
import { encodeRawKey } from '../../model/key.ts';
import { isReadClient } from '../../model/reads.ts';
import { isRecordKey } from '../../model/record-key.ts';
import type { EventOf, TraceRecord } from '../../model/trace.ts';
import type { ViolationStatement } from '../../model/words/violations/index.ts';
import type { Ts } from '../../model/ts.ts';
import type { SharedCheckState } from '../shared/shared-state.ts';
import type { CheckInfo, CheckSpec, CheckedRecord, ReportViolation } from '../check.ts';
import { CheckBase } from '../check.ts';
import type { AppliedTxnTracker, TxnProposal } from '../shared/applied-txns.ts';
import type { FirstApplyOfWrite } from '../shared/applied-writes.ts';
import type { ReplicatedTables } from '../shared/replicated-tables.ts';

const INFO = {
  id: 'txn-atomicity',
  title: 'Transaction atomicity',
  words:
    'All keys of a transaction are committed at the same commit ts, or none is. A transaction reported to its client as committed stays committed, and one reported as failed never commits. Each commit on the downstream cluster contains only whole upstream transactions.',
  source: 'Percolator paper, 2.2; tiflow: pkg/config/sink.go (transaction-atomicity)',
  noticeable: true,
  only: 'transactions',
  kinds: [
    'run.drained',
    'txn.committed',
    'txn.aborted',
    'recovery.began',
    'recovery.ended',
    'span.table-state',
  ],
} as const satisfies CheckInfo;

/** What the trace has shown of one transaction so far. Replaced, never mutated. */
interface Txn {
  readonly cluster: ClusterName;
  readonly startTs: Ts;
  /**
   * The keys that the transaction has prewritten at any time, except those locked only to guard a read. `primary` is the primary key of
   * those locks.
   */
  readonly keys: readonly string[];
  readonly primary: string;
  readonly committed: readonly string[];
  readonly rolledBack: readonly string[];
  /** The transaction's commit ts; 0 until a key is committed or the client is told of the commit. */
  readonly commitTs: Ts;
  /** The client that was told that the transaction committed; null if none was. */
  readonly ackedTo: ProcessId | null;
  /** The client that was told that the transaction failed; null if none was. */
  readonly refused: ProcessId | null;
}

class TxnAtomicity extends CheckBase {
  /** The transactions, by cluster and start ts. */
  private txns = new Map<string, Txn>();
  /** The start ts of each commit, by cluster, commit ts and key. The key is needed because async commits can share a commit ts. */
  private byCommit = new Map<string, Ts>();
  /**
   * True during a flashback. Its rollbacks are ignored, because it rolls back locks even if their primary keys have committed, and then
   * undoes those commits too.
   */
  private inFlashback = false;

  /** `cuts` has the encoded keys at which a changefeed's span begins or ends inside a table. */
  constructor(
    private readonly steps: AppliedTxnTracker,
    private readonly replicated: ReplicatedTables,
    private cuts: readonly string[],
  ) {
    super(INFO, steps);
  }

  observe(record: CheckedRecord<typeof INFO>, report: ReportViolation): void {
    this.steps.observe(record, (step, applied) => this.onStep(step, applied, report));
    const { event } = record;
    if (event.kind === 'txn.committed') this.onCommitAcked(event, record, report);
    else if (event.kind === 'txn.aborted') this.onAborted(event, record, report);
    else if (event.kind === 'run.drained') this.onDrained(record, report);
    else if (event.kind === 'span.table-state') this.onSpan(event.span);
    else if (event.kind === 'recovery.began' || event.kind === 'recovery.ended')
      this.inFlashback = event.kind === 'recovery.began' && event.way === 'flashback';
  }

  clone({ txns, replicated }: SharedCheckState): TxnAtomicity {
    const copy = new TxnAtomicity(txns, replicated, this.cuts);
    copy.inFlashback = this.inFlashback;
    copy.evaluations = this.evaluations;
    copy.txns = new Map(this.txns);
    copy.byCommit = new Map(this.byCommit);
    return copy;
  }

  /**
   * Adds the bounds of a changefeed's key span, named `[start, end)`, to `cuts`. They matter because an operator can create a changefeed
   * for only a part of a table.
   */
  private onSpan(span: string): void {
    const bounds = span.slice(1, -1).split(', ').filter(isRecordKey).map(encodeRawKey);
    if (bounds.some((bound) => !this.cuts.includes(bound))) this.cuts = [...this.cuts, ...bounds];
  }

  private onStep(step: TxnProposal, applied: FirstApplyOfWrite, report: ReportViolation): void {
    if (step.kind === 'txn.heart-beat-proposed' || step.kind === 'txn.lock-proposed') return;
    if (step.kind === 'txn.rollback-proposed' && this.inFlashback) return;
    const previousTxn = this.txnOf(step.cluster, step.startTs);
    if (step.kind === 'txn.prewrite-proposed') {
      const keys = previousTxn.keys.includes(step.key) ? previousTxn.keys : [...previousTxn.keys, step.key];
      // Skip a lock that only guards a read: its commit does not show in the trace.
      if (step.op !== 'lock') this.set({ ...previousTxn, keys, primary: step.primary });
      return;
    }
    if (step.kind === 'txn.commit-proposed') this.onCommit(previousTxn, step, applied, report);
    else this.set({ ...previousTxn, rolledBack: [...previousTxn.rolledBack, step.key] });
    this.judge(previousTxn, step, applied, report);
  }

  private onCommit(
    before: Txn,
    step: EventOf<'txn.commit-proposed'>,
    applied: FirstApplyOfWrite,
    report: ReportViolation,
  ): void {
    this.evaluations++;
    if (before.commitTs > 0 && before.commitTs !== step.ts) {
      // The transaction may have no committed key yet: with async commit, the client learns the commit ts first.
      const [first] = before.committed;
      const statement: ViolationStatement =
        first === undefined
          ? ['txn-atomicity.told-other-ts', before.ackedTo ?? '', step.startTs, before.commitTs, step.ts]
          : ['txn-atomicity.two-commits', step.startTs, step.key, step.ts, first, before.commitTs];
      report(this.violation(applied, step.region, step.store, statement));
    }
    if (before.refused !== null && before.committed.length === 0) {
      const statement = ['txn-atomicity.told-too-little', before.refused, step.startTs, step.ts] as const;
      report(this.violation(applied, step.region, step.store, statement));
    }
    const committedKeys = before.committed.includes(step.key)
      ? before.committed
      : [...before.committed, step.key];
    const keys = step.onePc === true ? committedKeys : before.keys;
    this.set({ ...before, keys, committed: committedKeys, commitTs: step.ts });
    this.byCommit.set(`${nameOf(step.cluster, step.ts)} ${step.key}`, step.startTs);
    if (step.sourceTs > 0) this.judgeCarried(step, applied, report);
  }

  /** Reports a transaction that has both a committed key and a rolled-back key. */
  private judge(before: Txn, step: TxnProposal, applied: FirstApplyOfWrite, report: ReportViolation): void {
    const txn = this.txnOf(step.cluster, step.startTs);
    const committedKey = txn.committed[0];
    const rolledBackKey = txn.rolledBack[0];
    this.evaluations++;
    if (committedKey === undefined || rolledBackKey === undefined) return;
    // Report the violation only once, at the commit or rollback that broke atomicity.
    if (before.committed.length > 0 && before.rolledBack.length > 0) return;
    const statement = [
      'txn-atomicity.half',
      txn.cluster,
      txn.startTs,
      committedKey,
      txn.commitTs,
      rolledBackKey,
    ] as const;
    report(this.violation(applied, step.region, step.store, statement));
  }

  /** Checks that a downstream transaction that copies one key of an upstream transaction also locks all its other keys in the same span. */
  private judgeCarried(
    step: EventOf<'txn.commit-proposed'>,
    applied: FirstApplyOfWrite,
    report: ReportViolation,
  ): void {
    const otherCluster = step.cluster === 'upstream' ? 'recovery' : 'upstream';
    const source = this.byCommit.get(`${nameOf(otherCluster, step.sourceTs)} ${step.key}`);
    const upstreamTxn = source === undefined ? undefined : this.txns.get(nameOf(otherCluster, source));
    if (upstreamTxn === undefined) return;
    const { keys } = this.txnOf(step.cluster, step.startTs);
    this.evaluations++;
    const spanOf = (key: string): number => this.cuts.filter((cut) => cut <= encodeRawKey(key)).length;
    const missingKey = upstreamTxn.keys.find(
      (key) => !keys.includes(key) && spanOf(key) === spanOf(step.key),
    );
    if (missingKey === undefined) return;
    const statement = [
      'txn-atomicity.carried-in-part',
      step.ts,
      step.key,
      step.sourceTs,
      missingKey,
    ] as const;
    report(this.violation(applied, step.region, step.store, statement));
  }

  private onCommitAcked(event: EventOf<'txn.committed'>, record: TraceRecord, report: ReportViolation): void {
    const txn = this.txnOf(clusterOf(event.client), event.startTs);
    this.evaluations++;
    this.set({ ...txn, ackedTo: event.client, commitTs: event.commitTs });
    const rolledBackKey = txn.rolledBack[0];
    const hasOtherCommitTs = txn.commitTs > 0 && txn.commitTs !== event.commitTs;
    if (rolledBackKey === undefined && !hasOtherCommitTs) return;
    const ack = [event.client, event.startTs, event.commitTs] as const;
    const statement: ViolationStatement =
      rolledBackKey === undefined
        ? ['txn-atomicity.told-other-ts', ...ack, txn.commitTs]
        : ['txn-atomicity.told-too-much', ...ack, rolledBackKey];
    report(this.violation(record, 0, 0, statement));
  }

  private onAborted(
    { client, startTs }: EventOf<'txn.aborted'>,
    record: TraceRecord,
    report: ReportViolation,
  ): void {
    // Skip read-only clients: they write nothing, and their timestamp may be a writer's, since a safe ts is often the start ts of a lock.
    if (isReadClient(client)) return;
    const txn = this.txnOf(clusterOf(client), startTs);
    this.set({ ...txn, refused: client });
    if (txn.committed.length === 0) return;
    report(this.violation(record, 0, 0, ['txn-atomicity.told-too-little', client, startTs, txn.commitTs]));
  }

  /**
   * Checks at the end of a run that each acknowledged transaction has committed all its keys. By then every client has its answer, and
   * locks remain only in tables that no changefeed reads.
   */
  private onDrained(record: TraceRecord, report: ReportViolation): void {
    for (const txn of this.txns.values()) {
      if (txn.ackedTo === null) continue;
      this.evaluations++;
      const missingKey = txn.keys.find(
        (key) =>
          !txn.committed.includes(key) &&
          (txn.rolledBack.includes(key) || !this.replicated.nobodyOwes(key, txn.commitTs)),
      );
      if (missingKey === undefined) continue;
      const statement = ['txn-atomicity.never-committed', txn.startTs, txn.commitTs, missingKey] as const;
      report(this.violation(record, 0, 0, statement));
    }
  }

  private txnOf(cluster: ClusterName, startTs: Ts): Txn {
    return (
      this.txns.get(nameOf(cluster, startTs)) ?? {
        cluster,
        startTs,
        keys: [],
        primary: '',
        committed: [],
        rolledBack: [],
        commitTs: 0 as Ts,
        ackedTo: null,
        refused: null,
      }
    );
  }

  private set(txn: Txn): void {
    this.txns.set(nameOf(txn.cluster, txn.startTs), txn);
  }
}

function nameOf(cluster: ClusterName, startTs: Ts): string {
  return `${cluster} ${startTs}`;
}

export const txnAtomicityCheck: CheckSpec = {
  ...INFO,
  create: ({ txns, replicated, changefeeds }) =>
    new TxnAtomicity(
      txns,
      replicated,
      changefeeds.flatMap(({ splitKeys = [] }) => splitKeys.map(encodeRawKey)),
    ),
};
