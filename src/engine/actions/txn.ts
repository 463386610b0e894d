import { typedActionText } from '../../model/actions/raw.ts';
import type { ActionOf } from '../../model/command.ts';
import type { ProcessId } from '../../model/ids.ts';
import { isReadClient } from '../../model/reads.ts';
import { recordKey } from '../../model/record-key.ts';
import { ACCOUNTS_TABLE } from '../../model/table-row.ts';
import type { RefusalStatement } from '../../model/words/refusals.ts';
import type { BankWorkload } from '../../scenario/workloads/bank.ts';
import type { ClientStatement } from '../../systems/client/index.ts';
import { FIRST_CLIENT_ID, clientProcesses } from '../servers/clients.ts';
import type { ActionHandlers, ActionPreconditionState, ActionContext } from './handler.ts';
import { ADMIN_MESSAGE_BYTES } from './orders.ts';
import { whyProcessIsNotUp } from './refusals.ts';

/** Handlers of the statements of named transactions. Each is passed to the transaction's client. */
export const TXN_HANDLERS = {
  txnBegin: {
    whyNot: ({ txn, process = FIRST_CLIENT_ID }, state) =>
      whyNoClient(process, state) ??
      (state.commandState.txns.has(txn) ? ['no.txn-name', txn] : whyProcessIsNotUp(process, state.world)),
    perform: (action, ctx) => {
      const { txn, mode = 'pessimistic', process = FIRST_CLIENT_ID } = action;
      ctx.commandState.txns = new Map(ctx.commandState.txns).set(txn, { process, isEnded: false });
      send(action, { type: 'begin', mode }, ctx);
    },
  },
  txnUpdate: {
    whyNot: (action, state) => whyNotOpen(action.txn, state) ?? whyNotUpdate(action, state),
    perform: (action, ctx) => {
      const { rowBytes: noteBytes = 0, amount } = action;
      const keys = accountsOf(action).map((account) => recordKey(ACCOUNTS_TABLE.id, account));
      send(action, { type: 'update', keys, noteBytes, ...(amount !== undefined && { amount }) }, ctx);
    },
  },
  txnCommit: {
    whyNot: ({ txn }, state) => whyNotOpen(txn, state),
    perform: (action, ctx) => end(action, 'commit', ctx),
  },
  txnRollback: {
    whyNot: ({ txn }, state) => whyNotOpen(txn, state),
    perform: (action, ctx) => end(action, 'rollback', ctx),
  },
} satisfies Partial<ActionHandlers>;

/**
 * Rolls back every open named transaction whose client is up. An open transaction may legitimately hold its locks for an hour, so progress
 * could not be demanded of the transactions that wait for those locks.
 */
export function rollBackOpenTxns(ctx: ActionContext): void {
  for (const txn of ctx.commandState.txns.keys())
    if (whyNotOpen(txn, ctx) === null) end({ do: 'txnRollback', txn }, 'rollback', ctx);
}

function end(
  action: ActionOf['txnCommit' | 'txnRollback'],
  type: 'commit' | 'rollback',
  ctx: ActionContext,
): void {
  const { txn } = action;
  ctx.commandState.txns = new Map(ctx.commandState.txns).set(txn, {
    process: clientOf(txn, ctx),
    isEnded: true,
  });
  send(action, { type }, ctx);
}

function send(
  action: { readonly do: string; readonly txn: string },
  statement: ClientStatement['statement'],
  ctx: ActionContext,
): void {
  const { txn } = action;
  const client = clientOf(txn, ctx);
  const order: ClientStatement = {
    kind: 'client.statement',
    bytes: ADMIN_MESSAGE_BYTES,
    txn,
    statement,
    typed: typedActionText(action),
  };
  ctx.give(['typed', order, ctx.world.process(client).incarnation, client]);
}

function clientOf(txn: string, { commandState }: ActionPreconditionState): ProcessId {
  return commandState.txns.get(txn)?.process ?? FIRST_CLIENT_ID;
}

function accountsOf({ account, rows = 1, to }: ActionOf['txnUpdate']): number[] {
  return to === undefined ? Array.from({ length: rows }, (_, i) => account + i) : [account, to];
}

/** Returns the bank workloads of the process's cluster. With replication in both directions, each cluster writes only its own accounts. */
function banksOf(process: ProcessId, { scenario, world }: ActionPreconditionState): BankWorkload[] {
  return scenario.workload
    .filter((spec) => spec.kind === 'bank')
    .filter(({ cluster = 'upstream' }) => cluster === world.process(process).cluster);
}

function whyNoClient(process: ProcessId, state: ActionPreconditionState): RefusalStatement | null {
  const clients = clientProcesses(state.world)
    .map(({ id }) => id)
    .filter((id) => !isReadClient(id) && banksOf(id, state).length > 0);
  if (clients.length === 0) return ['no.bank'];
  return clients.includes(process) ? null : ['no.txn-client', process, clients.join(', ')];
}

function whyNotOpen(txn: string, { commandState, world }: ActionPreconditionState): RefusalStatement | null {
  const knownTxn = commandState.txns.get(txn);
  if (knownTxn === undefined) return ['no.txn', txn];
  return knownTxn.isEnded ? ['no.txn-ended', txn] : whyProcessIsNotUp(knownTxn.process, world);
}

function whyNotUpdate(
  action: ActionOf['txnUpdate'],
  state: ActionPreconditionState,
): RefusalStatement | null {
  const { txn, account, rows, to, amount } = action;
  if ((to === undefined) !== (amount === undefined) || (to !== undefined && rows !== undefined))
    return ['no.txn-transfer'];
  if (to === account) return ['no.txn-same-account', account];
  const ranges = banksOf(clientOf(txn, state), state).map(
    ({ firstAccount: first = 0, accounts }) => [first, first + accounts - 1] as const,
  );
  const missingAccount = accountsOf(action).find((each) =>
    ranges.every(([first, last]) => each < first || each > last),
  );
  return missingAccount === undefined
    ? null
    : ['no.account', missingAccount, ranges.map((range) => range.join('–')).join(', ')];
}
