import type { RangeAwaitingResolvedTs, AwaitedReply } from '../../model/awaited.ts';
import type { CaptureId, ProcessId } from '../../model/ids.ts';
import type { SimTime } from '../../model/time.ts';
import type { Ts } from '../../model/ts.ts';
import type { TableState } from './msg.ts';

/** What a capture waits for on behalf of one changefeed, at this moment. */
export interface CaptureWaits {
  /** Null while it has no session. */
  readonly capture: CaptureId | null;
  /** The members that it talks to. */
  readonly etcd: ProcessId;
  readonly pd: ProcessId;
  readonly spans: readonly SpanWaits[];
  /** Of the table of DDL jobs. */
  readonly jobs: readonly RangeAwaitingResolvedTs[];
  readonly redo: readonly AwaitedReply[];
  /** Null unless it is the owner and runs the changefeed. */
  readonly owner: OwnerWaits | null;
}

export interface SpanWaits {
  readonly span: string;
  /** When the capture was given the span. */
  readonly since: number;
  readonly state: TableState;
  readonly checkpoint: Ts;
  readonly resolved: Ts;
  /** The barrier that keeps resolved rows from the sink. */
  readonly barrier: 'ddl' | 'syncpoint' | 'redo' | null;
  readonly hasRows: boolean;
  readonly sink: readonly AwaitedReply[];
  readonly ranges: readonly RangeAwaitingResolvedTs[];
}

export interface OwnerWaits {
  /** A new owner does nothing until these have reported. */
  readonly unreported: readonly CaptureId[];
  /** `holders`: its primary, or without one all captures that are stopping or preparing it. */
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
