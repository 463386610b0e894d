import type { ActorContext, QueuedWork } from '../../sim/actor.ts';
import { ForwardingContext } from '../../sim/forwarding-context.ts';
import type { PdWork } from './disk.ts';
import type { Election } from './election.ts';

/** The context of an elected PD leader, which redirects disk writes to etcd. */
export class SavingContext extends ForwardingContext {
  private readonly election: Election;

  constructor(ctx: ActorContext, election: Election) {
    super(ctx);
    this.election = election;
  }

  override write(work: QueuedWork, bytes: number): void {
    this.election.save(work as PdWork, bytes, this.ctx);
  }
}
