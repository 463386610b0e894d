import * as v from 'valibot';
import { LIMITS } from '../document/limits.ts';
import {
  nameSchema,
  enumSchema,
  withDefault,
  strictObjectSchema,
  durationSchema,
  integerSchema,
} from '../document/schema-parts.ts';
import { endTimeProblem, threadCountSchema } from './parts.ts';
import type { WorkloadProblem } from './parts.ts';

/** This workload runs one of the YCSB core workloads (A, B, C, D or F) against a single table. */
export interface YcsbWorkload {
  /** The kind of workload. */
  readonly kind: 'ycsb';
  /** The workload's name. */
  readonly id: string;
  /**
   * Which of YCSB's workloads is run. `a`: 50% reads, and updates. `b`: 95% reads, and updates. `c`: only reads. `d`: 95% reads, and
   * inserts. `f`: 50% reads, and read-modify-writes.
   */
  readonly mix: 'a' | 'b' | 'c' | 'd' | 'f';
  /** The number of concurrent threads, each running one operation at a time. YCSB: `threadcount`. */
  readonly threads: number;
  /** Records loaded before the mix begins. YCSB: `recordcount`. */
  readonly records: number;
  /** Fields in each record. YCSB: `fieldcount`. */
  readonly fields: number;
  /** The size of each field. YCSB: `fieldlength`. */
  readonly fieldBytes: number;
  /** When the workload starts. */
  readonly startAtUs: number;
  /** Operations of all threads together, after the records are loaded; 0: no end. YCSB: `operationcount`. */
  readonly operations: number;
  /** No operation starts after this time; 0: no end. */
  readonly endAtUs: number;
  /** Operations per second of all threads together; 0: unthrottled. YCSB: `target`. */
  readonly targetOpsPerS: number;
  /**
   * How operations are spaced. `even`: by YCSB's throttle. `random`: an open loop of random arrivals, which needs
   * `targetOpsPerS`.
   */
  readonly arrivals: 'even' | 'random';
}

/** The defaults of a YCSB workload. As in YCSB itself, there are 1000 records of ten fields of 100 bytes. */
export const DEFAULT_YCSB = {
  mix: 'a',
  threads: 16,
  records: 1_000,
  fields: 10,
  fieldBytes: 100,
  startAtUs: 0,
  operations: 0,
  endAtUs: 0,
  targetOpsPerS: 0,
  arrivals: 'even',
} as const;

export const ycsbSchema = strictObjectSchema({
  kind: v.literal('ycsb'),
  id: nameSchema,
  mix: withDefault(enumSchema(['a', 'b', 'c', 'd', 'f']), DEFAULT_YCSB.mix),
  threads: withDefault(threadCountSchema, DEFAULT_YCSB.threads),
  records: withDefault(integerSchema(1, LIMITS.keys), DEFAULT_YCSB.records),
  fields: withDefault(integerSchema(1, 100), DEFAULT_YCSB.fields),
  fieldBytes: withDefault(integerSchema(1, 10_000), DEFAULT_YCSB.fieldBytes),
  startAtUs: withDefault(durationSchema(), DEFAULT_YCSB.startAtUs),
  operations: withDefault(integerSchema(0, 1_000_000_000), DEFAULT_YCSB.operations),
  endAtUs: withDefault(durationSchema(), DEFAULT_YCSB.endAtUs),
  targetOpsPerS: withDefault(integerSchema(0, 1_000_000), DEFAULT_YCSB.targetOpsPerS),
  arrivals: withDefault(enumSchema(['even', 'random']), DEFAULT_YCSB.arrivals),
});

export function ycsbProblem(spec: YcsbWorkload): WorkloadProblem | null {
  if (spec.arrivals === 'random' && spec.targetOpsPerS === 0) {
    return { field: 'targetOpsPerS', expected: 'a rate for random arrivals', got: 0 };
  }
  return endTimeProblem(spec);
}
