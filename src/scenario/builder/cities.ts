import type { ZoneId } from '../../model/ids.ts';
import { type SimTime, US_PER_MS } from '../../model/time.ts';
import { citiesOf, type City } from '../document/cities.ts';
import { inOrder } from '../document/commands.ts';
import { roundTripUs } from '../document/distances.ts';
import type { ScenarioDoc } from '../document/document.ts';
import { LIMITS } from '../document/limits.ts';
import { actionsOf, failuresOf, isDisaster } from '../layouts/failures.ts';
import { withDistances, zonesOf } from './distances.ts';
import { type Edited, withCluster } from './refusal.ts';

/** As between the first two cities of the presets. */
const NEW_CITY_US = 30 * US_PER_MS;

/** Until a document names a city, the builder shows only its zones. */
export function namesCities({ cluster }: ScenarioDoc): boolean {
  return cluster.azs.some(({ city }) => city !== undefined);
}

/** Every zone names its city, so that its stores have the label. A city without a name gets the next free letter. */
export function withCityNames(scenario: ScenarioDoc): ScenarioDoc {
  return citiesOf(scenario).reduce((from, { id, zones }) => {
    const isNamed = scenario.cluster.azs.some(({ city }) => city === id);
    return withCity(from, zones, isNamed ? id : freeCity(from));
  }, scenario);
}

/** The named cities, each with those of its zones that are among `zones`. */
export function citiesAmong(scenario: ScenarioDoc, zones: readonly { id: ZoneId }[]): readonly City[] {
  if (!namesCities(scenario)) return [];
  return citiesOf(withCityNames(scenario))
    .map((city) => ({ ...city, zones: city.zones.filter((zone) => zones.some(({ id }) => id === zone)) }))
    .filter((city) => city.zones.length > 0);
}

/** Those of the upstream cluster. */
export function ownCities(scenario: ScenarioDoc): readonly City[] {
  return citiesAmong(scenario, zonesOf(scenario.cluster));
}

export function cityOfZone(scenario: ScenarioDoc, zone: ZoneId): string | undefined {
  return citiesAmong(scenario, [{ id: zone }])[0]?.id;
}

export function freeCity({ cluster }: ScenarioDoc): string {
  const letters = Array.from({ length: LIMITS.azs + 1 }, (_, i) => String.fromCharCode(97 + i));
  return letters.find((letter) => !cluster.azs.some(({ city }) => city === letter)) ?? '';
}

/** The zone takes over the distances of the city's first zone. Null: a new city. */
export function moveToCity(scenario: ScenarioDoc, zone: ZoneId, city: string | null): ScenarioDoc {
  const named = withCityNames(scenario);
  const id = city ?? freeCity(named);
  const moved = withCity(named, [zone], id);
  const neighbours = zonesIn(named, id).filter((each) => each !== zone);
  const [first] = neighbours;
  if (first === undefined) return moveCity(moved, id, NEW_CITY_US);
  return withDistances(moved, (a, b) => {
    if (a !== zone && b !== zone) return roundTripUs(scenario, a, b);
    const other = a === zone ? b : a;
    return neighbours.includes(other)
      ? 2 * scenario.config.net.crossAzUs
      : roundTripUs(scenario, first, other);
  });
}

/** Puts a city `us` away from the clients. As with a zone, any other is then as far from it as the farther of the two is from them. */
export function moveCity(scenario: ScenarioDoc, city: string, us: number): ScenarioDoc {
  const named = withCityNames(scenario);
  const { clientAz: clientZone } = named.cluster;
  const inside = zonesIn(named, city);
  const home = zonesIn(named, cityOfZone(named, clientZone));
  return withDistances(named, (a, b) => {
    if (inside.includes(a) === inside.includes(b)) return roundTripUs(scenario, a, b);
    const other = inside.includes(a) ? b : a;
    return home.includes(other) ? us : Math.max(us, roundTripUs(scenario, clientZone, other));
  });
}

/** The commands with which Layouts loses a city. As there, clients that would go down with it stand in the nearest zone that is left. */
export function loseCity(scenario: ScenarioDoc, city: string, at: SimTime): Edited {
  const failure = failuresOf(withCityNames(scenario)).find(({ id }) => id === `city:${city}`);
  if (failure === undefined) return scenario;
  const added = actionsOf(scenario, failure, { stores: [] }).map((action) => ({ at, ...action }));
  const commands = inOrder([...scenario.commands, ...added]);
  if (commands.length > LIMITS.commands) return 'limit';
  // A disaster spares the clients.
  return withCluster(
    { ...scenario, commands },
    isDisaster(scenario, failure) ? {} : { clientAz: failure.from },
  );
}

function zonesIn({ cluster }: ScenarioDoc, city: string | undefined): readonly ZoneId[] {
  return cluster.azs.filter((zone) => zone.city === city).map(({ id }) => id);
}

function withCity(scenario: ScenarioDoc, zones: readonly ZoneId[], city: string): ScenarioDoc {
  return withCluster(scenario, {
    azs: scenario.cluster.azs.map((zone) => (zones.includes(zone.id) ? { ...zone, city } : zone)),
  });
}
