import type { EventOf } from '../../model/trace.ts';
import type { Ts } from '../../model/ts.ts';
import type { SharedCheckState } from '../shared/shared-state.ts';
import { shortValue, shortValuePair } from '../shared/short-value.ts';
import type { CheckInfo, CheckSpec, CheckedRecord, ReportViolation } from '../check.ts';
import { CheckBase } from '../check.ts';
import type { FirstApplyOfWrite, AppliedWriteTracker, WriteProposal } from '../shared/applied-writes.ts';
import type { KeyIdTable } from '../shared/key-table.ts';

const INFO = {
  id: 'cas-chain',
  title: 'Each compare-and-swap sees the previous one',
  words:
    'If a key is written only by compare-and-swap, each successful swap expected the value that the previous one wrote. The swaps take effect in the order of their timestamps.',
  source: 'tikv: src/storage/txn/commands/compare_and_swap.rs; tikv#13550',
  noticeable: true,
  only: 'compare-and-swap',
  kinds: ['client.invoked', 'client.acked', 'client.failed'],
} as const satisfies CheckInfo;

interface Swap {
  readonly expected: string | null;
  readonly value: string | null;
}

/** The newest write that took effect on a key, since the key's first compare-and-swap began. */
interface Link {
  readonly ts: number;
  readonly value: string | null;
  /**
   * True if the key was also written by a plain write, which takes no latch. Compare-and-swap is then not guaranteed to be atomic
   * (tikv#13573).
   */
  readonly mixed: boolean;
}

class CasChain extends CheckBase {
  private readonly keys: KeyIdTable;
  private readonly writes: AppliedWriteTracker;
  private swapsInFlight = new Map<number, Swap>();
  /** The newest swap of each key. A map is enough, because few keys are swapped. */
  private links = new Map<number, Link>();

  constructor({ keys, writes }: SharedCheckState) {
    super(INFO, writes);
    this.keys = keys;
    this.writes = writes;
  }

  observe(record: CheckedRecord<typeof INFO>, report: ReportViolation): void {
    this.writes.observe(record, (write, applied) => {
      if (write.cluster === 'upstream') this.onEffective(write, applied, report);
    });
    const { event } = record;
    if (event.kind === 'client.invoked' && event.op === 'cas') this.onBegan(event);
    else if (event.kind === 'client.acked' && event.op === 'cas' && event.ts === 0)
      this.swapsInFlight.delete(event.request);
    else if (event.kind === 'client.failed') this.swapsInFlight.delete(event.request);
  }

  clone(shared: SharedCheckState): CasChain {
    const copy = new CasChain(shared);
    copy.evaluations = this.evaluations;
    copy.swapsInFlight = new Map(this.swapsInFlight);
    copy.links = new Map(this.links);
    return copy;
  }

  private onBegan(event: EventOf<'client.invoked'>): void {
    this.swapsInFlight.set(event.request, { expected: event.expected ?? null, value: event.value });
    const key = this.keys.idOf(event.key);
    if (!this.links.has(key)) this.links.set(key, { ts: 0, value: null, mixed: false });
  }

  private onEffective(write: WriteProposal, applied: FirstApplyOfWrite, report: ReportViolation): void {
    const key = this.keys.idOf(write.key);
    const link = this.links.get(key);
    const swap = this.swapsInFlight.get(write.request);
    if (swap === undefined) {
      // A plain write is tracked only once a compare-and-swap of the key has begun, so the value that a key's first swap expects is not
      // checked.
      if (link !== undefined) this.links.set(key, { ts: write.ts, value: write.value, mixed: true });
      return;
    }
    this.swapsInFlight.delete(write.request);
    if (link === undefined) return;
    this.links.set(key, { ts: write.ts, value: swap.value, mixed: link.mixed });
    if (link.mixed) return;
    this.evaluations++;
    if (write.ts <= link.ts) {
      const values = shortValuePair(swap.value, link.value);
      const statement = ['cas-chain.earlier', write.key, ...values, write.ts, link.ts as Ts] as const;
      report(this.violation(applied, write.region, applied.store, statement));
    } else if (link.ts > 0 && swap.expected !== link.value) {
      const { key: name, ts } = write;
      const values = shortValuePair(swap.expected, link.value);
      const statement = ['cas-chain.broken', name, shortValue(swap.value), ts, ...values] as const;
      report(this.violation(applied, write.region, applied.store, statement));
    }
  }
}

export const casChainCheck: CheckSpec = { ...INFO, create: (shared) => new CasChain(shared) };
