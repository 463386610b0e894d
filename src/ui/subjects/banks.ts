import type { ScenarioDoc } from '../../scenario/document/document.ts';

/** The range of account numbers that one bank workload uses. */
export interface BankAccountRange {
  readonly first: number;
  readonly count: number;
}

/** The banks of the upstream cluster. */
export function bankAccountRangesOf({ workload }: ScenarioDoc): BankAccountRange[] {
  return workload.flatMap((spec) =>
    spec.kind === 'bank' && (spec.cluster ?? 'upstream') === 'upstream'
      ? [{ first: spec.firstAccount ?? 0, count: spec.accounts }]
      : [],
  );
}

/** Returns the highest account number plus one; 0 without a bank. */
export function accountNumberUpperBound(scenario: ScenarioDoc): number {
  return Math.max(0, ...bankAccountRangesOf(scenario).map(({ first, count }) => first + count));
}
