import type { ProcessId } from '../../model/ids.ts';
import { frontendProcessOf, metaProcessOf, storageProcessOf } from '../../model/streaming/spec.ts';
import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import type { ViewHoldReason } from '../../model/words/streaming.ts';
import { laggingReaderOf, mergingInto } from '../../systems/streaming/meta/barriers.ts';
import type { InFlightBarrier } from '../../systems/streaming/meta/state.ts';
import { groupsToRestart } from '../../systems/streaming/scope.ts';
import {
  epochsBehind,
  isOverloaded,
  progressOf,
  upstreamsOf,
  upToTsOf,
  viewOf,
} from '../../systems/streaming/version.ts';
import type { StoredView } from '../../systems/streaming/version.ts';
import type { StreamingCluster } from './cluster.ts';

/** In a healthy cluster, a barrier is committed within `BARRIER_LAG_LIMIT_US`, and a changefeed sends its next watermark within `WATERMARK_LAG_LIMIT_US`. */
const BARRIER_LAG_LIMIT_US = US_PER_S;
const WATERMARK_LAG_LIMIT_US = 1_500 * US_PER_MS;

type Chain = readonly ViewHoldReason[];

/** Returns why a view is late, as a chain from what it waits for down to the cause; empty if it is not late. */
export function whyViewIsLate(view: StoredView, cluster: StreamingCluster): Chain {
  const { meta, world, spec } = cluster;
  const {
    restart,
    joined,
    pending: [oldest],
  } = meta.job(view);
  if (view.lost.length > 0) return [progressOf(view, meta.version)];
  const absenceChain = firstAway([metaProcessOf(spec.id), frontendProcessOf(spec.id)], cluster);
  if (absenceChain.length > 0) return absenceChain;
  if (restart !== null)
    return [
      ['late.restart', restart.cause, restart.culprit, world.now - restart.atUs],
      ...ofOpening(view, cluster),
    ];
  const stuckChain =
    oldest !== undefined && world.now - oldest.injectedUs > BARRIER_LAG_LIMIT_US
      ? ofBarrier(view, oldest, cluster)
      : [];
  if (view.creating || (!joined && view.committed > 0)) {
    const upstream =
      stuckChain.length === 0 && hasReadItsInput(view, cluster) ? ofUpstream(view, cluster) : [];
    return upstream.length > 0 ? upstream : [progressOf(view, meta.version), ...stuckChain];
  }
  if (stuckChain.length > 0) return stuckChain;
  return (cluster.ageUs(view) ?? world.now) > usualViewAgeUs(cluster) ? ofInput(view, cluster) : [];
}

/** The greatest age that a view reaches between two commits while nothing delays it. */
export function usualViewAgeUs({ meta }: StreamingCluster): number {
  const { barrierIntervalUs, checkpointFrequency } = meta.version.params;
  return barrierIntervalUs * checkpointFrequency + WATERMARK_LAG_LIMIT_US + BARRIER_LAG_LIMIT_US;
}

function firstAway(processes: readonly ProcessId[], { world }: StreamingCluster): Chain {
  for (const { id, health } of processes.map((process) => world.process(process)))
    if (health !== 'up') return [[`late.${health}`, id]];
  return [];
}

function ofOpening(view: StoredView, cluster: StreamingCluster): Chain {
  const views = groupsToRestart([view.name], cluster.meta.version).flat();
  const absenceChain = firstAway(
    [...views.map((each) => cluster.processOf(each)), storageProcessOf(cluster.spec.id)],
    cluster,
  );
  const loadingView = views.find((each) => cluster.actorOf(each)?.state.storage.isBusy === true);
  return absenceChain.length > 0 || loadingView === undefined
    ? absenceChain
    : ofStorage(loadingView, cluster);
}

function ofStorage(view: StoredView, cluster: StreamingCluster): Chain {
  const storage = storageProcessOf(cluster.spec.id);
  return [['late.storage', cluster.processOf(view), storage], ...firstAway([storage], cluster)];
}

/** Returns what delays a streaming barrier, starting at the first view on its path that has not reported it. */
function ofBarrier(view: StoredView, barrier: InFlightBarrier, cluster: StreamingCluster): Chain {
  const { meta, world } = cluster;
  const uncollectedShares = meta.sharesOf(barrier).filter(({ share }) => !share.collected);
  const holder = (
    uncollectedShares.find(({ share }) => share.stage === 'injecting') ??
    holderAmong(uncollectedShares, cluster)
  )?.view;
  if (holder === undefined) return ofCommit(view, cluster);
  // If the view's actor is uploading, blame the upload: the actor may also be busy with later rows, but this barrier does not wait for
  // those.
  const isUploading =
    cluster.actorOf(holder)?.isUploading === true &&
    firstAway([cluster.processOf(holder)], cluster).length === 0;
  const cause = isUploading ? ofStorage(holder, cluster) : ofActor(holder, cluster);
  return holder === view
    ? cause
    : [['late.waits', holder.name, cluster.processOf(holder), world.now - barrier.injectedUs], ...cause];
}

/**
 * Returns why the meta node has not committed a barrier. One commit covers one checkpoint of one streaming graph. Commits queue up even if
 * `commitUs` only equals the checkpoint interval, because disk time comes on top.
 */
function ofCommit(view: StoredView, { meta, world, spec }: StreamingCluster): Chain {
  const { barrierIntervalUs, checkpointFrequency } = meta.version.params;
  const intervalUs = barrierIntervalUs * checkpointFrequency;
  if (spec.commitUs < intervalUs)
    return [['late.commit', metaProcessOf(spec.id), world.now - (meta.commit?.sinceUs ?? world.now)]];
  const queuedBarriers = meta
    .job(view)
    .pending.filter(({ checkpoint, collected }) => checkpoint && collected);
  return [['late.commit-backlog', queuedBarriers.length, spec.commitUs, intervalUs]];
}

/**
 * Returns the view that has not yet finished a barrier. `open` lists the views that the meta node waits for. Some of them may be done,
 * because a unary RPC answers for all actors of a node at once.
 */
function holderAmong<T extends { readonly view: StoredView; readonly share: InFlightBarrier }>(
  open: readonly T[],
  cluster: StreamingCluster,
): T | undefined {
  if (cluster.spec.barrierRpc === 'stream') return open[0];
  return open.find(({ view, share }) => cluster.actorOf(view)?.isUnreported(share.epoch) ?? true) ?? open[0];
}

function ofActor(view: StoredView, cluster: StreamingCluster): Chain {
  const process = cluster.processOf(view);
  const storage = storageProcessOf(cluster.spec.id);
  const absenceChain = firstAway([process], cluster);
  if (absenceChain.length > 0) return absenceChain;
  const actor = cluster.actorOf(view);
  const receiver = cluster.meta.version.views.find(
    ({ name, id }) => name === actor?.blockedBy?.view && id > view.id,
  );
  if (receiver !== undefined) return [['late.channel-full', receiver.name], ...ofActor(receiver, cluster)];
  const storageChain = firstAway([storage], cluster);
  if (actor?.busy === true && storageChain.length === 0)
    return [['late.busy', view.name, process, actor.backlog, actor.rowUs]];
  return actor?.state.storage.isBusy === true ? ofStorage(view, cluster) : [['late.network', process]];
}

/** True if a view that is catching up has nothing left to do but join its graph. */
function hasReadItsInput(view: StoredView, { meta, spec }: StreamingCluster): boolean {
  return (
    view.snapshotRows === null &&
    !isOverloaded(view) &&
    epochsBehind(view, meta.version) <= spec.mergeLagEpochs
  );
}

function ofUpstream(view: StoredView, cluster: StreamingCluster): Chain {
  const { version } = cluster.meta;
  for (const { name } of upstreamsOf(view, version).sort((a, b) => upToTsOf(a) - upToTsOf(b))) {
    const chain = whyViewIsLate(viewOf(version, name), cluster);
    if (chain.length > 0) return [['late.upstream', name], ...chain];
  }
  return [];
}

/** Returns why a materialized view is late when its barriers pass but bring no new data. */
function ofInput(view: StoredView, cluster: StreamingCluster): Chain {
  const { meta, world, spec } = cluster;
  if (cluster.visibleTs(view) < upToTsOf(view)) return [['late.network', frontendProcessOf(spec.id)]];
  const mergingView = mergingInto(meta, meta.graphs.find((graph) => graph.includes(view)) ?? []);
  if (mergingView !== undefined) return [['late.merge', mergingView.name], ...ofActor(mergingView, cluster)];
  const upstream = ofUpstream(view, cluster);
  if (upstream.length > 0) return upstream;
  const actor = cluster.actorOf(view);
  const laggingReader = actor?.held === true ? laggingReaderOf(view, meta.version) : undefined;
  if (laggingReader !== undefined)
    return [
      ['late.lag-limit', laggingReader.name, meta.version.params.maxLagEpochs],
      ...ofActor(laggingReader, cluster),
    ];
  if (actor === undefined || actor.busy || actor.blockedBy !== undefined) return ofActor(view, cluster);
  const silentUs =
    actor.reader === null ? 0 : world.now - cluster.stoodAt(actor.reader.watermark || actor.reader.position);
  return silentUs > WATERMARK_LAG_LIMIT_US
    ? [['late.feed', spec.changefeed, silentUs], ...firstAway([meta.env.broker], cluster)]
    : [['late.next']];
}
