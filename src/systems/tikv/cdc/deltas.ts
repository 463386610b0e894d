import { encodeRawKey } from '../../../model/key.ts';
import type { RegionId } from '../../../model/ids.ts';
import { rangeContains } from '../../../model/region.ts';
import type { ActorContext } from '../../../sim/actor.ts';
import type { CdcError, CdcRow, CdcTxnRow } from '../msg.ts';
import type { Ts } from '../../../model/ts.ts';
import type { StoredPair } from '../raftstore/command.ts';
import { trackLocks } from '../resolved-ts/lock-tracker.ts';
import type { Delegate } from './delegate.ts';
import { endRegion } from './end.ts';
import { adminError, rowBytes, sendRows, toCdcError } from './event-feed.ts';
import type { CdcState } from './state.ts';
import { broadcastTxns } from './txn-event-feed.ts';
import type { Delta } from './txn-rows.ts';

/** Handles applied commands in log order: sends their rows to the subscribers, and stops at a command that ends the subscriptions. */
export function onBatch(
  c: CdcState,
  region: RegionId,
  observeId: number,
  commands: readonly Delta[],
  ctx: ActorContext,
): void {
  const delegate = c.delegates.get(region);
  if (delegate === undefined || !delegate.observing) return;
  if (c.rules.observeId && delegate.observeId !== observeId) return;
  // A Region may hold both raw and transactional rows. Only one of `rows` and `txnRows` is filled at a time, so rows are sent in log order.
  let rows: CdcRow[] = [];
  let txnRows: CdcTxnRow[] = [];
  const flush = (): void => {
    broadcast(c, delegate, rows, ctx);
    broadcastTxns(c, delegate, txnRows, ctx);
    rows = [];
    txnRows = [];
  };
  for (const command of commands) {
    if (command.type === 'write') {
      if (txnRows.length > 0) flush();
      for (const pair of command.pairs) rows.push(rowOf(pair, command.ts));
      continue;
    }
    if (command.type === 'txn') {
      if (rows.length > 0) flush();
      trackLocks(command.modifies, delegate.locks, ctx.monotonicUs());
      txnRows.push(...command.rows);
      continue;
    }
    const error = errorOf(c, command);
    if (error === null) continue;
    flush();
    endRegion(c, region, delegate.observeId, error, ctx);
    return;
  }
  flush();
}

function errorOf(c: CdcState, command: Exclude<Delta, { readonly type: 'write' | 'txn' }>): CdcError | null {
  if (command.type === 'refused') return toCdcError(command.error);
  return c.rules.epochEvent ? adminError(command.change, command.regions) : null;
}

function broadcast(c: CdcState, delegate: Delegate, rows: readonly CdcRow[], ctx: ActorContext): void {
  if (rows.length === 0) return;
  for (const downstream of delegate.downstreams) {
    if (downstream.state === 'uninitialized') continue;
    const isFullRange = downstream.range.startKey === '' && downstream.range.endKey === '';
    const rowsInRange = isFullRange
      ? rows
      : rows.filter((row) => rangeContains(downstream.range, encodeRawKey(row.key)));
    if (rowsInRange.length === 0) continue;
    // Applied rows cannot wait for room, so the Region's subscriptions end, and the Region is scanned again later.
    if (c.channels.isCongested(rowBytes(rowsInRange))) {
      endRegion(c, delegate.region, delegate.observeId, { type: 'Congested' }, ctx);
      return;
    }
    sendRows(c, downstream, delegate.region, rowsInRange, 'delta', ctx);
  }
}

function rowOf({ key, value, expireS }: Pick<StoredPair, 'key' | 'value' | 'expireS'>, ts: Ts): CdcRow {
  return expireS === undefined ? { key, value, ts } : { key, value, ts, expireS };
}
