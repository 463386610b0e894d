import { hash32 } from '../../base/hash.ts';
import type { RecoveryEvent } from '../../model/events/recovery.ts';
import { encodeRawKey, RAW_KEYS_END } from '../../model/key.ts';
import type { KeyRange } from '../../model/region.ts';
import { US_PER_S } from '../../model/time.ts';
import { TS_ZERO } from '../../model/ts.ts';
import type { Ts } from '../../model/ts.ts';
import { simulatedSizeOf } from '../../model/value.ts';
import type { CaptureContext } from '../ticdc/capture-context.ts';
import { REQUEST_BYTES } from '../ticdc/redo/store.ts';
import type { RawScan, RawScanResponse, ScannedRow, Unrouted } from '../tikv/msg.ts';
import type { Reply, ToolOptions } from './tool.ts';
import { Tool } from './tool.ts';

/** The code that `tikv-br backup raw` and `restore raw` share. Their files are JSON here; the real ones are SSTs and protocol buffers. */

export const BACKUP_META = 'backupmeta';

/** The contents of `backupmeta`. The file is written last, and a backup without it does not count. */
export interface BackupMeta extends KeyRange {
  readonly backupTs: Ts;
  readonly files: readonly string[];
}

export type BackupRow = Required<ScannedRow>;

export interface BrOptions extends ToolOptions {
  readonly folder: string;
  /** The start of the range, as a user key. In `startKey` and `endKey`, '' means unbounded. */
  readonly startKey: string;
  readonly endKey: string;
  /** The rate limit, or Infinity for none. */
  readonly bytesPerS: number;
  readonly checksum: boolean;
}

export interface BrState {
  readonly meta: BackupMeta;
  /** The number of keys copied so far. `bytes` is their size, and `sum` their checksum. */
  readonly keys: number;
  readonly bytes: number;
  readonly sum: number;
  /** The checksum of the cluster's rows that were read so far for verification, or null before verification starts. */
  readonly clusterSum: number | null;
}

export function brStart({ startKey, endKey }: BrOptions): BrState {
  const range = {
    startKey: encodeRawKey(startKey),
    endKey: endKey === '' ? RAW_KEYS_END : encodeRawKey(endKey),
  };
  return { meta: { ...range, backupTs: TS_ZERO, files: [] }, keys: 0, bytes: 0, sum: 0, clusterSum: null };
}

export abstract class Br<Options extends BrOptions, State extends BrState> extends Tool<Options, State> {
  /** Handles each reply until `finish` is called. */
  protected abstract work(reply: Reply, context: CaptureContext): void;
  protected abstract summary(): RecoveryEvent;

  onReply(reply: Reply, context: CaptureContext): void {
    const { sum, clusterSum: before } = this.state;
    if (before === null || reply.to !== 'call') {
      this.work(reply, context);
      return;
    }
    const clusterSum = checksumOf((reply.answer as RawScanResponse).rows, before);
    this.state = { ...this.state, clusterSum };
    const next = this.nextKeyAfter(reply.bounds);
    if (next !== null) this.scan(next, context);
    else if (clusterSum === sum) this.end(this.summary(), context);
    else this.giveUp('failed', ['tool.checksum', sum, clusterSum], context);
  }

  protected get storage(): string {
    return `s3://${this.options.folder}`;
  }

  /** Reads the current contents of one Region, from `startKey` on. */
  protected scan(startKey: string, context: CaptureContext): void {
    const { endKey } = this.state.meta;
    const body: Unrouted<RawScan> = {
      kind: 'raw.scan',
      startKey,
      endKey,
      limit: Number.MAX_SAFE_INTEGER,
      reverse: false,
      keyOnly: false,
      versions: true,
      // Before a backup's scan, the store flushes its cached timestamps, so that later writes are above the backup ts. The scan that
      // verifies the checksum does not need that.
      flushes: this.state.clusterSum === null,
    };
    this.call([startKey], { ...body, bytes: REQUEST_BYTES }, context);
  }

  /**
   * Returns the key at which the backup or restore continues after the given Region, or null if the Region reaches the end of its range.
   */
  protected nextKeyAfter({ endKey }: KeyRange): string | null {
    return endKey === '' || endKey >= this.state.meta.endKey ? null : endKey;
  }

  /** Adds the rows to the totals and the checksum, and sleeps for as long as copying them takes at the rate limit. */
  protected pace(rows: readonly ScannedRow[], context: CaptureContext): void {
    const { keys, bytes, sum } = this.state;
    const addedBytes = bytesOfRows(rows);
    this.state = {
      ...this.state,
      keys: keys + rows.length,
      bytes: bytes + addedBytes,
      sum: checksumOf(rows, sum),
    };
    this.sleep(Math.ceil((addedBytes * US_PER_S) / this.options.bytesPerS), context);
  }

  protected finish(context: CaptureContext): void {
    this.state = { ...this.state, clusterSum: 0 };
    if (this.options.checksum) this.scan(this.state.meta.startKey, context);
    else this.end(this.summary(), context);
  }
}

function bytesOfRows(rows: readonly ScannedRow[]): number {
  return rows.reduce((bytes, { key, value }) => bytes + key.length + simulatedSizeOf(value), 0);
}

/** Adds rows to the checksum `before`. The result does not depend on their order, or on how they are divided into Regions. */
function checksumOf(rows: readonly ScannedRow[], before: number): number {
  return rows.reduce((sum, { key, value }) => (sum ^ hash32(value, hash32(key))) >>> 0, before);
}
