import { InFlightMap } from '../../base/in-flight.ts';
import { SHARED_EMPTY_LIST, appendedTo } from '../../base/lists.ts';
import type { EventOf, TraceRecord } from '../../model/trace.ts';
import type { SharedCheckState } from './shared-state.ts';
import { CopyOnWriteList } from './copy-on-write.ts';

/** A version of a key: the value that the key holds from `ts` on. */
export interface AckedVersion {
  readonly ts: number;
  /** Null if this version deletes the key. */
  readonly value: string | null;
}

const NEVER_WRITTEN: AckedVersion = { ts: 0, value: null };

/** Called with each version of an upstream key when the trace first shows that it took effect. */
export type VersionVisitor = (key: number, version: AckedVersion) => void;

/** Tracks, for each upstream key, the newest acknowledged version and the newer versions that took effect but are not acknowledged. */
export class AckedVersions {
  static readonly kinds = ['client.invoked', 'client.acked', 'client.failed', 'client.unknown'] as const;

  private acked = new CopyOnWriteList<AckedVersion>();
  /** By key: the versions that took effect after the newest acknowledged one. Few keys have any at a time. */
  private unacked = new InFlightMap<number, readonly AckedVersion[]>();
  /** By request id: the value of each write whose outcome is not known yet. */
  private valuesInFlight = new InFlightMap<number, string | null>();

  /** The number of the last trace record observed. `pending` lists the key versions that this record showed to have been applied. */
  private newest = -1;
  private pending: readonly { readonly key: number; readonly version: AckedVersion }[] = SHARED_EMPTY_LIST;

  /** Call with each trace record. Several checks may pass the same record: each gets the same versions, and the work is done once. */
  observe(record: TraceRecord, shared: SharedCheckState, visit: VersionVisitor): void {
    if (record.n !== this.newest) this.take(record, shared);
    for (const { key, version } of this.pending) visit(key, version);
  }

  private take(record: TraceRecord, { keys, writes }: SharedCheckState): void {
    this.newest = record.n;
    this.pending = SHARED_EMPTY_LIST;
    writes.observe(record, (write) => {
      if (write.cluster === 'upstream')
        this.tookEffect(keys.idOf(write.key), { ts: write.ts, value: write.value });
    });
    const { event } = record;
    switch (event.kind) {
      case 'client.invoked':
        if (event.op !== 'get') this.valuesInFlight.set(event.request, event.value);
        return;
      case 'client.acked':
        if (event.op === 'cas' && event.ts === 0) this.valuesInFlight.delete(event.request);
        else if (event.op !== 'get') this.onWriteAcked(keys.idOf(event.key), event);
        return;
      case 'client.failed':
      case 'client.unknown':
        this.valuesInFlight.delete(event.request);
        return;
    }
  }

  /** Returns the newest version of the key that was acknowledged to a client. */
  floorOf(key: number): AckedVersion {
    return this.acked.get(key) ?? NEVER_WRITTEN;
  }

  /** Returns the versions of the key that took effect and are newer than its last acknowledged version. */
  newerOf(key: number): readonly AckedVersion[] {
    return this.unacked.get(key) ?? SHARED_EMPTY_LIST;
  }

  clone(): AckedVersions {
    const copy = new AckedVersions();
    copy.acked = this.acked.clone();
    copy.unacked = new InFlightMap(this.unacked);
    copy.valuesInFlight = new InFlightMap(this.valuesInFlight);
    return copy;
  }

  private tookEffect(key: number, version: AckedVersion): void {
    this.pending = appendedTo(this.pending, { key, version });
    if (version.ts > this.floorOf(key).ts) this.unacked.set(key, [...this.newerOf(key), version]);
  }

  private onWriteAcked(key: number, event: EventOf<'client.acked'>): void {
    const value = this.valuesInFlight.get(event.request);
    if (value === undefined) return;
    this.valuesInFlight.delete(event.request);
    const version: AckedVersion = { ts: event.ts, value };
    if (!this.newerOf(key).some((other) => other.ts === version.ts)) this.tookEffect(key, version);
    if (version.ts <= this.floorOf(key).ts) return;
    this.acked.set(key, version);
    const newerVersions = this.newerOf(key).filter((other) => other.ts > version.ts);
    if (newerVersions.length === 0) this.unacked.delete(key);
    else this.unacked.set(key, newerVersions);
  }
}
