import { workerTaskTagOfRegion } from '../../../model/fault-effect.ts';
import type { RegionId } from '../../../model/ids.ts';
import type { ActorContext } from '../../../sim/actor.ts';
import { readIndex } from '../raftstore/reads.ts';
import { waitAtNewSpeedUs } from '../speed-limit.ts';
import type { Scan } from './delegate.ts';
import { rowBytes, sendRows, sendTxnRows, txnBytes } from './event-feed.ts';
import { hasCommits, readChunk } from './scan.ts';
import type { ScanChunk } from './scan.ts';
import type { CdcState, QueuedScan, ScanSemaphore } from './state.ts';
import { rowsForDownstream, sendLocks } from './txn-event-feed.ts';
import { SCAN_LANE } from './tasks.ts';
import type { ScanWork } from './tasks.ts';

/** The delay before a scan checks again whether its subscriber's channel has room. */
const NO_ROOM_RETRY_US = 5_000;

/**
 * Starts queued scans while threads are free. A Region is observed and its snapshot taken only once the scan has a thread, so few snapshots
 * are held at a time, and none for long (tikv: components/cdc/src/initializer.rs).
 */
export function startScans(c: CdcState, ctx: ActorContext): void {
  for (const semaphore of c.scanSemaphores) startScansOf(c, semaphore, ctx);
}

function startScansOf(c: CdcState, { permits, threads, queue }: ScanSemaphore, ctx: ActorContext): void {
  while (queue.length > 0 && threads.size < permits) {
    const { region, downstream, version } = queue.shift() as QueuedScan;
    const peer = c.s.peers.get(region);
    const delegate = c.delegates.get(region);
    // A peer that has stepped down would never complete the read index, and so never release the thread. Its subscriptions are about to
    // end.
    if (peer?.isLeader !== true || delegate === undefined || delegate.find(downstream) === null) continue;
    let thread = 0;
    while (c.scanThreads.has(thread)) thread++;
    c.scanThreads.set(thread, downstream);
    threads.add(thread);
    readIndex(c.s, peer, { type: 'capture', downstream, version }, ctx);
  }
}

/** Starts a subscription's incremental scan. Changes queued at the endpoint from now on are streamed; the scan covers the earlier ones. */
export function initialize(c: CdcState, region: RegionId, key: number, scan: Scan, ctx: ActorContext): void {
  const delegate = c.delegates.get(region);
  if (delegate === undefined || delegate.find(key) === null) {
    releaseThread(c, key, ctx);
    return;
  }
  delegate.update(key, { state: 'initializing' });
  if (!c.rules.snapshotAtomic) observeLate(c, region);
  work({ kind: 'scan', scan, chunk: null }, c.s.options.config.cdc.endpointTaskUs, ctx);
}

/** Releases the scan thread of a subscription that has ended or finished its scan, and starts the next scan. */
export function releaseThread(c: CdcState, downstream: number, ctx: ActorContext): void {
  const thread = threadOf(c, downstream);
  if (thread === null) return;
  c.scanThreads.delete(thread);
  for (const { threads } of c.scanSemaphores) threads.delete(thread);
  startScans(c, ctx);
}

export function threadOf(c: CdcState, downstream: number): number | null {
  for (const [thread, key] of c.scanThreads) if (key === downstream) return thread;
  return null;
}

/**
 * Starts observing the Region when its scan starts, instead of at the snapshot. Used only with the rule R-SNAPSHOT-ATOMIC off: changes
 * applied in between are then neither scanned nor streamed.
 */
function observeLate(c: CdcState, region: RegionId): void {
  const peer = c.s.peers.get(region);
  const delegate = c.delegates.get(region);
  if (peer !== undefined && delegate?.observing === true) peer.observeId = delegate.observeId;
}

function work(next: ScanWork, costUs: number, ctx: ActorContext): void {
  ctx.enqueue(`${SCAN_LANE}/${next.scan.thread}`, next, costUs, workerTaskTagOfRegion(next.scan.region));
}

/** Runs one step of a scan: reads a chunk, or sends it after the delay that the store's shared scan speed limit imposes. */
export function onScan(c: CdcState, { scan, chunk }: ScanWork, ctx: ActorContext): void {
  if (!isSubscribed(c, scan)) {
    ctx.sometimes('cdc.subscription-ended-during-scan', true, scan.region);
    releaseThread(c, scan.downstream.key, ctx);
    return;
  }
  if (chunk !== null) {
    sendChunk(c, scan, chunk, ctx);
    return;
  }
  const { scanBytesPerS, endpointTaskUs } = c.s.options.config.cdc;
  if (scan.cf === 'lock') sendLocks(c, scan, ctx);
  const read = readChunk(
    scan,
    (entries, bytes) =>
      ctx.reaches('cdc.scan-chunk', entries, scan.region) ||
      ctx.reaches('cdc.scan-chunk-bytes', bytes, scan.region),
  );
  const now = ctx.monotonicUs();
  const startUs = c.scanThrottledUntilUs > now ? c.scanThrottledUntilUs : now;
  c.scanThrottledUntilUs = startUs + Math.ceil((read.bytes * 1_000_000) / scanBytesPerS);
  work(
    { kind: 'scan', scan: { ...scan, cf: read.cf }, chunk: read, isThrottled: true },
    endpointTaskUs + c.scanThrottledUntilUs - now,
    ctx,
  );
}

/** Rescales the waits of throttled scan chunks after the scan speed limit has changed. */
export function onScanSpeedChanged(c: CdcState, oldBytesPerS: number, ctx: ActorContext): void {
  const { scanBytesPerS, endpointTaskUs } = c.s.options.config.cdc;
  const waitUs = (leftUs: number) => waitAtNewSpeedUs(leftUs, oldBytesPerS, scanBytesPerS);
  const now = ctx.monotonicUs();
  c.scanThrottledUntilUs = now + waitUs(c.scanThrottledUntilUs - now);
  for (const thread of c.scanThreads.keys())
    ctx.retime(`${SCAN_LANE}/${thread}`, (queued, leftUs) =>
      (queued as ScanWork).isThrottled === true && leftUs > endpointTaskUs
        ? endpointTaskUs + waitUs(leftUs - endpointTaskUs)
        : leftUs,
    );
}

function sendChunk(c: CdcState, scan: Scan, chunk: ScanChunk, ctx: ActorContext): void {
  const { downstream, region } = scan;
  const { requestId, stream } = downstream;
  // Unlike applied changes, a scan can wait until its subscriber has consumed earlier messages. A chunk larger than the whole quota would
  // wait for ever, so it is sent when the channels are empty.
  if (
    ctx.reaches('cdc.scan-channel', c.channels.waitingFor(stream), region) ||
    (c.channels.used > 0 && c.channels.isCongested(rowBytes(chunk.rows) + txnBytes(chunk.txns)))
  ) {
    work({ kind: 'scan', scan, chunk }, NO_ROOM_RETRY_US, ctx);
    return;
  }
  const rows = scan.rows + chunk.rows.length + chunk.txns.length;
  // If no transaction ever wrote to the range, the scan ends after the raw keys.
  const commits = chunk.next === null && chunk.cf === 'default' && hasCommits(scan);
  const isScanDone = chunk.next === null && !commits;
  const source = isScanDone ? 'end-of-scan' : 'scan';
  if (chunk.cf === 'default') sendRows(c, downstream, region, chunk.rows, source, ctx);
  else sendTxnRows(c, downstream, region, rowsForDownstream(chunk.txns, downstream), source, ctx);
  if (!isScanDone) {
    const next: Scan = commits
      ? { ...scan, cf: 'write', position: scan.range.startKey, rows }
      : { ...scan, position: chunk.next ?? '', rows };
    const { endpointTaskUs } = c.s.options.config.cdc;
    work({ kind: 'scan', scan: next, chunk: null }, endpointTaskUs, ctx);
    return;
  }
  ctx.trace({ kind: 'cdc.initialized', store: c.s.storeId, region, requestId, rows });
  c.delegates.get(region)?.update(downstream.key, { state: 'normal', sinceUs: ctx.monotonicUs() });
  releaseThread(c, scan.downstream.key, ctx);
}

/**
 * True if the scan should continue. With the rule R-NO-EVENT-AFTER-ERROR off, it continues after its subscription has ended (tikv#17248).
 */
function isSubscribed(c: CdcState, scan: Scan): boolean {
  if (!c.rules.noEventAfterError) return true;
  const delegate = c.delegates.get(scan.region);
  return delegate !== undefined && delegate.find(scan.downstream.key) !== null;
}
