import type { Cause } from '../cause.ts';
import type { ProcessHealth } from '../frame.ts';
import type { ProcessId } from '../ids.ts';
import type { SimTime } from '../time.ts';
import type { SqlOutcome, ViewHeld } from '../words/streaming.ts';
import type { BarrierRpc, Epoch, Policy, RestartCause, Row, Scope, SystemParams, ViewName } from './spec.ts';
import type { Cell } from '../table-row.ts';

/** A streaming cluster in a frame. */
export interface StreamRow {
  readonly id: string;
  readonly params: SystemParams;
  readonly barrierRpc: BarrierRpc;
  readonly policy: Policy;
  readonly processes: readonly { readonly id: ProcessId; readonly health: ProcessHealth }[];
  readonly views: readonly ViewRow[];
  /** The newest one. */
  readonly answer: SqlAnswer | null;
  /** The statement that the session is busy with, '' when it is free. */
  readonly running: string;
  /** Of a cluster that is alone. */
  readonly way: RowWay | null;
}

/** The balance of one account, from the client's commit to what a query of a table reads. */
export interface RowWay {
  readonly account: number;
  readonly table: ViewName;
  readonly tikv: Cell;
  readonly topic: Cell;
  readonly actor: Cell;
  readonly published: Cell;
}

export interface ViewRow {
  readonly name: ViewName;
  readonly sql: string;
  readonly process: ProcessId;
  /** The number of the dropped node that it was on before. */
  readonly movedFrom?: number;
  readonly rowUs: number;
  /** Views of one graph are published together. */
  readonly graph: string;
  readonly state: 'running' | 'restarting' | 'creating' | 'catching-up' | 'truncated';
  /** No actor runs it, whatever meta believes. */
  readonly lacksActor?: true;
  readonly committed: Epoch;
  /** The oldest epoch that a query can read. */
  readonly safe: Epoch;
  /** Barriers that it has passed and reported, and that are not committed. */
  readonly ready: number;
  readonly rows: number;
  /** How old what a query would read is; null while it can read nothing. */
  readonly ageUs: number | null;
  /** What it waits for inside its cluster; empty while it is on time. */
  readonly heldBy: readonly ViewHeld[];
  /** As in the outcome; absent while it is on time. */
  readonly cause?: Cause;
  readonly logBytes: number;
  readonly logFor: readonly ViewName[];
  readonly inputs: readonly PipeRow[];
  /** At most eight, oldest first. Views that get the same barriers have the same ones, as far as their own leave room. */
  readonly epochs: readonly EpochCell[];
}

export interface EpochCell {
  readonly epoch: Epoch;
  /** `logged`: committed, and kept for a reader. `ready`: finished, but not committed. `waits`: its barrier is queued in front of the view. */
  readonly state: 'committed' | 'logged' | 'ready' | 'waits' | 'none';
  /** Epochs between the one before and this one are left out. */
  readonly followsGap: boolean;
}

/** What waits in front of an actor. */
export interface PipeRow {
  readonly from: ViewName;
  readonly kind: 'feed' | 'channel' | 'log';
  readonly rows: number;
  readonly barriers: number;
}

export interface SqlAnswer {
  readonly at: SimTime;
  readonly text: string;
  readonly ok: boolean;
  readonly says: SqlOutcome;
  readonly columns: readonly string[];
  /** The first ones. */
  readonly rows: readonly Row[];
  /** Only of a query: the epoch at which it read each view. */
  readonly read?: readonly (readonly [ViewName, Epoch])[];
}

/** A streaming cluster in a report. */
export interface StreamReport {
  readonly id: string;
  readonly scope: Scope;
  readonly barrierRpc: BarrierRpc;
  /** From the injection of a barrier until meta has collected it. */
  readonly barrierMs: { readonly p50: number; readonly p99: number } | null;
  /** Barriers that meta still awaits, which `barrierMs` leaves out; null without one. */
  readonly openBarriers: { readonly count: number; readonly oldestMs: number } | null;
  readonly views: readonly {
    readonly name: ViewName;
    readonly process: ProcessId;
    readonly state: ViewRow['state'];
    readonly committedEpoch: Epoch | null;
    readonly safeEpoch: Epoch | null;
    /** Now minus the moment when the newest change that a query sees stood in the changefeed, with its watermark. */
    readonly lagMs: { readonly p50: number; readonly p99: number } | null;
    /** How old that watermark was by then, median: the changefeed's share. */
    readonly feedLagMs: number | null;
    /** Why it is late at the end of the run. */
    readonly heldBy: string | null;
  }[];
  readonly restarts: readonly {
    readonly cause: RestartCause;
    readonly atMs: number;
    /** Until all of them ran again; null while one does not. */
    readonly tookMs: number | null;
    readonly affected: readonly ViewName[];
    /** Those of them that are not back. */
    readonly waiting: readonly ViewName[];
  }[];
  /** The most at any time. */
  readonly logKeptBytes: number;
  /** Rows that actors had processed and not committed when they were restarted. */
  readonly rowsRepeated: number;
}
