import { must } from '../../../base/assert.ts';
import { computeProcessOf } from '../../../model/streaming/spec.ts';
import type { Epoch, RestartCause, ViewName } from '../../../model/streaming/spec.ts';
import type { ActorContext } from '../../../sim/actor.ts';
import { sized } from '../msg.ts';
import type { ActorId, ToNode, Upload } from '../msg.ts';
import { channelUpstreams, groupsOf } from '../scope.ts';
import type { Env } from '../server.ts';
import type { StoredView, Version } from '../version.ts';
import type { Commit } from './commit.ts';

/** Meta's record, for one view, of a barrier that is injected and not yet committed. */
export interface InFlightBarrier {
  readonly epoch: Epoch;
  readonly checkpoint: boolean;
  /** The barrier's sequence number, which is the same for all materialized views that received it. */
  readonly barrier: number;
  /** The time at which the epoch ended. */
  readonly atUs: number;
  /** The time at which the meta node injected the barrier for this materialized view. */
  readonly injectedUs: number;
  readonly cursors: readonly Epoch[];
  /** The stage of the unary barrier calls. With a barrier stream, it is `collecting` from the start. */
  readonly stage: 'injecting' | 'injected' | 'collecting';
  readonly collected: boolean;
  readonly upload: Upload | null;
}

/** Meta's in-memory state for one view. */
export class Job {
  phase: 'closed' | 'opening' | 'opened' | 'running' = 'closed';
  actor: ActorId = 0;
  /**
   * True if the view has joined its graph (the views that get their barriers together). Otherwise it forms a graph of its own, and catches
   * up from its upstream views' logs.
   */
  joined = false;
  /** True while the meta node holds back the barriers of this view's upstream views, so that the view can catch up and then share them. */
  merging = false;
  /** The view's barriers in flight, oldest first. */
  pending: InFlightBarrier[] = [];
  /** The epoch of the last barrier that was injected. */
  injected: Epoch = 0;
  /** By input, the epoch up to which the view will have read when it passes the last barrier that was injected. */
  cursors: readonly Epoch[] = [];
  /**
   * The epoch of meta's barrier tick when the view last started, or got a barrier while reading its snapshot. Its next barrier needs a
   * later tick.
   */
  lastTickEpoch: Epoch = 0;
  /** The number of restarts since the view's last commit. */
  attempts = 0;
  opensAtUs = 0;
  restart: { readonly cause: RestartCause; readonly culprit: string; readonly atUs: number } | null = null;
}

export class MetaState {
  readonly jobs = new Map<ViewName, Job>();
  /** The compute nodes of the cluster by number, each with the time of its last heartbeat. */
  readonly lastHeartbeatUs = new Map<number, number>();
  /** The epoch of the last tick. All graphs take their epochs from this one sequence. */
  epoch: Epoch;
  /** The epoch of the last tick that asked for a checkpoint. */
  checkpointEpoch: Epoch = 0;
  /** The commit in progress. There is one at a time, for all graphs together. */
  commit: Commit | null = null;
  nextActor = 0;
  nextBarrier = 0;

  constructor(
    readonly env: Env,
    public version: Version,
  ) {
    for (const { name } of version.views) this.jobs.set(name, new Job());
    this.epoch = Math.max(0, ...version.views.map(({ committed }) => committed));
  }

  get stream(): string {
    return this.env.spec.id;
  }

  job({ name }: StoredView): Job {
    return must(this.jobs.get(name), 'job');
  }

  /** Returns the job of an actor, or undefined if the actor was closed. */
  jobOf(id: ActorId): Job | undefined {
    return [...this.jobs.values()].find(({ actor }) => actor === id);
  }

  /** The graphs: groups of views that get their barriers together. */
  get graphs(): StoredView[][] {
    const { views, params } = this.version;
    const unjoinedViews = views.filter((view) => !this.job(view).joined);
    return [
      ...groupsOf(
        views.filter((view) => !unjoinedViews.includes(view)),
        params.scope,
      ),
      ...unjoinedViews.map((view) => [view]),
    ];
  }

  hasChannel(upstream: StoredView, reader: StoredView): boolean {
    return this.job(reader).joined && channelUpstreams(reader, this.version).includes(upstream);
  }

  /** Returns the views that have the given barrier in flight, each with its own record of the barrier (`share`). */
  sharesOf({ barrier }: InFlightBarrier): { readonly view: StoredView; readonly share: InFlightBarrier }[] {
    return this.version.views.flatMap((view) => {
      const pendingBarrier = this.job(view).pending.find((each) => each.barrier >= barrier);
      return pendingBarrier?.barrier === barrier ? [{ view, share: pendingBarrier }] : [];
    });
  }

  sendToNodeOf(view: StoredView, message: ToNode, ctx: ActorContext): void {
    ctx.send(computeProcessOf(this.stream, view.node), sized(message));
  }
}

export function namesOf(views: readonly StoredView[]): ViewName[] {
  return views.map(({ name }) => name);
}
