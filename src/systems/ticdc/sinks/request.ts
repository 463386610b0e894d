import type { ProcessId } from '../../../model/ids.ts';
import type { Message } from '../../../sim/actor.ts';
import { requestNumber } from '../capture-context.ts';
import type { CaptureContext } from '../capture-context.ts';

/** How long a server may be away before the changefeed is told. */
export interface Patience {
  readonly triesMax: number;
  /** Between two tries. */
  readonly backoffUs: number;
  /** The wait doubles with each try, up to this. */
  readonly backoffMaxUs: number;
  readonly timeoutUs: number;
  /** Each try has a connection of its own, so the answer to an earlier one is lost. */
  readonly reconnects?: true;
}

/** sarama: Producer.Retry, as TiCDC sets it. */
const PRODUCER: Patience = {
  triesMax: 4,
  backoffUs: 100_000,
  backoffMaxUs: 100_000,
  timeoutUs: 10_000_000,
};

/** From 5 to 30 s on production timers, before a sink that failed is built anew (tiflow: pkg/retry/error_retry.go). */
export function rebuildWaitUs({ ctx, env }: CaptureContext): number {
  return Math.ceil(env.config.ticdc.changefeedBackoffUs / 10) * (5 + ctx.rng('sink-rebuild').below(25));
}

interface Asked {
  readonly message: Message & { readonly id: number };
  readonly tries: number;
  /** When it was sent; when it may be sent again, once its connection broke. */
  readonly atUs: number;
  readonly broken: boolean;
}

/** One request at a time to the server of a sink. It is sent again when nobody answers, so it may be carried out twice. */
export class ServerRequest {
  private asked: Asked | null = null;

  constructor(
    private readonly server: ProcessId,
    private readonly patience: Patience = PRODUCER,
  ) {}

  get pending(): boolean {
    return this.asked !== null;
  }

  /** What was asked is on its way, or at the server. */
  get connected(): boolean {
    return this.asked?.broken === false;
  }

  send(message: Message & { readonly id: number }, { ctx }: CaptureContext): void {
    this.asked = { message, tries: 1, atUs: ctx.monotonicUs(), broken: false };
    ctx.send(this.server, message);
  }

  /** Whether the message answers what was asked. */
  takes(from: ProcessId, message: Message & { readonly id?: number }): boolean {
    if (from !== this.server || this.asked === null || message.id !== this.asked.message.id) return false;
    this.asked = null;
    return true;
  }

  disconnected(peer: ProcessId, { ctx }: CaptureContext): void {
    if (peer !== this.server || this.asked === null) return;
    const { backoffUs, backoffMaxUs } = this.patience;
    let waitUs = backoffUs;
    for (let i = 1; i < this.asked.tries && waitUs < backoffMaxUs; i++) waitUs *= 2;
    const atUs = ctx.monotonicUs() + Math.min(waitUs, backoffMaxUs);
    this.asked = { ...this.asked, broken: true, atUs };
  }

  /** Tries again when it is time; false when there were enough tries. */
  tick(context: CaptureContext): boolean {
    const { ctx } = context;
    const { asked } = this;
    if (asked === null) return true;
    const nowUs = ctx.monotonicUs();
    if (nowUs < asked.atUs + (asked.broken ? 0 : this.patience.timeoutUs)) return true;
    if (asked.tries === this.patience.triesMax) return false;
    const message = this.patience.reconnects
      ? { ...asked.message, id: requestNumber(context) }
      : asked.message;
    this.asked = { message, tries: asked.tries + 1, atUs: nowUs, broken: false };
    ctx.send(this.server, message);
    return true;
  }

  clone(): ServerRequest {
    const copy = new ServerRequest(this.server, this.patience);
    copy.asked = this.asked;
    return copy;
  }
}
