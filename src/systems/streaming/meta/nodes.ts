import { computeProcessOf } from '../../../model/streaming/spec.ts';
import type { ActorContext } from '../../../sim/actor.ts';
import { groupsToRestart } from '../scope.ts';
import type { Version } from '../version.ts';
import { restart } from './lifecycle.ts';
import { namesOf } from './state.ts';
import type { MetaState } from './state.ts';

/**
 * The membership of compute nodes in the cluster (risingwave: src/meta/src/controller/cluster.rs).
 *
 *     member ──no heartbeat for nodeTimeoutUs, or unregistered──▶ dropped ──a heartbeat after its views have moved──▶ member
 */

export interface Expiry {
  readonly kind: 'stream.expiry';
  readonly dueUs: number;
}

/** An expiry timer that fires more than this late was delayed by a pause of meta. */
const MAX_TIMER_DELAY_US = 100_000;

/** Registers all compute nodes when meta starts. Heartbeats are not persisted, so every node's timeout starts over. */
export function admitNodes(meta: MetaState, ctx: ActorContext): void {
  for (let node = 1; node <= meta.env.spec.computeNodes; node++)
    meta.lastHeartbeatUs.set(node, ctx.monotonicUs());
  awaitExpiry(meta, ctx);
}

export function onHeartbeat(meta: MetaState, node: number, ctx: ActorContext): void {
  if (!meta.lastHeartbeatUs.has(node)) {
    // A dropped node rejoins only after its views have moved away, unless there is no other node to move them to.
    if (meta.lastHeartbeatUs.size > 0 && meta.version.views.some((view) => view.node === node)) return;
    ctx.sometimes('stream.node-rejoined');
  }
  meta.lastHeartbeatUs.set(node, ctx.monotonicUs());
}

export function onExpiry(meta: MetaState, { dueUs }: Expiry, ctx: ActorContext): void {
  const nowUs = ctx.monotonicUs();
  for (const [node, heardUs] of [...meta.lastHeartbeatUs]) {
    // After a pause of meta, heartbeats may still be queued behind this timer, so the node's timeout starts over.
    if (nowUs - dueUs > MAX_TIMER_DELAY_US) meta.lastHeartbeatUs.set(node, nowUs);
    else if (nowUs - heardUs >= meta.env.spec.nodeTimeoutUs) dropNode(meta, node, ctx);
  }
  awaitExpiry(meta, ctx);
}

function awaitExpiry({ lastHeartbeatUs, env }: MetaState, ctx: ActorContext): void {
  const nowUs = ctx.monotonicUs();
  const expiry: Expiry = {
    kind: 'stream.expiry',
    dueUs: Math.min(nowUs, ...lastHeartbeatUs.values()) + env.spec.nodeTimeoutUs,
  };
  ctx.setTimer(expiry.dueUs - nowUs, expiry);
}

/**
 * Drops a compute node from the cluster. The graphs with a view on it stop now, and restart as soon as those views' move to other nodes is
 * committed. Their back-off is reset, since earlier failures say nothing about the new node.
 */
export function dropNode(meta: MetaState, node: number, ctx: ActorContext): void {
  if (!meta.lastHeartbeatUs.delete(node)) return;
  const viewsOnNode = namesOf(meta.version.views.filter((view) => view.node === node));
  for (const view of groupsToRestart(viewsOnNode, meta.version).flat()) meta.job(view).attempts = 0;
  restart(meta, viewsOnNode, 'node', computeProcessOf(meta.stream, node), ctx);
}

export function hasViewsToMove({ lastHeartbeatUs, version }: MetaState): boolean {
  return lastHeartbeatUs.size > 0 && version.views.some(({ node }) => !lastHeartbeatUs.has(node));
}

/** Returns the version with each view of a dropped node moved to the member that then has the fewest views. Nothing else is rebalanced. */
export function withViewsMoved(version: Version, { lastHeartbeatUs }: MetaState): Version {
  const views = [...version.views];
  const loadOf = (node: number) => views.filter((view) => view.node === node).length;
  for (const [i, view] of views.entries()) {
    if (lastHeartbeatUs.has(view.node)) continue;
    const [node] = [...lastHeartbeatUs.keys()].sort((a, b) => loadOf(a) - loadOf(b) || a - b);
    if (node !== undefined) views[i] = { ...view, node, movedFrom: view.node };
  }
  return { ...version, views };
}
