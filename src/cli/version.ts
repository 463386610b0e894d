import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { RELEASE } from '../model/release.ts';

/**
 * The release and a digest of this build, since two commits of one release may play a seed differently. In the bundle this file
 * is the whole command line, and it names the engine's files by their contents.
 */
export function version(): string {
  return `${RELEASE}+${digestOf(readFileSync(new URL(import.meta.url), 'utf8'))}`;
}

/** Tells texts apart; it is no signature. */
export function digestOf(text: string): string {
  return createHash('sha256').update(text).digest('hex').slice(0, 12);
}
