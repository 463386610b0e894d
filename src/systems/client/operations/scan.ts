import { must } from '../../../base/assert.ts';
import { encodeRawKey, RAW_KEYS_END } from '../../../model/key.ts';
import type { ScanRange } from '../../../model/trace.ts';
import type { ConsoleAnswer as Answered, ClientFailure, RowStatement } from '../../../model/words/clients.ts';
import type { ActorContext } from '../../../sim/actor.ts';
import type { RawScanResponse, ScannedRow } from '../../tikv/msg.ts';
import type { Answer, Call } from '../../tikv-client/call.ts';
import type { OperationHost, OperationKind } from '../operation.ts';
import type { OpSpec, Slot } from '../slot.ts';

/** A scan that returns up to `limit` live keys of a range, in order. */
export type ScanSpec = OpSpec & ScanRange & { readonly op: 'scan' };

/** The largest `limit` that a scan accepts (client-go: rawkv.MaxRawKVScanLimit). */
export const SCAN_LIMIT_MAX = 10_240;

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

  begin(slot: Slot, host: OperationHost, ctx: ActorContext): void {
    const { from, to, limit, reverse, keyOnly } = specOf(slot);
    const { request } = slot;
    const range: ScanRange = { from, to, limit, reverse, keyOnly };
    ctx.trace({ kind: 'client.scan-began', client: host.process, request, ...range });
    const endKey = to === '' ? RAW_KEYS_END : encodeRawKey(to);
    const work: ScanWork = { startKey: encodeRawKey(from), endKey, rows: [], regions: 0 };
    slot.work = work;
    if (limit > SCAN_LIMIT_MAX) {
      fail(slot, ['failure.scan-too-long', limit, SCAN_LIMIT_MAX], host, ctx);
    } else {
      scanNextRegion(slot, host, ctx);
    }
  },

  onAnswer(slot: Slot, call: Call, answer: Answer, host: OperationHost, ctx: ActorContext): void {
    const { reverse } = specOf(slot);
    const work = workOf(slot);
    const rows = [...work.rows, ...(answer as RawScanResponse).rows];
    // The Region's epoch matched the route, so the route's bounds were the Region's bounds.
    const { startKey, endKey } = call.bounds;
    const next = reverse
      ? { startKey: work.startKey, endKey: startKey }
      : { startKey: endKey === '' ? work.endKey : endKey, endKey: work.endKey };
    slot.work = { ...next, rows, regions: work.regions + 1 };
    scanNextRegion(slot, host, ctx);
  },

  onGaveUp(slot: Slot, _call: Call, error: ClientFailure, host: OperationHost, ctx: ActorContext): void {
    fail(slot, error, host, ctx);
  },
};

function scanNextRegion(slot: Slot, host: OperationHost, ctx: ActorContext): void {
  const { limit, reverse, keyOnly } = specOf(slot);
  const { startKey, endKey, rows, regions } = workOf(slot);
  if (rows.length >= limit || startKey >= endKey) {
    const { request } = slot;
    const latencyUs = ctx.monotonicUs() - slot.invokedAtUs;
    const keys = rows.map(({ key }) => key);
    const values = keyOnly ? [] : rows.map(({ value }) => value);
    const scanResult = { keys, values, regionCount: regions, latencyUs };
    ctx.trace({ kind: 'client.scanned', client: host.process, request, ...scanResult });
    host.answerConsole(slot, rowsAnswer(rows, keyOnly, regions), ctx);
    host.end(slot, 'acked', ctx);
    return;
  }
  const rowsLeft = limit - rows.length;
  const encodedKey = reverse ? justBelow(endKey) : startKey;
  const scanParams = { startKey, endKey, limit: rowsLeft, reverse, keyOnly };
  const body = { kind: 'raw.scan', bytes: REQUEST_BYTES + startKey.length + endKey.length, ...scanParams };
  host.call(slot, { encodedKey, body, readOnly: true, tag: 0, pinned: 0 }, ctx);
}

function fail(slot: Slot, error: ClientFailure, host: OperationHost, ctx: ActorContext): void {
  const { request } = slot;
  ctx.trace({ kind: 'client.scan-failed', client: host.process, request, error });
  host.answerConsole(slot, ['answer.failed', error], ctx);
  host.end(slot, 'failed', ctx);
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

function specOf(slot: Slot): ScanSpec {
  return slot.spec as ScanSpec;
}

function workOf(slot: Slot): ScanWork {
  return must(slot.work as ScanWork | null, 'scan');
}
