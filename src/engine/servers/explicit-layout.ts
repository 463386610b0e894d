import { encodeRawKey } from '../../model/key.ts';
import type { Peer } from '../../model/region.ts';
import { MIB } from '../../model/settings/setting.ts';
import type { RegionSpec } from '../../scenario/document/document.ts';
import type { Known } from '../../systems/pd/index.ts';
import type { PlacedRegion, StorePlacement } from './layout.ts';
import { storeProcessIn } from '../../model/ids.ts';
import type { ClusterName, RegionId } from '../../model/ids.ts';

/** Returns the upstream cluster's Regions on the stores that the document assigns them to. */
export function explicitlyPlacedRegions(
  splitKeys: readonly string[],
  regions: readonly RegionSpec[],
  ids: readonly RegionId[],
): PlacedRegion[] {
  const bounds = splitKeys.map(encodeRawKey);
  let peerId = 1;
  return regions.map(({ voters, learners = [], pending = [], leader, mib, keys }, i) => {
    const peers = [...voters, ...learners].map((storeId): Peer => ({
      id: peerId++,
      storeId,
      role: voters.includes(storeId) ? 'voter' : 'learner',
    }));
    const pendingPeerIds = peers.filter(({ storeId }) => pending.includes(storeId)).map(({ id }) => id);
    return {
      region: {
        id: ids[i] ?? 0,
        startKey: bounds[i - 1] ?? '',
        endKey: bounds[i] ?? '',
        epoch: { confVer: 1, version: 1 },
        peers,
      },
      leaderStore: leader,
      given: { bytes: mib * MIB, keys, pending: pendingPeerIds },
    };
  });
}

export function initialPdClusterInfo(
  cluster: ClusterName,
  stores: readonly StorePlacement[],
  placed: readonly PlacedRegion[],
  replicas: number,
): Known {
  return {
    replicas,
    reports: placed.flatMap(({ given }) => given ?? []),
    stores: stores.map(({ id, az: zone, labels, disk, regionWeight, limits, learners, down, offline }) => ({
      store: id,
      process: storeProcessIn(cluster, id),
      zone,
      labels,
      disk,
      regionWeight,
      limits,
      wasDown: down,
      ...(learners === true ? { learners } : {}),
      ...(offline === true ? { leaving: 'offline', isLifted: limits?.removePeer === undefined } : {}),
    })),
  };
}
