/**
 * A broken invariant of Raftide itself. Operating errors inside the model are messages, bad input is a
 * `Result`; only a bug of ours ends here.
 */
export class AssertionError extends Error {
  override readonly name = 'AssertionError';
}

/**
 * A failed assertion of a simulated program about its own state. The real program would exit; the simulated process exits too, with this
 * message, and the run goes on. Thrown outside a simulated process, it is an ordinary bug.
 */
export class Panic extends AssertionError {}

/** Describes a bug in one line: a failed assertion by its invariant, and any other error with its name. */
export function describeBug(error: unknown): string {
  return error instanceof AssertionError ? error.message : String(error);
}

/** Returns the innermost three frames of an error's stack, without those of the assertion itself. */
export function topFramesOf(error: unknown): string[] {
  const lines = error instanceof Error ? (error.stack ?? '').split('\n') : [];
  return lines
    .filter((line) => /^ +at (?!(assert|must|unreachable) )/.test(line))
    .slice(0, 3)
    .map((line) => line.trim());
}

/** True if `play` throws the same bug as `error`. */
export function throwsAgain(error: unknown, play: () => void): boolean {
  try {
    play();
    return false;
  } catch (again) {
    return describeBug(again) === describeBug(error);
  }
}

/** Throws {@link AssertionError} unless `condition` holds. `message` names the invariant. */
export function assert(condition: unknown, message: string): asserts condition {
  if (!condition) throw new AssertionError(message);
}

/** The value, or an {@link AssertionError} naming `what` when it is null or undefined. */
export function must<T>(value: T | null | undefined, what: string): T {
  if (value === null || value === undefined) throw new AssertionError(`missing ${what}`);
  return value;
}

/** Marks a branch that the type checker has proven empty. */
export function unreachable(value: never): never {
  throw new AssertionError(`unreachable: ${JSON.stringify(value)}`);
}
