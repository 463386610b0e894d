import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { RELEASE_NAME } from '../model/release.ts';

/**
 * Returns the release and a digest of this build, since two commits of one release may run a seed differently. Hashing this file is enough:
 * in the bundle it is the whole command line, and it imports the engine's files by content-hashed names.
 */
export function version(): string {
  return `${RELEASE_NAME}+${shortHashOf(readFileSync(new URL(import.meta.url), 'utf8'))}`;
}

/** Returns a short hash that tells texts apart. It is not a signature. */
export function shortHashOf(text: string): string {
  return createHash('sha256').update(text).digest('hex').slice(0, 12);
}
