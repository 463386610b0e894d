import type { CaptureId, ChangefeedId, ProcessId, RegionId } from '../ids.ts';
import type { Ts } from '../ts.ts';
import type { ResolvedTsHoldReason } from '../words/held.ts';
import type { ChangefeedStateReason } from '../words/servers.ts';

export type SpanState = 'Absent' | 'Prepare' | 'Commit' | 'Replicating' | 'Removing';

/** Trace events of the capture cluster: its members and owner, spans, pullers, sinks and checkpoints. */
export type CaptureEvent =
  | { kind: 'etcd.lease-expired'; lease: number; owner: ProcessId }
  | { kind: 'capture.registered'; process: ProcessId; capture: CaptureId }
  | { kind: 'capture.session-lost'; process: ProcessId; capture: CaptureId }
  | { kind: 'capture.gone'; capture: CaptureId }
  | { kind: 'owner.elected'; process: ProcessId; capture: CaptureId; revision: number }
  | {
      kind: 'span.state-changed';
      changefeed: ChangefeedId;
      span: string;
      from: SpanState;
      to: SpanState;
      primary: CaptureId | null;
      secondary: CaptureId | null;
    }
  /** A capture's own view of a span: its table pipeline changed state. */
  | {
      kind: 'span.table-state';
      capture: CaptureId;
      changefeed: ChangefeedId;
      span: string;
      state: 'Absent' | 'Preparing' | 'Prepared' | 'Replicating' | 'Stopping' | 'Stopped';
      checkpoint: Ts;
    }
  /** A Region's resolved ts was stuck, so the puller scanned its locks: `locks` of them belong to transactions that began at or before `ts`. */
  | { kind: 'puller.locks-scanned'; capture: CaptureId; region: RegionId; ts: Ts; locks: number }
  /** The puller resolved a lock whose transaction has ended. `commitTs` is TS_ZERO if the transaction was rolled back. */
  | { kind: 'puller.lock-resolved'; capture: CaptureId; key: string; lockTs: Ts; commitTs: Ts }
  | { kind: 'puller.resolved'; capture: CaptureId; changefeed: ChangefeedId; span: string; ts: Ts }
  /** The sink sent rows of one span to a store of the downstream cluster. */
  | {
      kind: 'sink.sent';
      capture: CaptureId;
      changefeed: ChangefeedId;
      span: string;
      request: number;
      rows: number;
    }
  /** `used` bytes of rows wait in a changefeed's sinks on one capture. Traced whenever another eighth of the quota fills. */
  | {
      kind: 'sink.memory';
      capture: CaptureId;
      changefeed: ChangefeedId;
      used: number;
      quota: number;
      /** The size of the largest transaction so far, which may exceed the changefeed's memory quota. */
      largest: number;
    }
  /** The downstream acknowledged this change as written. */
  | { kind: 'sink.wrote'; capture: CaptureId; changefeed: ChangefeedId; span: string; key: string; ts: Ts }
  /** A blackhole was handed this change. */
  | {
      kind: 'sink.discarded';
      capture: CaptureId;
      changefeed: ChangefeedId;
      span: string;
      key: string;
      ts: Ts;
    }
  | { kind: 'sink.flushed'; capture: CaptureId; changefeed: ChangefeedId; span: string; ts: Ts }
  /** The owner persisted the changefeed's global checkpoint and resolved ts. */
  | {
      kind: 'changefeed.checkpoint';
      changefeed: ChangefeedId;
      checkpoint: Ts;
      resolved: Ts;
      pdNow: Ts;
      /** The chain of reasons that hold the checkpoint back, from the direct reason to the root cause. */
      heldBy: readonly ResolvedTsHoldReason[];
    }
  /** An operator overwrote the checkpoint, so changes up to it are not guaranteed to be replicated. */
  | { kind: 'changefeed.overwritten'; changefeed: ChangefeedId; checkpoint: Ts }
  /** The definition of a changefeed that names a sink URI was written to etcd, at its creation or later. */
  | { kind: 'changefeed.writes-to'; changefeed: ChangefeedId; sink: string }
  /** `process` wrote this status of the changefeed to etcd at `revision`. `fresh` is true if etcd had none before. */
  | {
      kind: 'changefeed.persisted';
      changefeed: ChangefeedId;
      process: ProcessId;
      checkpoint: Ts;
      resolved: Ts;
      state: string;
      fresh: boolean;
      revision: number;
    }
  | {
      kind: 'changefeed.state-changed';
      changefeed: ChangefeedId;
      state: string;
      reason: ChangefeedStateReason;
    };
