import { assert, unreachable } from '../../../base/assert.ts';
import { canalDdl } from '../../../formats/canal-json.ts';
import { ddlStatement, tableOfJob } from '../../../formats/ddl.ts';
import { openDdl, openMessage } from '../../../formats/open-protocol.ts';
import { schemaFile } from '../../../formats/storage-paths.ts';
import { carriedJob, encodeJob } from '../../../model/catalogue.ts';
import type { DoneJob } from '../../../model/catalogue.ts';
import type { ChangefeedId, ProcessId } from '../../../model/ids.ts';
import { jobKey } from '../../../model/record-key.ts';
import { parseSinkUri } from '../../../model/sink-uri.ts';
import type { QueueTarget, SinkSpec } from '../../../model/sink-uri.ts';
import type { SqlTarget } from '../../../model/sql-target.ts';
import { US_PER_S } from '../../../model/time.ts';
import { TS_ZERO } from '../../../model/ts.ts';
import type { SinkError } from '../../../model/words/servers.ts';
import type { Message } from '../../../sim/actor.ts';
import { bytesOf } from '../../broker/msg.ts';
import type { Produce } from '../../broker/msg.ts';
import type { PutObject } from '../../object-store/msg.ts';
import { isIgnorable } from '../../sql-server/msg.ts';
import type { ExecuteDdl, ExecuteTxnResponse } from '../../sql-server/msg.ts';
import { requestNumber } from '../capture-context.ts';
import type { CaptureContext } from '../capture-context.ts';
import { makeSink } from '../sinks/index.ts';
import type { SpanSink } from '../sinks/index.ts';
import { ServerRequest } from '../sinks/request.ts';

const REQUEST_BYTES = 64;

/** TiDB goes on building an index when its client stops waiting (tiflow: cdc/sink/ddlsink/mysql/async_ddl.go). */
const INDEX_WAIT_US = 10 * US_PER_S;

/** Sends one schema change to the target of a changefeed, and tries again until it is answered (tiflow: cdc/sink/ddlsink/). */
export class DdlSink {
  private request: ServerRequest | null = null;
  /** To the second cluster a job goes as a copy of its row. */
  private copier: SpanSink | null = null;
  private waitsUntilUs = Infinity;
  done = false;
  failure: SinkError | null = null;

  private constructor(
    private readonly changefeed: ChangefeedId,
    readonly job: DoneJob,
    readonly sentAtUs: number,
  ) {}

  static send(uri: string, changefeed: ChangefeedId, job: DoneJob, context: CaptureContext): DdlSink {
    const { ctx, env } = context;
    const target = parseSinkUri(uri);
    assert(target.ok, `sink for ${uri}`);
    const sink = new DdlSink(changefeed, job, ctx.monotonicUs());
    ctx.trace({ kind: 'ddl.sent', ...carriedJob(changefeed, job), process: env.process });
    sink.begin(uri, target.value, context);
    return sink;
  }

  /** By which its timers come back. */
  get table(): string {
    return `ddl/${this.changefeed}/${this.job.version}`;
  }

  tick(context: CaptureContext): void {
    if (this.done) return;
    this.copier?.tick(context);
    if (this.request?.tick(context) === false) this.failure = ['sink.no-answer'];
    if (context.ctx.monotonicUs() >= this.waitsUntilUs && this.request?.connected === true)
      this.finish(false, context);
  }

  /** False when the message is no answer to this. */
  receive(from: ProcessId, message: Message, context: CaptureContext): boolean {
    if (this.done) return false;
    if (this.copier?.receive(from, message, context) === true) {
      if (this.copier.inFlight === 0) this.arrived(context.env.recoveryPd, context);
      return true;
    }
    if (this.request?.takes(from, message) !== true) return false;
    const { error = null } = message as Partial<ExecuteTxnResponse>;
    if (error === null || isIgnorable(error)) this.finish(true, context);
    else this.failure = ['sink.error', error];
    return true;
  }

  timer(due: object, context: CaptureContext): void {
    this.copier?.timer(due, context);
  }

  disconnected(peer: ProcessId, context: CaptureContext): void {
    this.request?.disconnected(peer, context);
    this.copier?.disconnected(peer, context);
  }

  clone(): DdlSink {
    const copy = new DdlSink(this.changefeed, this.job, this.sentAtUs);
    copy.request = this.request?.clone() ?? null;
    copy.copier = this.copier?.clone() ?? null;
    copy.waitsUntilUs = this.waitsUntilUs;
    copy.done = this.done;
    copy.failure = this.failure;
    return copy;
  }

  private begin(uri: string, target: SinkSpec, context: CaptureContext): void {
    const { changefeed, job } = this;
    const id = requestNumber(context);
    switch (target.kind) {
      case 'mysql': {
        const bytes = REQUEST_BYTES + ddlStatement(job).length;
        const execute: ExecuteDdl = { kind: 'sql.ddl', bytes, id, changefeed, job };
        this.ask(statementRequest(target, job), execute, context);
        if (target.tidb && job.op === 'addIndex') this.waitsUntilUs = this.sentAtUs + INDEX_WAIT_US;
        return;
      }
      case 'kafka':
        return this.ask(new ServerRequest(target.server), this.message(target, id, context), context);
      case 's3': {
        const file = schemaFile(tableOfJob(job), target.root, job);
        const put: PutObject = {
          ...{ kind: 's3.put', bytes: REQUEST_BYTES + file.body.length, id, changefeed },
          ...{ ...file, changes: [], ddl: job },
        };
        return this.ask(new ServerRequest(target.server), put, context);
      }
      case 'tikv': {
        const copier = makeSink(uri, { table: this.table, changefeed, span: '', token: 0 }, TS_ZERO, context);
        copier.enqueue(
          { key: jobKey(job.version), value: encodeJob(job), ts: job.ts, startTs: job.ts },
          context,
        );
        copier.tick(context);
        this.copier = copier;
        return;
      }
      case 'blackhole':
        return this.arrived(context.env.process, context);
      default:
        return unreachable(target);
    }
  }

  private ask(
    request: ServerRequest,
    message: Message & { readonly id: number },
    context: CaptureContext,
  ): void {
    this.request = request;
    request.send(message, context);
  }

  /** Canal-JSON tells partition 0 alone, so readers of the others can meet a new column first. */
  private message(target: QueueTarget, id: number, { ctx }: CaptureContext): Produce {
    const { changefeed, job } = this;
    const { topic, partitions, partitionsGiven, protocol, extension } = target;
    const everywhere = protocol !== 'canal-json';
    const bytes = everywhere
      ? openMessage([openDdl(job)])
      : { key: '', value: canalDdl(job, ctx.wallMs(), extension) };
    const record = { ...bytes, changes: [], watermark: TS_ZERO };
    return {
      ...{ kind: 'mq.produce', bytes: REQUEST_BYTES + bytesOf(record), id, changefeed, topic },
      ...{
        partitions,
        partitionsGiven,
        batches: [{ partition: 0, records: [record] }],
        ddl: { job, everywhere },
      },
    };
  }

  /** For targets that do not say so themselves. */
  private arrived(process: ProcessId, context: CaptureContext): void {
    context.ctx.trace({
      kind: 'ddl.applied',
      ...carriedJob(this.changefeed, this.job),
      process,
      error: null,
    });
    this.finish(true, context);
  }

  private finish(waited: boolean, { ctx }: CaptureContext): void {
    this.done = true;
    ctx.trace({ kind: 'ddl.finished', ...carriedJob(this.changefeed, this.job), waited });
  }
}

/** Twenty tries, and no timeout while an index is built (tiflow: cdc/sink/ddlsink/mysql/mysql_ddl_sink.go). */
export function statementRequest({ server, writeTimeoutUs }: SqlTarget, { op }: DoneJob): ServerRequest {
  const timeoutUs = op === 'addIndex' ? Infinity : writeTimeoutUs;
  return new ServerRequest(server, {
    triesMax: 20,
    backoffUs: 500_000,
    backoffMaxUs: 60 * US_PER_S,
    timeoutUs,
  });
}
