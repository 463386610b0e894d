import type { ReadClientFigures } from '../../model/experiment.ts';
import type { Effect } from '../../model/outcome.ts';
import { US_PER_MS } from '../../model/time.ts';

/**
 * The smallest difference between two runs in a read client's longest time without an answer that counts: two runs end the same outage up
 * to one backoff apart.
 */
const GAP_MIN_US = 500_000;
const LATENCY_MIN_US = 300;
const LATENCY_SHARE = 0.1;
/**
 * The smallest difference in bytes per read that counts. Polls and route lookups cost up to this much per read, and weigh more when there
 * are fewer reads.
 */
const BYTES_MIN = 100;
const COUNT_SHARE = 0.25;
/**
 * A read client's missed reads count only above `MISSED_MIN`. Unless the client was seen stopped, the other run must also have over
 * `MISSED_FACTOR` times its answers, because it pauses at random, and asks more often when answered sooner.
 */
const MISSED_MIN = 6;
const MISSED_FACTOR = 4;

/**
 * Returns the differences for the read clients that both runs have: missing answers (`lacks`), largest difference in the longest wait
 * first, and the latency and bytes of the answers (`costs`).
 */
export function readClientDifferences(
  a: readonly ReadClientFigures[] = [],
  b: readonly ReadClientFigures[] = [],
): { readonly lacks: Effect[]; readonly costs: Effect[] } {
  const pairs = b.flatMap((y) => a.filter(({ id }) => id === y.id).map((x) => [x, y] as const));
  const apart = ([x, y]: (typeof pairs)[number]) => Math.abs(y.worstGapUs - x.worstGapUs);
  const lacks: Effect[] = [];
  const costs: Effect[] = [];
  for (const [x, y] of pairs.sort((one, next) => apart(next) - apart(one))) {
    const lack = lacksOf(x, y);
    lacks.push(...lack);
    // Skip the latency and bytes of a read client that misses answers: its few answers must not make it look fast or cheap.
    if (lack.length === 0) costs.push(...costsOf(x, y));
  }
  return { lacks, costs };
}

function lacksOf(a: ReadClientFigures, b: ReadClientFigures): Effect[] {
  const subject = a.id;
  const found: Effect[] = [];
  if (differ(a.worstGapUs, b.worstGapUs, GAP_MIN_US, 0))
    found.push({ figure: 'readGap', subject, a: a.worstGapUs / US_PER_MS, b: b.worstGapUs / US_PER_MS });
  if (differ(a.failed, b.failed, 0, COUNT_SHARE))
    found.push({ figure: 'failedReads', subject, a: a.failed, b: b.failed });
  return found.length > 0 ? found : missedOf(a, b);
}

/**
 * Detects missed reads by their count, since a read client that is down or makes no read has no unanswered read. A client that is merely
 * slower is reported by its latency instead.
 */
function missedOf(a: ReadClientFigures, b: ReadClientFigures): Effect[] {
  const [fewer, more] = a.answered < b.answered ? [a, b] : [b, a];
  const missed = more.answered - fewer.answered;
  const isSlower = (fewer.latencyUs ?? 0) > 2 * (more.latencyUs ?? Infinity);
  const hasStopped = fewer.hasStopped || (!isSlower && more.answered > MISSED_FACTOR * fewer.answered);
  if (!hasStopped || missed <= MISSED_MIN) return [];
  return [
    { figure: 'missedReads', subject: a.id, a: more.answered - a.answered, b: more.answered - b.answered },
  ];
}

function costsOf(a: ReadClientFigures, b: ReadClientFigures): Effect[] {
  const subject = a.id;
  const found: Effect[] = [];
  if (
    a.latencyUs !== null &&
    b.latencyUs !== null &&
    differ(a.latencyUs, b.latencyUs, LATENCY_MIN_US, LATENCY_SHARE)
  )
    found.push({ figure: 'readLatency', subject, a: a.latencyUs / US_PER_MS, b: b.latencyUs / US_PER_MS });
  if (
    a.bytesPerRead !== null &&
    b.bytesPerRead !== null &&
    differ(a.bytesPerRead, b.bytesPerRead, BYTES_MIN, COUNT_SHARE)
  )
    found.push({ figure: 'readBytes', subject, a: a.bytesPerRead, b: b.bytesPerRead });
  return found;
}

function differ(a: number, b: number, least: number, share: number): boolean {
  return Math.abs(b - a) > Math.max(least, share * Math.min(a, b));
}
