import { isDdlSubscriptionId } from '../../model/catalogue.ts';
import type { ChangefeedId } from '../../model/ids.ts';
import { clusterOf } from '../../model/ids.ts';
import type { EventOf, TraceRecord } from '../../model/trace.ts';
import type { Ts } from '../../model/ts.ts';
import { maxTs, TS_MAX, TS_ZERO } from '../../model/ts.ts';
import type { CheckInfo, CheckSpec, CheckedRecord, ReportViolation } from '../check.ts';
import { CheckBase } from '../check.ts';
import type { SharedCheckState } from '../shared/shared-state.ts';
import type { AppliedTxnTracker } from '../shared/applied-txns.ts';

const INFO = {
  id: 'gc-safe-point',
  title: 'GC keeps versions that are still needed',
  words:
    'A changefeed whose checkpoint is below the GC safe point does not subscribe from below that point, since versions that its incremental scan needs may have been deleted. GC never removes the version of a row that is current at the safe point. No stale read is served below a safe point up to which a store has already run GC.',
  source: 'rfcs: text/0083-rawkv-change-data-capture.md; tiflow: pkg/txnutil/gc/gc_manager.go',
  noticeable: false,
  only: 'garbage collection',
  kinds: [
    'cdc.subscribed',
    'pd.gc-safe-point',
    'changefeed.persisted',
    'changefeed.state-changed',
    'gc.rows-collected',
    'gc.collected',
    'read.served',
  ],
} as const satisfies CheckInfo;

/** The most commits kept per row. A row with more commits than this above the GC safe point is not checked. */
const COMMITS_MAX = 64;

class GcSafePoint extends CheckBase {
  /** The GC safe point of each cluster: versions up to it may have been collected. */
  private safePoints = { upstream: TS_ZERO, recovery: TS_ZERO };
  /**
   * For each changefeed, the timestamp up to which it no longer needs old MVCC versions. A span that is being prepared, or a capture that
   * lost its lease, may still subscribe from an earlier timestamp.
   */
  private delivered = new Map<ChangefeedId, Ts>();

  /** The highest safe point up to which an upstream store has run GC. */
  private collected = TS_ZERO;

  /**
   * The newest commit timestamps of each key, ascending, keyed by cluster and key. Most runs never run GC, so until there is a safe point
   * only the last is kept.
   */
  private commits = new Map<string, readonly Ts[]>();

  constructor(private readonly steps: AppliedTxnTracker) {
    super(INFO, steps);
  }

  observe(record: CheckedRecord<typeof INFO>, report: ReportViolation): void {
    this.steps.observe(record, (step) => {
      if (step.kind === 'txn.commit-proposed') this.onCommit(step);
    });
    const { event } = record;
    if (event.kind === 'gc.rows-collected') this.onCollected(event, record, report);
    else if (event.kind === 'cdc.subscribed') this.onSubscribed(event, record, report);
    else if (event.kind === 'read.served') this.onServed(event, record, report);
    else if (event.kind === 'gc.collected' && event.cluster === 'upstream')
      this.collected = maxTs(this.collected, event.safePoint);
    else if (event.kind === 'changefeed.persisted') this.delivered.set(event.changefeed, event.checkpoint);
    else if (event.kind === 'changefeed.state-changed' && event.state === 'removed')
      this.delivered.set(event.changefeed, TS_MAX);
    else if (event.kind === 'pd.gc-safe-point')
      this.safePoints[event.cluster] = maxTs(this.safePoints[event.cluster], event.ts);
  }

  clone({ txns }: SharedCheckState): GcSafePoint {
    const copy = new GcSafePoint(txns);
    copy.commits = new Map(this.commits);
    copy.evaluations = this.evaluations;
    copy.safePoints = { ...this.safePoints };
    copy.delivered = new Map(this.delivered);
    copy.collected = this.collected;
    return copy;
  }

  private onCommit({ cluster, key, ts }: EventOf<'txn.commit-proposed'>): void {
    const name = `${cluster} ${key}`;
    const commitsToKeep = this.safePoints[cluster] === TS_ZERO ? 1 : COMMITS_MAX;
    this.commits.set(
      name,
      [...(this.commits.get(name) ?? []), ts].sort((a, b) => a - b).slice(-commitsToKeep),
    );
  }

  private onCollected(
    event: EventOf<'gc.rows-collected'>,
    record: TraceRecord,
    report: ReportViolation,
  ): void {
    const { store, cluster, safePoint, keys, tss } = event;
    keys.forEach((key, i) => {
      const neededCommitTs = this.commits.get(`${cluster} ${key}`)?.findLast((ts) => ts <= safePoint);
      if (neededCommitTs === undefined) return;
      this.evaluations++;
      if (tss[i] === neededCommitTs)
        report(
          this.violation(record, 0, store, [
            'gc-safe-point.value-gone',
            store,
            key,
            neededCommitTs,
            safePoint,
          ]),
        );
    });
  }

  /** Checks that no read of the past is served below a collected safe point. A store itself refuses a current read that has become too old. */
  private onServed(event: EventOf<'read.served'>, record: TraceRecord, report: ReportViolation): void {
    if (!event.isOfPast || this.collected === TS_ZERO) return;
    this.evaluations++;
    const { reader, key, readTs, region, store } = event;
    if (readTs >= this.collected) return;
    report(
      this.violation(record, region, store, ['gc-safe-point.read', reader, key, readTs, this.collected]),
    );
  }

  private onSubscribed(event: EventOf<'cdc.subscribed'>, record: TraceRecord, report: ReportViolation): void {
    const safePoint = this.safePoints[clusterOf(record.by)];
    // A DDL job's row has only one version, which GC never collects.
    if (safePoint === TS_ZERO || isDdlSubscriptionId(event.changefeed)) return;
    this.evaluations++;
    const { store, region, changefeed, checkpointTs } = event;
    if (maxTs(checkpointTs, this.delivered.get(changefeed) ?? TS_ZERO) >= safePoint) return;
    const timestamps = [checkpointTs, safePoint] as const;
    const statement = ['gc-safe-point.collected', region, changefeed, store, ...timestamps] as const;
    report(this.violation(record, region, store, statement));
  }
}

export const gcSafePointCheck: CheckSpec = { ...INFO, create: ({ txns }) => new GcSafePoint(txns) };
