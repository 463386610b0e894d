import { type StoreId, type ZoneId, captureProcess } from '../../model/ids.ts';
import { roundTripUs, withDistances } from '../document/distances.ts';
import type { ClusterSpec, ScenarioDoc, ZoneSpec } from '../document/document.ts';
import { LIMITS } from '../document/limits.ts';
import { cityOfZone, unusedCityName, moveZoneToCity, withCityNames } from './cities.ts';
import { upstreamZones } from './distances.ts';
import { withFieldChanges, type EditResult, withClusterChanges } from './refusal.ts';
import { renamingAfterRemoval, applyRenaming } from '../document/renaming.ts';
import { refitRegions } from './placed-regions.ts';
import { storeIdsOf } from '../document/ids.ts';

/** The kinds of servers that the scenario editor can add. A `learner` is a store that holds a learner of every Region. */
export const SERVER_KINDS = ['store', 'learner', 'capture', 'pd'] as const;
export type ServerKind = (typeof SERVER_KINDS)[number];

export function pdZones({ pd }: ClusterSpec): readonly ZoneId[] {
  return [pd.az, ...pd.otherAzs];
}

/** Adds a zone with one store, in `city` or by default in the clients' city. */
export function addZone(
  scenario: ScenarioDoc,
  city = cityOfZone(scenario, scenario.cluster.clientAz),
): EditResult {
  const { azs: zones, clientAz: clientZone } = scenario.cluster;
  if (zones.length >= LIMITS.azs) return 'limit';
  let number = upstreamZones(scenario.cluster).length + 1;
  while (zones.some(({ id }) => id === `az-${number}`)) number++;
  const id = `az-${number}`;
  const last = zones.findIndex((zone) => zone === upstreamZones(scenario.cluster).at(-1));
  const name = nextName(zones, zones[last]?.name ?? '', number, city);
  const withNewZone = withClusterChanges(scenario, { azs: zones.toSpliced(last + 1, 0, { id, name }) });
  const withNewDistances = withDistances(withNewZone, (a, b) => {
    const otherZone = a === id ? b : a;
    return (a === id || b === id) && otherZone !== clientZone
      ? roundTripUs(scenario, clientZone, otherZone)
      : roundTripUs(scenario, a, b);
  });
  return addServer(
    city === undefined ? withNewDistances : moveZoneToCity(withNewDistances, id, city, () => false),
    'store',
    id,
  );
}

/** Adds a city with one zone, named by the first letter that no upstream city or named city uses. */
export function addCity(scenario: ScenarioDoc): EditResult {
  const { cluster } = scenario;
  const isLettered = (zone: ZoneSpec) => zone.city !== undefined || upstreamZones(cluster).includes(zone);
  const city = unusedCityName(
    withCityNames(withClusterChanges(scenario, { azs: cluster.azs.filter(isLettered), recovery: null })),
  );
  return addZone(withCityNames(scenario, city), city);
}

/** Returns the name of a new zone: "Data centre 4" after "Data centre 3". Names such as "A1" are numbered within their city. */
function nextName(zones: ClusterSpec['azs'], last: string, number: number, city: string | undefined): string {
  const stem = /^(.*\D)\d+$/.exec(last)?.[1];
  const names =
    city !== undefined && stem?.length === 1
      ? Array.from({ length: LIMITS.azs }, (_, i) => `${city.toUpperCase()}${i + 1}`)
      : [`${stem ?? 'AZ '}${number}`];
  return names.find((name) => !zones.some((zone) => zone.name === name)) ?? `AZ ${number}`;
}

/** Removes a zone and its servers. Its readers, and servers that the cluster cannot do without, move to the first remaining zone. */
export function removeZone(scenario: ScenarioDoc, zone: ZoneId): EditResult {
  const { azs: zones, stores, captures, etcd, clientAz: clientZone, recovery } = scenario.cluster;
  const fallbackZone = upstreamZones(scenario.cluster).find(({ id }) => id !== zone)?.id;
  if (fallbackZone === undefined) return 'last-zone';
  const remapZone = (id: ZoneId): ZoneId => (id === zone ? fallbackZone : id);
  const members = pdZones(scenario.cluster);
  const areAllInZone = (ids: readonly ZoneId[]) => ids.length > 0 && ids.every((id) => id === zone);
  const steps: readonly ((from: ScenarioDoc) => EditResult)[] = [
    (from) => removeStores(from, (i) => stores[i]?.az === zone),
    (from) =>
      areAllInZone(captures.map((capture) => capture.az))
        ? withClusterChanges(from, { captures: captures.map(() => ({ az: fallbackZone })) })
        : removeCaptures(from, (i) => captures[i]?.az === zone),
    (from) =>
      areAllInZone(members)
        ? withClusterChanges(from, {
            pd: { ...from.cluster.pd, az: fallbackZone, otherAzs: members.slice(1).map(remapZone) },
          })
        : removePdMembers(from, (i) => members[i] === zone),
    (from) =>
      withClusterChanges(applyRenaming(from, new Map([[`az:${zone}`, null]])), {
        azs: zones.filter(({ id }) => id !== zone),
        etcd: etcd === null ? null : { az: remapZone(etcd.az) },
        clientAz: remapZone(clientZone),
        recovery: recovery === null ? null : { ...recovery, az: remapZone(recovery.az) },
      }),
    (from) => ({
      ...from,
      workload: from.workload.map((spec) =>
        spec.kind === 'reads' && (spec.az ?? clientZone) === zone ? { ...spec, az: fallbackZone } : spec,
      ),
    }),
    (from) => withDistances(from, (a, b) => roundTripUs(scenario, a, b)),
  ];
  return steps.reduce<EditResult>((from, step) => (typeof from === 'string' ? from : step(from)), scenario);
}

export function addServer(scenario: ScenarioDoc, kind: ServerKind, zone: ZoneId): EditResult {
  const { stores, captures, pd } = scenario.cluster;
  if (kind === 'capture')
    return captures.length >= LIMITS.captures
      ? 'limit'
      : withClusterChanges(scenario, { captures: [...captures, { az: zone }] });
  if (kind === 'pd')
    return pdZones(scenario.cluster).length >= LIMITS.pdMembers
      ? 'limit'
      : withClusterChanges(scenario, {
          pd: withFieldChanges(pd, {
            otherAzs: [...pd.otherAzs, zone],
            // The new member gets the priority of a member in the same zone, or else the lowest.
            priorities: pd.priorities && [
              ...pd.priorities,
              pd.priorities[pdZones(scenario.cluster).indexOf(zone)] ?? 0,
            ],
          }),
        });
  if (stores.length >= LIMITS.stores) return 'limit';
  return withClusterChanges(scenario, {
    stores: [...stores, kind === 'learner' ? { az: zone, learners: true } : { az: zone }],
  });
}

/** Removes a server. `index` is its position in `stores`, in `captures` or among PD's members. */
export function removeServer(scenario: ScenarioDoc, kind: ServerKind, index: number): EditResult {
  const removers = {
    store: removeStores,
    learner: removeStores,
    capture: removeCaptures,
    pd: removePdMembers,
  };
  return removers[kind](scenario, (i) => i === index);
}

export function setReplicas(scenario: ScenarioDoc, replicas: number): EditResult {
  if (scenario.cluster.placement?.rules !== undefined) return 'rules-decide';
  if (replicas < 1 || replicas > LIMITS.replicas) return 'limit';
  if (replicas > votingStores(scenario.cluster.stores).length) return 'too-few-stores';
  // Reset PD's `maxReplicas`, in which an imported cluster also has its number of replicas.
  const config = { ...scenario.config, pd: { ...scenario.config.pd, maxReplicas: 0 } };
  return refitRegions(withClusterChanges({ ...scenario, config }, { replicas }), (id) => id, replicas);
}

/** Sets the zone that should have the leaders; null lets them be anywhere. */
export function setLeaderZone(scenario: ScenarioDoc, zone: ZoneId | null): EditResult {
  if (zone !== null && scenario.cluster.placement?.rules !== undefined) return 'rules-decide';
  if (zone !== null && !votingStores(scenario.cluster.stores).some((store) => store.az === zone))
    return 'no-voter-there';
  return withClusterChanges(scenario, { leaderAz: zone ?? undefined });
}

function removeStores(scenario: ScenarioDoc, isRemoved: (index: number) => boolean): EditResult {
  const { replicas, leaderAz: leaderZone } = scenario.cluster;
  const stores = scenario.cluster.stores.filter((_, i) => !isRemoved(i));
  if (stores.length === scenario.cluster.stores.length) return scenario;
  const voting = votingStores(stores);
  if (voting.length < replicas) return 'too-few-stores';
  const formerIds = storeIdsOf(scenario.cluster);
  const keptIds = formerIds.filter((_, i) => !isRemoved(i));
  const newIds = storeIdsOf({ ...scenario.cluster, stores });
  const idOf = (id: StoreId) => newIds[keptIds.indexOf(id)] ?? null;
  const names = new Map(
    formerIds.map((id) => [`store-${id}`, idOf(id) === null ? null : `store-${idOf(id)}`]),
  );
  const next = withClusterChanges(applyRenaming(scenario, names), {
    stores,
    leaderAz: voting.some(({ az: zone }) => zone === leaderZone) ? leaderZone : undefined,
  });
  return refitRegions(next, idOf);
}

function removeCaptures(scenario: ScenarioDoc, isRemoved: (index: number) => boolean): EditResult {
  const { captures, changefeeds } = scenario.cluster;
  const remainingCaptures = captures.filter((_, i) => !isRemoved(i));
  if (remainingCaptures.length === 0 && changefeeds.length > 0) return 'last-capture';
  return withClusterChanges(
    applyRenaming(scenario, renamingAfterRemoval(captures.length, isRemoved, captureProcess)),
    {
      captures: remainingCaptures,
    },
  );
}

function removePdMembers(scenario: ScenarioDoc, isRemoved: (index: number) => boolean): EditResult {
  const members = pdZones(scenario.cluster);
  const [zone, ...otherZones] = members.filter((_, i) => !isRemoved(i));
  if (zone === undefined) return 'last-pd';
  const priorities = scenario.cluster.pd.priorities?.filter((_, i) => !isRemoved(i));
  return withClusterChanges(
    applyRenaming(
      scenario,
      renamingAfterRemoval(members.length, isRemoved, (i) => `pd-${i + 1}`),
    ),
    { pd: withFieldChanges(scenario.cluster.pd, { az: zone, otherAzs: otherZones, priorities }) },
  );
}

function votingStores(stores: ClusterSpec['stores']): ClusterSpec['stores'] {
  return stores.filter(({ learners }) => learners !== true);
}
