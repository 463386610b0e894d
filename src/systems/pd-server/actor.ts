import type { Rng } from '../../base/rng.ts';
import type { ProcessId } from '../../model/ids.ts';
import type { Actor, ActorContext, Message, Timer, QueuedWork } from '../../sim/actor.ts';
import { ForwardingContext } from '../../sim/forwarding-context.ts';
import type { EtcdMember } from '../etcd/member.ts';
import type { PdActor } from '../pd/index.ts';
import { must } from '../../base/assert.ts';

/** A message between the PD and etcd parts of one process. */
interface LocalMessage {
  readonly for: 'pd' | 'etcd';
  readonly message: Message;
}

interface EarlyRequest {
  readonly from: ProcessId;
  readonly message: Message;
}

/** A member's priority for PD's leadership (pd-ctl: member leader_priority). */
export interface LeaderPreference {
  /** The members with a lower priority than this member. */
  readonly lowerPriority: readonly ProcessId[];
  readonly everyUs: number;
}

const CHECK_PRIORITY: Timer = { kind: 'pd.check-priority' };

/**
 * The actor context of a PD server's PD member or embedded etcd member. It passes messages addressed to this process directly to the other
 * of the two, without the network.
 */
class PartContext extends ForwardingContext {
  private readonly peer: LocalMessage['for'];
  private readonly localMessages: LocalMessage[];

  constructor(ctx: ActorContext, peer: LocalMessage['for'], localMessages: LocalMessage[]) {
    super(ctx);
    this.peer = peer;
    this.localMessages = localMessages;
  }

  override send(to: ProcessId, message: Message): void {
    if (to === this.self) this.localMessages.push({ for: this.peer, message });
    else super.send(to, message);
  }
}

/**
 * A PD server as in production: one process with a PD member and an embedded etcd member (pd: server/server.go, startEtcd). The two share a
 * disk and connections, and crash together. Only the member that leads etcd can lead PD.
 *
 *     captures ──etcd.*──▶ ┌ pd-2 ──────────────────────────┐
 *                          │ EtcdMember ◀──etcd.*── PdActor │ ◀──pd.*── stores, clients, captures
 *                          └──────▲─────────────────────────┘
 *                                 └──etcd.raft──▶ pd-1, pd-3
 */
export class PdServer implements Actor {
  readonly pd: PdActor;
  readonly etcd: EtcdMember;
  /**
   * Requests to PD that wait until this process first knows PD's leader, because it accepts no client connections before that
   * (etcd: server/embed/serve.go). Null afterwards.
   */
  private earlyRequests: readonly EarlyRequest[] | null = [];

  constructor(
    pd: PdActor,
    etcd: EtcdMember,
    private readonly preference: LeaderPreference | null = null,
  ) {
    this.pd = pd;
    this.etcd = etcd;
  }

  start(ctx: ActorContext): void {
    this.dispatch(ctx, (pd, etcd) => {
      this.etcd.start(etcd);
      this.pd.start(pd);
    });
    if (this.preference !== null) ctx.setTimer(this.preference.everyUs, CHECK_PRIORITY);
  }

  receive(from: ProcessId, message: Message, ctx: ActorContext): void {
    this.dispatch(ctx, (pd, etcd) => {
      if (message.kind.startsWith('etcd.')) this.etcd.receive(from, message, etcd);
      // To resign, PD's leader transfers etcd's leadership, and PD's follows (pd: pkg/member/member.go, ResignEtcdLeader).
      else if (message.kind === 'pd.resign') this.etcd.resign(etcd);
      else if (this.earlyRequests !== null) this.earlyRequests = [...this.earlyRequests, { from, message }];
      else this.pd.receive(from, message, pd);
    });
  }

  timer(timer: Timer, ctx: ActorContext): void {
    this.dispatch(ctx, (pd, etcd) => {
      if (timer.kind === 'etcd.tick') this.etcd.timer(etcd);
      else if (timer.kind === CHECK_PRIORITY.kind) this.checkPriority(etcd);
      else this.pd.timer(timer, pd);
    });
  }

  written(work: QueuedWork, ctx: ActorContext): void {
    this.dispatch(ctx, (_, etcd) => this.etcd.written(work, etcd));
  }

  worked(): void {
    // Neither PD nor etcd queues simulated CPU work, so this is never called.
  }

  disconnected(peer: ProcessId, ctx: ActorContext): void {
    this.dispatch(ctx, (pd, etcd) => {
      this.earlyRequests = this.earlyRequests?.filter(({ from }) => from !== peer) ?? null;
      this.etcd.disconnected(peer, etcd);
      this.pd.disconnected(peer, pd);
    });
  }

  terminate(ctx: ActorContext): void {
    // Revoke PD's lease before stopping etcd, so that etcd's next leader has the revocation in its log.
    this.dispatch(ctx, (pd) => this.pd.close(pd));
    this.dispatch(ctx, (_, etcd) => this.etcd.stop(etcd));
  }

  streams(): Iterable<Rng> {
    return this.etcd.streams();
  }

  clone(): PdServer {
    const copy = new PdServer(this.pd.clone(), this.etcd.clone(), this.preference);
    copy.earlyRequests = this.earlyRequests;
    return copy;
  }

  afterCrash(): PdServer {
    return new PdServer(this.pd.afterCrash(), this.etcd.afterCrash(), this.preference);
  }

  /** Runs one event, then delivers messages between the PD and etcd parts until none are left. */
  private dispatch(ctx: ActorContext, handle: (pd: ActorContext, etcd: ActorContext) => void): void {
    const localMessages: LocalMessage[] = [];
    const pdContext = new PartContext(ctx, 'etcd', localMessages);
    const etcdContext = new PartContext(ctx, 'pd', localMessages);
    handle(pdContext, etcdContext);
    this.pd.onEtcdLeaderChanged(this.etcd.leads, pdContext);
    for (let next = localMessages.shift(); next !== undefined; next = localMessages.shift()) {
      if (next.for === 'etcd') this.etcd.receive(ctx.self, next.message, etcdContext);
      else this.pd.receive(ctx.self, next.message, pdContext);
      this.pd.onEtcdLeaderChanged(this.etcd.leads, pdContext);
    }
    if (this.earlyRequests !== null && this.pd.knowsLeader) this.open(ctx);
  }

  /**
   * Takes over etcd's leadership if this member has a higher priority than the leader. PD's leadership follows (pd: pkg/member/member.go,
   * CheckPriority).
   */
  private checkPriority(ctx: ActorContext): void {
    const { lowerPriority, everyUs } = must(this.preference, 'a preference');
    ctx.setTimer(everyUs, CHECK_PRIORITY);
    if (lowerPriority.includes(this.etcd.leader)) this.etcd.askToLead(ctx);
  }

  private open(ctx: ActorContext): void {
    const earlyRequests = this.earlyRequests ?? [];
    this.earlyRequests = null;
    for (const { from, message } of earlyRequests) this.receive(from, message, ctx);
  }
}
