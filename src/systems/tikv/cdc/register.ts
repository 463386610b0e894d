import { must } from '../../../base/assert.ts';
import type { ProcessId } from '../../../model/ids.ts';
import type { KeyRange } from '../../../model/region.ts';
import { TS_ZERO } from '../../../model/ts.ts';
import type { ActorContext } from '../../../sim/actor.ts';
import type { CdcError, CdcRegister, RegionError } from '../msg.ts';
import type { Peer, ReadContinuation } from '../raftstore/peer.ts';
import { streamId } from './channel.ts';
import { Delegate } from './delegate.ts';
import type { Scan } from './delegate.ts';
import { endDownstream } from './end.ts';
import { sendError, toCdcError } from './event-feed.ts';
import { releaseThread, startScans, threadOf } from './scanner.ts';
import type { CdcState } from './state.ts';

type Capture = Extract<ReadContinuation, { readonly type: 'capture' }>;

/** Registers a subscription and queues its scan, or sends an error. */
export function register(c: CdcState, from: ProcessId, message: CdcRegister, ctx: ActorContext): void {
  const { requestId, region } = message;
  const peer = c.s.peers.get(region);
  const stream = streamId(from, message.ownStream === true ? message.changefeed : undefined);
  const refusal = refusalOf(c, from, message, peer);
  if (refusal !== null || peer === undefined) {
    ctx.sometimes('cdc.scan-queue-full', refusal?.type === 'ServerIsBusy', region);
    sendError(c, stream, region, requestId, refusal ?? { type: 'RegionNotFound' }, ctx);
    return;
  }
  let delegate = c.delegates.get(region);
  if (delegate === undefined) {
    delegate = new Delegate(region, c.nextObserveId++);
    c.delegates.set(region, delegate);
  }
  const key = c.nextKey++;
  delegate.downstreams = [
    ...delegate.downstreams,
    {
      key,
      requestId,
      connection: from,
      stream,
      capture: message.capture,
      changefeed: message.changefeed,
      checkpointTs: message.checkpointTs,
      range: { startKey: message.startKey, endKey: message.endKey },
      state: 'uninitialized',
      resolvedTs: TS_ZERO,
      sinceUs: ctx.monotonicUs(),
      advancedUs: 0,
      filterLoop: message.filterLoop,
    },
  ];
  ctx.trace({
    kind: 'cdc.subscribed',
    store: c.s.storeId,
    region,
    capture: message.capture,
    changefeed: message.changefeed,
    requestId,
    observeId: delegate.observeId,
    checkpointTs: message.checkpointTs,
    ...intersection(peer.region, message),
    ...(message.filterLoop === undefined ? {} : { filterLoop: message.filterLoop }),
  });
  must(c.scanSemaphores.at(-1), 'scan semaphore').queue.push({
    region,
    downstream: key,
    version: message.epoch.version,
  });
  startScans(c, ctx);
}

/** Returns the error that rejects a registration, or null. Checks in TiKV's order (tikv: components/cdc/src/endpoint.rs, `on_register`). */
function refusalOf(
  c: CdcState,
  from: ProcessId,
  message: CdcRegister,
  peer: Peer | undefined,
): CdcError | null {
  if (c.scansQueued >= c.s.options.config.cdc.scanQueueMax) return { type: 'ServerIsBusy' };
  if (peer === undefined || !peer.initialized) return { type: 'RegionNotFound' };
  if (!peer.isLeader) return { type: 'NotLeader', leaderStore: peer.leaderStore };
  const { downstreams } = c.delegates.get(message.region) ?? { downstreams: [] };
  if (downstreams.some((d) => d.connection === from && d.requestId === message.requestId))
    return { type: 'DuplicateRequest' };
  // Only the epoch's version is checked here, not its confVer.
  if (peer.region.epoch.version !== message.epoch.version)
    return { type: 'EpochNotMatch', regions: [peer.region] };
  return null;
}

/**
 * Starts observing the Region and takes its snapshot, once the read index is applied. Both happen at the same applied index, so every
 * change is in either the snapshot or the deltas (R-SNAPSHOT-ATOMIC).
 */
export function onCaptureReady(c: CdcState, peer: Peer, then: Capture, ctx: ActorContext): void {
  const { id: region, startKey } = peer.region;
  const delegate = c.delegates.get(region);
  const downstream = delegate?.find(then.downstream) ?? null;
  if (delegate === undefined || downstream === null) {
    releaseThread(c, then.downstream, ctx);
    return;
  }
  if (peer.region.epoch.version !== then.version) {
    endDownstream(c, delegate, downstream, { type: 'EpochNotMatch', regions: [peer.region] }, ctx);
    releaseThread(c, then.downstream, ctx);
    return;
  }
  if (delegate.observing && c.rules.snapshotAtomic) peer.observeId = delegate.observeId;
  const { requestId } = downstream;
  const index = peer.appliedIndex;
  ctx.trace({ kind: 'cdc.snapshot-taken', store: c.s.storeId, region, requestId, index });
  const scan: Scan = {
    downstream,
    region,
    snapshot: c.s.engine.snapshot(index),
    range: peer.region,
    position: startKey,
    cf: 'lock',
    rows: 0,
    thread: must(threadOf(c, then.downstream), 'scan thread'),
  };
  c.enqueue({ kind: 'init', region, downstream: downstream.key, scan }, ctx);
}

export function onCaptureFailed(c: CdcState, then: Capture, error: RegionError, ctx: ActorContext): void {
  for (const delegate of c.delegates.values()) {
    const downstream = delegate.find(then.downstream);
    if (downstream !== null) endDownstream(c, delegate, downstream, toCdcError(error), ctx);
  }
  releaseThread(c, then.downstream, ctx);
}

/** Returns the part of the Region's range that the subscriber requested. */
function intersection(region: KeyRange, wanted: KeyRange): KeyRange {
  const startKey = wanted.startKey > region.startKey ? wanted.startKey : region.startKey;
  const endsBeforeRegion = wanted.endKey !== '' && (region.endKey === '' || wanted.endKey < region.endKey);
  return { startKey, endKey: endsBeforeRegion ? wanted.endKey : region.endKey };
}
