import type { ZoneId } from '../../model/ids.ts';
import { DEFAULT_SINK, writesToTikv } from '../../model/sink-uri.ts';
import {
  downstreamSiteOf,
  roundTripUs,
  serverRoundTripUs,
  withDistances,
  withSiteDistances,
  isMarkedTyped,
} from '../document/distances.ts';
import type { ClusterSpec, ScenarioDoc } from '../document/document.ts';
import { readWorkloadsOf } from '../workloads/traits.ts';
import { US_PER_MS } from '../../model/time.ts';

/** The round trip to a newly added city: the same as between the first two cities of the preset layouts. */
export const NEW_CITY_US = 30 * US_PER_MS;

/** The zone in which the built-in scenarios place the downstream cluster. */
export const RECOVERY_ZONE = { id: 'dr', name: 'Recovery site' } as const;

/** Returns the zones of the upstream cluster. The downstream cluster's zone counts only if an upstream process runs in it. */
export function upstreamZones({
  azs: zones,
  stores,
  captures,
  pd,
  etcd,
  clientAz: clientZone,
  recovery,
}: ClusterSpec): ClusterSpec['azs'] {
  const usedZones = new Set([
    ...[...stores, ...captures, pd].map(({ az: zone }) => zone),
    ...pd.otherAzs,
    etcd?.az,
    clientZone,
  ]);
  return zones.filter(({ id }) => usedZones.has(id) || (id !== RECOVERY_ZONE.id && id !== recovery?.az));
}

/**
 * Returns the zones that the scenario editor shows: the upstream cluster's, plus any other in which the downstream cluster or a read client
 * runs.
 */
export function shownZones(scenario: ScenarioDoc): ClusterSpec['azs'] {
  const zones = upstreamZones(scenario.cluster);
  return scenario.cluster.azs.filter(
    (zone) =>
      zones.includes(zone) ||
      zone.id === scenario.cluster.recovery?.az ||
      readWorkloadsOf(scenario).some((reader) => reader.az === zone.id),
  );
}

/** Returns the round trip from the clients' zone to the nearest of `zones`. */
export function distanceTo(scenario: ScenarioDoc, zones: readonly ZoneId[]): number {
  return Math.min(...zones.map((zone) => serverRoundTripUs(scenario, scenario.cluster.clientAz, zone)));
}

/** True if some changefeed's target has no zone of its own, so that `config.net.crossClusterUs` is its distance. */
export function hasTargetWithoutSite(scenario: ScenarioDoc): boolean {
  return scenario.cluster.changefeeds.some(
    ({ sink = DEFAULT_SINK }) => !writesToTikv(sink) || downstreamSiteOf(scenario) === undefined,
  );
}

/**
 * Changes the round trips between zones; all distance controls use this. `change` returns a pair's new round trip, or undefined to keep it.
 * `net.crossClusterUs` is lowered if it would override a shorter round trip to the downstream site.
 */
export function changeDistances(
  scenario: ScenarioDoc,
  change: (a: ZoneId, b: ZoneId) => number | undefined,
  becomesTyped?: (a: ZoneId, b: ZoneId) => boolean,
): ScenarioDoc {
  const written = withSiteDistances(scenario);
  const next = withDistances(
    written,
    (a, b) => change(a, b) ?? change(b, a) ?? roundTripUs(written, a, b),
    becomesTyped,
  );
  const { config, cluster } = next;
  const site = downstreamSiteOf(next);
  const crossClusterUs = Math.min(
    config.net.crossClusterUs,
    ...cluster.azs.flatMap(({ id }) =>
      site === undefined || id === site ? [] : Math.floor(roundTripUs(next, site, id) / 2),
    ),
  );
  return { ...next, config: { ...config, net: { ...config.net, crossClusterUs } } };
}

/** Sets a round trip and marks it as typed by the user. Custom round trips of a document without such marks get marked too. */
export function setDistance(scenario: ScenarioDoc, [one, other]: readonly ZoneId[], us: number): ScenarioDoc {
  const isPair = (a: ZoneId, b: ZoneId) => a === one && b === other;
  const isGiven = (a: ZoneId, b: ZoneId) =>
    ![a, b].includes(scenario.cluster.clientAz) && isTypedRoundTrip(scenario, a, b);
  return changeDistances(
    scenario,
    (a, b) => (isPair(a, b) ? us : undefined),
    (a, b) => isPair(a, b) || isGiven(a, b),
  );
}

/**
 * Moves `zones` together until the nearest is `us` from the clients. Their round trip to any other zone becomes the greater of the two
 * zones' round trips to the clients, so that no detour is shorter than the direct link. Round trips that the user typed are kept.
 */
export function moveZones(scenario: ScenarioDoc, zones: readonly ZoneId[], us: number): ScenarioDoc {
  const movedUs = (zone: ZoneId) => us + distanceTo(scenario, [zone]) - distanceTo(scenario, zones);
  return changeDistances(scenario, (zone, other) => {
    if (!zones.includes(zone) || zones.includes(other)) return undefined;
    if (other === scenario.cluster.clientAz) return movedUs(zone);
    return followsClients(scenario, zone, other)
      ? Math.max(movedUs(zone), distanceTo(scenario, [other]))
      : undefined;
  });
}

/** True if the round trip between two zones is derived from their distances to the clients, and so changes with them. */
export function followsClients(scenario: ScenarioDoc, a: ZoneId, b: ZoneId): boolean {
  return !isInOneCity(scenario, a, b) && !isTypedRoundTrip(scenario, a, b);
}

/**
 * True if the user typed the round trip between two zones. In a document without `typed` marks, that is assumed of any value that the
 * builder would not have chosen.
 */
export function isTypedRoundTrip(scenario: ScenarioDoc, a: ZoneId, b: ZoneId): boolean {
  const { distances = [], clientAz } = scenario.cluster;
  if (distances.some(({ typed }) => typed === true)) return isMarkedTyped(scenario, a, b);
  const us = serverRoundTripUs(scenario, a, b);
  if (isInOneCity(scenario, a, b)) return us !== 2 * scenario.config.net.crossAzUs;
  if ([a, b].includes(clientAz)) return us !== NEW_CITY_US;
  return us !== Math.max(distanceTo(scenario, [a]), distanceTo(scenario, [b]));
}

function isInOneCity({ cluster: { azs } }: ScenarioDoc, a: ZoneId, b: ZoneId): boolean {
  const [city, otherCity] = [a, b].map((zone) => azs.find(({ id }) => id === zone)?.city);
  return city !== undefined && city === otherCity;
}
