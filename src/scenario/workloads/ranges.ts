import * as v from 'valibot';
import { US_PER_MS } from '../../model/time.ts';
import { LIMITS } from '../document/limits.ts';
import {
  keyBoundarySchema,
  listSchema,
  nameSchema,
  withDefault,
  strictObjectSchema,
  durationSchema,
  integerSchema,
} from '../document/schema-parts.ts';
import { endTimeProblem, threadCountSchema, valueBytesSchema } from './parts.ts';
import type { WorkloadProblem } from './parts.ts';

/** This workload distributes puts and gets across weighted key ranges, to mimic a real cluster's traffic. */
export interface RangesWorkload {
  /** The kind of workload. */
  readonly kind: 'ranges';
  /** The workload's name. */
  readonly id: string;
  /** The number of concurrent threads, each running one operation at a time. */
  readonly threads: number;
  /** The ranges of keys, with their weights. Each weight counts against the sum of all weights. */
  readonly ranges: readonly {
    /** The range's first key. A thread's key in it is `from`, `!` and the thread's number. */
    readonly from: string;
    /** The weight of puts in this range. */
    readonly puts: number;
    /** The weight of gets in this range. */
    readonly gets: number;
  }[];
  /** When the workload starts. */
  readonly startAtUs: number;
  /** No operation starts after this time; 0: no end. */
  readonly endAtUs: number;
  /** Mean time between operations of one thread. */
  readonly thinkUs: number;
  /** The size of each value. */
  readonly valueBytes: number;
}

export const DEFAULT_RANGES = {
  threads: 32,
  startAtUs: 0,
  endAtUs: 0,
  thinkUs: 400 * US_PER_MS,
  valueBytes: 128,
} as const;

const weightSchema = withDefault(integerSchema(0, 1_000_000), 0);
const range = strictObjectSchema({ from: keyBoundarySchema, puts: weightSchema, gets: weightSchema });

export const rangesSchema = strictObjectSchema({
  kind: v.literal('ranges'),
  id: nameSchema,
  threads: withDefault(threadCountSchema, DEFAULT_RANGES.threads),
  ranges: listSchema(range, LIMITS.regions, 1),
  startAtUs: withDefault(durationSchema(), DEFAULT_RANGES.startAtUs),
  endAtUs: withDefault(durationSchema(), DEFAULT_RANGES.endAtUs),
  thinkUs: withDefault(durationSchema(), DEFAULT_RANGES.thinkUs),
  valueBytes: withDefault(valueBytesSchema, DEFAULT_RANGES.valueBytes),
});

export function rangesProblem(spec: RangesWorkload): WorkloadProblem | null {
  if (spec.ranges.some(({ puts, gets }) => puts + gets > 0)) return endTimeProblem(spec);
  return { field: 'ranges', expected: 'a weight above 0', got: 0 };
}
