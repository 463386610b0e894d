import { must } from '../../../base/assert.ts';
import { encodeRawKey } from '../../../model/key.ts';
import { rangeContains } from '../../../model/region.ts';
import type { KeyRange } from '../../../model/region.ts';
import { TS_ZERO } from '../../../model/ts.ts';
import { simulatedSizeOf } from '../../../model/value.ts';
import type { ConsoleAnswer as Answered, ClientFailure } from '../../../model/words/clients.ts';
import type { ActorContext } from '../../../sim/actor.ts';
import type { RawBatchGetResponse, RawFound, RawWriteResponse } from '../../tikv/msg.ts';
import type { Answer, Call } from '../../tikv-client/call.ts';
import type { Ending, OperationHost, OperationKind } from '../operation.ts';
import type { OpSpec, ClientThread } from '../client-thread.ts';
import { rawPair } from './single.ts';

/** A batch of puts, gets or deletes. A key may occur twice, and then the later put wins. */
export interface BatchSpec extends OpSpec {
  readonly op: 'batchPut' | 'batchGet' | 'batchDelete';
  /** The keys and their values. `value` is null except in a put. */
  readonly items: readonly BatchItem[];
  /** The TTL of the puts, in seconds. If absent, they never expire. */
  readonly ttlS?: number;
}

export interface BatchItem {
  readonly key: string;
  readonly value: string | null;
}

/** The progress of a batch. Items are identified by their index in the spec. */
interface BatchWork {
  /** For each item of the batch, its operation number in the trace, or 0 if a later item with the same key supersedes it. */
  readonly requests: readonly number[];
  /** The indexes of the items in each TiKV request, oldest request first. A request's `tag` is its position in this list. */
  readonly parts: readonly (readonly number[])[];
  readonly outstanding: number;
  readonly answered: number;
  /** The worst outcome of the batch's TiKV requests so far. */
  readonly how: Ending;
  /** The error of the last TiKV request that was given up, or null if none was. */
  readonly error: ClientFailure | null;
  readonly found: readonly (RawFound | null)[];
}

const REQUEST_BYTES = 64;
const ROWS_SHOWN_MAX = 12;

/**
 * A batch operation, which sends one request per Region (client-go, rawkv: batches are grouped by Region). It is not atomic: one Region's
 * part may be written and another's not. The history records it as one operation per key.
 *
 *     all items in one call ─▶ route of the first key ─▶ all inside? ── yes ─▶ sent ─▶ answer, or given up
 *            ▲                                                │ no
 *            └──────── those inside, and the rest ◀───────────┘   (also after a Region error)
 */
export const batch: OperationKind = {
  writeOf(thread: ClientThread) {
    const { op, items } = specOf(thread);
    if (op === 'batchGet') return null;
    return { op: op === 'batchPut' ? 'put' : 'delete', key: items[0]?.key ?? '' };
  },

  begin(thread: ClientThread, host: OperationHost, ctx: ActorContext): void {
    const { op, items } = specOf(thread);
    const last = new Map<string, number>();
    items.forEach(({ key }, i) => last.set(key, i));
    let first = true;
    const requests = items.map(({ key }, i) => {
      if (last.get(key) !== i) return 0;
      if (!first) return host.allocateRequestNumber();
      first = false;
      return thread.request;
    });
    const { process: client } = host;
    items.forEach(({ key, value }, i) => {
      const request = must(requests[i], 'request');
      if (request === 0) return;
      ctx.trace({
        kind: 'client.invoked',
        client,
        request,
        op: SINGLE_OP_BY_BATCH_OP[op],
        key,
        value,
        batch: thread.request,
      });
    });
    const work: BatchWork = {
      requests,
      parts: [],
      outstanding: items.length,
      answered: 0,
      how: 'acked',
      error: null,
      found: items.map(() => null),
    };
    thread.work = work;
    if (items.length === 0) finish(thread, host, ctx);
    else
      send(
        thread,
        items.map((_, i) => i),
        host,
        ctx,
      );
  },

  onSpansRegions(
    thread: ClientThread,
    call: Call,
    range: KeyRange,
    host: OperationHost,
    ctx: ActorContext,
  ): void {
    const { items } = specOf(thread);
    const indexesInRange: number[] = [];
    const indexesOutOfRange: number[] = [];
    for (const i of partOf(thread, call)) {
      const isInside = rangeContains(range, encodeRawKey(must(items[i], 'item').key));
      (isInside ? indexesInRange : indexesOutOfRange).push(i);
    }
    send(thread, indexesInRange, host, ctx);
    send(thread, indexesOutOfRange, host, ctx);
  },

  onAnswer(thread: ClientThread, call: Call, answer: Answer, host: OperationHost, ctx: ActorContext): void {
    const { op, items } = specOf(thread);
    const part = partOf(thread, call);
    const { requests, ...work } = workOf(thread);
    const results = work.found.slice();
    const latencyUs = ctx.monotonicUs() - thread.invokedAtUs;
    part.forEach((i, index) => {
      const { key, value } = must(items[i], 'item');
      const request = must(requests[i], 'request');
      const readResult =
        op === 'batchGet'
          ? must((answer as RawBatchGetResponse).found[index], 'found')
          : { value, ts: (answer as RawWriteResponse).ts };
      results[i] = readResult;
      if (request === 0) return;
      const { process: client } = host;
      ctx.trace({
        kind: 'client.acked',
        client,
        request,
        op: SINGLE_OP_BY_BATCH_OP[op],
        key,
        ...readResult,
        latencyUs,
      });
    });
    thread.work = {
      ...work,
      requests,
      found: results,
      outstanding: work.outstanding - part.length,
      answered: work.answered + part.length,
    };
    finish(thread, host, ctx);
  },

  onGaveUp(
    thread: ClientThread,
    call: Call,
    error: ClientFailure,
    host: OperationHost,
    ctx: ActorContext,
  ): void {
    const { op, items } = specOf(thread);
    const part = partOf(thread, call);
    const work = workOf(thread);
    const outcome: Ending = thread.undetermined && op !== 'batchGet' ? 'unknown' : 'failed';
    for (const i of part) {
      const { key } = must(items[i], 'item');
      const request = must(work.requests[i], 'request');
      if (request === 0) continue;
      ctx.trace({
        kind: `client.${outcome}`,
        client: host.process,
        request,
        op: SINGLE_OP_BY_BATCH_OP[op],
        key,
        error,
      });
    }
    const worstOutcome = work.how === 'unknown' ? work.how : outcome;
    thread.work = { ...work, outstanding: work.outstanding - part.length, how: worstOutcome, error };
    finish(thread, host, ctx);
  },
};

/** By kind of batch, the operation that the history records for each key. */
const SINGLE_OP_BY_BATCH_OP = { batchPut: 'put', batchGet: 'get', batchDelete: 'delete' } as const;

function send(thread: ClientThread, part: readonly number[], host: OperationHost, ctx: ActorContext): void {
  const { op, items, ttlS } = specOf(thread);
  const work = workOf(thread);
  const tag = work.parts.length;
  thread.work = { ...work, parts: [...work.parts, part] };
  const partItems = part.map((i) => must(items[i], 'item'));
  const keys = partItems.map(({ key }) => encodeRawKey(key));
  let bytes = REQUEST_BYTES;
  for (const { key, value } of partItems) bytes += key.length + simulatedSizeOf(value);
  const body =
    op === 'batchGet'
      ? { kind: 'raw.batch-get', bytes, keys: partItems.map(({ key }) => key) }
      : {
          kind: 'raw.write',
          bytes,
          pairs: partItems.map(({ key, value }) => rawPair(key, value, ttlS)),
        };
  const encodedKey = must(keys[0], 'first key');
  host.call(thread, { encodedKey, keys, body, readOnly: op === 'batchGet', tag, pinned: 0 }, ctx);
}

/** Ends the batch if no item is outstanding. */
function finish(thread: ClientThread, host: OperationHost, ctx: ActorContext): void {
  const { op, items } = specOf(thread);
  const { outstanding, how, error, answered, parts } = workOf(thread);
  if (outstanding > 0) return;
  const keys = items.length;
  if (error !== null) {
    const answerKey = how === 'unknown' ? 'answer.some-unknown' : 'answer.some-failed';
    host.answerConsole(thread, [answerKey, answered, keys, error], ctx);
  } else if (op === 'batchGet') host.answerConsole(thread, foundAnswer(thread), ctx);
  else host.answerConsole(thread, ['answer.all-written', keys, countSentCalls(parts)], ctx);
  host.end(thread, how, ctx);
}

function foundAnswer(thread: ClientThread): Answered {
  const { items } = specOf(thread);
  const { found } = workOf(thread);
  const rows = items.slice(0, ROWS_SHOWN_MAX).map(({ key }, i) => {
    const { value, ts } = found[i] ?? { value: null, ts: TS_ZERO };
    return ['row.version', key, value, ts] as const;
  });
  return ['answer.all-read', rows, Math.max(0, items.length - ROWS_SHOWN_MAX)];
}

/**
 * Counts the TiKV requests that a batch has sent. An entry of `parts` that spanned several Regions does not count: it was split instead of
 * sent, and its items recur in later entries.
 */
function countSentCalls(parts: BatchWork['parts']): number {
  return parts.filter((part, index) => !parts.slice(index + 1).some((later) => later[0] === part[0])).length;
}

function partOf(thread: ClientThread, call: Call): readonly number[] {
  return must(workOf(thread).parts[call.spec.tag], 'part');
}

function specOf(thread: ClientThread): BatchSpec {
  return thread.spec as BatchSpec;
}

function workOf(thread: ClientThread): BatchWork {
  return must(thread.work as BatchWork | null, 'batch');
}
