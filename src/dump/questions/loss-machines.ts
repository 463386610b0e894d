import type { ImportedCluster } from '../cluster.ts';
import { hostOfAddress } from '../join.ts';
import { groupBy, idsOf, unique } from '../lists.ts';
import type { Region, Store } from '../read/parsed-text.ts';
import type { Sentence } from '../words/index.ts';
import { makeFact } from './fact.ts';
import type { ClusterFact, ConditionalList } from './fact.ts';
import { stoppedRegionEstimator } from './loss-bounds.ts';
import { hasMajority, votersOf } from '../voting.ts';

/** Returns facts on the loss of a machine. Stores whose addresses differ only in the port fail together, but PD knows that only from labels. */
export function machineLossFacts(
  working: readonly Region[],
  imported: ImportedCluster,
): ConditionalList<ClusterFact> {
  // Skip addresses that the user has masked before pasting. Two stores with the same host and port are one sign of that.
  const sharedMachines = [...groupBy(imported.tikv, hostOfAddress)].filter(
    ([machine, stores]) =>
      stores.length > 1 &&
      machine !== '' &&
      unique(stores.map(({ address }) => address)).length === stores.length &&
      !/[*?]|x{2}|\bx\b/.test(machine),
  );
  if (sharedMachines.length === 0) return [];
  const hasAllRegions = imported.whole.has('region');
  const boundsOf = stoppedRegionEstimator(imported);
  const regionsStopped = stoppedByMachine(
    new Map(sharedMachines.flatMap(([machine, own]) => own.map(({ id }) => [id, machine]))),
    working,
    imported,
  );
  const facts = sharedMachines.map(([machine, machineStores]): ClusterFact | false => {
    const stores = idsOf(machineStores);
    const regions = regionsStopped.get(machine) ?? [];
    const cause = causeOf(machineStores, imported);
    if (regions.length > 0)
      return makeFact('risk', ['loss.machine', machine, stores, regions.length, hasAllRegions], [cause], {
        regions,
        stores,
        ...(hasAllRegions ? { outage: { stores } } : {}),
      });
    if (hasAllRegions || boundsOf === null) return false;
    const { least, most, all } = boundsOf(machineStores);
    const isKept = cause === false && imported.config.has('location-labels');
    return (
      (least > 0 || (most > 0 && !isKept)) &&
      makeFact(
        least > 0 || cause !== false ? 'risk' : 'unknown',
        ['loss.machine-bounds', machine, stores, least > 0, least === all],
        [cause],
        { stores },
      )
    );
  });
  return hasAllRegions && facts.every((each) => each === false)
    ? [makeFact('fine', ['all.any-machine'], [], {})]
    : facts;
}

function stoppedByMachine(
  machines: ReadonlyMap<number, string>,
  working: readonly Region[],
  imported: ImportedCluster,
): Map<string, number[]> {
  const regionsStopped = new Map([...machines.values()].map((machine): [string, number[]] => [machine, []]));
  for (const region of working)
    for (const machine of unique(votersOf(region).flatMap((id) => machines.get(id) ?? [])))
      if (!hasMajority(region, imported, (id) => machines.get(id) === machine))
        regionsStopped.get(machine)?.push(region.id);
  return regionsStopped;
}

/** Returns a warning if no location label tells PD that these stores share a machine. False if one does, or if the texts do not say. */
function causeOf(own: readonly Store[], imported: ImportedCluster): Sentence | false {
  if (own.some(({ lacks }) => lacks?.labels) && !imported.isInvented) return false;
  const areLabelsKnown = imported.hasRules || imported.config.has('location-labels');
  const labelLevels = areLabelsKnown
    ? unique(imported.rules.flatMap(({ locationLabels = [] }) => locationLabels))
    : imported.labels;
  const isReported = labelLevels.some((label) => {
    const values = unique(own.map(({ labels }) => labels.get(label)?.toLowerCase()));
    return (
      values.length === 1 &&
      values[0] !== undefined &&
      (label !== imported.zoneLabel || imported.zones.size > 1)
    );
  });
  return !isReported && ['loss.host-label'];
}
