import { ddlStatement } from '../../../formats/ddl.ts';
import type { AwaitedReply } from '../../../model/awaited.ts';
import type { DdlOp, CommittedDdlJob } from '../../../model/catalogue.ts';
import { ruleOn } from '../../../model/config.ts';
import type { ChangefeedId, ProcessId } from '../../../model/ids.ts';
import type { SqlTarget } from '../../../model/sql-target.ts';
import { US_PER_S } from '../../../model/time.ts';
import type { SinkError } from '../../../model/words/servers.ts';
import type { Message } from '../../../sim/actor.ts';
import { isIgnorable } from '../../sql-server/msg.ts';
import type { ExecuteDdl, ExecuteTxnResponse, ShowDdlJobs } from '../../sql-server/msg.ts';
import { requestNumber } from '../capture-context.ts';
import type { CaptureContext } from '../capture-context.ts';
import { ServerRequest } from '../sinks/request.ts';
import { databasePolicy } from '../sinks/sql/connection.ts';

const REQUEST_BYTES = 64;
const ASK_EVERY_US = 5 * US_PER_S;
/** The time to wait for ADD INDEX. TiDB keeps building the index after its client stops waiting. */
const INDEX_WAIT_US = 10 * US_PER_S;
/** The DDL operations that may rewrite a table, to which only `read-timeout` applies (isReorgOrPartitionDDL). */
const REORG_DDL_OPS: readonly DdlOp[] = ['addIndex', 'addColumn', 'dropColumn'];

/**
 * Executes one schema change in an SQL database, in up to twenty tries (tiflow: cdc/sink/ddlsink/mysql/). While TiDB builds an index on the
 * table, each try would time out and queue the statement again, so the change is postponed until no index is being built.
 *
 *     asking ──no index──▶ sent ──▶ done
 *       ▲ │
 *       └─┘ postponed, for 5 s
 */
export class SqlDdl {
  stage: 'asking' | 'postponed' | 'sent' | 'done' = 'asking';
  failure: SinkError | null = null;
  private request: ServerRequest | null = null;
  /** The time at which the last request was sent. */
  private atUs = 0;

  constructor(
    private target: SqlTarget,
    private readonly changefeed: ChangefeedId,
    private readonly job: CommittedDdlJob,
  ) {}

  begin(context: CaptureContext): void {
    const { before, after } = this.job;
    if (!this.target.tidb || before === null || !ruleOn(context.env.rules, 'R-DDL-WAIT-INDEX')) {
      this.execute(context);
      return;
    }
    const showJobs: ShowDdlJobs = {
      kind: 'sql.show-ddl-jobs',
      bytes: REQUEST_BYTES,
      id: requestNumber(context),
      tidb: true,
      tables: [before.name, after?.name ?? before.name],
    };
    this.send(showJobs, true, context);
  }

  /** True if the database is rewriting the table, for this schema change or for an earlier ADD INDEX. That can take any amount of time. */
  get isBusy(): boolean {
    if (this.stage === 'postponed') return true;
    return (
      this.stage === 'sent' && REORG_DDL_OPS.includes(this.job.op) && this.request?.connectedAtUs !== null
    );
  }

  /** True if the statement adds an index and TiDB has had it for long enough, so that it can finish asynchronously. */
  continuesAsync(nowUs: number): boolean {
    const isAddIndexRunning = this.target.tidb && this.stage === 'sent' && this.job.op === 'addIndex';
    return isAddIndexRunning && nowUs >= (this.request?.connectedAtUs ?? Infinity) + INDEX_WAIT_US;
  }

  get awaited(): readonly AwaitedReply[] {
    return this.request?.awaited ?? [];
  }

  tick(context: CaptureContext): void {
    if (this.request?.tick(context) === false) this.failure = this.request.failure;
    const isIdle = this.stage === 'postponed' && this.request?.pending === false;
    if (isIdle && context.ctx.monotonicUs() >= this.atUs + ASK_EVERY_US) this.begin(context);
  }

  /** Handles a response from the database. Returns false if the message is not for this statement. */
  receive(from: ProcessId, message: Message, context: CaptureContext): boolean {
    if (this.request?.takes(from, message) !== true) return false;
    const { error, tidb, building } = message as ExecuteTxnResponse;
    context.ctx.sometimes('ddl.executed-twice', error !== null && isIgnorable(error));
    context.ctx.sometimes('ddl.waits-for-index', building === true);
    if (tidb !== undefined) {
      this.target = { ...this.target, tidb };
      this.stage = 'asking';
      this.begin(context);
    } else if (error !== null && !isIgnorable(error)) this.failure = ['sink.error', error];
    else if (this.stage === 'sent') this.stage = 'done';
    else if (building === true) this.stage = 'postponed';
    else this.execute(context);
    return true;
  }

  disconnected(peer: ProcessId, context: CaptureContext): void {
    this.request?.disconnected(peer, context);
  }

  clone(): SqlDdl {
    const copy = new SqlDdl(this.target, this.changefeed, this.job);
    return Object.assign(copy, this, { request: this.request?.clone() ?? null });
  }

  private execute(context: CaptureContext): void {
    const { changefeed, job, target } = this;
    const statement: ExecuteDdl = {
      kind: 'sql.ddl',
      bytes: REQUEST_BYTES + ddlStatement(job).length,
      id: requestNumber(context),
      changefeed,
      job,
      tidb: target.tidb,
    };
    this.stage = 'sent';
    this.send(statement, !REORG_DDL_OPS.includes(job.op), context);
  }

  private send(message: ExecuteDdl | ShowDdlJobs, timesOut: boolean, context: CaptureContext): void {
    this.atUs = context.ctx.monotonicUs();
    this.request = new ServerRequest(this.target.server, {
      ...databasePolicy(this.target),
      tries: 'sink.ddl-tries',
      statement: 'ddl',
      ...(timesOut ? {} : { statementTimeoutUs: Infinity }),
    });
    this.request.send(message, context);
  }
}
