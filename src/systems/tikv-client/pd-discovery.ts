import { must } from '../../base/assert.ts';
import type { ProcessId } from '../../model/ids.ts';
import { US_PER_MS } from '../../model/time.ts';
import type { ActorContext } from '../../sim/actor.ts';
import type { GetMembers } from '../pd/msg.ts';
import type { ClientHost } from './caller.ts';

/** The pauses between GetMembers requests. The last one repeats (pd: client/servicediscovery/, updateMemberLoop). */
const PAUSES_MS = [20, 40, 80, 100];
const GET_MEMBERS: GetMembers = { kind: 'pd.get-members', bytes: 16 };

export interface DiscoveryTimer {
  readonly kind: 'client.pd-discover';
  readonly id: number;
}

/**
 * Tracks PD's leader for a client. If the leader fails, asks the other members in turn who leads now, while the failed request backs off.
 */
export class PdDiscovery {
  leader: ProcessId;
  /** True if the leader has failed, and no new leader is known yet. */
  isLeaderUnknown = false;
  /** The id of the timer for the next GetMembers request, or 0. */
  private timerId = 0;
  private attemptCount = 0;

  constructor(private readonly members: readonly ProcessId[]) {
    this.leader = members[0] ?? '';
  }

  onFailed(host: ClientHost, ctx: ActorContext): void {
    this.isLeaderUnknown = true;
    if (this.timerId !== 0 || this.members.length < 2) return;
    this.attemptCount = 0;
    this.ask(host, ctx);
  }

  onAnswered(): void {
    this.isLeaderUnknown = false;
    this.timerId = 0;
  }

  /** Switches to a new leader. Returns false if `leader` is already the current one, or is not a member of this PD. */
  follow(leader: ProcessId): boolean {
    if (leader === this.leader || !this.members.includes(leader)) return false;
    this.leader = leader;
    this.onAnswered();
    return true;
  }

  /** Asks the next PD member who the leader is. Unless a request to PD is waiting (`isAwaited`), stops after asking each member once. */
  onTimer({ id }: DiscoveryTimer, isAwaited: boolean, host: ClientHost, ctx: ActorContext): void {
    if (id !== this.timerId) return;
    this.timerId = 0;
    if (isAwaited || this.attemptCount < this.members.length - 1) this.ask(host, ctx);
  }

  clone(): PdDiscovery {
    return Object.assign(new PdDiscovery(this.members), this);
  }

  private ask(host: ClientHost, ctx: ActorContext): void {
    const otherMembers = this.members.filter((member) => member !== this.leader);
    ctx.send(must(otherMembers[this.attemptCount % otherMembers.length], 'another member'), GET_MEMBERS);
    const pauseMs = must(PAUSES_MS[Math.min(this.attemptCount++, PAUSES_MS.length - 1)], 'pause');
    this.timerId = host.nextId();
    host.wake(pauseMs * US_PER_MS, { kind: 'client.pd-discover', id: this.timerId }, ctx);
  }
}
