import { must } from '../../base/assert.ts';
import { Rng } from '../../base/rng.ts';
import type { ProcessId } from '../../model/ids.ts';
import type { Actor, ActorContext, Message, Timer, QueuedWork } from '../../sim/actor.ts';
import { World } from '../../sim/world.ts';
import { EtcdMember } from '../etcd/member.ts';
import { EtcdMembers } from '../etcd/msg.ts';
import type { EtcdCompare, EtcdEvent, EtcdKeyValue, EtcdRequest, EtcdResponse } from '../etcd/msg.ts';
import { CONFIG } from './capture-cluster.ts';

/** A replicated etcd with clients that send requests continuously, on the real kernel. Tests only. */

export const MEMBERS: readonly ProcessId[] = ['pd-1', 'pd-2', 'pd-3'];
export const TICK_US = 50_000;
export const ELECTION_US = 300_000;

/** A process that runs only an etcd member. */
class MemberHost implements Actor {
  constructor(readonly member: EtcdMember) {}
  start(ctx: ActorContext): void {
    this.member.start(ctx);
  }
  receive(from: ProcessId, message: Message, ctx: ActorContext): void {
    this.member.receive(from, message, ctx);
  }
  timer(_timer: Timer, ctx: ActorContext): void {
    this.member.timer(ctx);
  }
  written(work: QueuedWork, ctx: ActorContext): void {
    this.member.written(work, ctx);
  }
  worked(): void {}
  disconnected(peer: ProcessId, ctx: ActorContext): void {
    this.member.disconnected(peer, ctx);
  }
  clone(): MemberHost {
    return new MemberHost(this.member.clone());
  }
  afterCrash(): MemberHost {
    return new MemberHost(this.member.afterCrash());
  }
}

/** A client's request with its response, and the times of both. */
export interface AnsweredRequest {
  readonly client: ProcessId;
  readonly askedAt: number;
  readonly answeredAt: number;
  readonly request: EtcdRequest;
  readonly response: EtcdResponse;
}

const KEYS = ['a', 'b', 'c'];
const RETRY_US = 30_000;
const THINK_US = 7_000;

/**
 * An etcd client that sends one request at a time: conditional writes of unique values, reads, and keep-alives for a lease. It also watches
 * all keys, and resumes the watch without a gap when it changes members.
 */
class EtcdTestClient implements Actor {
  readonly answered: AnsweredRequest[] = [];
  readonly seen: EtcdEvent[] = [];
  /** The number of times that a member reported a failure, or the connection to it was lost. */
  lost = 0;
  /** The longest wait for a response or a failure. */
  longestWaitUs = 0;
  isSending = true;
  private readonly members: EtcdMembers;
  private readonly rng: Rng;
  private readonly knownRevisions = new Map<string, number>();
  private revision = 0;
  private id = 0;
  private watch = 0;
  private lease = 0;
  private open: { readonly id: number; readonly request: EtcdRequest; readonly askedAt: number } | null =
    null;

  constructor(
    private readonly process: ProcessId,
    first: number,
    private readonly now: () => number,
    seed: number,
  ) {
    this.members = new EtcdMembers(
      MEMBERS.map((_, i) => must(MEMBERS[(first + i) % MEMBERS.length], 'member')),
    );
    this.rng = Rng.fromSeed(seed).fork(process);
  }

  start(ctx: ActorContext): void {
    this.connect(ctx);
    ctx.setTimer(THINK_US, { kind: 'user.next' });
  }

  receive(from: ProcessId, message: Message, ctx: ActorContext): void {
    if (from !== this.members.current) return;
    const response = message as EtcdResponse;
    if (response.kind === 'etcd.failed') {
      this.onLost(ctx);
    } else if (response.kind === 'etcd.watch-events') {
      if (response.watch !== this.watch) return;
      this.seen.push(...response.events);
      this.revision = Math.max(this.revision, response.revision);
    } else if (this.open?.id === response.id) {
      const { request, askedAt } = this.open;
      this.open = null;
      this.waited(askedAt);
      this.answered.push({ client: this.process, askedAt, answeredAt: this.now(), request, response });
      if (response.kind === 'etcd.range-response') this.learn(response.kvs);
      if (response.kind === 'etcd.txn-response') this.learn(response.ranges[0] ?? []);
      if (response.kind === 'etcd.grant-response') this.lease = response.lease;
      if (response.kind === 'etcd.keep-alive-response' && response.ttlUs === 0) this.lease = 0;
    }
  }

  timer(timer: Timer, ctx: ActorContext): void {
    if (timer.kind === 'user.connect') {
      this.connect(ctx);
      return;
    }
    ctx.setTimer(THINK_US, { kind: 'user.next' });
    if (this.open === null && this.isSending) this.ask(this.next(), ctx);
  }

  disconnected(peer: ProcessId, ctx: ActorContext): void {
    if (peer === this.members.current) this.onLost(ctx);
  }

  written(): void {}
  worked(): void {}
  clone(): Actor {
    return this;
  }
  afterCrash(): Actor {
    return this;
  }

  private next(): EtcdRequest {
    const id = ++this.id;
    const key = must(KEYS[this.rng.below(KEYS.length)], 'key');
    const diceRoll = this.rng.below(10);
    if (this.lease === 0) return { kind: 'etcd.grant', bytes: 16, id, ttlUs: 1_000_000 };
    if (diceRoll === 0) return { kind: 'etcd.keep-alive', bytes: 16, id, lease: this.lease };
    if (diceRoll < 4) return { kind: 'etcd.range', bytes: 16, id, key: '', prefix: true };
    const compares: EtcdCompare[] = [
      { target: 'mod', key, op: '=', revision: this.knownRevisions.get(key) ?? 0 },
    ];
    const putOp = {
      type: 'put',
      key,
      value: `${this.process}/${id}`,
      lease: diceRoll === 4 ? this.lease : 0,
    } as const;
    const readOp = { type: 'range', key, prefix: false } as const;
    return { kind: 'etcd.txn', bytes: 64, id, compares, success: [putOp, readOp], failure: [readOp] };
  }

  private ask(request: EtcdRequest, ctx: ActorContext): void {
    this.open = { id: this.id, request, askedAt: this.now() };
    ctx.send(this.members.current, request);
  }

  private learn(kvs: readonly EtcdKeyValue[]): void {
    for (const { key, modRevision } of kvs) this.knownRevisions.set(key, modRevision);
  }

  private onLost(ctx: ActorContext): void {
    this.lost++;
    if (this.open !== null) this.waited(this.open.askedAt);
    this.open = null;
    this.watch = 0;
    this.members.tryNext();
    ctx.setTimer(RETRY_US, { kind: 'user.connect' });
  }

  private connect(ctx: ActorContext): void {
    this.watch = ++this.id;
    const startRevision = this.revision + 1;
    ctx.send(this.members.current, {
      kind: 'etcd.watch',
      bytes: 16,
      watch: this.watch,
      prefix: '',
      startRevision,
    } as EtcdRequest);
  }

  private waited(askedAt: number): void {
    this.longestWaitUs = Math.max(this.longestWaitUs, this.now() - askedAt);
  }
}

export interface EtcdGroup {
  readonly world: World;
  readonly users: readonly EtcdTestClient[];
  run(us: number): void;
  memberOf(process: ProcessId): EtcdMember;
}

export function etcdGroup(seed: number, members: readonly ProcessId[] = MEMBERS): EtcdGroup {
  const world = new World({ seed, net: { ...CONFIG.net, jitterUs: 100 }, disk: CONFIG.disk });
  const rng = Rng.fromSeed(seed);
  members.forEach((process, i) => {
    const options = { process, members, tickUs: TICK_US, electionUs: ELECTION_US, tap: null };
    const actor = new MemberHost(new EtcdMember({ ...options, rng: rng.fork(process) }));
    world.addProcess({
      id: process,
      kind: 'pd',
      cluster: 'upstream',
      zone: `az-${i + 1}`,
      actor,
      clockOffsetUs: 0,
    });
  });
  const users = members.map((_, i) => new EtcdTestClient(`user-${i + 1}`, i, () => world.now, seed));
  users.forEach((actor, i) => {
    const id = `user-${i + 1}`;
    world.addProcess({ id, kind: 'client', cluster: 'upstream', zone: 'az-0', actor, clockOffsetUs: 0 });
  });
  return {
    world,
    users,
    run: (us) => void world.runUntil(world.now + us, Number.MAX_SAFE_INTEGER),
    memberOf: (process) => (world.process(process).actor as MemberHost).member,
  };
}
