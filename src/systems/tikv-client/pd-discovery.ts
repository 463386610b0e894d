import { must } from '../../base/assert.ts';
import type { ProcessId } from '../../model/ids.ts';
import { US_PER_MS } from '../../model/time.ts';
import type { ActorContext } from '../../sim/actor.ts';
import type { GetMembers } from '../pd/msg.ts';
import type { ClientHost } from './caller.ts';

/** The pauses between questions; the last one repeats (pd: client/servicediscovery/, updateMemberLoop). */
const PAUSES_MS = [20, 40, 80, 100];
const GET_MEMBERS: GetMembers = { kind: 'pd.get-members', bytes: 16 };

export interface DiscoveryTimer {
  readonly kind: 'client.pd-discover';
  readonly id: number;
}

/** Which member of PD a client talks to. When that one fails, the others are asked in turn who leads, while the failed request backs off. */
export class PdDiscovery {
  leader: ProcessId;
  /** The leader has failed, and no other has been named since. */
  isInDoubt = false;
  /** The timer of the next question; 0 for none. */
  private timerId = 0;
  private asked = 0;

  constructor(private readonly members: readonly ProcessId[]) {
    this.leader = members[0] ?? '';
  }

  onFailed(host: ClientHost, ctx: ActorContext): void {
    this.isInDoubt = true;
    if (this.timerId !== 0 || this.members.length < 2) return;
    this.asked = 0;
    this.ask(host, ctx);
  }

  onAnswered(): void {
    this.isInDoubt = false;
    this.timerId = 0;
  }

  /** False when `leader` is no news, or no member of this PD. */
  follow(leader: ProcessId): boolean {
    if (leader === this.leader || !this.members.includes(leader)) return false;
    this.leader = leader;
    this.onAnswered();
    return true;
  }

  /** While no request waits, each member is asked only once. */
  onTimer({ id }: DiscoveryTimer, isAwaited: boolean, host: ClientHost, ctx: ActorContext): void {
    if (id !== this.timerId) return;
    this.timerId = 0;
    if (isAwaited || this.asked < this.members.length - 1) this.ask(host, ctx);
  }

  clone(): PdDiscovery {
    return Object.assign(new PdDiscovery(this.members), this);
  }

  private ask(host: ClientHost, ctx: ActorContext): void {
    const others = this.members.filter((member) => member !== this.leader);
    ctx.send(must(others[this.asked % others.length], 'another member'), GET_MEMBERS);
    const pauseMs = must(PAUSES_MS[Math.min(this.asked++, PAUSES_MS.length - 1)], 'pause');
    this.timerId = host.nextId();
    host.wake(pauseMs * US_PER_MS, { kind: 'client.pd-discover', id: this.timerId }, ctx);
  }
}
