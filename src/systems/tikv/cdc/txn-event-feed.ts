import { encodeRawKey } from '../../../model/key.ts';
import { rangeContains } from '../../../model/region.ts';
import type { ActorContext } from '../../../sim/actor.ts';
import type { CdcTxnRow } from '../msg.ts';
import type { Delegate, Downstream, Scan } from './delegate.ts';
import { endRegion } from './end.ts';
import { sendTxnRows, txnBytes } from './event-feed.ts';
import { scanLocks } from './scan.ts';
import type { CdcState } from './state.ts';

/**
 * Tracks and sends the locks that existed before the Region was observed. They hold back its resolved ts like later locks, and the
 * subscriber needs their values to match the commits that follow (R-TXN-SCAN-LOCKS).
 */
export function sendLocks(c: CdcState, scan: Scan, ctx: ActorContext): void {
  const delegate = c.delegates.get(scan.region);
  const { locks, rows } = scanLocks(scan.snapshot, scan.range, c.rules);
  if (delegate?.locks.prepared === false) {
    delegate.locks.prepare(c.rules.scanLocks ? locks : [], ctx.monotonicUs());
  }
  ctx.sometimes('cdc.scan-finds-lock', locks.length > 0, scan.region);
  const downstreamRows = rowsForDownstream(rows, scan.downstream);
  if (c.rules.scanLocks && downstreamRows.length > 0)
    sendTxnRows(c, scan.downstream, scan.region, downstreamRows, 'scan', ctx);
}

/** Sends applied transaction rows to all subscribers of the Region. */
export function broadcastTxns(
  c: CdcState,
  delegate: Delegate,
  txns: readonly CdcTxnRow[],
  ctx: ActorContext,
): void {
  if (txns.length === 0) return;
  for (const downstream of delegate.downstreams) {
    if (downstream.state === 'uninitialized') continue;
    const downstreamRows = rowsForDownstream(txns, downstream);
    if (downstreamRows.length === 0) continue;
    if (c.channels.isCongested(txnBytes(downstreamRows))) {
      endRegion(c, delegate.region, delegate.observeId, { type: 'Congested' }, ctx);
      return;
    }
    sendTxnRows(c, downstream, delegate.region, downstreamRows, 'delta', ctx);
  }
}

/** Returns the rows in the subscription's range. In BDR mode, omits those that a changefeed wrote (tiflow#7630). */
export function rowsForDownstream(
  rows: readonly CdcTxnRow[],
  { range, filterLoop }: Downstream,
): readonly CdcTxnRow[] {
  const unloopedRows = filterLoop === true ? rows.filter(({ source }) => source === undefined) : rows;
  if (range.startKey === '' && range.endKey === '') return unloopedRows;
  return unloopedRows.filter((row) => rangeContains(range, encodeRawKey(row.key)));
}
