import { ruleOn } from '../../../model/config.ts';
import type { SystemConfig } from '../../../model/config.ts';
import type { ProcessId } from '../../../model/ids.ts';
import { sameEpoch } from '../../../model/region.ts';
import type { Region } from '../../../model/region.ts';
import { readableValue } from '../../../model/table-row.ts';
import { US_PER_MS } from '../../../model/time.ts';
import { minTs } from '../../../model/ts.ts';
import type { Ts } from '../../../model/ts.ts';
import type { ClientFailure } from '../../../model/words/clients.ts';
import type { ActorContext, Message, Timer } from '../../../sim/actor.ts';
import type { GetReadState, GetReadStateResponse } from '../../pd/msg.ts';
import type { Answer, Call, CallSpec } from '../../tikv-client/call.ts';
import type { Choice } from '../../tikv-client/caller.ts';
import { pdTimeoutUs } from '../../tikv-client/pd-link.ts';
import { nextAttempt } from '../../tikv-client/replicas.ts';
import type { Attempt } from '../../tikv-client/replicas.ts';
import type { Target } from '../../tikv-client/routes.ts';
import { workOf } from '../../tikv-client/txn/send.ts';
import type { TxnWork } from '../../tikv-client/txn/work.ts';
import type { KvGet, KvGetResponse } from '../../tikv/msg.ts';
import { ClientActor } from '../actor.ts';
import type { ReadOnce, SetReads } from '../msg.ts';
import type { Ending } from '../operation.ts';
import type { ClientOptions } from '../options.ts';
import { ONE_OFF, ClientThread } from '../client-thread.ts';
import type { OpSpec } from '../client-thread.ts';
import { Oracle } from './oracle.ts';
import { ReadStats } from './tally.ts';
import { ReadsWorkload } from './workload.ts';
import type { ReadSpec, ReadsSpec } from './workload.ts';
import { RecentReads } from './recent.ts';

export interface ReaderOptions extends ClientOptions {
  readonly config: SystemConfig;
  readonly reads: ReadsSpec;
}

/** The attempts made for one TiKV request since its Region or that Region's epoch last changed. */
interface Tries {
  readonly region: Region;
  readonly attempts: readonly Attempt[];
}

/** The state of a read's transaction, with the keys at which a stale read has met a lock. */
type ReadWork = TxnWork & { readonly locked?: readonly string[] };

const LOCKED: ClientFailure = ['failure.error', 'KeyIsLocked'];
const AT_LEADER = { replicaRead: 'leader', stalenessUs: 0 } as const;
const POLL: Timer = { kind: 'client.poll' };
/** The pseudo thread index under which the periodic poll of PD requests a timestamp. Unlike a thread's request, that one has no deadline. */
const POLLER_THREAD_INDEX = -1;
/**
 * How often a client thread checks again while a stale read would be from before the run began. It cannot sleep through that time, because
 * `setReads` may lower the staleness.
 */
const RECHECK_INTERVAL_US = 50 * US_PER_MS;

/**
 * The client of one `reads` workload. Its reads are ordinary read-only transactions. It chooses their timestamp and their replica, and
 * keeps their statistics.
 */
export class ReaderActor extends ClientActor {
  declare protected readonly options: ReaderOptions;
  tally = new ReadStats();
  recent = new RecentReads();
  oracle = new Oracle();
  private isPollingTso = false;
  /** The most recent error of any read. A read that is given up ends right after its error is stored here. */
  private failure = LOCKED;

  constructor(options: ReaderOptions, run = 0, nextRequest = 1) {
    super(options, run, nextRequest);
    this.workloads = [new ReadsWorkload(options.reads, { firstThread: 0, run })];
    this.threadPool.addThreads(0, options.reads.threads);
  }

  /** Returns the time that each outstanding read of the workload has waited so far. */
  ages(nowUs: number): number[] {
    return this.threadPool
      .busy()
      .flatMap((thread) => (thread.owner === ONE_OFF ? [] : nowUs - thread.invokedAtUs));
  }

  get reads(): ReadsWorkload {
    return this.workloads[0] as ReadsWorkload;
  }

  /* ---- Actor -------------------------------------------------------------------------------------- */

  override start(ctx: ActorContext): void {
    super.start(ctx);
    this.poll(ctx);
  }

  override receive(from: ProcessId, message: Message, ctx: ActorContext): void {
    const typedMessage = message as ReadOnce | SetReads | GetReadStateResponse;
    switch (typedMessage.kind) {
      case 'client.read':
        this.begin(
          this.threadPool.takeOneOff(),
          this.reads.readOf([typedMessage.key], typedMessage.store),
          typedMessage.typed,
          ctx,
        );
        return;
      case 'client.set-reads':
        this.reads.change(typedMessage.change);
        return;
      case 'pd.get-read-state-response':
        this.oracle.onState(typedMessage);
        return;
      default:
        super.receive(from, message, ctx);
    }
  }

  override timer(timer: Timer, ctx: ActorContext): void {
    // A read that waits for a timestamp from PD gets no error until it is given up. So that the statistics show the cause, each scan for
    // timeouts records an error if such a read is late.
    if (timer.kind === 'client.sweep') this.recordPdWait(ctx);
    if (timer.kind === POLL.kind) this.poll(ctx);
    else if (timer.kind === 'client.next' && this.reads.isTooEarly(ctx.monotonicUs()))
      ctx.setTimer(RECHECK_INTERVAL_US, timer);
    else super.timer(timer, ctx);
  }

  protected override createEmpty(run: number, nextRequest: number): ReaderActor {
    return new ReaderActor(this.options, run, nextRequest);
  }

  override clone(): ReaderActor {
    const copy = super.clone() as ReaderActor;
    copy.tally = this.tally.clone();
    copy.recent = this.recent.clone();
    copy.oracle = this.oracle.clone();
    copy.isPollingTso = this.isPollingTso;
    copy.failure = this.failure;
    return copy;
  }

  override afterCrash(): ReaderActor {
    const next = super.afterCrash() as ReaderActor;
    next.tally = this.tally.afterCrash();
    return next;
  }

  /* ---- the timestamp of a read ---------------------------------------------------------------------- */

  /**
   * Polls PD for the lowest safe ts and the GC safe point, and also for a timestamp if the client does stale reads. Other reads fetch
   * timestamps anyway, and would have to queue behind the poll's timestamp request.
   */
  private poll(ctx: ActorContext): void {
    ctx.setTimer(this.options.config.reads.pollUs, POLL);
    this.askState(ctx);
    if (this.isPollingTso || this.reads.policy.stalenessUs === 0) return;
    this.isPollingTso = true;
    super.askTs(this.callerOf(POLLER_THREAD_INDEX), ctx);
  }

  private askState(ctx: ActorContext): void {
    const request: GetReadState = { kind: 'pd.get-read-state', bytes: 16, askedUs: ctx.monotonicUs() };
    ctx.send(this.tikv.pdMember, request);
  }

  override callerOf(index: number): ClientThread {
    return index === POLLER_THREAD_INDEX
      ? new ClientThread(POLLER_THREAD_INDEX, ONE_OFF, 0)
      : super.callerOf(index);
  }

  /**
   * Gets a read's timestamp. A stale read computes its own, and asks PD only if that timestamp is newer than the last one from PD or no
   * poll of PD has been answered yet (client-go: oracle/oracles/pd.go, ValidateReadTS).
   */
  override askTs(thread: ClientThread, ctx: ActorContext): void {
    const { oracle } = this;
    const ts = isStaleRead(thread) ? oracle.staleTs(specOf(thread).policy, ctx.monotonicUs()) : null;
    if (ts !== null && ts <= oracle.lastTso && oracle.hasReadState) this.startStaleRead(thread, ts, ctx);
    else super.askTs(thread, ctx);
  }

  override onTs(caller: number, ts: Ts, ctx: ActorContext): void {
    const { oracle } = this;
    const thread = this.callerOf(caller);
    oracle.onTso(ts, ctx.monotonicUs());
    // The PD member that sent the timestamp is serving, so ask it now for the lowest safe ts and the GC safe point. Its answer then arrives
    // before the read has looked up its first Region.
    if (!oracle.hasReadState) this.askState(ctx);
    if (caller === POLLER_THREAD_INDEX) this.isPollingTso = false;
    else if (!isStaleRead(thread)) this.startAt(thread, ts, ctx);
    else
      this.startStaleRead(thread, minTs(ts, oracle.staleTs(specOf(thread).policy, ctx.monotonicUs())), ctx);
  }

  private startAt(thread: ClientThread, ts: Ts, ctx: ActorContext): void {
    this.recent.update(thread.index, { stampedAt: ctx.monotonicUs() });
    super.onTs(thread.index, ts, ctx);
  }

  /**
   * Starts a stale read. It backdates `startedUs` to when `ts` was current, because a transaction estimates the current time as its start
   * ts plus the time since `startedUs`.
   */
  private startStaleRead(thread: ClientThread, ts: Ts, ctx: ActorContext): void {
    const nowUs = ctx.monotonicUs();
    this.startAt(thread, ts, ctx);
    thread.work = { ...workOf(thread), startedUs: nowUs - this.oracle.ageUs(ts, nowUs) } satisfies TxnWork;
  }

  /* ---- the replica of a read ------------------------------------------------------------------------ */

  override call(thread: ClientThread, spec: CallSpec, ctx: ActorContext): void {
    super.call(thread, spec.body.kind === 'kv.get' ? { ...spec, pinned: specOf(thread).pinned } : spec, ctx);
  }

  choose(call: Call, target: Target, ctx: ActorContext): Choice | null {
    // Only gets may be served by any replica. The other TiKV requests resolve locks, and go to the leader.
    if (call.spec.body.kind !== 'kv.get') return { store: target.store };
    const { region } = target;
    const previousTries = call.tries as Tries | null;
    const isSameRegionEpoch =
      previousTries?.region.id === region.id && sameEpoch(previousTries.region.epoch, region.epoch);
    const previousAttempts = isSameRegionEpoch ? previousTries.attempts : [];
    const attempt = this.attemptAfter(previousAttempts, call, target, ctx);
    ctx.sometimes('read.no-replica-left', attempt === null, region.id);
    call.tries = attempt && ({ region, attempts: [...previousAttempts, attempt] } satisfies Tries);
    const isOfPast = isStaleRead(this.callerOf(call.caller));
    return attempt && { store: attempt.store, fields: { mode: attempt.mode, isOfPast } };
  }

  onSent({ caller, spec, region, store }: Call): void {
    if (spec.body.kind === 'kv.get')
      this.recent.update(caller, { key: (spec.body as KvGet).key, region, store });
  }

  private attemptAfter(
    before: readonly Attempt[],
    call: Call,
    target: Target,
    ctx: ActorContext,
  ): Attempt | null {
    const thread = this.callerOf(call.caller);
    const { policy, pinned } = specOf(thread);
    if (pinned !== 0) return { store: pinned, mode: isStaleRead(thread) ? 'stale' : 'replica' };
    // A stale read that met a lock retries on the leader (client-go: txnkv/txnsnapshot/snapshot.go, DisableStaleReadMeetLock).
    const hasMetLock = (workOf(thread) as ReadWork).locked?.includes((call.spec.body as KvGet).key) === true;
    const candidates = this.tikv.stores.candidates(
      target.region,
      this.options.reads.labels,
      ctx.monotonicUs(),
    );
    return nextAttempt(
      hasMetLock ? AT_LEADER : policy,
      candidates,
      target.store,
      before,
      ctx.rng('client/replica'),
    );
  }

  override onRetry(call: Call, failure: ClientFailure, ctx: ActorContext): void {
    this.recordFailure(this.callerOf(call.caller), failure, ctx);
    if (failure[1] === 'DataIsNotReady') this.recent.update(call.caller, { refusedBy: call.store });
    const tries = call.tries as Tries | null;
    if (tries !== null)
      call.tries = {
        ...tries,
        attempts: tries.attempts.map((each) => ({ failure, ...each })),
      } satisfies Tries;
    super.onRetry(call, failure, ctx);
  }

  /* ---- the start and end of a read ------------------------------------------------------------------ */

  override begin(thread: ClientThread, spec: OpSpec, commandText: string, ctx: ActorContext): void {
    if (thread.owner !== ONE_OFF) {
      const { reads, isOfPast = false } = spec as ReadSpec;
      this.tally.onIssued(ctx.monotonicUs());
      this.recent.begin(thread.index, ctx.monotonicUs(), reads[0] ?? '', isOfPast);
    }
    super.begin(thread, spec, commandText, ctx);
  }

  override onAnswered(call: Call, answer: Answer, ctx: ActorContext): void {
    const thread = this.callerOf(call.caller);
    const { way, value } = answer as KvGetResponse;
    if (way === undefined) {
      this.onKeyErrorOrLockResponse(thread, call, answer as KvGetResponse, ctx);
      return;
    }
    const { store, region } = call;
    const { key, ts: readTs } = call.spec.body as KvGet;
    const isOfPast = isStaleRead(thread);
    const failure = isOfPast && ruleOn(this.rules, 'R-STALE-GC') ? this.checkVisibility(readTs, ctx) : null;
    if (failure !== null) {
      this.onGaveUp(call, failure, ctx);
      return;
    }
    ctx.trace({ kind: 'read.served', reader: this.process, store, region, key, way, readTs, isOfPast });
    this.answerConsole(thread, ['answer.served', readableValue(key, value), readTs, store, way], ctx);
    if (thread.owner !== ONE_OFF) {
      this.recent.update(thread.index, { key, region, store, way, bytes: answer.bytes });
      this.tally.served[way]++;
      if (isOfPast && way !== 'stale') this.tally.fallbacks++;
    }
    super.onAnswered(call, answer, ctx);
  }

  /** Handles a TiKV response without a value: a key error, or the response to a request that resolves a lock. */
  private onKeyErrorOrLockResponse(
    thread: ClientThread,
    call: Call,
    answer: KvGetResponse,
    ctx: ActorContext,
  ): void {
    const { keyError } = answer;
    this.recordFailure(
      thread,
      keyError?.type === 'GCTooEarly' ? ['failure.gc-too-early', keyError.safePoint] : LOCKED,
      ctx,
    );
    if (keyError?.type === 'KeyIsLocked' && isStaleRead(thread)) {
      ctx.sometimes('read.stale-read-meets-lock', true, call.region);
      const work: ReadWork = workOf(thread);
      thread.work = { ...work, locked: [...new Set(work.locked).add(keyError.lock.key)] } satisfies ReadWork;
    }
    super.onAnswered(call, answer, ctx);
  }

  private checkVisibility(ts: Ts, ctx: ActorContext): ClientFailure | null {
    const failure = this.oracle.checkVisibility(ts, this.options.config.reads.gcNoticeUs, ctx.monotonicUs());
    ctx.sometimes('read.below-safe-point', failure?.[0] === 'failure.gc-too-early');
    ctx.sometimes('read.safe-point-unknown', failure?.[0] === 'failure.safe-point-unknown');
    return failure;
  }

  override onGaveUp(call: Call, error: ClientFailure, ctx: ActorContext): void {
    this.recordFailure(this.callerOf(call.caller), error, ctx);
    super.onGaveUp(call, error, ctx);
  }

  override onNoTs(caller: number, ctx: ActorContext): void {
    this.recordFailure(this.callerOf(caller), ['failure.no-timestamp'], ctx);
    super.onNoTs(caller, ctx);
  }

  override end(thread: ClientThread, how: Ending, ctx: ActorContext): void {
    const nowUs = ctx.monotonicUs();
    if (thread.owner === ONE_OFF) {
      if (how !== 'acked') this.answerConsole(thread, ['answer.failed', this.failure], ctx);
    } else if (how === 'acked') {
      const ageUs = nowUs - workOf(thread).startedUs;
      this.tally.onAnswered(nowUs - thread.invokedAtUs, ageUs, nowUs);
      this.recent.end(thread.index, { until: nowUs, ageUs, trouble: null });
    } else {
      this.tally.onFailed(this.failure, nowUs);
      this.recent.end(thread.index, { until: nowUs, ageUs: 0, trouble: this.failure });
    }
    super.end(thread, how, ctx);
  }

  private recordFailure(thread: ClientThread, failure: ClientFailure, ctx: ActorContext): void {
    this.failure = failure;
    this.recent.update(thread.index, { trouble: failure });
    if (thread.owner !== ONE_OFF) this.tally.onFailure(failure, ctx.monotonicUs());
  }

  private recordPdWait(ctx: ActorContext): void {
    const overdueCutoffUs = ctx.monotonicUs() - pdTimeoutUs(this.client) / 2;
    const awaitsStartTs = (thread: ClientThread) =>
      thread.invokedAtUs < overdueCutoffUs && workOf(thread).phase === 'start-ts';
    const thread = this.threadPool.busy().find(awaitsStartTs);
    if (thread !== undefined) this.recordFailure(thread, ['failure.no-timestamp'], ctx);
  }
}

function specOf(thread: ClientThread): ReadSpec {
  return thread.spec as ReadSpec;
}

/** True if the client thread runs a stale read. False for a finished thread that requests its workload's final timestamp. */
function isStaleRead(thread: ClientThread): boolean {
  return thread.busy && specOf(thread).isOfPast === true;
}
