import { encodeRawKey } from '../../../model/key.ts';
import { composeTs, physicalMs } from '../../../model/ts.ts';
import type { Ts } from '../../../model/ts.ts';
import type { ActorContext } from '../../../sim/actor.ts';
import type { KvGet, TxnCommandMessage, Unrouted } from '../../tikv/msg.ts';
import type { CallSpec } from '../call.ts';
import type { TxnCaller, TxnHost } from './host.ts';
import { KEY_BYTES, totalBytes } from './sizes.ts';
import { INITIAL_WORK } from './work.ts';
import type { TxnWork } from './work.ts';

/** Helpers that all phases of a transaction share, for sending requests and reading its state. */

const REQUEST_BYTES = 64;

/** A request without the routing fields that the client fills in. */
export type KvBody = Unrouted<KvGet | TxnCommandMessage>;

/** Sends one request to the Region of `key`. `tag` is the index in `TxnWork.items` of the read or batch that the request belongs to. */
export function send(
  caller: TxnCaller,
  tag: number,
  key: string,
  body: KvBody,
  host: TxnHost,
  ctx: ActorContext,
): void {
  const isPrewrite = body.kind === 'kv.prewrite';
  const keys = keysOf(body) ?? [key];
  const payloadBytes = isPrewrite
    ? totalBytes(body.mutations) + body.secondaries.length * KEY_BYTES
    : keys.length * KEY_BYTES;
  const spec: CallSpec = {
    encodedKey: encodeRawKey(key),
    body: { bytes: REQUEST_BYTES + payloadBytes, ...body },
    readOnly: body.kind === 'kv.get',
    tag,
    pinned: 0,
  };
  host.call(caller, keys.length > 1 ? { ...spec, keys: keys.map(encodeRawKey) } : spec, ctx);
}

/** Returns a request's keys, or null for a kind of request that has only one key. */
function keysOf(body: KvBody): readonly string[] | null {
  if (body.kind === 'kv.prewrite') return body.mutations.map(({ key }) => key);
  return 'keys' in body ? body.keys : null;
}

export function ageMs(work: TxnWork, ctx: ActorContext): number {
  return Math.floor((ctx.monotonicUs() - work.startedUs) / 1_000);
}

/** Estimates PD's current timestamp from the start ts and the time elapsed. client-go uses the last TSO that it has seen instead. */
export function nowTs(work: TxnWork, ctx: ActorContext): Ts {
  return composeTs(physicalMs(work.startTs) + ageMs(work, ctx), 0);
}

export function workOf(caller: TxnCaller): TxnWork {
  return (caller.work ?? INITIAL_WORK) as TxnWork;
}
