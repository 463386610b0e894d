import { ruleOn } from '../../model/config.ts';
import type { ChangefeedId } from '../../model/ids.ts';
import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import { physicalMs, TS_MAX, TS_ZERO } from '../../model/ts.ts';
import type { Ts } from '../../model/ts.ts';
import type { ChangefeedStateReason } from '../../model/words/servers.ts';
import type { UpdateSafePoint, UpdateSafePointResponse } from '../pd/msg.ts';
import { pdTimeoutUs } from '../tikv-client/pd-link.ts';
import type { CaptureContext } from './capture-context.ts';

export const R_GC_SAFEPOINT = 'R-GC-SAFEPOINT';

const GC_SERVICE_ID = 'tikvcdc';
/** The TTL of the service safe point for a changefeed that is being created or resumed (TiCDC, ensureTTL). */
const ENSURE_TTL_US = 3_600 * US_PER_S;

/** The occasion on which a changefeed sets its own service safe point before it runs. */
export type EnsureReason = 'creating' | 'resuming';

/** The result of checking whether GC still allows a changefeed to start at `start`. */
export interface Ensured {
  readonly start: Ts;
  /** True once PD has responded. */
  readonly answered: boolean;
  /** The reason that the data may already be collected, or null if PD keeps it. */
  readonly lost: ChangefeedStateReason | null;
}

interface Ensure extends Ensured {
  readonly service: string;
  readonly id: number;
  readonly sentAtUs: number;
}

/**
 * Sets service safe points so that GC keeps the data that changefeeds still need, and detects when it was collected anyway
 * (tiflow: pkg/txnutil/gc):
 *
 *     create, resume ──▶ the changefeed's own safe point, start − 1 ──refused──▶ ErrStartTsBeforeGC
 *     periodically   ──▶ the safe point "tikvcdc", lowest checkpoint − 1 ──▶ PD returns the lowest safe point of all:
 *         this one ──▶ nothing is lost, unless a checkpoint is older than the TTL (ErrGCTTLExceeded)
 *         another  ──▶ a checkpoint at or below it may have lost its data (ErrSnapshotLostByGC)
 *
 * With the rule R-GC-SAFEPOINT off, no safe point is set, so no loss is detected.
 */
export class GcManager {
  private updateAtUs = 0;
  private lastRequest = { id: 0, ts: TS_ZERO };
  private blocksGc = false;
  private safePoint = TS_ZERO;
  private ensures = new Map<ChangefeedId, Ensure>();
  /** The changefeeds' own safe points that are to be released after the next update of the shared one. */
  private toRelease: readonly string[] = [];

  /**
   * Sets a service safe point for one changefeed that is to start at `start`, and returns the result so far. Later calls resend the request
   * until PD responds, and keep the first call's `start`.
   */
  ensure(changefeed: ChangefeedId, reason: EnsureReason, start: Ts, context: CaptureContext): Ensured {
    if (!ruleOn(context.env.rules, R_GC_SAFEPOINT)) return { start, answered: true, lost: null };
    const existingEnsure = this.ensures.get(changefeed);
    const sentAtUs = context.ctx.monotonicUs();
    if (existingEnsure !== undefined) {
      if (existingEnsure.answered) return existingEnsure;
      if (
        existingEnsure.id !== 0 &&
        sentAtUs - existingEnsure.sentAtUs < pdTimeoutUs(context.env.config.client)
      )
        return existingEnsure;
    }
    const id = context.ids.next();
    const service = serviceOf(reason, changefeed);
    const ensure: Ensure = {
      start: existingEnsure?.start ?? start,
      answered: false,
      lost: null,
      service,
      id,
      sentAtUs,
    };
    this.ensures.set(changefeed, ensure);
    this.ask(service, ensure.start, ENSURE_TTL_US, id, context);
    return ensure;
  }

  /** Schedules the release of a changefeed's own safe point once it runs or has failed. The shared safe point is updated first. */
  releaseOwnSafePoint(changefeed: ChangefeedId): void {
    const existingEnsure = this.ensures.get(changefeed);
    if (existingEnsure === undefined) return;
    this.ensures.delete(changefeed);
    this.toRelease = [...this.toRelease, existingEnsure.service];
    this.updateAtUs = 0;
  }

  /**
   * Updates the service safe point that all changefeeds share, when that is due. `checkpoints` are those of all changefeeds that run or can
   * be resumed.
   */
  tick(checkpoints: readonly Ts[], context: CaptureContext): void {
    const nowUs = context.ctx.monotonicUs();
    if (!ruleOn(context.env.rules, R_GC_SAFEPOINT) || nowUs < this.updateAtUs) return;
    let oldestTs = TS_MAX;
    for (const checkpoint of checkpoints) if (checkpoint < oldestTs) oldestTs = checkpoint;
    const { gcTtlUs, gcUpdateUs } = context.env.config.ticdc;
    this.updateAtUs = nowUs + gcUpdateUs;
    // Without any changefeed, the safe point is TS_MAX, which holds nothing back.
    this.lastRequest = { id: context.ids.next(), ts: before(oldestTs) };
    this.ask(GC_SERVICE_ID, oldestTs, gcTtlUs, this.lastRequest.id, context);
    for (const service of this.toRelease) this.ask(service, TS_ZERO, 0, context.ids.next(), context);
    this.toRelease = [];
  }

  /** Handles PD's response. Returns the changefeed whose own safe point it is about, or null for any other response. */
  onAnswer({ id, min, refused }: UpdateSafePointResponse): ChangefeedId | null {
    if (id === this.lastRequest.id) {
      this.safePoint = min;
      this.blocksGc = min === this.lastRequest.ts;
      return null;
    }
    for (const [changefeed, ensure] of this.ensures) {
      if (ensure.id !== id) continue;
      const lostReason: Ensured['lost'] = refused ? ['feed.start-collected', ensure.start, min] : null;
      this.ensures.set(changefeed, { ...ensure, answered: true, lost: lostReason });
      return changefeed;
    }
    return null;
  }

  /** Returns why GC prevents a changefeed from continuing at its checkpoint, or null if it does not. */
  lost(checkpoint: Ts, pdNow: Ts, context: CaptureContext): ChangefeedStateReason | null {
    if (!ruleOn(context.env.rules, R_GC_SAFEPOINT)) return null;
    if (!this.blocksGc)
      return checkpoint > this.safePoint ? null : ['feed.checkpoint-collected', checkpoint, this.safePoint];
    const { gcTtlUs } = context.env.config.ticdc;
    const ageUs = (physicalMs(pdNow) - physicalMs(checkpoint)) * US_PER_MS;
    return ageUs <= gcTtlUs ? null : ['feed.checkpoint-too-old', gcTtlUs];
  }

  /** Marks unanswered requests for resending after the connection to PD broke. */
  onPdDisconnected(): void {
    for (const [changefeed, ensure] of this.ensures) {
      if (!ensure.answered) this.ensures.set(changefeed, { ...ensure, id: 0 });
    }
  }

  clone(): GcManager {
    const copy = new GcManager();
    copy.updateAtUs = this.updateAtUs;
    copy.lastRequest = this.lastRequest;
    copy.blocksGc = this.blocksGc;
    copy.safePoint = this.safePoint;
    copy.ensures = new Map(this.ensures);
    copy.toRelease = this.toRelease;
    return copy;
  }

  /** Asks PD to set a service safe point at `start − 1`, or to release it if `ttlUs` is 0. */
  private ask(service: string, start: Ts, ttlUs: number, id: number, context: CaptureContext): void {
    const message: UpdateSafePoint = {
      kind: 'pd.update-safe-point',
      bytes: 48,
      service,
      ts: before(start),
      ttlUs,
      id,
    };
    context.ctx.send(context.env.upstreamPd, message);
  }
}

/** Returns the service name of a changefeed's own safe point. */
export function serviceOf(reason: EnsureReason, changefeed: ChangefeedId): string {
  return `${GC_SERVICE_ID}-${reason}-${changefeed}`;
}

function before(start: Ts): Ts {
  return start === TS_ZERO || start === TS_MAX ? start : ((start - 1) as Ts);
}
