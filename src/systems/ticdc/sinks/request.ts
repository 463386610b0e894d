import type { AwaitedReply } from '../../../model/awaited.ts';
import type { ProcessId } from '../../../model/ids.ts';
import type { LimitId } from '../../../model/server-limits.ts';
import type { SinkError } from '../../../model/words/servers.ts';
import type { ActorContext, Message } from '../../../sim/actor.ts';
import { requestNumber } from '../capture-context.ts';
import type { CaptureContext } from '../capture-context.ts';
import { backoffUs } from './backoff.ts';
import type { Backoff } from './backoff.ts';
import { isRetried } from './errors.ts';
import type { ServerError, Statement } from './errors.ts';
import { rollBack } from './sql/transaction.ts';

/** How long a server may be away before the changefeed is told. */
export interface Patience {
  readonly tries: LimitId | number;
  readonly backoff: Backoff;
  readonly timeoutUs: number;
  /** For a database. Each try has a connection of its own, so the answer to an earlier one is lost. */
  readonly statement?: Statement;
}

/** sarama: Producer.Retry, as TiCDC sets it. */
const PRODUCER: Patience = {
  tries: 'sink.tries',
  backoff: { baseMs: 100, capMs: 100 },
  timeoutUs: 10_000_000,
};

/** From 5 to 30 s on production timers, before a sink that failed is built anew (tiflow: pkg/retry/error_retry.go). */
export function rebuildWaitUs({ ctx, env }: CaptureContext): number {
  return Math.ceil(env.config.ticdc.changefeedBackoffUs / 10) * (5 + ctx.rng('sink-rebuild').below(25));
}

type Numbered = Message & { readonly id: number };
type Reply = Message & { readonly id?: number; readonly error?: ServerError | null };

/** Messages with one id. Each is sent once the one before has succeeded, and every try begins with the first. */
type Steps = readonly [Numbered, ...Numbered[]];

interface Asked {
  readonly steps: Steps;
  /** The index of the step that was sent last. */
  readonly step: number;
  /** The id of this try; null once its answer can no longer arrive. */
  readonly id: number | null;
  readonly tries: number;
  readonly triesMax: number;
  /** When it was sent; when it may be sent again, once it is broken. */
  readonly atUs: number;
  /** This try is over: its connection broke, it timed out, or the server refused it. */
  readonly broken: boolean;
  readonly error?: ServerError;
  /** What the server answered to the try before. */
  readonly formerError?: ServerError | undefined;
}

/** One request at a time to the server of a sink. It is sent again after some errors, and when nobody answers, so it may be carried out twice. */
export class ServerRequest {
  private asked: Asked | null = null;

  constructor(
    readonly server: ProcessId,
    private readonly patience: Patience = PRODUCER,
  ) {}

  get pending(): boolean {
    return this.asked !== null;
  }

  /** What was asked may still take effect. */
  get unanswered(): boolean {
    return this.asked !== null && this.asked.error === undefined;
  }

  /** The step that was sent last, unless the server has refused it. */
  get unansweredStep(): Message | undefined {
    return this.unanswered ? this.asked?.steps[this.asked.step] : undefined;
  }

  /** The server's error, if no try is to follow it. */
  get refusal(): SinkError | null {
    const { error, tries, triesMax } = this.asked ?? {};
    if (error === undefined) return null;
    return tries === triesMax || !isRetried(error, this.patience.statement) ? ['sink.error', error] : null;
  }

  /** What the last try came to, once `tick` has given up. */
  get failure(): SinkError {
    return this.refusal ?? ['sink.no-answer'];
  }

  /** Since when the newest try has been on its way, or at the server; null if it is over. */
  get connectedAtUs(): number | null {
    return this.unanswered && this.asked?.broken === false ? this.asked.atUs : null;
  }

  get awaited(): AwaitedReply[] {
    if (this.asked === null) return [];
    const { error, formerError, broken, atUs } = this.asked;
    const name = error ?? (broken ? undefined : formerError);
    return [
      {
        on: 'target',
        server: this.server,
        error: name === undefined ? null : ['sink.error', name],
        retryAt: broken ? atUs : null,
      },
    ];
  }

  send(message: Numbered, context: CaptureContext): void {
    this.sendSteps([message], context);
  }

  /** The caller must offer each message that it receives to `proceeds`, and then to `takes`. */
  sendSteps(steps: Steps, { ctx }: CaptureContext): void {
    const [message] = steps;
    const { tries } = this.patience;
    const triesMax = typeof tries === 'number' ? tries : ctx.limit(tries);
    this.asked = {
      steps,
      step: 0,
      id: message.id,
      tries: 1,
      triesMax,
      atUs: ctx.monotonicUs(),
      broken: false,
    };
    ctx.send(this.server, message);
  }

  /** Whether the message is the success of a step before the last. If so, the next one is sent, unless this try is over. */
  proceeds(from: ProcessId, message: Reply, { ctx }: CaptureContext): boolean {
    const { asked } = this;
    if (from !== this.server || asked === null || message.id !== asked.id) return false;
    const step = asked.step + 1;
    const next = asked.steps[step];
    if (next === undefined || message.error !== null) return false;
    if (asked.broken) return true;
    this.asked = { ...asked, step, atUs: ctx.monotonicUs() };
    ctx.send(this.server, { ...next, id: asked.id } as Numbered);
    return true;
  }

  /** Whether the message is the answer: a success, or a database's error that is not retried. `tick` deals with all other errors. */
  takes(from: ProcessId, message: Reply): boolean {
    const { asked } = this;
    if (from !== this.server || asked === null || message.id !== asked.id) return false;
    const { error = null } = message;
    const { statement } = this.patience;
    const isAnswer = error === null || (statement !== undefined && !isRetried(error, statement));
    this.asked = isAnswer ? null : { ...asked, error };
    return isAnswer;
  }

  /** Other requests to the server fail too, which must not prolong a wait that has begun. */
  disconnected(peer: ProcessId, { ctx }: CaptureContext): void {
    if (peer === this.server && this.asked?.broken === false) this.backOff(this.asked, ctx);
  }

  /** Tries again when it is time; false as soon as the last try has failed, or after an error that is not retried. */
  tick(context: CaptureContext): boolean {
    const { ctx } = context;
    const { asked } = this;
    if (asked === null) return true;
    const { broken, error, atUs } = asked;
    const nowUs = ctx.monotonicUs();
    if (!broken && error === undefined && nowUs < atUs + this.patience.timeoutUs) return true;
    if (asked.tries === asked.triesMax || this.refusal !== null) return this.giveUp(asked, ctx);
    if (!broken) this.backOff(error === undefined ? this.timedOut(asked, ctx) : asked, ctx);
    else if (nowUs >= atUs) this.sendAgain(asked, context);
    return true;
  }

  clone(): ServerRequest {
    const copy = new ServerRequest(this.server, this.patience);
    copy.asked = this.asked;
    return copy;
  }

  private giveUp(asked: Asked, ctx: ActorContext): false {
    const { tries } = this.patience;
    if (typeof tries !== 'number') ctx.reaches(tries, asked.tries);
    return false;
  }

  /** A database's driver closes the connection, so the try holds no row locks during the backoff. */
  private timedOut(asked: Asked, ctx: ActorContext): Asked {
    if (this.patience.statement === undefined) return asked;
    rollBack(this, ctx);
    return { ...asked, id: null };
  }

  private backOff(asked: Asked, ctx: ActorContext): void {
    const { tries, triesMax } = asked;
    const waitUs = tries === triesMax ? 0 : backoffUs(this.patience.backoff, tries, ctx.rng('sink-backoff'));
    this.asked = { ...asked, broken: true, atUs: ctx.monotonicUs() + waitUs };
  }

  private sendAgain({ steps, tries, triesMax, error }: Asked, context: CaptureContext): void {
    const { ctx } = context;
    const message =
      this.patience.statement === undefined ? steps[0] : { ...steps[0], id: requestNumber(context) };
    ctx.sometimes('sink.unanswered-request-repeated', error === undefined);
    this.asked = {
      steps,
      step: 0,
      id: message.id,
      tries: tries + 1,
      triesMax,
      atUs: ctx.monotonicUs(),
      broken: false,
      formerError: error,
    };
    ctx.send(this.server, message);
  }
}
