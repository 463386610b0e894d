import { must } from '../../../base/assert.ts';
import { encodeRawKey, RAW_KEYS_END } from '../../../model/key.ts';
import type { ScanRange } from '../../../model/trace.ts';
import type { ConsoleAnswer as Answered, ClientFailure, RowStatement } from '../../../model/words/clients.ts';
import type { ActorContext } from '../../../sim/actor.ts';
import type { RawScanResponse, ScannedRow } from '../../tikv/msg.ts';
import type { Answer, Call } from '../../tikv-client/call.ts';
import type { OperationHost, OperationKind } from '../operation.ts';
import type { OpSpec, ClientThread } from '../client-thread.ts';

/** A scan that returns up to `limit` live keys of a range, in order. */
export type ScanSpec = OpSpec & ScanRange & { readonly op: 'scan' };

/** The largest `limit` that a scan accepts (client-go: rawkv.MaxRawKVScanLimit). */
const SCAN_LIMIT_MAX = 10_240;

const REQUEST_BYTES = 64;
const ROWS_SHOWN_MAX = 12;

interface ScanWork {
  /** The start of the encoded, half-open range that is still to be read. */
  readonly startKey: string;
  readonly endKey: string;
  readonly rows: readonly ScannedRow[];
  readonly regions: number;
}

/**
 * The scan operation. It reads one Region after another, until the range is read or the limit is reached. It is not a snapshot: each Region
 * is read at a different time, and keys may change in between.
 */
export const scan: OperationKind = {
  writeOf: () => null,

  begin(thread: ClientThread, host: OperationHost, ctx: ActorContext): void {
    const { from, to, limit, reverse, keyOnly } = specOf(thread);
    const { request } = thread;
    const range: ScanRange = { from, to, limit, reverse, keyOnly };
    ctx.trace({ kind: 'client.scan-began', client: host.process, request, ...range });
    const endKey = to === '' ? RAW_KEYS_END : encodeRawKey(to);
    const work: ScanWork = { startKey: encodeRawKey(from), endKey, rows: [], regions: 0 };
    thread.work = work;
    if (limit > SCAN_LIMIT_MAX) {
      fail(thread, ['failure.scan-too-long', limit, SCAN_LIMIT_MAX], host, ctx);
    } else {
      scanNextRegion(thread, host, ctx);
    }
  },

  onAnswer(thread: ClientThread, call: Call, answer: Answer, host: OperationHost, ctx: ActorContext): void {
    const { reverse } = specOf(thread);
    const work = workOf(thread);
    const rows = [...work.rows, ...(answer as RawScanResponse).rows];
    // The Region's epoch matched the route, so the route's bounds were the Region's bounds.
    const { startKey, endKey } = call.bounds;
    const next = reverse
      ? { startKey: work.startKey, endKey: startKey }
      : { startKey: endKey === '' ? work.endKey : endKey, endKey: work.endKey };
    thread.work = { ...next, rows, regions: work.regions + 1 };
    scanNextRegion(thread, host, ctx);
  },

  onGaveUp(
    thread: ClientThread,
    _call: Call,
    error: ClientFailure,
    host: OperationHost,
    ctx: ActorContext,
  ): void {
    fail(thread, error, host, ctx);
  },
};

function scanNextRegion(thread: ClientThread, host: OperationHost, ctx: ActorContext): void {
  const { limit, reverse, keyOnly } = specOf(thread);
  const { startKey, endKey, rows, regions } = workOf(thread);
  if (rows.length >= limit || startKey >= endKey) {
    const { request } = thread;
    const latencyUs = ctx.monotonicUs() - thread.invokedAtUs;
    const keys = rows.map(({ key }) => key);
    const values = keyOnly ? [] : rows.map(({ value }) => value);
    const scanResult = { keys, values, regionCount: regions, latencyUs };
    ctx.trace({ kind: 'client.scanned', client: host.process, request, ...scanResult });
    host.answerConsole(thread, rowsAnswer(rows, keyOnly, regions), ctx);
    host.end(thread, 'acked', ctx);
    return;
  }
  const rowsLeft = limit - rows.length;
  const encodedKey = reverse ? justBelow(endKey) : startKey;
  const scanParams = { startKey, endKey, limit: rowsLeft, reverse, keyOnly };
  const body = { kind: 'raw.scan', bytes: REQUEST_BYTES + startKey.length + endKey.length, ...scanParams };
  host.call(thread, { encodedKey, body, readOnly: true, tag: 0, pinned: 0 }, ctx);
}

function fail(thread: ClientThread, error: ClientFailure, host: OperationHost, ctx: ActorContext): void {
  const { request } = thread;
  ctx.trace({ kind: 'client.scan-failed', client: host.process, request, error });
  host.answerConsole(thread, ['answer.failed', error], ctx);
  host.end(thread, 'failed', ctx);
}

/** Returns a key just below the encoded `bound`, and above every real key below it. Its Region ends at `bound` or contains it. */
function justBelow(bound: string): string {
  const last = bound.charCodeAt(bound.length - 1);
  const shortenedBound = bound.slice(0, -1);
  return last === 0 ? shortenedBound : shortenedBound + String.fromCharCode(last - 1) + '\xff'.repeat(9);
}

function rowsAnswer(rows: readonly ScannedRow[], keyOnly: boolean, regions: number): Answered {
  const returnedRows = rows
    .slice(0, ROWS_SHOWN_MAX)
    .map(({ key, value }): RowStatement => (keyOnly ? ['row.key', key] : ['row.pair', key, value]));
  return ['answer.scanned', rows.length, regions, returnedRows, Math.max(0, rows.length - ROWS_SHOWN_MAX)];
}

function specOf(thread: ClientThread): ScanSpec {
  return thread.spec as ScanSpec;
}

function workOf(thread: ClientThread): ScanWork {
  return must(thread.work as ScanWork | null, 'scan');
}
