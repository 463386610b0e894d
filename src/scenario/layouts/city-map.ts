import type { ZoneId } from '../../model/ids.ts';
import { citiesOf } from '../document/cities.ts';
import { roundTripUs } from '../document/distances.ts';
import type { ScenarioDoc } from '../document/document.ts';

/** The cities of a layout's zones, and the round trips between them. An imported cluster does not provide these. */
export interface CityMap {
  readonly cityOf: ReadonlyMap<ZoneId, string>;
  /** The round trip between each two cities, keyed by {@link cityPairKey}. */
  readonly roundTripsUs: ReadonlyMap<string, number>;
}

/** The default round trip between two cities. */
export const DEFAULT_CITY_ROUND_TRIP_US = 30_000;

export const cityPairKey = (a: string, b: string): string => [a, b].sort().join(' ');

/** Returns a layout's cities and round trips, with the cities named a, b, c … in order. */
export function cityMapOf(layout: ScenarioDoc): CityMap {
  const cities = citiesOf(layout).map(({ zones }, i) => ({ id: String.fromCharCode(97 + i), zones }));
  const cityDistances = cities.flatMap((a, i) =>
    cities
      .slice(i + 1)
      .map(
        (b) => [cityPairKey(a.id, b.id), roundTripUs(layout, a.zones[0] ?? '', b.zones[0] ?? '')] as const,
      ),
  );
  return {
    cityOf: new Map(cities.flatMap(({ id, zones }) => zones.map((zone) => [zone, id] as const))),
    roundTripsUs: new Map(cityDistances),
  };
}

/** Applies cities and round trips to a layout. Zones of one city keep the latency of the network settings. */
export function withCityMap(layout: ScenarioDoc, { cityOf, roundTripsUs }: CityMap): ScenarioDoc {
  const { distances: _, ...cluster } = layout.cluster;
  const azs = cluster.azs.map((zone) => ({ ...zone, city: cityOf.get(zone.id) ?? 'a' }));
  const distances = azs.flatMap((a, i) =>
    azs
      .slice(i + 1)
      .filter((b) => a.city !== b.city)
      .map((b) => ({
        between: [a.id, b.id],
        roundTripUs: roundTripsUs.get(cityPairKey(a.city, b.city)) ?? DEFAULT_CITY_ROUND_TRIP_US,
      })),
  );
  return { ...layout, cluster: { ...cluster, azs, ...(distances.length > 0 && { distances }) } };
}
