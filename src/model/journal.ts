import type { Disruption } from './disruption.ts';
import type { ChangefeedId, ProcessId, RegionId } from './ids.ts';
import type { SimTime } from './time.ts';
import type { Ts } from './ts.ts';
import type { ReadClientHistory } from './read-rows.ts';
import type { FigureValues } from './figure-table.ts';

/** The latency above which a write within one city counts as delayed. */
export const WAIT_THRESHOLD_US = 50_000;

/** One write of a client, from its request to its answer. A transaction is one write, from its first attempt to its last. */
export interface WriteRow {
  readonly request: number;
  readonly at: SimTime;
  readonly op: 'put' | 'delete' | 'cas' | 'txn';
  /** The written key; for a batch or a transaction, the first key. */
  readonly key: string;
  /** The write's timestamp; TS_ZERO until it has one. */
  readonly ts: Ts;
  /** When the write ended; null while it is pending. */
  readonly until: SimTime | null;
  readonly outcome: 'acked' | 'failed' | 'unknown' | null;
  /** True if the write `failed` only because of a conflict or a rollback, which counts as an answer. */
  readonly isAborted?: true;
  readonly retries: number;
  /** How many attempts a transaction has made; absent while it has made only one. */
  readonly attempts?: number;
}

/** How long the write took, or has taken by `now`. */
export function latencyOf({ at, until }: Pick<WriteRow, 'at' | 'until'>, now: SimTime): number {
  return Math.min(until ?? now, now) - at;
}

export function hasWriteFailed({ outcome, isAborted }: WriteRow): boolean {
  return (outcome === 'failed' && isAborted !== true) || outcome === 'unknown';
}

export interface LagPoint {
  readonly at: SimTime;
  readonly us: number;
}

/**
 * A changefeed's checkpoint lag over time. A checkpoint moves in steps, so its age is a sawtooth. The curve joins the peaks: each point is
 * the age of a checkpoint when the next one replaced it.
 */
export interface LagCurve {
  readonly changefeed: ChangefeedId;
  readonly points: readonly LagPoint[];
  /** The newest checkpoint, with TS_ZERO before the first; null once the changefeed is gone. */
  readonly checkpoint: Checkpoint | null;
}

export interface Checkpoint {
  readonly at: SimTime;
  readonly ts: Ts;
  /** The checkpoint's age when it was published. */
  readonly ageUs: number;
}

/** The checkpoint's age at `now`. */
export function lagAt({ at, ageUs }: Pick<Checkpoint, 'at' | 'ageUs'>, now: SimTime): number {
  return ageUs + Math.max(0, now - at);
}

/** A row that a capture has written to its target. */
export interface ReplicatedRow {
  readonly at: SimTime;
  readonly process: ProcessId;
  readonly key: string;
}

/** What clients and changefeeds experienced between two moments. Nothing in it is later than `to`. */
export interface WriteAndLagWindow {
  readonly to: SimTime;
  /** The latency above which a write counts as delayed: by default `WAIT_THRESHOLD_US` plus an allowance for this run's network distances. */
  readonly waitsUs: number;
  /** The writes, in request order. For a busy run this is a sample, which favours delayed writes. */
  readonly writes: readonly WriteRow[];
  /** True if the list of writes is so thinned out that it omits even some delayed writes. */
  readonly isSample: boolean;
  /** The time before which the run's writes are no longer kept. */
  readonly keptFrom: SimTime;
  /** The median write latency and the failed writes in the range that the chart shows. */
  readonly figures: Pick<FigureValues, 'writeP50Ms' | 'failedWrites'>;
  /**
   * The chart's line of slowest writes: the slowest that ended in each 250 ms (less when zoomed in), plus the writes just before and after
   * an isolated peak.
   */
  readonly slowest: readonly LagPoint[];
  readonly lags: readonly LagCurve[];
  /** Outages and spikes of lag, with their causes. */
  readonly costs: readonly Disruption[];
  readonly copies: readonly ReplicatedRow[];
  /** The encoded key of every split that has been proposed so far, in that order. */
  readonly splitKeys: readonly string[];
  /** The history of each `reads` workload; absent in a scenario without one. */
  readonly readers?: readonly ReadClientHistory[];
}

/** A Raft message that is no longer in flight. */
export interface RaftMessageRow {
  /** The sequence number of the message's batch in the simulator's queue. */
  readonly seq: number;
  readonly region: RegionId;
  readonly from: ProcessId;
  readonly to: ProcessId;
  /** The message's label, as in a frame's flights: `append`, `vote reply` and so on. */
  readonly label: string;
  readonly sentAt: SimTime;
  readonly dueAt: SimTime;
  readonly doomed: boolean;
  /** True if the message is waiting behind a network partition or for a handshake, and may still arrive. */
  readonly waits?: true;
  /** True if the message is a rejection, or its receiver would turn it away, as in `InFlightMessageRow`. */
  readonly refused?: true;
}

/** What a Raft message carries. The fields are those of etcd's `raftpb.Message`. */
export interface RaftMessageContent {
  /** The message's name in TiKV, such as `MsgAppend`. */
  readonly type: string;
  readonly term: number;
  readonly index: number;
  readonly entries: number;
  readonly commit: number;
  readonly reject: boolean;
  /** The number of other messages in the same batch, which are delivered or lost together with this one. */
  readonly others: number;
}

/** Identifies one Raft message within a batch. */
export type RaftMessageRef = Pick<RaftMessageRow, 'seq' | 'region' | 'label'>;
