import { ruleOn } from '../../../model/config.ts';
import type { Epoch } from '../../../model/streaming/spec.ts';
import type { ActorContext } from '../../../sim/actor.ts';
import type { Collected, LogRead } from '../msg.ts';
import { sharesEpochs, upstreamsSharingEpochs } from '../scope.ts';
import { checkpointsAfter, cursorOn, isTable, readersOf, upstreamsOf } from '../version.ts';
import type { StoredView, Version } from '../version.ts';
import { byNode, isInjecting } from './barrier-calls.ts';
import { namesOf } from './state.ts';
import type { Job, MetaState, InFlightBarrier } from './state.ts';

type Due = Pick<InFlightBarrier, 'epoch' | 'checkpoint' | 'atUs'>;

/**
 * Injects the due barriers into every graph (a group of views that get their barriers together). A graph that had to skip barrier ticks
 * gets a barrier for the last tick only.
 */
export function injectDue(meta: MetaState, ctx: ActorContext): void {
  for (const graph of meta.graphs)
    for (
      let dueBarrier = nextBarrier(meta, graph, ctx);
      dueBarrier !== null;
      dueBarrier = nextBarrier(meta, graph, ctx)
    )
      inject(meta, graph, dueBarrier, ctx);
}

function nextBarrier(meta: MetaState, graph: readonly StoredView[], ctx: ActorContext): Due | null {
  const { version, env } = meta;
  const jobs = graph.map((view) => meta.job(view));
  const [first] = graph;
  if (first === undefined || jobs.some(({ phase }) => phase !== 'running')) return null;
  if (jobs.some(isInjecting)) return null;
  if (jobs.every(({ pending }) => pending.length >= version.params.inFlightBarriers)) return null;
  // A new view that has lost an upstream log gets no barrier, since its snapshot may be permanently incomplete.
  if (first.committed === 0 && first.creating && first.lost.length > 0) return null;
  const job = meta.job(first);
  const latestEpoch = Math.max(...jobs.map((each) => Math.max(each.lastTickEpoch, each.injected)));
  const atUs = ctx.monotonicUs();
  if (first.snapshotRows !== null)
    return latestEpoch < meta.epoch && job.pending.length === 0 ? { epoch: 0, checkpoint: true, atUs } : null;
  const followedUpstreams = upstreamsSharingEpochs(first, version);
  if (followedUpstreams.length > 0 && ruleOn(env.rules, 'R-STREAM-UPSTREAM-FIRST'))
    return nextBarrierFromLogs(followedUpstreams, job);
  if (latestEpoch >= meta.epoch || mergingInto(meta, graph) !== undefined) return null;
  return { epoch: meta.epoch, checkpoint: meta.checkpointEpoch > latestEpoch, atUs };
}

/**
 * Returns the next barrier of a graph that reads its upstream views' logs, or null. Such a graph gets a barrier for each epoch of those
 * views, once all of them have committed that epoch.
 */
function nextBarrierFromLogs(upstreams: readonly StoredView[], { injected }: Job): Due | null {
  const [next] = upstreams
    .flatMap((upstream) => checkpointsAfter(upstream, injected)[0] ?? [])
    .sort((a, b) => a.epoch - b.epoch);
  if (next === undefined || upstreams.some(({ committed }) => committed < next.epoch)) return null;
  return { epoch: next.epoch, checkpoint: true, atUs: next.atUs };
}

export function mergingInto(meta: MetaState, graph: readonly StoredView[]): StoredView | undefined {
  const { version } = meta;
  return version.views.find(
    (view) =>
      meta.job(view).merging &&
      upstreamsSharingEpochs(view, version).some((upstream) => graph.includes(upstream)),
  );
}

function inject(meta: MetaState, graph: readonly StoredView[], due: Due, ctx: ActorContext): void {
  const { epoch, checkpoint } = due;
  const barrier = meta.nextBarrier++;
  const heldTables = graph.filter(
    (view) => isTable(view) && laggingReaderOf(view, meta.version) !== undefined,
  );
  ctx.trace({
    kind: 'stream.injected',
    stream: meta.stream,
    views: namesOf(graph),
    epoch,
    checkpoint,
    held: namesOf(heldTables),
  });
  ctx.sometimes('stream.table-held-back', heldTables.length > 0);
  const unary = meta.env.spec.barrierRpc === 'unary';
  const assignShare = (view: StoredView) => {
    const job = meta.job(view);
    const upstreams = epoch === 0 ? [] : upstreamsOf(view, meta.version);
    const reads = upstreams.map((upstream, i) =>
      meta.hasChannel(upstream, view) ? null : logRead(upstream, view, job.cursors[i] ?? 0, epoch),
    );
    if (epoch > 0) {
      job.injected = epoch;
      job.cursors = reads.map((read) => read?.upTo ?? epoch);
    } else job.lastTickEpoch = meta.epoch;
    job.pending.push({
      ...due,
      barrier,
      injectedUs: ctx.monotonicUs(),
      cursors: job.cursors,
      stage: unary ? 'injecting' : 'collecting',
      collected: false,
      upload: null,
    });
    return { actor: job.actor, barrier: { epoch, checkpoint, hold: heldTables.includes(view), reads } };
  };
  if (unary)
    for (const nodeViews of byNode(graph))
      meta.sendToNodeOf(
        nodeViews[0],
        { kind: 'stream.inject-barrier', barrier, actors: nodeViews.map(assignShare) },
        ctx,
      );
  else
    for (const view of graph) meta.sendToNodeOf(view, { kind: 'stream.inject', ...assignShare(view) }, ctx);
}

/**
 * Returns the part of an upstream view's log that the downstream view `reader` reads for a barrier. If the log was truncated beyond its
 * cursor, `reader` reads nothing, but still passes barriers.
 */
function logRead(upstream: StoredView, reader: StoredView, after: Epoch, upTo: Epoch): LogRead {
  const last = upstream.history.findLast(({ epoch }) => epoch <= upTo);
  if (last === undefined || reader.lost.includes(upstream.name))
    return { objects: [], upTo: after, position: null };
  const objects = checkpointsAfter(upstream, after)
    .filter(({ epoch, changes }) => epoch <= upTo && changes > 0)
    .map(({ path, changes }) => ({ path, changes }));
  return { objects, upTo: last.epoch, position: last.position };
}

/**
 * Returns a downstream view that lags by `maxLagEpochs` or more, if any. Empty epochs do not count: a table that is paused for a lagging
 * view keeps committing empty epochs, so it would never resume.
 */
export function laggingReaderOf(view: StoredView, version: Version): StoredView | undefined {
  const { maxLagEpochs } = version.params;
  if (maxLagEpochs === 0) return undefined;
  for (const reader of readersOf(view, version)) {
    if (reader.creating || !sharesEpochs(view, reader, version)) continue;
    const unreadCheckpoints = checkpointsAfter(view, cursorOn(view, reader)).filter(
      ({ changes }) => changes > 0,
    );
    const laggingReader =
      unreadCheckpoints.length >= maxLagEpochs ? reader : laggingReaderOf(reader, version);
    if (laggingReader !== undefined) return laggingReader;
  }
  return undefined;
}

/** Records that an actor has collected a barrier. Returns true if all of the barrier's views have now collected it. */
export function collect(meta: MetaState, { actor, epoch, upload }: Collected, ctx: ActorContext): boolean {
  const pendingBarriers = meta.jobOf(actor)?.pending ?? [];
  const pendingBarrier = pendingBarriers.find((each) => each.epoch === epoch);
  if (pendingBarrier === undefined) return false;
  pendingBarriers[pendingBarriers.indexOf(pendingBarrier)] = { ...pendingBarrier, collected: true, upload };
  const shares = meta.sharesOf(pendingBarrier);
  if (shares.some(({ share }) => !share.collected)) return false;
  ctx.trace({
    kind: 'stream.collected',
    stream: meta.stream,
    views: shares.map(({ view }) => view.name),
    epoch,
    checkpoint: pendingBarrier.checkpoint,
  });
  return true;
}

/**
 * Returns a view's oldest barrier in flight if it is complete, or else null. It is complete once every view that received it has collected
 * it and has no older barrier in flight.
 */
export function completed(meta: MetaState, view: StoredView): InFlightBarrier | null {
  const [oldest] = meta.job(view).pending;
  if (oldest?.collected !== true) return null;
  return meta
    .sharesOf(oldest)
    .every((each) => each.share.collected && meta.job(each.view).pending[0] === each.share)
    ? oldest
    : null;
}

/** Removes the collected barriers that are not checkpoints, since they need no commit. */
export function retire(meta: MetaState): void {
  for (const view of meta.version.views)
    for (let done = completed(meta, view); done?.checkpoint === false; done = completed(meta, view))
      for (const each of meta.sharesOf(done)) meta.job(each.view).pending.shift();
}
