import { rowLogFilePath, rowsText } from '../../../formats/redo-log.ts';
import type { RedoRow } from '../../../formats/redo-log.ts';
import type { AwaitedReply } from '../../../model/awaited.ts';
import { ruleOn } from '../../../model/config.ts';
import type { ChangefeedId, ProcessId } from '../../../model/ids.ts';
import type { RedoSpec } from '../../../model/recovery.ts';
import { TS_ZERO, type Ts } from '../../../model/ts.ts';
import { simulatedSizeOf } from '../../../model/value.ts';
import type { SinkError } from '../../../model/words/servers.ts';
import type { Message } from '../../../sim/actor.ts';
import type { PutObject } from '../../object-store/msg.ts';
import { requestNumber } from '../capture-context.ts';
import type { CaptureContext } from '../capture-context.ts';
import type { MountedRow } from '../ddl/mounter.ts';
import { rowBytes } from '../row-bytes.ts';
import { REQUEST_BYTES, storeRequest } from './store.ts';

/** The number of tries for each log file if the rule R-REDO-PATIENCE is off. */
const FEW_TRIES = 3;

/** The rows of one log file. */
type Part = readonly RedoRow[];

/**
 * Writes one capture's rows to the redo log of a changefeed (tiflow: cdc/redo/manager.go):
 *
 *     sorted rows of all its spans ──every flushUs──▶ files ──all there──▶ each span is durable up to where it was when the flush began
 */
export class RedoWriter {
  private rows: RedoRow[] = [];
  private bufferedBytes = 0;
  /** The files that the current flush still has to write. */
  private parts: readonly Part[] = [];
  private flushingTs: ReadonlyMap<string, Ts> | null = null;
  private coversBytes = 0;
  /** By table pipeline, the ts up to which all rows have been added. */
  private reachedTs = new Map<string, Ts>();
  /** By table pipeline, the ts up to which all rows are in log files. */
  private durableTs = new Map<string, Ts>();
  private flushedAtUs = -1;
  private request = storeRequest();
  /** The error if the object store refused a file or was unreachable for too long, or null. It restarts the changefeed. */
  failure: SinkError | null = null;

  constructor(
    private readonly changefeed: ChangefeedId,
    private readonly spec: RedoSpec,
  ) {}

  /** The size of the rows that are not in a log file yet. */
  get bytes(): number {
    return this.bufferedBytes;
  }

  /** Buffers a table row. Raw KV writes are skipped, because the redo log can only replay transactions. */
  add(row: MountedRow): void {
    const { startTs, ts: commitTs, key, value, table } = row;
    if (startTs === undefined) return;
    const isInsert = value !== null && row.oldValue === null;
    const oldValueField = value === null ? { oldValue: row.oldValue ?? null } : {};
    this.rows.push({
      commitTs,
      startTs,
      key,
      value,
      inserted: isInsert,
      ...oldValueField,
      ...(table && { table }),
    });
    this.bufferedBytes += rowBytes(row);
  }

  /** Records that all of the table's rows up to `ts` have been added. */
  reached(table: string, ts: Ts): void {
    this.reachedTs.set(table, ts);
  }

  durable(table: string): Ts {
    return this.durableTs.get(table) ?? TS_ZERO;
  }

  forget(table: string): void {
    this.reachedTs.delete(table);
    this.durableTs.delete(table);
  }

  get awaited(): readonly AwaitedReply[] {
    return this.request.awaited;
  }

  tick(context: CaptureContext): void {
    if (!this.request.tick(context)) this.failure = this.request.failure;
    const nowUs = context.ctx.monotonicUs();
    if (this.flushedAtUs < 0) this.flushedAtUs = nowUs;
    if (this.flushingTs !== null || nowUs < this.flushedAtUs + this.spec.flushUs) return;
    this.flushedAtUs = nowUs;
    this.flushingTs = new Map(this.reachedTs);
    this.coversBytes = this.bufferedBytes;
    this.parts = this.divide(this.rows);
    this.rows = [];
    this.next(context);
  }

  /** Handles a response from the object store. Returns false if the message is not for this writer. */
  receive(from: ProcessId, message: Message, context: CaptureContext): boolean {
    if (!this.request.takes(from, message)) return false;
    this.parts = this.parts.slice(1);
    context.ctx.sometimes('redo.file-written-before-meta');
    this.next(context);
    return true;
  }

  disconnected(peer: ProcessId, context: CaptureContext): void {
    this.request.disconnected(peer, context);
  }

  clone(): RedoWriter {
    const copy = new RedoWriter(this.changefeed, this.spec);
    copy.rows = this.rows.slice();
    copy.bufferedBytes = this.bufferedBytes;
    copy.parts = this.parts;
    copy.flushingTs = this.flushingTs;
    copy.coversBytes = this.coversBytes;
    copy.reachedTs = new Map(this.reachedTs);
    copy.durableTs = new Map(this.durableTs);
    copy.flushedAtUs = this.flushedAtUs;
    copy.request = this.request.clone();
    copy.failure = this.failure;
    return copy;
  }

  /** Divides rows into files of at most `fileBytesMax`. A larger row gets a file of its own. */
  private divide(rows: readonly RedoRow[]): readonly Part[] {
    const parts: RedoRow[][] = [];
    let bytes = 0;
    for (const row of rows) {
      const size = row.key.length + simulatedSizeOf(row.value);
      const last = parts.at(-1);
      if (last === undefined || bytes + size > this.spec.fileBytesMax) {
        parts.push([row]);
        bytes = size;
      } else {
        last.push(row);
        bytes += size;
      }
    }
    return parts;
  }

  private next(context: CaptureContext): void {
    const rows = this.parts[0];
    if (rows === undefined) {
      this.onFlushed();
      return;
    }
    const { changefeed } = this;
    const id = requestNumber(context);
    let maxTs = TS_ZERO;
    for (const { commitTs } of rows) if (commitTs > maxTs) maxTs = commitTs;
    const body = rowsText(rows);
    const putRequest: PutObject = {
      kind: 's3.put',
      bytes: REQUEST_BYTES + body.length,
      id,
      changefeed,
      body,
      path: rowLogFilePath(context.env.capture, changefeed, maxTs, id),
      changes: rows.map(({ key, commitTs: ts }) => ({ key, ts })),
    };
    this.request = storeRequest(ruleOn(context.env.rules, 'R-REDO-PATIENCE') ? 'redo.tries' : FEW_TRIES);
    this.request.send(putRequest, context);
  }

  private onFlushed(): void {
    // Skip tables that were removed during the flush.
    for (const [table, ts] of this.flushingTs ?? [])
      if (this.reachedTs.has(table)) this.durableTs.set(table, ts);
    this.flushingTs = null;
    this.bufferedBytes -= this.coversBytes;
    this.coversBytes = 0;
  }
}
