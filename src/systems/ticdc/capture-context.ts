import { hash32 } from '../../base/hash.ts';
import type { RawKvCdcDelaySources, RuleSet, SystemConfig } from '../../model/config.ts';
import type { CaptureId, ProcessId } from '../../model/ids.ts';
import type { Table } from '../../model/table-row.ts';
import type { ActorContext } from '../../sim/actor.ts';

/** The immutable environment of one incarnation of a capture. */
export interface Env {
  readonly process: ProcessId;
  readonly capture: CaptureId;
  /** The number of the capture's current identity. Timers of an earlier incarnation are ignored. */
  readonly incarnation: number;
  readonly upstreamPd: ProcessId;
  /** All members of the upstream PD. */
  readonly upstreamPdMembers: readonly ProcessId[];
  readonly recoveryPd: ProcessId;
  readonly recoveryPdMembers?: readonly ProcessId[];
  readonly config: SystemConfig;
  readonly rules: RuleSet;
  /** The spans whose resolved ts is lowered by TiKV-CDC's safe interval (R-SAFE-INTERVAL). Absent means all. */
  readonly safeIntervalFor?: RawKvCdcDelaySources['safeIntervalFor'] | undefined;
  /** The tables that the run began with; absent where schemas never change. */
  readonly tables?: readonly Table[] | undefined;
}

/** The context that each component of a capture receives with each call. */
export interface CaptureContext {
  readonly ctx: ActorContext;
  readonly env: Env;
  readonly ids: IdSource;
  /** Maps each CDC request id to the key of its table pipeline. Events with an unknown id are dropped (R-REQID). */
  readonly router: Map<number, string>;
  /** True if the lease may have expired: a full TTL has passed since the last confirmed keep-alive was sent. */
  readonly leaseDoubtful?: boolean;
  readonly drained?: boolean;
  /** True while a broken connection is being handled whose peer went silent, and sent no reset. */
  readonly isPeerSilent?: boolean;
}

/**
 * The size of the request id range of one incarnation of a capture. No incarnation uses up its range, so a late response to an earlier
 * incarnation matches no current request.
 */
const IDS_PER_INCARNATION = 10_000_000;

/** The size of each process's id range. Captures need distinct request ids, because some trace records name only the id. */
const IDS_PER_PROCESS = 1_000_000_000_000;

/** Generates request ids that are unique across restarts, and across processes unless their names' hashes collide. */
export class IdSource {
  private constructor(private last: number) {}

  static forIncarnation(incarnation: number, process: ProcessId = ''): IdSource {
    const idBase = process === '' ? 0 : (hash32(process) % 4_000) * IDS_PER_PROCESS;
    return new IdSource(idBase + incarnation * IDS_PER_INCARNATION);
  }

  next(): number {
    return ++this.last;
  }

  clone(): IdSource {
    return new IdSource(this.last);
  }
}

/**
 * Returns an id for a request through the TiKV client. The client appends an attempt number, so the id is kept small enough for the result
 * to be a safe integer.
 */
export function callId(context: CaptureContext): number {
  return context.ids.next() % IDS_PER_PROCESS;
}

/** Returns a request id that is unique in the whole run, in a range apart from those of clients and other captures. */
export function requestNumber(context: CaptureContext): number {
  return (1 + (hash32(context.env.process) % 4_000)) * IDS_PER_PROCESS + context.ids.next();
}

/** A timer of one incarnation of a capture. `table` and `id` identify the pipeline and the retry that it is for. */
export interface CaptureTimer {
  readonly kind:
    | 'ticdc.reset'
    | 'ticdc.etcd-due'
    | 'ticdc.etcd-health'
    | 'ticdc.etcd-monitor'
    | 'ticdc.etcd-leave-timeout'
    | 'ticdc.keep-alive'
    | 'ticdc.campaign'
    | 'ticdc.owner-tick'
    | 'ticdc.processor-tick'
    | 'ticdc.sorter-flush'
    | 'ticdc.sink-tick'
    | 'ticdc.resolve-locks'
    | 'ticdc.kv-retry'
    | 'ticdc.lock-resolver'
    /** A timer of the sink of `table`. `due` holds the sink's own timer data. */
    | 'ticdc.sink';
  readonly incarnation: number;
  readonly table: string;
  readonly id: number;
  readonly due?: object;
}

export function setTimer(
  context: CaptureContext,
  delayUs: number,
  kind: CaptureTimer['kind'],
  table = '',
  id = 0,
  due: object | null = null,
): void {
  const { incarnation } = context.env;
  const timer: CaptureTimer = { kind, incarnation, table, id, ...(due === null ? {} : { due }) };
  context.ctx.setTimer(delayUs, timer);
}
