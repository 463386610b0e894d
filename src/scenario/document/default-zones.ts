import type { ZoneId } from '../../model/ids.ts';
import { DEFAULT_CLUSTER } from './defaults.ts';
import type { ClusterSpec } from './document.ts';

/**
 * Assigns zones to the servers that a document does not place itself. If a server's default zone does not exist in the document, it gets
 * the document's zone at the same list position, wrapping around.
 */
export function placeDefaultsInZones(cluster: ClusterSpec, written: unknown): ClusterSpec {
  const { azs: zones, stores, pd, etcd, clientAz: clientZone } = cluster;
  const toExistingZone = (zone: ZoneId): ZoneId => {
    if (zones.some(({ id }) => id === zone)) return zone;
    return zones[DEFAULT_CLUSTER.azs.findIndex(({ id }) => id === zone) % zones.length]?.id ?? zone;
  };
  const isLeftOut = (field: keyof ClusterSpec) =>
    typeof written === 'object' && written !== null && !(field in written);
  return {
    ...cluster,
    stores: isLeftOut('stores')
      ? stores.map((store) => ({ ...store, az: toExistingZone(store.az) }))
      : stores,
    pd: isLeftOut('pd') ? { ...pd, az: toExistingZone(pd.az) } : pd,
    etcd: isLeftOut('etcd') && etcd !== null ? { az: toExistingZone(etcd.az) } : etcd,
    clientAz: isLeftOut('clientAz') ? toExistingZone(clientZone) : clientZone,
  };
}
