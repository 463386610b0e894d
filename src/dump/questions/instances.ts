import { isStoreDead } from '../cluster.ts';
import type { ImportedCluster } from '../cluster.ts';
import { isAtServerAddress } from '../join.ts';
import { maxByPerKey, groupBy, idsOf } from '../lists.ts';
import type { TiupInstance, Store } from '../read/parsed-text.ts';
import { makeFact } from './fact.ts';
import type { ClusterFact } from './fact.ts';

/** Reports the rows of `tiup cluster display` that are not Up, whatever their role. */

const MONITORING_ROLES = ['prometheus', 'grafana', 'alertmanager', 'tidb-dashboard'];
/** The roles without which the cluster or its changefeeds stop, if no instance of the role responds. */
const SERVICE_ROLES = ['tidb', 'cdc', 'tiproxy', 'tso', 'pd'];

/** Returns the last pasted row of `tiup cluster display` for each address. */
const instancesOf = ({ readings }: ImportedCluster): TiupInstance[] =>
  maxByPerKey(
    readings.flatMap((each) => each.instances),
    ({ address }) => address,
    () => 0,
  );

const storesAt = (row: TiupInstance, { stores }: ImportedCluster): Store[] =>
  [...stores.values()].filter((store) => isAtServerAddress(store, row));

/** Returns the TiKV instances that are not Up and that no finding about Regions can include, because no pasted text gives their store ids. */
export function unmatchedDownInstances(imported: ImportedCluster): TiupInstance[] {
  if (imported.whole.has('store')) return [];
  return instancesOf(imported).filter(
    (row) =>
      row.role === 'tikv' &&
      row.state !== 'Up' &&
      row.state !== 'Tombstone' &&
      storesAt(row, imported).length === 0,
  );
}

/** True if another finding about the cluster's health already names this tiup instance. */
function isNamed(row: TiupInstance, imported: ImportedCluster): boolean {
  if (row.role === 'pd')
    return imported.members.some((each) => isAtServerAddress(each, row) && each.state !== 'Up');
  return storesAt(row, imported).some(({ id, state }) => state !== 'Tombstone' && isStoreDead(id, imported));
}

function stateOf({ role, state }: TiupInstance, isAll: boolean): ClusterFact['state'] {
  if (MONITORING_ROLES.includes(role) || state === 'Offline' || state === 'Tombstone') return 'note';
  if (state === null) return 'risk';
  return role === 'tikv' || role === 'tiflash' || (isAll && SERVICE_ROLES.includes(role)) ? 'broken' : 'risk';
}

export function tiupInstanceFacts(imported: ImportedCluster): ClusterFact[] {
  const allInstances = instancesOf(imported);
  const unhealthyInstances = allInstances.filter((row) => row.state !== 'Up' && !isNamed(row, imported));
  const isPdLost =
    allInstances.some(({ role, state }) => role === 'pd' && state !== 'Up') && !allInstances.some(isLivingPd);
  return [...groupBy(unhealthyInstances, ({ role, status }) => `${role} ${status}`).values()].map((rows) => {
    const [{ role, status, state }] = rows;
    const ofRole = allInstances.filter((row) => row.role === role);
    const isUnknownStore = state === null && (role === 'tikv' || role === 'tiflash');
    const isWholeRoleDown = ofRole.every((row) => row.state === 'Down' && row.isOfAll);
    return makeFact(
      stateOf(rows[0], isWholeRoleDown),
      [
        'tiup.status',
        role,
        status,
        rows.map(({ address }) => address).join(', '),
        rows.length,
        ofRole.length,
      ],
      [
        isUnknownStore && isPdLost && ['tiup.unasked'],
        isUnknownStore && status === 'N/A' && allInstances.some(isLivingPd) && ['tiup.unregistered'],
      ],
      { stores: idsOf(rows.flatMap((row) => storesAt(row, imported))) },
    );
  });
}

const isLivingPd = ({ role, state }: TiupInstance): boolean => role === 'pd' && state === 'Up';
