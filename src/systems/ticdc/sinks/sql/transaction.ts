import type { SqlTarget } from '../../../../model/sql-target.ts';
import type { ActorContext } from '../../../../sim/actor.ts';
import type { ExecuteTxn, TxnControl, TxnRequest } from '../../../sql-server/msg.ts';
import type { ServerRequest } from '../request.ts';

/** The size of a short statement, and the protocol overhead of a long one. */
const REQUEST_BYTES = 80;

/**
 * Returns the requests of one transaction. Each waits for the answer to the one before, so a transaction takes three round trips, and four
 * with TiDB (tiflow: cdc/sink/dmlsink/txn/mysql/mysql.go, execDMLWithMaxRetries).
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

/**
 * Sends ROLLBACK if a client gives up on a transaction whose statements are unanswered, to release their locks in MySQL. At other times it
 * does nothing: before the statements there are no locks, and once COMMIT is sent it is too late.
 */
export function rollBack({ server, unansweredStep }: ServerRequest, ctx: ActorContext): void {
  if (unansweredStep?.kind !== 'sql.execute') return;
  const { id, txn } = unansweredStep as ExecuteTxn;
  const rollback: TxnControl = { kind: 'sql.rollback', bytes: REQUEST_BYTES, id, txn };
  ctx.send(server, rollback);
}
