import type { DataLoss, DisasterForecast } from '../../model/drill.ts';
import type { ChangefeedId } from '../../model/ids.ts';
import { writesToTikv } from '../../model/sink-uri.ts';
import type { SimTime } from '../../model/time.ts';
import type { TraceEvent } from '../../model/trace.ts';
import { maxTs, minTs, TS_ZERO } from '../../model/ts.ts';
import type { Ts } from '../../model/ts.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import type { DisasterLosses } from '../recovery/index.ts';
import { changefeedWithSyncpoints, changefeedWithRedo, dataLossOf } from '../recovery/index.ts';

/** Tracks one changefeed's watermarks, to estimate what each recovery method would lose in a disaster. */
export class LossEstimator {
  private readonly spans = new Map<string, Ts>();
  private readonly marks = { flushed: TS_ZERO, durable: TS_ZERO, checkpoint: TS_ZERO, syncpoint: TS_ZERO };
  private secondaryTs = TS_ZERO;
  private readonly pointsOf: ChangefeedId | undefined;
  private readonly logOf: ChangefeedId | undefined;
  /** The tracked changefeed: the one with a redo log or syncpoints, or else the first that writes to the downstream cluster. */
  private followed: ChangefeedId | undefined;
  private readonly elsewhere = new Set<ChangefeedId>();

  constructor(scenario: ScenarioDoc) {
    this.pointsOf = changefeedWithSyncpoints(scenario)?.id;
    this.logOf = changefeedWithRedo(scenario)?.id;
    this.followed = this.logOf ?? this.pointsOf;
  }

  observe(event: TraceEvent): void {
    const { marks } = this;
    switch (event.kind) {
      case 'changefeed.writes-to':
        if (!writesToTikv(event.sink)) this.elsewhere.add(event.changefeed);
        return;
      case 'puller.resolved':
        if (!this.elsewhere.has(event.changefeed)) this.followed ??= event.changefeed;
        if (event.changefeed === this.followed) this.spans.set(event.span, event.ts);
        return;
      case 'changefeed.checkpoint':
        if (event.changefeed !== this.followed) return;
        marks.checkpoint = event.checkpoint;
        if (this.logOf !== undefined) marks.flushed = maxTs(marks.flushed, event.resolved);
        // Forget spans that were replaced when the changefeed was split anew, since they report no more.
        for (const [span, ts] of this.spans) if (ts < event.checkpoint) this.spans.delete(span);
        return;
      case 'redo.durable':
        if (event.changefeed !== this.logOf) return;
        marks.durable = maxTs(marks.durable, event.resolved);
        marks.flushed = maxTs(marks.flushed, event.resolved);
        return;
      case 'changefeed.state-changed':
        // Removing a changefeed deletes its redo log.
        if (event.state === 'removed' && event.changefeed === this.logOf) marks.durable = TS_ZERO;
        return;
      case 'syncpoint.written':
        if (event.changefeed === this.pointsOf)
          [marks.syncpoint, this.secondaryTs] = [event.primaryTs, event.secondaryTs];
    }
  }

  at(at: SimTime, { acked, recoverability }: DisasterLosses): DisasterForecast {
    const { marks, secondaryTs, spans } = this;
    const lossAsOf = (ts: Ts | null): DataLoss | null =>
      ts === TS_ZERO ? null : dataLossOf(acked.missing(ts), at, ts);
    const syncpointLoss = lossAsOf(marks.syncpoint);
    const [undo, flashback] = [
      recoverability?.obstacles.undo === null ? syncpointLoss : null,
      recoverability?.obstacles.flashback === null ? syncpointLoss : null,
    ];
    const pulledTs = spans.size === 0 ? TS_ZERO : [...spans.values()].reduce(minTs);
    return {
      at,
      secondaryTs,
      marks: { ...marks, pulled: pulledTs, applied: acked.applied },
      losses: { nothing: lossAsOf(null), undo, flashback, redo: lossAsOf(marks.durable), switchover: null },
    };
  }
}
