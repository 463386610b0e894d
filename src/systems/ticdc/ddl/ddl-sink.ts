import { assert, unreachable } from '../../../base/assert.ts';
import { canalDdl } from '../../../formats/canal-json.ts';
import { tableAfterDdlJob } from '../../../formats/ddl.ts';
import { encodeOpenDdl, encodeOpenMessage, RECORD_OVERHEAD_BYTES } from '../../../formats/open-protocol.ts';
import { schemaFile } from '../../../formats/storage-paths.ts';
import type { AwaitedReply } from '../../../model/awaited.ts';
import { changefeedDdlFields, encodeJob, ddlVerbAndTable } from '../../../model/catalogue.ts';
import type { CommittedDdlJob } from '../../../model/catalogue.ts';
import type { ChangefeedId, ProcessId } from '../../../model/ids.ts';
import { ddlJobKey } from '../../../model/record-key.ts';
import { parseSinkUri, sinkServerOf } from '../../../model/sink-uri.ts';
import type { QueueTarget } from '../../../model/sink-uri.ts';
import { TS_ZERO } from '../../../model/ts.ts';
import type { ResolvedTsHoldReason } from '../../../model/words/held.ts';
import type { ChangefeedStateReason, SinkError } from '../../../model/words/servers.ts';
import type { Message } from '../../../sim/actor.ts';
import { bytesOf } from '../../broker/msg.ts';
import type { Produce } from '../../broker/msg.ts';
import type { PutObject } from '../../object-store/msg.ts';
import { requestNumber } from '../capture-context.ts';
import type { CaptureContext } from '../capture-context.ts';
import { makeSink } from '../sinks/index.ts';
import type { SpanSink } from '../sinks/index.ts';
import { rebuildWaitUs, ServerRequest } from '../sinks/request.ts';
import type { OwnerWaits } from '../waits.ts';
import { SqlDdl } from './sql-ddl.ts';

const REQUEST_BYTES = 64;

/**
 * Sends one schema change to the target of a changefeed (tiflow: cdc/owner/ddl_sink.go). After an error only this sink is rebuilt, and
 * tries the same change again for as long as the changefeed runs.
 */
export class DdlSink {
  private request: ServerRequest | null = null;
  private statement: SqlDdl | null = null;
  /** The sink for a downstream TiKV cluster, which receives the job as a copy of its row in the job table. */
  private copier: SpanSink | null = null;
  /** The last event traced for the current attempt. */
  private traced: 'ddl.postponed' | 'ddl.sent' | null = null;
  private attempts = 0;
  private retryAtUs = Infinity;
  done = false;
  /** The newest error. It is cleared once the target has the change. */
  private warning: SinkError | null = null;

  private constructor(
    private readonly uri: string,
    private readonly changefeed: ChangefeedId,
    readonly job: CommittedDdlJob,
    readonly sentAtUs: number,
  ) {}

  static send(uri: string, changefeed: ChangefeedId, job: CommittedDdlJob, context: CaptureContext): DdlSink {
    const sink = new DdlSink(uri, changefeed, job, context.ctx.monotonicUs());
    sink.begin(context);
    return sink;
  }

  /** The key that routes the timers of the current attempt back to this sink. */
  get table(): string {
    return `ddl/${this.changefeed}/${this.job.version}/${this.attempts}`;
  }

  /**
   * The error that puts the changefeed in the state `warning`, or null. It is also null while the retry only waits for the database to
   * finish rewriting a table.
   */
  get reason(): ChangefeedStateReason | null {
    if (this.statement?.isBusy === true) return null;
    return this.warning && ['feed.ddl-failed', ...ddlVerbAndTable(this.job), this.warning];
  }

  /** Returns the time since the job was first sent, or null while it is postponed or waits for a retry. */
  runningUs(nowUs: number): number | null {
    return this.traced === 'ddl.sent' && this.lastError === null ? nowUs - this.sentAtUs : null;
  }

  /** Returns the reason that the job is not done yet. */
  blame(nowUs: number): ResolvedTsHoldReason {
    const name = ddlVerbAndTable(this.job);
    if (this.traced === 'ddl.postponed') return ['held.ddl-index', ...name, nowUs - this.sentAtUs];
    const error = this.lastError ?? (this.reason && this.warning);
    if (error !== null) return ['held.ddl-error', ...name, error];
    return ['held.ddl-running', ...name, nowUs - this.sentAtUs];
  }

  get waits(): OwnerWaits['ddl'] {
    if (this.done) return null;
    const [verb, table] = ddlVerbAndTable(this.job);
    return {
      verb,
      table,
      since: this.sentAtUs,
      isPostponed: this.traced === 'ddl.postponed',
      awaited: this.awaited,
    };
  }

  private get awaited(): readonly AwaitedReply[] {
    const attempt = this.request ?? this.statement ?? this.copier;
    if (attempt !== null) return attempt.awaited ?? [];
    const sinkSpec = parseSinkUri(this.uri);
    const server = sinkSpec.ok ? sinkServerOf(sinkSpec.value) : null;
    return server === null
      ? []
      : [{ on: 'target', server: server.id, error: this.warning, retryAt: this.retryAtUs }];
  }

  /** The error of the last try while a retry is pending, or else null. */
  private get lastError(): SinkError | null {
    const [first] = this.awaited;
    if (first?.on !== 'target' || first.retryAt === null) return null;
    return first.error ?? ['sink.no-answer'];
  }

  tick(context: CaptureContext): void {
    if (this.done) return;
    if (context.ctx.monotonicUs() >= this.retryAtUs) this.begin(context);
    this.copier?.tick(context);
    this.statement?.tick(context);
    if (this.request?.tick(context) === false) this.fail(this.request.failure, context);
    this.follow(context);
  }

  /** Handles a response from the target. Returns false if the message is not for this sink. */
  receive(from: ProcessId, message: Message, context: CaptureContext): boolean {
    if (this.done) return false;
    if (this.request?.takes(from, message) === true) this.finish(true, context);
    else if (this.statement?.receive(from, message, context) === true) this.follow(context);
    else if (this.copier?.receive(from, message, context) !== true) return false;
    else if (this.copier.inFlight === 0 && !this.copier.failure)
      this.arrived(context.env.recoveryPd, context);
    return true;
  }

  timer(due: object, context: CaptureContext): void {
    this.copier?.timer(due, context);
  }

  disconnected(peer: ProcessId, context: CaptureContext): void {
    for (const each of [this.request, this.statement, this.copier]) each?.disconnected(peer, context);
  }

  clone(): DdlSink {
    const copy = new DdlSink(this.uri, this.changefeed, this.job, this.sentAtUs);
    return Object.assign(copy, this, {
      request: this.request?.clone() ?? null,
      statement: this.statement?.clone() ?? null,
      copier: this.copier?.clone() ?? null,
    });
  }

  private begin(context: CaptureContext): void {
    const { uri, changefeed, job } = this;
    const parsed = parseSinkUri(uri);
    assert(parsed.ok, `sink for ${uri}`);
    const sinkSpec = parsed.value;
    this.attempts++;
    this.retryAtUs = Infinity;
    if (sinkSpec.kind === 'mysql') {
      this.statement = new SqlDdl(sinkSpec, changefeed, job);
      this.statement.begin(context);
      return this.follow(context);
    }
    this.trace('ddl.sent', context);
    const id = requestNumber(context);
    switch (sinkSpec.kind) {
      case 'kafka':
        return this.produce(sinkSpec, id, context);
      case 's3': {
        const file = schemaFile(tableAfterDdlJob(job), sinkSpec.root, job);
        const putRequest: PutObject = {
          kind: 's3.put',
          bytes: REQUEST_BYTES + file.body.length,
          id,
          changefeed,
          ...file,
          changes: [],
          ddl: job,
        };
        return this.ask(sinkSpec.server, putRequest, context);
      }
      case 'tikv': {
        const copier = makeSink(uri, { table: this.table, changefeed, span: '', token: 0 }, TS_ZERO, context);
        copier.enqueue(
          { key: ddlJobKey(job.version), value: encodeJob(job), ts: job.ts, startTs: job.ts },
          context,
        );
        copier.tick(context);
        this.copier = copier;
        return;
      }
      case 'blackhole':
        return this.arrived(context.env.process, context);
      default:
        return unreachable(sinkSpec);
    }
  }

  private ask(server: ProcessId, message: Message & { readonly id: number }, context: CaptureContext): void {
    this.request = new ServerRequest(server);
    this.request.send(message, context);
  }

  /**
   * Sends the job to Kafka. Canal-JSON sends it only to partition 0, so consumers of other partitions can see a new column before its DDL.
   */
  private produce(target: QueueTarget, id: number, context: CaptureContext): void {
    const { changefeed, job } = this;
    const { topic, partitions, partitionsGiven, protocol, extension } = target;
    const sendsToAllPartitions = protocol !== 'canal-json';
    const bytes = sendsToAllPartitions
      ? encodeOpenMessage([encodeOpenDdl(job)])
      : { key: '', value: canalDdl(job, context.ctx.wallMs(), extension) };
    if (bytes.key.length + bytes.value.length + RECORD_OVERHEAD_BYTES > target.messageBytesMax) {
      this.fail(['sink.error', 'ErrMessageTooLarge'], context);
      return;
    }
    const record = { ...bytes, changes: [], watermark: TS_ZERO };
    const message: Produce = {
      kind: 'mq.produce',
      bytes: REQUEST_BYTES + bytesOf(record),
      id,
      changefeed,
      topic,
      partitions,
      partitionsGiven,
      ddl: { job, everywhere: sendsToAllPartitions },
      batches: [{ partition: 0, records: [record] }],
    };
    this.ask(target.server, message, context);
  }

  /**
   * Checks on the SQL statement or the TiKV write that carries the DDL job downstream, and fails, finishes or traces the job accordingly.
   */
  private follow(context: CaptureContext): void {
    const { statement } = this;
    const failure = (statement ?? this.copier)?.failure ?? null;
    if (failure !== null) this.fail(failure, context);
    else if (statement?.stage === 'done') this.finish(true, context);
    else if (statement?.continuesAsync(context.ctx.monotonicUs()) === true) this.finish(false, context);
    else if (statement?.stage === 'postponed') this.trace('ddl.postponed', context);
    else if (statement?.stage === 'sent') this.trace('ddl.sent', context);
  }

  private trace(kind: 'ddl.postponed' | 'ddl.sent', { ctx, env }: CaptureContext): void {
    if (kind !== this.traced)
      ctx.trace({ kind, ...changefeedDdlFields(this.changefeed, this.job), process: env.process });
    this.traced = kind;
  }

  private fail(error: SinkError, context: CaptureContext): void {
    this.request = null;
    this.statement = null;
    this.copier = null;
    this.traced = null;
    context.ctx.sometimes('ddl.failed');
    this.warning = error;
    this.retryAtUs = context.ctx.monotonicUs() + rebuildWaitUs(context);
    context.ctx.trace({ kind: 'ddl.failed', ...changefeedDdlFields(this.changefeed, this.job), error });
  }

  /** Traces `ddl.applied` and finishes the job, for targets that do not trace that themselves. */
  private arrived(process: ProcessId, context: CaptureContext): void {
    context.ctx.trace({
      kind: 'ddl.applied',
      ...changefeedDdlFields(this.changefeed, this.job),
      process,
      error: null,
    });
    this.finish(true, context);
  }

  private finish(waited: boolean, { ctx }: CaptureContext): void {
    this.done = true;
    ctx.sometimes('ddl.executed-before-checkpoint');
    this.warning = null;
    ctx.trace({ kind: 'ddl.finished', ...changefeedDdlFields(this.changefeed, this.job), waited });
  }
}
