import { ddlVerbAndTable } from '../../model/catalogue.ts';
import type { CommittedDdlJob } from '../../model/catalogue.ts';
import type { SyncpointPair } from '../../model/recovery.ts';
import type { KeyRange } from '../../model/region.ts';
import type { Ts } from '../../model/ts.ts';
import type { RecoveryToolError } from '../../model/words/tools.ts';
import type { CaptureContext } from '../ticdc/capture-context.ts';
import type { KvFlashback, KvFlashbackResponse, KvPrepareFlashback, Unrouted } from '../tikv/msg.ts';
import { Rewind, REWIND_START } from './rewind.ts';
import type { RewindOptions, RewindState } from './rewind.ts';
import type { Reply } from './tool.ts';

export interface FlashbackOptions extends RewindOptions {
  /** The ts to flash back to, or null for the secondary ts of the newest syncpoint. */
  readonly tso: Ts | null;
  /**
   * The flashback job that this process had begun before a crash, or null. It is kept because the syncpoint cannot be looked up again:
   * Regions that are prepared for a flashback serve no reads.
   */
  readonly job: RewindState | null;
}

interface FlashbackState extends RewindState {
  /** The key at which the current Region's request starts. */
  readonly key: string;
  readonly prepared: number;
  /** The commit ts of the flashback's writes. It is fetched once all Regions are prepared, and is null until then. */
  readonly commitTs: Ts | null;
}

const CALL_BYTES = 96;

/**
 * TiDB's part of `FLASHBACK CLUSTER TO TSO` (tidb: pkg/ddl/cluster.go). The stores rewrite the rows, so none passes through the tool:
 *
 *     each Region: prepare ──▶ a commit ts ──▶ each Region: flashback, batch by batch
 *
 * In TiDB, a flashback is a DDL job, which outlives the server that runs it and cannot be cancelled. So here the job survives a crash.
 */
export class Flashback extends Rewind<FlashbackOptions, FlashbackState> {
  constructor(options: FlashbackOptions) {
    super(
      'flashback',
      options,
      { ...(options.job ?? REWIND_START), key: '', prepared: 0, commitTs: null },
      options.tso,
    );
  }

  /** The flashback job that has begun and not finished, or null. */
  get job(): RewindState | null {
    const { step, pair } = this.state;
    return step === 'work' && !this.hasExited ? { ...REWIND_START, step, pair } : null;
  }

  protected fresh(): Flashback {
    return new Flashback(this.options);
  }

  protected override successor(): Flashback {
    return new Flashback({ ...this.options, job: this.job });
  }

  protected override begin(context: CaptureContext): void {
    if (this.job === null) super.begin(context);
    else this.onReply({ to: 'hold' }, context);
  }

  /**
   * Returns an error if a DDL job has the syncpoint's commit ts. TiDB refuses a ts at which a job was running, and the changefeed's owner
   * executes such a job while it writes the syncpoint. Later schema changes are no obstacle: they are reverted with the rows.
   */
  protected ddlConflict(
    { primaryTs, secondaryTs }: SyncpointPair,
    jobs: readonly CommittedDdlJob[],
  ): RecoveryToolError | null {
    const job = jobs.find(({ ts }) => ts === primaryTs);
    return job === undefined ? null : ['tool.job-under-way', ...ddlVerbAndTable(job), secondaryTs];
  }

  protected work(reply: Reply, context: CaptureContext): void {
    if (reply.to === 'call') this.onRegion(reply.answer as KvFlashbackResponse, reply.bounds, context);
    else if (reply.to === 'transact') this.onTs(reply.startTs, context);
    else this.startOver(context);
  }

  private startOver(context: CaptureContext): void {
    this.update({ prepared: 0, commitTs: null });
    this.enter('lock-regions', 0, context);
    this.transact([], [], context);
  }

  /**
   * Uses a new timestamp from PD as the start ts and begins to prepare the Regions or, once they are prepared, as the commit ts and begins
   * to rewrite them.
   */
  private onTs(ts: Ts, context: CaptureContext): void {
    const { prepared } = this.state;
    this.update(prepared === 0 ? { startTs: ts } : { commitTs: ts });
    context.ctx.sometimes('recovery.flashback-prepared', prepared > 0);
    if (prepared > 0) this.enter('rewrite', prepared, context);
    this.sendToRegion('', context);
  }

  private onRegion({ outcome }: KvFlashbackResponse, { endKey }: KeyRange, context: CaptureContext): void {
    const { key, prepared, commitTs } = this.state;
    if (commitTs === null) this.update({ prepared: prepared + 1 });
    context.ctx.sometimes('recovery.flashback-starts-over', outcome === 'FlashbackNotPrepared');
    // A Region is not prepared if it was split off after the prepare, or if it has finished its flashback and the response was lost.
    if (outcome === 'FlashbackNotPrepared') this.startOver(context);
    else if (outcome === 'more') this.sendToRegion(key, context);
    else if (endKey !== '') this.sendToRegion(endKey, context);
    else if (commitTs === null) this.transact([], [], context);
    else this.done(context);
  }

  private sendToRegion(key: string, context: CaptureContext): void {
    const { pair, startTs, commitTs } = this.state;
    const body: Unrouted<KvPrepareFlashback | KvFlashback> =
      commitTs === null
        ? { kind: 'kv.prepare-flashback' }
        : { kind: 'kv.flashback', version: pair.secondaryTs, startTs, commitTs };
    this.update({ key });
    this.call([key], { ...body, bytes: CALL_BYTES }, context);
  }
}
