import type { MarkRow } from '../../model/series.ts';

/** A check that found something: the first time, and how often. */
export interface FirstViolation {
  readonly mark: MarkRow;
  readonly times: number;
}

/** One entry a check: a promise that is broken with every write is one piece of news. */
export function firstViolations(marks: readonly MarkRow[]): readonly FirstViolation[] {
  const found = new Map<string, FirstViolation>();
  for (const mark of marks) {
    if (mark.kind !== 'violation') continue;
    const check = typeof mark.says === 'string' ? mark.says : (mark.says[0].split('.')[0] ?? '');
    const known = found.get(check);
    found.set(check, { mark: known?.mark ?? mark, times: (known?.times ?? 0) + 1 });
  }
  return [...found.values()];
}
