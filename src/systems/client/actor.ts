import { must } from '../../base/assert.ts';
import { QuantileSketch } from '../../base/quantile-sketch.ts';
import type { AwaitedReply } from '../../model/awaited.ts';
import type { ClientConfig, RuleSet, TxnConfig } from '../../model/config.ts';
import { ruleOn } from '../../model/config.ts';
import type { WorkloadRow } from '../../model/frame.ts';
import type { ProcessId } from '../../model/ids.ts';
import { encodeRawKey } from '../../model/key.ts';
import type { KeyRange } from '../../model/region.ts';
import { US_PER_S } from '../../model/time.ts';
import type { Ts } from '../../model/ts.ts';
import { minTs, TS_MAX, TS_ZERO } from '../../model/ts.ts';
import type { OpenTxn } from '../../model/txn.ts';
import type { ConsoleAnswer as Answered, ClientFailure } from '../../model/words/clients.ts';
import type { Actor, ActorContext, Message, Timer } from '../../sim/actor.ts';
import type { Answer, Call, CallSpec } from '../tikv-client/call.ts';
import { workOf } from '../tikv-client/txn/send.ts';
import { awaitedLocks } from '../tikv-client/txn/work.ts';
import { burstSpec, isBurst } from './burst.ts';
import { DdlQueue, transactionOf } from './ddl-queue.ts';
import type { JobTimer } from './ddl-queue.ts';
import type { ClientBurst, ClientContinue, ClientDo, ClientLoad, ClientStatement, SubmitDdl } from './msg.ts';
import type { Ending, OperationHost } from './operation.ts';
import { operationOf } from './operations/index.ts';
import { namedTxn, scriptOf, skipStatement } from './operations/named-txn.ts';
import { onStatement } from './operations/txn.ts';
import type { TxnSpec } from './operations/txn-program.ts';
import type { ClientOptions, ClientTotals } from './options.ts';
import { ONE_OFF } from './client-thread.ts';
import type { OpSpec, ClientThread } from './client-thread.ts';
import { ThreadPool } from './thread-pool.ts';
import { begin, scheduleNext, resume, setFactor, step } from './threads.ts';
import type { ThreadHost, ThreadTimer } from './threads.ts';
import type { Caller, ClientHost } from '../tikv-client/caller.ts';
import { TikvClient } from '../tikv-client/client.ts';
import { pdTimeoutUs } from '../tikv-client/pd-link.ts';
import type { ClientTimer } from '../tikv-client/client.ts';
import type { Workload } from './workload.ts';
import { makeWorkload, type WorkloadSpec } from './workloads/index.ts';

type ActorTimer =
  | { readonly kind: 'client.begin'; readonly workload: number }
  /** Fires when the delay that an operation requested with `sleep` is over. */
  | { readonly kind: 'client.slept'; readonly thread: number; readonly request: number }
  | { readonly kind: 'client.sweep' }
  | JobTimer
  | ThreadTimer
  | ClientTimer;

const SWEEP: ActorTimer = { kind: 'client.sweep' };
/**
 * The number of scans for timed-out requests (sweeps) in one RPC timeout, which bounds how late a timeout is noticed. One periodic sweep
 * replaces a timer per request.
 */
const SWEEPS_PER_TIMEOUT = 8;

/**
 * A client process with many logical threads, each with one outstanding operation. It owns the threads, the workloads and their TiKV
 * client. The kinds of operation are in `operations/`, and the kinds of workload in `workloads/`.
 */
export class ClientActor implements Actor, OperationHost, ClientHost, ThreadHost {
  protected readonly options: ClientOptions;
  /** The number of restarts so far. After a restart, the workloads start over and write new values. */
  private readonly run: number;
  protected threadPool = new ThreadPool();
  protected workloads: Workload[] = [];
  protected tikv: TikvClient;
  private ddl = new DdlQueue();
  private lastId = 0;
  private nextRequest: number;
  private busy = 0;
  private sweeping = false;
  private oneOff = { issued: 0, acked: 0, failed: 0, unknown: 0 };
  /** The latencies of the operations that the client gave up on. */
  private givenUpLatencies = new QuantileSketch();

  constructor(options: ClientOptions, run = 0, nextRequest = 1) {
    this.options = options;
    this.run = run;
    this.nextRequest = nextRequest;
    this.tikv = new TikvClient(this.pdMembers, options.config.client);
    let firstThread = 0;
    for (const spec of options.workloads) {
      const owner = this.workloads.length;
      const offset = spec.kind === 'locks' ? (options.lockThreadOffset ?? 0) : 0;
      this.workloads.push(
        makeWorkload(spec, { firstThread: firstThread + offset, run, tables: options.tables }),
      );
      this.threadPool.addThreads(owner, spec.threads);
      firstThread += spec.threads;
    }
  }

  get process(): ProcessId {
    return this.options.process;
  }

  private get pdMembers(): readonly ProcessId[] {
    return this.options.pdMembers ?? [this.options.pd];
  }

  get client(): ClientConfig {
    return this.options.config.client;
  }

  get txn(): TxnConfig | undefined {
    return this.options.config.txn;
  }

  get rules(): RuleSet {
    return this.options.rules;
  }

  /* ---- inspection --------------------------------------------------------------------------------- */

  status(): WorkloadRow[] {
    return this.workloads.map((workload) => workload.row(this.process));
  }

  totals(): ClientTotals {
    let { issued, acked, failed, unknown } = this.oneOff;
    for (const workload of this.workloads) {
      issued += workload.issued;
      acked += workload.acked;
      failed += workload.failed;
      unknown += workload.unknown;
    }
    return { issued, acked, failed, unknown, inFlight: this.threadPool.busy().length };
  }

  /** The number that the client's next request will have. */
  get nextRequestNumber(): number {
    return this.nextRequest;
  }

  busyThreads(): { readonly thread: ClientThread; readonly workload: string | null }[] {
    return this.threadPool
      .busy()
      .map((thread) => ({ thread, workload: this.workloads[thread.owner]?.id ?? null }));
  }

  /** Returns the encoded key that a client thread's operation waits for, or null while the operation waits for a timestamp. */
  awaitedKey(thread: ClientThread): string | null {
    const operation = operationOf(thread.spec);
    if (operation.awaitedKey === undefined) return this.tikv.keyOfCall(thread);
    const key = operation.awaitedKey(thread);
    return key === null ? null : encodeRawKey(key);
  }

  awaited(thread: ClientThread): AwaitedReply[] {
    return [...awaitedLocks(thread.work), ...this.tikv.awaited(thread)];
  }

  /** Returns the open transactions that have a start ts, including idle ones. */
  transactions(): OpenTxn[] {
    return this.threadPool
      .transactions()
      .map((thread) => this.transactionIn(thread))
      .filter((txn) => txn !== null);
  }

  transaction(startTs: Ts): OpenTxn | null {
    const thread = this.threadPool.ofTransaction(startTs);
    return thread === undefined ? null : this.transactionIn(thread);
  }

  /** Returns the transaction that a client thread runs, or null if it runs none or the transaction has no start ts yet. */
  transactionIn(thread: ClientThread): OpenTxn | null {
    if (!thread.busy || thread.spec.op !== 'txn') return null;
    const { startTs, phase, mutations, startedUs: since } = workOf(thread);
    if (startTs === TS_ZERO) return null;
    const { purpose: says, mode = 'optimistic' } = thread.spec as TxnSpec;
    const [client, request, name] = [this.process, thread.request, scriptOf(thread)?.name ?? null];
    return { client, request, name, startTs, says, mode, phase, keys: mutations.length, since };
  }

  /** True if a transaction that the user drives statement by statement (named transaction) is open, or has statements in progress. */
  get hasNamedTxn(): boolean {
    return this.threadPool.transactions().some((thread) => scriptOf(thread) !== null);
  }

  /** Returns the replies that a transaction waits for, or null if this client does not run it. */
  awaitedByTransaction(startTs: Ts): AwaitedReply[] | null {
    const thread = this.threadPool.ofTransaction(startTs);
    // An idle transaction may have a heartbeat in flight, but that does not keep it from ending.
    if (thread?.isIdle === true) return [];
    return thread === undefined ? null : this.awaited(thread);
  }

  get pdMember(): ProcessId {
    return this.tikv.pdMember;
  }

  /** True if some workload has an unfinished thread and a load factor above 0. */
  get hasWorkLeft(): boolean {
    return this.workloads.some(({ active, loadFactor }) => active > 0 && loadFactor > 0);
  }

  get threads(): number {
    return this.workloads.reduce((sum, { threads, activeAdded }) => sum + threads + activeAdded, 0);
  }

  /** Returns the number of threads that the client would have under the load factor `times`. */
  threadsAt(times: number): number {
    return this.workloads.reduce((sum, each) => sum + each.threadsAt(isBurst(each.id) ? 1 : times), 0);
  }

  /** Returns how long the unanswered operations have waited: those that the client gave up on, and those still outstanding. */
  unansweredLatencies(monotonicUs: number): QuantileSketch {
    const latencies = this.givenUpLatencies.clone();
    for (const { invokedAtUs } of this.threadPool.busy()) latencies.add(monotonicUs - invokedAtUs);
    return latencies;
  }

  /* ---- Actor -------------------------------------------------------------------------------------- */

  start(ctx: ActorContext): void {
    const now = ctx.monotonicUs();
    this.workloads.forEach((workload, index) => {
      if (isBurst(workload.id)) return;
      const timer: ActorTimer = { kind: 'client.begin', workload: index };
      ctx.setTimer(Math.max(0, workload.startAtUs - now), timer);
    });
    this.ddl.startJobs(ctx);
  }

  receive(from: ProcessId, message: Message, ctx: ActorContext): void {
    if (message.kind === 'client.do') {
      const { spec, typed } = message as ClientDo;
      this.begin(this.threadPool.takeOneOff(), spec, typed, ctx);
    } else if (message.kind === 'client.statement') {
      this.onStatement(message as ClientStatement, ctx);
    } else if (message.kind === 'client.ddl') {
      const { job, sql } = message as SubmitDdl;
      this.ddl.submit(job, sql, ctx);
    } else if (message.kind === 'client.stop') {
      for (const workload of this.workloads) workload.stopped = true;
    } else if (message.kind === 'client.continue') {
      this.onContinue(message as ClientContinue, ctx);
    } else if (message.kind === 'client.load') {
      this.onLoad(message as ClientLoad, ctx);
    } else if (message.kind === 'client.burst') {
      this.addWorkload(burstSpec(message as ClientBurst, this.workloads.length, ctx.monotonicUs()), ctx);
    } else this.tikv.receive(from, message, this, ctx);
  }

  timer(timer: Timer, ctx: ActorContext): void {
    const firedTimer = timer as ActorTimer;
    switch (firedTimer.kind) {
      case 'client.begin':
        this.onBegin(firedTimer.workload, ctx);
        return;
      case 'client.phase':
        this.onPhase(firedTimer.workload, ctx);
        return;
      case 'client.next':
        this.onNext(this.threadPool.get(firedTimer.thread), firedTimer.changes, ctx);
        return;
      case 'client.slept': {
        const thread = this.threadPool.get(firedTimer.thread);
        if (thread.busy && thread.request === firedTimer.request)
          operationOf(thread.spec).onWake?.(thread, this, ctx);
        return;
      }
      case 'client.job':
        this.begin(this.threadPool.takeOneOff(), transactionOf(firedTimer.job), '', ctx);
        return;
      case 'client.sweep':
        this.onSweep(ctx);
        return;
      case 'client.wake':
      case 'client.pd-retry':
      case 'client.pd-discover':
      case 'client.pd-timeout':
        this.tikv.timer(firedTimer, this, ctx);
        return;
    }
  }

  written(): void {
    // The client has no disk.
  }

  worked(): void {
    // The client queues no CPU work.
  }

  disconnected(peer: ProcessId, ctx: ActorContext): void {
    this.tikv.disconnected(peer, this, ctx);
  }

  /** Returns a new client of the same class in its initial state, for `clone` and `afterCrash` to fill in. */
  protected createEmpty(run: number, nextRequest: number): ClientActor {
    return new ClientActor({ ...this.options, workloads: [] }, run, nextRequest);
  }

  clone(): ClientActor {
    const copy = this.createEmpty(this.run, this.nextRequest);
    copy.threadPool = this.threadPool.clone();
    copy.workloads = this.workloads.map((workload) => workload.clone());
    copy.tikv = this.tikv.clone();
    copy.ddl = this.ddl.clone();
    copy.lastId = this.lastId;
    copy.busy = this.busy;
    copy.sweeping = this.sweeping;
    copy.givenUpLatencies = this.givenUpLatencies.clone();
    copy.oneOff = { ...this.oneOff };
    return copy;
  }

  /** Returns the restarted client. Outstanding operations never get an outcome. Request numbers continue, so they stay unique. */
  afterCrash(): ClientActor {
    const next = this.createEmpty(this.run + 1, this.nextRequest);
    next.lastId = this.lastId;
    next.ddl = this.ddl.afterCrash();
    next.workloads = this.workloads.map((workload) => workload.afterRestart(this.run + 1));
    for (const workload of next.workloads) if (isBurst(workload.id)) workload.active = 0;
    // The threads start over. The outcomes of one-off operations stay unknown.
    next.threadPool = new ThreadPool();
    next.workloads.forEach(({ threads }, owner) => next.threadPool.addThreads(owner, threads));
    return next;
  }

  /* ---- workloads ----------------------------------------------------------------------------------- */

  private onBegin(index: number, ctx: ActorContext): void {
    const workload = must(this.workloads[index], 'workload');
    begin(this.threadPool.extendedTo(index, workload.threadsAt(workload.loadFactor)), workload, this, ctx);
  }

  /** Applies a new load factor, which multiplies the request rate, to all workloads except the bursts of writes that make a Region hot. */
  private onLoad({ times }: ClientLoad, ctx: ActorContext): void {
    for (const [index, workload] of this.workloads.entries())
      if (!isBurst(workload.id) && workload.loadFactor !== times)
        setFactor(times, this.threadPool.extendedTo(index, workload.threadsAt(times)), workload, this, ctx);
  }

  private addWorkload(spec: WorkloadSpec, ctx: ActorContext): void {
    const index = this.workloads.length;
    const workloadContext = { firstThread: this.threadsAt(1), run: this.run, tables: this.options.tables };
    this.workloads.push(makeWorkload(spec, workloadContext));
    this.threadPool.addThreads(index, spec.threads);
    this.onBegin(index, ctx);
  }

  private onContinue({ workloads, added }: ClientContinue, ctx: ActorContext): void {
    if (added !== null && this.workloads.every(({ id }) => isBurst(id))) this.addWorkload(added, ctx);
    for (const workload of this.workloads) {
      if (workload.continued || !workloads.includes(workload.id)) continue;
      workload.continued = true;
      this.resumeIfContinued(workload, ctx);
    }
  }

  /**
   * Resumes a workload that was told to run past its planned end. It does not while the workload is `closing`, since one of its threads
   * then still waits for the workload's final timestamp.
   */
  private resumeIfContinued(workload: Workload, ctx: ActorContext): void {
    if (!workload.continued || workload.stopped || workload.closing) return;
    if (workload.active === 0)
      ctx.trace({ kind: 'workload.resumed', client: this.process, workload: workload.id });
    resume(this.threadPool.ofWorkload(this.workloads.indexOf(workload)), workload, this, ctx);
  }

  private onNext(thread: ClientThread, changes: number, ctx: ActorContext): void {
    const workload = this.workload(thread);
    if (changes === workload.loadFactorChanges) step(thread, workload, this, ctx);
  }

  private onPhase(index: number, ctx: ActorContext): void {
    const workload = must(this.workloads[index], 'workload');
    workload.released = true;
    workload.threadsAtBarrier = 0;
    if (workload.loadsFirst)
      ctx.trace({ kind: 'workload.loaded', client: this.process, workload: workload.id });
    for (const thread of this.threadPool.ofWorkload(index).slice(0, workload.threads)) {
      thread.dueUs = ctx.monotonicUs();
      step(thread, workload, this, ctx);
    }
  }

  /* ---- operations ---------------------------------------------------------------------------------- */

  private onStatement({ txn, statement, typed }: ClientStatement, ctx: ActorContext): void {
    if (statement.type === 'begin') {
      this.begin(this.threadPool.takeOneOff(), namedTxn(txn, statement.mode), typed, ctx);
      return;
    }
    const thread = this.threadPool.transactions().find((each) => scriptOf(each)?.name === txn);
    if (thread === undefined) skipStatement(txn, typed, this.allocateRequestNumber(), this.process, ctx);
    else onStatement(thread, { statement, typed }, this, ctx);
  }

  begin(thread: ClientThread, spec: OpSpec, commandText: string, ctx: ActorContext): void {
    thread.busy = true;
    thread.spec = spec;
    thread.work = null;
    thread.typed = commandText;
    thread.undetermined = false;
    thread.request = this.nextRequest++;
    thread.invokedAtUs = ctx.monotonicUs();
    const workload = thread.owner === ONE_OFF ? null : this.workload(thread);
    thread.deadlineUs =
      workload?.retriesForever === true
        ? Infinity
        : thread.invokedAtUs + ctx.limit('client.op-seconds') * US_PER_S;
    this.busy++;
    if (workload === null) this.oneOff.issued++;
    else {
      workload.issued++;
      workload.inFlight++;
    }
    this.keepSweeping(ctx);
    const operation = operationOf(spec);
    const write = operation.writeOf(thread);
    if (write !== null)
      ctx.report({
        is: 'write-began',
        client: this.process,
        request: thread.request,
        op: write.op,
        key: write.key,
      });
    operation.begin(thread, this, ctx);
  }

  call(thread: ClientThread, spec: CallSpec, ctx: ActorContext): void {
    this.tikv.call(thread, spec, this, ctx);
  }

  cancel(thread: ClientThread): void {
    this.tikv.forget(thread);
  }

  askTs(thread: ClientThread, ctx: ActorContext): void {
    this.tikv.askTs(thread.index, this, ctx);
    this.keepSweeping(ctx);
  }

  askHeartbeatTs(thread: ClientThread, startTs: Ts, ctx: ActorContext): void {
    this.tikv.askHeartbeatTs(thread.index, startTs, this, ctx);
  }

  sleep(thread: ClientThread, us: number, ctx: ActorContext): void {
    const timer: ActorTimer = { kind: 'client.slept', thread: thread.index, request: thread.request };
    ctx.setTimer(us, timer);
  }

  answerConsole(thread: ClientThread, answer: Answered, ctx: ActorContext): void {
    if (thread.typed === '') return;
    const { request, typed } = thread;
    ctx.trace({ kind: 'client.answered', client: this.process, request, typed, answer });
  }

  background({ spec, work, request }: ClientThread, ctx: ActorContext): ClientThread {
    const deadlineUs = ctx.monotonicUs() + ctx.limit('client.op-seconds') * US_PER_S;
    return Object.assign(this.threadPool.takeOneOff(), {
      isBackground: true,
      spec,
      work,
      request,
      deadlineUs,
    });
  }

  end(thread: ClientThread, how: Ending, ctx: ActorContext): void {
    this.tikv.forget(thread);
    if (thread.isBackground) {
      thread.isBackground = false;
      this.threadPool.release(thread);
      return;
    }
    thread.busy = false;
    this.busy--;
    if (operationOf(thread.spec).writeOf(thread) !== null)
      ctx.report({ is: 'write-ended', request: thread.request, how });
    else if (how !== 'acked' && thread.owner !== ONE_OFF)
      ctx.report({ is: 'read-failed', client: this.process });
    if (thread.owner === ONE_OFF) {
      this.oneOff[how]++;
      this.threadPool.release(thread);
      const { program } = thread.spec as Partial<TxnSpec>;
      if (program?.type === 'job') this.ddl.onEnded(program.job, how, workOf(thread), ctx);
      return;
    }
    const workload = this.workload(thread);
    workload[how]++;
    workload.inFlight--;
    workload.onEnded(thread.numberInWorkload, thread.spec, how, thread.work);
    scheduleNext(thread, workload, this, ctx);
  }

  allocateRequestNumber(): number {
    return this.nextRequest++;
  }

  /* ---- callbacks of the TiKV client ----------------------------------------------------------------- */

  nextId(): number {
    return ++this.lastId;
  }

  callerOf(index: number): ClientThread {
    return this.threadPool.get(index);
  }

  isNonIdempotent(caller: Caller): boolean {
    return (
      operationOf(this.callerOf(caller.index).spec).onceOnly === true && ruleOn(this.rules, 'R-CAS-ONCE')
    );
  }

  onAnswered(call: Call, answer: Answer, ctx: ActorContext): void {
    const thread = this.callerOf(call.caller);
    operationOf(thread.spec).onAnswer(thread, call, answer, this, ctx);
  }

  onGaveUp(call: Call, error: ClientFailure, ctx: ActorContext): void {
    const thread = this.callerOf(call.caller);
    if (thread.busy) this.givenUpLatencies.add(ctx.monotonicUs() - thread.invokedAtUs);
    ctx.sometimes('limit.client.op-seconds', thread.deadlineUs - ctx.monotonicUs() < US_PER_S);
    operationOf(thread.spec).onGaveUp(thread, call, error, this, ctx);
  }

  onSpansRegions(call: Call, range: KeyRange, ctx: ActorContext): void {
    const thread = this.callerOf(call.caller);
    operationOf(thread.spec).onSpansRegions?.(thread, call, range, this, ctx);
  }

  onTs(caller: number, ts: Ts, ctx: ActorContext): void {
    const thread = this.callerOf(caller);
    if (thread.busy) {
      operationOf(thread.spec).onTs?.(thread, ts, this, ctx);
      return;
    }
    const workload = thread.owner === ONE_OFF ? null : this.workload(thread);
    if (workload?.closing !== true) return;
    workload.closing = false;
    ctx.trace({ kind: 'workload.finished', client: this.process, workload: workload.id, ts });
    this.resumeIfContinued(workload, ctx);
  }

  onHeartbeatTs(caller: number, startTs: Ts, ctx: ActorContext): void {
    const thread = this.callerOf(caller);
    if (thread.busy) operationOf(thread.spec).onHeartbeatTs?.(thread, startTs, this, ctx);
  }

  onNoTs(caller: number, ctx: ActorContext): void {
    const thread = this.callerOf(caller);
    if (thread.busy) this.givenUpLatencies.add(ctx.monotonicUs() - thread.invokedAtUs);
    ctx.sometimes('limit.client.op-seconds', thread.busy);
    operationOf(thread.spec).onNoTs?.(thread, ['failure.no-timestamp'], this, ctx);
  }

  onRetry({ caller, attempts: attempt }: Call, error: ClientFailure, ctx: ActorContext): void {
    const { request, busy } = this.callerOf(caller);
    if (busy) ctx.trace({ kind: 'client.retried', client: this.process, request, error, attempt });
  }

  wake(us: number, timer: ClientTimer, ctx: ActorContext): void {
    ctx.setTimer(us, timer);
  }

  /* ---- timeouts -------------------------------------------------------------------------------------- */

  private keepSweeping(ctx: ActorContext): void {
    if (this.sweeping) return;
    this.sweeping = true;
    // The scan for timeouts must also run in the second half of a PD request's timeout, to set the timer that ends the request
    // (`PdLink.checkOverdue`).
    const sweepIntervalUs = Math.min(
      this.client.rpcTimeoutUs / SWEEPS_PER_TIMEOUT,
      pdTimeoutUs(this.client) / 2,
    );
    ctx.setTimer(Math.ceil(sweepIntervalUs), SWEEP);
  }

  private onSweep(ctx: ActorContext): void {
    this.tikv.sweep(this, ctx);
    this.holdGc(ctx);
    this.sweeping = false;
    if (this.busy > 0 || !this.tikv.idle) this.keepSweeping(ctx);
  }

  /**
   * Keeps the GC safe point below the oldest running transaction, as TiDB does (tidb: pkg/store/gcworker/gc_worker.go,
   * calcSafePointByMinStartTS). TiDB reports that transaction continuously. To save messages, this client reports it only once it is half
   * as old as the GC life time.
   */
  private holdGc(ctx: ActorContext): void {
    const cutoffUs = ctx.monotonicUs() - (this.options.config.pd?.gcLifeTimeUs ?? Infinity) / 2;
    if (cutoffUs < 0) return;
    let oldestTs = TS_MAX;
    for (const thread of this.threadPool.transactions()) {
      const { startTs, startedUs } = workOf(thread);
      if (startTs !== TS_ZERO && startedUs <= cutoffUs) oldestTs = minTs(oldestTs, startTs);
    }
    if (oldestTs !== TS_MAX) this.tikv.holdGc(oldestTs, this.client.rpcTimeoutUs, ctx);
  }

  /* ---- helpers --------------------------------------------------------------------------------------- */

  private workload(thread: ClientThread): Workload {
    return must(this.workloads[thread.owner], 'workload');
  }
}
