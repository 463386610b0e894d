import * as v from 'valibot';
import {
  booleanSchema,
  nameSchema,
  withDefault,
  strictObjectSchema,
  durationSchema,
} from '../document/schema-parts.ts';
import { keyCountSchema, threadCountSchema, valueBytesSchema } from './parts.ts';

/**
 * Each thread has its own keys. It writes a value v to a key, immediately writes v+1, and then reads the key back. With `pauseBetweenUs`, the threads write v to every key, pause, and then write v+1 to every key. The `rawkv-case-2-between` scenario creates its changefeed during that pause.
 */
export interface CounterWorkload {
  /** The kind of workload. */
  readonly kind: 'counter';
  /** The workload's name. */
  readonly id: string;
  /** The number of concurrent threads, each running one operation at a time. */
  readonly threads: number;
  /** Keys per thread. */
  readonly keys: number;
  /** When the workload starts. */
  readonly startAtUs: number;
  /** The mean pause of a thread between its operations. */
  readonly thinkUs: number;
  /** The pause between the two phases; 0: there is only one phase. */
  readonly pauseBetweenUs: number;
  /** Whether each key is read after its second put. */
  readonly readBack: boolean;
  /** The size of each value. */
  readonly valueBytes: number;
}

export const DEFAULT_COUNTER = {
  threads: 8,
  keys: 6,
  startAtUs: 0,
  thinkUs: 0,
  pauseBetweenUs: 0,
  readBack: true,
  valueBytes: 64,
} as const;

export const counterSchema = strictObjectSchema({
  kind: v.literal('counter'),
  id: nameSchema,
  threads: withDefault(threadCountSchema, DEFAULT_COUNTER.threads),
  keys: withDefault(keyCountSchema, DEFAULT_COUNTER.keys),
  startAtUs: withDefault(durationSchema(), DEFAULT_COUNTER.startAtUs),
  thinkUs: withDefault(durationSchema(), DEFAULT_COUNTER.thinkUs),
  pauseBetweenUs: withDefault(durationSchema(), DEFAULT_COUNTER.pauseBetweenUs),
  readBack: withDefault(booleanSchema, DEFAULT_COUNTER.readBack),
  valueBytes: withDefault(valueBytesSchema, DEFAULT_COUNTER.valueBytes),
});
