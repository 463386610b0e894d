import { must } from '../../../base/assert.ts';
import { encodeJob } from '../../../model/catalogue.ts';
import type { DdlJob } from '../../../model/catalogue.ts';
import { encodeRawKey } from '../../../model/key.ts';
import { ACCOUNTS_TABLE, decodeRow, encodeRow, isEncodedRow } from '../../../model/table-row.ts';
import { paddedValue } from '../../../model/value.ts';
import type { ConsoleAnswer, TxnPurpose } from '../../../model/words/clients.ts';
import type { Mutation } from '../../tikv/msg.ts';
import type { TxnPlan } from '../../tikv-client/txn/host.ts';
import type { OpSpec } from '../slot.ts';

/** A transaction of a workload: what it reads, and what it makes of that. Frozen. */
export interface TxnSpec extends OpSpec, TxnPlan {
  readonly op: 'txn';
  readonly purpose: TxnPurpose;
  readonly program: Program;
  /** It reads as of an earlier moment, and so need not see what was committed before it began. */
  readonly isOfPast?: boolean;
}

export type Program =
  /** Reads only. */
  | { readonly type: 'read' }
  /** Writes the first key back as it was read. */
  | { readonly type: 'probe' }
  /** The same, but only a row that is there. The deletion of a missing row reaches no queue, file or database. */
  | { readonly type: 'rewrite' }
  /** Creates the accounts that are read, unless they are there. */
  | { readonly type: 'open'; readonly balance: number; readonly note: string }
  /** From the first account that is read to the second. */
  | { readonly type: 'transfer'; readonly amount: number; readonly note: string }
  /** One for each key that is read: a row that is not there is inserted, and one that is there is updated or deleted. */
  | { readonly type: 'rows'; readonly rows: readonly { readonly value: string; readonly deletes: boolean }[] }
  /** Writes the row of a schema change, unless an earlier attempt has. */
  | { readonly type: 'job'; readonly job: DdlJob }
  /** Reads and appends, in this order. A list is its elements with spaces between them. */
  | {
      readonly type: 'append';
      readonly steps: readonly { readonly key: string; readonly appends: boolean }[];
    }
  | Script;

/** A named transaction, which an application drives statement by statement. */
export interface Script {
  readonly type: 'script';
  readonly name: string;
  /** Those that have begun. */
  readonly updates: readonly Update[];
  /** Statements that wait for their turn, and how they were typed. */
  readonly queue: readonly { readonly statement: Statement; readonly typed: string }[];
  /** For how long the application has waited for the statements that are done. */
  readonly busyUs: number;
}

export type Statement = Update | { readonly type: 'commit' | 'rollback' };

/** Gives accounts a new note. With `amount`, it moves that from the first to the second, if the first has as much. */
export interface Update {
  readonly type: 'update';
  readonly keys: readonly string[];
  readonly noteBytes: number;
  readonly amount?: number;
}

/** What a step appends: no other step of the run has the same. */
export function elementOf(request: number, step: number): number {
  return request * 10 + step;
}

/** It is meant as a write, even if what it reads leaves it nothing to do. */
export function mayWrite({ program }: TxnSpec): boolean {
  return program.type === 'append' ? program.steps.some(({ appends }) => appends) : program.type !== 'read';
}

/** What to write, given what was read; nothing when there is nothing to do. */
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
          const added = program.steps.flatMap((step, index) =>
            step.appends && step.key === key ? [elementOf(request, index)] : [],
          );
          const value = `${values[i] ?? ''} ${added.join(' ')}`.trim();
          return added.length === 0 ? [] : [{ op: 'put', key, value }];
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
      // As out of TiDB's buffer: in key order, and the first one is the primary.
      return encodeRawKey(reads[0] ?? '') < encodeRawKey(reads[1] ?? '') ? puts : puts.reverse();
    }
  }
}

/** Carries a script's updates out on what it has read. `isSkipped`: the last one is a transfer that moved nothing. */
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
    const [has = null, gets = null] = [balances.get(payer), balances.get(payee)];
    isSkipped = amount !== undefined;
    if (amount === undefined || has === null || gets === null || has < amount) continue;
    balances.set(payer, has - amount).set(payee, gets + amount);
    isSkipped = false;
  }
  return { balances, notes, isSkipped };
}

/** The answer to a script's last update, which has read its rows. */
export function answerToUpdate(
  script: Script,
  reads: readonly string[],
  values: readonly (string | null)[],
): ConsoleAnswer {
  const { keys, amount } = must(script.updates.at(-1), 'an update');
  const updated = ['answer.txn-updated', keys.length] as const;
  if (amount === undefined) return updated;
  const { balances, isSkipped } = applyUpdates(script, reads, values);
  const isOpened = keys.every((key) => balances.get(key) !== null);
  return isSkipped
    ? ['answer.txn-not-moved', isOpened ? (balances.get(keys[0] ?? '') ?? null) : null]
    : updated;
}

/** An account that has not been opened is deleted, which changes nothing and releases its lock like any other write. */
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
