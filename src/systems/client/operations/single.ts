import type { StoreId } from '../../../model/ids.ts';
import { encodeRawKey } from '../../../model/key.ts';
import { TS_ZERO } from '../../../model/ts.ts';
import type { Ts } from '../../../model/ts.ts';
import { simulatedSizeOf } from '../../../model/value.ts';
import type { ConsoleAnswer as Answered, ClientFailure } from '../../../model/words/clients.ts';
import type { ActorContext, Message } from '../../../sim/actor.ts';
import type { RawGet, RawGetResponse, RawPair, RawWrite, RawWriteResponse } from '../../tikv/msg.ts';
import type { Answer, Call } from '../../tikv-client/call.ts';
import type { OperationHost, OperationKind } from '../operation.ts';
import type { OpSpec, ClientThread } from '../client-thread.ts';

/** A put, get or delete of one key. */
export interface SingleSpec extends OpSpec {
  readonly op: 'put' | 'get' | 'delete';
  readonly key: string;
  /** The value of a put; otherwise null. */
  readonly value: string | null;
  /** The TTL of a put, in seconds. If absent, the key never expires. */
  readonly ttlS?: number;
  /** The store to send the request to, whether or not it has the leader. If absent, the request is routed as usual. */
  readonly store?: StoreId;
}

/** The value that an operation read or wrote, for workloads. */
export interface SingleResult {
  readonly value: string | null;
}

const REQUEST_BYTES = 64;

/** A put, get or delete of one key, which takes one TiKV request to one Region. */
export const single: OperationKind = {
  writeOf(thread: ClientThread) {
    const { op, key } = specOf(thread);
    return op === 'get' ? null : { op, key };
  },

  begin(thread: ClientThread, host: OperationHost, ctx: ActorContext): void {
    const { op, key, value, store = 0 } = specOf(thread);
    ctx.trace({ kind: 'client.invoked', client: host.process, request: thread.request, op, key, value });
    const call = {
      encodedKey: encodeRawKey(key),
      body: bodyOf(specOf(thread)),
      readOnly: op === 'get',
      tag: 0,
      pinned: store,
    };
    host.call(thread, call, ctx);
  },

  onAnswer(thread: ClientThread, _call: Call, answer: Answer, host: OperationHost, ctx: ActorContext): void {
    const { op, key, value } = specOf(thread);
    const response = answer as RawWriteResponse | RawGetResponse;
    const latencyUs = ctx.monotonicUs() - thread.invokedAtUs;
    const resultValue = response.kind === 'raw.get-response' ? response.value : value;
    const { ts } = response;
    const result: SingleResult = { value: resultValue };
    thread.work = result;
    const { request } = thread;
    ctx.trace({
      kind: 'client.acked',
      client: host.process,
      request,
      op,
      key,
      value: resultValue,
      ts,
      latencyUs,
    });
    host.answerConsole(thread, op === 'get' ? readAnswer(resultValue, ts) : ['answer.written', ts], ctx);
    host.end(thread, 'acked', ctx);
  },

  onGaveUp(
    thread: ClientThread,
    _call: Call,
    error: ClientFailure,
    host: OperationHost,
    ctx: ActorContext,
  ): void {
    const { op, key } = specOf(thread);
    const { request } = thread;
    const outcome = thread.undetermined && op !== 'get' ? 'unknown' : 'failed';
    ctx.trace({ kind: `client.${outcome}`, client: host.process, request, op, key, error });
    host.answerConsole(thread, [`answer.${outcome}`, error], ctx);
    host.end(thread, outcome, ctx);
  },
};

function readAnswer(value: string | null, ts: Ts): Answered {
  return value === null ? ['answer.not-found', ts] : ['answer.read', value, ts];
}

function specOf(thread: ClientThread): SingleSpec {
  return thread.spec as SingleSpec;
}

export function rawPair(key: string, value: string | null, ttlS?: number): RawPair {
  const pair = { key, value, sourceTs: TS_ZERO };
  return ttlS === undefined ? pair : { ...pair, ttlS };
}

/** Returns the request's body, without routing fields. */
function bodyOf({
  op,
  key,
  value,
  ttlS,
}: SingleSpec): Message & (Pick<RawGet, 'key'> | Pick<RawWrite, 'pairs'>) {
  const bytes = REQUEST_BYTES + key.length + simulatedSizeOf(value);
  if (op === 'get') return { kind: 'raw.get', bytes, key };
  return { kind: 'raw.write', bytes, pairs: [rawPair(key, value, ttlS)] };
}
