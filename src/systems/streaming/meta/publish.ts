import { frontendProcessOf, computeProcessOf, storageProcessOf } from '../../../model/streaming/spec.ts';
import { minTs, TS_MAX, TS_ZERO } from '../../../model/ts.ts';
import type { ActorContext } from '../../../sim/actor.ts';
import type { DeleteObject } from '../../object-store/msg.ts';
import { sized } from '../msg.ts';
import { REQUEST_BYTES } from '../storage.ts';
import { logBytesOf, upToTsOf, viewOf, withDependents } from '../version.ts';
import type { StoredView } from '../version.ts';
import type { Commit } from './commit.ts';
import { connect } from './lifecycle.ts';
import { Job, namesOf } from './state.ts';
import type { MetaState } from './state.ts';

/** Publishes a commit that is durable: acts on the differences from the previous version, and sends the new version to the frontend. */
export function publish(meta: MetaState, { version, shares }: Commit, ctx: ActorContext): void {
  const { stream, version: before } = meta;
  meta.version = version;
  for (const { name, barrier } of shares) {
    const view = viewOf(version, name);
    const job = meta.job(view);
    // The view may have restarted during the commit, which cleared its pending barriers.
    if (job.pending[0]?.barrier === barrier) job.pending.shift();
    ctx.sometimes('stream.snapshot-partly-committed', view.snapshotRows !== null);
    job.attempts = 0;
    traceCheckpoint(stream, view, viewOf(before, name), ctx);
  }
  const droppedViews = before.views.filter(({ id }) => !version.views.some((view) => view.id === id));
  for (const view of droppedViews) {
    ctx.trace({ kind: 'stream.dropped', stream, view: view.name });
    meta.sendToNodeOf(view, { kind: 'stream.close', actor: meta.job(view).actor }, ctx);
    ctx.sometimes('stream.view-dropped');
    meta.jobs.delete(view.name);
    vacuum(stream, view, undefined, ctx);
  }
  for (const view of version.views) {
    const previousView = before.views.find(({ id }) => id === view.id);
    if (previousView === undefined) {
      meta.jobs.set(view.name, new Job());
      traceDefined(stream, view, ctx);
      continue;
    }
    const eventFields = { stream, view: view.name };
    ctx.sometimes('stream.view-moved', previousView.node !== view.node);
    if (previousView.node !== view.node)
      ctx.trace({
        kind: 'stream.moved',
        ...eventFields,
        from: computeProcessOf(stream, previousView.node),
        to: computeProcessOf(stream, view.node),
      });
    ctx.sometimes('stream.view-created', previousView.creating && !view.creating);
    if (previousView.creating && !view.creating) ctx.trace({ kind: 'stream.created', ...eventFields });
    if (previousView.logFrom < view.logFrom)
      ctx.trace({ kind: 'stream.truncated', ...eventFields, epoch: view.logFrom });
    for (const upstream of view.lost.slice(previousView.lost.length))
      ctx.trace({ kind: 'stream.log-lost', ...eventFields, upstream });
    ctx.sometimes('stream.log-lost', view.lost.length > previousView.lost.length);
    if (droppedViews.length > 0) connect(meta, view, ctx);
    vacuum(stream, previousView, view.history[0]?.path, ctx);
  }
  const stuckViewNames = withDependents(
    namesOf(version.views.filter(({ lost }) => lost.length > 0)),
    version,
  );
  const upToTs = version.views
    .filter(({ name }) => !stuckViewNames.includes(name))
    .map((view) => (meta.job(view).joined ? upToTsOf(view) : TS_ZERO))
    .reduce(minTs, TS_MAX);
  const logBytes = version.views.reduce((sum, view) => sum + logBytesOf(view), 0);
  ctx.trace({ kind: 'stream.published', stream, version: version.id, logBytes, upToTs });
  ctx.send(frontendProcessOf(stream), sized({ kind: 'stream.version', version }));
}

export function traceDefined(
  stream: string,
  { name, sql, node, creating, cursors }: StoredView,
  ctx: ActorContext,
): void {
  ctx.trace({
    kind: 'stream.defined',
    stream,
    view: name,
    sql,
    process: computeProcessOf(stream, node),
    creating,
    snapshots: cursors,
  });
}

function traceCheckpoint(
  stream: string,
  { name: view, history }: StoredView,
  { snapshotRows: total }: StoredView,
  ctx: ActorContext,
): void {
  for (const { epoch, prev, position, rows, digest, left } of history.slice(-1))
    if (total !== null) ctx.trace({ kind: 'stream.backfilled', stream, view, done: total - left, total });
    else ctx.trace({ kind: 'stream.committed', stream, view, epoch, prev, position, rows, digest });
}

/** Deletes a view's objects that are older than `kept`, or all of them if `kept` is undefined. */
function vacuum(stream: string, { history }: StoredView, kept: string | undefined, ctx: ActorContext): void {
  for (const { path } of history) {
    if (path === kept) return;
    const request: DeleteObject = { kind: 's3.delete', bytes: REQUEST_BYTES, id: 0, path };
    ctx.send(storageProcessOf(stream), request);
  }
}
