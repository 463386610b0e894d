import type { StoreId } from '../../../model/ids.ts';
import { encodeRawKey } from '../../../model/key.ts';
import { TS_ZERO } from '../../../model/ts.ts';
import { simulatedSizeOf } from '../../../model/value.ts';
import type { ClientFailure } from '../../../model/words/clients.ts';
import type { ActorContext } from '../../../sim/actor.ts';
import type { RawCasResponse } from '../../tikv/msg.ts';
import type { Answer, Call } from '../../tikv-client/call.ts';
import type { OperationHost, OperationKind } from '../operation.ts';
import type { OpSpec, ClientThread } from '../client-thread.ts';

/** Compare-and-swap of one key, in atomic mode. */
export interface CasSpec extends OpSpec {
  readonly op: 'cas';
  readonly key: string;
  /** The value that the key must have, or null if the key must not exist. */
  readonly expected: string | null;
  readonly value: string;
  readonly store?: StoreId;
}

/** The result of a compare-and-swap, for workloads. */
export interface CasResult {
  readonly swapped: boolean;
  readonly previous: string | null;
}

const REQUEST_BYTES = 72;

/**
 * The compare-and-swap operation. It is not retried after a lost response (R-CAS-ONCE): a second attempt could find the value of the first,
 * and would then report that it did not swap. After the response, `thread.work` is a {@link CasResult}.
 */
export const cas: OperationKind = {
  writeOf: (thread) => ({ op: 'cas', key: (thread.spec as CasSpec).key }),

  onceOnly: true,

  begin(thread: ClientThread, host: OperationHost, ctx: ActorContext): void {
    const { key, value, expected, store = 0 } = thread.spec as CasSpec;
    const { request } = thread;
    ctx.trace({ kind: 'client.invoked', client: host.process, request, op: 'cas', key, value, expected });
    const bytes = REQUEST_BYTES + key.length + simulatedSizeOf(value) + (expected?.length ?? 0);
    const call = {
      encodedKey: encodeRawKey(key),
      body: { kind: 'raw.cas', bytes, key, expected, value },
      readOnly: false,
      tag: 0,
      pinned: store,
    };
    host.call(thread, call, ctx);
  },

  onAnswer(thread: ClientThread, _call: Call, answer: Answer, host: OperationHost, ctx: ActorContext): void {
    const { key } = thread.spec as CasSpec;
    const { previous, ts, succeeded } = answer as RawCasResponse;
    const { request } = thread;
    const latencyUs = ctx.monotonicUs() - thread.invokedAtUs;
    const result: CasResult = { swapped: ts !== TS_ZERO, previous };
    thread.work = result;
    ctx.trace({
      kind: 'client.acked',
      client: host.process,
      request,
      op: 'cas',
      key,
      value: previous,
      ts,
      latencyUs,
    });
    host.answerConsole(thread, succeeded ? ['answer.swapped', ts] : ['answer.not-swapped', previous], ctx);
    host.end(thread, 'acked', ctx);
  },

  onGaveUp(
    thread: ClientThread,
    _call: Call,
    error: ClientFailure,
    host: OperationHost,
    ctx: ActorContext,
  ): void {
    const { key } = thread.spec as CasSpec;
    const { request } = thread;
    const outcome = thread.undetermined ? 'unknown' : 'failed';
    ctx.trace({ kind: `client.${outcome}`, client: host.process, request, op: 'cas', key, error });
    host.answerConsole(thread, [`answer.${outcome}`, error], ctx);
    host.end(thread, outcome, ctx);
  },
};
