import type { AwaitedReply } from '../../../model/awaited.ts';
import type { ChangefeedId, ProcessId } from '../../../model/ids.ts';
import type { Ts } from '../../../model/ts.ts';
import type { SinkError } from '../../../model/words/servers.ts';
import type { Message } from '../../../sim/actor.ts';
import type { CaptureContext } from '../capture-context.ts';
import type { MountedRow } from '../ddl/mounter.ts';

/** For whom rows are written: a span of a changefeed, and the token of the order that gave it to this capture. */
export interface SpanScope {
  /** Key of the table pipeline: timers of the sink come back under it. */
  readonly table: string;
  readonly changefeed: ChangefeedId;
  readonly span: string;
  readonly token: number;
  /** What its transactions are marked with (tidb_cdc_write_source). */
  readonly source?: number | undefined;
}

/**
 * Writes the sorted rows of one span to the target of its changefeed. There is one per span and target, and it owns its
 * I/O: whatever answers it is offered to it.
 *
 *     sorter ──enqueue, mark──▶ SpanSink ──▶ target
 *                                  └──▶ checkpoint: everything up to here is at the target for good
 */
export interface SpanSink {
  /** Rows come in the order of their commit ts. */
  enqueue(row: MountedRow, context: CaptureContext): void;
  /** The sorter let out everything up to `ts`. */
  mark(ts: Ts, context: CaptureContext): void;
  /** Every `sinkTickUs`: what waits for company leaves, and what has waited too long for an answer is noticed. */
  tick(context: CaptureContext): void;
  /** False when the message is no answer to this sink. */
  receive(from: ProcessId, message: Message, context: CaptureContext): boolean;
  timer(due: object, context: CaptureContext): void;
  disconnected(peer: ProcessId, context: CaptureContext): void;
  /** Nothing is begun or tried again; what was sent is waited for. */
  close(context: CaptureContext): void;
  /** It is dropped without waiting for answers, and releases what it holds at its target. */
  abandon?(context: CaptureContext): void;
  checkpoint(context: CaptureContext): Ts;
  /** Rows taken from the queue and not acknowledged. */
  readonly inFlight: number;
  readonly queued: number;
  /** Of the rows that it keeps; absent where nothing limits them. */
  readonly bytes?: number;
  /** Requests that were sent and not answered: they may still take effect. */
  readonly unanswered: number;
  /** What ended the writing; the changefeed starts over then. */
  readonly failure?: SinkError | null;
  /** What interrupted the writing; the sink tries again by itself. */
  readonly warning?: SinkError | null;
  /** What its rows wait for. */
  readonly awaited?: readonly AwaitedReply[];
  clone(): SpanSink;
}
