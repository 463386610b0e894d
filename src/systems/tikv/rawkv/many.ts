import type { ProcessId } from '../../../model/ids.ts';
import {
  decodeRawKey,
  decodeRawValue,
  decodeTsSuffix,
  expiryOfRawValue,
  stripTs,
} from '../../../model/key.ts';
import { TS_ZERO } from '../../../model/ts.ts';
import { simulatedSizeOf } from '../../../model/value.ts';
import type { BusyReason } from '../../../model/words/clients.ts';
import type { ActorContext } from '../../../sim/actor.ts';
import { epochNotMatch, PERMANENT_FAILURE_BYTES } from '../errors.ts';
import type {
  RawBatchGet,
  RawBatchGetResponse,
  RawFound,
  RawScan,
  RawScanResponse,
  RegionError,
  ScannedRow,
} from '../msg.ts';
import type { Peer } from '../raftstore/peer.ts';
import { leaseHolds, readIndex } from '../raftstore/reads.ts';
import type { Store } from '../raftstore/state.ts';
import { expired } from './expiry.ts';
import { permanentFailureOf } from './limits.ts';
import type { RawService } from './service.ts';

type MultiKeyRead = RawBatchGet | RawScan;

const ANSWER_BYTES = 32;

/** Serves batch gets and scans. Each reads all its keys in one Region at one read index, or under one lease. */
export class MultiKeyReads {
  private readonly s: Store;
  private readonly raw: RawService;

  constructor(store: Store, raw: RawService) {
    this.s = store;
    this.raw = raw;
  }

  on(from: ProcessId, message: MultiKeyRead, ctx: ActorContext): void {
    if (message.kind === 'raw.batch-get') {
      for (const key of message.keys) {
        const permanentFailure = permanentFailureOf('raw_batch_get', key, null);
        if (permanentFailure === null) continue;
        const { request, call } = message;
        const answer: RawBatchGetResponse = {
          kind: 'raw.batch-get-response',
          bytes: ANSWER_BYTES + PERMANENT_FAILURE_BYTES,
          found: [],
          request,
          call,
          error: null,
          never: permanentFailure,
        };
        ctx.send(from, answer);
        return;
      }
    } else if (message.flushes === true && this.s.timestamps.clock === null) {
      this.s.timestamps.flushForBackup(from, message, ctx);
      return;
    }
    this.read(from, message, ctx);
  }

  /** Continues a backup's scan after the timestamp flush, or fails it if the flush failed (tikv: components/backup/src/endpoint.rs). */
  onFlushed(from: ProcessId, message: RawScan, flushError: BusyReason | null, ctx: ActorContext): void {
    if (flushError === null) return this.read(from, message, ctx);
    const answer = { request: message.request, call: message.call, rows: [], error: null, flushError };
    ctx.send(from, { kind: 'raw.scan-response', bytes: ANSWER_BYTES, ...answer });
  }

  private read(from: ProcessId, message: MultiKeyRead, ctx: ActorContext): void {
    const peer = this.raw.check(message, keysOf(message));
    if ('type' in peer) this.refuse(from, message, peer, ctx);
    else if (leaseHolds(peer, ctx)) this.onReady(peer, from, message, ctx);
    else readIndex(this.s, peer, { type: 'many', from, message }, ctx);
  }

  onReady(peer: Peer, from: ProcessId, message: MultiKeyRead, ctx: ActorContext): void {
    // The Region may have shrunk while the read waited for its index (R-READ-EPOCH-RECHECK).
    if (this.s.rules.readEpochRecheck && message.epoch.version !== peer.region.epoch.version) {
      this.refuse(from, message, epochNotMatch(peer), ctx);
      return;
    }
    peer.readsServed++;
    const { request, call } = message;
    if (message.kind === 'raw.batch-get') {
      const results = message.keys.map((key) => this.raw.read(peer, key, ctx));
      let bytes = ANSWER_BYTES;
      for (const { value } of results) bytes += ANSWER_BYTES + simulatedSizeOf(value);
      const response: RawBatchGetResponse = {
        kind: 'raw.batch-get-response',
        bytes,
        request,
        call,
        found: results,
        error: null,
      };
      ctx.send(from, response);
      return;
    }
    const rows = this.scan(peer, message, ctx);
    let bytes = ANSWER_BYTES;
    for (const { key, value } of rows) bytes += key.length + simulatedSizeOf(value);
    const response: RawScanResponse = { kind: 'raw.scan-response', bytes, request, call, rows, error: null };
    ctx.send(from, response);
  }

  refuse(from: ProcessId, message: MultiKeyRead, error: RegionError, ctx: ActorContext): void {
    const { request, call } = message;
    const kind = message.kind === 'raw.scan' ? 'raw.scan-response' : 'raw.batch-get-response';
    const emptyResult: { rows: readonly ScannedRow[]; found: readonly RawFound[] } = { rows: [], found: [] };
    const response: RawBatchGetResponse | RawScanResponse = {
      kind,
      bytes: ANSWER_BYTES,
      request,
      call,
      ...emptyResult,
      error,
    };
    ctx.send(from, response);
  }

  /** Returns the live rows of a range. Each key's newest version counts, although a reverse scan visits the oldest first. */
  private scan(peer: Peer, message: RawScan, ctx: ActorContext): ScannedRow[] {
    const { limit, reverse, keyOnly } = message;
    const range = overlap(message, peer.region);
    const nowMs = ctx.wallMs();
    const rows: ScannedRow[] = [];
    let key = '';
    let newestValue = '';
    let newestKey = '';
    const take = () => {
      const value = key === '' ? null : decodeRawValue(newestValue);
      if (value === null || expired(expiryOfRawValue(newestValue), nowMs)) return;
      const row = { key: decodeRawKey(key), value: keyOnly ? '' : value };
      rows.push(
        message.versions === true
          ? { ...row, ts: decodeTsSuffix(newestKey), expireS: expiryOfRawValue(newestValue) }
          : row,
      );
    };
    const visit = (storageKey: string, storageValue: string) => {
      const encodedKey = stripTs(storageKey);
      if (encodedKey === key) {
        if (reverse) [newestKey, newestValue] = [storageKey, storageValue];
        return true;
      }
      take();
      if (rows.length >= limit) return false;
      key = encodedKey;
      newestKey = storageKey;
      newestValue = storageValue;
      return true;
    };
    if (reverse) this.s.engine.scanReverse(range, visit);
    else this.s.engine.scan(range, visit);
    if (rows.length < limit) take();
    return rows;
  }
}

function keysOf(message: MultiKeyRead): readonly string[] {
  return message.kind === 'raw.batch-get' ? message.keys : [];
}

/** Returns the part of the scan's range inside the Region. `wanted.endKey` is never '', because the raw key space is bounded. */
function overlap(wanted: RawScan, region: { readonly startKey: string; readonly endKey: string }) {
  const startKey = wanted.startKey > region.startKey ? wanted.startKey : region.startKey;
  const endKey = region.endKey !== '' && region.endKey < wanted.endKey ? region.endKey : wanted.endKey;
  return { startKey, endKey };
}

/** The result of reading a key that has no version. */
export const NOT_FOUND: RawFound = { value: null, ts: TS_ZERO };
