import { extraRuleOn } from '../../../../model/config.ts';
import type { ClientConfig } from '../../../../model/config.ts';
import type { ProcessId } from '../../../../model/ids.ts';
import type { KeyRange } from '../../../../model/region.ts';
import type { Ts } from '../../../../model/ts.ts';
import type { ClientFailure } from '../../../../model/words/clients.ts';
import type { ActorContext } from '../../../../sim/actor.ts';
import type { Answer, Call } from '../../../tikv-client/call.ts';
import type { Caller, ClientHost } from '../../../tikv-client/caller.ts';
import { callId, requestNumber, setTimer } from '../../capture-context.ts';
import type { CaptureContext } from '../../capture-context.ts';
import type { SpanScope } from '../span-sink.ts';

export const R_FENCE = 'R-FENCE';

/** A batch of rows that are written together, with the TiKV client calls that are in flight for it. */
export class Batch implements Caller {
  /** The time at which the batch is given up. Infinity if the batch is a transaction, which has no deadline. */
  deadlineUs = Infinity;
  request = 0;
  undetermined = false;
  calls: number[] = [];
  /** For a raw batch, the rows of each TiKV client call, indexed by the call's `spec.tag`. For a transaction, its progress. */
  work: object | null = null;

  constructor(readonly index: number) {}

  clone(): Batch {
    const copy = new Batch(this.index);
    copy.deadlineUs = this.deadlineUs;
    copy.request = this.request;
    copy.undetermined = this.undetermined;
    copy.calls = this.calls.slice();
    copy.work = this.work;
    return copy;
  }
}

/** The callbacks through which a sink's TiKV client reaches its capture. A new instance is created for each event that the sink handles. */
export abstract class SinkHost implements ClientHost {
  constructor(
    protected readonly context: CaptureContext,
    protected readonly scope: SpanScope,
  ) {}

  get process(): ProcessId {
    return this.context.env.process;
  }

  get client(): ClientConfig {
    return this.context.env.config.client;
  }

  get fenced(): boolean {
    return extraRuleOn(this.context.env.rules, R_FENCE);
  }

  nextId(): number {
    return callId(this.context);
  }

  nextRequest(): number {
    return requestNumber(this.context);
  }

  isNonIdempotent(): boolean {
    return false;
  }

  /** True if writes must wait because the capture's lease may have expired (R-FENCE in `leaseWait` mode). */
  shouldDelay(): boolean {
    const { leaseDoubtful, env } = this.context;
    return leaseDoubtful === true && this.fenced && env.config.ticdc.fence === 'leaseWait';
  }

  wake(us: number, due: object): void {
    setTimer(this.context, us, 'ticdc.sink', this.scope.table, 0, { ...due, part: this.part });
  }

  onRetry(): void {
    // A capture traces what it sends, but not the reasons for retries.
  }

  /** The part of the sink that receives this host's timers. */
  protected abstract readonly part: 'raw' | 'txn';
  abstract callerOf(index: number): Caller;
  abstract onAnswered(call: Call, answer: Answer, ctx: ActorContext): void;
  abstract onGaveUp(call: Call, error: ClientFailure, ctx: ActorContext): void;
  abstract onSpansRegions(call: Call, range: KeyRange, ctx: ActorContext): void;
  abstract onTs(caller: number, ts: Ts, ctx: ActorContext): void;
  abstract onNoTs(caller: number, ctx: ActorContext): void;
}
