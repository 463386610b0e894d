import { must } from '../../base/assert.ts';
import type { RecoveryEvent } from '../../model/events/recovery.ts';
import { encodeRawKey } from '../../model/key.ts';
import type { KeyRange } from '../../model/region.ts';
import { rangeContains } from '../../model/region.ts';
import { simulatedSizeOf } from '../../model/value.ts';
import type { CaptureContext } from '../ticdc/capture-context.ts';
import { REQUEST_BYTES } from '../ticdc/redo/store.ts';
import type { RawPair, RawWrite, Unrouted } from '../tikv/msg.ts';
import { BACKUP_META, Br, brStart } from './br.ts';
import type { BackupMeta, BackupRow, BrOptions, BrState } from './br.ts';
import type { Reply } from './tool.ts';

interface RestoreState extends BrState {
  /** How many files have been requested; null until the backupmeta has arrived. */
  readonly read: number | null;
  /** The rows of the current file that are not written yet. */
  readonly rows: readonly BackupRow[];
  /** How many of `rows` are in the request in flight. */
  readonly sent: number;
}

const FULL_RANGE: KeyRange = { startKey: '', endKey: '' };

/**
 * `tikv-br restore raw`: backupmeta ──▶ each file ──▶ its rows, Region by Region.
 *
 * A restore deletes nothing: a key that is in the cluster but not in the backup remains.
 */
export class Restore extends Br<BrOptions, RestoreState> {
  constructor(options: BrOptions) {
    super('restore', options, { ...brStart(options), read: null, rows: [], sent: 0 });
  }

  protected fresh(): Restore {
    return new Restore(this.options);
  }

  protected begin(context: CaptureContext): void {
    this.sendToObjectStore({ kind: 's3.get', path: this.options.folder + BACKUP_META }, context);
  }

  protected work(reply: Reply, context: CaptureContext): void {
    const { read, rows, sent } = this.state;
    if (reply.to === 'store') {
      if (read === null) this.onMeta(reply.body, context);
      else
        this.onFile(
          JSON.parse(must(reply.body, 'file of a finished backup')) as readonly BackupRow[],
          context,
        );
    } else if (reply.to === 'call' && reply.answer === null) this.write(reply.bounds, context);
    else {
      this.update({ rows: rows.slice(sent), sent: 0 });
      if (rows.length > sent) this.write(FULL_RANGE, context);
      else this.readNext(context);
    }
  }

  protected summary(): RecoveryEvent {
    const { backupTs, startKey, endKey } = this.state.meta;
    return {
      kind: 'backup.restored',
      process: this.options.process,
      backupTs,
      keys: this.state.keys,
      startKey,
      endKey,
    };
  }

  private onMeta(body: string | null, context: CaptureContext): void {
    if (body === null) {
      this.giveUp('refused', ['tool.no-backupmeta', this.storage], context);
      return;
    }
    const backupMeta = JSON.parse(body) as BackupMeta;
    const { startKey, endKey } = this.state.meta;
    if (startKey < backupMeta.startKey || endKey > backupMeta.endKey) {
      this.giveUp('refused', ['tool.not-backed-up'], context);
      return;
    }
    this.update({ meta: { ...backupMeta, startKey, endKey } });
    this.enter('restore-files', backupMeta.files.length, context);
    this.readNext(context);
  }

  private readNext(context: CaptureContext): void {
    const read = this.state.read ?? 0;
    const file = this.state.meta.files[read];
    this.update({ read: read + 1 });
    if (file === undefined) this.finish(context);
    else this.sendToObjectStore({ kind: 's3.get', path: this.options.folder + file }, context);
  }

  private onFile(all: readonly BackupRow[], context: CaptureContext): void {
    const rows = all.filter(
      ({ key, expireS }) =>
        rangeContains(this.state.meta, encodeRawKey(key)) && (expireS === 0 || expireS > nowS(context)),
    );
    this.update({ rows });
    this.pace(rows, context);
  }

  /** Writes the next batch of rows, up to the first that is outside `bounds`. */
  private write(bounds: KeyRange, context: CaptureContext): void {
    const pairs: RawPair[] = [];
    let bytes = 0;
    for (const { key, value, ts: sourceTs, expireS } of this.state.rows) {
      if (context.ctx.reaches('recovery.restore-bytes', bytes) || !rangeContains(bounds, encodeRawKey(key)))
        break;
      pairs.push({
        key,
        value,
        sourceTs,
        ...(expireS === 0 ? {} : { ttlS: Math.max(1, expireS - nowS(context)) }),
      });
      bytes += key.length + simulatedSizeOf(value);
    }
    this.update({ sent: pairs.length });
    const body: Unrouted<RawWrite> = { kind: 'raw.write', pairs };
    this.call(
      pairs.map(({ key }) => encodeRawKey(key)),
      { ...body, bytes: REQUEST_BYTES + bytes },
      context,
    );
  }
}

function nowS({ ctx }: CaptureContext): number {
  return Math.floor(ctx.wallMs() / 1_000);
}
