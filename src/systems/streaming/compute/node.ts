import type { ProcessId } from '../../../model/ids.ts';
import { metaProcessOf, NODE_HEARTBEAT_US, computeProcessesOf } from '../../../model/streaming/spec.ts';
import type { RestartCause } from '../../../model/streaming/spec.ts';
import { US_PER_MS } from '../../../model/time.ts';
import type { Actor, ActorContext, Message, Timer } from '../../../sim/actor.ts';
import type { FetchResponse } from '../../broker/msg.ts';
import type { ObjectResponse } from '../../object-store/msg.ts';
import { sized } from '../msg.ts';
import type { ActorId, Collected, Opening, ToNode } from '../msg.ts';
import { StreamServer } from '../server.ts';
import type { StorageTimer } from '../storage.ts';
import { BarrierCalls } from './barrier-calls.ts';
import { StreamActor } from './stream-actor.ts';
import type { ChunkTimer, SendToActor } from './stream-actor.ts';

const POLL_INTERVAL_US = 100 * US_PER_MS;
const POLL = { kind: 'stream.poll' } as const;
const HEARTBEAT = { kind: 'stream.beat' } as const;

/** A compute node: it runs the actors that meta has opened on it, and keeps nothing on disk. */
export class ComputeNode extends StreamServer implements Actor {
  readonly actors = new Map<ActorId, StreamActor>();
  /**
   * By view id, the processing time per row of each materialized view that was slowed down. The time is a property of the view, so it
   * survives a crash and a move to another node.
   */
  private costs = new Map<number, number>();
  /** The state of the unary RPCs with which meta injects and collects barriers, or null if meta uses a long-lived stream instead. */
  private readonly calls =
    this.env.spec.barrierRpc === 'unary' ? new BarrierCalls(metaProcessOf(this.env.spec.id)) : null;
  private uploadFails = false;
  /** True if an actor has sent a message to another actor on this node, so that `run` needs another pass. */
  private hasLocalMessages = false;

  start(ctx: ActorContext): void {
    ctx.setTimer(POLL_INTERVAL_US / 2, POLL);
    this.sendHeartbeat(ctx);
  }

  /** Sets a view's cost per row. The cost is a parameter of the simulation, so every node learns it without a message. */
  setCost(view: number, rowUs: number): void {
    this.costs.set(view, rowUs);
    for (const actor of this.actors.values()) actor.rowUs = this.rowUsOf(actor.opening.view);
  }

  rowUsOf(view: Opening['view']): number {
    return this.costs.get(view.id) ?? view.rowUs;
  }

  receive(from: ProcessId, received: Message, ctx: ActorContext): void {
    const message = received as ToNode | ObjectResponse | FetchResponse;
    switch (message.kind) {
      case 's3.response':
        for (const { state } of this.actors.values()) state.storage.onResponse(message);
        break;
      case 'mq.fetch-response':
        for (const { reader } of this.actors.values()) reader?.onFetched(message);
        break;
      case 'stream.open': {
        const { opening } = message;
        for (const [id, existingActor] of this.actors)
          if (existingActor.opening.view.id === opening.view.id) this.actors.delete(id);
        this.actors.set(opening.actor, new StreamActor(this.env, opening, this.rowUsOf(opening.view)));
        break;
      }
      case 'stream.close':
        this.actors.delete(message.actor);
        this.calls?.onClosed(message.actor);
        break;
      case 'stream.inject-barrier':
        for (const each of message.actors)
          this.actors.get(each.actor)?.receive(from, { kind: 'stream.inject', ...each });
        this.calls?.onInject(message, ctx);
        break;
      case 'stream.barrier-complete':
        this.calls?.onComplete(message);
        break;
      case 'stream.fail-actor':
        for (const actor of this.actors.values()) if (actor.id === message.actor) actor.failure = 'actor';
        break;
      case 'stream.fail-upload':
        this.uploadFails = true;
        break;
      default:
        this.actors.get(message.actor)?.receive(from, message);
    }
    this.run(ctx);
  }

  timer(fired: Timer, ctx: ActorContext): void {
    const timer = fired as ChunkTimer | StorageTimer | typeof POLL | typeof HEARTBEAT;
    if (timer.kind === 'stream.beat') this.sendHeartbeat(ctx);
    else if (timer.kind === 'stream.poll') {
      for (const { reader } of this.actors.values()) reader?.poll(ctx);
      ctx.setTimer(POLL_INTERVAL_US, POLL);
    } else if (timer.kind === 'stream.chunk') {
      this.actors.get(timer.actor)?.endChunk(timer, this.sender(ctx), ctx);
      this.run(ctx);
    } else this.onStorageTimer(timer, ctx);
  }

  disconnected(peer: ProcessId, ctx: ActorContext): void {
    if (peer === metaProcessOf(this.env.spec.id)) this.fail([...this.actors.values()], 'node', ctx.self, ctx);
    for (const actor of this.actors.values())
      if (actor.outputs.some(({ to }) => to.process === peer)) actor.failure = 'channel';
    for (const { state } of this.actors.values()) state.storage.disconnected(peer, ctx);
    this.checkUploads(ctx);
    this.run(ctx);
  }

  afterCrash(): ComputeNode {
    const newNode = new ComputeNode(this.env);
    newNode.costs = new Map(this.costs);
    return newNode;
  }

  private sendHeartbeat(ctx: ActorContext): void {
    const { spec } = this.env;
    ctx.send(
      metaProcessOf(spec.id),
      sized({ kind: 'stream.heartbeat', node: computeProcessesOf(spec).indexOf(ctx.self) + 1 }),
    );
    ctx.setTimer(NODE_HEARTBEAT_US, HEARTBEAT);
  }

  private onStorageTimer(timer: StorageTimer, ctx: ActorContext): void {
    for (const { state } of this.actors.values()) {
      if (this.uploadFails && state.storage.isPut(timer.id)) {
        this.uploadFails = false;
        state.storage.failed = true;
      } else state.storage.onTimer(timer, ctx);
    }
    this.checkUploads(ctx);
  }

  /** Fails all actors of the node if an upload has failed. They share one uploader, which stops at its first failure. */
  private checkUploads(ctx: ActorContext): void {
    if ([...this.actors.values()].some(({ state }) => state.storage.failed))
      this.fail([...this.actors.values()], 'upload', ctx.self, ctx);
  }

  private run(ctx: ActorContext): void {
    const sendToActor = this.sender(ctx);
    const reportCollected = (report: Collected) =>
      this.calls === null
        ? ctx.send(metaProcessOf(this.env.spec.id), sized({ kind: 'stream.collected', ...report }))
        : this.calls.onCollected(report);
    do {
      this.hasLocalMessages = false;
      for (const actor of this.actors.values()) {
        if (actor.failure === null) actor.run(sendToActor, reportCollected, ctx);
        if (actor.failure !== null) this.fail([actor], actor.failure, actor.opening.view.name, ctx);
      }
    } while (this.hasLocalMessages);
    this.calls?.answer(this.actors, ctx);
  }

  private sender(ctx: ActorContext): SendToActor {
    return (to, message) => {
      if (to !== ctx.self) return ctx.send(to, sized(message));
      this.actors.get(message.actor)?.receive(to, message);
      this.hasLocalMessages = true;
    };
  }

  private fail(
    failed: readonly StreamActor[],
    cause: RestartCause,
    culprit: string,
    ctx: ActorContext,
  ): void {
    const actors: ActorId[] = [];
    for (const { id: actor, isRunning, opening } of failed) {
      this.actors.delete(actor);
      // With unary barrier calls, a failure is normally reported in the response to meta's next call. Two kinds are reported at once. If
      // the actor is not running yet, meta is still waiting for it to open. If a channel broke, its receiver never collects the lost
      // barriers, so meta may have reached its limit of barriers in flight and make no more calls.
      if (this.calls === null || !isRunning || cause === 'channel') actors.push(actor);
      else this.calls.onFailed({ actor, view: opening.view.id, cause, culprit });
    }
    if (actors.length > 0)
      ctx.send(metaProcessOf(this.env.spec.id), sized({ kind: 'stream.failed', actors, cause, culprit }));
    this.calls?.answer(this.actors, ctx);
  }
}
