import type { RegionId } from '../../../model/ids.ts';
import type { Region } from '../../../model/region.ts';
import type { RegionChange } from '../../../model/trace.ts';
import type { Ts } from '../../../model/ts.ts';
import { simulatedSizeOf } from '../../../model/value.ts';
import { readableValue } from '../../../model/table-row.ts';
import type { ActorContext } from '../../../sim/actor.ts';
import type { CdcError, CdcEventBatch, CdcResolved, CdcRow, CdcTxnRow, RegionError } from '../msg.ts';
import type { StreamId } from './channel.ts';
import type { Downstream } from './delegate.ts';
import type { CdcState } from './state.ts';

/** Sends the messages of the event feed, and records each in the trace. */

const ROW_OVERHEAD_BYTES = 24;

/** Returns the size of raw rows on the wire and in memory. */
export function rowBytes(rows: readonly CdcRow[]): number {
  let bytes = 16;
  for (const row of rows) bytes += ROW_OVERHEAD_BYTES + row.key.length + simulatedSizeOf(row.value);
  return bytes;
}

/** The origin of a batch of rows: applied changes, the incremental scan, or the scan's last batch, which initializes the subscription. */
type RowSource = 'delta' | 'scan' | 'end-of-scan';

export function sendRows(
  c: CdcState,
  downstream: Downstream,
  region: RegionId,
  rows: readonly CdcRow[],
  source: RowSource,
  ctx: ActorContext,
): void {
  const { requestId } = downstream;
  const from: 'delta' | 'scan' = source === 'delta' ? 'delta' : 'scan';
  const store = c.s.storeId;
  for (const row of rows) {
    const op = row.value === null ? 'delete' : 'put';
    ctx.trace({ kind: 'cdc.sent', store, region, requestId, key: row.key, ts: row.ts, op, from });
  }
  const message: CdcEventBatch = {
    kind: 'cdc.events',
    bytes: rowBytes(rows),
    region,
    requestId,
    rows,
    initialized: source === 'end-of-scan',
    error: null,
  };
  c.channels.send(downstream.stream, message, ctx);
}

/** Returns the size of transaction rows on the wire and in memory. */
export function txnBytes(txns: readonly CdcTxnRow[]): number {
  let bytes = 16;
  for (const { key, value, oldValue } of txns) {
    bytes += ROW_OVERHEAD_BYTES + key.length + simulatedSizeOf(value) + simulatedSizeOf(oldValue);
  }
  return bytes;
}

export function sendTxnRows(
  c: CdcState,
  downstream: Downstream,
  region: RegionId,
  txns: readonly CdcTxnRow[],
  source: RowSource,
  ctx: ActorContext,
): void {
  const { requestId } = downstream;
  const from: 'delta' | 'scan' = source === 'delta' ? 'delta' : 'scan';
  for (const { phase, key, op, startTs, commitTs, oldValue: old } of txns) {
    const oldValue = readableValue(key, old);
    const sharedFields = { store: c.s.storeId, region, requestId, key, from };
    if (phase === 'prewrite' || phase === 'rollback') {
      ctx.trace({ kind: 'cdc.sent-txn', ...sharedFields, startTs, what: phase, oldValue });
    } else {
      ctx.trace({
        kind: 'cdc.sent',
        ...sharedFields,
        ts: commitTs,
        op,
        ...(phase === 'committed' && { oldValue }),
      });
    }
  }
  const message: CdcEventBatch = {
    kind: 'cdc.events',
    bytes: txnBytes(txns),
    region,
    requestId,
    rows: [],
    txns,
    initialized: source === 'end-of-scan',
    error: null,
  };
  c.channels.send(downstream.stream, message, ctx);
}

export function sendError(
  c: CdcState,
  stream: StreamId,
  region: RegionId,
  requestId: number,
  error: CdcError,
  ctx: ActorContext,
): void {
  ctx.trace({ kind: 'cdc.error', store: c.s.storeId, region, requestId, error: error.type });
  const message: CdcEventBatch = {
    kind: 'cdc.events',
    bytes: 64,
    region,
    requestId,
    rows: [],
    initialized: false,
    error,
  };
  c.channels.send(stream, message, ctx);
}

/**
 * Sends one resolved ts for many subscriptions of a stream. Drops it if the quota is used up, as the next round sends another (tikv:
 * endpoint.rs).
 */
export function sendResolved(
  c: CdcState,
  stream: StreamId,
  ts: Ts,
  group: { readonly regions: readonly RegionId[]; readonly requestIds: readonly number[] },
  ctx: ActorContext,
): void {
  ctx.trace({ kind: 'cdc.resolved', store: c.s.storeId, ts, ...group });
  const message: CdcResolved = { kind: 'cdc.resolved', bytes: 16 + group.regions.length * 16, ts, ...group };
  if (!c.channels.isCongested(message.bytes)) c.channels.send(stream, message, ctx);
}

/** Converts a Region error to the error that subscribers receive. */
export function toCdcError(error: RegionError): CdcError {
  switch (error.type) {
    case 'NotLeader':
      return { type: 'NotLeader', leaderStore: error.leaderStore };
    case 'EpochNotMatch':
      return { type: 'EpochNotMatch', regions: error.regions };
    default:
      return { type: 'RegionNotFound' };
  }
}

/** Returns the error with which an admin command ends subscriptions, or null if it does not end them. */
export function adminError(change: RegionChange, regions: readonly Region[]): CdcError | null {
  switch (change) {
    case 'split':
      return { type: 'EpochNotMatch', regions };
    case 'prepare-merge':
    case 'commit-merge':
    case 'rollback-merge':
      return { type: 'EpochNotMatch', regions: [] };
    default:
      return null;
  }
}
