import type { CdcEvent } from '../../events/cdc.ts';
import type { RegionId } from '../../ids.ts';
import { formatByteCount, formatKeyRange } from '../formats.ts';
import type { LogLinesFor } from './lines.ts';

export const cdcLogLines: LogLinesFor<CdcEvent['kind']> = {
  'cdc.subscribed': (event, n) =>
    `Region ${event.region}: ${n.process(event.capture)} subscribes to ${formatKeyRange(event)} on store ${event.store}, from ${n.ts(event.checkpointTs)}`,
  'cdc.snapshot-taken': ({ region, store, requestId, index }) =>
    `Region ${region}: store ${store} takes a snapshot at entry ${index} for the incremental scan of request ${requestId}`,
  'cdc.initialized': ({ region, store, requestId, rows }) =>
    `Region ${region}: store ${store} has scanned ${rows === 1 ? 'one row' : `${rows} rows`} for request ${requestId}; it now streams changes`,
  'cdc.sent': ({ region, store, op, key, ts, from }, n) =>
    `Region ${region}: store ${store} sends the ${op} of ${key} at ${n.ts(ts)}${scanned(from)}`,
  'cdc.sent-txn': ({ region, store, what, key, startTs, from }, n) =>
    `Region ${region}: store ${store} sends the ${what} of ${key} by transaction ${n.ts(startTs)}${scanned(from)}`,
  'cdc.resolved': ({ store, ts, regions }, n) =>
    `Store ${store} publishes the resolved ts ${n.ts(ts)} for ${listed(regions)}`,
  'cdc.unsubscribed': ({ region, store, requestId }) =>
    `Region ${region}: request ${requestId} is no longer subscribed on store ${store}`,
  'cdc.sink-memory': ({ store, used, quota }) =>
    `Store ${store}: ${formatByteCount(used, 'bytes')} of ${formatByteCount(quota, 'bytes')} are waiting to be sent to captures`,
  'cdc.error': ({ region, store, requestId, error }) =>
    `Region ${region}: store ${store} ends the subscription of request ${requestId}: ${error}`,
};

function scanned(from: 'scan' | 'delta'): string {
  return from === 'scan' ? ', from its scan' : '';
}

function listed(regions: readonly RegionId[]): string {
  if (regions.length === 1) return `Region ${regions[0]}`;
  return regions.length <= 4 ? `Regions ${regions.join(', ')}` : `${regions.length} Regions`;
}
