import type { ZoneId } from '../../model/ids.ts';
import { DEFAULT_SINK, writesToTikv } from '../../model/sink-uri.ts';
import {
  downstreamSiteOf,
  roundTripUs,
  serverRoundTripUs,
  withDistances,
  withSiteDistances,
} from '../document/distances.ts';
import type { ClusterSpec, ScenarioDoc } from '../document/document.ts';
import { readWorkloadsOf } from '../workloads/traits.ts';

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
 * Changes round trips; every control for distances ends here. `change` gives a pair's new round trip, or undefined to leave it. The least
 * distance between clusters is lowered if it would keep the downstream site further away.
 */
export function changeDistances(
  scenario: ScenarioDoc,
  change: (a: ZoneId, b: ZoneId) => number | undefined,
): ScenarioDoc {
  const written = withSiteDistances(scenario);
  const next = withDistances(written, (a, b) => change(a, b) ?? change(b, a) ?? roundTripUs(written, a, b));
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

export function setDistance(scenario: ScenarioDoc, [one, other]: readonly ZoneId[], us: number): ScenarioDoc {
  return changeDistances(scenario, (a, b) => (a === one && b === other ? us : undefined));
}

/**
 * Moves `zones` together, until the nearest is `us` from the clients. Their round trip to another zone becomes the greater of the two round
 * trips to the clients, so no detour through the clients' zone is shorter than the direct link. A round trip that was typed stays.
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

/** True if the round trip between two zones is the greater of their round trips to the clients. Any other was typed. */
export function followsClients(scenario: ScenarioDoc, a: ZoneId, b: ZoneId): boolean {
  return serverRoundTripUs(scenario, a, b) === Math.max(distanceTo(scenario, [a]), distanceTo(scenario, [b]));
}
