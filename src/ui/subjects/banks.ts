import type { ScenarioDoc } from '../../scenario/document/document.ts';

/** The range of account numbers that one bank workload uses. */
export interface Bank {
  readonly first: number;
  readonly count: number;
}

/** The banks of the upstream cluster. */
export function banksOf({ workload }: ScenarioDoc): Bank[] {
  return workload.flatMap((spec) =>
    spec.kind === 'bank' && (spec.cluster ?? 'upstream') === 'upstream'
      ? [{ first: spec.firstAccount ?? 0, count: spec.accounts }]
      : [],
  );
}

/** Returns the highest account number plus one; 0 without a bank. */
export function accountsEndOf(scenario: ScenarioDoc): number {
  return Math.max(0, ...banksOf(scenario).map(({ first, count }) => first + count));
}
