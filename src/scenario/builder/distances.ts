import type { AzId } from '../../model/ids.ts';
import { US_PER_MS } from '../../model/time.ts';
import { roundTripUs } from '../document/distances.ts';
import type { ClusterSpec, ScenarioDoc } from '../document/document.ts';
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
  azs,
  stores,
  captures,
  pd,
  etcd,
  clientAz,
  recovery,
}: ClusterSpec): ClusterSpec['azs'] {
  const used = new Set([
    ...[...stores, ...captures, pd].map(({ az }) => az),
    ...pd.otherAzs,
    etcd?.az,
    clientAz,
  ]);
  return azs.filter(({ id }) => used.has(id) || (id !== RECOVERY_ZONE.id && id !== recovery?.az));
}

/** Asks `distance` for every pair, and writes down those that differ from `config.net.crossAzUs`. */
export function withDistances(doc: ScenarioDoc, distance: (a: AzId, b: AzId) => number): ScenarioDoc {
  const ids = doc.cluster.azs.map(({ id }) => id);
  const distances = ids
    .flatMap((a, i) => ids.slice(i + 1).map((b) => ({ between: [a, b], roundTripUs: distance(a, b) })))
    .filter((pair) => pair.roundTripUs !== 2 * doc.config.net.crossAzUs);
  return withCluster(doc, { distances: distances.length === 0 ? undefined : distances });
}

export function setDistance(doc: ScenarioDoc, pair: readonly AzId[], us: number): ScenarioDoc {
  return withDistances(doc, (a, b) => (pair.includes(a) && pair.includes(b) ? us : roundTripUs(doc, a, b)));
}

/**
 * Puts a zone `us` away from the clients, in a place of its own: another zone is as far from it as the farther of the two is from the
 * clients. No detour through a third zone is then shorter than the direct way.
 */
export function moveZone(doc: ScenarioDoc, az: AzId, us: number): ScenarioDoc {
  const { clientAz } = doc.cluster;
  const own = zonesOf(doc.cluster).map(({ id }) => id);
  return withDistances(doc, (a, b) => {
    const other = a === az ? b : a;
    if ((a !== az && b !== az) || !own.includes(other)) return roundTripUs(doc, a, b);
    return other === clientAz ? us : Math.max(us, roundTripUs(doc, clientAz, other));
  });
}

/** Of two cities the first has about two thirds of the zones. Continents get theirs in turn. */
export function setGeography(doc: ScenarioDoc, geography: Geography): Edited {
  const ids = zonesOf(doc.cluster).map(({ id }) => id);
  const places = PLACES_MS[geography];
  if (ids.length < places.length) return 'too-few-zones';
  const placeOf = (az: AzId): number =>
    geography === 'two-cities'
      ? Number(ids.indexOf(az) >= Math.round((2 * ids.length) / 3))
      : ids.indexOf(az) % places.length;
  return withDistances(doc, (a, b) =>
    ids.includes(a) && ids.includes(b)
      ? Math.max(IN_A_CITY_US, (places[placeOf(a)]?.[placeOf(b)] ?? 0) * US_PER_MS)
      : roundTripUs(doc, a, b),
  );
}

/** The preset that the distances of a document equal, if any. */
export function geographyOf(doc: ScenarioDoc): Geography | undefined {
  const ids = zonesOf(doc.cluster).map(({ id }) => id);
  return GEOGRAPHIES.find((geography) => {
    const preset = setGeography(doc, geography);
    return (
      typeof preset !== 'string' &&
      ids.every((a) => ids.every((b) => roundTripUs(preset, a, b) === roundTripUs(doc, a, b)))
    );
  });
}
