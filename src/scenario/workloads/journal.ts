import * as v from 'valibot';
import { US_PER_MS } from '../../model/time.ts';
import { TXN_MODES, TIDB_DEFAULTS } from '../../model/txn.ts';
import type { TxnMode } from '../../model/txn.ts';
import {
  filterRulesSchema,
  booleanSchema,
  nameSchema,
  enumSchema,
  withDefault,
  percentSchema,
  strictObjectSchema,
  durationSchema,
  integerSchema,
} from '../document/schema-parts.ts';
import { threadCountSchema } from './parts.ts';

/** This workload runs transactions that insert, update and delete rows in the `cluster.tables` tables and in any tables created later. */
export interface JournalWorkload {
  /** The kind of workload. */
  readonly kind: 'journal';
  /** The workload's name. */
  readonly id: string;
  /** The number of concurrent threads, each running one transaction at a time. */
  readonly threads: number;
  /** Filter rules for the tables that the workload writes to, such as `bank.journal`. Default: all. It never writes to the accounts. */
  readonly tables?: readonly string[];
  /** Primary keys in use in each table. A row that is not there is inserted. */
  readonly rows: number;
  /** The percentage of writes to an existing row that delete it. The others update it. */
  readonly deletePercent: number;
  /** When the workload starts. */
  readonly startAtUs: number;
  /** No transaction starts after this time; 0: no end. */
  readonly endAtUs: number;
  /** Mean pause of a thread after each transaction. */
  readonly thinkUs: number;
  /** How often the workload looks for schema changes. Until then it writes with its cached schema. */
  readonly reloadUs: number;
  /** The TTL of an optimistic transaction's locks, in milliseconds. */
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
}

export const DEFAULT_JOURNAL = {
  threads: 2,
  rows: 20,
  deletePercent: 25,
  startAtUs: 0,
  endAtUs: 0,
  thinkUs: 40 * US_PER_MS,
  reloadUs: 100 * US_PER_MS,
  lockTtlMs: 500,
  ...TIDB_DEFAULTS,
} as const;

export const journalSchema = strictObjectSchema({
  kind: v.literal('journal'),
  id: nameSchema,
  threads: withDefault(threadCountSchema, DEFAULT_JOURNAL.threads),
  tables: v.exactOptional(filterRulesSchema),
  rows: withDefault(integerSchema(1, 1_000), DEFAULT_JOURNAL.rows),
  deletePercent: withDefault(percentSchema, DEFAULT_JOURNAL.deletePercent),
  startAtUs: withDefault(durationSchema(), DEFAULT_JOURNAL.startAtUs),
  endAtUs: withDefault(durationSchema(), DEFAULT_JOURNAL.endAtUs),
  thinkUs: withDefault(durationSchema(), DEFAULT_JOURNAL.thinkUs),
  reloadUs: withDefault(durationSchema(US_PER_MS), DEFAULT_JOURNAL.reloadUs),
  lockTtlMs: withDefault(integerSchema(1, 120_000), DEFAULT_JOURNAL.lockTtlMs),
  asyncCommit: withDefault(booleanSchema, DEFAULT_JOURNAL.asyncCommit),
  onePc: withDefault(booleanSchema, DEFAULT_JOURNAL.onePc),
  mode: withDefault(enumSchema(TXN_MODES), DEFAULT_JOURNAL.mode),
});
