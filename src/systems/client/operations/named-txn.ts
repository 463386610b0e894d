import { US_PER_S } from '../../../model/time.ts';
import { TIDB_DEFAULTS } from '../../../model/txn.ts';
import type { TxnMode } from '../../../model/txn.ts';
import type { ConsoleAnswer } from '../../../model/words/clients.ts';
import type { ActorContext } from '../../../sim/actor.ts';
import type { OperationHost } from '../operation.ts';
import type { ClientThread } from '../client-thread.ts';
import type { Script, Statement, TxnSpec } from './txn-program.ts';

/**
 * A named transaction is one that the user drives statement by statement. It is a single operation, which each statement extends:
 *
 *     BEGIN ─▶ idle ⇄ UPDATE
 *               └──▶ COMMIT, ROLLBACK, or an error ─▶ the statements left in its queue are skipped
 *
 * Each statement counts as a separate write, with its own deadline.
 */

/** The lock TTL of an optimistic transaction in client-go. */
const LOCK_TTL_MS = 3_000;

export function namedTxn(name: string, mode: TxnMode): TxnSpec {
  return {
    op: 'txn',
    purpose: ['bank.named', name],
    reads: [],
    statements: [],
    ending: 'open',
    ...TIDB_DEFAULTS,
    mode,
    lockTtlMs: LOCK_TTL_MS,
    keepAlive: false,
    program: { type: 'script', name, updates: [], queue: [], busyUs: 0 },
  };
}

/** Returns the name and statements of the named transaction that a client thread runs, or null for any other operation. */
export function scriptOf({ spec }: ClientThread): Script | null {
  const { program } = spec as Partial<TxnSpec>;
  return program?.type === 'script' ? program : null;
}

function change(thread: ClientThread, script: Partial<Script>, plan: Partial<TxnSpec> = {}): void {
  const spec = thread.spec as TxnSpec;
  thread.spec = { ...spec, ...plan, program: { ...(spec.program as Script), ...script } } as TxnSpec;
}

export function enqueue(thread: ClientThread, statement: Statement, typed: string): void {
  change(thread, { queue: [...(scriptOf(thread)?.queue ?? []), { statement, typed }] });
}

/** Starts a named transaction's next queued statement. Returns false if the queue is empty, which leaves the transaction idle. */
export function takeStatement(thread: ClientThread, host: OperationHost, ctx: ActorContext): boolean {
  const { program, reads, statements = [] } = thread.spec as TxnSpec;
  const {
    name,
    updates,
    queue: [next, ...queue],
  } = program as Script;
  thread.isIdle = next === undefined;
  if (next === undefined) {
    thread.deadlineUs = Infinity;
    return false;
  }
  const { statement, typed } = next;
  if (statement.type === 'update') {
    const readKeys = new Set(reads);
    const newReadKeys = statement.keys.filter((key) => !readKeys.has(key));
    // A transfer between two accounts is two SQL statements, and the one for the paying account runs first.
    const isPayerNew = statement.amount !== undefined && newReadKeys.length === 2;
    const statementEnds = [...(isPayerNew ? [reads.length + 1] : []), reads.length + newReadKeys.length];
    const plan = { reads: [...reads, ...newReadKeys], statements: [...statements, ...statementEnds] };
    change(thread, { queue, updates: [...updates, statement] }, plan);
  } else change(thread, { queue }, { ending: statement.type });
  thread.typed = typed;
  thread.invokedAtUs = ctx.monotonicUs();
  thread.deadlineUs = thread.invokedAtUs + ctx.limit('client.op-seconds') * US_PER_S;
  const eventFields = { client: host.process, request: thread.request };
  ctx.trace({ kind: 'txn.statement', ...eventFields, txn: name, statement: statement.type });
  const key = (statement.type === 'update' ? statement.keys : reads)[0] ?? '';
  ctx.report({ is: 'write-began', ...eventFields, op: 'txn', key });
  return true;
}

/** Shows the user the result of a named transaction's current statement. Does nothing if that statement was already answered. */
export function answerStatement(
  thread: ClientThread,
  answer: ConsoleAnswer,
  host: OperationHost,
  ctx: ActorContext,
): void {
  const script = scriptOf(thread);
  if (script === null || thread.typed === '') return;
  change(thread, { busyUs: script.busyUs + ctx.monotonicUs() - thread.invokedAtUs });
  host.answerConsole(thread, answer, ctx);
  thread.typed = '';
}

export function skipStatement(
  txn: string,
  typed: string,
  request: number,
  client: string,
  ctx: ActorContext,
): void {
  ctx.trace({ kind: 'client.answered', client, request, typed, answer: ['answer.txn-skipped', txn] });
}
