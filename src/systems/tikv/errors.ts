import { simulatedSizeOf } from '../../model/value.ts';
import type { ActorContext } from '../../sim/actor.ts';
import { TS_ZERO } from '../../model/ts.ts';
import type { Ts } from '../../model/ts.ts';
import type { ClientFailure } from '../../model/words/clients.ts';
import type { Caller, RawGetResponse, RawWriteResponse, RegionError } from './msg.ts';
import type { Peer } from './raftstore/peer.ts';

/** Builds a peer's Region errors, and the replies to raw requests. */

export function notLeader(peer: Peer): RegionError {
  return { type: 'NotLeader', region: peer.region.id, leaderStore: peer.isLeader ? 0 : peer.leaderStore };
}

export function epochNotMatch(peer: Peer): RegionError {
  return { type: 'EpochNotMatch', regions: [peer.region] };
}

export function answerWrite(to: Caller, ts: Ts, error: RegionError | null, ctx: ActorContext): void {
  const { request, call } = to;
  const response: RawWriteResponse = { kind: 'raw.write-response', bytes: 32, request, call, ts, error };
  ctx.send(to.from, response);
}

export function answerGet(
  to: Caller,
  found: { readonly value: string | null; readonly ts: Ts } | null,
  error: RegionError | null,
  ctx: ActorContext,
): void {
  const value = found?.value ?? null;
  const response: RawGetResponse = {
    kind: 'raw.get-response',
    bytes: 32 + simulatedSizeOf(value),
    request: to.request,
    call: to.call,
    value,
    ts: found?.ts ?? TS_ZERO,
    error,
  };
  ctx.send(to.from, response);
}

/** The size of the explanation in a reply to a request that failed permanently. */
export const PERMANENT_FAILURE_BYTES = 96;

/** Replies with a permanent failure: no retry can succeed, on any store. */
export function answerPermanentFailure(
  kind: 'raw.write-response' | 'raw.get-response' | 'raw.cas-response',
  to: Caller,
  never: ClientFailure,
  ctx: ActorContext,
): void {
  const { request, call } = to;
  const answer = { bytes: 32 + PERMANENT_FAILURE_BYTES, request, call, error: null, never };
  ctx.send(to.from, { kind, ...answer });
}
