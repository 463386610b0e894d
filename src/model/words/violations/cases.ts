import type { ViolationStatement } from './index.ts';

type ViolationId = ViolationStatement[0];

/** A lookup: with `Extract`, the compiler tests every kind of violation at each row. */
type ViolationsById = { [Says in ViolationStatement as Says[0]]: Says };

/** One row of a table that gives something for some kinds of violation. */
export interface Case<T> {
  readonly ids: readonly ViolationId[];
  readonly answer: (says: never) => T;
}

/** `answer` sees the parameters that the violations named in `ids` have. */
export function when<Id extends ViolationId, T>(
  ids: readonly Id[],
  answer: (says: ViolationsById[Id]) => T,
): Case<T> {
  return { ids, answer };
}

export function answerFor<T>(cases: readonly Case<T>[], says: ViolationStatement): T | undefined {
  return cases.find(({ ids }) => ids.includes(says[0]))?.answer(says as never);
}
