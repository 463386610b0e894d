import type { RangeAwaitingResolvedTs, AwaitedReply } from '../../model/awaited.ts';
import type { CaptureId, ProcessId } from '../../model/ids.ts';
import type { SimTime } from '../../model/time.ts';
import type { Ts } from '../../model/ts.ts';
import type { TableState } from './msg.ts';

/** A snapshot of everything that a capture is waiting for on behalf of one changefeed. */
export interface CaptureWaits {
  /** The capture's id, or null while it has no session. */
  readonly capture: CaptureId | null;
  /** The members of etcd that have the capture's requests, its watch and its keep-alives. */
  readonly etcd: readonly ProcessId[];
  /** The owner's unanswered request to etcd, during which it does nothing else. `failsAtUs` is null unless the member is silent. */
  readonly ownerRequest: { readonly member: ProcessId; readonly failsAtUs: SimTime | null } | null;
  /** The member of the upstream PD that the capture uses. */
  readonly pd: ProcessId;
  readonly spans: readonly SpanWaits[];
  /** The ranges of the DDL job table, which wait for a resolved ts. */
  readonly jobs: readonly RangeAwaitingResolvedTs[];
  readonly redo: readonly AwaitedReply[];
  /** The database connection that the capture is still opening for the changefeed. If that fails, the changefeed restarts. */
  readonly connection: readonly AwaitedReply[];
  /** The earliest time at which the owner restarts the changefeed after an error, if it has restarted it before. */
  readonly restartAtUs: SimTime | null;
  /** The owner's waits, or null unless this capture is the owner and runs the changefeed. */
  readonly owner: OwnerWaits | null;
}

export interface SpanWaits {
  readonly span: string;
  /** The time at which the span was assigned to the capture. */
  readonly since: number;
  readonly state: TableState;
  readonly checkpoint: Ts;
  readonly resolved: Ts;
  /** The kind of barrier that keeps rows below the resolved ts from being passed to the sink, or null. */
  readonly barrier: 'ddl' | 'syncpoint' | 'redo' | null;
  /** The number of rows that the sink has accepted but not yet written. */
  readonly sinkRows: number;
  readonly sink: readonly AwaitedReply[];
  readonly ranges: readonly RangeAwaitingResolvedTs[];
}

export interface OwnerWaits {
  /** The captures that have not yet reported their spans. The owner schedules nothing until they have. */
  readonly unreported: readonly CaptureId[];
  /** The captures that have left etcd, each with the time until which the owner leaves its spans alone. */
  readonly departed: ReadonlyMap<CaptureId, SimTime>;
  /** Each span's checkpoint and holders: its primary or, without one, all captures that are stopping or preparing it. */
  readonly spans: readonly {
    readonly span: string;
    readonly holders: readonly CaptureId[];
    readonly checkpoint: Ts;
  }[];
  readonly hasPendingDdl: boolean;
  /** The schema change that is being sent. */
  readonly ddl: {
    readonly verb: string;
    readonly table: string;
    readonly since: SimTime;
    readonly isPostponed: boolean;
    readonly awaited: readonly AwaitedReply[];
  } | null;
  readonly redo: readonly AwaitedReply[];
  readonly syncpoint: readonly AwaitedReply[];
}
