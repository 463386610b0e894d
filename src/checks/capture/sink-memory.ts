import type { StoreId } from '../../model/ids.ts';
import type { CheckInfo, CheckSpec, CheckedRecord, ReportViolation } from '../check.ts';
import { CheckBase } from '../check.ts';

const INFO = {
  id: 'sink-memory',
  title: 'Buffered changes stay within the memory quota',
  words:
    'The changes that a store buffers for slow captures, or a capture for a slow downstream, stay within its memory quota. The quota may be exceeded by one message or transaction, and by the small error messages that close subscriptions. If a store’s quota is lowered, the data that it has already buffered may remain but must not grow.',
  source:
    'tikv: components/cdc/src/channel.rs; tikv#10135; tiflow: pkg/config/server_config.go (DefaultChangefeedMemoryQuota)',
  noticeable: false,
  only: 'slow captures or a slow downstream',
  kinds: ['cdc.sink-memory', 'sink.memory', 'store.configured'],
} as const satisfies CheckInfo;

/** The allowance above the quota for error messages, which are never refused and take a few dozen bytes each. */
const SMALL_MESSAGES_BYTES = 4_096;

class SinkMemory extends CheckBase {
  /**
   * By store, its lowest memory use since its quota was changed: data buffered earlier may exceed a lowered quota. It starts as Infinity,
   * until the store traces its use right after the change.
   */
  private inherited = new Map<StoreId, number>();

  constructor() {
    super(INFO);
  }

  observe(record: CheckedRecord<typeof INFO>, report: ReportViolation): void {
    const { event } = record;
    if (event.kind === 'sink.memory') {
      const { capture, changefeed, used, quota, largest } = event;
      this.evaluations++;
      if (used > quota + largest)
        report(this.violation(record, 0, 0, ['sink-memory.of-target', capture, changefeed, used, quota]));
      return;
    }
    if (event.kind === 'store.configured') {
      if (event.name === 'cdc.sink-memory-quota') this.inherited.set(event.store, Infinity);
      return;
    }
    if (event.kind !== 'cdc.sink-memory') return;
    const { store, used, quota, largest } = event;
    this.evaluations++;
    const inherited = Math.min(used, this.inherited.get(store) ?? 0);
    if (inherited > quota) this.inherited.set(store, inherited);
    else this.inherited.delete(store);
    if (used <= Math.max(quota, inherited) + largest + SMALL_MESSAGES_BYTES) return;
    report(this.violation(record, 0, store, ['sink-memory.over-quota', store, used, quota]));
  }

  clone(): SinkMemory {
    const copy = new SinkMemory();
    copy.evaluations = this.evaluations;
    copy.inherited = new Map(this.inherited);
    return copy;
  }
}

export const sinkMemoryQuotaCheck: CheckSpec = { ...INFO, create: () => new SinkMemory() };
