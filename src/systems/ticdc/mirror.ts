import type { CaptureId, ChangefeedId } from '../../model/ids.ts';
import type { EtcdEvent, EtcdKeyValue } from '../etcd/msg.ts';
import {
  CAPTURE_PREFIX,
  changefeedOfInfo,
  decodeCapture,
  decodeInfo,
  decodeStatus,
  OWNER_PREFIX,
  statusKey,
  type CaptureRecord,
  type ChangefeedStatus,
} from './keys.ts';
import type { ChangefeedSpec } from './msg.ts';

/** A changefeed's status, and the etcd revision that wrote it. The next write is conditional on that revision. */
export interface StoredStatus {
  readonly id: ChangefeedId;
  readonly status: ChangefeedStatus;
  readonly modRevision: number;
}

/** This capture's copy of the capture cluster's etcd keys. It is loaded once, then updated by a watch. */
export class Mirror {
  private keys = new Map<string, EtcdKeyValue>();
  private seenRevision = 0;

  /** The etcd revision up to which the copy is complete, or 0 before the first load. */
  get revision(): number {
    return this.seenRevision;
  }

  load(kvs: readonly EtcdKeyValue[], revision: number): void {
    this.keys = new Map(kvs.map((kv) => [kv.key, kv]));
    this.seenRevision = revision;
  }

  apply(events: readonly EtcdEvent[], revision: number): void {
    for (const { type, kv } of events) {
      if (type === 'put') this.keys.set(kv.key, kv);
      else this.keys.delete(kv.key);
    }
    this.seenRevision = Math.max(this.seenRevision, revision);
  }

  has(key: string): boolean {
    return this.keys.has(key);
  }

  /** The key of the owner election's winner, which has the lowest create revision, or null. */
  get winner(): EtcdKeyValue | null {
    let winner: EtcdKeyValue | null = null;
    for (const kv of this.keys.values()) {
      if (!kv.key.startsWith(OWNER_PREFIX)) continue;
      if (winner === null || kv.createRevision < winner.createRevision) winner = kv;
    }
    return winner;
  }

  /** Returns the live captures, in order of registration. */
  captures(): readonly CaptureRecord[] {
    const captureEntries: EtcdKeyValue[] = [];
    for (const kv of this.keys.values()) if (kv.key.startsWith(CAPTURE_PREFIX)) captureEntries.push(kv);
    captureEntries.sort((a, b) => a.createRevision - b.createRevision);
    return captureEntries.map((kv) => decodeCapture(kv.value));
  }

  hasCapture(capture: CaptureId): boolean {
    return this.keys.has(CAPTURE_PREFIX + capture);
  }

  /** Returns the changefeeds, in order of creation. */
  changefeeds(): readonly ChangefeedSpec[] {
    const infoEntries: EtcdKeyValue[] = [];
    for (const kv of this.keys.values()) if (changefeedOfInfo(kv.key) !== null) infoEntries.push(kv);
    infoEntries.sort((a, b) => a.createRevision - b.createRevision);
    return infoEntries.map((kv) => decodeInfo(kv.value));
  }

  status(id: ChangefeedId): StoredStatus | null {
    const kv = this.keys.get(statusKey(id));
    if (kv === undefined) return null;
    const { overwritten: _, ...status } = decodeStatus(kv.value);
    return { id, status, modRevision: kv.modRevision };
  }

  clone(): Mirror {
    const copy = new Mirror();
    copy.keys = new Map(this.keys);
    copy.seenRevision = this.seenRevision;
    return copy;
  }
}
