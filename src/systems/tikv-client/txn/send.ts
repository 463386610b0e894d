import { encodeRawKey } from '../../../model/key.ts';
import { composeTs, physicalMs } from '../../../model/ts.ts';
import type { Ts } from '../../../model/ts.ts';
import type { ActorContext } from '../../../sim/actor.ts';
import type { KvGet, TxnCommandMessage, Unrouted } from '../../tikv/msg.ts';
import type { CallSpec } from '../call.ts';
import type { TxnCaller, TxnHost } from './host.ts';
import { KEY_BYTES, totalBytes } from './sizes.ts';
import { FRESH } from './work.ts';
import type { TxnWork } from './work.ts';

/** What all parts of a transaction's client do. */

const REQUEST_BYTES = 64;

/** A request without what the core fills in. */
export type KvBody = Unrouted<KvGet | TxnCommandMessage>;

/** One call to the Region of `key`; `tag` is the item it belongs to. */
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
  const payload = isPrewrite
    ? totalBytes(body.mutations) + body.secondaries.length * KEY_BYTES
    : keys.length * KEY_BYTES;
  const spec: CallSpec = {
    encodedKey: encodeRawKey(key),
    body: { bytes: REQUEST_BYTES + payload, ...body },
    readOnly: body.kind === 'kv.get',
    tag,
    pinned: 0,
  };
  host.call(caller, keys.length > 1 ? { ...spec, keys: keys.map(encodeRawKey) } : spec, ctx);
}

/** Null for a request that can name only one. */
function keysOf(body: KvBody): readonly string[] | null {
  if (body.kind === 'kv.prewrite') return body.mutations.map(({ key }) => key);
  return 'keys' in body ? body.keys : null;
}

export function ageMs(work: TxnWork, ctx: ActorContext): number {
  return Math.floor((ctx.monotonicUs() - work.startedUs) / 1_000);
}

/** PD's time now, from the start ts and what has passed since. client-go takes the last TSO that it has seen instead. */
export function nowTs(work: TxnWork, ctx: ActorContext): Ts {
  return composeTs(physicalMs(work.startTs) + ageMs(work, ctx), 0);
}

export function workOf(caller: TxnCaller): TxnWork {
  return (caller.work ?? FRESH) as TxnWork;
}
