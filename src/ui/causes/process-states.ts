import type { Frame, StoreRow } from '../../model/frame.ts';
import type { TimerKind, TimerRow } from '../../model/waits.ts';

/** The used fraction of a store's CDC memory quota from which a note is shown. Below it, changes waiting for a capture are normal. */
const QUOTA_SHOWN = 0.5;
/**
 * The lowest slow score of a store that is shown. The score doubles in each round with a slow write, so a short stall leaves a lower score
 * on a disk that works again.
 */
const SLOW_SCORE_SHOWN = 10;

export type StoreWarningState = 'leaving' | 'evicted' | 'slow' | 'quota';

/** Returns the states of a store that explain why PD moves leaders or replicas off it, or why the store ends CDC subscriptions. */
export function storeWarningStates({
  cluster,
  service,
  health,
  evicted,
  slowScore,
  cdcQuotaUsed,
}: StoreRow): StoreWarningState[] {
  const states: StoreWarningState[] = [];
  if (service === 'Offline') states.push('leaving');
  if (evicted) states.push('evicted');
  // Downstream, no scheduler acts on the score, so it would only repeat the note of the disk's fault.
  if (cluster === 'upstream' && health === 'up' && slowScore >= SLOW_SCORE_SHOWN) states.push('slow');
  if (cdcQuotaUsed >= QUOTA_SHOWN) states.push('quota');
  return states;
}

/** True for the two timers that must end before PD replaces a silent store's replicas. */
export function isRepairWait(what: TimerKind): what is 'store-down' | 'peer-down' {
  return what === 'store-down' || what === 'peer-down';
}

/**
 * Returns the running session timers, and PD's wait for a silent store if another store could take a replica from that store. No replica
 * cell shows these.
 */
export function timersOfProcesses({ timers, stores, regions }: Frame): TimerRow[] {
  return timers.filter(({ what, of, leftUs }) => {
    // An overdue timer is not shown, since it is unknown when its process will act on it.
    if (leftUs <= 0) return false;
    if (!isRepairWait(what)) return what === 'session';
    const silentStoreId = stores.find(({ process }) => process === of)?.id ?? 0;
    const upStores = stores.filter(({ cluster, service }) => cluster === 'upstream' && service === 'Up');
    return regions.some(
      (region) => region.stores.includes(silentStoreId) && region.stores.length < upStores.length,
    );
  });
}
