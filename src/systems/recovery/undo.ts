import { ddlVerbAndTable } from '../../model/catalogue.ts';
import type { CommittedDdlJob } from '../../model/catalogue.ts';
import type { UndoRecoveryRow } from '../../model/frame.ts';
import type { ProcessId } from '../../model/ids.ts';
import { isRecordKey, isSyncpointKey } from '../../model/record-key.ts';
import type { SyncpointPair, UndoMode } from '../../model/recovery.ts';
import { readableValue, type Table } from '../../model/table-row.ts';
import type { SimTime } from '../../model/time.ts';
import { TS_ZERO } from '../../model/ts.ts';
import type { RecoveryToolError } from '../../model/words/tools.ts';
import type { ActorContext, Message } from '../../sim/actor.ts';
import type { ScanRegionsResponse } from '../pd/msg.ts';
import type { CaptureContext, CaptureTimer } from '../ticdc/capture-context.ts';
import { StreamFlowControl } from '../ticdc/flow-control.ts';
import { KvClient } from '../ticdc/kv-client.ts';
import { LockResolver } from '../ticdc/lock-resolver.ts';
import { Sorter } from '../ticdc/sorter.ts';
import { pdTimeoutUs } from '../tikv-client/pd-link.ts';
import type { CdcEventBatch, CdcResolved, CdcRow } from '../tikv/msg.ts';
import type { Inverse } from './inverse.ts';
import { inversesOf, sqlOfInverses } from './inverse.ts';
import { Rewind, REWIND_START } from './rewind.ts';
import type { RewindOptions, RewindState } from './rewind.ts';
import type { Reply } from './tool.ts';

export interface UndoOptions extends RewindOptions {
  /** The tables that the cluster began with. */
  readonly tables: readonly Table[];
  readonly mode: UndoMode;
}

/** The number of inverse transactions that the page shows, and the number of rows of each. */
const DISPLAY_LIMITS = { txns: 4, rows: 10 };

interface UndoState extends RewindState {
  readonly txns: readonly (readonly Inverse[])[];
  /** The number of inverse transactions that have begun. */
  readonly begun: number;
  /** The time at which the current phase (reading the changes, or writing their inverses) began. Null before reading begins. */
  readonly since: SimTime | null;
}

/**
 * Reverts a downstream cluster to its last syncpoint S, using that cluster's own change log (proposed as `cdc cli undo` in tiflow#2352,
 * never built):
 *
 *     changes after S, with their old values ──▶ puller, sorter ──▶ their inverses ──▶ written back
 *
 * After a crash, the tool reads its own writes as further changes, and so ends in the same state. It leaves keys outside the changefeed
 * alone.
 */
export class Undo extends Rewind<UndoOptions, UndoState> {
  private kvClient: KvClient | null = null;
  private sorter = new Sorter();
  private flowControl = new StreamFlowControl();
  private resolver = new LockResolver();

  constructor(options: UndoOptions) {
    super('undo', options, { ...REWIND_START, txns: [], begun: 0, since: null }, null);
  }

  /** The inverse transactions as SQL, or '' until the tool has read the changes. */
  get sql(): string {
    return sqlOfInverses(this.state.txns, { initial: this.options.tables, jobs: this.state.jobs });
  }

  /** Returns the tool's progress for display, or null until it has found its syncpoint. */
  progress(isWorking: boolean): UndoRecoveryRow | null {
    const { txns, begun, since } = this.state;
    if (since === null) return null;
    const first = Math.max(0, Math.min(begun - 2, txns.length - DISPLAY_LIMITS.txns));
    const inverses = txns
      .slice(first, first + DISPLAY_LIMITS.txns)
      .map((rows, i): UndoRecoveryRow['inverses'][number] => {
        const number = first + i + 1;
        const unfinishedState = number === begun && isWorking ? 'running' : 'next';
        return {
          number,
          state: number < begun ? 'done' : unfinishedState,
          ts: rows[0]?.ts ?? TS_ZERO,
          count: rows.length,
          rows: rows.slice(0, DISPLAY_LIMITS.rows).map(({ key, value, oldValue }) => ({
            key,
            value: readableValue(key, value),
            oldValue: readableValue(key, oldValue),
          })),
        };
      });
    const phase = begun === 0 ? 'reads' : 'writes';
    return {
      mode: this.options.mode,
      phase: isWorking ? phase : 'over',
      since,
      total: txns.length,
      inverses,
    };
  }

  override disconnected(peer: ProcessId, ctx: ActorContext): void {
    const context = this.context(ctx);
    this.flowControl.reset(peer);
    this.kvClient?.onDisconnected(peer, context);
    this.resolver.disconnected(peer, this.subscriptions, context);
    super.disconnected(peer, ctx);
  }

  override clone(): Undo {
    const copy = this.copyInto(this.fresh());
    copy.kvClient = this.kvClient?.clone() ?? null;
    copy.sorter = this.sorter.clone();
    copy.flowControl = this.flowControl.clone();
    copy.resolver = this.resolver.clone();
    return copy;
  }

  protected fresh(): Undo {
    return new Undo(this.options);
  }

  /**
   * Returns an error if a schema change follows the syncpoint, since undo as proposed (tiflow#2352) cannot revert one. A schema change with
   * the syncpoint's own commit ts counts too, because it may have been executed after the syncpoint was written.
   */
  protected ddlConflict(
    { primaryTs }: SyncpointPair,
    jobs: readonly CommittedDdlJob[],
  ): RecoveryToolError | null {
    const job = jobs.find(({ ts }) => ts >= primaryTs);
    return job === undefined ? null : ['tool.no-inverse', ...ddlVerbAndTable(job), job.ts, primaryTs];
  }

  protected work(reply: Reply, context: CaptureContext): void {
    if (reply.to === 'transact') {
      this.writeNext(context);
      return;
    }
    this.enter('read-changes', 0, context);
    this.update({ since: context.ctx.monotonicUs() });
    this.kvClient = new KvClient(this.name, this.name, this.options.span, this.state.pair.secondaryTs);
    this.kvClient.start(context);
    // A capture that crashed during a commit may have left locks, which hold back the resolved ts.
    this.resolver.start(context);
  }

  protected override handleMessage(from: ProcessId, message: Message, context: CaptureContext): boolean {
    const typedMessage = message as CdcEventBatch | CdcResolved | ScanRegionsResponse;
    if (typedMessage.kind !== 'cdc.events' && typedMessage.kind !== 'cdc.resolved')
      return (
        super.handleMessage(from, message, context) ||
        this.resolver.receive(from, message, this.subscriptions, context) ||
        (typedMessage.kind === 'pd.scan-regions-response' &&
          this.kvClient?.onScanRegions(typedMessage, context) === true)
      );
    this.flowControl.take(from, typedMessage.bytes, typedMessage.stream, context);
    if (typedMessage.kind === 'cdc.events') this.kvClient?.onEvents(typedMessage, this.sorter, context);
    else
      for (const request of typedMessage.requestIds)
        this.kvClient?.onResolved(request, typedMessage.ts, context);
    this.maybeInvert(context);
    return true;
  }

  protected override onTimer(timer: CaptureTimer, context: CaptureContext): void {
    if (timer.kind === 'ticdc.kv-retry') this.kvClient?.onRetry(timer.id, context);
    else if (timer.kind === 'ticdc.resolve-locks') this.resolver.tick(this.subscriptions, context);
    else if (timer.kind === 'ticdc.lock-resolver')
      this.resolver.timer(timer.due ?? {}, this.subscriptions, context);
    else super.onTimer(timer, context);
  }

  protected override tick(context: CaptureContext): void {
    this.kvClient?.checkTimeouts(pdTimeoutUs(context.env.config.client), context);
    super.tick(context);
  }

  /** Computes the inverse transactions and starts to write them, once all changes up to this undo's start ts have arrived. */
  private maybeInvert(context: CaptureContext): void {
    const { kvClient, sorter } = this;
    const { rules, mode } = this.options;
    if (kvClient === null || !kvClient.frontier.initialized || kvClient.frontier.min < this.state.startTs)
      return;
    kvClient.close(context);
    this.kvClient = null;
    sorter.raiseGate(this.state.startTs);
    const changes: CdcRow[] = [];
    for (let row = sorter.next(rules); row !== null; row = sorter.next(rules))
      if (isRecordKey(row.key) && !isSyncpointKey(row.key)) changes.push(row);
    const txns = inversesOf(changes, mode, context.ctx.limit('recovery.undo-batch'));
    context.ctx.sometimes('limit.recovery.undo-batch', mode !== 'reverse' && txns.length > 1);
    this.update({ txns, since: context.ctx.monotonicUs() });
    this.enter('write-back', this.state.txns.flat().length, context);
    this.writeNext(context);
  }

  private writeNext(context: CaptureContext): void {
    const { txns, begun } = this.state;
    const rows = txns[begun];
    this.update({ begun: begun + 1 });
    if (rows === undefined) this.done(context);
    else
      this.transact(
        [],
        rows.map(({ key, value }) => ({ op: value === null ? 'delete' : 'put', key, value })),
        context,
      );
  }

  private get subscriptions() {
    return this.kvClient?.subscriptions ?? [];
  }
}
