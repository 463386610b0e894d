import { isDeepEqual } from '../../base/deep-equal.ts';
import { meetsConstraints } from '../../model/placement/labels.ts';
import { type PlacementRule, replicaCountOf } from '../../model/placement/rules.ts';
import { storesWithCities } from '../document/cities.ts';
import { roundTripUs } from '../document/distances.ts';
import type { ScenarioDoc } from '../document/document.ts';
import { LIMITS } from '../document/limits.ts';
import { withZoneLabel } from '../document/placement.ts';
import { cityPlacementRule as cityRule } from '../layouts/presets.ts';
import { cityOfZone, upstreamCities, withCityNames } from './cities.ts';
import { withFieldChanges, type EditResult, withClusterChanges } from './refusal.ts';
import { refitRegions } from './placed-regions.ts';

/** Replica placement by city, as the scenario editor shows it: the replicas in each city, and where leaders go. */
export interface CityPlacement {
  /** The number of voters in each city of the upstream cluster, in the order of the cities. */
  readonly replicas: readonly { readonly city: string; readonly count: number }[];
  /** The city that should have the leaders; null for any city. */
  readonly leaders: string | null;
}

/**
 * Returns a scenario's placement by city; without rules, the default spread over zones. Null with fewer than two cities, or if the document
 * has custom placement rules.
 */
export function cityPlacementOf(scenario: ScenarioDoc): CityPlacement | null {
  const { placement, leaderAz: leaderZone } = scenario.cluster;
  const cities = upstreamCities(scenario);
  if (cities.length < 2) return null;
  if (placement === undefined) {
    const zones = spread(scenario);
    return {
      replicas: cities.map((city) => ({
        city: city.id,
        count: zones.filter((zone) => city.zones.includes(zone)).length,
      })),
      leaders: leaderZone === undefined ? null : (cityOfZone(scenario, leaderZone) ?? null),
    };
  }
  const replicas = cities.map(({ id: city }) => ({
    city,
    count: replicaCountOf(
      (placement.rules ?? []).filter((rule) => rule.constraints?.[0]?.values?.[0] === city),
    ),
  }));
  const plans = [null, ...cities.map(({ id }) => id)].map((leaders) => ({ replicas, leaders }));
  return plans.find((plan) => isDeepEqual(placement, { rules: rulesOf(scenario, plan) })) ?? null;
}

export function setCityReplicas(scenario: ScenarioDoc, city: string, count: number): EditResult {
  const plan = cityPlacementOf(scenario);
  if (plan === null) return 'rules-decide';
  const replicas = plan.replicas.map((each) => (each.city === city ? { city, count } : each));
  if (count < 0 || totalOf(replicas) < 1 || totalOf(replicas) > LIMITS.replicas) return 'limit';
  return count > roomIn(scenario, city) ? 'too-few-stores' : withPlan(scenario, { ...plan, replicas });
}

export function setLeaderCity(scenario: ScenarioDoc, leaders: string | null): EditResult {
  const plan = cityPlacementOf(scenario);
  if (plan === null) return 'rules-decide';
  if (leaders !== null && countIn(plan, leaders) === 0) return 'no-replica-there';
  return withPlan(scenario, { ...plan, leaders });
}

/**
 * Updates the per-city placement rules after an edit of cities, zones or stores. If a city has too few stores left for its replicas, they
 * go first to a city that has gained stores. The rules are created when a second city is added, and removed when one city remains.
 */
export function syncCityRules(before: ScenarioDoc, after: ScenarioDoc): EditResult {
  const { cluster } = before;
  if (after.cluster === cluster || after.cluster.placement !== cluster.placement) return after;
  const cities = upstreamCities(after).map(({ id }) => id);
  const plan = cluster.placement === undefined ? null : cityPlacementOf(before);
  if (plan === null) {
    const mayNeedFirstRules = cluster.placement === undefined && upstreamCities(before).length < 2;
    // Only cities with stores count as a second city, so moving the clients to the downstream cluster's city creates no placement rules.
    const first =
      mayNeedFirstRules && cities.filter((city) => roomIn(after, city) > 0).length > 1
        ? cityPlacementOf(after)
        : null;
    return first === null ? after : withPlan(after, first);
  }
  const hasOwnPriorities = !isDeepEqual(cluster.pd.priorities ?? null, prioritiesOf(before, plan) ?? null);
  const withPd = (next: ScenarioDoc) =>
    hasOwnPriorities ? withClusterChanges(next, { pd: after.cluster.pd }) : next;
  if (cities.length < 2) {
    const pd = withFieldChanges(after.cluster.pd, { priorities: undefined });
    return withPd(withClusterChanges(after, { placement: undefined, replicas: totalOf(plan.replicas), pd }));
  }
  const replicas = cities.map((city) => ({
    city,
    count: Math.min(countIn(plan, city), roomIn(after, city)),
  }));
  const capacityGainOf = ({ city }: { city: string }) => roomIn(after, city) - roomIn(before, city);
  const countMissingReplicas = () => totalOf(plan.replicas) - totalOf(replicas);
  for (const each of replicas.toSorted((a, b) => capacityGainOf(b) - capacityGainOf(a)))
    each.count = Math.min(each.count + countMissingReplicas(), roomIn(after, each.city));
  if (countMissingReplicas() > 0) return 'too-few-stores';
  const next = withPd(withPlan(after, { ...plan, replicas }));
  // An imported cluster keeps its Regions as long as the placement rules are unchanged.
  return isDeepEqual(next.cluster.placement, cluster.placement)
    ? withClusterChanges(next, { regions: after.cluster.regions })
    : next;
}

function withPlan(scenario: ScenarioDoc, wanted: CityPlacement): ScenarioDoc {
  const plan = { ...wanted, leaders: countIn(wanted, wanted.leaders) > 0 ? wanted.leaders : null };
  // Reset PD's `maxReplicas`, in which an imported cluster also has its number of replicas.
  const config = { ...scenario.config, pd: { ...scenario.config.pd, maxReplicas: 0 } };
  const next = withClusterChanges(withCityNames({ ...scenario, config }), {
    placement: { rules: rulesOf(scenario, plan) },
    replicas: totalOf(plan.replicas),
    pd: withFieldChanges(scenario.cluster.pd, { priorities: prioritiesOf(scenario, plan) }),
    leaderAz: undefined,
  });
  return refitRegions(next, (id) => id, next.cluster.replicas);
}

/**
 * Returns the placement rules for given replica counts per city, as in the preset layouts. If the city chosen for the leaders has a
 * majority, only it may lead, since nothing runs without it anyway. Otherwise the nearest city may lead too.
 */
function rulesOf(scenario: ScenarioDoc, plan: CityPlacement): readonly PlacementRule[] {
  const { leaders } = plan;
  const [here, total] = [countIn(plan, leaders), totalOf(plan.replicas)];
  const leadsAlone = 2 * here > total && here < total;
  const deputy = leadsAlone ? undefined : deputyOf(scenario, plan);
  return plan.replicas
    .flatMap(({ city, count }) => {
      if (city === leaders && !leadsAlone)
        return [cityRule(city, 'leader', 1), cityRule(city, 'voter', count - 1)];
      return [
        cityRule(city, leaders === null || city === leaders || city === deputy ? 'voter' : 'follower', count),
      ];
    })
    .filter(({ count }) => count > 0);
}

/**
 * Returns the leader priorities of PD's members, highest in the city that should have the Region leaders. Only an etcd inside PD has
 * priorities.
 */
export function prioritiesOf(scenario: ScenarioDoc, plan: CityPlacement): readonly number[] | undefined {
  const { pd, etcd } = scenario.cluster;
  if (plan.leaders === null || etcd !== null) return undefined;
  const preferredCities = [deputyOf(scenario, plan), plan.leaders];
  return [pd.az, ...pd.otherAzs].map((zone) => preferredCities.indexOf(cityOfZone(scenario, zone)) + 2);
}

/** Returns the city with replicas that is nearest to the leaders' city. */
export function deputyOf(scenario: ScenarioDoc, plan: CityPlacement): string | undefined {
  const cities = upstreamCities(scenario);
  const leaderZone = cities.find(({ id }) => id === plan.leaders)?.zones[0] ?? '';
  return cities
    .filter(({ id }) => id !== plan.leaders && countIn(plan, id) > 0)
    .map(({ id, zones: [zone = ''] }) => ({ id, us: roundTripUs(scenario, leaderZone, zone) }))
    .sort((a, b) => a.us - b.us)[0]?.id;
}

/** Returns the zone of each replica, giving every zone one before any gets a second. */
function spread(scenario: ScenarioDoc): readonly string[] {
  const zones = votingStores(scenario).map(({ az }) => az);
  return zones
    .map((zone, i) => ({ zone, round: zones.slice(0, i).filter((other) => other === zone).length }))
    .sort((a, b) => a.round - b.round)
    .slice(0, scenario.cluster.replicas)
    .map(({ zone }) => zone);
}

function votingStores(scenario: ScenarioDoc) {
  return storesWithCities(withCityNames(scenario).cluster)
    .map(withZoneLabel)
    .filter((store) => store.learners !== true && meetsConstraints(store));
}

function roomIn(scenario: ScenarioDoc, city: string): number {
  return votingStores(scenario).filter(({ labels }) => labels['city'] === city).length;
}

function countIn({ replicas }: CityPlacement, city: string | null): number {
  return replicas.find((each) => each.city === city)?.count ?? 0;
}

function totalOf(replicas: CityPlacement['replicas']): number {
  return replicas.reduce((sum, { count }) => sum + count, 0);
}
