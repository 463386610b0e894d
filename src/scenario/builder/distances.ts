import type { ZoneId } from '../../model/ids.ts';
import { US_PER_MS } from '../../model/time.ts';
import { roundTripUs } from '../document/distances.ts';
import type { ClusterSpec, ScenarioDoc } from '../document/document.ts';
import { readersOf } from '../workloads/traits.ts';
import { type Edited, withCluster } from './refusal.ts';

export const GEOGRAPHIES = ['one-city', 'two-cities', 'three-continents'] as const;
export type Geography = (typeof GEOGRAPHIES)[number];

/** The zone that stories give to the second cluster. */
export const RECOVERY_ZONE = { id: 'dr', name: 'Recovery site' } as const;

const IN_A_CITY_US = 1 * US_PER_MS;
/** Modelled: round trips between places, in the order of typical figures for North America, Europe and East Asia. */
const PLACES_MS: Readonly<Record<Geography, readonly (readonly number[])[]>> = {
  'one-city': [[0]],
  'two-cities': [
    [0, 30],
    [30, 0],
  ],
  'three-continents': [
    [0, 80, 150],
    [80, 0, 220],
    [150, 220, 0],
  ],
};

/** The zones of the upstream cluster. The site of the second cluster is one only if something of the first stands in it. */
export function zonesOf({
  azs: zones,
  stores,
  captures,
  pd,
  etcd,
  clientAz: clientZone,
  recovery,
}: ClusterSpec): ClusterSpec['azs'] {
  const used = new Set([
    ...[...stores, ...captures, pd].map(({ az: zone }) => zone),
    ...pd.otherAzs,
    etcd?.az,
    clientZone,
  ]);
  return zones.filter(({ id }) => used.has(id) || (id !== RECOVERY_ZONE.id && id !== recovery?.az));
}

/** Those, and the site of the second cluster if a reader runs there. */
export function shownZones(scenario: ScenarioDoc): ClusterSpec['azs'] {
  const own = zonesOf(scenario.cluster);
  return scenario.cluster.azs.filter(
    (zone) => own.includes(zone) || readersOf(scenario).some((reader) => reader.az === zone.id),
  );
}

/** Asks `distance` for every pair, and writes down those that differ from `config.net.crossAzUs`. */
export function withDistances(
  scenario: ScenarioDoc,
  distance: (a: ZoneId, b: ZoneId) => number,
): ScenarioDoc {
  const ids = scenario.cluster.azs.map(({ id }) => id);
  const distances = ids
    .flatMap((a, i) => ids.slice(i + 1).map((b) => ({ between: [a, b], roundTripUs: distance(a, b) })))
    .filter((pair) => pair.roundTripUs !== 2 * scenario.config.net.crossAzUs);
  return withCluster(scenario, { distances: distances.length === 0 ? undefined : distances });
}

export function setDistance(scenario: ScenarioDoc, pair: readonly ZoneId[], us: number): ScenarioDoc {
  return withDistances(scenario, (a, b) =>
    pair.includes(a) && pair.includes(b) ? us : roundTripUs(scenario, a, b),
  );
}

/**
 * Puts a zone `us` away from the clients, in a place of its own: another zone is as far from it as the farther of the two is from the
 * clients. No detour through a third zone is then shorter than the direct way.
 */
export function moveZone(scenario: ScenarioDoc, zone: ZoneId, us: number): ScenarioDoc {
  const { clientAz: clientZone } = scenario.cluster;
  const own = zonesOf(scenario.cluster).map(({ id }) => id);
  return withDistances(scenario, (a, b) => {
    const other = a === zone ? b : a;
    if ((a !== zone && b !== zone) || !own.includes(other)) return roundTripUs(scenario, a, b);
    return other === clientZone ? us : Math.max(us, roundTripUs(scenario, clientZone, other));
  });
}

/** Of two cities the first has about two thirds of the zones. Continents get theirs in turn. */
export function setGeography(scenario: ScenarioDoc, geography: Geography): Edited {
  const ids = zonesOf(scenario.cluster).map(({ id }) => id);
  const places = PLACES_MS[geography];
  if (ids.length < places.length) return 'too-few-zones';
  const placeOf = (zone: ZoneId): number =>
    geography === 'two-cities'
      ? Number(ids.indexOf(zone) >= Math.round((2 * ids.length) / 3))
      : ids.indexOf(zone) % places.length;
  return withDistances(scenario, (a, b) =>
    ids.includes(a) && ids.includes(b)
      ? Math.max(IN_A_CITY_US, (places[placeOf(a)]?.[placeOf(b)] ?? 0) * US_PER_MS)
      : roundTripUs(scenario, a, b),
  );
}

/** The preset that the distances of a document equal, if any. */
export function geographyOf(scenario: ScenarioDoc): Geography | undefined {
  const ids = zonesOf(scenario.cluster).map(({ id }) => id);
  return GEOGRAPHIES.find((geography) => {
    const preset = setGeography(scenario, geography);
    return (
      typeof preset !== 'string' &&
      ids.every((a) => ids.every((b) => roundTripUs(preset, a, b) === roundTripUs(scenario, a, b)))
    );
  });
}
