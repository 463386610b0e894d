import { AssertionError } from '../../base/assert.ts';
import type { RawKvCdcDelaySources, RuleSet, SystemConfig } from '../../model/config.ts';
import type { RecoveryEvent } from '../../model/events/recovery.ts';
import type { ProcessId } from '../../model/ids.ts';
import type { RecoveryPhase, RecoveryToolName } from '../../model/recovery.ts';
import type { KeyRange } from '../../model/region.ts';
import type { Ts } from '../../model/ts.ts';
import type { RecoveryToolError } from '../../model/words/tools.ts';
import type { Actor, ActorContext, Message, Timer } from '../../sim/actor.ts';
import type { ObjectRequest, ObjectResponse } from '../object-store/msg.ts';
import type { UpdateSafePoint, UpdateSafePointResponse } from '../pd/msg.ts';
import type { CaptureContext, CaptureTimer } from '../ticdc/capture-context.ts';
import { IdSource, requestNumber, setTimer } from '../ticdc/capture-context.ts';
import { REQUEST_BYTES, storeRequest } from '../ticdc/redo/store.ts';
import type { SpanScope } from '../ticdc/sinks/span-sink.ts';
import { Batch } from '../ticdc/sinks/tikv/sink-host.ts';
import type { SleptTimer, TxnWriter } from '../ticdc/sinks/tikv/txn-writer.ts';
import { TxnWriterHost } from '../ticdc/sinks/tikv/txn-writer.ts';
import type { Answer, Call } from '../tikv-client/call.ts';
import type { ClientTimer } from '../tikv-client/client.ts';
import { TikvClient } from '../tikv-client/client.ts';
import type { TxnOutcome, TxnPlan, TxnWrite } from '../tikv-client/txn/host.ts';
import { workOf } from '../tikv-client/txn/send.ts';
import { transaction } from '../tikv-client/txn/transaction.ts';

/** The options that all recovery tools share. */
export interface ToolOptions {
  readonly process: ProcessId;
  /** The PD members of the cluster that the tool works on. */
  readonly pd: readonly ProcessId[];
  readonly config: SystemConfig;
  readonly rules: RuleSet;
  /** The spans whose resolved ts is lowered by TiKV-CDC's safe interval (R-SAFE-INTERVAL). Absent means all. */
  readonly safeIntervalFor?: RawKvCdcDelaySources['safeIntervalFor'] | undefined;
}

/** The reply to a tool's last request. */
export type Reply =
  /** The transaction has committed; `values` are what it read. */
  | { readonly to: 'transact'; readonly startTs: Ts; readonly values: readonly (string | null)[] }
  /**
   * The reply to a TiKV request sent by `Tool.call`. If the request's keys are in several Regions, `answer` is null, and `bounds` are those
   * of the first key's Region.
   */
  | { readonly to: 'call'; readonly answer: Answer | null; readonly bounds: KeyRange }
  | { readonly to: 'store'; readonly body: string | null; readonly paths: readonly string[] }
  | { readonly to: 'hold' | 'sleep' };

type Unsent<M> = M extends unknown ? Omit<M, 'id' | 'bytes'> : never;

const LOCK_TTL_MS = 3_000;
/** The number of attempts at an object store request. A capture makes as many for its redo log. */
const STORE_TRIES = 300;
const NO_TXN = { reads: [], writes: [] };

/**
 * The base class of recovery tools: processes that an operator starts, and that exit by themselves. A tool has one request at a time, to a
 * cluster, its PD or the object store, and retries it until there is a reply. Only a request to the object store is given up, after
 * `STORE_TRIES` tries or an error that is not retried. A tool has no disk, so after a crash it starts over.
 */
export abstract class Tool<Options extends ToolOptions = ToolOptions, State extends object = object>
  implements Actor, TxnWriter
{
  tikv: TikvClient;
  batch = new Batch(0);
  /** True if the tool has exited, successfully or not. */
  hasExited = false;
  private startCount = 0;
  private ids = IdSource.forIncarnation(0);
  private router = new Map<number, string>();
  private store = storeRequest(STORE_TRIES);
  private txn: { readonly reads: readonly string[]; readonly writes: readonly TxnWrite[] } | null = null;
  private pendingSafePoint: { readonly request: UpdateSafePoint; readonly tries: number } | null = null;

  /** `state` is the tool's progress. It is replaced, never mutated. */
  constructor(
    readonly name: RecoveryToolName,
    protected readonly options: Options,
    protected state: State,
  ) {
    this.tikv = new TikvClient(options.pd, options.config.client);
  }

  protected abstract begin(context: CaptureContext): void;
  abstract onReply(reply: Reply, context: CaptureContext): void;
  /** Returns a new tool with the same options, in its initial state. */
  protected abstract fresh(): Tool<Options, State>;

  /** Returns the tool that runs after a restart. */
  protected successor(): Tool<Options, State> {
    return this.fresh();
  }

  /* ---- Actor -------------------------------------------------------------------------------------- */

  start(ctx: ActorContext): void {
    this.startCount++;
    ctx.sometimes('recovery.tool-restarted', this.startCount > 1);
    this.ids = IdSource.forIncarnation(this.startCount, this.options.process);
    const context = this.context(ctx);
    this.begin(context);
    this.tick(context);
  }

  receive(from: ProcessId, message: Message, ctx: ActorContext): void {
    if (!this.hasExited) this.handleMessage(from, message, this.context(ctx));
  }

  timer(timer: Timer, ctx: ActorContext): void {
    const firedTimer = timer as CaptureTimer;
    if (!this.hasExited && firedTimer.incarnation === this.startCount)
      this.onTimer(firedTimer, this.context(ctx));
  }

  written(): void {}

  worked(): void {}

  disconnected(peer: ProcessId, ctx: ActorContext): void {
    const context = this.context(ctx);
    this.store.disconnected(peer, context);
    this.tikv.disconnected(peer, this.host(context), ctx);
  }

  clone(): Tool<Options, State> {
    return this.copyInto(this.fresh());
  }

  afterCrash(): Actor {
    const next = this.successor();
    next.startCount = this.startCount;
    return next;
  }

  /* ---- TxnWriter ---------------------------------------------------------------------------------- */

  get plan(): TxnPlan {
    return {
      reads: (this.txn ?? NO_TXN).reads,
      lockTtlMs: LOCK_TTL_MS,
      asyncCommit: false,
      keepAlive: false,
    };
  }

  writes(): readonly TxnWrite[] {
    return (this.txn ?? NO_TXN).writes;
  }

  onEnded(how: TxnOutcome, _host: TxnWriterHost, context: CaptureContext): void {
    const { startTs, values, mutations } = workOf(this.batch);
    this.tikv.forget(this.batch);
    context.ctx.sometimes('recovery.batch-written', how === 'acked' && mutations.length > 0);
    if (how === 'acked') this.onReply({ to: 'transact', startTs, values }, context);
    else this.transact(this.plan.reads, this.writes(), context);
  }

  /* ---- requests ----------------------------------------------------------------------------------- */

  /** Starts a transaction. Without reads and writes, it only fetches a timestamp. */
  protected transact(reads: readonly string[], writes: readonly TxnWrite[], context: CaptureContext): void {
    this.txn = { reads, writes };
    this.batch.request = requestNumber(context);
    transaction.begin(this.batch, this.host(context), context.ctx);
  }

  /** Sends a request to the leader of the Region that holds all of `keys`, which are encoded. */
  protected call(keys: readonly string[], body: Message, context: CaptureContext): void {
    this.txn = null;
    this.batch.request = requestNumber(context);
    const spec = { encodedKey: keys[0] ?? '', keys, body, readOnly: false, tag: 0, pinned: 0 } as const;
    this.tikv.call(this.batch, spec, this.host(context), context.ctx);
  }

  protected sendToObjectStore(request: Unsent<ObjectRequest>, context: CaptureContext): void {
    const bytes = REQUEST_BYTES + ('body' in request ? request.body.length : 0);
    this.store.send({ ...request, bytes, id: requestNumber(context) }, context);
  }

  /**
   * Sets a service safe point, so that GC keeps every version that a read at `ts` or later needs. If GC has passed `ts`, the tool refuses
   * to run.
   */
  protected setServiceSafePoint(ts: Ts, ttlUs: number, context: CaptureContext): void {
    const { process: service } = this.options;
    this.pendingSafePoint = {
      request: { kind: 'pd.update-safe-point', bytes: 48, service, ts, ttlUs, id: context.ids.next() },
      tries: 0,
    };
    this.sendSafePointRequest(context);
  }

  protected sleep(us: number, context: CaptureContext): void {
    setTimer(context, us, 'ticdc.sink');
  }

  /* ---- progress and outcome ----------------------------------------------------------------------- */

  protected update(change: Partial<State>): void {
    this.state = { ...this.state, ...change };
  }

  protected enter(phase: RecoveryPhase, keys: number, { ctx }: CaptureContext): void {
    ctx.trace({ kind: 'recovery.phase', process: ctx.self, phase, keys });
  }

  protected giveUp(how: 'refused' | 'failed', reason: RecoveryToolError, context: CaptureContext): void {
    this.end({ kind: `recovery.${how}`, process: context.ctx.self, way: this.name, reason }, context);
  }

  protected end(event: RecoveryEvent, { ctx }: CaptureContext): void {
    ctx.sometimes('recovery.ended', event.kind === 'recovery.ended');
    ctx.sometimes('recovery.backup-restored', event.kind === 'backup.restored');
    this.hasExited = true;
    ctx.trace(event);
  }

  /* ---- for subclasses with their own components --------------------------------------------------- */

  /** Handles a message. Returns false if it is not a response to one of this class's requests. */
  protected handleMessage(from: ProcessId, message: Message, context: CaptureContext): boolean {
    if (message.kind === 'pd.update-safe-point-response')
      this.onSafePointResponse(message as UpdateSafePointResponse, context);
    else if (this.store.takes(from, message))
      this.onReply({ ...(message as ObjectResponse), to: 'store' }, context);
    else return this.tikv.receive(from, message, this.host(context), context.ctx);
    return true;
  }

  protected onTimer(timer: CaptureTimer, context: CaptureContext): void {
    const innerTimer = timer.due as ClientTimer | SleptTimer | undefined;
    if (timer.kind === 'ticdc.sink-tick') this.tick(context);
    else if (innerTimer === undefined) this.onReply({ to: 'sleep' }, context);
    else if (innerTimer.kind !== 'txn.slept') this.tikv.timer(innerTimer, this.host(context), context.ctx);
    else if (innerTimer.request === this.batch.request)
      transaction.onWake(this.batch, this.host(context), context.ctx);
  }

  protected tick(context: CaptureContext): void {
    const [, error] = this.store.failure;
    if (!this.store.tick(context))
      this.giveUp('failed', error === undefined ? ['tool.no-store'] : ['tool.store-error', error], context);
    this.sendSafePointRequest(context);
    this.tikv.sweep(this.host(context), context.ctx);
    setTimer(context, context.env.config.ticdc.sinkTickUs, 'ticdc.sink-tick');
  }

  protected copyInto<T extends Tool<Options, State>>(copy: T): T {
    copy.state = this.state;
    copy.tikv = this.tikv.clone();
    copy.batch = this.batch.clone();
    copy.hasExited = this.hasExited;
    copy.startCount = this.startCount;
    copy.ids = this.ids.clone();
    copy.router = new Map(this.router);
    copy.store = this.store.clone();
    copy.txn = this.txn;
    copy.pendingSafePoint = this.pendingSafePoint;
    return copy;
  }

  /**
   * Returns a `CaptureContext`, so that this recovery tool can reuse a capture's components. It has no lease and no owner, and its upstream
   * and downstream are the same cluster.
   */
  protected context(ctx: ActorContext): CaptureContext {
    const { process, pd, config, rules, safeIntervalFor } = this.options;
    const [first = ''] = pd;
    const env = {
      process,
      config,
      rules,
      incarnation: this.startCount,
      capture: `${process}#${this.startCount}`,
      upstreamPd: first,
      upstreamPdMembers: pd,
      recoveryPd: first,
      safeIntervalFor,
    };
    return { ctx, env, ids: this.ids, router: this.router };
  }

  /** Sends the pending safe point request to the next PD member. Each tick tries another, until the leader responds. */
  private sendSafePointRequest({ ctx }: CaptureContext): void {
    if (this.pendingSafePoint === null) return;
    const { request, tries } = this.pendingSafePoint;
    const { pd } = this.options;
    ctx.send(pd[tries % pd.length] ?? '', request);
    this.pendingSafePoint = { request, tries: tries + 1 };
  }

  private onSafePointResponse({ id, refused, min }: UpdateSafePointResponse, context: CaptureContext): void {
    const request = this.pendingSafePoint?.request;
    if (request?.id !== id) return;
    this.pendingSafePoint = null;
    if (refused) this.giveUp('refused', ['tool.collected', request.ts, min], context);
    else this.onReply({ to: 'hold' }, context);
  }

  private host(context: CaptureContext): TxnWriterHost {
    const scope = { table: this.name, changefeed: this.name, span: '', token: 0 };
    return this.txn === null ? new CallHost(context, scope, this) : new TxnWriterHost(context, scope, this);
  }
}

/** The TiKV client's callbacks for `Tool.call`. They pass the store's response straight to the recovery tool, not to a transaction. */
class CallHost extends TxnWriterHost {
  constructor(
    context: CaptureContext,
    scope: SpanScope,
    private readonly tool: TxnWriter & Pick<Tool, 'onReply'>,
  ) {
    super(context, scope, tool);
  }

  override onAnswered({ bounds }: Call, answer: Answer): void {
    this.tool.onReply({ to: 'call', answer, bounds }, this.context);
  }

  override onSpansRegions(_call: Call, bounds: KeyRange): void {
    this.tool.onReply({ to: 'call', answer: null, bounds }, this.context);
  }

  /**
   * Throws, since the TiKV client never gives up a tool's request: a tool has no deadline, and writes only data that a store has accepted
   * before.
   */
  override onGaveUp({ spec }: Call): void {
    throw new AssertionError(`a tool's ${spec.body.kind} was given up`);
  }
}
