import type { Cause } from '../cause.ts';
import type { ProcessHealth } from '../frame.ts';
import type { ProcessId } from '../ids.ts';
import type { SimTime } from '../time.ts';
import type { SqlOutcome, ViewHoldReason } from '../words/streaming.ts';
import type {
  BarrierRpc,
  Epoch,
  QueryPolicy,
  RestartCause,
  Row,
  CommitScope,
  SystemParams,
  ViewName,
} from './spec.ts';
import type { Cell } from '../table-row.ts';

/** The state of a streaming database at one moment, as the page draws it. */
export interface StreamRow {
  readonly id: string;
  readonly params: SystemParams;
  readonly barrierRpc: BarrierRpc;
  readonly policy: QueryPolicy;
  readonly processes: readonly { readonly id: ProcessId; readonly health: ProcessHealth }[];
  readonly views: readonly ViewRow[];
  /** The answer to the latest SQL statement. */
  readonly answer: SqlAnswer | null;
  /** The statement that the SQL session is executing; '' if it is idle. */
  readonly running: string;
  /** One account's balance at each stage of the pipeline. Only if this is the run's sole streaming cluster. */
  readonly way: BalanceAlongPipeline | null;
}

/** One account's balance at each stage, from the client's commit in TiKV to what a query of the streaming table reads. */
export interface BalanceAlongPipeline {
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
  /** The number of the dropped compute node that ran the view before. */
  readonly movedFrom?: number;
  readonly rowUs: number;
  /** The view's dataflow graph. Views of one graph are published together. */
  readonly graph: string;
  readonly state: 'running' | 'restarting' | 'creating' | 'catching-up' | 'truncated';
  /** True if no actor runs the view, whatever the meta node believes. */
  readonly lacksActor?: true;
  readonly committed: Epoch;
  /** The oldest epoch that a query can read. */
  readonly safe: Epoch;
  /** The number of barriers that the view has passed and reported, but that are not committed. */
  readonly ready: number;
  readonly rows: number;
  /** The age of the data that a query of the view would read; null while it can read nothing. */
  readonly ageUs: number | null;
  /** What the view waits for inside its cluster; empty while it is on time. */
  readonly heldBy: readonly ViewHoldReason[];
  /** The root cause of the view's lag; absent while it is on time. */
  readonly cause?: Cause;
  readonly logBytes: number;
  readonly logFor: readonly ViewName[];
  readonly inputs: readonly InputQueueRow[];
  /** Up to eight of the view's epochs, oldest first. Views that get the same barriers list the same epochs where possible. */
  readonly epochs: readonly ViewEpochStatus[];
}

export interface ViewEpochStatus {
  readonly epoch: Epoch;
  /**
   * The state of one epoch of a view. `logged`: committed, and kept in the change log for another view. `ready`: finished, but not
   * committed. `waits`: its barrier is queued before the view.
   */
  readonly state: 'committed' | 'logged' | 'ready' | 'waits' | 'none';
  /** True if epochs between the previous listed epoch and this one are omitted. */
  readonly followsGap: boolean;
}

/** The rows and barriers queued on one input of a view's actor. */
export interface InputQueueRow {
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
  /** The first rows of the result. */
  readonly rows: readonly Row[];
  /** For a query, the epoch at which it read each view. */
  readonly read?: readonly (readonly [ViewName, Epoch])[];
}

/** The results of a streaming database in a run's report. */
export interface StreamReport {
  readonly id: string;
  readonly scope: CommitScope;
  readonly barrierRpc: BarrierRpc;
  /** The time from the injection of a barrier until the meta node has collected it. */
  readonly barrierMs: { readonly p50: number; readonly p99: number } | null;
  /** The barriers that the meta node still awaits, which `barrierMs` leaves out; null if there are none. */
  readonly openBarriers: { readonly count: number; readonly oldestMs: number } | null;
  readonly views: readonly {
    readonly name: ViewName;
    readonly process: ProcessId;
    readonly state: ViewRow['state'];
    readonly committedEpoch: Epoch | null;
    readonly safeEpoch: Epoch | null;
    /** The view's lag: the time since the newest change that a query sees, and that change's watermark, appeared in the changefeed. */
    readonly lagMs: { readonly p50: number; readonly p99: number } | null;
    /** The changefeed's share of the delay: the median age of a watermark when it appeared in the changefeed. */
    readonly feedLagMs: number | null;
    /** Why the view is late at the end of the run. */
    readonly heldBy: string | null;
  }[];
  readonly restarts: readonly {
    readonly cause: RestartCause;
    readonly atMs: number;
    /** The time until all affected views ran again; null while one does not. */
    readonly tookMs: number | null;
    readonly affected: readonly ViewName[];
    /** The affected views that are not running again yet. */
    readonly waiting: readonly ViewName[];
  }[];
  /** The peak size of the views' change logs. */
  readonly logKeptBytes: number;
  /** Rows that actors had processed and not committed when they were restarted. */
  readonly rowsRepeated: number;
}
