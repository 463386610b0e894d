import type { ZoneId } from '../../model/ids.ts';
import type { Labels } from '../../model/placement/labels.ts';
import { CROSS_CITY_MIN_US, serverRoundTripUs } from './distances.ts';
import type { ClusterSpec, ScenarioDoc, StoreSpec } from './document.ts';

export interface City {
  readonly id: string;
  readonly zones: readonly ZoneId[];
}

/**
 * Groups the zones into cities, ordered by their first zones. A zone that names no city joins the first city with a zone nearby, or forms
 * its own.
 */
export function citiesOf(scenario: ScenarioDoc): City[] {
  const cities = new Map<string, ZoneId[]>();
  const { azs } = scenario.cluster;
  const cityByZone = new Map(
    azs.flatMap(({ id, city }) => (city === undefined ? [] : [[id, city] as const])),
  );
  for (const { id } of azs) {
    const nearbyCity = [...cityByZone].find(
      ([zone]) => serverRoundTripUs(scenario, id, zone) < CROSS_CITY_MIN_US,
    )?.[1];
    const city = cityByZone.get(id) ?? nearbyCity ?? id;
    cityByZone.set(id, city);
    cities.set(city, [...(cities.get(city) ?? []), id]);
  }
  return [...cities].map(([id, zones]) => ({ id, zones }));
}

/** A store's own labels, and the city of its zone if that names one. */
export function labelsWithCity(
  { azs }: ClusterSpec,
  zone: ZoneId,
  own: Labels | undefined,
): Labels | undefined {
  const city = azs.find(({ id }) => id === zone)?.city;
  return city === undefined ? own : { city, ...own };
}

/** Returns a cluster's stores as PD sees them, with the `city` label of their zones. */
export function storesWithCities(cluster: ClusterSpec): StoreSpec[] {
  return cluster.stores.map((store) => {
    const labels = labelsWithCity(cluster, store.az, store.labels);
    return labels === undefined ? store : { ...store, labels };
  });
}
