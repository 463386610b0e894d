import type { CaptureId, ChangefeedId, ProcessId, RegionId } from '../../../model/ids.ts';
import type { KeyRange } from '../../../model/region.ts';
import type { Ts } from '../../../model/ts.ts';
import type { KvSnapshot } from '../raftstore/observers.ts';
import type { StreamId } from './channel.ts';
import { LockTracker } from '../resolved-ts/lock-tracker.ts';

/**
 * One subscription of one Region:
 *
 *     uninitialized ──snapshot taken──▶ initializing ──scan sent──▶ normal
 *     deltas:  no                       yes                         yes
 *     resolved ts:  no                  no                          yes (R-NO-RTS-BEFORE-INIT)
 */
export interface Downstream {
  /** The subscription's id, unique across all connections of this store. */
  readonly key: number;
  readonly requestId: number;
  readonly connection: ProcessId;
  readonly stream: StreamId;
  readonly capture: CaptureId;
  readonly changefeed: ChangefeedId;
  readonly checkpointTs: Ts;
  readonly range: KeyRange;
  readonly state: 'uninitialized' | 'initializing' | 'normal';
  readonly resolvedTs: Ts;
  /** The time at which the subscription was registered or, once it is `normal`, at which its scan ended. */
  readonly sinceUs: number;
  /** The time at which the subscription's resolved ts last advanced, or 0 if it never has. */
  readonly advancedUs: number;
  /** True to omit rows that a changefeed wrote to this cluster. */
  readonly filterLoop?: true | undefined;
}

/** The progress of an incremental scan through its snapshot. */
export interface Scan {
  /** The subscription, as of the time of the snapshot. */
  readonly downstream: Downstream;
  readonly region: RegionId;
  readonly snapshot: KvSnapshot;
  /** The Region's whole range at the time of the snapshot, even if only a part was subscribed to. */
  readonly range: KeyRange;
  /** The storage key at which the scan continues. */
  readonly position: string;
  /** The column family being scanned: first `lock`, then `default` for raw keys, then `write` for committed transactions. */
  readonly cf: 'lock' | 'default' | 'write';
  readonly rows: number;
  /** The scan thread that runs this scan. */
  readonly thread: number;
}

/** A Region with subscribers, on its leader's store. */
export class Delegate {
  readonly region: RegionId;
  /** Identifies this observation of the Region. Batches with another id are from an earlier leadership, and are ignored (R-OBSERVE-ID). */
  readonly observeId: number;
  downstreams: Downstream[] = [];
  /** False if the Region is no longer observed although subscribers remain. This happens only with the rule R-KEEP-OBSERVING off. */
  observing = true;
  locks = new LockTracker();

  constructor(region: RegionId, observeId: number) {
    this.region = region;
    this.observeId = observeId;
  }

  find(key: number): Downstream | null {
    return this.downstreams.find((d) => d.key === key) ?? null;
  }

  update(key: number, change: Partial<Downstream>): void {
    this.downstreams = this.downstreams.map((d) => (d.key === key ? { ...d, ...change } : d));
  }

  clone(): Delegate {
    const copy = new Delegate(this.region, this.observeId);
    copy.downstreams = this.downstreams;
    copy.observing = this.observing;
    copy.locks = this.locks.clone();
    return copy;
  }
}
