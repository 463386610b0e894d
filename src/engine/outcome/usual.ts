import { US_PER_S, type SimTime } from '../../model/time.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { HOLD_ELECTIONS } from '../../scenario/document/tries.ts';
import type { HealthSample } from './health.ts';
import type { TimeThresholds } from './thresholds.ts';

/** What a run was like before its trouble began. */
export interface Usual {
  /** The median lag of each changefeed and view that had started and was on time. */
  readonly lagsUs: ReadonlyMap<string, number>;
  /** The answered writes per second and per unit of `HealthSample.load`; 0 if there were none. */
  readonly ratePerLoad: number;
  /** The load at that time. A later, higher one need not be served. */
  readonly load: number;
  /** The latency above which a write counts as slow. */
  readonly slowUs: number;
  /** True if even then writes failed or went without service, as they do when transactions queue for a row. */
  readonly hasFailures: boolean;
  readonly hasGaps: boolean;
}

/** The actions that are a client's ordinary work, or only the page's. */
const HARMLESS = ['continueRun', 'put', 'get', 'delete', 'batchPut', 'scan'];
/** Waits for locks have a long tail, so where they are usual, only a write this many times as slow as the usual slowest counts. */
const TAIL_FACTOR = 4;
const RATE_PARTS = 4;

/**
 * Returns the first moment up to `at` at which something may have disturbed a run: a command, or a changefeed or workload that starts late.
 * A cause's own start will not do, since a backlog is noticed long after it began.
 */
export function troubleStartOf({ commands, cluster, workload }: ScenarioDoc, at: SimTime): SimTime {
  const firstLoadAt = Math.min(...workload.map(({ startAtUs }) => startAtUs));
  return Math.min(
    at,
    ...commands.flatMap((command) => (HARMLESS.includes(command.do) ? [] : command.at)),
    ...cluster.changefeeds.flatMap(({ atUs, after }) =>
      atUs > firstLoadAt && after === undefined ? atUs : [],
    ),
    ...workload.flatMap(({ startAtUs }) => (startAtUs > firstLoadAt ? startAtUs : [])),
  );
}

/**
 * Measures what is usual over the last election timeouts before `troubleAt`. `isOnTime` says whether a lag is one that a healthy changefeed
 * or view can have.
 */
export function usualBefore(
  samples: readonly HealthSample[],
  troubleAt: SimTime,
  { electionUs, waitsUs }: TimeThresholds,
  isOnTime: (id: string, lagUs: number, at: SimTime) => boolean,
): Usual {
  const earlier = samples.filter(({ at }) => at <= troubleAt);
  const recent = earlier.filter(({ at }) => at > troubleAt - HOLD_ELECTIONS * electionUs);
  const lagsUs = new Map<string, number>();
  for (const id of recent.at(-1)?.lagsUs.keys() ?? []) {
    const lags = recent.flatMap(({ at, lagsUs: all }) => {
      const lagUs = all.get(id);
      return lagUs !== undefined && isOnTime(id, lagUs, at) ? lagUs : [];
    });
    const median = lags.sort((a, b) => a - b)[lags.length >> 1];
    if (median !== undefined) lagsUs.set(id, median);
  }
  // The first writes wait for routes and timestamps, so they are left out.
  const firstAnswerAt = earlier.find(({ answered }) => answered > 0)?.at ?? Infinity;
  const busy = recent.filter(({ at, load }) => at > firstAnswerAt && load > 0);
  const [first, last] = [busy[0], busy.at(-1)];
  const slowestUs = Math.max(0, ...busy.map((sample) => sample.slowestUs ?? 0));
  // In less than an election timeout, the occasional wait for a lock may not have been seen.
  const isBrief = (last?.at ?? 0) - (first?.at ?? 0) < electionUs;
  const tailUs = slowestUs > waitsUs / 2 ? TAIL_FACTOR * slowestUs : 0;
  const slowUs = Math.max(isBrief ? TAIL_FACTOR * waitsUs : waitsUs, tailUs);
  if (first === undefined || last === undefined || first === last)
    return { lagsUs, slowUs, ratePerLoad: 0, load: 0, hasFailures: false, hasGaps: true };
  return {
    ...{ lagsUs, slowUs, load: last.load },
    ratePerLoad: usualRateOf(busy) / last.load,
    hasFailures: last.failed > first.failed,
    hasGaps: isBrief || last.withoutServiceUs > first.withoutServiceUs,
  };
}

/** Returns the median writes per second over some equal parts of the samples, so that a burst, such as a bulk load, does not count. */
function usualRateOf(samples: readonly HealthSample[]): number {
  const parts = Math.min(RATE_PARTS, samples.length - 1);
  const edges = Array.from(
    { length: parts + 1 },
    (_, i) => samples[Math.round((i * (samples.length - 1)) / parts)],
  );
  const rates = edges.flatMap((from, i) => {
    const to = edges[i + 1];
    return from && to ? ((to.answered - from.answered) * US_PER_S) / (to.at - from.at) : [];
  });
  return rates.sort((a, b) => a - b)[(rates.length - 1) >> 1] ?? 0;
}
