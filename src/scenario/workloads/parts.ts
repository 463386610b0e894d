import { LIMITS } from '../document/limits.ts';
import { whole } from '../document/schema-parts.ts';

/** The schema of a workload's thread count. */
export const threads = whole(1, LIMITS.threads);
export const keys = whole(1, LIMITS.keys);
export const valueBytes = whole(0, LIMITS.valueBytes);

/** A validation error that a workload's schema cannot find: the field, what was expected, and its actual value. */
export interface WorkloadProblem {
  readonly field: string;
  readonly expected: string;
  readonly got: unknown;
}

export function endProblem(spec: {
  readonly startAtUs: number;
  readonly endAtUs: number;
}): WorkloadProblem | null {
  if (spec.endAtUs === 0 || spec.endAtUs >= spec.startAtUs) return null;
  return {
    field: 'endAtUs',
    expected: `0 or a moment after startAtUs (${spec.startAtUs})`,
    got: spec.endAtUs,
  };
}
