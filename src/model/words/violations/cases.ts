import type { ViolationStatement } from './index.ts';

type ViolationId = ViolationStatement[0];

/** One row of a table that gives something for some kinds of violation. */
export interface Case<T> {
  readonly ids: readonly ViolationId[];
  readonly answer: (says: never) => T;
}

/** `answer` sees the parameters that the violations named in `ids` have. */
export function when<Id extends ViolationId, T>(
  ids: readonly Id[],
  answer: (says: Extract<ViolationStatement, readonly [Id, ...unknown[]]>) => T,
): Case<T> {
  return { ids, answer };
}

export function answerFor<T>(cases: readonly Case<T>[], says: ViolationStatement): T | undefined {
  return cases.find(({ ids }) => ids.includes(says[0]))?.answer(says as never);
}
