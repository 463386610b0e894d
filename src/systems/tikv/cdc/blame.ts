import type { RegionId } from '../../../model/ids.ts';
import { decodeRawKey } from '../../../model/key.ts';
import type { ResolvedTsHoldReason } from '../../../model/words/held.ts';
import type { Peer } from '../raftstore/peer.ts';
import type { Store } from '../raftstore/state.ts';
import type { Downstream } from './delegate.ts';
import type { CdcEndpoint } from './endpoint.ts';

/** A resolved ts counts as stalled if it has not advanced for this long, which spans several resolved-ts rounds. */
const STALL_THRESHOLD_US = 500_000;

/**
 * Returns what holds back the Region's resolved ts and for how long, or null if only the interval between rounds does. The first reason in
 * this order wins: a subscription is not initialized, the round has no timestamp or quorum, a write or lock is pending, the channel or the
 * endpoint has a backlog.
 */
export function holdReason(
  s: Store,
  cdc: CdcEndpoint,
  peer: Peer,
  nowUs: number,
): ResolvedTsHoldReason | null {
  const { id } = peer.region;
  const subscriptions = cdc.subscriptions(id);
  for (const each of subscriptions) if (each.state !== 'normal') return scanning(cdc, each, id, nowUs);
  const stalledUs = stalledForUs(subscriptions, nowUs);
  const { lastRound } = cdc;
  if (lastRound.withoutTs) return ['held.no-timestamp', stalledUs];
  if (lastRound.unconfirmed.includes(id)) return ['held.no-quorum', stalledUs];
  const guard = lastRound.heldBy;
  if (guard !== null) return ['held.memory-lock', guard.key, guard.region, s.storeId, nowUs - guard.sinceUs];
  const unappliedWrite = lastRound.unapplied.find(({ region }) => region === id);
  if (unappliedWrite !== undefined)
    return ['held.unapplied-write', unappliedWrite.key, id, s.storeId, nowUs - unappliedWrite.sinceUs];
  const lock = cdc.oldestLock(id);
  if (lock !== null)
    return ['held.transaction-lock', lock.startTs, decodeRawKey(lock.key), nowUs - lock.sinceUs];
  for (const subscription of subscriptions) {
    const { tasks, messages } = cdc.backlog(id, subscription);
    if (messages > 0) return ['held.feed-congested', messages, subscription.capture, stalledUs];
    if (tasks > 0 && stalledUs > 0) return ['held.endpoint-busy', tasks, stalledUs];
  }
  return null;
}

function scanning(
  cdc: CdcEndpoint,
  subscription: Downstream,
  region: RegionId,
  nowUs: number,
): ResolvedTsHoldReason {
  const { state, sinceUs } = subscription;
  const durationUs = nowUs - sinceUs;
  const { scansAhead } = cdc.backlog(region, subscription);
  if (scansAhead >= 0) return ['held.scan-queued', scansAhead, durationUs];
  return [state === 'uninitialized' ? 'held.waits-for-snapshot' : 'held.scan-running', durationUs];
}

/** Returns the time since any subscriber's resolved ts last advanced, or 0 if that is too short to count as stalled. */
function stalledForUs(subscriptions: readonly Downstream[], nowUs: number): number {
  let lastAdvancedUs = 0;
  for (const each of subscriptions) if (each.advancedUs > lastAdvancedUs) lastAdvancedUs = each.advancedUs;
  return lastAdvancedUs === 0 || nowUs - lastAdvancedUs < STALL_THRESHOLD_US ? 0 : nowUs - lastAdvancedUs;
}
