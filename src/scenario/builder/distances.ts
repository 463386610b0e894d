import type { ZoneId } from '../../model/ids.ts';
import { roundTripUs } from '../document/distances.ts';
import type { ClusterSpec, ScenarioDoc } from '../document/document.ts';
import { readWorkloadsOf } from '../workloads/traits.ts';
import { withClusterChanges } from './refusal.ts';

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

/** True if `zones` hold the downstream cluster and nothing of the upstream one. */
function isDownstreamSite({ cluster }: ScenarioDoc, zones: readonly ZoneId[]): boolean {
  return (
    cluster.recovery !== null &&
    zones.includes(cluster.recovery.az) &&
    !upstreamZones(cluster).some(({ id }) => zones.includes(id))
  );
}

/** Returns the round trip from the clients' zone to the nearest of `zones`. Two clusters are at least `config.net.crossClusterUs` apart. */
export function distanceTo(scenario: ScenarioDoc, zones: readonly ZoneId[]): number {
  const nearestRoundTripUs = Math.min(
    ...zones.map((zone) => roundTripUs(scenario, scenario.cluster.clientAz, zone)),
  );
  return Math.max(
    nearestRoundTripUs,
    isDownstreamSite(scenario, zones) ? 2 * scenario.config.net.crossClusterUs : 0,
  );
}

/** Lowers the least distance between clusters, if it would keep `zones` further away than the round trip `us`. */
export function allowDistance(scenario: ScenarioDoc, zones: readonly ZoneId[], us: number): ScenarioDoc {
  if (!isDownstreamSite(scenario, zones)) return scenario;
  const { config } = scenario;
  const crossClusterUs = Math.min(config.net.crossClusterUs, Math.floor(us / 2));
  return { ...scenario, config: { ...config, net: { ...config.net, crossClusterUs } } };
}

/** Sets the round trip of every pair of zones to `distance`, and stores those that differ from the default `config.net.crossAzUs`. */
export function withDistances(
  scenario: ScenarioDoc,
  distance: (a: ZoneId, b: ZoneId) => number,
): ScenarioDoc {
  const ids = scenario.cluster.azs.map(({ id }) => id);
  const distances = ids
    .flatMap((a, i) => ids.slice(i + 1).map((b) => ({ between: [a, b], roundTripUs: distance(a, b) })))
    .filter((pair) => pair.roundTripUs !== 2 * scenario.config.net.crossAzUs);
  return withClusterChanges(scenario, { distances: distances.length === 0 ? undefined : distances });
}

export function setDistance(scenario: ScenarioDoc, pair: readonly ZoneId[], us: number): ScenarioDoc {
  return withDistances(scenario, (a, b) =>
    pair.includes(a) && pair.includes(b) ? us : roundTripUs(scenario, a, b),
  );
}

/**
 * Sets a zone's round trip to the clients to `us`. Its round trip to another upstream zone becomes the greater of the two zones' round
 * trips to the clients, so no detour through the clients' zone is shorter than the direct link. A round trip that was typed stays.
 */
export function setZoneDistance(scenario: ScenarioDoc, zone: ZoneId, us: number): ScenarioDoc {
  const { clientAz: clientZone } = scenario.cluster;
  const upstreamZoneIds = upstreamZones(scenario.cluster).map(({ id }) => id);
  return withDistances(allowDistance(scenario, [zone], us), (a, b) => {
    const otherZone = a === zone ? b : a;
    if ((a !== zone && b !== zone) || !upstreamZoneIds.includes(otherZone))
      return roundTripUs(scenario, a, b);
    return otherZone === clientZone ? us : roundTripAfterMove(scenario, zone, otherZone, us);
  });
}

/** Returns the round trip between two zones once the first is `us` from the clients. One that their distances to the clients do not explain was typed. */
export function roundTripAfterMove(scenario: ScenarioDoc, moved: ZoneId, other: ZoneId, us: number): number {
  const fromClients = (zone: ZoneId) => roundTripUs(scenario, scenario.cluster.clientAz, zone);
  const directRoundTripUs = roundTripUs(scenario, moved, other);
  const isCustomDistance = directRoundTripUs !== Math.max(fromClients(moved), fromClients(other));
  return isCustomDistance ? directRoundTripUs : Math.max(us, fromClients(other));
}
