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

/** One view's share of a barrier that is injected and not yet committed. */
export interface Pending {
  readonly epoch: Epoch;
  readonly checkpoint: boolean;
  /** All that got this barrier have the same number. */
  readonly barrier: number;
  /** When the epoch ended, and when this view got the barrier. */
  readonly atUs: number;
  readonly injectedUs: number;
  readonly cursors: readonly Epoch[];
  /** Of the unary calls; on a stream it is `collecting` from the start. */
  readonly stage: 'injecting' | 'injected' | 'collecting';
  readonly collected: boolean;
  readonly upload: Upload | null;
}

/** What meta has in memory of one view. */
export class Job {
  phase: 'closed' | 'opening' | 'opened' | 'running' = 'closed';
  actor: ActorId = 0;
  /** It is a part of its graph. Else it is a graph of its own, and catches up from the log. */
  joined = false;
  /** The graphs of its upstream views get no barrier, so that it can join them. */
  merging = false;
  /** Oldest first. */
  pending: Pending[] = [];
  /** As of the last barrier. */
  injected: Epoch = 0;
  cursors: readonly Epoch[] = [];
  /** The last tick that it has been given. */
  ticked: Epoch = 0;
  /** Restarts since its last commit. */
  attempts = 0;
  opensAtUs = 0;
  restart: { readonly cause: RestartCause; readonly culprit: string; readonly atUs: number } | null = null;
}

export class MetaState {
  readonly jobs = new Map<ViewName, Job>();
  /** The compute nodes of the cluster by number, each with the time of its last heartbeat. */
  readonly heardUs = new Map<number, number>();
  /** Of the last tick, and of the last one that asked for a checkpoint. All graphs take their epochs from this one line. */
  epoch: Epoch;
  checkpointEpoch: Epoch = 0;
  /** One at a time, for all graphs. */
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

  /** Undefined for an actor that was closed. */
  jobOf(id: ActorId): Job | undefined {
    return [...this.jobs.values()].find(({ actor }) => actor === id);
  }

  /** Views that get their barriers together. */
  get graphs(): StoredView[][] {
    const { views, params } = this.version;
    const alone = views.filter((view) => !this.job(view).joined);
    return [
      ...groupsOf(
        views.filter((view) => !alone.includes(view)),
        params.scope,
      ),
      ...alone.map((view) => [view]),
    ];
  }

  hasChannel(upstream: StoredView, reader: StoredView): boolean {
    return this.job(reader).joined && channelUpstreams(reader, this.version).includes(upstream);
  }

  /** The views that have this barrier, each with its share. */
  sharesOf({ barrier }: Pending): { readonly view: StoredView; readonly share: Pending }[] {
    return this.version.views.flatMap((view) => {
      const share = this.job(view).pending.find((each) => each.barrier >= barrier);
      return share?.barrier === barrier ? [{ view, share }] : [];
    });
  }

  tell(view: StoredView, message: ToNode, ctx: ActorContext): void {
    ctx.send(computeProcessOf(this.stream, view.node), sized(message));
  }
}

export function namesOf(views: readonly StoredView[]): ViewName[] {
  return views.map(({ name }) => name);
}
