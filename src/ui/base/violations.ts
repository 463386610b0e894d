import type { TimeAxisMark } from '../../model/series.ts';

/** The first violation of one check, and the number of that check's violations. */
export interface FirstViolation {
  readonly mark: TimeAxisMark;
  readonly times: number;
}

/** Groups violations into one entry per check, so that a guarantee that every write violates is reported once. */
export function firstViolations(marks: readonly TimeAxisMark[]): readonly FirstViolation[] {
  const firstByCheck = new Map<string, FirstViolation>();
  for (const mark of marks) {
    if (mark.kind !== 'violation') continue;
    const check = typeof mark.says === 'string' ? mark.says : (mark.says[0].split('.')[0] ?? '');
    const existingViolation = firstByCheck.get(check);
    firstByCheck.set(check, {
      mark: existingViolation?.mark ?? mark,
      times: (existingViolation?.times ?? 0) + 1,
    });
  }
  return [...firstByCheck.values()];
}
