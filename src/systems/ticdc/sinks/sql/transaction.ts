import type { SqlTarget } from '../../../../model/sql-target.ts';
import type { ActorContext } from '../../../../sim/actor.ts';
import type { ExecuteTxn, TxnControl, TxnRequest } from '../../../sql-server/msg.ts';
import type { ServerRequest } from '../request.ts';

/** A short statement, or the protocol's overhead for a long one. */
const REQUEST_BYTES = 80;

/**
 * The requests of one transaction. Each waits for the answer to the one before, so a transaction takes three round trips, and four with
 * TiDB (tiflow: cdc/sink/dmlsink/txn/mysql/mysql.go, execDMLWithMaxRetries).
 */
export function transactionSteps(
  id: number,
  content: Pick<ExecuteTxn, 'changefeed' | 'statements' | 'changes'>,
  { tidb }: SqlTarget,
): readonly [begin: TxnControl, ...TxnRequest[]] {
  const control = (kind: TxnControl['kind']): TxnControl => ({ kind, bytes: REQUEST_BYTES, id, txn: id });
  const bytes = content.statements.reduce((sum, { text }) => sum + text.length + 1, REQUEST_BYTES);
  return [
    control('sql.begin'),
    ...(tidb ? [control('sql.set-write-source')] : []),
    { kind: 'sql.execute', bytes, id, txn: id, ...content },
    control('sql.commit'),
  ];
}

/** A writer that gives up between its statements and COMMIT must release their locks in MySQL. Before that it has none, and after it is too late. */
export function rollBack({ server, unansweredStep }: ServerRequest, ctx: ActorContext): void {
  if (unansweredStep?.kind !== 'sql.execute') return;
  const { id, txn } = unansweredStep as ExecuteTxn;
  const rollback: TxnControl = { kind: 'sql.rollback', bytes: REQUEST_BYTES, id, txn };
  ctx.send(server, rollback);
}
