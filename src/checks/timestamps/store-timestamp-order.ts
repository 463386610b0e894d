import type { ProcessId } from '../../model/ids.ts';
import type { EventOf, TraceRecord } from '../../model/trace.ts';
import type { Ts } from '../../model/ts.ts';
import { TS_ZERO } from '../../model/ts.ts';
import type { TsFloorStatement } from '../../model/words/violations/writes.ts';
import type { CheckInfo, CheckSpec, CheckedRecord, ReportViolation } from '../check.ts';
import { CheckBase } from '../check.ts';

const INFO = {
  id: 'provider-order',
  title: 'A store’s timestamps increase',
  words:
    'A store issues timestamps in increasing order. After flushing its TSO cache, it never uses a timestamp older than the newly fetched batch. Even if the flush fails, it never uses a previously cached timestamp.',
  source: 'tikv: components/causal_ts/src/tso.rs',
  noticeable: false,
  kinds: ['process.started', 'tso.granted', 'ts.flushed', 'ts.flush-failed', 'raw.locked', 'raw.stamped'],
} as const satisfies CheckInfo;

/** A lower bound that a store's next timestamp must exceed, and the reason for that bound. */
interface Floor {
  readonly ts: number;
  readonly why: TsFloorStatement;
}

const NO_FLOOR: Floor = { ts: -1, why: ['floor.handed-out', TS_ZERO] };

class ProviderOrder extends CheckBase {
  private floors = new Map<ProcessId, Floor>();
  /** By process: the last timestamp of the newest batch that PD granted to that process. */
  private granted = new Map<ProcessId, Ts>();

  constructor() {
    super(INFO);
  }

  observe(record: CheckedRecord<typeof INFO>, report: ReportViolation): void {
    const { event, by } = record;
    switch (event.kind) {
      case 'process.started':
        // A restarted store does not remember which timestamps it issued before. Other checks cover the order within Regions.
        this.floors.delete(event.process);
        return;
      case 'tso.granted':
        this.granted.set(event.to, event.last);
        return;
      case 'ts.flushed':
        this.raise(by, event.ts - 1, ['floor.flushed', event.ts]);
        return;
      case 'ts.flush-failed': {
        const cachedTs = this.granted.get(by);
        if (cachedTs !== undefined) this.raise(by, cachedTs, ['floor.flush-failed', cachedTs]);
        return;
      }
      case 'raw.locked':
        this.onIssued(event, record, report);
        return;
      case 'raw.stamped':
        if (event.lockFree === true) this.onIssued(event, record, report);
        return;
    }
  }

  clone(): ProviderOrder {
    const copy = new ProviderOrder();
    copy.evaluations = this.evaluations;
    copy.floors = new Map(this.floors);
    copy.granted = new Map(this.granted);
    return copy;
  }

  private raise(process: ProcessId, ts: number, why: TsFloorStatement): void {
    if (ts > (this.floors.get(process) ?? NO_FLOOR).ts) this.floors.set(process, { ts, why });
  }

  private onIssued(
    event: EventOf<'raw.locked' | 'raw.stamped'>,
    record: TraceRecord,
    report: ReportViolation,
  ): void {
    const { store, ts, region } = event;
    const floor = this.floors.get(record.by) ?? NO_FLOOR;
    if (floor.ts >= 0) this.evaluations++;
    if (ts <= floor.ts) {
      report(this.violation(record, region, store, ['provider-order.went-back', store, ts, floor.why]));
      return;
    }
    this.floors.set(record.by, { ts, why: ['floor.handed-out', ts] });
  }
}

export const storeTimestampOrderCheck: CheckSpec = { ...INFO, create: () => new ProviderOrder() };
