import { deepCopyState } from '../../base/copy.ts';
import type { RuleSet } from '../../model/config.ts';
import type { ProcessId } from '../../model/ids.ts';
import type { StreamingSpec } from '../../model/streaming/spec.ts';
import type { ActorContext, QueuedWork } from '../../sim/actor.ts';

/** The configuration that every process of a streaming cluster starts with. */
export interface Env {
  readonly spec: StreamingSpec;
  readonly rules: RuleSet;
  readonly broker: ProcessId;
  readonly topic: string;
}

export abstract class StreamServer {
  constructor(readonly env: Env) {}

  written(_work: QueuedWork, _ctx: ActorContext): void {
    // Nothing to do by default: of the streaming processes, only the meta node writes to a disk.
  }

  worked(): void {
    // Work is simulated with timers, because a CPU lane would stay busy for an actor that was closed.
  }

  clone(): this {
    return deepCopyState(this);
  }
}
