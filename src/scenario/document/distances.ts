import type { ZoneId } from '../../model/ids.ts';
import { WAIT_THRESHOLD_US } from '../../model/journal.ts';
import { writesRawKeys } from '../workloads/traits.ts';
import type { ScenarioDoc } from './document.ts';

/** The round trip below which two zones count as one city, and the page does not mention their distance. */
export const CROSS_CITY_MIN_US = 5_000;

export function roundTripUs({ cluster, config }: ScenarioDoc, a: ZoneId, b: ZoneId): number {
  if (a === b) return 2 * config.net.intraAzUs;
  const explicitDistance = cluster.distances?.find(
    ({ between }) => between.includes(a) && between.includes(b),
  );
  return explicitDistance?.roundTripUs ?? 2 * config.net.crossAzUs;
}

/** Returns the longest round trip in `cluster.distances`; 0 without any. */
export function longestRoundTripUs({ cluster }: ScenarioDoc): number {
  return Math.max(0, ...(cluster.distances ?? []).map((distance) => distance.roundTripUs));
}

/**
 * Returns the latency above which a write counts as delayed by something other than distance. A raw write needs two round trips: to its
 * leader, and from there to a majority. A transaction needs those twice, two for timestamps, and two for its reads.
 */
export function slowWriteThresholdUs(scenario: ScenarioDoc): number {
  return (
    scenario.waitsUs ??
    WAIT_THRESHOLD_US + longestRoundTripUs(scenario) * (scenario.workload.every(writesRawKeys) ? 2 : 8)
  );
}
