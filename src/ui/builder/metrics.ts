import { mostLaggingDelivery, type Outcome } from '../../model/outcome.ts';
import { US_PER_MS } from '../../model/time.ts';
import { citiesOfZones } from '../../scenario/builder/cities.ts';
import { briefDuration, bytesPerS, formatCount, seconds } from '../strings/format.ts';
import { say } from '../strings/index.ts';
import type { FinishedRun } from './session.ts';

type Run = Pick<FinishedRun, 'scenario' | 'outcome' | 'links'>;

/**
 * Formatters for the metrics in the builder's legend. Each returns null if the run has no such value. Unanswered writes count with their
 * age.
 */
export const METRIC_FORMATTERS = {
  write: ({ outcome }) => spanOf(outcome.service.latency?.p50Ms),
  slowest: ({ outcome }) => spanOf(outcome.service.latency?.maxMs),
  gap: ({ outcome }) => {
    if (isStopped(outcome)) return say.builder.notOver;
    const { offered, withoutServiceMs } = outcome.service;
    return offered === 0 && withoutServiceMs === 0 ? null : spanOf(withoutServiceMs);
  },
  // Writes on stores that do not answer are neither lost nor safe, so the loss is unknown while the outage lasts.
  lost: ({ outcome }) => {
    const { offered, lost } = outcome.service;
    if (lost === 0 && isStopped(outcome)) return say.builder.notKnown;
    return offered === 0 ? null : formatCount(lost);
  },
  lag: ({ outcome }) => spanOf(mostLaggingDelivery(outcome.delivery, 'changefeed')?.lagMs),
  zones: (run) =>
    trafficBetween(
      run,
      run.scenario.cluster.azs.map(({ id }) => [id]),
    ),
  cities: (run) =>
    trafficBetween(
      run,
      citiesOfZones(run.scenario, run.scenario.cluster.azs).map(({ zones }) => zones),
    ),
} satisfies Record<string, (run: Run) => string | null>;

/** True if the run has commands, gaps in service or lost writes. Only then is it worth showing downtime and lost writes, even as zero. */
export function hasCommandsOrOutages({ scenario, outcome: { service } }: Run): boolean {
  return scenario.commands.length > 0 || service.gaps.length > 0 || service.lost > 0;
}

function isStopped({ service }: Outcome): boolean {
  return service.gaps.some(({ untilMs }) => untilMs === null);
}

function spanOf(ms: number | null | undefined): string | null {
  if (ms === null || ms === undefined) return null;
  return ms === 0 ? seconds(0) : briefDuration(ms * US_PER_MS);
}

/** Formats the mean traffic between groups of zones over the whole run, counting messages of every kind. */
function trafficBetween({ links, outcome }: Run, places: readonly (readonly string[])[]): string | null {
  if (links === null || places.length < 2 || outcome.atMs === 0) return null;
  const bytes = links
    .filter(({ from, to }) => !places.some((zones) => zones.includes(from) && zones.includes(to)))
    .reduce((sum, link) => sum + link.bytes, 0);
  return bytesPerS((1_000 * bytes) / outcome.atMs);
}
