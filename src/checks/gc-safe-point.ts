import { isJobChangefeed } from '../model/catalogue.ts';
import type { ChangefeedId } from '../model/ids.ts';
import { clusterOf } from '../model/ids.ts';
import type { EventOf, TraceRecord } from '../model/trace.ts';
import type { Ts } from '../model/ts.ts';
import { maxTs, TS_MAX, TS_ZERO } from '../model/ts.ts';
import type { CheckInfo, CheckSpec, RecordFor, Report } from './check.ts';
import { CheckBase } from './check.ts';

const INFO = {
  id: 'gc-safe-point',
  title: 'What is still needed is not collected',
  words:
    'No changefeed whose checkpoint is below the safe point of garbage collection subscribes from below it: versions that its incremental scan must find may be gone.',
  source: 'rfcs: text/0083-rawkv-change-data-capture.md; tiflow: pkg/txnutil/gc/gc_manager.go',
  noticeable: false,
  only: 'garbage collection',
  kinds: ['cdc.subscribed', 'pd.gc-safe-point', 'changefeed.persisted', 'changefeed.state-changed'],
} as const satisfies CheckInfo;

class GcSafePoint extends CheckBase {
  /** Up to where each cluster may have collected. */
  private safePoints = { upstream: TS_ZERO, recovery: TS_ZERO };
  /**
   * Up to where each changefeed needs nothing any more. A span that is being prepared, or a capture that lost its lease, may subscribe
   * from further back.
   */
  private delivered = new Map<ChangefeedId, Ts>();

  constructor() {
    super(INFO);
  }

  observe(record: RecordFor<typeof INFO>, report: Report): void {
    const { event } = record;
    if (event.kind === 'cdc.subscribed') this.onSubscribed(event, record, report);
    else if (event.kind === 'changefeed.persisted') this.delivered.set(event.changefeed, event.checkpoint);
    else if (event.kind === 'changefeed.state-changed' && event.state === 'removed')
      this.delivered.set(event.changefeed, TS_MAX);
    else if (event.kind === 'pd.gc-safe-point')
      this.safePoints[event.cluster] = maxTs(this.safePoints[event.cluster], event.ts);
  }

  clone(): GcSafePoint {
    const copy = new GcSafePoint();
    copy.evaluations = this.evaluations;
    copy.safePoints = { ...this.safePoints };
    copy.delivered = new Map(this.delivered);
    return copy;
  }

  private onSubscribed(event: EventOf<'cdc.subscribed'>, record: TraceRecord, report: Report): void {
    const safePoint = this.safePoints[clusterOf(record.by)];
    // The row of a job has one version, which is never collected.
    if (safePoint === TS_ZERO || isJobChangefeed(event.changefeed)) return;
    this.evaluations++;
    const { store, region, changefeed, checkpointTs } = event;
    if (maxTs(checkpointTs, this.delivered.get(changefeed) ?? TS_ZERO) >= safePoint) return;
    const tss = [checkpointTs, safePoint] as const;
    const says = ['gc-safe-point.collected', region, changefeed, store, ...tss] as const;
    report(this.violation(record, region, store, says));
  }
}

export const gcSafePoint: CheckSpec = { ...INFO, create: () => new GcSafePoint() };
