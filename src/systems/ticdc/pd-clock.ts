import { maxTs, TS_ZERO, type Ts } from '../../model/ts.ts';
import type { TsoRequest, TsoResponse } from '../pd/msg.ts';
import { pdTimeoutUs } from '../tikv-client/pd-link.ts';
import type { CaptureContext } from './capture-context.ts';

/** The owner's view of PD's time. It keeps at most one timestamp request in flight. */
export class PdClock {
  private newest = TS_ZERO;
  /** The id of the request in flight, or 0. */
  private requestId = 0;
  private sentAtUs = 0;
  /** The time at which the last successful request was sent. */
  private grantedSentAtUs = -1;

  /** The newest timestamp from PD; TS_ZERO before the first. */
  get now(): Ts {
    return this.newest;
  }

  /** True if `now` was requested after the monotonic time `atUs`. */
  isNewerThan(atUs: number): boolean {
    return this.grantedSentAtUs > atUs;
  }

  /** True if PD's response is so late that another member should be tried (migration#286). */
  isOverdue({ ctx, env }: CaptureContext): boolean {
    return this.requestId !== 0 && ctx.monotonicUs() - this.sentAtUs >= pdTimeoutUs(env.config.client);
  }

  tick(context: CaptureContext): void {
    if (this.requestId !== 0 && !this.isOverdue(context)) return;
    this.requestId = context.ids.next();
    this.sentAtUs = context.ctx.monotonicUs();
    const request: TsoRequest = { kind: 'pd.tso-request', bytes: 24, id: this.requestId, count: 1 };
    context.ctx.send(context.env.upstreamPd, request);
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
