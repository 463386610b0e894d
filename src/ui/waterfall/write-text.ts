import { WAIT_THRESHOLD_US } from '../../model/journal.ts';
import type { NamedRun } from '../../model/names.ts';
import { formatDuration } from '../../model/time.ts';
import { totalDurationOf, WAIT_KINDS } from '../../model/waterfall.ts';
import type { WriteLatencyWaterfall, WaterfallRow } from '../../model/waterfall.ts';
import { waterfall as inEnglish } from '../strings/en/waterfall.ts';
import { briefDuration } from '../strings/format.ts';
import { tell, lazyStrings, namesOf } from '../strings/index.ts';

/**
 * A fault or other obstacle, or the error of a retried attempt, is named as the reason for a write's latency only if it took at least this
 * share of the latency.
 */
const RELEVANT_SHARE = 1 / 4;
const WHOLE_SHARE = 0.95;

export const waterfallStrings = () => lazyStrings('waterfall', inEnglish);

export function writeSubject({ op, key }: WriteLatencyWaterfall): string {
  return waterfallStrings().subject(op, key === '' ? null : namesOf(null).key(key));
}

export function latencySentence(write: WriteLatencyWaterfall, run: NamedRun): string {
  const { at, to, ending, retries, attempts = 1 } = write;
  const words = waterfallStrings();
  return words.sentence(
    writeSubject(write),
    words.took[ending ?? 'waiting'](formatDuration(to - at)),
    retries + attempts - 1,
    reasonOf(write, run),
  );
}

/**
 * Returns the main reason for a write's latency: an obstacle, else the error that failed the write, else its costliest error, else its
 * longest wait. An obstacle or a retried error counts only from `RELEVANT_SHARE` of the latency on.
 */
function reasonOf(write: WriteLatencyWaterfall, run: NamedRun): string | null {
  const { obstacle, error, rows } = write;
  const words = waterfallStrings();
  const latencyUs = write.to - write.at;
  // For a write that fails at once, omit how long it was blocked: that short time would be misread as the length of the outage.
  const failsAtOnce = error !== null && latencyUs < WAIT_THRESHOLD_US;
  if (obstacle !== null && obstacle.us >= RELEVANT_SHARE * latencyUs)
    return words.hindered(
      failsAtOnce || obstacle.us >= WHOLE_SHARE * latencyUs ? null : briefDuration(obstacle.us),
      tell(obstacle.says, namesOf(run)),
    );
  if (error !== null) return tell(error, namesOf(run));
  const longestFailure = longest(
    rows.flatMap((row) => (row.error === null ? [] : { error: row.error, us: totalDurationOf(row.bars) })),
  );
  if (longestFailure !== undefined && longestFailure.us >= RELEVANT_SHARE * latencyUs)
    return words.lost(formatDuration(longestFailure.us), tell(longestFailure.error, namesOf(run)));
  const wait = longest(waitTotalsOf(write));
  return wait === undefined ? null : words.spent(formatDuration(wait.us), words.waits[wait.is].spent);
}

/**
 * Describes the obstacles that failed a step or took a notable time, with their times if there are several. A slow disk, for example, does
 * not explain a step that took no time.
 */
export function waterfallRowReason(
  { obstacles, error }: WaterfallRow,
  { at, to }: WriteLatencyWaterfall,
  run: NamedRun,
): string {
  const notable = obstacles.filter(
    ({ us }, i) => (i === 0 && error !== null) || us > (1 - WHOLE_SHARE) * (to - at),
  );
  return notable
    .map(({ says, us }) =>
      waterfallStrings().hindered(notable.length > 1 ? briefDuration(us) : null, tell(says, namesOf(run))),
    )
    .join('\n');
}

export function waterfallRowName({ phase, error, bars }: WaterfallRow): string {
  const words = waterfallStrings();
  if (error !== null)
    return words.failedWith(phase === null ? words.attempt : words.phases[phase], tell(error, namesOf(null)));
  return phase === null ? words.steps[bars[0]?.is ?? 'request'] : words.phases[phase];
}

/** Returns the total time of each kind of wait that occurred in a write. */
export function waitTotalsOf({ rows }: WriteLatencyWaterfall) {
  const bars = rows.flatMap((row) => row.bars);
  return WAIT_KINDS.map((is) => ({ is, us: totalDurationOf(bars.filter((bar) => bar.is === is)) })).filter(
    ({ us }) => us > 0,
  );
}

function longest<T extends { readonly us: number }>(all: readonly T[]): T | undefined {
  return all.toSorted((a, b) => b.us - a.us)[0];
}
