import type { AzId } from '../../model/ids.ts';
import { DEFAULT_CLUSTER } from './defaults.ts';
import type { ClusterSpec } from './document.ts';

/** What a document does not place stands in the default zones. Where it has other zones, it stands in those, in their order. */
export function inOwnZones(cluster: ClusterSpec, written: unknown): ClusterSpec {
  const { azs, stores, pd, etcd, clientAz } = cluster;
  const own = (az: AzId): AzId => {
    if (azs.some(({ id }) => id === az)) return az;
    return azs[DEFAULT_CLUSTER.azs.findIndex(({ id }) => id === az) % azs.length]?.id ?? az;
  };
  const isLeftOut = (field: keyof ClusterSpec) =>
    typeof written === 'object' && written !== null && !(field in written);
  return {
    ...cluster,
    stores: isLeftOut('stores') ? stores.map((store) => ({ ...store, az: own(store.az) })) : stores,
    pd: isLeftOut('pd') ? { ...pd, az: own(pd.az) } : pd,
    etcd: isLeftOut('etcd') && etcd !== null ? { az: own(etcd.az) } : etcd,
    clientAz: isLeftOut('clientAz') ? own(clientAz) : clientAz,
  };
}
