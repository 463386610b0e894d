import type { Ts } from '../../../../model/ts.ts';
import type { CaptureContext } from '../../capture-context.ts';
import type { MountedRow } from '../../ddl/mounter.ts';
import type { SpanScope, SpanSink } from '../span-sink.ts';

/** A sink that discards every row, to measure the cost of change capture alone. */
export class BlackholeSink implements SpanSink {
  readonly inFlight = 0;
  readonly queued = 0;
  readonly unanswered = 0;

  constructor(
    private readonly scope: SpanScope,
    private markedTs: Ts,
  ) {}

  enqueue({ key, ts }: MountedRow, { ctx, env }: CaptureContext): void {
    const { changefeed, span } = this.scope;
    ctx.trace({ kind: 'sink.discarded', capture: env.capture, changefeed, span, key, ts });
  }

  mark(ts: Ts): void {
    this.markedTs = ts;
  }

  tick(): void {}

  receive(): boolean {
    return false;
  }

  timer(): void {}

  disconnected(): void {}

  close(): void {}

  checkpoint(): Ts {
    return this.markedTs;
  }

  clone(): BlackholeSink {
    return new BlackholeSink(this.scope, this.markedTs);
  }
}
