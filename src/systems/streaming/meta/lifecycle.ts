import { ruleOn } from '../../../model/config.ts';
import { computeProcessOf } from '../../../model/streaming/spec.ts';
import type { RestartCause, ViewName } from '../../../model/streaming/spec.ts';
import { US_PER_MS, US_PER_S } from '../../../model/time.ts';
import { TS_ZERO } from '../../../model/ts.ts';
import type { CoveragePointId } from '../../../model/coverage-points.ts';
import type { ActorContext } from '../../../sim/actor.ts';
import { channelUpstreams, groupsOf, groupsToRestart } from '../scope.ts';
import {
  cursorOn,
  epochOf,
  epochsBehind,
  isOverloaded,
  isTable,
  pathsAt,
  upstreamsOf,
  upToTsOf,
} from '../version.ts';
import type { StoredView } from '../version.ts';
import { namesOf } from './state.ts';
import type { MetaState } from './state.ts';

/**
 * The life cycle of actors: meta starts them, joins them to their graphs and restarts them.
 *
 *     closed ──back-off──▶ opening ──state loaded──▶ opened ──all of its graph──▶ running ──failure──▶ closed
 */

const BACKOFF_BASE_US = 20 * US_PER_MS;
const BACKOFF_MAX_US = 5 * US_PER_S;
/** The coverage point to record for each cause of a restart. Only the causes that an injected fault can produce have one. */
const RESTART_COVERAGE_POINTS: Partial<Record<RestartCause, CoveragePointId>> = {
  actor: 'stream.restart-by-actor',
  node: 'stream.restart-by-node',
  upload: 'stream.restart-by-upload',
  commit: 'stream.restart-by-commit',
  meta: 'stream.restart-by-meta',
  channel: 'stream.restart-by-channel',
};

export const WAKE = { kind: 'stream.wake' } as const;

export function restart(
  meta: MetaState,
  failed: readonly ViewName[],
  cause: RestartCause,
  culprit: string,
  ctx: ActorContext,
): void {
  const groups = groupsToRestart(failed, meta.version);
  if (groups.length === 0) return;
  const atUs = ctx.monotonicUs();
  const views = namesOf(groups.flat().sort((a, b) => a.id - b.id));
  ctx.trace({ kind: 'stream.restarting', stream: meta.stream, views, cause, culprit });
  const coveragePoint = RESTART_COVERAGE_POINTS[cause];
  if (coveragePoint !== undefined) ctx.sometimes(coveragePoint);
  ctx.sometimes('stream.restart-during-commit', meta.commit !== null);
  for (const group of groups) {
    const attempts =
      cause === 'recover' || cause === 'regroup'
        ? 0
        : Math.max(...group.map((view) => meta.job(view).attempts));
    const waitUs = backoffUs(attempts, ctx);
    ctx.setTimer(waitUs, WAKE);
    for (const view of group) {
      const job = meta.job(view);
      if (job.phase !== 'closed') meta.sendToNodeOf(view, { kind: 'stream.close', actor: job.actor }, ctx);
      ctx.sometimes('stream.restart-during-backfill', view.creating);
      job.phase = 'closed';
      job.actor = 0;
      job.merging = false;
      job.pending = [];
      job.attempts = attempts + 1;
      job.opensAtUs = atUs + waitUs;
      job.restart ??= { cause, culprit, atUs };
    }
  }
}

function backoffUs(attempts: number, ctx: ActorContext): number {
  if (attempts === 0) return 0;
  const fullBackoffUs = Math.min(BACKOFF_MAX_US, BACKOFF_BASE_US << Math.min(attempts - 1, 10));
  return ctx.rng('backoff').between(fullBackoffUs / 2, fullBackoffUs);
}

/** Advances the life cycle of every view that is not yet running in its graph. */
export function bringUp(meta: MetaState, ctx: ActorContext): void {
  if ([...meta.jobs.values()].every(({ phase, joined }) => phase === 'running' && joined)) return;
  for (const group of groupsOf(meta.version.views, meta.version.params.scope)) {
    const closedViews = group.filter((view) => meta.job(view).phase === 'closed');
    if (closedViews.every((view) => mayOpen(meta, view, ctx)))
      for (const view of closedViews) open(meta, view, ctx);
    for (const view of group) if (!meta.job(view).joined) merge(meta, view, group, ctx);
  }
  for (const graph of meta.graphs)
    if (graph.every((view) => meta.job(view).phase === 'opened')) start(meta, graph, ctx);
}

function mayOpen(meta: MetaState, view: StoredView, ctx: ActorContext): boolean {
  const isMoving = meta.commit?.version.views.some(({ id, node }) => id === view.id && node !== view.node);
  if (isMoving === true || !meta.lastHeartbeatUs.has(view.node)) return false;
  const isCommitting = meta.commit?.shares.some(({ name }) => name === view.name) === true;
  return (
    ctx.monotonicUs() >= meta.job(view).opensAtUs &&
    !(isCommitting && ruleOn(meta.env.rules, 'R-STREAM-DRAIN'))
  );
}

function open(meta: MetaState, view: StoredView, ctx: ActorContext): void {
  const job = meta.job(view);
  const actor = meta.nextActor++;
  job.phase = 'opening';
  job.actor = actor;
  job.joined = !view.creating && isFullyCaughtUp(meta, view);
  job.injected = epochOf(view);
  job.cursors = view.cursors;
  const { id, name, sql, node, rowUs, plan, committed } = view;
  const upstreamsToSnapshot =
    view.snapshotRows === null || view.lost.length > 0 ? [] : upstreamsOf(view, meta.version);
  const snapshots = upstreamsToSnapshot.map((upstream) => pathsAt(upstream, cursorOn(upstream, view)));
  ctx.trace({ kind: 'stream.opening', stream: meta.stream, view: name, actor, epoch: committed });
  const openParams = {
    actor,
    view: { id, name, sql, node, rowUs, plan },
    state: pathsAt(view, committed),
    snapshots,
  };
  meta.sendToNodeOf(view, { kind: 'stream.open', opening: openParams }, ctx);
}

/** True if a view has read all that its upstream views have committed, so that channels can replace their logs. */
function isFullyCaughtUp(meta: MetaState, view: StoredView): boolean {
  return channelUpstreams(view, meta.version).every(
    (upstream) => meta.job(upstream).joined && cursorOn(upstream, view) === upstream.committed,
  );
}

function start(meta: MetaState, graph: readonly StoredView[], ctx: ActorContext): void {
  ctx.trace({ kind: 'stream.running', stream: meta.stream, views: namesOf(graph) });
  for (const view of graph) {
    const job = meta.job(view);
    job.phase = 'running';
    job.restart = null;
    job.lastTickEpoch = meta.epoch;
    connect(meta, view, ctx);
  }
}

/** Sends a running actor the list of its receivers. */
export function connect(meta: MetaState, view: StoredView, ctx: ActorContext): void {
  const { phase, actor } = meta.job(view);
  if (phase !== 'running') return;
  const outputChannels = meta.version.views.flatMap((reader) =>
    reader.plan.inputs.flatMap((name, input) =>
      name === view.name && meta.hasChannel(view, reader)
        ? [
            {
              view: reader.name,
              process: computeProcessOf(meta.stream, reader.node),
              actor: meta.job(reader).actor,
              input,
            },
          ]
        : [],
    ),
  );
  meta.sendToNodeOf(view, { kind: 'stream.connect', actor, outlets: outputChannels }, ctx);
}

/**
 * Merges a view that is catching up into its graph (the views that get their barriers together). Once it has nearly caught up, the graph's
 * next barrier is delayed. The view joins when it has caught up fully.
 */
function merge(meta: MetaState, view: StoredView, group: readonly StoredView[], ctx: ActorContext): void {
  const job = meta.job(view);
  const upstreams = channelUpstreams(view, meta.version);
  const isReadyToMerge =
    isNearlyCaughtUp(meta, view) &&
    upstreams.every((upstream) => meta.job(upstream).joined) &&
    [view, ...group.filter((other) => meta.job(other).joined)].every(
      (each) => meta.job(each).phase === 'running',
    );
  const hasNoBarrierInFlight =
    upstreams.length === 0 || [view, ...upstreams].every((each) => meta.job(each).pending.length === 0);
  const eventFields = { stream: meta.stream, view: view.name };
  if (isReadyToMerge && hasNoBarrierInFlight && isFullyCaughtUp(meta, view)) {
    job.joined = true;
    job.merging = false;
    ctx.trace({ kind: 'stream.joined', ...eventFields, epoch: view.committed });
    for (const upstream of upstreams) connect(meta, upstream, ctx);
    return;
  }
  // Delaying the next barrier helps only if the barriers already in flight let the view catch up fully.
  const [epoch = 0, other = epoch] = upstreams.map(
    (upstream) =>
      meta.job(upstream).pending.findLast(({ checkpoint }) => checkpoint)?.epoch ?? upstream.committed,
  );
  const isMerging =
    isReadyToMerge && epoch === other && (epoch > view.committed || isFullyCaughtUp(meta, view));
  if (isMerging && !job.merging)
    ctx.trace({ kind: 'stream.merging', ...eventFields, views: namesOf(upstreams), epoch });
  ctx.sometimes('stream.barrier-waits-for-merge', isMerging && !job.merging);
  job.merging = isMerging;
}

function isNearlyCaughtUp({ version, env }: MetaState, view: StoredView): boolean {
  if (isTable(view)) return !view.creating || (upToTsOf(view) > TS_ZERO && view.history.at(-1)?.left === 0);
  if (view.creating && (view.committed === 0 || view.lost.length > 0)) return false;
  return !isOverloaded(view) && epochsBehind(view, version) <= env.spec.mergeLagEpochs;
}
