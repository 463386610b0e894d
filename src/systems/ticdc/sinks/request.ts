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

/** The retry policy of requests to a server. When it is exhausted, the error is reported to the changefeed. */
export interface RetryPolicy {
  readonly tries: LimitId | number;
  readonly backoff: Backoff;
  /** How long the sink waits for any answer from the server. */
  readonly timeoutUs: number;
  /** For a database, how long a new connection may take. */
  readonly dialTimeoutUs?: number;
  /** For a database, how long statements may take, as opposed to BEGIN and COMMIT. */
  readonly statementTimeoutUs?: number;
  /** The kind of statement, set only for a database. Each try then has its own connection, so responses to earlier tries are lost. */
  readonly statement?: Statement;
}

/** The retry policy of the Kafka producer (sarama: Producer.Retry, as TiCDC sets it). It is the default. */
export const PRODUCER_RETRY_POLICY: RetryPolicy = {
  tries: 'sink.tries',
  backoff: { baseMs: 100, capMs: 100 },
  timeoutUs: 10_000_000,
};

/** Returns a random delay before a failed sink is rebuilt: 5 to 30 s with production timers (tiflow: pkg/retry/error_retry.go). */
export function rebuildWaitUs({ ctx, env }: CaptureContext): number {
  return Math.ceil(env.config.ticdc.changefeedBackoffUs / 10) * (5 + ctx.rng('sink-rebuild').below(25));
}

const STATEMENT_KINDS = ['sql.execute', 'sql.ddl', 'sql.show-ddl-jobs'];

type Numbered = Message & { readonly id: number };
type Reply = Message & { readonly id?: number; readonly error?: ServerError | null };

/**
 * The messages of one request, which share an id. Each is sent after the previous one has succeeded, and every try starts with the first.
 */
type Steps = readonly [Numbered, ...Numbered[]];

interface PendingRequest {
  readonly steps: Steps;
  /** The index of the step that was sent last. */
  readonly step: number;
  /** The request id of the current attempt, or null once its response can no longer arrive. */
  readonly id: number | null;
  readonly tries: number;
  readonly triesMax: number;
  /** The time at which the current step was sent or, once the try is `broken`, at which the next try may start. */
  readonly atUs: number;
  /** True if this try has ended: its connection broke, it timed out, or the server refused it. */
  readonly broken: boolean;
  /** When the current attempt times out, if the database has gone silent during it. */
  readonly silentUntilUs?: number | undefined;
  readonly error?: ServerError;
  /** The server's error for the previous try. */
  readonly formerError?: ServerError | undefined;
}

/** Sends one request at a time to a sink's server. It retries after a timeout and after some errors, so a request may take effect twice. */
export class ServerRequest {
  private current: PendingRequest | null = null;

  constructor(
    readonly server: ProcessId,
    private readonly retryPolicy: RetryPolicy = PRODUCER_RETRY_POLICY,
  ) {}

  get pending(): boolean {
    return this.current !== null;
  }

  /** True if a request is pending and the server has not refused its last try, so that it may still take effect. */
  get unanswered(): boolean {
    return this.current !== null && this.current.error === undefined;
  }

  /** True if an earlier attempt of the pending request has failed. */
  get isRetrying(): boolean {
    const { current } = this;
    return current !== null && (current.tries > 1 || current.broken || current.error !== undefined);
  }

  /** The step that was sent last, unless the server has refused it. */
  get unansweredStep(): Message | undefined {
    return this.unanswered ? this.current?.steps[this.current.step] : undefined;
  }

  /** The server's error if it will not be retried, or else null. */
  get refusal(): SinkError | null {
    const { error, tries, triesMax } = this.current ?? {};
    if (error === undefined) return null;
    return tries === triesMax || !isRetried(error, this.retryPolicy.statement) ? ['sink.error', error] : null;
  }

  /** The error of the last try. Read it after `tick` has returned false. */
  get failure(): SinkError {
    return this.refusal ?? ['sink.no-answer'];
  }

  /** When the request's current step was sent; null if the attempt has ended or the server is silent. */
  get connectedAtUs(): number | null {
    const { current } = this;
    const isConnected = this.unanswered && current?.broken === false && current.silentUntilUs === undefined;
    return isConnected ? current.atUs : null;
  }

  get awaited(): AwaitedReply[] {
    if (this.current === null) return [];
    const { error, formerError, broken, atUs } = this.current;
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

  /** Starts a request of several steps. The caller must pass each message that it receives to `proceeds`, and then to `takes`. */
  sendSteps(steps: Steps, { ctx }: CaptureContext): void {
    const [message] = steps;
    const { tries } = this.retryPolicy;
    const triesMax = typeof tries === 'number' ? tries : ctx.limit(tries);
    this.current = {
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

  /**
   * Handles the success of a step other than the last by sending the next step, unless the attempt has ended. Returns false for any other
   * message.
   */
  proceeds(from: ProcessId, message: Reply, { ctx }: CaptureContext): boolean {
    const { current } = this;
    if (from !== this.server || current === null || message.id !== current.id) return false;
    const step = current.step + 1;
    const next = current.steps[step];
    if (next === undefined || message.error !== null) return false;
    if (current.broken) return true;
    this.current = { ...current, step, atUs: ctx.monotonicUs(), silentUntilUs: undefined };
    ctx.send(this.server, { ...next, id: current.id } as Numbered);
    return true;
  }

  /**
   * Handles a response, and returns true if it ends the request: a success, or a database error that is not retried. Any other error is
   * recorded for `tick` to handle.
   */
  takes(from: ProcessId, message: Reply): boolean {
    const { current } = this;
    if (from !== this.server || current === null || message.id !== current.id) return false;
    const { error = null } = message;
    const { statement } = this.retryPolicy;
    const isFinalResponse = error === null || (statement !== undefined && !isRetried(error, statement));
    this.current = isFinalResponse ? null : { ...current, error };
    return isFinalResponse;
  }

  /** Starts the backoff when the connection to the server breaks. Disconnects caused by other requests do not extend a running backoff. */
  disconnected(peer: ProcessId, context: CaptureContext): void {
    const { current } = this;
    if (peer !== this.server || current === null || current.broken) return;
    const isWaitedOut = this.retryPolicy.statement !== undefined && current.error === undefined;
    if (isWaitedOut && context.isPeerSilent === true) this.waitOutSilence(current, context);
    else this.backOff(current, context.ctx);
  }

  /** Handles timeouts and retries. Returns false once the last try has failed, or after an error that is not retried. */
  tick(context: CaptureContext): boolean {
    const { ctx } = context;
    const { current } = this;
    if (current === null) return true;
    const { broken, error, atUs } = current;
    const nowUs = ctx.monotonicUs();
    if (!broken && error === undefined && nowUs < this.deadlineUs(current)) return true;
    if (current.tries === current.triesMax || this.refusal !== null) return this.giveUp(current, ctx);
    if (!broken) this.backOff(error === undefined ? this.timedOut(current, ctx) : current, ctx);
    else if (nowUs >= atUs) this.sendAgain(current, context);
    return true;
  }

  clone(): ServerRequest {
    const copy = new ServerRequest(this.server, this.retryPolicy);
    copy.current = this.current;
    return copy;
  }

  private deadlineUs({ steps, step, atUs, silentUntilUs }: PendingRequest): number {
    const { timeoutUs, statementTimeoutUs = Infinity } = this.retryPolicy;
    const isStatement = STATEMENT_KINDS.includes(steps[step]?.kind ?? '');
    return silentUntilUs ?? atUs + Math.min(timeoutUs, isStatement ? statementTimeoutUs : Infinity);
  }

  /**
   * Keeps an attempt alive after the simulated network has given up on a silent database, since the real driver waits for its own timeout.
   * It resends from the first step, which stands for TCP's retransmissions. A retry or a handshake waits only for the dial timeout.
   */
  private waitOutSilence(current: PendingRequest, context: CaptureContext): void {
    const { steps, step, tries, atUs } = current;
    const isDialling = step === 0 && (tries > 1 || steps[0].kind === 'sql.connect');
    const silentUntilUs = isDialling
      ? (current.silentUntilUs ?? atUs + (this.retryPolicy.dialTimeoutUs ?? Infinity))
      : this.deadlineUs(current);
    const message = { ...steps[0], id: requestNumber(context) };
    this.current = { ...current, step: 0, id: message.id, silentUntilUs };
    context.ctx.send(this.server, message);
  }

  private giveUp(current: PendingRequest, ctx: ActorContext): false {
    const { tries } = this.retryPolicy;
    if (typeof tries !== 'number') ctx.reaches(tries, current.tries);
    return false;
  }

  /** Handles a timeout. A database driver closes its connection then, so the try holds no row locks during the backoff. */
  private timedOut(current: PendingRequest, ctx: ActorContext): PendingRequest {
    if (this.retryPolicy.statement === undefined) return current;
    rollBack(this, ctx);
    return { ...current, id: null };
  }

  private backOff(current: PendingRequest, ctx: ActorContext): void {
    const { tries, triesMax } = current;
    const waitUs =
      tries === triesMax ? 0 : backoffUs(this.retryPolicy.backoff, tries, ctx.rng('sink-backoff'));
    this.current = { ...current, broken: true, atUs: ctx.monotonicUs() + waitUs };
  }

  private sendAgain({ steps, tries, triesMax, error }: PendingRequest, context: CaptureContext): void {
    const { ctx } = context;
    const message =
      this.retryPolicy.statement === undefined ? steps[0] : { ...steps[0], id: requestNumber(context) };
    ctx.sometimes('sink.unanswered-request-repeated', error === undefined);
    this.current = {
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
