import { formatCount, secondsWithTenths } from '../format.ts';
import { marked } from '../marked.ts';

/** A level backlog gets no words, because it may mean that the sink keeps pace or that nothing moves at all. */
const TRENDS = {
  gaining: [' and shrinking', ', shrinking'],
  losing: [' and growing', ', growing'],
  level: ['', ''],
} as const;

const percent = (share: number) => `${Math.round(100 * share)}%`;

/** English strings for the clients' load, and for the backlog of a changefeed. */

export const load = {
  title: 'Load',
  factor: (times: number) => (times === 0 ? 'none' : `× ${times}`),
  reached: (perSecond: number) =>
    `${formatCount(perSecond)} ${perSecond === 1 ? 'write' : 'writes'} per second`,
  name: (factor: string, reached: string) => `Load: ${factor}, ${reached}`,
  set: (times: number) => (times === 0 ? 'Stop the load' : `Set the load to × ${times}`),
  isSet: 'that is the current load',
  tooMuch: (perSecond: number) =>
    `the page can simulate up to about ${formatCount(perSecond)} writes per second`,
  missing: (factors: readonly string[], why: string) => `No ${factors.join(' or ')}: ${why}.`,
  did: (times: number) =>
    times === 0 ? 'stopped the load' : marked`set the load to [[process:client-1|× ${times}]]`,
  resumed: (times: number) =>
    marked`resumed [[process:client-1|the load]]${times === 1 ? '' : ` at × ${times}`}`,
  went: (from: number, to: number) =>
    `Writes went from ${formatCount(from)} to ${formatCount(to)} per second.`,
  sameLatency: 'Latency is unchanged.',
  conflicts: (share: number, before: number) =>
    `Conflicts abort ${percent(share)} of attempts, compared with ${percent(before)} before.`,
  tideGoesOn: 'The resolved ts keeps advancing without writes.',
  trySlowing: (target: string) => `Try slowing down ${target}.`,
} as const;

export const backlog = {
  waits: (changes: number, trend: keyof typeof TRENDS) =>
    `; the backlog is ${formatCount(changes)} ${changes === 1 ? 'change' : 'changes'}${TRENDS[trend][0]}`,
  brief: (changes: number, trend: keyof typeof TRENDS) =>
    `backlog ${formatCount(changes)}${TRENDS[trend][1]}`,
  draining: 'The sink is draining its backlog.',
  caughtUp: (us: number) => `Catching up took ${secondsWithTenths(us)}.`,
} as const;

export const idleCapture = {
  noSpans: 'idle: no changefeed is running',
  elsewhere: 'serving another changefeed',
  due: 'idle until the owner next rebalances spans',
  balanced: (spans: number, share: number) =>
    spans === 1
      ? 'idle: there is only one span'
      : `idle: already balanced, with at most ${share} of ${spans} spans per capture`,
  brief: 'idle: no spans to move',
} as const;
