import { must } from '../../base/assert.ts';
import { InFlightMap } from '../../base/in-flight.ts';
import type { AwaitedReply } from '../../model/awaited.ts';
import type { ProcessId } from '../../model/ids.ts';
import { rangeContains } from '../../model/region.ts';
import type { ClientFailure } from '../../model/words/clients.ts';
import type { ActorContext } from '../../sim/actor.ts';
import type { ScanRegionsResponse } from '../pd/msg.ts';
import type { RegionError } from '../tikv/msg.ts';
import { backoffUs } from './backoff.ts';
import type { Backoff } from './backoff.ts';
import { Call, callOfNumber } from './call.ts';
import type { Answer, CallSpec } from './call.ts';
import type { Caller, Choice, ClientHost } from './caller.ts';
import { failureOf, onRegionError, onRpcFailed } from './retry.ts';
import { Routes } from './routes.ts';
import type { Target } from './routes.ts';
import type { KnownStores } from './stores.ts';

/** Fires at the end of a call's backoff. */
export interface WakeTimer {
  readonly kind: 'client.wake';
  readonly call: number;
  readonly wake: number;
}

/**
 * One client's TiKV requests in progress. Finds their Regions in the route cache, retries as client-go does, and reports each result to the
 * process that owns the client (`ClientHost`).
 */
export class Calls {
  private routes = new Routes();
  private open = new InFlightMap<number, Call>();
  /** Calls in state `routing`, waiting for PD's answer. */
  private routing: number[] = [];

  get size(): number {
    return this.open.size;
  }

  get stores(): KnownStores {
    return this.routes.stores;
  }

  keyOf(call: number): string | null {
    return this.open.get(call)?.spec.encodedKey ?? null;
  }

  /**
   * Returns the replies that the requests in `ids`, or all requests, wait for. A request without a route first waits for PD's reply `pd`.
   */
  awaited(ids: readonly number[] | undefined, pd: Extract<AwaitedReply, { on: 'pd' }>): AwaitedReply[] {
    const calls = ids?.flatMap((id) => this.open.get(id) ?? []) ?? [...this.open.values()];
    return calls.flatMap(({ state, spec, process, region, sentAtUs }): AwaitedReply[] => [
      ...(state === 'routing' ? [pd] : []),
      {
        on: 'region',
        key: spec.encodedKey,
        pd: pd.member,
        store: state === 'sent' ? process : null,
        region,
        isRead: spec.readOnly,
        sentAt: sentAtUs,
      },
    ]);
  }

  begin(caller: Caller, spec: CallSpec, host: ClientHost, ctx: ActorContext): void {
    const call = new Call(host.nextId(), caller.index, spec);
    this.open.set(call.id, call);
    caller.calls.push(call.id);
    this.attempt(call, host, ctx);
  }

  /** Drops the calls of an operation that has ended. Their responses are ignored from now on. */
  forget(caller: Caller): void {
    for (const id of caller.calls) this.open.delete(id);
    caller.calls = [];
  }

  /** Stops retrying a caller's calls. Attempts in flight are still awaited, and the other calls fail at once. */
  finish(caller: Caller, host: ClientHost, ctx: ActorContext): void {
    for (const id of caller.calls) {
      const call = this.open.get(id);
      if (call === undefined) continue;
      call.last = true;
      if (call.state !== 'sent') this.giveUp(call, ['failure.cancelled'], host, ctx);
    }
  }

  /** Handles a store's response. Returns false if it matches no attempt in flight. */
  onResponse(
    from: ProcessId,
    response: Answer,
    error: RegionError | null,
    host: ClientHost,
    ctx: ActorContext,
  ): boolean {
    const call = this.open.get(callOfNumber(response.call));
    // Ignore the response to an attempt that was abandoned, or whose call was cancelled.
    if (call === undefined || call.state !== 'sent' || call.number !== response.call) return false;
    if (call.process !== from && error?.type !== 'StoreNotMatch') return false;
    refundWait(call, host, ctx);
    if (response.never !== undefined) {
      this.giveUp(call, response.never, host, ctx);
    } else if (error === null) {
      this.close(call, host);
      host.onAnswered(call, response, ctx);
    } else if ('undetermined' in error && error.undetermined) {
      const backoff = onRegionError(call, error, this.routes);
      this.onUndetermined(call, ['failure.undetermined', error.type], backoff, host, ctx);
    } else if (call.last || call.spec.pinned !== 0 || isFinal(error, host.callerOf(call.caller))) {
      this.giveUp(call, failureOf(error), host, ctx);
    } else {
      this.retry(call, ['failure.error', error.type], onRegionError(call, error, this.routes), host, ctx);
    }
    return true;
  }

  onWake({ call: id, wake }: WakeTimer, host: ClientHost, ctx: ActorContext): void {
    const call = this.open.get(id);
    if (call?.state === 'backoff' && call.wake === wake) this.attempt(call, host, ctx);
  }

  onDisconnected(peer: ProcessId, host: ClientHost, ctx: ActorContext): void {
    this.each((call) => {
      if (call.state === 'sent' && call.process === peer)
        this.onFailedRpc(call, ['failure.connection-lost'], host, ctx);
    });
  }

  /** Fails the attempts that have timed out, and the calls that have no route by their deadline. */
  onSweep(host: ClientHost, ctx: ActorContext): void {
    const now = ctx.monotonicUs();
    this.each((call) => {
      if (call.state === 'sent' && now - call.sentAtUs >= host.client.rpcTimeoutUs)
        this.onFailedRpc(call, ['failure.timed-out'], host, ctx);
      else if (call.state === 'routing' && now >= host.callerOf(call.caller).deadlineUs)
        this.giveUp(call, ['failure.no-route'], host, ctx);
    });
  }

  /** Returns the smallest key among the requests that wait for a route, or null if none waits. The next ScanRegions to PD starts there. */
  firstUnrouted(): string | null {
    let first: string | null = null;
    for (const id of this.routing) {
      const encodedKey = this.open.get(id)?.encodedKey;
      if (encodedKey !== undefined && (first === null || encodedKey < first)) first = encodedKey;
    }
    return first;
  }

  onRoutes(response: ScanRegionsResponse, startKey: string, host: ClientHost, ctx: ActorContext): void {
    this.routes.learn(response);
    const last = response.routes.at(-1);
    const isLastPage =
      !ctx.reaches('client.route-page', response.routes.length) ||
      last === undefined ||
      last.region.endKey === '';
    const waitingCalls = this.routing;
    this.routing = [];
    for (const id of waitingCalls) {
      const call = this.open.get(id);
      if (call?.state !== 'routing') continue;
      if (this.routes.locate(call.encodedKey) !== null) {
        this.attempt(call, host, ctx);
      } else if (call.encodedKey >= startKey && (isLastPage || call.encodedKey < last.region.endKey)) {
        ctx.sometimes('client.hole-in-routes');
        this.retry(call, ['failure.no-route'], 'regionMiss', host, ctx);
      } else {
        this.routing.push(id);
      }
    }
  }

  clone(): Calls {
    const copy = new Calls();
    copy.routes = this.routes.clone();
    for (const [id, call] of this.open) copy.open.set(id, call.clone());
    copy.routing = this.routing.slice();
    return copy;
  }

  /** Visits the open calls. Skips a call that was closed during the visit of another call of the same operation. */
  private each(look: (call: Call) => void): void {
    for (const call of [...this.open.values()]) if (this.open.get(call.id) !== undefined) look(call);
  }

  private attempt(call: Call, host: ClientHost, ctx: ActorContext): void {
    const target = this.routes.use(call.encodedKey, host.client, ctx);
    if (target === null) {
      call.state = 'routing';
      this.routing.push(call.id);
      return;
    }
    const { body } = call.spec;
    const { region } = target;
    if (call.spec.keys?.every((key) => rangeContains(region, key)) === false) {
      this.close(call, host);
      ctx.sometimes('client.batch-spans-regions', true, region.id);
      host.onSpansRegions(call, region, ctx);
      return;
    }
    const choice = this.choose(call, target, host, ctx);
    if (choice === null) {
      // No replica is left to try, so reload the route (client-go: internal/locate/replica_selector.go, ReplicaSelectMixedStrategy.next).
      this.routes.forget(region.id, region.epoch);
      this.retry(call, ['failure.no-replica'], 'regionMiss', host, ctx);
      return;
    }
    const process = this.stores.processOf(choice.store);
    if (process === null) {
      this.giveUp(call, ['failure.no-such-store', choice.store], host, ctx);
      return;
    }
    if (host.shouldDelay?.(call) === true) {
      this.retry(call, ['failure.held-back'], 'regionScheduling', host, ctx);
      return;
    }
    call.state = 'sent';
    call.store = choice.store;
    call.process = process;
    call.region = region.id;
    call.epoch = region.epoch;
    call.bounds = region;
    call.sentAtUs = ctx.monotonicUs();
    const { request, deadlineUs } = host.callerOf(call.caller);
    call.budgetLeftUs = deadlineUs - call.sentAtUs;
    const message = { request, call: call.number, region: region.id, epoch: region.epoch, ...body };
    host.onSent?.(call, ctx);
    ctx.send(process, choice.fields === undefined ? message : { ...message, ...choice.fields });
  }

  /** Returns the store for the next attempt, or null if no replica is left to try. */
  private choose(call: Call, target: Target, host: ClientHost, ctx: ActorContext): Choice | null {
    const { pinned } = call.spec;
    const choice = host.choose ? host.choose(call, target, ctx) : { store: pinned || target.store };
    if (choice === null || pinned !== 0 || this.stores.isReachable(choice.store)) return choice;
    const store = this.stores.fallbackVoter(target.region, call.attempts);
    return store === null ? null : { ...choice, store };
  }

  private onFailedRpc(call: Call, error: ClientFailure, host: ClientHost, ctx: ActorContext): void {
    refundWait(call, host, ctx);
    this.stores.markUnreachable(
      call.store,
      error[0] === 'failure.timed-out' ? host.client.rpcTimeoutUs : 0,
      ctx,
    );
    this.onUndetermined(call, error, onRpcFailed(call, this.routes), host, ctx);
  }

  /** Handles an attempt that ended with an unknown outcome: the store may have executed it. */
  private onUndetermined(
    call: Call,
    error: ClientFailure,
    backoff: Backoff | null,
    host: ClientHost,
    ctx: ActorContext,
  ): void {
    const caller = host.callerOf(call.caller);
    if (!call.spec.readOnly) {
      ctx.sometimes('client.write-undetermined', true, call.region);
      call.undetermined = true;
      caller.undetermined = true;
    }
    const last = call.last || call.spec.pinned !== 0 || (host.isNonIdempotent(caller) && !call.spec.readOnly);
    if (last) this.giveUp(call, error, host, ctx);
    else this.retry(call, error, backoff, host, ctx);
  }

  private retry(
    call: Call,
    error: ClientFailure,
    backoff: Backoff | null,
    host: ClientHost,
    ctx: ActorContext,
  ): void {
    call.attempts++;
    host.onRetry(call, error, ctx);
    if (backoff === null) {
      this.attempt(call, host, ctx);
      return;
    }
    const waitUs = backoffUs(backoff, call.waitsOf(backoff), host.client, ctx.rng('client/backoff'));
    call.countWait(backoff);
    // Never give a request up while `begin` is still running, because the operation that called `begin` may be about to send more requests.
    const isFirstRouting = call.state === 'routing' && call.attempts === 1;
    if (!isFirstRouting && ctx.monotonicUs() + waitUs >= host.callerOf(call.caller).deadlineUs) {
      this.giveUp(call, error, host, ctx);
      return;
    }
    call.state = 'backoff';
    call.wake++;
    const timer: WakeTimer = { kind: 'client.wake', call: call.id, wake: call.wake };
    host.wake(waitUs, timer, ctx);
  }

  private giveUp(call: Call, error: ClientFailure, host: ClientHost, ctx: ActorContext): void {
    this.close(call, host);
    host.onGaveUp(call, error, ctx);
  }

  private close(call: Call, host: ClientHost): void {
    must(this.open.get(call.id), 'open call');
    this.open.delete(call.id);
    const caller = host.callerOf(call.caller);
    caller.calls = caller.calls.length === 1 ? [] : caller.calls.filter((id) => id !== call.id);
  }
}

/**
 * Extends the caller's deadline by the time that an attempt waited for its response, because only backoffs use up the retry budget
 * (client-go: config/retry/backoff.go). Waits of concurrent calls are counted once.
 */
function refundWait({ caller: index, budgetLeftUs }: Call, host: ClientHost, ctx: ActorContext): void {
  const caller = host.callerOf(index);
  caller.deadlineUs = Math.max(caller.deadlineUs, ctx.monotonicUs() + budgetLeftUs);
}

/**
 * True if the error is not retried: another writer has taken over, or the store has no timestamps, which client-go leaves to the
 * application (client-go: rawkv/rawkv.go). For a caller without a deadline, the lack of timestamps is retried.
 */
function isFinal({ type }: RegionError, { deadlineUs }: Caller): boolean {
  return type === 'Fenced' || (type === 'TsoBatchUsedUp' && deadlineUs !== Infinity);
}
