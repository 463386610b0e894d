import { InFlightMap } from '../../base/in-flight.ts';
import type { RegionId, StoreId } from '../../model/ids.ts';
import type { EventOf, TraceRecord } from '../../model/trace.ts';
import type { Ts } from '../../model/ts.ts';
import type { CheckInfo, CheckSpec, CheckedRecord, ReportViolation } from '../check.ts';
import { CheckBase } from '../check.ts';

const INFO = {
  id: 'key-guard',
  title: 'A memory lock protects every write in flight',
  words:
    'When a write gets its timestamp, its store already holds a memory lock for it with a smaller timestamp, and keeps the lock until the write is applied or rejected. A lock-free store must instead append the write to the log in the same step in which it assigns the timestamp.',
  source: 'rfcs: text/0083-rawkv-change-data-capture.md',
  noticeable: false,
  kinds: [
    'raw.locked',
    'raw.stamped',
    'raw.proposed',
    'raw.unlocked',
    'raft.applied',
    'raw.refused',
    'process.crashed',
  ],
} as const satisfies CheckInfo;

/** A write that has its timestamp, and was neither applied nor refused. */
interface Stamped {
  readonly region: RegionId;
  readonly request: number;
  /** The write's log index; 0 before it is proposed. */
  index: number;
  /**
   * For a write that takes no memory lock: the simulation step in which it got its timestamp, and in which it must also be proposed. Null
   * for other writes.
   */
  readonly item: number | null;
}

interface StoreWrites {
  /** By request: the timestamps of the memory locks whose writes have no timestamp yet. */
  readonly locked: InFlightMap<number, Ts>;
  /** The writes that have a timestamp and are still in flight, by that timestamp. */
  readonly stamped: InFlightMap<Ts, Stamped>;
}

class KeyGuard extends CheckBase {
  private stores = new Map<StoreId, StoreWrites>();

  constructor() {
    super(INFO);
  }

  observe(record: CheckedRecord<typeof INFO>, report: ReportViolation): void {
    const { event } = record;
    if (event.kind === 'process.crashed') {
      // A crash loses the store's memory locks, and the writes in flight with them.
      for (const store of this.stores.keys())
        if (event.process === `store-${store}`) this.stores.delete(store);
      return;
    }
    const { region, store } = event;
    const writes = this.writesOf(store);
    const { locked, stamped } = writes;
    switch (event.kind) {
      case 'raw.locked':
        locked.set(event.request, event.ts);
        return;
      case 'raw.stamped':
        this.onStamped(event, writes, record, report);
        return;
      case 'raw.proposed':
        this.onProposed(event, writes, record, report);
        return;
      case 'raw.unlocked':
        if (!stamped.delete(event.ts)) return;
        this.evaluations++;
        report(
          this.violation(record, region, store, [
            'key-guard.dropped-early',
            region,
            store,
            event.request,
            event.ts,
          ]),
        );
        return;
      case 'raft.applied':
        // Once a write is applied, observers have seen it, and its memory lock may be released.
        if (stamped.size === 0) return;
        for (const [ts, write] of stamped)
          if (write.region === region && write.index > 0 && write.index < event.from + event.terms.length)
            stamped.delete(ts);
        return;
      case 'raw.refused':
        locked.delete(event.request);
        for (const [ts, write] of stamped) if (write.request === event.request) stamped.delete(ts);
        return;
    }
  }

  clone(): KeyGuard {
    const copy = new KeyGuard();
    copy.evaluations = this.evaluations;
    for (const [store, { locked, stamped }] of this.stores)
      copy.stores.set(store, {
        locked: new InFlightMap(locked),
        stamped: new InFlightMap([...stamped].map(([ts, write]) => [ts, { ...write }])),
      });
    return copy;
  }

  private onStamped(
    event: EventOf<'raw.stamped'>,
    { locked, stamped }: StoreWrites,
    record: TraceRecord,
    report: ReportViolation,
  ): void {
    const { region, store, request, ts, lockFree = false } = event;
    const lockTs = locked.get(request) ?? 0;
    locked.delete(request);
    stamped.set(ts, { region, request, index: 0, item: lockFree ? record.item : null });
    this.evaluations++;
    if (lockFree || (lockTs > 0 && lockTs < ts)) return;
    const details = [region, request, store, ts] as const;
    const statement =
      lockTs === 0
        ? (['key-guard.no-lock', ...details] as const)
        : (['key-guard.lock-not-earlier', ...details] as const);
    report(this.violation(record, region, store, statement));
  }

  private onProposed(
    event: EventOf<'raw.proposed'>,
    { stamped }: StoreWrites,
    record: TraceRecord,
    report: ReportViolation,
  ): void {
    const { region, store, ts } = event;
    const write = stamped.get(ts);
    if (write === undefined) return;
    if (write.index === 0 && write.item !== null && write.item !== record.item)
      report(this.violation(record, region, store, ['key-guard.no-lock', region, write.request, store, ts]));
    write.index = event.index;
  }

  private writesOf(store: StoreId): StoreWrites {
    let writes = this.stores.get(store);
    if (writes === undefined)
      this.stores.set(store, (writes = { locked: new InFlightMap(), stamped: new InFlightMap() }));
    return writes;
  }
}

export const memoryLockCheck: CheckSpec = { ...INFO, create: () => new KeyGuard() };
