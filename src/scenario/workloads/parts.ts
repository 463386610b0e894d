import { LIMITS } from '../document/limits.ts';
import { integerSchema } from '../document/schema-parts.ts';

/** The schema of a workload's thread count. */
export const threadCountSchema = integerSchema(1, LIMITS.threads);
export const keyCountSchema = integerSchema(1, LIMITS.keys);
export const valueBytesSchema = integerSchema(0, LIMITS.valueBytes);

/** A validation error that a workload's schema cannot find: the field, what was expected, and its actual value. */
export interface WorkloadProblem {
  readonly field: string;
  readonly expected: string;
  readonly got: unknown;
}

export function endTimeProblem(spec: {
  readonly startAtUs: number;
  readonly endAtUs: number;
}): WorkloadProblem | null {
  if (spec.endAtUs === 0 || spec.endAtUs >= spec.startAtUs) return null;
  return {
    field: 'endAtUs',
    expected: `0 or a time after startAtUs (${spec.startAtUs})`,
    got: spec.endAtUs,
  };
}
