import { computeProcessOf } from '../../../model/streaming/spec.ts';
import type { ActorContext } from '../../../sim/actor.ts';
import { whoRestarts } from '../scope.ts';
import type { Version } from '../version.ts';
import { restart } from './lifecycle.ts';
import { namesOf } from './state.ts';
import type { MetaState } from './state.ts';

/**
 * Which compute nodes belong to the cluster (risingwave: src/meta/src/controller/cluster.rs).
 *
 *     member ──silent for nodeTimeoutUs, or unregistered──▶ dropped ──its views have moved, and it is heard again──▶ member
 */

export interface Expiry {
  readonly kind: 'stream.expiry';
  readonly dueUs: number;
}

/** A timer that is later than this was held up by a pause of meta. */
const LATE_US = 100_000;

/** Meta keeps no heartbeat on disk, so each start counts anew. */
export function admitNodes(meta: MetaState, ctx: ActorContext): void {
  for (let node = 1; node <= meta.env.spec.computeNodes; node++) meta.heardUs.set(node, ctx.monotonicUs());
  awaitExpiry(meta, ctx);
}

export function onHeartbeat(meta: MetaState, node: number, ctx: ActorContext): void {
  if (!meta.heardUs.has(node)) {
    // It joins empty, unless its views have nowhere else to go.
    if (meta.heardUs.size > 0 && meta.version.views.some((view) => view.node === node)) return;
    ctx.sometimes('stream.node-rejoined');
  }
  meta.heardUs.set(node, ctx.monotonicUs());
}

export function onExpiry(meta: MetaState, { dueUs }: Expiry, ctx: ActorContext): void {
  const nowUs = ctx.monotonicUs();
  for (const [node, heardUs] of [...meta.heardUs]) {
    // Heartbeats may still be queued behind this timer.
    if (nowUs - dueUs > LATE_US) meta.heardUs.set(node, nowUs);
    else if (nowUs - heardUs >= meta.env.spec.nodeTimeoutUs) dropNode(meta, node, ctx);
  }
  awaitExpiry(meta, ctx);
}

function awaitExpiry({ heardUs, env }: MetaState, ctx: ActorContext): void {
  const nowUs = ctx.monotonicUs();
  const expiry: Expiry = {
    kind: 'stream.expiry',
    dueUs: Math.min(nowUs, ...heardUs.values()) + env.spec.nodeTimeoutUs,
  };
  ctx.setTimer(expiry.dueUs - nowUs, expiry);
}

/** Its graphs stop now, and open as soon as the move is committed. Their earlier failures say nothing of the new node. */
export function dropNode(meta: MetaState, node: number, ctx: ActorContext): void {
  if (!meta.heardUs.delete(node)) return;
  const stranded = namesOf(meta.version.views.filter((view) => view.node === node));
  for (const view of whoRestarts(stranded, meta.version).flat()) meta.job(view).attempts = 0;
  restart(meta, stranded, 'node', computeProcessOf(meta.stream, node), ctx);
}

export function hasViewsToMove({ heardUs, version }: MetaState): boolean {
  return heardUs.size > 0 && version.views.some(({ node }) => !heardUs.has(node));
}

/** Each view of a dropped node goes to the member that has the fewest by then. Nothing else is rebalanced. */
export function withViewsMoved(version: Version, { heardUs }: MetaState): Version {
  const views = [...version.views];
  const loadOf = (node: number) => views.filter((view) => view.node === node).length;
  for (const [i, view] of views.entries()) {
    if (heardUs.has(view.node)) continue;
    const [node] = [...heardUs.keys()].sort((a, b) => loadOf(a) - loadOf(b) || a - b);
    if (node !== undefined) views[i] = { ...view, node, movedFrom: view.node };
  }
  return { ...version, views };
}
