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
 * The thresholds for reporting that a read client missed reads. It must have missed more than `MISSED_MIN`. Unless it was seen down or
 * paused, it must also have got over `MISSED_FACTOR` times as many answers in the other run, because a client pauses at random, and asks
 * more often when answered sooner.
 */
const MISSED_MIN = 6;
const MISSED_FACTOR = 4;

/**
 * Compares each read client between two runs. `lacks` has the differences in missing answers, starting with the client whose longest wait
 * differs most. `costs` has those in the latency and bytes of answers.
 */
export function readClientDifferences(
  a: readonly ReadClientFigures[] = [],
  b: readonly ReadClientFigures[] = [],
): { readonly lacks: Effect[]; readonly costs: Effect[] } {
  const pairs = b.flatMap((y) => a.filter(({ id }) => id === y.id).map((x) => [x, y] as const));
  const gapDifference = ([x, y]: (typeof pairs)[number]) => Math.abs(y.worstGapUs - x.worstGapUs);
  const serviceEffects: Effect[] = [];
  const costEffects: Effect[] = [];
  for (const [x, y] of pairs.sort((one, next) => gapDifference(next) - gapDifference(one))) {
    const lack = lacksOf(x, y);
    serviceEffects.push(...lack);
    // Skip the latency and bytes of a read client that misses answers: its few answers must not make it look fast or cheap.
    if (lack.length === 0) costEffects.push(...costsOf(x, y));
  }
  return { lacks: serviceEffects, costs: costEffects };
}

function lacksOf(a: ReadClientFigures, b: ReadClientFigures): Effect[] {
  const subject = a.id;
  const effects: Effect[] = [];
  if (differ(a.worstGapUs, b.worstGapUs, GAP_MIN_US, 0))
    effects.push({ figure: 'readGap', subject, a: a.worstGapUs / US_PER_MS, b: b.worstGapUs / US_PER_MS });
  if (differ(a.failed, b.failed, 0, COUNT_SHARE))
    effects.push({ figure: 'failedReads', subject, a: a.failed, b: b.failed });
  return effects.length > 0 ? effects : missedOf(a, b);
}

/**
 * Compares a read client's number of answered reads between two runs. This catches a client that is down or idle, which has no unanswered
 * read to show for it. A client that is merely slower is reported by its latency instead.
 */
function missedOf(a: ReadClientFigures, b: ReadClientFigures): Effect[] {
  const [fewer, more] = a.answered < b.answered ? [a, b] : [b, a];
  const missedReads = more.answered - fewer.answered;
  const isSlower = (fewer.latencyUs ?? 0) > 2 * (more.latencyUs ?? Infinity);
  const hasStopped = fewer.hasStopped || (!isSlower && more.answered > MISSED_FACTOR * fewer.answered);
  if (!hasStopped || missedReads <= MISSED_MIN) return [];
  return [
    { figure: 'missedReads', subject: a.id, a: more.answered - a.answered, b: more.answered - b.answered },
  ];
}

function costsOf(a: ReadClientFigures, b: ReadClientFigures): Effect[] {
  const subject = a.id;
  const effects: Effect[] = [];
  if (
    a.latencyUs !== null &&
    b.latencyUs !== null &&
    differ(a.latencyUs, b.latencyUs, LATENCY_MIN_US, LATENCY_SHARE)
  )
    effects.push({ figure: 'readLatency', subject, a: a.latencyUs / US_PER_MS, b: b.latencyUs / US_PER_MS });
  if (
    a.bytesPerRead !== null &&
    b.bytesPerRead !== null &&
    differ(a.bytesPerRead, b.bytesPerRead, BYTES_MIN, COUNT_SHARE)
  )
    effects.push({ figure: 'readBytes', subject, a: a.bytesPerRead, b: b.bytesPerRead });
  return effects;
}

function differ(a: number, b: number, least: number, share: number): boolean {
  return Math.abs(b - a) > Math.max(least, share * Math.min(a, b));
}
