import type { ProcessId } from '../ids.ts';
import { TXN_MODES } from '../txn.ts';
import type { TxnMode } from '../txn.ts';
import type { TranslationsFor } from '../words/statement.ts';
import { declareAction, choiceParam, optional, param, rangeParam } from './declaration.ts';

/**
 * Actions for the statements of a transaction that the user begins by name, on a bank's accounts. The statements run in order, and an error
 * skips the rest.
 */

const TXN_PARAM = param('name', 'the name of the transaction');
const REFERENCE_SOURCE = 'client-go: txnkv/transaction/txn.go';

export const UPDATE_ROWS_MAX = 1_000;
/** The highest account number that a bank workload can have. */
const ACCOUNT_MAX = 9_999;

export const TXN_ACTIONS = {
  txnBegin: declareAction({
    words: 'Begin a named transaction, with TiDB’s defaults.',
    params: {
      txn: TXN_PARAM,
      mode: optional(choiceParam(TXN_MODES, 'pessimistic when omitted')),
      process: optional(param('process', 'the client that runs it; client-1 when omitted')),
    },
    says: ({ txn, mode = 'pessimistic', process = null }) => ['do.txn-begin', txn, mode, process],
    example: 'txnBegin txn=a',
    source: REFERENCE_SOURCE,
  }),
  txnUpdate: declareAction({
    words: 'Update accounts in a named transaction: rewrite their notes, or transfer money.',
    params: {
      txn: TXN_PARAM,
      account: rangeParam('number', 0, ACCOUNT_MAX, 'the first account, or the one that pays'),
      rows: optional(
        rangeParam('number', 1, UPDATE_ROWS_MAX, 'how many consecutive accounts; 1 when omitted'),
      ),
      rowBytes: optional(rangeParam('number', 0, 262_144, 'pad each note to this length')),
      to: optional(rangeParam('number', 0, ACCOUNT_MAX, 'the account that is paid')),
      amount: optional(
        rangeParam('number', 1, 1_000_000_000, 'the amount; nothing is transferred if the payer has less'),
      ),
    },
    says: ({ txn, account, rows = 1, to, amount }) =>
      to === undefined || amount === undefined
        ? ['do.txn-update', txn, account, rows]
        : ['do.txn-transfer', txn, amount, account, to],
    example: 'txnUpdate txn=a account=3',
    source: REFERENCE_SOURCE,
  }),
  txnCommit: declareAction({
    words: 'Commit a named transaction.',
    params: { txn: TXN_PARAM },
    says: ({ txn }) => ['do.txn-commit', txn],
    example: 'txnCommit txn=a',
    source: REFERENCE_SOURCE,
  }),
  txnRollback: declareAction({
    words: 'Roll back a named transaction.',
    params: { txn: TXN_PARAM },
    says: ({ txn }) => ['do.txn-rollback', txn],
    example: 'txnRollback txn=a',
    source: REFERENCE_SOURCE,
  }),
};

export type TxnActionSentences = {
  'do.txn-begin': [txn: string, mode: TxnMode, process: ProcessId | null];
  'do.txn-update': [txn: string, account: number, rows: number];
  'do.txn-transfer': [txn: string, amount: number, from: number, to: number];
  'do.txn-commit': [txn: string];
  'do.txn-rollback': [txn: string];
};

export const txnActionWords: TranslationsFor<TxnActionSentences> = {
  'do.txn-begin': (txn, mode, process) => (n) =>
    `begin the ${mode} transaction “${txn}”${process === null ? '' : ` on ${n.process(process)}`}`,
  'do.txn-update': (txn, account, rows) =>
    `update ${rows === 1 ? `account ${account}` : `accounts ${account} to ${account + rows - 1}`} in “${txn}”`,
  'do.txn-transfer': (txn, amount, from, to) =>
    `transfer ${amount} from account ${from} to account ${to} in “${txn}”`,
  'do.txn-commit': (txn) => `commit “${txn}”`,
  'do.txn-rollback': (txn) => `roll back “${txn}”`,
};
