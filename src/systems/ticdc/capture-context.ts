import { hash32 } from '../../base/hash.ts';
import type { RawKvCdcDelaySources, RuleSet, SystemConfig } from '../../model/config.ts';
import type { CaptureId, ProcessId } from '../../model/ids.ts';
import type { Table } from '../../model/table-row.ts';
import type { ActorContext } from '../../sim/actor.ts';

/** What does not change while a capture keeps its identity. Frozen. */
export interface Env {
  readonly process: ProcessId;
  readonly capture: CaptureId;
  /** Grows with every identity; timers of an older one are ignored. */
  readonly incarnation: number;
  readonly etcd: ProcessId;
  readonly upstreamPd: ProcessId;
  /** All members of the upstream PD. */
  readonly upstreamPdMembers: readonly ProcessId[];
  readonly recoveryPd: ProcessId;
  readonly recoveryPdMembers?: readonly ProcessId[];
  readonly config: SystemConfig;
  readonly rules: RuleSet;
  /** Absent: for all spans. */
  readonly safeIntervalFor?: RawKvCdcDelaySources['safeIntervalFor'] | undefined;
  /** The tables that the run began with; absent where schemas never change. */
  readonly tables?: readonly Table[] | undefined;
}

/** Everything a part of a capture may use during one call. */
export interface CaptureContext {
  readonly ctx: ActorContext;
  readonly env: Env;
  readonly ids: IdSource;
  /** Which table a CDC request id belongs to. Events of unknown ids are dropped (R-REQID). */
  readonly router: Map<number, string>;
  /** The lease may have run out: it was not confirmed within its time, counted from when that was asked for. */
  readonly leaseDoubtful?: boolean;
  readonly drained?: boolean;
}

/** More numbers than an incarnation can use; a late answer to an older one matches nothing. */
const IDS_PER_INCARNATION = 10_000_000;

/** Room for many incarnations; request ids of two captures must differ in a trace that names only the id. */
const IDS_PER_PROCESS = 1_000_000_000_000;

/** Request numbers that never repeat, neither across restarts of a process nor (but for a collision of names) elsewhere. */
export class IdSource {
  private constructor(private last: number) {}

  static forIncarnation(incarnation: number, process: ProcessId = ''): IdSource {
    const base = process === '' ? 0 : (hash32(process) % 4_000) * IDS_PER_PROCESS;
    return new IdSource(base + incarnation * IDS_PER_INCARNATION);
  }

  next(): number {
    return ++this.last;
  }

  clone(): IdSource {
    return new IdSource(this.last);
  }
}

/** For calls of a TiKV client, which numbers their attempts behind it: must leave room in a safe integer. */
export function callId(context: CaptureContext): number {
  return context.ids.next() % IDS_PER_PROCESS;
}

/** Unique in the whole run, far from the numbers of clients and of other captures. */
export function requestNumber(context: CaptureContext): number {
  return (1 + (hash32(context.env.process) % 4_000)) * IDS_PER_PROCESS + context.ids.next();
}

/** A timer of one identity; `table` and `id` say whose retry it is. */
export interface CaptureTimer {
  readonly kind:
    | 'ticdc.reset'
    | 'ticdc.etcd-retry'
    | 'ticdc.keep-alive'
    | 'ticdc.campaign'
    | 'ticdc.owner-tick'
    | 'ticdc.processor-tick'
    | 'ticdc.sorter-flush'
    | 'ticdc.sink-tick'
    | 'ticdc.resolve-locks'
    | 'ticdc.kv-retry'
    | 'ticdc.lock-resolver'
    /** Of the sink of `table`: `due` is the sink's own. */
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
