import type { ProcessId } from '../../model/ids.ts';
import type { ActorContext, MisdirectedMessage } from '../../sim/actor.ts';
import type { CdcEventBatch, RegionError, TikvMessage } from './msg.ts';
import type { Store } from './raftstore/state.ts';

/**
 * Handles a message meant for the store that previously had this address (tikv#1455). Clients and captures get an error. Messages from
 * other stores are dropped: a Raft message would create a peer here that belongs elsewhere.
 */
export function onMisdirected(
  s: Store,
  from: ProcessId,
  { meantFor, message }: MisdirectedMessage,
  ctx: ActorContext,
): void {
  const typedMessage = message as TikvMessage;
  if (typedMessage.kind !== 'cdc.register' && !('call' in typedMessage && 'region' in typedMessage)) return;
  const { kind, region } = typedMessage;
  ctx.trace({ kind: 'region.store-not-match', store: s.storeId, region, from, meantFor, message: kind });
  if (typedMessage.kind === 'cdc.register') {
    // No stream was opened, so the reply has size 0 and uses no flow-control window.
    const refusal: CdcEventBatch = {
      kind: 'cdc.events',
      bytes: 0,
      region,
      requestId: typedMessage.requestId,
      rows: [],
      initialized: false,
      error: { type: 'RegionNotFound' },
    };
    ctx.send(from, refusal);
    return;
  }
  const error: RegionError = { type: 'StoreNotMatch' };
  const answer = {
    kind: `${kind}-response`,
    bytes: 32,
    request: typedMessage.request,
    call: typedMessage.call,
    error,
  };
  ctx.send(from, answer);
}
