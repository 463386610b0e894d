import { must } from '../../base/assert.ts';
import { hash32 } from '../../base/hash.ts';
import type { AwaitedReply } from '../../model/awaited.ts';
import { ruleOn, type RuleSet } from '../../model/config.ts';
import type { ChangefeedId, ProcessId } from '../../model/ids.ts';
import { syncpointKey } from '../../model/record-key.ts';
import { syncpointValue } from '../../model/recovery.ts';
import { US_PER_MS } from '../../model/time.ts';
import { composeTs, logicalOf, physicalMs, type Ts } from '../../model/ts.ts';
import type { Message } from '../../sim/actor.ts';
import { TikvClient } from '../tikv-client/client.ts';
import type { ClientTimer } from '../tikv-client/client.ts';
import type { TxnOutcome, TxnPlan, TxnWrite } from '../tikv-client/txn/host.ts';
import { workOf } from '../tikv-client/txn/send.ts';
import { transaction } from '../tikv-client/txn/transaction.ts';
import { awaitedLocks } from '../tikv-client/txn/work.ts';
import type { CaptureContext } from './capture-context.ts';
import type { ChangefeedStatus } from './keys.ts';
import type { ChangefeedSpec } from './msg.ts';
import { Batch } from './sinks/tikv/sink-host.ts';
import { TxnWriterHost } from './sinks/tikv/txn-writer.ts';
import type { SleptTimer, TxnWriter } from './sinks/tikv/txn-writer.ts';

const LOCK_TTL_MS = 3_000;

/** Returns the key of the syncpoint row for the physical time `ms`. */
export function pointKey(changefeed: ChangefeedId, ms: number): string {
  return syncpointKey(hash32(changefeed), ms);
}

/**
 * Returns the key of the row that lists all syncpoints. Transactions here read only single keys, so this row serves as the table's index.
 */
export function indexKey(changefeed: ChangefeedId): string {
  return pointKey(changefeed, 0);
}

/** Parses the index row into the syncpoints' times in ms, oldest first. */
export function readIndexRow(value: string | null): readonly number[] {
  return value === null ? [] : value.split(',').map(Number);
}

/**
 * Writes syncpoints, which are pairs of timestamps at which the upstream and downstream clusters have equal data
 * (tiflow: cdc/owner/changefeed.go, cdc/syncpointstore):
 *
 *     barrier = the next multiple of the interval ──in heartbeats──▶ tables let nothing later pass
 *     stored checkpoint = barrier ──▶ one transaction downstream: (barrier, its own start ts) ──▶ the next barrier
 *
 * A new owner may try to write a syncpoint again after later rows have gone downstream, so the existing row is kept (R-SYNCPOINT-KEEP). If
 * `syncpointAlign` is `resolved`, the barrier instead follows the resolved ts stored in etcd, and stops at its current value when a
 * syncpoint is due.
 */
export class Syncpoints implements TxnWriter {
  batch = new Batch(0);
  private writing = false;
  /**
   * If `syncpointAlign` is `resolved`, the time at which the barrier stops at the next syncpoint (monotonic µs). Null once it has stopped.
   */
  private dueUs: number | null = null;

  private constructor(
    private readonly spec: ChangefeedSpec,
    private readonly everyMs: number,
    private next: Ts,
    private readonly rules: RuleSet,
    private readonly pointsMax: number,
    readonly tikv: TikvClient,
  ) {}

  /** Creates the writer for a changefeed with syncpoints. `checkpoint` is the changefeed's stored checkpoint. */
  static from(spec: ChangefeedSpec, checkpoint: Ts, { env, ctx }: CaptureContext): Syncpoints {
    const syncpointIntervalUs = must(spec.syncpointIntervalUs, 'interval of syncpoints');
    const intervalMs = Math.floor(syncpointIntervalUs / US_PER_MS);
    const checkpointCeilMs = physicalMs(checkpoint) + (logicalOf(checkpoint) > 0 ? 1 : 0);
    const next = composeTs(Math.ceil(checkpointCeilMs / intervalMs) * intervalMs, 0);
    const tikv = new TikvClient(env.recoveryPdMembers ?? [env.recoveryPd], env.config.client);
    const points = new Syncpoints(spec, intervalMs, next, env.rules, ctx.limit('ticdc.syncpoints'), tikv);
    if (spec.syncpointAlign === 'resolved') points.dueUs = ctx.monotonicUs() + syncpointIntervalUs;
    return points;
  }

  /** The ts of the next syncpoint. No later row goes downstream until that syncpoint is written. */
  get barrier(): Ts {
    return this.next;
  }

  get awaited(): readonly AwaitedReply[] {
    return this.writing ? [...awaitedLocks(this.batch.work), ...this.tikv.awaited()] : [];
  }

  get plan(): TxnPlan {
    return { reads: [indexKey(this.spec.id)], lockTtlMs: LOCK_TTL_MS, asyncCommit: false, keepAlive: false };
  }

  /**
   * Writes a syncpoint once the checkpoint reaches it. `checkpoint` and `resolved` are the values stored in etcd, so the next owner knows
   * how far rows may have gone.
   */
  tick(
    { checkpoint, resolved }: Pick<ChangefeedStatus, 'checkpoint' | 'resolved'>,
    context: CaptureContext,
  ): void {
    const host = this.host(context);
    this.tikv.sweep(host, context.ctx);
    if (this.dueUs !== null) {
      this.next = resolved;
      if (context.ctx.monotonicUs() < this.dueUs || physicalMs(resolved) === 0) return;
      this.dueUs = null;
    }
    if (this.writing || checkpoint !== this.next) return;
    context.ctx.sometimes('syncpoint.due');
    this.writing = true;
    this.begin(host, context);
  }

  /** Handles a response from the downstream cluster. Returns false if the message is not for this writer. */
  receive(from: ProcessId, message: Message, context: CaptureContext): boolean {
    return this.tikv.receive(from, message, this.host(context), context.ctx);
  }

  timer(due: object, context: CaptureContext): void {
    const timer = due as ClientTimer | SleptTimer;
    const host = this.host(context);
    if (timer.kind !== 'txn.slept') this.tikv.timer(timer, host, context.ctx);
    else if (timer.request === this.batch.request) transaction.onWake(this.batch, host, context.ctx);
  }

  disconnected(peer: ProcessId, context: CaptureContext): void {
    this.tikv.disconnected(peer, this.host(context), context.ctx);
  }

  /** Returns the writes that add the syncpoint, like `INSERT IGNORE`, and delete those older than the retention. */
  writes([index = null]: readonly (string | null)[]): readonly TxnWrite[] {
    const { id, syncpointRetentionUs = Infinity } = this.spec;
    const syncpointMs = physicalMs(this.next);
    const knownPoints = readIndexRow(index);
    // Skip the write if this syncpoint or a later one exists. A deposed owner may retry an old syncpoint that has since expired and been
    // deleted.
    if (knownPoints.some((other) => other >= syncpointMs) && ruleOn(this.rules, 'R-SYNCPOINT-KEEP'))
      return [];
    const keptPoints = [...new Set([...knownPoints, syncpointMs])]
      .filter((other) => (syncpointMs - other) * US_PER_MS <= syncpointRetentionUs)
      .slice(-this.pointsMax);
    const value = syncpointValue({ primaryTs: this.next, secondaryTs: workOf(this.batch).startTs });
    return [
      { op: 'put', key: indexKey(id), value: keptPoints.join(',') },
      { op: 'put', key: pointKey(id, syncpointMs), value },
      ...knownPoints
        .filter((other) => !keptPoints.includes(other))
        .map((other): TxnWrite => ({ op: 'delete', key: pointKey(id, other), value: null })),
    ];
  }

  onEnded(how: TxnOutcome, host: TxnWriterHost, context: CaptureContext): void {
    const { startTs, mutations, values } = workOf(this.batch);
    this.tikv.forget(this.batch);
    if (how !== 'acked') {
      this.begin(host, context);
      return;
    }
    const { ctx } = context;
    ctx.reaches('ticdc.syncpoints', readIndexRow(values[0] ?? null).length);
    const syncpoint = { changefeed: this.spec.id, primaryTs: this.next };
    if (mutations.length > 0) ctx.trace({ kind: 'syncpoint.written', ...syncpoint, secondaryTs: startTs });
    else ctx.trace({ kind: 'syncpoint.repeated', ...syncpoint, ignoredTs: startTs });
    ctx.sometimes('syncpoint.written', mutations.length > 0);
    ctx.sometimes('syncpoint.repeated-by-next-owner', mutations.length === 0);
    this.writing = false;
    if (this.spec.syncpointAlign === 'resolved') this.dueUs = ctx.monotonicUs() + this.everyMs * US_PER_MS;
    else this.next = composeTs(physicalMs(this.next) + this.everyMs, 0);
  }

  clone(): Syncpoints {
    const copy = new Syncpoints(
      this.spec,
      this.everyMs,
      this.next,
      this.rules,
      this.pointsMax,
      this.tikv.clone(),
    );
    copy.dueUs = this.dueUs;
    copy.batch = this.batch.clone();
    copy.writing = this.writing;
    return copy;
  }

  /** The key that routes timers back to this writer. */
  get table(): string {
    return `syncpoint/${this.spec.id}`;
  }

  private begin(host: TxnWriterHost, context: CaptureContext): void {
    this.batch.request = host.nextRequest();
    transaction.begin(this.batch, host, context.ctx);
  }

  private host(context: CaptureContext): TxnWriterHost {
    return new TxnWriterHost(
      context,
      { table: this.table, changefeed: this.spec.id, span: '', token: 0 },
      this,
    );
  }
}
