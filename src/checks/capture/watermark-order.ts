import type { ChangefeedId } from '../../model/ids.ts';
import { hasSyncpointsOrRedo } from '../../model/recovery.ts';
import { TS_ZERO } from '../../model/ts.ts';
import type { Ts } from '../../model/ts.ts';
import { CheckBase } from '../check.ts';
import type { CheckInfo, CheckSpec, CheckedRecord, ReportViolation } from '../check.ts';

const INFO = {
  id: 'watermark-order',
  title: 'Watermarks stay in order and never regress',
  words:
    'No checkpoint is ahead of its resolved ts. The resolved ts, the redo log and the syncpoints of a changefeed never regress, even when its owner changes.',
  source: 'tiflow#7884; tiflow#8601',
  noticeable: true,
  only: 'syncpoints or a redo log',
  kinds: [
    'puller.resolved',
    'sink.flushed',
    'changefeed.persisted',
    'changefeed.state-changed',
    'owner.elected',
    'redo.durable',
    'syncpoint.written',
  ],
} as const satisfies CheckInfo;

class WatermarkOrder extends CheckBase {
  /** The last value of each watermark, by changefeed and watermark name. A span's resolved ts is keyed by changefeed, capture and span. */
  private marks = new Map<string, Ts>();
  private owner = { process: '', revision: 0 };
  private revision = 0;

  constructor(private changefeeds: readonly ChangefeedId[]) {
    super(INFO);
  }

  observe(record: CheckedRecord<typeof INFO>, report: ReportViolation): void {
    const { event } = record;
    if (event.kind === 'owner.elected') {
      if (event.revision > this.owner.revision) this.owner = event;
      return;
    }
    const { changefeed } = event;
    if (!this.changefeeds.includes(changefeed)) return;
    const checkNotAbove = (checkpoint: Ts, resolved: Ts): void => {
      this.evaluations++;
      if (checkpoint > resolved)
        report(this.violation(record, 0, 0, ['watermark-order.ahead', changefeed, checkpoint, resolved]));
    };
    const checkMonotonic = (watermark: string, ts: Ts): void => {
      const previousTs = this.marks.get(`${changefeed} ${watermark}`) ?? TS_ZERO;
      this.marks.set(`${changefeed} ${watermark}`, ts);
      this.evaluations++;
      if (ts < previousTs)
        report(
          this.violation(record, 0, 0, ['watermark-order.went-back', changefeed, watermark, previousTs, ts]),
        );
    };
    // A deposed TiCDC owner may learn late that its last write succeeded, and so trace an old watermark. That is harmless, because readers
    // take the largest value.
    const isFormerOwner = this.owner.revision > 0 && record.by !== this.owner.process;
    switch (event.kind) {
      case 'changefeed.state-changed':
        // Stop checking a removed changefeed: a later one of the same name has neither syncpoints nor a redo log.
        if (event.state === 'removed') this.changefeeds = this.changefeeds.filter((id) => id !== changefeed);
        return;
      case 'puller.resolved':
        this.marks.set(`${changefeed} ${event.capture} ${event.span}`, event.ts);
        return;
      case 'sink.flushed':
        checkNotAbove(event.ts, this.marks.get(`${changefeed} ${event.capture} ${event.span}`) ?? TS_ZERO);
        return;
      case 'changefeed.persisted':
        // A new etcd leader traces the last writes again. Skip those repeats.
        if (event.revision <= this.revision) return;
        this.revision = event.revision;
        if (event.fresh) this.marks.delete(`${changefeed} resolved ts`);
        checkNotAbove(event.checkpoint, event.resolved);
        checkMonotonic('resolved ts', event.resolved);
        return;
      case 'redo.durable':
        checkNotAbove(event.checkpoint, event.resolved);
        if (isFormerOwner) return;
        checkMonotonic('redo checkpoint', event.checkpoint);
        checkMonotonic('redo resolved ts', event.resolved);
        return;
      case 'syncpoint.written':
        if (!isFormerOwner) checkMonotonic('syncpoint', event.primaryTs);
    }
  }

  clone(): WatermarkOrder {
    const copy = new WatermarkOrder(this.changefeeds);
    copy.evaluations = this.evaluations;
    copy.marks = new Map(this.marks);
    copy.owner = this.owner;
    copy.revision = this.revision;
    return copy;
  }
}

export const watermarkOrderCheck: CheckSpec = {
  ...INFO,
  create: ({ changefeeds }) =>
    new WatermarkOrder(changefeeds.filter(hasSyncpointsOrRedo).map(({ id }) => id)),
};
