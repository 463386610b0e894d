import { InFlightMap } from '../../base/in-flight.ts';
import type { RegionId, StoreId } from '../../model/ids.ts';
import type { Ts } from '../../model/ts.ts';
import type { EventOf, TraceRecord } from '../../model/trace.ts';
import type { SharedCheckState } from '../shared/shared-state.ts';
import type { CheckInfo, CheckSpec, CheckedRecord, ReportViolation } from '../check.ts';
import { CheckBase } from '../check.ts';
import { CopyOnWriteNumbers } from '../shared/copy-on-write.ts';
import type { FirstApplyOfWrite, AppliedWriteTracker, WriteProposal } from '../shared/applied-writes.ts';
import type { KeyIdTable } from '../shared/key-table.ts';

const INFO = {
  id: 'causality',
  title: 'Per-key causality',
  words:
    'If a write to a key starts after another write to that key was acknowledged, it gets a larger timestamp.',
  source: 'rfcs: text/0069-api-v2.md',
  noticeable: true,
  kinds: ['client.invoked', 'client.acked', 'client.failed'],
} as const satisfies CheckInfo;

/** A write that a client has begun. It must not take effect with a timestamp at or below `floor`. */
interface Begun {
  readonly key: number;
  /** The largest timestamp acknowledged for the key when the write began; 0 for none. */
  readonly floor: number;
}

class Causality extends CheckBase {
  private readonly keys: KeyIdTable;
  private readonly writes: AppliedWriteTracker;
  /** Per key: largest acknowledged timestamp. */
  private acked = new CopyOnWriteNumbers();
  /** The writes in flight, by request. Those with an unknown outcome stay, because they may still take effect. */
  private writesInFlight = new InFlightMap<number, Begun>();

  constructor({ keys, writes }: SharedCheckState) {
    super(INFO, writes);
    this.keys = keys;
    this.writes = writes;
  }

  observe(record: CheckedRecord<typeof INFO>, report: ReportViolation): void {
    this.writes.observe(record, (write, applied) => this.onEffective(write, applied, report));
    const event = record.event;
    switch (event.kind) {
      case 'client.invoked': {
        if (event.op === 'get') return;
        const key = this.keys.idOf(event.key);
        this.writesInFlight.set(event.request, { key, floor: this.acked.get(key) });
        return;
      }
      case 'client.acked':
        // A compare-and-swap that found something else wrote nothing.
        if (event.op === 'cas' && event.ts === 0) this.writesInFlight.delete(event.request);
        else if (event.op !== 'get') this.onAcked(event, record, report);
        return;
      case 'client.failed':
        this.writesInFlight.delete(event.request);
        return;
    }
  }

  clone(shared: SharedCheckState): Causality {
    const copy = new Causality(shared);
    copy.evaluations = this.evaluations;
    copy.acked = this.acked.clone();
    copy.writesInFlight = new InFlightMap(this.writesInFlight);
    return copy;
  }

  /** Checks a write when it takes effect, which catches too small a timestamp even if the client never gets an answer. */
  private onEffective(write: WriteProposal, applied: FirstApplyOfWrite, report: ReportViolation): void {
    if (write.cluster !== 'upstream') return;
    const pendingWrite = this.writesInFlight.get(write.request);
    // A batch has one request id and several keys. Only the first key, which the client traces under that id, is checked here.
    if (pendingWrite === undefined || pendingWrite.key !== this.keys.idOf(write.key)) return;
    this.compare(pendingWrite, write, applied, write.region, write.store, report);
  }

  private onAcked(event: EventOf<'client.acked'>, record: TraceRecord, report: ReportViolation): void {
    const pendingWrite = this.writesInFlight.get(event.request);
    if (pendingWrite === undefined) return;
    // The write's timestamp was checked when it took effect. Now check the timestamp that the client was given in the response.
    this.compare(pendingWrite, event, record, 0, 0, report);
    this.writesInFlight.delete(event.request);
    if (event.ts > this.acked.get(pendingWrite.key)) this.acked.set(pendingWrite.key, event.ts);
  }

  private compare(
    begun: Begun,
    { key, ts, request }: Pick<WriteProposal, 'key' | 'ts' | 'request'>,
    where: { readonly at: number; readonly n: number },
    region: RegionId,
    store: StoreId,
    report: ReportViolation,
  ): void {
    if (begun.floor === 0) return;
    this.evaluations++;
    if (ts > begun.floor) return;
    // Report only once: neither the answer nor a later attempt of the same request is checked again.
    this.writesInFlight.set(request, { key: begun.key, floor: 0 });
    report(this.violation(where, region, store, ['causality.earlier', key, ts, store, begun.floor as Ts]));
  }
}

export const causalityCheck: CheckSpec = { ...INFO, create: (shared) => new Causality(shared) };
