import type { ClusterName } from '../../model/ids.ts';
import { encodeRawKey } from '../../model/key.ts';
import { rangeContains } from '../../model/region.ts';
import type { KeyRange } from '../../model/region.ts';
import type { SimTime } from '../../model/time.ts';
import { US_PER_MS } from '../../model/time.ts';
import type { EventOf, TraceRecord } from '../../model/trace.ts';
import type { Ts } from '../../model/ts.ts';
import type { AppliedTxnTracker } from '../shared/applied-txns.ts';

export interface PrewriteLock {
  readonly key: string;
  readonly primary: string;
  readonly startTs: Ts;
  readonly since: SimTime;
  /** When the lock expires, going by its primary lock, whose time to live the client's heartbeats may have extended. */
  readonly until: SimTime;
  readonly ttlMs: number;
}

/** The prewrite locks that currently exist in one cluster, with the time at which each was written: by user key, oldest first. */
export class PrewriteLocks {
  private locks = new Map<string, PrewriteLock>();

  constructor(private readonly cluster: ClusterName) {}

  observe(record: TraceRecord, txns: AppliedTxnTracker): void {
    txns.observe(record, (step, applied) => {
      if (step.cluster !== this.cluster || step.kind === 'txn.lock-proposed') return;
      const { key, startTs } = step;
      if (step.kind === 'txn.heart-beat-proposed') this.onHeartBeat(step);
      else if (step.kind !== 'txn.prewrite-proposed') {
        if (this.locks.get(key)?.startTs === startTs) this.locks.delete(key);
      } else if (this.locks.get(key)?.startTs !== startTs) {
        const { ttlMs, primary } = step;
        const expiresAt = applied.at + ttlMs * US_PER_MS;
        this.locks.set(key, { key, primary, startTs, since: applied.at, until: expiresAt, ttlMs });
      }
    });
  }

  /** Returns the oldest lock in a range of encoded keys; null if there is none. */
  oldestIn(range: KeyRange): PrewriteLock | null {
    for (const lock of this.locks.values()) if (rangeContains(range, encodeRawKey(lock.key))) return lock;
    return null;
  }

  clone(): PrewriteLocks {
    const copy = new PrewriteLocks(this.cluster);
    copy.locks = new Map(this.locks);
    return copy;
  }

  /** Extends all locks of a transaction on its heartbeat, because whoever meets one of them checks the primary's time to live. */
  private onHeartBeat({ startTs, ttlMs }: EventOf<'txn.heart-beat-proposed'>): void {
    for (const [key, lock] of this.locks) {
      if (lock.startTs !== startTs || lock.ttlMs >= ttlMs) continue;
      const until = lock.until + (ttlMs - lock.ttlMs) * US_PER_MS;
      this.locks.set(key, { ...lock, until, ttlMs });
    }
  }
}
