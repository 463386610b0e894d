import type { AwaitedReply } from '../../../model/awaited.ts';
import type { ChangefeedId, ProcessId } from '../../../model/ids.ts';
import type { Ts } from '../../../model/ts.ts';
import type { SinkError } from '../../../model/words/servers.ts';
import type { Message } from '../../../sim/actor.ts';
import type { CaptureContext } from '../capture-context.ts';
import type { MountedRow } from '../ddl/mounter.ts';

/** Identifies the span that a sink writes, with the fencing token of the request that assigned the span to this capture. */
export interface SpanScope {
  /** The key of the table pipeline, which routes the sink's timers back to it. */
  readonly table: string;
  readonly changefeed: ChangefeedId;
  readonly span: string;
  readonly token: number;
  /** The source id with which the sink marks its transactions (tidb_cdc_write_source). */
  readonly source?: number | undefined;
}

/**
 * Writes the sorted rows of one span to the target of its changefeed. Each span has its own sink, which sends its own requests and is
 * offered every response.
 *
 *     sorter ──enqueue, mark──▶ SpanSink ──▶ target
 *                                  └──▶ checkpoint: everything up to here is durable at the target
 */
export interface SpanSink {
  /** Queues a row. Rows arrive in commit ts order. */
  enqueue(row: MountedRow, context: CaptureContext): void;
  /** Records that the sorter has released all rows up to `ts`. */
  mark(ts: Ts, context: CaptureContext): void;
  /** Called every `sinkTickUs`, to send partial batches and detect timeouts. */
  tick(context: CaptureContext): void;
  /** Handles a response. Returns false if the message is not for this sink. */
  receive(from: ProcessId, message: Message, context: CaptureContext): boolean;
  timer(due: object, context: CaptureContext): void;
  disconnected(peer: ProcessId, context: CaptureContext): void;
  /** Stops new writes. Requests in flight are still awaited, and only the SQL sink still retries them. */
  close(context: CaptureContext): void;
  /** Releases what the sink holds at its target, when it is dropped without waiting for responses. */
  abandon?(context: CaptureContext): void;
  checkpoint(context: CaptureContext): Ts;
  /** The number of rows that were taken from the queue and are not yet acknowledged. */
  readonly inFlight: number;
  readonly queued: number;
  /** The size of the rows that the sink holds. Absent if they do not count towards the memory quota. */
  readonly bytes?: number;
  /** The number of requests that may still take effect. */
  readonly unanswered: number;
  /** True if the sink holds transactions that no database connection has taken yet. */
  readonly needsConnection?: boolean;
  /** True if a batch has failed, and its retries keep a database connection busy. */
  readonly isRetrying?: boolean;
  /** The error that stopped the sink, if any. It restarts the changefeed. */
  readonly failure?: SinkError | null;
  /** The error that interrupted the sink, if any. The sink retries by itself. */
  readonly warning?: SinkError | null;
  /** The replies that the sink's rows are waiting for. */
  readonly awaited?: readonly AwaitedReply[];
  clone(): SpanSink;
}
