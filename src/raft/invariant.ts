import { Panic } from '../base/assert.ts';

/**
 * Panics because an invariant of the log is violated, as raft-rs does. The cause is a disk that lost acknowledged writes, a rule that is
 * switched off, or else a bug in the core or its caller. Meant for hot paths, where `assert` would format its message on every call.
 */
export function failInvariant(message: string): never {
  throw new Panic(message);
}
