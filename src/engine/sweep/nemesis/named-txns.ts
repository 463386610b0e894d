import type { Rng } from '../../../base/rng.ts';
import type { Action } from '../../../model/command.ts';
import type { BankWorkload } from '../../../scenario/workloads/bank.ts';
import { oneOf } from './chance.ts';

/** Draws the statements of a named transaction on a bank's accounts, which holds rows, transfers money, or is large. */
export function drawNamedTxn(txn: string, { firstAccount = 0, accounts }: BankWorkload, rng: Rng): Action[] {
  const drawUpdate = (): Action => {
    const offset = rng.below(accounts);
    const account = firstAccount + offset;
    if (rng.chance(1, 3))
      return {
        do: 'txnUpdate',
        txn,
        account,
        rows: rng.between(1, accounts - offset),
        rowBytes: oneOf([0, 300, 9_000], rng),
      };
    const to = firstAccount + ((offset + rng.between(1, accounts - 1)) % accounts);
    return { do: 'txnUpdate', txn, account, ...(rng.chance(1, 2) && { to, amount: rng.between(1, 10) }) };
  };
  return [
    { do: 'txnBegin', txn, ...(rng.chance(1, 5) && { mode: 'optimistic' }) },
    ...Array.from({ length: rng.between(1, 3) }, drawUpdate),
    { do: rng.chance(1, 4) ? 'txnRollback' : 'txnCommit', txn },
  ];
}
