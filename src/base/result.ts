/** An expected failure, meant for a person. For bad input (a link, a file, a flag), the error is one line. */
export interface Failure<E = string> {
  readonly ok: false;
  /** What is wrong, where, and what was expected. */
  readonly error: E;
}

export interface Success<T> {
  readonly ok: true;
  readonly value: T;
}

export type Result<T, E = string> = Success<T> | Failure<E>;

export function ok<T>(value: T): Success<T> {
  return { ok: true, value };
}

export function fail<const E>(error: E): Failure<E> {
  return { ok: false, error };
}

/** Returns the message of whatever was thrown. */
export const messageOf = (error: unknown): string => (error instanceof Error ? error.message : String(error));
