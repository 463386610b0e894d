import type { StoreId } from '../../model/ids.ts';
import { US_PER_S } from '../../model/time.ts';
import type { ClusterSpec, ScenarioCommand, ScenarioDoc } from './document.ts';
import { storeIdsOf } from './ids.ts';

/** When an imported cluster's `evict-leader` schedulers are added: once PD serves, and before its first round. */
export const IMPORTED_EVICTION_AT = 0.9 * US_PER_S;

/**
 * True if a command restores the state in which a cluster was imported: a store or PD member that is dead, or a store that is kept
 * free of leaders. Such a command is a part of the cluster, so every run that is derived from the scenario keeps it.
 */
export function isImportedState({ stores }: ClusterSpec, command: ScenarioCommand): boolean {
  const isImported = stores.some(({ realId, down }) => realId !== undefined || down === true);
  if (command.do === 'evictLeader') return isImported && command.at === IMPORTED_EVICTION_AT;
  return isImported && command.do === 'kill' && command.at === 0 && /^(store|pd)-\d+$/.test(command.process);
}

/** Returns the stores that were dead when a cluster was imported, whether or not PD counted them as down yet. */
export function deadStoresOf({ cluster, commands }: ScenarioDoc): StoreId[] {
  const killedProcesses = commands.flatMap((command) =>
    command.do === 'kill' && isImportedState(cluster, command) ? command.process : [],
  );
  return storeIdsOf(cluster).filter(
    (id, i) => cluster.stores[i]?.down === true || killedProcesses.includes(`store-${id}`),
  );
}
