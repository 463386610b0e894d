import { formatRoundedMs, spellCount } from '../../../model/words/amounts.ts';
import { bytes, formatCount, sentenceCase } from '../format.ts';

const checks = (many: number) => `${many} ${many === 1 ? 'check' : 'checks'}`;
const times = (many: number) => (many === 1 ? 'once' : `${formatCount(many)} times`);

const inPairs = (pairs: number | null) => (pairs === null ? '' : ` in ${pairs} of ${pairs} pairs of runs`);

/** English strings for the badge with a run's result, and for the differences between two runs. Times are in ms. */

export const outcome = {
  title: 'How the run has gone',
  results: { broken: 'Guarantee broken', degraded: 'Degraded', unjudged: 'Not judged' },
  ok: (judged: number) => `OK · ${checks(judged)} held`,
  waiting: {
    'waiter.writes': 'Writes wait',
    'waiter.reader': 'Reads wait',
    'waiter.changefeed': 'A changefeed waits',
    'waiter.view': 'A view waits',
    'waiter.command': 'A command waits',
  },
  notBegun: 'Nothing has run yet',
  parts: {
    safety: 'Safety',
    service: 'Service',
    reads: 'Reads',
    delivery: 'Delivery',
    waiting: 'Waiting',
    notJudged: 'Not judged',
    commands: 'Commands',
  },
  held: (judged: number) =>
    judged === 0 ? 'No check has judged anything yet.' : `${checks(judged)} judged this run, and held.`,
  possibleCause: (time: string, command: string) => `Possible cause, at ${time}: ${command}.`,
  violated: (title: string) => `Violated: ${title}.`,
  unnoticed: 'No client or target noticed.',
  withoutService: (ms: number, ofMs: number) =>
    `Time without service: ${formatRoundedMs(ms)} of ${formatRoundedMs(ofMs)}.`,
  noDelivery: 'No changefeed or view is running.',
  allJudged: 'Nothing was left out.',
  troubles: {
    broken: 'A guarantee was broken earlier.',
    clientStopped: (sinceMs: number) => `A client has been stopped since ${formatRoundedMs(sinceMs)}.`,
    stalled: (sinceMs: number, isAll: boolean) =>
      `${isAll ? 'Writes' : 'Some writes'} have had no service since ${formatRoundedMs(sinceMs)}.`,
    locked: (key: string, sinceMs: number) =>
      `A write has waited for the lock on “${key}” since ${formatRoundedMs(sinceMs)}.`,
    failed: (writes: number) =>
      `In the whole run, ${writes === 1 ? 'one write has' : `${formatCount(writes)} writes have`} failed or timed out.`,
    readers: (first: string, readers: number, sinceMs: number, hasFailed: boolean) =>
      `${readers === 1 ? `Reader “${first}” has had no answer` : `${sentenceCase(spellCount(readers))} readers get no answer, the first`} since ${formatRoundedMs(sinceMs)}${hasFailed ? ', and reads have failed' : ''}.`,
    changefeedBehind: (id: string) => `Changefeed ${id} has fallen behind.`,
    changefeedFailed: (id: string) => `Changefeed ${id} has failed.`,
    views: (views: number) =>
      `${views === 1 ? 'One view has' : `${formatCount(views)} views have`} fallen behind.`,
  },
  atRest: 'At rest: nothing is on its way.',
  notAtRest: 'Not at rest: this can still change.',
  toChecks: 'Show the checks',
  gap: 'no service',
  lockWait: 'a wait for a lock',
} as const;

export const difference = {
  withoutService: (ms: number, otherMs: number) =>
    `${formatRoundedMs(ms)} without service, not ${formatRoundedMs(otherMs)}`,
  failedWrites: (failed: number, other: number) =>
    `${formatCount(failed)} ${failed === 1 ? 'write fails' : 'writes fail'}, not ${formatCount(other)}`,
  latency: (ms: number, otherMs: number) =>
    `writes take ${formatRoundedMs(ms)} on average, not ${formatRoundedMs(otherMs)}`,
  usualLatency: (ms: number, otherMs: number) =>
    `writes usually take ${formatRoundedMs(ms)}, not ${formatRoundedMs(otherMs)}`,
  lag: (id: string, ms: number, otherMs: number) =>
    `${id} is up to ${formatRoundedMs(ms)} behind, not ${formatRoundedMs(otherMs)}`,
  lagAfterStart: (id: string, ms: number, otherMs: number) =>
    `once started, ${id} is up to ${formatRoundedMs(ms)} behind, not ${formatRoundedMs(otherMs)}`,
  lost: (lost: number, other: number) =>
    `${formatCount(lost)} acknowledged ${lost === 1 ? 'change is' : 'changes are'} lost, not ${formatCount(other)}`,
  violation: (check: string, many: number, other: number) => {
    if (many === 0) return `${check} is no longer violated`;
    return `${check} is violated ${times(many)}${other === 0 ? '' : `, not ${times(other)}`}`;
  },
  crossZoneBytes: (size: number, other: number) =>
    `${bytes(size)} cross zones for each write, not ${bytes(other)}`,
  viewsRestarted: (stream: string, views: number, other: number) =>
    `${stream} restarts ${formatCount(views)} ${views === 1 ? 'view' : 'views'}, not ${formatCount(other)}`,
  more: (many: number) => `${many} more`,
  list: (clauses: readonly string[]) => clauses.join('; '),
  who: { variant: 'The variant', edit: 'From your edit on, it' },
  /**
   * Says that a run is better or worse. `pairs` is the number of pairs of repeated runs that confirm this, or null if the claim needs no
   * repetition.
   */
  verdict: (who: string, isWorse: boolean, pairs: number | null, clauses: string) =>
    `${who} is ${isWorse ? 'worse' : 'better'}${inPairs(pairs)}: ${clauses}.`,
  mixed: (who: string, pairs: number | null, gain: string, price: string) =>
    `${who} has a gain and a price${inPairs(pairs)}. The gain: ${gain}. The price: ${price}.`,
  none: 'No difference beyond chance in service, latency, lag, restarted views or cross-zone traffic.',
  tooSoon: 'Too soon to tell: the run ends before the change can show. Make it longer.',
  pending: 'Repeating both runs, to rule out chance …',
} as const;
