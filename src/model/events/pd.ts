import type { ClusterName, ProcessId, RegionId, StoreId } from '../ids.ts';
import type { Ts } from '../ts.ts';
import type { CancelStatement, OperatorStatement, RecoveryStatement } from '../words/operators.ts';
import type { PdIdleReason } from '../words/pd-idle.ts';
import type { NoTimestampReason, StepDownReason } from '../words/servers.ts';

/** Trace events of PD and timestamps: the TSO, operators, GC safe points, and the stores' causal timestamp providers. */
export type PdEvent =
  /** PD granted `count` consecutive timestamps ending at `last`. */
  | { kind: 'tso.granted'; pd: ProcessId; cluster: ClusterName; to: ProcessId; last: Ts; count: number }
  /**
   * PD saved its TSO window: no timestamp at or above `savedMs` may be granted. `revision` is etcd's, and orders the saves. It is 0 if PD
   * has one member and saves to its own disk; the trace then gives the order.
   */
  | { kind: 'tso.window-saved'; pd: ProcessId; cluster: ClusterName; savedMs: number; revision: number }
  /** A PD member won the election: it holds the leader key, which it created at this etcd revision. It does not serve yet. */
  | { kind: 'pd.elected'; pd: ProcessId; cluster: ClusterName; revision: number }
  | { kind: 'pd.stepped-down'; pd: ProcessId; cluster: ClusterName; reason: StepDownReason }
  | {
      kind: 'pd.operator-created';
      pd: ProcessId;
      operator: number;
      region: RegionId;
      says: OperatorStatement;
    }
  | {
      kind: 'pd.operator-finished';
      pd: ProcessId;
      operator: number;
      region: RegionId;
      says: OperatorStatement;
    }
  | {
      kind: 'pd.operator-cancelled';
      pd: ProcessId;
      operator: number;
      region: RegionId;
      says: OperatorStatement;
      reason: CancelStatement;
    }
  /** PD changed a store's state: taken out of service, returned to service, or emptied. */
  | { kind: 'pd.store-state'; pd: ProcessId; store: StoreId; state: 'Up' | 'Offline' | 'Tombstone' }
  /** A step of PD's unsafe recovery. The first event has `named`, the stores that are given up. */
  | { kind: 'pd.unsafe-recovery'; pd: ProcessId; says: RecoveryStatement; named?: readonly StoreId[] }
  /** One of PD's schedulers or checkers has nothing to do, and the kind of reason has changed. Waiting for a running operator is not traced. */
  | { kind: 'pd.resting'; pd: ProcessId; scheduler: string; reason: PdIdleReason }
  /**
   * A service asked PD to keep all versions above `ts` from GC; refused if some may be gone already. `min` is the lowest safe point of all
   * services.
   */
  | {
      kind: 'pd.service-safe-point';
      pd: ProcessId;
      cluster: ClusterName;
      service: string;
      ts: Ts;
      min: Ts;
      refused: boolean;
    }
  /** The GC safe point advanced: of the versions at or below `ts`, only the newest of each key must be kept. */
  | { kind: 'pd.gc-safe-point'; pd: ProcessId; cluster: ClusterName; ts: Ts }
  /** A store's GC dropped old versions, as the safe point allows. */
  | { kind: 'gc.collected'; store: StoreId; cluster: ClusterName; safePoint: Ts; versions: number }
  /** For each of `keys`, the ts of the newest committed value that the store's GC dropped. */
  | {
      kind: 'gc.rows-collected';
      store: StoreId;
      cluster: ClusterName;
      safePoint: Ts;
      keys: readonly string[];
      tss: readonly Ts[];
    }
  /** The store's causal provider discarded its cache and got a fresh batch (R-FLUSH-LEADER / R-FLUSH-MERGE). */
  | { kind: 'ts.flushed'; store: StoreId; ts: Ts }
  | { kind: 'ts.flush-failed'; store: StoreId; reason: NoTimestampReason }
  /**
   * With hybrid clocks (generation `hlc`): a peer became leader, or its Region absorbed another in a merge. `maxTs` is the Region-Max-TS,
   * and `clock` the store's next timestamp afterwards.
   */
  | { kind: 'ts.led'; store: StoreId; region: RegionId; term: number; maxTs: Ts; clock: Ts }
  /** A Region's leader may assign timestamps to raw writes again: its sync bit is set for this term and version. */
  | { kind: 'ts.synced'; store: StoreId; region: RegionId; term: number; version: number };
