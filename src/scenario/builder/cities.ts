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
    const isNamed = scenario.cluster.azs.some(({ city }) => city === id);
    return withCity(from, zones, isNamed ? id : unusedCityName(from));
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
  const named = withCityNames(scenario);
  const id = city ?? unusedCityName(named);
  const moved = withCity(named, [zone], id);
  const neighbours = zonesIn(named, id).filter((each) => each !== zone);
  const [first] = neighbours;
  if (first === undefined) return setCityDistance(moved, id, NEW_CITY_US);
  return withDistances(moved, (a, b) => {
    if (a !== zone && b !== zone) return roundTripUs(scenario, a, b);
    const other = a === zone ? b : a;
    return neighbours.includes(other)
      ? 2 * scenario.config.net.crossAzUs
      : roundTripUs(scenario, first, other);
  });
}

/**
 * Sets a city's round trip to the clients to `us`. Its round trip to any other place becomes the greater of the two places' round trips to
 * the clients.
 */
export function setCityDistance(scenario: ScenarioDoc, city: string, us: number): ScenarioDoc {
  const named = withCityNames(scenario);
  const { clientAz: clientZone } = named.cluster;
  const inside = zonesIn(named, city);
  const home = zonesIn(named, cityOfZone(named, clientZone));
  return withDistances(allowDistance(named, inside, us), (a, b) => {
    if (inside.includes(a) === inside.includes(b)) return roundTripUs(scenario, a, b);
    const other = inside.includes(a) ? b : a;
    return home.includes(other) ? us : Math.max(us, roundTripUs(scenario, clientZone, other));
  });
}

/**
 * Adds the commands with which the Layouts tool simulates losing a city. Clients in that city move to the nearest remaining zone, unless
 * the loss is simulated as a disaster.
 */
export function addCityFailure(scenario: ScenarioDoc, city: string, at: SimTime): EditResult {
  const failure = possibleFailuresOf(withCityNames(scenario)).find(({ id }) => id === `city:${city}`);
  if (failure === undefined) return scenario;
  const added = failureActionsOf(scenario, failure, { stores: [] }).map((action) => ({ at, ...action }));
  const commands = sortCommands([...scenario.commands, ...added]);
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
