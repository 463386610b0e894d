import type { RecoveryEvent } from '../../model/events/recovery.ts';
import { US_PER_MS } from '../../model/time.ts';
import type { Ts } from '../../model/ts.ts';
import { composeTs, physicalMs } from '../../model/ts.ts';
import type { CaptureContext } from '../ticdc/capture-context.ts';
import type { RawScanResponse } from '../tikv/msg.ts';
import { BACKUP_META, Br, brStart } from './br.ts';
import type { BackupRow, BrOptions, BrState } from './br.ts';
import type { Reply } from './tool.ts';

export interface BackupOptions extends BrOptions {
  readonly safeIntervalUs: number;
  readonly gcTtlUs: number;
}

interface BackupState extends BrState {
  readonly step: 'list' | 'copy' | 'meta';
  /** The rows of the Region that was read last. */
  readonly rows: readonly BackupRow[];
  /** The start key of the next Region, or null after the last. */
  readonly next: string | null;
}

const LOCK_FILE = 'backup.lock';

/**
 * The command `tikv-br backup raw`, which copies a range of raw keys to a folder of the object store
 * (migration: br/pkg/task/backup_raw.go):
 *
 *     folder free? ──▶ backup ts = now − safe interval, held against GC ──▶ lock file ──▶ a file per Region ──▶ backupmeta
 *
 * A backup is not a snapshot. Each Region returns its newest live values at a different time, so the files hold every change up to the
 * backup ts, some later ones, and no deletions.
 */
export class Backup extends Br<BackupOptions, BackupState> {
  constructor(options: BackupOptions) {
    const start = brStart(options);
    super('backup', options, { ...start, step: 'list', rows: [], next: start.meta.startKey });
  }

  protected fresh(): Backup {
    return new Backup(this.options);
  }

  protected begin(context: CaptureContext): void {
    this.sendToObjectStore({ kind: 's3.list', prefix: this.options.folder }, context);
  }

  protected work(reply: Reply, context: CaptureContext): void {
    const { process, safeIntervalUs, gcTtlUs } = this.options;
    const { step, meta, rows } = this.state;
    switch (reply.to) {
      case 'transact': {
        const backupTs = composeTs(
          Math.max(1, physicalMs(reply.startTs) - Math.ceil(safeIntervalUs / US_PER_MS)),
          0,
        );
        this.update({ step: 'copy', meta: { ...meta, backupTs } });
        // Hold GC at backup ts − 1, which is the safe point that a changefeed starting at the backup ts asks for.
        this.setServiceSafePoint((backupTs - 1) as Ts, gcTtlUs, context);
        return;
      }
      case 'hold':
        context.ctx.trace({ kind: 'backup.began', process, storage: this.storage, backupTs: meta.backupTs });
        this.put(LOCK_FILE, process, [], context);
        return;
      case 'call':
        this.onScanned(reply.answer as RawScanResponse, this.nextKeyAfter(reply.bounds), context);
        return;
      case 'sleep': {
        const file = `${meta.files.length + 1}_default.sst`;
        this.update({ meta: { ...meta, files: [...meta.files, file] }, rows: [] });
        this.put(file, JSON.stringify(rows), rows, context);
        return;
      }
      case 'store':
        if (step === 'list') this.onListed(reply.paths, context);
        else if (step === 'copy') this.copyNext(context);
        else this.finish(context);
    }
  }

  protected summary(): RecoveryEvent {
    const { meta, keys, bytes } = this.state;
    return {
      kind: 'backup.ended',
      process: this.options.process,
      backupTs: meta.backupTs,
      files: meta.files.length,
      keys,
      bytes,
    };
  }

  private onListed(paths: readonly string[], context: CaptureContext): void {
    const hasFile = (file: string): boolean => paths.includes(this.options.folder + file);
    if (hasFile(BACKUP_META)) this.giveUp('refused', ['tool.backup-exists', this.storage], context);
    else if (hasFile(LOCK_FILE) && paths.some((path) => path.endsWith('.sst')))
      this.giveUp('refused', ['tool.backup-locked', this.storage], context);
    else this.transact([], [], context);
  }

  private onScanned(
    { rows, flushError }: RawScanResponse,
    next: string | null,
    context: CaptureContext,
  ): void {
    if (flushError !== undefined) return this.giveUp('failed', ['tool.flush', flushError], context);
    this.update({ rows: rows as readonly BackupRow[], next });
    this.pace(rows, context);
  }

  private copyNext(context: CaptureContext): void {
    const { next, meta } = this.state;
    if (next !== null) {
      this.scan(next, context);
      return;
    }
    this.update({ step: 'meta' });
    context.ctx.sometimes('recovery.backup-files-without-meta');
    this.put(BACKUP_META, JSON.stringify(meta), [], context);
  }

  private put(file: string, body: string, changes: readonly BackupRow[], context: CaptureContext): void {
    this.sendToObjectStore(
      { kind: 's3.put', changefeed: '', path: this.options.folder + file, body, changes },
      context,
    );
  }
}
