import type { ZoneId } from '../../model/ids.ts';
import type { SimTime } from '../../model/time.ts';
import { citiesOf, type City } from '../document/cities.ts';
import { sortCommands } from '../document/commands.ts';
import {
  CROSS_CITY_MIN_US,
  serverRoundTripUs,
  withSiteDistances,
  isMarkedTyped,
} from '../document/distances.ts';
import type { ScenarioDoc } from '../document/document.ts';
import { LIMITS } from '../document/limits.ts';
import { failureActionsOf, possibleFailuresOf, losesUpstreamCluster } from '../layouts/failures.ts';
import {
  changeDistances,
  distanceTo,
  isTypedRoundTrip,
  moveZones,
  NEW_CITY_US,
  upstreamZones,
} from './distances.ts';
import { type EditResult, withClusterChanges } from './refusal.ts';

/** True if any zone names a city. Otherwise the scenario editor shows only zones. */
export function hasCityNames({ cluster }: ScenarioDoc): boolean {
  return cluster.azs.some(({ city }) => city !== undefined);
}

/**
 * Gives every zone a city name, so that its stores get the label `city`. A city without a name gets the next free letter, other than
 * `reserved`.
 */
export function withCityNames(scenario: ScenarioDoc, reserved?: string): ScenarioDoc {
  return citiesOf(scenario).reduce((from, { id, zones }) => {
    const isCityNameUsed = scenario.cluster.azs.some(({ city }) => city === id);
    return withCity(from, zones, isCityNameUsed ? id : unusedCityName(from, reserved));
  }, withSiteDistances(scenario));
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

export function unusedCityName({ cluster }: ScenarioDoc, reserved?: string): string {
  const letters = Array.from({ length: LIMITS.azs + 1 }, (_, i) => String.fromCharCode(97 + i));
  return (
    letters.find((letter) => letter !== reserved && !cluster.azs.some(({ city }) => city === letter)) ?? ''
  );
}

/**
 * Moves a zone to a city, or to a new one if `city` is null. The zone takes the distances of another zone of that city. Alone in its city,
 * it is placed `NEW_CITY_US` from the clients, unless it is far already. Round trips that the user typed are kept, except that to the
 * clients, and a long one to a zone of the new city.
 */
export function moveZoneToCity(
  scenario: ScenarioDoc,
  zone: ZoneId,
  city: string | null,
  isTyped = (other: ZoneId) => isTypedRoundTrip(withCityNames(scenario), zone, other),
): ScenarioDoc {
  const named = withCityNames(scenario);
  const { clientAz } = named.cluster;
  const id = city ?? unusedCityName(named);
  const neighbours = zonesIn(named, id).filter((each) => each !== zone);
  const [first] = neighbours;
  const ownUs = distanceTo(named, [zone]);
  const leavesClients = zonesIn(named, cityOfZone(named, zone)).includes(clientAz);
  const aloneUs = leavesClients || ownUs < CROSS_CITY_MIN_US ? NEW_CITY_US : ownUs;
  const isCopyOfTyped = (moved: ZoneId, other: ZoneId) =>
    moved === zone &&
    first !== undefined &&
    !neighbours.includes(other) &&
    isMarkedTyped(named, first, other);
  return changeDistances(
    withCity(named, [zone], id),
    (moved, other) => {
      if (moved !== zone) return undefined;
      if (neighbours.includes(other)) {
        const isKept = isTyped(other) && serverRoundTripUs(named, zone, other) < CROSS_CITY_MIN_US;
        return isKept ? undefined : 2 * named.config.net.crossAzUs;
      }
      if (isTyped(other) && other !== clientAz) return undefined;
      return first === undefined
        ? Math.max(aloneUs, distanceTo(named, [other]))
        : serverRoundTripUs(named, first, other);
    },
    isCopyOfTyped,
  );
}

/** Sets a city's round trip to the clients to `us`. */
export function setCityDistance(scenario: ScenarioDoc, city: string, us: number): ScenarioDoc {
  const named = withCityNames(scenario);
  return moveZones(named, zonesIn(named, city), us);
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
