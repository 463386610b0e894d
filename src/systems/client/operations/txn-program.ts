import { must } from '../../../base/assert.ts';
import { encodeJob } from '../../../model/catalogue.ts';
import type { DdlJob } from '../../../model/catalogue.ts';
import { encodeRawKey } from '../../../model/key.ts';
import { ACCOUNTS_TABLE, decodeRow, encodeRow, isEncodedRow } from '../../../model/table-row.ts';
import { paddedValue } from '../../../model/value.ts';
import type { ConsoleAnswer, TxnPurpose } from '../../../model/words/clients.ts';
import type { Mutation } from '../../tikv/msg.ts';
import type { TxnPlan } from '../../tikv-client/txn/host.ts';
import type { OpSpec } from '../client-thread.ts';

/** A workload's transaction: the keys that it reads, and the program that computes its writes. Immutable. */
export interface TxnSpec extends OpSpec, TxnPlan {
  readonly op: 'txn';
  readonly purpose: TxnPurpose;
  readonly program: Program;
  /** True for a stale read, which need not see what was committed before it began. */
  readonly isOfPast?: boolean;
}

export type Program =
  /** Reads only. */
  | { readonly type: 'read' }
  /** Writes the first key back as it was read, which proves that writes work without changing any data. */
  | { readonly type: 'probe' }
  /**
   * Writes the first key back as it was read, but only if the row exists. `probe` would delete a missing row, which produces nothing in a
   * changefeed's queue, file or database.
   */
  | { readonly type: 'rewrite' }
  /** Creates the accounts that were read, unless they exist. */
  | { readonly type: 'open'; readonly balance: number; readonly note: string }
  /** Moves `amount` from the first account that was read to the second. */
  | { readonly type: 'transfer'; readonly amount: number; readonly note: string }
  /** Writes one row for each key that was read. A missing row is inserted, and an existing row is updated or deleted. */
  | { readonly type: 'rows'; readonly rows: readonly { readonly value: string; readonly deletes: boolean }[] }
  /** Writes a DDL job's row in the job table, unless an earlier attempt has written it. */
  | { readonly type: 'job'; readonly job: DdlJob }
  /** Reads lists and appends to them, in the order of `steps`. A list is stored as its elements, separated by spaces. */
  | {
      readonly type: 'append';
      readonly steps: readonly { readonly key: string; readonly appends: boolean }[];
    }
  | Script;

/** A named transaction, which an application drives statement by statement. */
export interface Script {
  readonly type: 'script';
  readonly name: string;
  /** The transaction's UPDATE statements that have started, oldest first. */
  readonly updates: readonly Update[];
  /** The statements that wait to run, each with the text that the user typed. */
  readonly queue: readonly { readonly statement: Statement; readonly typed: string }[];
  /** The total time that the application waited for the finished statements. */
  readonly busyUs: number;
}

export type Statement = Update | { readonly type: 'commit' | 'rollback' };

/**
 * An UPDATE statement that sets the note column of bank accounts. With `amount`, it also moves that amount from the first account to the
 * second, if the balance suffices.
 */
interface Update {
  readonly type: 'update';
  readonly keys: readonly string[];
  readonly noteBytes: number;
  readonly amount?: number;
}

/** Returns the list element that step number `step` of a list-append transaction appends. It is unique in the run. */
export function elementOf(request: number, step: number): number {
  return request * 10 + step;
}

/** True if the transaction is meant to write, even if the values that it reads leave nothing to write. */
export function mayWrite({ program }: TxnSpec): boolean {
  return program.type === 'append' ? program.steps.some(({ appends }) => appends) : program.type !== 'read';
}

/** Returns the mutations of a transaction that has read `values`. There may be none. */
export function mutationsOf(
  spec: TxnSpec,
  values: readonly (string | null)[],
  request: number,
): readonly Mutation[] {
  const { program, reads } = spec;
  switch (program.type) {
    case 'read':
      return [];
    case 'probe': {
      const [value = null] = values;
      return [{ op: value === null ? 'delete' : 'put', key: reads[0] ?? '', value }];
    }
    case 'rewrite': {
      const [value = null] = values;
      return value === null ? [] : [{ op: 'put', key: reads[0] ?? '', value }];
    }
    case 'open': {
      const row = encodeRow(ACCOUNTS_TABLE, [program.balance, program.note]);
      return reads.filter((_key, i) => values[i] === null).map((key) => ({ op: 'insert', key, value: row }));
    }
    case 'rows':
      return program.rows.map(({ value, deletes }, i): Mutation => {
        const key = reads[i] ?? '';
        if (values[i] === null) return { op: 'insert', key, value };
        return deletes ? { op: 'delete', key, value: null } : { op: 'put', key, value };
      });
    case 'job':
      return values[0] === null ? [{ op: 'insert', key: reads[0] ?? '', value: encodeJob(program.job) }] : [];
    case 'append':
      return reads
        .flatMap((key, i): Mutation[] => {
          const appendedElements = program.steps.flatMap((step, index) =>
            step.appends && step.key === key ? [elementOf(request, index)] : [],
          );
          const value = `${values[i] ?? ''} ${appendedElements.join(' ')}`.trim();
          return appendedElements.length === 0 ? [] : [{ op: 'put', key, value }];
        })
        .sort((a, b) => (encodeRawKey(a.key) < encodeRawKey(b.key) ? -1 : 1));
    case 'script':
      return updatedRows(program, reads, values);
    case 'transfer': {
      const [from, to] = values.map(balanceOf);
      if (from === null || from === undefined || to === null || to === undefined) return [];
      if (from < program.amount) return [];
      const puts = [from - program.amount, to + program.amount].map((balance, i): Mutation => {
        const value = encodeRow(ACCOUNTS_TABLE, [balance, program.note]);
        return { op: 'put', key: reads[i] ?? '', value };
      });
      // The mutations are in key order, as they are in TiDB's write buffer. The first is the primary.
      return encodeRawKey(reads[0] ?? '') < encodeRawKey(reads[1] ?? '') ? puts : puts.reverse();
    }
  }
}

/**
 * Computes the balances and notes after a named transaction's UPDATE statements, from the values that it has read. `isSkipped` is true if
 * the last statement is a transfer that moved no money.
 */
function applyUpdates(
  { name, updates }: Script,
  reads: readonly string[],
  values: readonly (string | null)[],
) {
  const balances = new Map(reads.map((key, i) => [key, balanceOf(values[i] ?? null)]));
  const notes = new Map<string, string>();
  let isSkipped = false;
  for (const { keys, noteBytes, amount } of updates) {
    const note = paddedValue(name, noteBytes);
    for (const key of keys) notes.set(key, note);
    const [payer = '', payee = ''] = keys;
    const [payerBalance = null, payeeBalance = null] = [balances.get(payer), balances.get(payee)];
    isSkipped = amount !== undefined;
    if (amount === undefined || payerBalance === null || payeeBalance === null || payerBalance < amount)
      continue;
    balances.set(payer, payerBalance - amount).set(payee, payeeBalance + amount);
    isSkipped = false;
  }
  return { balances, notes, isSkipped };
}

/** Returns the result that the user sees for a named transaction's last UPDATE statement, once that statement has read its rows. */
export function answerToUpdate(
  script: Script,
  reads: readonly string[],
  values: readonly (string | null)[],
): ConsoleAnswer {
  const { keys, amount } = must(script.updates.at(-1), 'an update');
  const updatedStatement = ['answer.txn-updated', keys.length] as const;
  if (amount === undefined) return updatedStatement;
  const { balances, isSkipped } = applyUpdates(script, reads, values);
  const doAccountsExist = keys.every((key) => balances.get(key) !== null);
  return isSkipped
    ? ['answer.txn-not-moved', doAccountsExist ? (balances.get(keys[0] ?? '') ?? null) : null]
    : updatedStatement;
}

/**
 * Returns the mutations of a named transaction. An account that does not exist gets a delete, which changes nothing but releases the row's
 * lock like any other write.
 */
function updatedRows(
  script: Script,
  reads: readonly string[],
  values: readonly (string | null)[],
): Mutation[] {
  const { balances, notes } = applyUpdates(script, reads, values);
  return [...balances].map(([key, balance]) =>
    balance === null
      ? { op: 'delete', key, value: null }
      : { op: 'put', key, value: encodeRow(ACCOUNTS_TABLE, [balance, notes.get(key) ?? '']) },
  );
}

function balanceOf(value: string | null): number | null {
  const [cell] = value !== null && isEncodedRow(value) ? decodeRow(ACCOUNTS_TABLE, value) : [];
  return typeof cell === 'number' ? cell : null;
}
