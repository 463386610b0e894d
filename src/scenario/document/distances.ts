import type { ZoneId } from '../../model/ids.ts';
import { WAIT_THRESHOLD_US } from '../../model/journal.ts';
import { writesRawKeys } from '../workloads/traits.ts';
import type { ScenarioDoc, ZoneDistance } from './document.ts';
import { LIMITS } from './limits.ts';

/** The round trip below which two zones count as one city, and the page does not mention their distance. */
export const CROSS_CITY_MIN_US = 5_000;

export function roundTripUs({ cluster, config }: ScenarioDoc, a: ZoneId, b: ZoneId): number {
  if (a === b) return 2 * config.net.intraAzUs;
  const explicitDistance = cluster.distances?.find(
    ({ between }) => between.includes(a) && between.includes(b),
  );
  return explicitDistance?.roundTripUs ?? 2 * config.net.crossAzUs;
}

/** Returns the downstream cluster's zone, unless servers of the upstream cluster run there too. */
export function downstreamSiteOf({ cluster }: ScenarioDoc): ZoneId | undefined {
  const { recovery, stores, captures, pd, etcd } = cluster;
  if (recovery === null) return undefined;
  const upstreamZones = [...[...stores, ...captures, pd].map(({ az }) => az), ...pd.otherAzs, etcd?.az];
  return upstreamZones.includes(recovery.az) ? undefined : recovery.az;
}

/** Returns the round trip between the servers of two zones. To the downstream site, that is at least twice `config.net.crossClusterUs`. */
export function serverRoundTripUs(scenario: ScenarioDoc, a: ZoneId, b: ZoneId): number {
  const site = downstreamSiteOf(scenario);
  const leastUs = (a === site) === (b === site) ? 0 : 2 * scenario.config.net.crossClusterUs;
  return Math.max(leastUs, roundTripUs(scenario, a, b));
}

export function isMarkedTyped({ cluster: { distances = [] } }: ScenarioDoc, a: ZoneId, b: ZoneId): boolean {
  return (
    a !== b &&
    distances.some(({ between, typed }) => typed === true && between.includes(a) && between.includes(b))
  );
}

/**
 * Sets the round trip of every pair of zones to `distance(a, b)`. Default values are not stored, unless the user typed them. A pair keeps
 * its `typed` mark while its value is unchanged, and `becomesTyped` marks further pairs.
 */
export function withDistances(
  scenario: ScenarioDoc,
  distance: (a: ZoneId, b: ZoneId) => number,
  becomesTyped: (a: ZoneId, b: ZoneId) => boolean = () => false,
): ScenarioDoc {
  const { distances: _, ...cluster } = scenario.cluster;
  const ids = cluster.azs.map(({ id }) => id);
  const entryOf = (a: ZoneId, b: ZoneId): ZoneDistance[] => {
    const entry = { between: [a, b], roundTripUs: distance(a, b) };
    const staysTyped = isMarkedTyped(scenario, a, b) && entry.roundTripUs === roundTripUs(scenario, a, b);
    if (staysTyped || becomesTyped(a, b) || becomesTyped(b, a)) return [{ ...entry, typed: true }];
    return entry.roundTripUs === 2 * scenario.config.net.crossAzUs ? [] : [entry];
  };
  const distances = ids.flatMap((a, i) => ids.slice(i + 1).flatMap((b) => entryOf(a, b)));
  return { ...scenario, cluster: { ...cluster, ...(distances.length > 0 && { distances }) } };
}

/** Writes the downstream site's round trips into `cluster.distances`, so that they apply to clients as well as to servers. */
export function withSiteDistances(scenario: ScenarioDoc): ScenarioDoc {
  const site = downstreamSiteOf(scenario);
  const isWritten = ({ id }: { id: ZoneId }) =>
    site === undefined || serverRoundTripUs(scenario, site, id) === roundTripUs(scenario, site, id);
  return scenario.cluster.azs.every(isWritten)
    ? scenario
    : withDistances(scenario, (a, b) => Math.min(LIMITS.roundTripUs, serverRoundTripUs(scenario, a, b)));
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
