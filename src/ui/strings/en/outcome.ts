import { formatRoundedMs, spellCount } from '../../../model/words/amounts.ts';
import { bytes, formatCount, sentenceCase } from '../format.ts';

const checks = (many: number) => `${many} ${many === 1 ? 'check' : 'checks'}`;
const times = (many: number) => (many === 1 ? 'once' : `${formatCount(many)} times`);

const inPairs = (pairs: number | null) => (pairs === null ? '' : ` in ${pairs} of ${pairs} pairs of runs`);

/** English strings for the badge with a run's result, and for the differences between two runs. Times are in ms. */

export const outcome = {
  title: 'Run status',
  results: { broken: 'Invariant violated', degraded: 'Degraded', unjudged: 'Not checked' },
  ok: (judged: number) => `OK · ${checks(judged)} passed`,
  waiting: {
    'waiter.writes': 'Writes stalled',
    'waiter.reader': 'Reads stalled',
    'waiter.changefeed': 'Changefeed stalled',
    'waiter.view': 'View stalled',
    'waiter.command': 'Command pending',
  },
  unavailable: 'Writes unavailable',
  notBegun: 'Nothing has run yet',
  parts: {
    safety: 'Safety',
    service: 'Availability',
    reads: 'Reads',
    delivery: 'Replication',
    waiting: 'Waiting',
    notJudged: 'Not checked',
    commands: 'Commands',
  },
  held: (judged: number) => (judged === 0 ? 'No checks have run yet.' : `${checks(judged)} passed.`),
  possibleCause: (time: string, command: string) => `Possible cause, at ${time}: ${command}.`,
  violated: (title: string) => `Violated: ${title}.`,
  unnoticed: 'Clients and the downstream were not affected.',
  withoutService: (ms: number, ofMs: number) =>
    `Writes were unavailable for ${formatRoundedMs(ms)} of ${formatRoundedMs(ofMs)}.`,
  noDelivery: 'No changefeed or view is running.',
  allJudged: 'No checks were skipped.',
  troubles: {
    broken: 'An invariant was violated earlier.',
    clientStopped: (sinceMs: number) => `A client has been stopped since ${formatRoundedMs(sinceMs)}.`,
    stalled: (sinceMs: number, isAll: boolean) =>
      `${isAll ? 'Writes' : 'Some writes'} have been unavailable since ${formatRoundedMs(sinceMs)}.`,
    locked: (key: string, sinceMs: number) =>
      `A write has been waiting for the lock on “${key}” since ${formatRoundedMs(sinceMs)}.`,
    failed: (writes: number) =>
      `So far, ${writes === 1 ? 'one write has' : `${formatCount(writes)} writes have`} failed or timed out.`,
    readers: (first: string, readers: number, sinceMs: number, hasFailed: boolean) =>
      `${readers === 1 ? `Reader “${first}” has had no response` : `${sentenceCase(spellCount(readers))} readers have had no response, the first`} since ${formatRoundedMs(sinceMs)}${hasFailed ? ', and reads have failed' : ''}.`,
    changefeedBehind: (id: string) => `Changefeed ${id} has fallen behind.`,
    changefeedFailed: (id: string) => `Changefeed ${id} has failed.`,
    views: (views: number) =>
      `${views === 1 ? 'One view has' : `${formatCount(views)} views have`} fallen behind.`,
  },
  atRest: 'Quiesced: nothing is in flight.',
  notAtRest: 'Not quiesced: the result can still change.',
  toChecks: 'Show the checks',
  gap: 'unavailable',
  lockWait: 'lock wait',
} as const;

export const difference = {
  withoutService: (ms: number, otherMs: number) =>
    `writes are unavailable for ${formatRoundedMs(ms)} instead of ${formatRoundedMs(otherMs)}`,
  failedWrites: (failed: number, other: number) =>
    `${formatCount(failed)} ${failed === 1 ? 'write fails' : 'writes fail'} instead of ${formatCount(other)}`,
  latency: (ms: number, otherMs: number) =>
    `writes take ${formatRoundedMs(ms)} on average instead of ${formatRoundedMs(otherMs)}`,
  medianLatency: (ms: number, otherMs: number) =>
    `the median write takes ${formatRoundedMs(ms)} instead of ${formatRoundedMs(otherMs)}`,
  usualLatency: (ms: number, otherMs: number) =>
    `writes that don’t stall take ${formatRoundedMs(ms)} on average instead of ${formatRoundedMs(otherMs)}`,
  lag: (id: string, ms: number, otherMs: number) =>
    `${id} is up to ${formatRoundedMs(ms)} behind instead of ${formatRoundedMs(otherMs)}`,
  lagAfterStart: (id: string, ms: number, otherMs: number) =>
    `once started, ${id} is up to ${formatRoundedMs(ms)} behind instead of ${formatRoundedMs(otherMs)}`,
  lost: (lost: number, other: number) =>
    `${formatCount(lost)} acknowledged ${lost === 1 ? 'change is' : 'changes are'} lost instead of ${formatCount(other)}`,
  violation: (check: string, many: number, other: number) => {
    if (many === 0) return `${check} is no longer violated`;
    return `${check} is violated ${times(many)}${other === 0 ? '' : ` instead of ${times(other)}`}`;
  },
  crossZoneBytes: (size: number, other: number) =>
    `cross-AZ traffic is ${bytes(size)} per write instead of ${bytes(other)}`,
  viewsRestarted: (stream: string, views: number, other: number) =>
    `${stream} restarts ${formatCount(views)} ${views === 1 ? 'view' : 'views'} instead of ${formatCount(other)}`,
  more: (many: number) => `${many} more`,
  list: (clauses: readonly string[]) => clauses.join('; '),
  who: { variant: 'The variant', edit: 'After your edit, the run' },
  /**
   * Says that a run is better or worse. `pairs` is the number of pairs of repeated runs that confirm this, or null if the claim needs no
   * repetition.
   */
  verdict: (who: string, isWorse: boolean, pairs: number | null, clauses: string) =>
    `${who} is ${isWorse ? 'worse' : 'better'}${inPairs(pairs)}: ${clauses}.`,
  mixed: (who: string, pairs: number | null, gain: string, price: string) =>
    `${who} is a trade-off${inPairs(pairs)}. Benefit: ${gain}. Cost: ${price}.`,
  none: 'No significant difference in availability, latency, lag, view restarts or cross-AZ traffic.',
  tooSoon: 'Too soon to tell: the run ends before the change has an effect. Extend the run.',
  pending: 'Repeating both runs to rule out noise …',
} as const;
