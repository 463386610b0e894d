import type { Result } from '../base/result.ts';
import { fail, ok } from '../base/result.ts';
import type { SeedRange, Shard } from '../headless/sweep-report.ts';
import { SEEDS_MAX, ALL_SEEDS_SHARD } from '../headless/sweep-report.ts';

const JOBS_MAX = 256;

/** Parses `--seeds`: a range such as `0..999`, or a single seed. */
export function readSeeds(text: string): Result<SeedRange> {
  const match = /^(\d{1,15})(?:\.\.(\d{1,15}))?$/.exec(text);
  if (match === null) return fail(`--seeds: expected a range such as 0..999, got ${JSON.stringify(text)}`);
  const from = Number(match[1]);
  const to = Number(match[2] ?? match[1]);
  if (to < from) return fail(`--seeds: ${from}..${to} is in descending order`);
  if (to - from >= SEEDS_MAX)
    return fail(`--seeds: at most ${SEEDS_MAX} seeds at once, got ${to - from + 1}`);
  return ok({ from, to });
}

/** Parses `--jobs`, the number of threads. Returns `standard` if the flag is not given. */
export function readJobsFlag(text: string | null, standard: number): Result<number> {
  if (text === null) return ok(standard);
  const jobs = /^\d{1,3}$/.test(text) ? Number(text) : 0;
  return jobs >= 1 && jobs <= JOBS_MAX
    ? ok(jobs)
    : fail(`--jobs: expected a whole number from 1 to ${JOBS_MAX}, got ${JSON.stringify(text)}`);
}

export function readShard(text: string | null): Result<Shard> {
  if (text === null) return ok(ALL_SEEDS_SHARD);
  const match = /^(\d{1,15})\/(\d{1,15})$/.exec(text);
  const index = Number(match?.[1]);
  const shardCount = Number(match?.[2]);
  if (match === null || shardCount < 1 || index >= shardCount)
    return fail(`--shard: expected i/n with i from 0 to n − 1, such as 0/4, got ${JSON.stringify(text)}`);
  return ok({ index, of: shardCount });
}
