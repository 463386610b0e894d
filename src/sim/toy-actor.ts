import type { NetConfig } from '../model/config.ts';
import type { ProcessId } from '../model/ids.ts';
import type { SimTime } from '../model/time.ts';
import type { Actor, ActorContext, Message, Timer, QueuedWork } from './actor.ts';
import type { ProcessSpec } from './process.ts';
import { World } from './world.ts';
import type { WorldConfig } from './world.ts';

/** A numbered message, timer or piece of work for tests of the kernel. Tests only. */
export interface ToyMessage {
  readonly kind: 'toy';
  readonly n: number;
  readonly bytes: number;
}

export function toyMessage(n: number, bytes = 100): ToyMessage {
  return { kind: 'toy', n, bytes };
}

/**
 * An actor that logs what happens to it, with the time, and answers a message `n` below `echoBelow` with `n + 1000`. It also sends to the
 * peers in `chatter` at random intervals. Tests only.
 */
export class ToyActor implements Actor {
  log: string[] = [];
  /** The numbers written to the toy actor's disk, which survive a crash. */
  durable: number[] = [];
  echoBelow = 0;
  /** The peers to which the toy actor sends at random intervals. */
  chatter: readonly ProcessId[] = [];
  sent = 0;

  start(ctx: ActorContext): void {
    this.note(ctx, `start with ${this.durable.join(' ') || 'nothing'}`);
    if (this.chatter.length > 0) ctx.setTimer(1, toyMessage(-1));
  }

  receive(from: ProcessId, message: Message, ctx: ActorContext): void {
    const { n } = message as ToyMessage;
    this.note(ctx, `${n} from ${from}`);
    if (n < this.echoBelow) ctx.send(from, toyMessage(n + 1000));
  }

  timer(timer: Timer, ctx: ActorContext): void {
    const { n } = timer as ToyMessage;
    if (n !== -1) {
      this.note(ctx, `timer ${n}`);
      return;
    }
    const rng = ctx.rng('chatter');
    for (const peer of this.chatter) {
      const next = toyMessage(this.sent++, rng.between(10, 5_000));
      ctx.send(peer, next);
      if (rng.chance(1, 3)) ctx.write(next, next.bytes);
      if (rng.chance(1, 3)) ctx.enqueue('work', next, rng.below(500));
    }
    ctx.setTimer(rng.between(50, 2_000), toyMessage(-1));
  }

  written(work: QueuedWork, ctx: ActorContext): void {
    const { n } = work as ToyMessage;
    this.durable = [...this.durable, n];
    this.note(ctx, `written ${n}`);
  }

  worked(lane: string, work: QueuedWork, ctx: ActorContext): void {
    this.note(ctx, `${lane} ${(work as ToyMessage).n}`);
  }

  disconnected(peer: ProcessId, ctx: ActorContext): void {
    this.note(ctx, `lost ${peer}`);
  }

  clone(): ToyActor {
    const copy = this.afterCrash();
    copy.log = this.log.slice();
    copy.sent = this.sent;
    return copy;
  }

  afterCrash(): ToyActor {
    const copy = new ToyActor();
    copy.durable = this.durable;
    copy.echoBelow = this.echoBelow;
    copy.chatter = this.chatter;
    return copy;
  }

  /** The lines of this test actor's log, without their times. */
  get happened(): string[] {
    return this.log.map((line) => line.slice(line.indexOf(' ') + 1));
  }

  private note(ctx: ActorContext, what: string): void {
    this.log = [...this.log, `${ctx.monotonicUs()} ${what}`];
    ctx.trace({ kind: 'net.dropped', from: ctx.self, to: '', message: what, reason: ['loss.discarded'] });
  }
}

const NET_CONFIG: NetConfig = {
  intraAzUs: 100,
  crossAzUs: 1_000,
  jitterUs: 200,
  crossClusterUs: 10_000,
  bandwidthBytesPerS: 1_000_000_000,
  keepaliveTimeoutUs: 50_000,
  connectTimeoutUs: 20_000,
  captureConnectTimeoutUs: 10_000,
  connectRetryUs: 4_000,
  backlogMessages: 100,
};

/** A world of toy actors `a`, `b`, `c` …, assigned in turn to zones z1, z2 and z3. Tests only. */
export function toyWorld(count: number, seed = 1, net: Partial<NetConfig> = {}): World {
  const config: WorldConfig = {
    seed,
    net: { ...NET_CONFIG, ...net },
    disk: { fsyncUs: 300, fsyncJitterUs: 100, bytesPerS: 100_000_000 },
  };
  const world = new World(config);
  for (let i = 0; i < count; i++) {
    const spec: ProcessSpec = {
      id: String.fromCharCode(97 + i),
      kind: 'store',
      cluster: 'upstream',
      zone: `z${(i % 3) + 1}`,
      actor: new ToyActor(),
      clockOffsetUs: 0,
    };
    world.addProcess(spec);
  }
  return world;
}

export function toyActorOf(world: World, id: ProcessId): ToyActor {
  const { actor } = world.process(id);
  if (!(actor instanceof ToyActor)) throw new TypeError(`${id} is not a toy`);
  return actor;
}

/** Makes one process send these numbers to another, as an external action. Tests only. */
export function sendNumbers(
  world: World,
  from: ProcessId,
  to: ProcessId,
  ...numbers: readonly number[]
): void {
  world.external(() => {
    for (const n of numbers) world.send(world.process(from), to, toyMessage(n));
  });
}

/** Runs the world up to time `until`. Tests only. */
export function runWorldUntil(world: World, until: SimTime): void {
  world.runUntil(until, Infinity);
}
