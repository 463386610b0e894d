import * as v from 'valibot';
import { US_PER_MS } from '../../model/time.ts';
import {
  nameSchema,
  withDefault,
  strictObjectSchema,
  durationSchema,
  integerSchema,
} from '../document/schema-parts.ts';
import { threadCountSchema } from './parts.ts';

/** Each thread acquires and releases locks using compare-and-swap in atomic mode. */
export interface LocksWorkload {
  /** The kind of workload. */
  readonly kind: 'locks';
  /** The workload's name. */
  readonly id: string;
  /** The number of concurrent threads, each running one operation at a time. */
  readonly threads: number;
  /** How many locks the threads compete for. Each is one key. */
  readonly locks: number;
  /** When the workload starts. */
  readonly startAtUs: number;
  /** No operation starts after this time; 0: no end. */
  readonly endAtUs: number;
  /** The mean pause of a thread between its operations. */
  readonly thinkUs: number;
}

export const DEFAULT_LOCKS = {
  threads: 8,
  locks: 1,
  startAtUs: 0,
  endAtUs: 0,
  thinkUs: 5 * US_PER_MS,
} as const;

export const locksSchema = strictObjectSchema({
  kind: v.literal('locks'),
  id: nameSchema,
  threads: withDefault(threadCountSchema, DEFAULT_LOCKS.threads),
  locks: withDefault(integerSchema(1, 1_000), DEFAULT_LOCKS.locks),
  startAtUs: withDefault(durationSchema(), DEFAULT_LOCKS.startAtUs),
  endAtUs: withDefault(durationSchema(), DEFAULT_LOCKS.endAtUs),
  thinkUs: withDefault(durationSchema(), DEFAULT_LOCKS.thinkUs),
});
