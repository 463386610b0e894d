import type { ZoneId } from '../../model/ids.ts';
import { type SimTime, US_PER_MS } from '../../model/time.ts';
import { citiesOf, type City } from '../document/cities.ts';
import { sortCommands } from '../document/commands.ts';
import { roundTripUs } from '../document/distances.ts';
import type { ScenarioDoc } from '../document/document.ts';
import { LIMITS } from '../document/limits.ts';
import { failureActionsOf, possibleFailuresOf, losesUpstreamCluster } from '../layouts/failures.ts';
import { allowDistance, withDistances, upstreamZones } from './distances.ts';
import { type EditResult, withClusterChanges } from './refusal.ts';

/** The round trip to a newly added city: the same as between the first two cities of the preset layouts. */
const NEW_CITY_US = 30 * US_PER_MS;

/** True if any zone names a city. Otherwise the scenario editor shows only zones. */
export function hasCityNames({ cluster }: ScenarioDoc): boolean {
  return cluster.azs.some(({ city }) => city !== undefined);
}

/** Gives every zone a city name, so that its stores get the label `city`. A city without a name gets the next free letter. */
export function withCityNames(scenario: ScenarioDoc): ScenarioDoc {
  return citiesOf(scenario).reduce((from, { id, zones }) => {
    const isCityNameUsed = scenario.cluster.azs.some(({ city }) => city === id);
    return withCity(from, zones, isCityNameUsed ? id : unusedCityName(from));
  }, scenario);
}

/** Returns the named cities that have a zone in `zones`, each with only those zones. */
export function citiesOfZones(scenario: ScenarioDoc, zones: readonly { id: ZoneId }[]): readonly City[] {
  if (!hasCityNames(scenario)) return [];
  return citiesOf(withCityNames(scenario))
    .map((city) => ({ ...city, zones: city.zones.filter((zone) => zones.some(({ id }) => id === zone)) }))
    .filter((city) => city.zones.length > 0);
}

/** Returns the cities of the upstream cluster. */
export function upstreamCities(scenario: ScenarioDoc): readonly City[] {
  return citiesOfZones(scenario, upstreamZones(scenario.cluster));
}

export function cityOfZone(scenario: ScenarioDoc, zone: ZoneId): string | undefined {
  return citiesOfZones(scenario, [{ id: zone }])[0]?.id;
}

export function unusedCityName({ cluster }: ScenarioDoc): string {
  const letters = Array.from({ length: LIMITS.azs + 1 }, (_, i) => String.fromCharCode(97 + i));
  return letters.find((letter) => !cluster.azs.some(({ city }) => city === letter)) ?? '';
}

/**
 * Moves a zone to a city, or to a new one if `city` is null. The zone takes over the distances of that city's first other zone. If there is
 * none, it is placed `NEW_CITY_US` from the clients.
 */
export function moveZoneToCity(scenario: ScenarioDoc, zone: ZoneId, city: string | null): ScenarioDoc {
  const withNamedCities = withCityNames(scenario);
  const id = city ?? unusedCityName(withNamedCities);
  const withZoneMoved = withCity(withNamedCities, [zone], id);
  const neighbours = zonesIn(withNamedCities, id).filter((each) => each !== zone);
  const [first] = neighbours;
  if (first === undefined) return setCityDistance(withZoneMoved, id, NEW_CITY_US);
  return withDistances(withZoneMoved, (a, b) => {
    if (a !== zone && b !== zone) return roundTripUs(scenario, a, b);
    const otherZone = a === zone ? b : a;
    return neighbours.includes(otherZone)
      ? 2 * scenario.config.net.crossAzUs
      : roundTripUs(scenario, first, otherZone);
  });
}

/**
 * Sets a city's round trip to the clients to `us`. Its round trip to any other place becomes the greater of the two places' round trips to
 * the clients.
 */
export function setCityDistance(scenario: ScenarioDoc, city: string, us: number): ScenarioDoc {
  const withNamedCities = withCityNames(scenario);
  const { clientAz: clientZone } = withNamedCities.cluster;
  const cityZones = zonesIn(withNamedCities, city);
  const clientCityZones = zonesIn(withNamedCities, cityOfZone(withNamedCities, clientZone));
  return withDistances(allowDistance(withNamedCities, cityZones, us), (a, b) => {
    if (cityZones.includes(a) === cityZones.includes(b)) return roundTripUs(scenario, a, b);
    const otherZone = cityZones.includes(a) ? b : a;
    return clientCityZones.includes(otherZone)
      ? us
      : Math.max(us, roundTripUs(scenario, clientZone, otherZone));
  });
}

/**
 * Adds the commands with which the Layouts tool simulates losing a city. Clients in that city move to the nearest remaining zone, unless
 * the loss is simulated as a disaster.
 */
export function addCityFailure(scenario: ScenarioDoc, city: string, at: SimTime): EditResult {
  const failure = possibleFailuresOf(withCityNames(scenario)).find(({ id }) => id === `city:${city}`);
  if (failure === undefined) return scenario;
  const failureCommands = failureActionsOf(scenario, failure, { stores: [] }).map((action) => ({
    at,
    ...action,
  }));
  const commands = sortCommands([...scenario.commands, ...failureCommands]);
  if (commands.length > LIMITS.commands) return 'limit';
  // If losing the city is simulated as a disaster, the clients keep running, so they stay in their zone.
  return withClusterChanges(
    { ...scenario, commands },
    losesUpstreamCluster(scenario, failure) ? {} : { clientAz: failure.from },
  );
}

function zonesIn({ cluster }: ScenarioDoc, city: string | undefined): readonly ZoneId[] {
  return cluster.azs.filter((zone) => zone.city === city).map(({ id }) => id);
}

function withCity(scenario: ScenarioDoc, zones: readonly ZoneId[], city: string): ScenarioDoc {
  return withClusterChanges(scenario, {
    azs: scenario.cluster.azs.map((zone) => (zones.includes(zone.id) ? { ...zone, city } : zone)),
  });
}
