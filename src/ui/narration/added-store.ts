import type { Action } from '../../model/command.ts';
import type { Frame, StoreRow } from '../../model/frame.ts';
import type { StoreId } from '../../model/ids.ts';
import { enablesPdBalancing } from '../../scenario/document/clicks.ts';
import { say } from '../strings/index.ts';

/** Returns the most recently added store if it has no replica and PD will not move any to it; else null. */
export function unusedNewStoreOf(frame: Frame): StoreId | null {
  const store = newestStoreOf(frame);
  const isBalancerOff = frame.pd.some(({ schedulers }) => schedulers?.includes('balance-region') === false);
  return isBalancerOff && store?.peers === 0 && store.health === 'up' ? store.id : null;
}

/** Describes what has become of the newest store, after an action that added a store or enabled PD's balancing; null after any other action. */
export function addedStoreText(actions: readonly Action[], frame: Frame): string | null {
  const store = newestStoreOf(frame);
  const isStoreJustAdded = actions.at(-1)?.do === 'addStore';
  if (store === undefined || !(isStoreJustAdded || enablesPdBalancing(actions.slice(-2)))) return null;
  return isStoreJustAdded && unusedNewStoreOf(frame) !== null
    ? say.balance.isOff
    : say.balance.replicas(store.id, store.peers);
}

function newestStoreOf({ stores }: Frame): StoreRow | undefined {
  return stores.findLast(({ cluster }) => cluster === 'upstream');
}
