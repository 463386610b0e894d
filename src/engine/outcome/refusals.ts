import type { ClusterName } from '../../model/ids.ts';
import { rangeContains } from '../../model/region.ts';
import type { World } from '../../sim/world.ts';
import { pdRegionOfKey } from '../servers/pd.ts';
import { storeActor, storeProcess } from '../servers/stores.ts';
import type { UnavailabilityInterval } from './gaps.ts';

/** A period in which a Region rejects writes at once, so that no write waits there. `key` is the encoded key of the first rejected write. */
export interface WriteRefusalPeriod extends UnavailabilityInterval {
  readonly key: string;
  readonly cluster: ClusterName;
}

export function addWriteRefusalPeriod(
  all: readonly WriteRefusalPeriod[],
  key: string,
  cluster: ClusterName,
  world: World,
): readonly WriteRefusalPeriod[] {
  const region = all.some((each) => rangeContains(each, key)) ? null : pdRegionOfKey(key, cluster, world);
  if (region === null) return all;
  const { id, startKey, endKey } = region;
  return [
    ...all,
    {
      key,
      cluster,
      startKey,
      endKey,
      regions: [id],
      zone: null,
      from: world.now,
      until: null,
      cause: 'refused',
    },
  ];
}

/**
 * True if a Region that was rejecting writes has a running leader with timestamps again, or if PD knows no Region of the key. This is
 * checked directly, so that a sparse load does not prolong the measured outage.
 */
export function isRefusalOver({ key, cluster }: WriteRefusalPeriod, world: World): boolean {
  const region = pdRegionOfKey(key, cluster, world);
  if (region === null) return true;
  return region.peers.some(({ storeId }) => {
    const process = world.process(storeProcess(storeId, world));
    const store = storeActor(process);
    const isLeader = process.health === 'up' && store.replica(region.id)?.isLeader === true;
    return isLeader && store.waits(region.id, world.now)?.isOutOfTimestamps === false;
  });
}
