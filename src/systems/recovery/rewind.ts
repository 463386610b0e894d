import { decodeJob } from '../../model/catalogue.ts';
import type { CommittedDdlJob } from '../../model/catalogue.ts';
import type { ChangefeedId } from '../../model/ids.ts';
import { ddlJobKey } from '../../model/record-key.ts';
import { FLASHBACK_SYNCPOINTS_MAX, readSyncpoint } from '../../model/recovery.ts';
import type { SyncpointPair } from '../../model/recovery.ts';
import { US_PER_S } from '../../model/time.ts';
import { TS_ZERO } from '../../model/ts.ts';
import type { Ts } from '../../model/ts.ts';
import type { RecoveryToolError } from '../../model/words/tools.ts';
import type { CaptureContext } from '../ticdc/capture-context.ts';
import type { Span } from '../ticdc/msg.ts';
import { carriesJob } from '../ticdc/span.ts';
import { indexKey, pointKey, readIndexRow } from '../ticdc/syncpoint.ts';
import type { Reply, ToolOptions } from './tool.ts';
import { Tool } from './tool.ts';

export interface RewindOptions extends ToolOptions {
  /** The changefeed whose syncpoints are used. */
  readonly changefeed: ChangefeedId;
  /** The changefeed's key range. */
  readonly span: Span;
  /**
   * The highest schema version in the DDL job table. Transactions here cannot scan, so the job of each version up to it is read by its key.
   */
  readonly schemaVersion: number;
}

export interface RewindState {
  readonly step: 'index' | 'rows' | 'hold' | 'work';
  readonly pair: SyncpointPair;
  /** A timestamp from after all other writers had stopped. Every later write belongs to this undo or flashback. */
  readonly startTs: Ts;
  /** The changefeed's schema changes that the cluster has executed, sorted by their upstream commit ts. */
  readonly jobs: readonly CommittedDdlJob[];
}

export const REWIND_START: RewindState = {
  step: 'index',
  pair: { primaryTs: TS_ZERO, secondaryTs: TS_ZERO },
  startTs: TS_ZERO,
  jobs: [],
};

/** The TTL of the tool's service safe point. It outlasts the tool, so that a second run finds the same versions. */
const SAFE_POINT_TTL_US = 600 * US_PER_S;

/**
 * The base class of undo and flashback, which return a downstream cluster to a syncpoint. Only the last step writes anything (P is a
 * syncpoint's primary ts, and S its secondary ts):
 *
 *     tables of syncpoints and jobs ──▶ a pair (P, S) ──▶ PD keeps the versions of S ──▶ back to S
 */
export abstract class Rewind<Options extends RewindOptions, State extends RewindState> extends Tool<
  Options,
  State
> {
  /** `tso` is the secondary ts of the syncpoint to return to, or null for the newest syncpoint. */
  constructor(
    private readonly method: 'undo' | 'flashback',
    options: Options,
    state: State,
    private readonly tso: Ts | null,
  ) {
    super(method, options, state);
  }

  /** Handles PD's reply to the safe point request, and every later reply. */
  protected abstract work(reply: Reply, context: CaptureContext): void;

  /** Returns the reason why `jobs` prevent a return to the syncpoint `pair`, or null if they do not. */
  protected abstract ddlConflict(
    pair: SyncpointPair,
    jobs: readonly CommittedDdlJob[],
  ): RecoveryToolError | null;

  protected begin(context: CaptureContext): void {
    this.transact([indexKey(this.options.changefeed)], [], context);
  }

  onReply(reply: Reply, context: CaptureContext): void {
    const { process, changefeed, schemaVersion } = this.options;
    const { step, pair } = this.state;
    if (reply.to === 'hold') {
      this.state = { ...this.state, step: 'work' };
      context.ctx.trace({
        kind: 'recovery.began',
        process,
        way: this.method,
        changefeed,
        claimedTs: pair.primaryTs,
      });
    }
    if (reply.to !== 'transact' || step === 'work') this.work(reply, context);
    else if (step === 'rows') this.choose(reply.values, reply.startTs, context);
    else {
      this.state = { ...this.state, step: 'rows' };
      const recentSyncpointsMs = readIndexRow(reply.values[0] ?? null).slice(-FLASHBACK_SYNCPOINTS_MAX);
      const jobs = Array.from({ length: schemaVersion }, (_, i) => ddlJobKey(i + 1));
      this.transact([...jobs, ...recentSyncpointsMs.map((ms) => pointKey(changefeed, ms))], [], context);
    }
  }

  protected done(context: CaptureContext): void {
    this.end(
      {
        kind: 'recovery.ended',
        process: this.options.process,
        way: this.method,
        claimedTs: this.state.pair.primaryTs,
      },
      context,
    );
  }

  /**
   * Chooses the syncpoint to return to and holds GC at it, or exits with a refusal. `rows` has the DDL jobs' rows, then the syncpoints'.
   */
  private choose(rows: readonly (string | null)[], startTs: Ts, context: CaptureContext): void {
    const { schemaVersion, span } = this.options;
    const jobs = rows
      .slice(0, schemaVersion)
      .flatMap((value) => (value === null ? [] : [decodeJob(value) as CommittedDdlJob]))
      .filter((job) => carriesJob(span, job))
      .toSorted((a, b) => a.ts - b.ts);
    const pairs = rows.slice(schemaVersion).flatMap((value) => readSyncpoint(value ?? '') ?? []);
    const newestSecondaryTs = pairs.at(-1)?.secondaryTs;
    const tso = this.tso ?? newestSecondaryTs ?? TS_ZERO;
    const pair = pairs.find(({ secondaryTs }) => secondaryTs === tso);
    const conflictError = pair === undefined ? null : this.ddlConflict(pair, jobs);
    if (tso > startTs) this.giveUp('refused', ['tool.future'], context);
    else if (newestSecondaryTs === undefined) this.giveUp('refused', ['tool.no-syncpoint'], context);
    else if (pair === undefined)
      this.giveUp('refused', ['tool.not-a-syncpoint', tso, newestSecondaryTs], context);
    else if (conflictError !== null) this.giveUp('refused', conflictError, context);
    else {
      this.state = { ...this.state, step: 'hold', pair, startTs, jobs };
      this.setServiceSafePoint(tso, SAFE_POINT_TTL_US, context);
    }
  }
}
