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
  const all = known.map(({ id }) => id);
  const wanted = text.split(',').map((id) => id.trim());
  const unknown = wanted.find((id) => !all.includes(id));
  return unknown === undefined
    ? ok(wanted)
    : fail(
        `--checks: no check ${JSON.stringify(unknown)}${didYouMean(unknown, all) || '; `raftide checks` lists them'}`,
      );
}
