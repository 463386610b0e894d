import type { RedoRow } from '../../formats/redo-log.ts';
import { withTableDefinition, rowChangeOf } from '../../formats/row-change.ts';
import type { RowChange } from '../../formats/row-change.ts';
import { sqlStatementsForTxns } from '../../formats/sql.ts';
import { ACCOUNTS_ONLY_CATALOGUE } from '../../model/catalogue.ts';
import type { CommittedDdlJob } from '../../model/catalogue.ts';
import { ruleOn } from '../../model/config.ts';
import type { ProcessId } from '../../model/ids.ts';
import type { SqlTarget } from '../../model/sql-target.ts';
import { TS_ZERO } from '../../model/ts.ts';
import type { Ts } from '../../model/ts.ts';
import type { SinkError } from '../../model/words/servers.ts';
import type { ActorContext, Message } from '../../sim/actor.ts';
import type { ExecuteTxnResponse } from '../sql-server/msg.ts';
import { requestNumber } from '../ticdc/capture-context.ts';
import type { CaptureContext } from '../ticdc/capture-context.ts';
import { SqlDdl } from '../ticdc/ddl/sql-ddl.ts';
import { databaseRequest } from '../ticdc/sinks/sql/connection.ts';
import { rollBack, transactionSteps } from '../ticdc/sinks/sql/transaction.ts';
import { RedoApply } from './redo-apply.ts';
import type { RedoApplyOptions } from './redo-apply.ts';

interface SqlOptions extends RedoApplyOptions {
  readonly database: SqlTarget;
}

/**
 * `cdc redo apply` into an SQL database. It sends the batches of {@link RedoApply} over one connection, as the statements of the SQL sink
 * in safe mode.
 */
export class SqlRedoApply extends RedoApply<SqlOptions> {
  private request = databaseRequest(this.options.database);
  private statement: SqlDdl | null = null;

  override disconnected(peer: ProcessId, ctx: ActorContext): void {
    super.disconnected(peer, ctx);
    for (const each of [this.request, this.statement]) each?.disconnected(peer, this.context(ctx));
  }

  override clone(): SqlRedoApply {
    const copy = this.copyInto(this.fresh());
    copy.request = this.request.clone();
    copy.statement = this.statement?.clone() ?? null;
    return copy;
  }

  protected override fresh(): SqlRedoApply {
    return new SqlRedoApply(this.options);
  }

  protected override write(batch: readonly RedoRow[], context: CaptureContext): void {
    const { database, rules } = this.options;
    const safeMode = ruleOn(rules, 'R-REDO-SAFE-MODE');
    const statements = sqlStatementsForTxns(txnsOf(batch), { ...database, safeMode }, TS_ZERO);
    const changes = batch.map(({ key, commitTs: ts }) => ({ key, ts }));
    const content = { changefeed: this.changefeed, statements, changes };
    this.request = databaseRequest(database);
    this.request.sendSteps(transactionSteps(requestNumber(context), content, database), context);
  }

  protected override execute(job: CommittedDdlJob, context: CaptureContext): void {
    this.statement = new SqlDdl(this.options.database, this.changefeed, job);
    this.statement.begin(context);
  }

  protected override handleMessage(from: ProcessId, message: Message, context: CaptureContext): boolean {
    if (this.statement?.receive(from, message, context) === true) {
      if (this.statement.stage !== 'done') return true;
      this.statement = null;
      this.writeNext(context);
      return true;
    }
    if (this.request.proceeds(from, message, context)) return true;
    if (!this.request.takes(from, message)) return super.handleMessage(from, message, context);
    const { error } = message as ExecuteTxnResponse;
    if (error === null) this.writeNext(context);
    else this.fail(['sink.error', error], context);
    return true;
  }

  protected override tick(context: CaptureContext): void {
    this.statement?.tick(context);
    const failure: SinkError | null = this.request.tick(context)
      ? (this.statement?.failure ?? null)
      : this.request.failure;
    if (failure === null) super.tick(context);
    else this.fail(failure, context);
  }

  private fail([, error]: SinkError, context: CaptureContext): void {
    rollBack(this.request, context.ctx);
    if (error === undefined)
      this.giveUp('failed', ['tool.no-database', this.options.database.server], context);
    else if (error === 'ErrMySQLDuplicateEntry')
      this.giveUp('failed', ['tool.duplicate-entry', 'PRIMARY'], context);
    else this.giveUp('failed', ['tool.sql-error', error], context);
  }
}

/**
 * Groups a batch's changes by transaction and table. The log has no old value for an update, so the new value stands in for it: a statement
 * needs the old row only for its key.
 */
function txnsOf(batch: readonly RedoRow[]) {
  const txns = new Map<string, { readonly commitTs: Ts; readonly changes: RowChange[] }>();
  for (const { key, value, commitTs, table, inserted, oldValue = inserted ? null : value } of batch) {
    const loggedChange = { key, value, oldValue, ts: commitTs };
    const row =
      table === undefined
        ? withTableDefinition(loggedChange, ACCOUNTS_ONLY_CATALOGUE)
        : { ...loggedChange, table };
    const change = row && rowChangeOf(row);
    if (change === null) continue;
    const name = `${commitTs} ${change.tableId}`;
    const txn = txns.get(name) ?? { commitTs, changes: [] };
    txns.set(name, txn);
    txn.changes.push(change);
  }
  return [...txns.values()];
}
