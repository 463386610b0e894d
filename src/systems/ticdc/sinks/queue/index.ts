import { canalJson } from '../../../../formats/canal-json.ts';
import {
  batchOpenEvents,
  encodeOpenMessage,
  encodeOpenRawKvChange,
  encodeOpenRow,
  RECORD_OVERHEAD_BYTES,
} from '../../../../formats/open-protocol.ts';
import { partitionOf, rawPartitionOf } from '../../../../formats/partition.ts';
import { rowChangeOf } from '../../../../formats/row-change.ts';
import type { RowChange } from '../../../../formats/row-change.ts';
import type { QueueTarget } from '../../../../model/sink-uri.ts';
import { TS_ZERO } from '../../../../model/ts.ts';
import type { Ts } from '../../../../model/ts.ts';
import type { SinkError } from '../../../../model/words/servers.ts';
import { bytesOf } from '../../../broker/msg.ts';
import type { Produce, ProduceResponse, QueueRecord } from '../../../broker/msg.ts';
import { requestNumber } from '../../capture-context.ts';
import type { CaptureContext } from '../../capture-context.ts';
import type { MountedRow } from '../../ddl/mounter.ts';
import { INVALID_KAFKA_CONFIG } from '../errors.ts';
import { ServerSink } from '../server-sink.ts';
import type { SpanScope } from '../span-sink.ts';

const REQUEST_BYTES = 64;

/**
 * Writes a span's changes to a topic: tables as Canal-JSON or Open Protocol, raw keys in the format of TiKV-CDC, which is framed like Open
 * Protocol. Each partition gets its messages in commit ts order, and a retry may duplicate them.
 */
export class QueueSink extends ServerSink {
  failure: SinkError | null = null;

  constructor(
    scope: SpanScope,
    startTs: Ts,
    private target: QueueTarget,
  ) {
    super(scope, startTs, target.server);
  }

  protected wants(row: MountedRow): boolean {
    return row.startTs !== undefined || this.target.protocol === 'open-protocol';
  }

  protected write(context: CaptureContext): void {
    if (this.rows.length === 0 || this.failure !== null) return;
    const { sinkBatchEntries } = context.env.config.ticdc;
    this.inFlightRows = this.rows.slice(0, sinkBatchEntries);
    this.rows = this.rows.slice(sinkBatchEntries);
    const batches = this.messagesOf(this.inFlightRows, context.ctx.wallMs());
    let bytes = REQUEST_BYTES;
    for (const { records } of batches)
      for (const record of records) {
        bytes += bytesOf(record);
        if (record.key.length + record.value.length + RECORD_OVERHEAD_BYTES > this.target.messageBytesMax) {
          this.rebuild(['sink.error', 'ErrMessageTooLarge'], context);
          return;
        }
      }
    const id = requestNumber(context);
    const { topic, partitions, partitionsGiven } = this.target;
    const { changefeed } = this.scope;
    const message: Produce = {
      kind: 'mq.produce',
      bytes,
      id,
      changefeed,
      topic,
      partitions,
      partitionsGiven,
      batches,
    };
    this.request.send(message, context);
    this.traceSent(id, context);
  }

  protected answered(message: object, context: CaptureContext): void {
    const { partitions } = message as ProduceResponse;
    if (partitions === undefined) {
      this.arrived(context);
      return;
    }
    this.target = { ...this.target, partitions };
    this.requeue();
  }

  /**
   * Rebuilds the sink. A second NOT_ENOUGH_REPLICAS in a row is fatal, which models a real sink's check of the topic's settings when it is
   * rebuilt.
   */
  protected override rebuild(error: SinkError, context: CaptureContext): void {
    if (error[1] === 'NOT_ENOUGH_REPLICAS' && this.warning?.[1] === error[1])
      this.failure = ['sink.error', INVALID_KAFKA_CONFIG];
    super.rebuild(error, context);
  }

  protected copy(): QueueSink {
    return Object.assign(new QueueSink(this.scope, TS_ZERO, this.target), { failure: this.failure });
  }

  private messagesOf(rows: readonly MountedRow[], sentMs: number): Produce['batches'] {
    const byPartition = new Map<number, { readonly row: MountedRow; readonly change: RowChange | null }[]>();
    for (const row of rows) {
      const change = row.startTs === undefined ? null : rowChangeOf(row);
      const { dispatcher, partitions } = this.target;
      const partition =
        change === null ? rawPartitionOf(row.key, partitions) : partitionOf(change, dispatcher, partitions);
      const partitionRows = byPartition.get(partition);
      if (partitionRows === undefined) byPartition.set(partition, [{ row, change }]);
      else partitionRows.push({ row, change });
    }
    return [...byPartition]
      .toSorted(([a], [b]) => a - b)
      .map(([partition, all]) => ({ partition, records: this.recordsOf(all, sentMs) }));
  }

  private recordsOf(
    all: readonly { readonly row: MountedRow; readonly change: RowChange | null }[],
    sentMs: number,
  ): readonly QueueRecord[] {
    const { protocol, extension, batchMax, messageBytesMax } = this.target;
    const changesOf = (rows: readonly { readonly row: MountedRow }[]) =>
      rows.map(({ row: { key, ts } }) => ({ key, ts }));
    if (protocol === 'canal-json')
      return all.flatMap((each) =>
        each.change === null
          ? []
          : [
              {
                key: '',
                value: canalJson(each.change, sentMs, extension),
                changes: changesOf([each]),
                watermark: TS_ZERO,
              },
            ],
      );
    const events = all.map(({ row, change }) => ({
      row,
      ...(change === null ? encodeOpenRawKvChange(row) : encodeOpenRow(change)),
    }));
    return batchOpenEvents(events, batchMax, messageBytesMax).map((part) => ({
      ...encodeOpenMessage(part),
      changes: changesOf(part),
      watermark: TS_ZERO,
    }));
  }
}
