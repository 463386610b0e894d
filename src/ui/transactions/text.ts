import { isRowKey, tableOfKey } from '../../model/record-key.ts';
import { ACCOUNTS_TABLE } from '../../model/table-row.ts';
import type { SimTime } from '../../model/time.ts';
import type { LockRow, TxnPhase } from '../../model/txn.ts';
import { shortKey } from '../base/short-text.ts';
import { labelFont, textWidth } from '../base/text-width.ts';
import { say } from '../strings/index.ts';
import { accountNumber } from '../subjects/accounts.ts';
import type { DrawnTxn } from '../subjects/transactions.ts';

/** A transaction with at most this many rows shows no progress count, since its commit is over before a count could be read. */
const FEW_ROWS = 8;

export function rowName(key: string): string {
  return isRowKey(key) && tableOfKey(key) === ACCOUNTS_TABLE.id
    ? say.names.account(accountNumber(key))
    : shortKey(key);
}

export function countPrewritten(locks: readonly LockRow[]): number {
  return locks.reduce((sum, { kind, count }) => sum + (kind === 'prewritten' ? count : 0), 0);
}

/** Returns the width of bold text at the font size `--txn-words`, plus a little padding on both sides. */
export function txnLabelWidth(words: string, unit: number): number {
  return textWidth(words, labelFont(12.5, unit, 600)) + 4;
}

/** Returns the first of the texts in `choices` that fits in `room` pixels; '' if none does. */
export function firstFittingText(choices: readonly string[], room: number, unit: number): string {
  return choices.find((words) => txnLabelWidth(words, unit) <= room) ?? '';
}

/** Describes what a transaction is doing now, for its label (pill) in the client's row. */
export function txnStateText({ open, timeline, wait, leaderLocks }: DrawnTxn, now: SimTime): string {
  const words = say.txn.state;
  if (wait !== undefined) return wait.isDeadlock ? words.deadlock : words.waits(rowName(wait.key));
  if (open === undefined) {
    if (leaderLocks.length > 0) return words.gone;
    return timeline?.end?.is === 'aborted' ? say.txn.strip.ends.aborted : words.committed;
  }
  const [locks, isLarge] = [countPrewritten(leaderLocks), open.keys > FEW_ROWS];
  const byPhase: Readonly<Record<TxnPhase, string>> = {
    'start-ts': words.begins,
    idle: words.idle(now - open.since),
    read: words.reads,
    lock: words.locks,
    'for-update-ts': words.locks,
    release: words.locks,
    'min-commit-ts': words.commits,
    prewrite: isLarge ? words.prewritten(locks, open.keys) : words.commits,
    'commit-ts': words.commits,
    commit: words.commits,
    secondaries: isLarge ? words.locksLeft(locks) : words.committed,
    rollback: words.rollsBack,
    cleanup: words.rollsBack,
  };
  return byPhase[open.phase];
}
