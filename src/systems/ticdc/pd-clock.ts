import { maxTs, TS_ZERO, type Ts } from '../../model/ts.ts';
import type { TsoRequest, TsoResponse } from '../pd/msg.ts';
import { pdTimeoutUs } from '../tikv-client/pd-link.ts';
import type { CaptureContext } from './capture-context.ts';

/** The owner's knowledge of PD's time: it keeps one request for a timestamp under way. */
export class PdClock {
  private newest = TS_ZERO;
  /** The request under way; 0 for none. */
  private requestId = 0;
  private sentAtUs = 0;
  /** When the newest request that PD granted was sent. */
  private grantedSentAtUs = -1;

  /** The newest timestamp from PD; TS_ZERO before the first. */
  get now(): Ts {
    return this.newest;
  }

  /** `now` was asked for after this moment of the monotonic clock. */
  isNewerThan(atUs: number): boolean {
    return this.grantedSentAtUs > atUs;
  }

  /** PD has not answered for so long that another member should be asked (migration#286). */
  isOverdue({ ctx, env }: CaptureContext): boolean {
    return this.requestId !== 0 && ctx.monotonicUs() - this.sentAtUs >= pdTimeoutUs(env.config.client);
  }

  tick(context: CaptureContext): void {
    if (this.requestId !== 0 && !this.isOverdue(context)) return;
    this.requestId = context.ids.next();
    this.sentAtUs = context.ctx.monotonicUs();
    const ask: TsoRequest = { kind: 'pd.tso-request', bytes: 24, id: this.requestId, count: 1 };
    context.ctx.send(context.env.upstreamPd, ask);
  }

  onTso(message: TsoResponse): void {
    if (message.id !== this.requestId) return;
    if (message.error === null) {
      this.grantedSentAtUs = this.sentAtUs;
      this.newest = maxTs(this.newest, message.last);
    }
    this.requestId = 0;
  }

  onPdDisconnected(): void {
    this.requestId = 0;
  }

  clone(): PdClock {
    const copy = new PdClock();
    copy.newest = this.newest;
    copy.requestId = this.requestId;
    copy.sentAtUs = this.sentAtUs;
    copy.grantedSentAtUs = this.grantedSentAtUs;
    return copy;
  }
}
