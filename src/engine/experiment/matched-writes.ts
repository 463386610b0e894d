import type { RunPairComparison, SlowedTestWrite, WriteLatencyInBothRuns } from '../../model/experiment.ts';
import type { WriteRow } from '../../model/journal.ts';
import { encodeRawKey } from '../../model/key.ts';
import type { KeyRange } from '../../model/region.ts';
import { rangeContains } from '../../model/region.ts';
import { hasWriteFailed } from '../../model/journal.ts';

const TWINS_MAX = 400;
/**
 * A test write sent along with a command counts as slowed if it takes at least this many times as long as it does without the command, and
 * as the median write. Jitter alone stays below this.
 */
const SLOWED_FACTOR = 1.5;

export interface TestWriteSetup {
  readonly keys: readonly string[];
  /** The median latency of the writes shortly before the commands; null if there were none, or if the commands have no test write. */
  readonly medianUs: number | null;
}

/**
 * Matches the test writes and the writes to `ranges` between the runs with and without the commands, by key and start time. A matched pair
 * is called twins. Writes that are open, failed or met a conflict in either run, or were retried without the commands, are left out.
 */
export function matchWritesAcrossRuns(
  writes: readonly WriteRow[],
  others: readonly WriteRow[],
  ranges: readonly KeyRange[],
  { keys: testKeys, medianUs }: TestWriteSetup,
): Pick<RunPairComparison, 'retries' | 'twins' | 'testWrites'> {
  const writeIdOf = ({ at, key }: WriteRow): string => `${at} ${key}`;
  const isNamed = ({ key }: WriteRow) =>
    testKeys.includes(key) || ranges.some((range) => rangeContains(range, encodeRawKey(key)));
  const byName = new Map(others.filter(isNamed).map((write) => [writeIdOf(write), write]));
  const retries: WriteLatencyInBothRuns[] = [];
  const matchedWrites: WriteLatencyInBothRuns[] = [];
  const testWrites: SlowedTestWrite[] = [];
  for (const write of writes) {
    const matchingWrite = byName.get(writeIdOf(write));
    if (
      write.until === null ||
      matchingWrite === undefined ||
      matchingWrite.until === null ||
      matchingWrite.retries > 0
    )
      continue;
    if ([write, matchingWrite].some((each) => hasWriteFailed(each) || each.attempts !== undefined)) continue;
    const latencyPair = {
      at: write.until,
      withUs: write.until - write.at,
      withoutUs: matchingWrite.until - matchingWrite.at,
    };
    const usualLatencyUs = medianUs ?? latencyPair.withoutUs;
    if (
      testKeys.includes(write.key) &&
      latencyPair.withUs >= SLOWED_FACTOR * Math.max(usualLatencyUs, latencyPair.withoutUs)
    )
      testWrites.push({
        ...latencyPair,
        key: write.key,
        isRetried: write.retries > 0,
        usualUs: usualLatencyUs,
      });
    else (write.retries > 0 ? retries : matchedWrites).push(latencyPair);
  }
  return {
    retries: retries.sort((a, b) => b.withUs - a.withUs),
    twins: matchedWrites.slice(0, TWINS_MAX),
    testWrites,
  };
}
