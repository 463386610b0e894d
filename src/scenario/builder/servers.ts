import { type AzId, captureProcess } from '../../model/ids.ts';
import { roundTripUs } from '../document/distances.ts';
import type { ClusterSpec, ScenarioDoc } from '../document/document.ts';
import { LIMITS } from '../document/limits.ts';
import { withDistances, zonesOf } from './distances.ts';
import { type Edited, withCluster } from './refusal.ts';
import { afterRemoving, renamed } from './renaming.ts';

/** A learner is a store that holds a learner of every Region. */
export const SERVER_KINDS = ['store', 'learner', 'capture', 'pd'] as const;
export type ServerKind = (typeof SERVER_KINDS)[number];

export function pdZones({ pd }: ClusterSpec): readonly AzId[] {
  return [pd.az, ...pd.otherAzs];
}

/** With one store, in the same city as the clients. */
export function addZone(doc: ScenarioDoc): Edited {
  const { azs, clientAz } = doc.cluster;
  if (azs.length >= LIMITS.azs) return 'limit';
  let number = zonesOf(doc.cluster).length + 1;
  while (azs.some(({ id }) => id === `az-${number}`)) number++;
  const id = `az-${number}`;
  const last = azs.findIndex((zone) => zone === zonesOf(doc.cluster).at(-1));
  // "Data centre 3" is followed by "Data centre 4".
  const stem = /^(.*\D)\d+$/.exec(azs[last]?.name ?? '')?.[1];
  const isFree = !azs.some(({ name }) => name === `${stem}${number}`);
  const name = stem !== undefined && isFree ? `${stem}${number}` : `AZ ${number}`;
  const grown = withCluster(doc, { azs: azs.toSpliced(last + 1, 0, { id, name }) });
  const placed = withDistances(grown, (a, b) => {
    const other = a === id ? b : a;
    return (a === id || b === id) && other !== clientAz
      ? roundTripUs(doc, clientAz, other)
      : roundTripUs(doc, a, b);
  });
  return addServer(placed, 'store', id);
}

/** Its servers go with it. What a cluster cannot do without moves to the first zone that is left. */
export function removeZone(doc: ScenarioDoc, az: AzId): Edited {
  const { azs, stores, captures, etcd, clientAz, recovery } = doc.cluster;
  const home = zonesOf(doc.cluster).find(({ id }) => id !== az)?.id;
  if (home === undefined) return 'last-zone';
  const moved = (id: AzId): AzId => (id === az ? home : id);
  const members = pdZones(doc.cluster);
  const isAll = (zones: readonly AzId[]) => zones.length > 0 && zones.every((id) => id === az);
  const steps: readonly ((from: ScenarioDoc) => Edited)[] = [
    (from) => removeStores(from, (i) => stores[i]?.az === az),
    (from) =>
      isAll(captures.map((capture) => capture.az))
        ? withCluster(from, { captures: captures.map(() => ({ az: home })) })
        : removeCaptures(from, (i) => captures[i]?.az === az),
    (from) =>
      isAll(members)
        ? withCluster(from, { pd: { az: home, otherAzs: members.slice(1).map(moved) } })
        : removePdMembers(from, (i) => members[i] === az),
    (from) =>
      withCluster(renamed(from, new Map([[`az:${az}`, null]])), {
        azs: azs.filter(({ id }) => id !== az),
        etcd: etcd === null ? null : { az: moved(etcd.az) },
        clientAz: moved(clientAz),
        recovery: recovery === null ? null : { ...recovery, az: moved(recovery.az) },
      }),
    (from) => withDistances(from, (a, b) => roundTripUs(doc, a, b)),
  ];
  return steps.reduce<Edited>((from, step) => (typeof from === 'string' ? from : step(from)), doc);
}

export function addServer(doc: ScenarioDoc, kind: ServerKind, az: AzId): Edited {
  const { stores, captures, pd } = doc.cluster;
  if (kind === 'capture')
    return captures.length >= LIMITS.captures
      ? 'limit'
      : withCluster(doc, { captures: [...captures, { az }] });
  if (kind === 'pd')
    return pdZones(doc.cluster).length >= LIMITS.pdMembers
      ? 'limit'
      : withCluster(doc, { pd: { ...pd, otherAzs: [...pd.otherAzs, az] } });
  if (stores.length >= LIMITS.stores) return 'limit';
  return withCluster(doc, { stores: [...stores, kind === 'learner' ? { az, learners: true } : { az }] });
}

/** `index` counts in `stores`, in `captures` or among the members of PD. */
export function removeServer(doc: ScenarioDoc, kind: ServerKind, index: number): Edited {
  const removers = {
    store: removeStores,
    learner: removeStores,
    capture: removeCaptures,
    pd: removePdMembers,
  };
  return removers[kind](doc, (i) => i === index);
}

export function setReplicas(doc: ScenarioDoc, replicas: number): Edited {
  if (doc.cluster.placement?.rules !== undefined) return 'rules-decide';
  if (replicas < 1 || replicas > LIMITS.replicas) return 'limit';
  if (replicas > votingStores(doc.cluster.stores).length) return 'too-few-stores';
  // An imported cluster has the number in PD's settings too.
  const config = { ...doc.config, pd: { ...doc.config.pd, maxReplicas: 0 } };
  return withCluster({ ...doc, config }, { replicas, regions: undefined });
}

/** Null: leaders may be anywhere. */
export function setLeaderZone(doc: ScenarioDoc, az: AzId | null): Edited {
  if (az !== null && doc.cluster.placement?.rules !== undefined) return 'rules-decide';
  if (az !== null && !votingStores(doc.cluster.stores).some((store) => store.az === az))
    return 'no-voter-there';
  return withCluster(doc, { leaderAz: az ?? undefined });
}

function removeStores(doc: ScenarioDoc, isRemoved: (index: number) => boolean): Edited {
  const { replicas, leaderAz } = doc.cluster;
  const stores = doc.cluster.stores.filter((_, i) => !isRemoved(i));
  if (stores.length === doc.cluster.stores.length) return doc;
  const voting = votingStores(stores);
  if (voting.length < replicas) return 'too-few-stores';
  const names = afterRemoving(doc.cluster.stores.length, isRemoved, (i) => `store-${i + 1}`);
  return withCluster(renamed(doc, names), {
    stores,
    regions: undefined,
    leaderAz: voting.some(({ az }) => az === leaderAz) ? leaderAz : undefined,
  });
}

function removeCaptures(doc: ScenarioDoc, isRemoved: (index: number) => boolean): Edited {
  const { captures, changefeeds } = doc.cluster;
  const left = captures.filter((_, i) => !isRemoved(i));
  if (left.length === 0 && changefeeds.length > 0) return 'last-capture';
  return withCluster(renamed(doc, afterRemoving(captures.length, isRemoved, captureProcess)), {
    captures: left,
  });
}

function removePdMembers(doc: ScenarioDoc, isRemoved: (index: number) => boolean): Edited {
  const members = pdZones(doc.cluster);
  const [az, ...otherAzs] = members.filter((_, i) => !isRemoved(i));
  if (az === undefined) return 'last-pd';
  return withCluster(
    renamed(
      doc,
      afterRemoving(members.length, isRemoved, (i) => `pd-${i + 1}`),
    ),
    { pd: { az, otherAzs } },
  );
}

function votingStores(stores: ClusterSpec['stores']): ClusterSpec['stores'] {
  return stores.filter(({ learners }) => learners !== true);
}
