import { encodeRawKey } from '../../../model/key.ts';
import { rangeContains } from '../../../model/region.ts';
import type { ActorContext } from '../../../sim/actor.ts';
import { epochNotMatch, notLeader } from '../errors.ts';
import type { RegionError } from '../msg.ts';
import type { Peer } from '../raftstore/peer.ts';
import type { Store } from '../raftstore/state.ts';
import type { KvFlashback, KvPrepareFlashback, TxnCommandMessage, TxnReadMessage } from './msg.ts';

/** Runs the checks common to all transactional commands and reads. Returns the serving peer, or the Region error. */
export function checkRequest(
  s: Store,
  message: TxnCommandMessage | TxnReadMessage,
  keys: readonly string[],
  needsLeader = true,
): Peer | RegionError {
  const { region, epoch } = message;
  const peer = s.peers.get(region);
  if (peer === undefined || !peer.initialized) return { type: 'RegionNotFound', region };
  if (needsLeader && !peer.isLeader) return notLeader(peer);
  if (peer.region.epoch.version !== epoch.version) return epochNotMatch(peer);
  if (peer.mergeState !== null) return { type: 'ReadIndexNotReady', reason: 'merge' };
  if (peer.region.inFlashback === true && !isFlashback(message)) return { type: 'FlashbackInProgress' };
  const areKeysInside = keys.every((key) => rangeContains(peer.region, encodeRawKey(key)));
  return areKeysInside ? peer : { type: 'KeyNotInRegion', region };
}

export function isFlashback(
  message: TxnCommandMessage | TxnReadMessage,
): message is KvPrepareFlashback | KvFlashback {
  return message.kind === 'kv.prepare-flashback' || message.kind === 'kv.flashback';
}

/** Traces a rejected request. `error` is the error's name in TiKV. */
export function traceRefused(
  s: Store,
  { region, request }: TxnCommandMessage | TxnReadMessage,
  error: string,
  ctx: ActorContext,
): void {
  ctx.trace({ kind: 'txn.refused', store: s.storeId, region, request, error });
}
