import type { ViolationStatement } from './index.ts';

type ViolationId = ViolationStatement[0];

/** The types of violation messages by id. It is a lookup because with `Extract` the compiler would test every kind of violation at each use. */
type ViolationsById = { [Says in ViolationStatement as Says[0]]: Says };

/** For some kinds of violation, a function that gets such a violation with its parameter types, and the caller's `context`. */
export type ViolationTable<T, Context = unknown> = {
  readonly [Id in ViolationId]?: (statement: ViolationsById[Id], context: Context) => T;
};

/** Returns the entries of a {@link ViolationTable} for several kinds of violation that share one answer. */
export function forViolations<Id extends ViolationId, T>(
  ids: readonly Id[],
  answer: (statement: ViolationsById[Id]) => T,
): ViolationTable<T> {
  return Object.fromEntries(ids.map((id) => [id, answer]));
}

export function matchViolation<T, Context>(
  table: ViolationTable<T, Context>,
  statement: ViolationStatement,
  context?: Context,
): T | undefined {
  return table[statement[0]]?.(statement as never, context as Context);
}
