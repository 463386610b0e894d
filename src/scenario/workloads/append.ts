import * as v from 'valibot';
import { US_PER_MS } from '../../model/time.ts';
import {
  booleanSchema,
  nameSchema,
  withDefault,
  percentSchema,
  strictObjectSchema,
  durationSchema,
  integerSchema,
} from '../document/schema-parts.ts';
import { threadCountSchema } from './parts.ts';
import { TIDB_DEFAULTS } from '../../model/txn.ts';

/** This workload runs transactions that read and append to lists, from which the Elle checker infers the order of versions (docs/guides/sweeps.md#client-histories). */
export interface AppendWorkload {
  /** The kind of workload. */
  readonly kind: 'append';
  /** The workload's name. */
  readonly id: string;
  /** The number of concurrent threads, each running one transaction at a time. */
  readonly threads: number;
  /** Lists in use at a time: the records `t2_r0`, `t2_r1000000`, and so on. */
  readonly lists: number;
  /** The maximum number of reads and appends in one transaction. */
  readonly steps: number;
  /** The percentage of steps that are appends. The others are reads. */
  readonly appendPercent: number;
  /** After this many transactions each list is replaced by the next record, which keeps reads short. */
  readonly rotateAfter: number;
  /** When the workload starts. */
  readonly startAtUs: number;
  /** No transaction starts after this time; 0: no end. */
  readonly endAtUs: number;
  /** Mean pause of a thread after each transaction. */
  readonly thinkUs: number;
  /**
   * The TTL of a transaction's locks, in milliseconds. It is short by default, since two transactions that each hold a lock which the other
   * wants wait for this long.
   */
  readonly lockTtlMs: number;
  /**
   * Whether a transaction is committed as soon as all its locks are written, without waiting for the commit of its primary key
   * (TiDB 5.0).
   */
  readonly asyncCommit: boolean;
  /** Whether a transaction whose keys make one batch in one Region commits with that one request, and writes no lock. */
  readonly onePc: boolean;
}

export const DEFAULT_APPEND = {
  threads: 4,
  lists: 5,
  steps: 4,
  appendPercent: 50,
  rotateAfter: 50,
  startAtUs: 0,
  endAtUs: 0,
  thinkUs: 20 * US_PER_MS,
  lockTtlMs: 100,
  asyncCommit: TIDB_DEFAULTS.asyncCommit,
  onePc: TIDB_DEFAULTS.onePc,
} as const;

export const appendSchema = strictObjectSchema({
  kind: v.literal('append'),
  id: nameSchema,
  threads: withDefault(threadCountSchema, DEFAULT_APPEND.threads),
  lists: withDefault(integerSchema(1, 1_000), DEFAULT_APPEND.lists),
  // At most ten steps, because an appended element ends with its step's number as one digit.
  steps: withDefault(integerSchema(1, 10), DEFAULT_APPEND.steps),
  appendPercent: withDefault(percentSchema, DEFAULT_APPEND.appendPercent),
  rotateAfter: withDefault(integerSchema(10, 1_000), DEFAULT_APPEND.rotateAfter),
  startAtUs: withDefault(durationSchema(), DEFAULT_APPEND.startAtUs),
  endAtUs: withDefault(durationSchema(), DEFAULT_APPEND.endAtUs),
  thinkUs: withDefault(durationSchema(), DEFAULT_APPEND.thinkUs),
  lockTtlMs: withDefault(integerSchema(1, 120_000), DEFAULT_APPEND.lockTtlMs),
  asyncCommit: withDefault(booleanSchema, DEFAULT_APPEND.asyncCommit),
  onePc: withDefault(booleanSchema, DEFAULT_APPEND.onePc),
});
