import { unreachable } from '../../base/assert.ts';
import { SharedLog } from '../../base/shared-log.ts';
import { changefeedDdlFields } from '../../model/catalogue.ts';
import type { ProcessId } from '../../model/ids.ts';
import type { SinkPartitionProgress } from '../../model/frame.ts';
import { TS_ZERO } from '../../model/ts.ts';
import type { Ts } from '../../model/ts.ts';
import type { Actor, ActorContext, Message, QueuedWork } from '../../sim/actor.ts';
import { injectedWriteError } from '../../sim/write-errors.ts';
import { bytesOf, HEADER_BYTES } from './msg.ts';
import type {
  BrokerMessage,
  Fetch,
  FetchResponse,
  PartitionRecords,
  Produce,
  ProduceResponse,
  QueueRecord,
} from './msg.ts';

interface Append extends QueuedWork {
  readonly kind: 'mq.append';
  readonly from: ProcessId;
  readonly request: Produce;
}

/** Describes a produce request for fault injection. `bytes` is the size of its largest message. */
function writeOf({ changefeed, batches, ddl }: Produce) {
  const records = batches.flatMap((batch) => batch.records);
  const contentKind = records.some(({ watermark }) => watermark > TS_ZERO) ? 'metadata' : 'rows';
  const bytes = records.reduce((max, record) => Math.max(max, bytesOf(record)), 0);
  return { changefeed, bytes, is: ddl === undefined ? contentKind : 'schema-changes' } as const;
}

type Topic = readonly SharedLog<QueueRecord>[];

/**
 * A message queue with one broker. Topics have partitions, each an append-only log. A message is acknowledged once it is on disk.
 *
 *     produce ──▶ disk ──▶ appended to its partition ──▶ acknowledgement          fetch ──▶ the messages from an offset on
 */
export class BrokerActor implements Actor {
  readonly groupCommit = true;
  private topics = new Map<string, Topic>();
  /** By topic, the watermark that was appended last. Each watermark goes to every partition that its producer uses. */
  private watermarks = new Map<string, Ts>();
  /** By topic: each watermark that was higher than all before it, and when it was appended. */
  private watermarkHistory = new Map<string, SharedLog<{ readonly ts: Ts; readonly atUs: number }>>();

  start(ctx: ActorContext): void {
    ctx.sometimes('target.broker-restarted', this.topics.size > 0);
  }

  receive(from: ProcessId, message: Message, ctx: ActorContext): void {
    const request = message as BrokerMessage;
    switch (request.kind) {
      case 'mq.produce': {
        const error = injectedWriteError('broker', writeOf(request), ctx);
        const work: Append = { kind: 'mq.append', from, request };
        if (error === null) ctx.write(work, request.bytes);
        else {
          const refusal: ProduceResponse = {
            kind: 'mq.produce-response',
            bytes: HEADER_BYTES,
            id: request.id,
            error,
          };
          ctx.send(from, refusal);
        }
        return;
      }
      case 'mq.fetch':
        ctx.send(from, this.fetched(request, ctx));
        return;
      case 'mq.produce-response':
      case 'mq.fetch-response':
        return;
      default:
        unreachable(request);
    }
  }

  timer(): void {
    // The broker sets no timers.
  }

  written(work: QueuedWork, ctx: ActorContext): void {
    const { from, request } = work as Append;
    const { id, topic, partitions, changefeed, ddl } = request;
    const partitionLogs =
      this.topics.get(topic) ?? Array.from({ length: partitions }, () => SharedLog.empty<QueueRecord>());
    this.topics.set(topic, partitionLogs);
    const response: ProduceResponse = { kind: 'mq.produce-response', bytes: HEADER_BYTES, id };
    const usablePartitions = request.partitionsGiven
      ? Math.min(partitions, partitionLogs.length)
      : partitionLogs.length;
    const records = request.batches[0]?.records ?? [];
    // A broadcast (a watermark, or a schema change for all partitions) is accepted even if the producer assumed a wrong partition count.
    const isBroadcast = ddl?.everywhere ?? records.some(({ watermark }) => watermark > TS_ZERO);
    if (usablePartitions !== partitions && !isBroadcast && ddl === undefined) {
      const refusal: ProduceResponse = { ...response, partitions: usablePartitions };
      ctx.send(from, refusal);
      return;
    }
    const batches = isBroadcast
      ? Array.from({ length: usablePartitions }, (_, partition) => ({ partition, records }))
      : request.batches;
    for (const batch of batches) this.append(partitionLogs, batch, request, ctx);
    if (ddl !== undefined)
      ctx.trace({
        kind: 'ddl.applied',
        ...changefeedDdlFields(changefeed, ddl.job),
        process: ctx.self,
        error: null,
      });
    ctx.send(from, response);
  }

  worked(): void {
    // The broker queues no CPU work.
  }

  disconnected(): void {
    // Nothing to do: clients resend the requests that got no response.
  }

  /** Returns the messages by topic and partition. */
  status(): ReadonlyMap<string, readonly SharedLog<QueueRecord>[]> {
    return this.topics;
  }

  parts(topic: string): readonly SinkPartitionProgress[] {
    const upToTs = this.watermarks.get(topic) ?? TS_ZERO;
    const partitionLogs = this.topics.get(topic) ?? [];
    return partitionLogs.map((log, partition) => ({
      name: `${topic} ${partition}`,
      count: log.length,
      upToTs,
    }));
  }

  /** Returns the time at which the first watermark at or above `ts` was appended, if there is one. */
  coveredAt(topic: string, ts: Ts): number | undefined {
    const watermarkAdvances = this.watermarkHistory.get(topic);
    let historyIndex = watermarkAdvances?.length ?? 0;
    while ((watermarkAdvances?.at(historyIndex - 1)?.ts ?? -1) >= ts) historyIndex--;
    return watermarkAdvances?.at(historyIndex)?.atUs;
  }

  clone(): BrokerActor {
    const copy = new BrokerActor();
    copy.watermarks = new Map(this.watermarks);
    for (const [name, rises] of this.watermarkHistory) copy.watermarkHistory.set(name, rises.clone());
    for (const [name, logs] of this.topics)
      copy.topics.set(
        name,
        logs.map((log) => log.clone()),
      );
    return copy;
  }

  /** Returns the restarted broker. It loses nothing, since messages are appended only once they are on disk. */
  afterCrash(): BrokerActor {
    return this.clone();
  }

  private append(
    logs: Topic,
    { partition, records }: PartitionRecords,
    { id: request, changefeed, topic }: Produce,
    ctx: ActorContext,
  ): void {
    const log = logs[partition];
    if (log === undefined) return;
    const partitionFields = { process: ctx.self, changefeed, topic, partition };
    const offset = log.length;
    for (const record of records) log.push(record);
    const changes = records.flatMap((record) => record.changes);
    if (changes.length > 0)
      ctx.trace({
        kind: 'queue.appended',
        ...partitionFields,
        request,
        offset,
        messages: records.length,
        messageKeys: records.map(({ key }) => key),
        messageValues: records.map(({ value }) => value),
        keys: changes.map(({ key }) => key),
        tss: changes.map(({ ts }) => ts),
      });
    for (const [i, { watermark: ts }] of records.entries())
      if (ts > TS_ZERO) {
        this.watermarks.set(topic, ts);
        const watermarkAdvances = this.watermarkHistory.get(topic) ?? SharedLog.empty();
        if (this.coveredAt(topic, ts) === undefined) watermarkAdvances.push({ ts, atUs: ctx.monotonicUs() });
        this.watermarkHistory.set(topic, watermarkAdvances);
        ctx.trace({ kind: 'queue.watermark', ...partitionFields, offset: offset + i, ts });
      }
  }

  private fetched({ id, topic, offsets }: Fetch, ctx: ActorContext): FetchResponse {
    const partitionLogs = this.topics.get(topic) ?? [];
    const partitions = partitionLogs.map((log, i) => {
      const from = offsets[i] ?? 0;
      ctx.reaches('broker.fetch', log.length - from);
      return log.slice(from, from + ctx.limit('broker.fetch'));
    });
    let bytes = HEADER_BYTES;
    for (const records of partitions) for (const record of records) bytes += bytesOf(record);
    return { kind: 'mq.fetch-response', bytes, id, partitions };
  }
}
