import type { CaptureId, ChangefeedId, RegionId, StoreId } from '../../model/ids.ts';
import type { SimTime } from '../../model/time.ts';
import type { Ts } from '../../model/ts.ts';
import type { SharedCheckState } from '../shared/shared-state.ts';
import type { CheckInfo, CheckSpec, CheckedRecord, ReportViolation } from '../check.ts';
import { CheckBase } from '../check.ts';
import type { AppliedWriteTracker } from '../shared/applied-writes.ts';

const INFO = {
  id: 'single-writer',
  title: 'One writer per span',
  words:
    'After a span has moved to another capture and that capture’s first write has taken effect downstream, no write from a previous capture of the span takes effect. This applies to every kind of sink.',
  source: 'tiflow#6550; tiflow#9440',
  noticeable: false,
  kinds: [
    'sink.sent',
    'span.table-state',
    'queue.appended',
    'storage.put',
    'sql.committed',
    'sink.discarded',
  ],
} as const satisfies CheckInfo;

/**
 * A write request that a capture's sink sent downstream. `generation` counts the assignments of the key span to captures, and identifies the one
 * under which it was sent.
 */
interface Sent {
  readonly capture: CaptureId;
  readonly span: string;
  readonly generation: number;
}

/** The most recent capture whose write to a key span took effect downstream, and when its first such write did. */
interface Writer {
  readonly capture: CaptureId;
  readonly generation: number;
  readonly since: SimTime;
}

/** A change that was applied in a target. `region` and `store` are set only if the target is the downstream TiKV cluster. */
interface Landed {
  readonly target: string;
  readonly key: string;
  readonly sourceTs: Ts;
  readonly region?: RegionId;
  readonly store?: StoreId;
}

/** How many sink requests are remembered. Older ones have long been answered or lost. */
const KEPT_MAX = 20_000;

class SingleWriter extends CheckBase {
  private readonly writes: AppliedWriteTracker;
  private sent = new Map<number, Sent>();
  /** For each key span, how many times it was assigned to a capture. `holderGenerations` has, for each capture, the count at which it last got the span. */
  private holders = new Map<string, number>();
  private holderGenerations = new Map<string, number>();
  private writers = new Map<string, Writer>();

  constructor({ writes }: SharedCheckState) {
    super(INFO, writes);
    this.writes = writes;
  }

  observe(record: CheckedRecord<typeof INFO>, report: ReportViolation): void {
    this.writes.observe(record, ({ cluster: target, request, key, sourceTs, region, store }, applied) => {
      if (target === 'recovery')
        this.onLanded(this.sent.get(request), { target, key, sourceTs, region, store }, applied, report);
    });
    const event = record.event;
    if (event.kind === 'sink.sent') {
      this.sent.set(event.request, this.senderOf(event));
      if (this.sent.size > KEPT_MAX) this.forgetOldest();
    } else if (event.kind === 'sink.discarded') {
      this.onLanded(
        this.senderOf(event),
        { target: 'blackhole', key: event.key, sourceTs: event.ts },
        record,
        report,
      );
    } else if (
      event.kind === 'queue.appended' ||
      event.kind === 'storage.put' ||
      event.kind === 'sql.committed'
    ) {
      const [[key], [sourceTs]] = [event.keys, event.tss];
      if (key !== undefined && sourceTs !== undefined)
        this.onLanded(
          this.sent.get(event.request ?? 0),
          { target: event.process, key, sourceTs },
          record,
          report,
        );
    } else if (event.kind === 'span.table-state' && event.state === 'Replicating') {
      const span = `${event.changefeed} ${event.span}`;
      const holderGeneration = (this.holders.get(span) ?? 0) + 1;
      this.holders.set(span, holderGeneration);
      this.holderGenerations.set(`${span} ${event.capture}`, holderGeneration);
    }
  }

  clone(shared: SharedCheckState): SingleWriter {
    const copy = new SingleWriter(shared);
    copy.evaluations = this.evaluations;
    copy.sent = new Map(this.sent);
    copy.holders = new Map(this.holders);
    copy.holderGenerations = new Map(this.holderGenerations);
    copy.writers = new Map(this.writers);
    return copy;
  }

  private senderOf(event: { capture: CaptureId; changefeed: ChangefeedId; span: string }): Sent {
    const { capture } = event;
    const span = `${event.changefeed} ${event.span}`;
    return { capture, span, generation: this.holderGenerations.get(`${span} ${capture}`) ?? 0 };
  }

  private onLanded(
    sent: Sent | undefined,
    write: Landed,
    applied: { readonly at: SimTime; readonly n: number },
    report: ReportViolation,
  ): void {
    if (sent === undefined) return;
    const { capture, span, generation } = sent;
    const place = `${span} ${write.target}`;
    const writer = this.writers.get(place);
    if (writer === undefined || generation > writer.generation) {
      this.writers.set(place, { capture, generation, since: applied.at });
      return;
    }
    this.evaluations++;
    if (generation === writer.generation) return;
    const lateWriteDetails = [capture, write.key, write.sourceTs, span] as const;
    const statement = [
      'single-writer.former-holder',
      ...lateWriteDetails,
      writer.capture,
      writer.since,
    ] as const;
    report(this.violation(applied, write.region ?? 0, write.store ?? 0, statement));
  }

  private forgetOldest(): void {
    for (const request of this.sent.keys()) {
      this.sent.delete(request);
      return;
    }
  }
}

export const singleWriterCheck: CheckSpec = { ...INFO, create: (shared) => new SingleWriter(shared) };
