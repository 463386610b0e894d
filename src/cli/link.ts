import type { Result } from '../base/result.ts';
import { ok } from '../base/result.ts';
import { RELEASE_NAME, gitTagOfRelease } from '../model/release.ts';
import { readAddress } from '../scenario/link/address.ts';
import type { Link } from '../scenario/link/address.ts';
import { routeOf } from '../scenario/link/route.ts';
import type { Route } from '../scenario/link/route.ts';
import type { Io } from './io.ts';

/**
 * Parses an argument as a link, and prints notes if parts of it cannot be read or it is from another release. Null if it is not a link, or
 * not one of this `kind`.
 */
export async function readLink(word: string, io: Io, kind?: Route['kind']): Promise<Result<Link | null>> {
  const route = word.endsWith('.json') ? null : routeOf(word);
  if (route === null || (kind !== undefined && route.kind !== kind)) return ok(null);
  const link = await readAddress(word);
  if (!link.ok) return link;
  const { origin, ignored } = link.value;
  if (ignored.length > 0) io.err(`note: the link has parts that cannot be read: ${ignored.join(', ')}\n`);
  if (origin.release !== undefined && origin.release !== RELEASE_NAME)
    io.err(`note: ${releaseNote(origin.release)}\n`);
  return link;
}

function releaseNote(release: string): string {
  const tag = gitTagOfRelease(release);
  const advice =
    tag === null
      ? 'ask for that build'
      : `use the git tag ${tag} or the commit listed in docs/internals/releasing.md`;
  return `this link was made with Raftide ${release}, and in ${RELEASE_NAME} the run may differ; for the sender's run, ${advice}`;
}
