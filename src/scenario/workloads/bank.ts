import * as v from 'valibot';
import type { ClusterName } from '../../model/ids.ts';
import { US_PER_MS } from '../../model/time.ts';
import { TXN_MODES, TIDB_DEFAULTS } from '../../model/txn.ts';
import type { TxnMode } from '../../model/txn.ts';
import {
  booleanSchema,
  nameSchema,
  enumSchema,
  withDefault,
  percentSchema,
  strictObjectSchema,
  durationSchema,
  integerSchema,
} from '../document/schema-parts.ts';
import { endTimeProblem, threadCountSchema, valueBytesSchema } from './parts.ts';
import type { WorkloadProblem } from './parts.ts';

/**
 * This workload runs transactions that either transfer money between accounts or sum all balances in a snapshot. The accounts are rows of one table (`t1_r0`, `t1_r1`, …).
 */
export interface BankWorkload {
  /** The kind of workload. */
  readonly kind: 'bank';
  /** The workload's name. */
  readonly id: string;
  /** The number of concurrent threads, each running one transaction at a time. */
  readonly threads: number;
  /** How many accounts there are. */
  readonly accounts: number;
  /** The number of the first account. Default: 0. */
  readonly firstAccount?: number;
  /** The cluster in which the workload runs. Default: upstream. The downstream cluster, `recovery`, accepts writes only with `bdrMode`. */
  readonly cluster?: ClusterName;
  /** The balance of each account at the start. */
  readonly balance: number;
  /** When the workload starts. */
  readonly startAtUs: number;
  /** No transaction starts after this time; 0: no end. */
  readonly endAtUs: number;
  /** Mean pause of a thread after each transaction. */
  readonly thinkUs: number;
  /** The percentage of transactions that sum all accounts instead of transferring money. */
  readonly sumPercent: number;
  /** The TTL of an optimistic transaction's locks, in milliseconds. The default is client-go's. */
  readonly lockTtlMs: number;
  /**
   * Whether a transaction is committed as soon as all its locks are written, without waiting for the commit of its primary key
   * (TiDB 5.0).
   */
  readonly asyncCommit: boolean;
  /** Whether a transaction whose keys make one batch in one Region commits with that one request, and writes no lock. */
  readonly onePc: boolean;
  /** `pessimistic`: a statement locks its rows before the commit, as in TiDB. Only transactions that write do so. */
  readonly mode: TxnMode;
  /** Whether a transaction renews its locks at half their TTL, as client-go's large transactions do. */
  readonly keepAlive: boolean;
  /** The size to which the note in each account is padded, to make rows larger. */
  readonly noteBytes: number;
}

export const DEFAULT_BANK = {
  threads: 4,
  accounts: 10,
  balance: 100,
  startAtUs: 0,
  endAtUs: 0,
  thinkUs: 20 * US_PER_MS,
  sumPercent: 20,
  lockTtlMs: 3_000,
  ...TIDB_DEFAULTS,
  keepAlive: false,
  noteBytes: 0,
} as const;

export const ACCOUNTS_MAX = 1_000;
const FIRST_ACCOUNT_MAX = 9_000;
const BALANCE_MAX = 1_000_000_000;

export const bankSchema = strictObjectSchema({
  kind: v.literal('bank'),
  id: nameSchema,
  threads: withDefault(threadCountSchema, DEFAULT_BANK.threads),
  accounts: withDefault(integerSchema(2, ACCOUNTS_MAX), DEFAULT_BANK.accounts),
  firstAccount: v.exactOptional(integerSchema(0, FIRST_ACCOUNT_MAX)),
  cluster: v.exactOptional(enumSchema(['upstream', 'recovery'])),
  balance: withDefault(integerSchema(0, BALANCE_MAX), DEFAULT_BANK.balance),
  startAtUs: withDefault(durationSchema(), DEFAULT_BANK.startAtUs),
  endAtUs: withDefault(durationSchema(), DEFAULT_BANK.endAtUs),
  thinkUs: withDefault(durationSchema(), DEFAULT_BANK.thinkUs),
  sumPercent: withDefault(percentSchema, DEFAULT_BANK.sumPercent),
  lockTtlMs: withDefault(integerSchema(1, 120_000), DEFAULT_BANK.lockTtlMs),
  asyncCommit: withDefault(booleanSchema, DEFAULT_BANK.asyncCommit),
  onePc: withDefault(booleanSchema, DEFAULT_BANK.onePc),
  mode: withDefault(enumSchema(TXN_MODES), DEFAULT_BANK.mode),
  keepAlive: withDefault(booleanSchema, DEFAULT_BANK.keepAlive),
  noteBytes: withDefault(valueBytesSchema, DEFAULT_BANK.noteBytes),
});

export function bankProblem(spec: BankWorkload): WorkloadProblem | null {
  return endTimeProblem(spec);
}
