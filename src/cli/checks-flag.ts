import type { Result } from '../base/result.ts';
import { fail, ok } from '../base/result.ts';
import { didYouMean } from '../scenario/nearest-spelling.ts';
import type { CliDependencies } from './dependencies.ts';

/** Parses `--checks election-safety,bank-sum`: a run with fewer checks is faster. Undefined means all checks. */
export function readChecksFlag(
  text: string | null,
  known: CliDependencies['checks'],
): Result<readonly string[] | undefined> {
  if (text === null) return ok(undefined);
  const knownIds = known.map(({ id }) => id);
  const wantedIds = text.split(',').map((id) => id.trim());
  const unknownId = wantedIds.find((id) => !knownIds.includes(id));
  return unknownId === undefined
    ? ok(wantedIds)
    : fail(
        `--checks: no check ${JSON.stringify(unknownId)}${didYouMean(unknownId, knownIds) || '; `raftide checks` lists them'}`,
      );
}
