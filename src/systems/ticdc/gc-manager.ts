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

const SERVICE = 'tikvcdc';
/** How long PD keeps what a changefeed needs that is being created or resumed (TiCDC, ensureTTL). */
const ENSURE_TTL_US = 3_600 * US_PER_S;

/** Why PD is asked to keep what one changefeed needs from `start` on, before it runs. */
export type EnsureReason = 'creating' | 'resuming';

/** Whether the changefeed can begin there. */
export interface Ensured {
  readonly start: Ts;
  /** PD has said whether it keeps what the changefeed needs. */
  readonly answered: boolean;
  /** Why it does not; null when it does. */
  readonly lost: ChangefeedStateReason | null;
}

interface Ensure extends Ensured {
  readonly service: string;
  readonly id: number;
  readonly sentAtUs: number;
}

/**
 * Keeps PD from collecting what the changefeeds still need, and notices where that was collected all the same
 * (tiflow: pkg/txnutil/gc):
 *
 *     created, resumed ──▶ an entry of its own, start − 1 ──refused──▶ ErrStartTsBeforeGC
 *     now and then     ──▶ entry "tikvcdc", smallest checkpoint − 1 ──▶ the smallest entry of all:
 *         this one ──▶ nothing is lost, unless a checkpoint is older than the TTL (ErrGCTTLExceeded)
 *         another  ──▶ what is not above it may be lost (ErrSnapshotLostByGC)
 *
 * Without R-GC-SAFEPOINT nothing is asked, and so nothing is noticed.
 */
export class GcManager {
  private updateAtUs = 0;
  private asked = { id: 0, ts: TS_ZERO };
  private blocksGc = false;
  private safePoint = TS_ZERO;
  private ensures = new Map<ChangefeedId, Ensure>();
  /** Entries of changefeeds that the common one covers from the next update on. */
  private covered: readonly string[] = [];

  /** Asks until PD has answered. The start that was asked for first counts. */
  ensure(changefeed: ChangefeedId, reason: EnsureReason, start: Ts, context: CaptureContext): Ensured {
    if (!ruleOn(context.env.rules, R_GC_SAFEPOINT)) return { start, answered: true, lost: null };
    const known = this.ensures.get(changefeed);
    const sentAtUs = context.ctx.monotonicUs();
    if (known !== undefined) {
      if (known.answered) return known;
      if (known.id !== 0 && sentAtUs - known.sentAtUs < pdTimeoutUs(context.env.config.client)) return known;
    }
    const id = context.ids.next();
    const service = serviceOf(reason, changefeed);
    const ensure: Ensure = {
      ...{ start: known?.start ?? start, answered: false, lost: null },
      ...{ service, id, sentAtUs },
    };
    this.ensures.set(changefeed, ensure);
    this.ask(service, ensure.start, ENSURE_TTL_US, id, context);
    return ensure;
  }

  /** The changefeed runs, or failed: its own entry goes once the common one has been brought up to date. */
  settle(changefeed: ChangefeedId): void {
    const known = this.ensures.get(changefeed);
    if (known === undefined) return;
    this.ensures.delete(changefeed);
    this.covered = [...this.covered, known.service];
    this.updateAtUs = 0;
  }

  /** `checkpoints`: of all changefeeds that may go on. */
  tick(checkpoints: readonly Ts[], context: CaptureContext): void {
    const nowUs = context.ctx.monotonicUs();
    if (!ruleOn(context.env.rules, R_GC_SAFEPOINT) || nowUs < this.updateAtUs) return;
    let oldest = TS_MAX;
    for (const checkpoint of checkpoints) if (checkpoint < oldest) oldest = checkpoint;
    const { gcTtlUs, gcUpdateUs } = context.env.config.ticdc;
    this.updateAtUs = nowUs + gcUpdateUs;
    // Without a changefeed this is above every timestamp, and holds nothing back.
    this.asked = { id: context.ids.next(), ts: before(oldest) };
    this.ask(SERVICE, oldest, gcTtlUs, this.asked.id, context);
    for (const service of this.covered) this.ask(service, TS_ZERO, 0, context.ids.next(), context);
    this.covered = [];
  }

  /** The changefeed of whom PD has answered whether it may begin; null when the answer was about all of them. */
  onAnswer({ id, min, refused }: UpdateSafePointResponse): ChangefeedId | null {
    if (id === this.asked.id) {
      this.safePoint = min;
      this.blocksGc = min === this.asked.ts;
      return null;
    }
    for (const [changefeed, ensure] of this.ensures) {
      if (ensure.id !== id) continue;
      const lost: Ensured['lost'] = refused ? ['feed.start-collected', ensure.start, min] : null;
      this.ensures.set(changefeed, { ...ensure, answered: true, lost });
      return changefeed;
    }
    return null;
  }

  /** Why a changefeed cannot go on from its checkpoint, null when it can. */
  lost(checkpoint: Ts, pdNow: Ts, context: CaptureContext): ChangefeedStateReason | null {
    if (!ruleOn(context.env.rules, R_GC_SAFEPOINT)) return null;
    if (!this.blocksGc)
      return checkpoint > this.safePoint ? null : ['feed.checkpoint-collected', checkpoint, this.safePoint];
    const { gcTtlUs } = context.env.config.ticdc;
    const ageUs = (physicalMs(pdNow) - physicalMs(checkpoint)) * US_PER_MS;
    return ageUs <= gcTtlUs ? null : ['feed.checkpoint-too-old', gcTtlUs];
  }

  /** Nothing asked so far will be answered. */
  onPdDisconnected(): void {
    for (const [changefeed, ensure] of this.ensures) {
      if (!ensure.answered) this.ensures.set(changefeed, { ...ensure, id: 0 });
    }
  }

  clone(): GcManager {
    const copy = new GcManager();
    copy.updateAtUs = this.updateAtUs;
    copy.asked = this.asked;
    copy.blocksGc = this.blocksGc;
    copy.safePoint = this.safePoint;
    copy.ensures = new Map(this.ensures);
    copy.covered = this.covered;
    return copy;
  }

  /** Everything above `start − 1`, or nothing any more where `ttlUs` is 0. */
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

/** The name under which PD keeps what one changefeed needs. */
export function serviceOf(reason: EnsureReason, changefeed: ChangefeedId): string {
  return `${SERVICE}-${reason}-${changefeed}`;
}

function before(start: Ts): Ts {
  return start === TS_ZERO || start === TS_MAX ? start : ((start - 1) as Ts);
}
