import * as v from 'valibot';
import { US_PER_MS } from '../../model/time.ts';
import {
  nameSchema,
  withDefault,
  percentSchema,
  strictObjectSchema,
  durationSchema,
} from '../document/schema-parts.ts';
import { endTimeProblem, keyCountSchema, threadCountSchema, valueBytesSchema } from './parts.ts';
import type { WorkloadProblem } from './parts.ts';

/** This open-loop workload sends RawKV puts, gets and deletes at random intervals. */
export interface MixedWorkload {
  /** The kind of workload. */
  readonly kind: 'mixed';
  /** The workload's name. */
  readonly id: string;
  /** The number of concurrent threads, each running one operation at a time. */
  readonly threads: number;
  /** How many keys there are. They are spread evenly over the alphabet, and divided among the threads. */
  readonly keys: number;
  /** When the workload starts. */
  readonly startAtUs: number;
  /** No operation starts after this time; 0: no end. */
  readonly endAtUs: number;
  /** Mean time between operations of one thread. */
  readonly thinkUs: number;
  /** The percentage of operations that are gets. */
  readonly readPercent: number;
  /** The percentage of operations that are deletes. Those that are neither gets nor deletes are puts. */
  readonly deletePercent: number;
  /** The size of each value. */
  readonly valueBytes: number;
}

export const DEFAULT_MIXED = {
  threads: 8,
  keys: 100,
  startAtUs: 0,
  endAtUs: 0,
  thinkUs: 20 * US_PER_MS,
  readPercent: 50,
  deletePercent: 0,
  valueBytes: 1_024,
} as const;

export const mixedSchema = strictObjectSchema({
  kind: v.literal('mixed'),
  id: nameSchema,
  threads: withDefault(threadCountSchema, DEFAULT_MIXED.threads),
  keys: withDefault(keyCountSchema, DEFAULT_MIXED.keys),
  startAtUs: withDefault(durationSchema(), DEFAULT_MIXED.startAtUs),
  endAtUs: withDefault(durationSchema(), DEFAULT_MIXED.endAtUs),
  thinkUs: withDefault(durationSchema(), DEFAULT_MIXED.thinkUs),
  readPercent: withDefault(percentSchema, DEFAULT_MIXED.readPercent),
  deletePercent: withDefault(percentSchema, DEFAULT_MIXED.deletePercent),
  valueBytes: withDefault(valueBytesSchema, DEFAULT_MIXED.valueBytes),
});

export function mixedProblem(spec: MixedWorkload): WorkloadProblem | null {
  if (spec.readPercent + spec.deletePercent > 100) {
    return {
      field: 'deletePercent',
      expected: `at most ${100 - spec.readPercent} together with ${spec.readPercent}% reads`,
      got: spec.deletePercent,
    };
  }
  return endTimeProblem(spec);
}
