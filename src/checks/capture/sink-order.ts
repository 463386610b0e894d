import type { EventOf, TraceRecord } from '../../model/trace.ts';
import type { Ts } from '../../model/ts.ts';
import type { CheckInfo, CheckSpec, CheckedRecord, ReportViolation } from '../check.ts';
import { CheckBase } from '../check.ts';

const INFO = {
  id: 'sink-order',
  title: 'The sink writes each key in order',
  words:
    'A capture writes the changes of a key in timestamp order, and writes no change before the resolved ts of its span has passed it.',
  source: 'rfcs: text/0083-rawkv-change-data-capture.md; migration#147',
  noticeable: true,
  kinds: ['span.table-state', 'puller.resolved', 'sink.wrote', 'sink.discarded'],
} as const satisfies CheckInfo;

/**
 * The state of one span on one capture. Each time that the capture takes the span it starts anew, and may write again what was written
 * before.
 */
interface Pipeline {
  readonly resolved: Ts;
  /** Per key: the timestamp of the newest change that the sink wrote. */
  readonly written: Map<string, Ts>;
}

class SinkOrder extends CheckBase {
  private pipelines = new Map<string, Pipeline>();

  constructor() {
    super(INFO);
  }

  observe(record: CheckedRecord<typeof INFO>, report: ReportViolation): void {
    const event = record.event;
    switch (event.kind) {
      case 'span.table-state':
        if (event.state === 'Preparing') this.begin(nameOf(event));
        return;
      case 'puller.resolved': {
        const name = nameOf(event);
        const { written } = this.pipelines.get(name) ?? this.begin(name);
        this.pipelines.set(name, { resolved: event.ts, written });
        return;
      }
      case 'sink.wrote':
      case 'sink.discarded':
        this.onWrote(event, record, report);
        return;
    }
  }

  clone(): SinkOrder {
    const copy = new SinkOrder();
    copy.evaluations = this.evaluations;
    for (const [name, { resolved, written }] of this.pipelines)
      copy.pipelines.set(name, { resolved, written: new Map(written) });
    return copy;
  }

  private begin(name: string): Pipeline {
    const newPipeline: Pipeline = { resolved: 0 as Ts, written: new Map() };
    this.pipelines.set(name, newPipeline);
    return newPipeline;
  }

  private onWrote(
    event: EventOf<'sink.wrote' | 'sink.discarded'>,
    record: TraceRecord,
    report: ReportViolation,
  ): void {
    const { capture, span, key, ts } = event;
    const pipeline = this.pipelines.get(nameOf(event));
    if (pipeline === undefined) return;
    this.evaluations++;
    const writeDetails = [capture, key, ts, span] as const;
    if (ts > pipeline.resolved)
      report(
        this.violation(record, 0, 0, ['sink-order.beyond-resolved', ...writeDetails, pipeline.resolved]),
      );
    const newestWrittenTs = pipeline.written.get(key);
    if (newestWrittenTs !== undefined && ts < newestWrittenTs)
      report(this.violation(record, 0, 0, ['sink-order.older', ...writeDetails, newestWrittenTs]));
    else pipeline.written.set(key, ts);
  }
}

function nameOf(event: {
  readonly capture: string;
  readonly changefeed: string;
  readonly span: string;
}): string {
  return `${event.capture}/${event.changefeed}/${event.span}`;
}

export const sinkOrderCheck: CheckSpec = { ...INFO, create: () => new SinkOrder() };
