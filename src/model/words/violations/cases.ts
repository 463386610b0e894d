import type { ViolationStatement } from './index.ts';

type ViolationId = ViolationStatement[0];

/** The types of violation messages by id. It is a lookup because with `Extract` the compiler would test every kind of violation at each use. */
type ViolationsById = { [Says in ViolationStatement as Says[0]]: Says };

/** One row of a lookup table that maps some kinds of violation to a value. */
export interface ViolationMatchCase<T> {
  readonly ids: readonly ViolationId[];
  readonly answer: (statement: never) => T;
}

/** Builds a lookup table's row for the violations in `ids`. `answer` receives such a violation with its parameter types. */
export function violationCase<Id extends ViolationId, T>(
  ids: readonly Id[],
  answer: (statement: ViolationsById[Id]) => T,
): ViolationMatchCase<T> {
  return { ids, answer };
}

export function matchViolation<T>(
  cases: readonly ViolationMatchCase<T>[],
  statement: ViolationStatement,
): T | undefined {
  return cases.find(({ ids }) => ids.includes(statement[0]))?.answer(statement as never);
}
