import type { Cost } from './cost.ts';
import type { ChangefeedId, ProcessId, RegionId } from './ids.ts';
import type { SimTime } from './time.ts';
import type { Ts } from './ts.ts';
import type { ReaderHistory } from './read-rows.ts';
import type { FigureValues } from './figure-table.ts';

/** Within one city, a write that takes longer than this has had to wait for something. */
export const WAITS_US = 50_000;

/** One write of a client, from its request to its answer. A transaction counts as one write. */
export interface WriteRow {
  readonly request: number;
  readonly at: SimTime;
  readonly op: 'put' | 'delete' | 'cas' | 'txn';
  /** Of a batch or a transaction, its first key. */
  readonly key: string;
  /** TS_ZERO until it is stamped. */
  readonly ts: Ts;
  /** When it ended; null while it is under way. */
  readonly until: SimTime | null;
  readonly outcome: 'acked' | 'failed' | 'unknown' | null;
  /** It has `failed` only by a conflict or a rollback, which is an answer. */
  readonly isAborted?: true;
  readonly retries: number;
}

/** How long the write took, or has taken by `now`. */
export function latencyOf({ at, until }: Pick<WriteRow, 'at' | 'until'>, now: SimTime): number {
  return Math.min(until ?? now, now) - at;
}

export function hasFailed({ outcome, isAborted }: WriteRow): boolean {
  return (outcome === 'failed' && isAborted !== true) || outcome === 'unknown';
}

export interface LagPoint {
  readonly at: SimTime;
  readonly us: number;
}

/**
 * A checkpoint moves in steps, so its age is a sawtooth. The curve joins the peaks: each point is the age of a checkpoint at the moment
 * that the next one replaced it.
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
  /** Its age when it was published. */
  readonly ageUs: number;
  /** The recent time from one checkpoint to the next; 0 for the first. Only programs that use the package read it. */
  readonly periodUs: number;
}

/** The checkpoint's age at `now`. */
export function lagAt({ at, ageUs }: Pick<Checkpoint, 'at' | 'ageUs'>, now: SimTime): number {
  return ageUs + Math.max(0, now - at);
}

/** A row that a capture has written to its target. */
export interface CopyRow {
  readonly at: SimTime;
  readonly process: ProcessId;
  readonly key: string;
}

/** What clients and changefeeds experienced between two moments. Nothing in it is later than `to`. */
export interface JournalWindow {
  readonly to: SimTime;
  /** `WAITS_US`, and what the distances of this run add. */
  readonly waitsUs: number;
  /** In the order of their requests. A busy run gives a sample, which favours writes that waited. */
  readonly writes: readonly WriteRow[];
  /** Some writes that waited were left out, too. */
  readonly isSample: boolean;
  /** Writes that were requested before this moment are no longer kept. */
  readonly keptFrom: SimTime;
  /** Of the stretch that the chart shows. */
  readonly figures: Pick<FigureValues, 'writeP50Ms' | 'failedWrites'>;
  /** The slowest write that ended in each quarter of a second, sampled or not, and the writes beside two lone peaks. */
  readonly slowest: readonly LagPoint[];
  readonly lags: readonly LagCurve[];
  /** Outages and spikes of lag, with their causes. */
  readonly costs: readonly Cost[];
  readonly copies: readonly CopyRow[];
  /** The encoded key of every split so far, in the order in which they were proposed. */
  readonly splitKeys: readonly string[];
  /** Absent in a document without readers. */
  readonly readers?: readonly ReaderHistory[];
}

/** A Raft message that has reached the end of its way. */
export interface RaftMessageRow {
  /** The queue number of its batch. */
  readonly seq: number;
  readonly region: RegionId;
  readonly from: ProcessId;
  readonly to: ProcessId;
  /** As in a frame's flights: `append`, `vote reply` … */
  readonly label: string;
  readonly sentAt: SimTime;
  readonly dueAt: SimTime;
  readonly doomed: boolean;
  /** It waits behind a cut or for a handshake, and may still arrive. */
  readonly waits?: true;
  /** As in a frame's flights. */
  readonly refused?: true;
}

/** What a Raft message carries. The fields are those of etcd's `raftpb.Message`. */
export interface RaftMessageContent {
  readonly term: number;
  readonly index: number;
  readonly entries: number;
  readonly commit: number;
  readonly reject: boolean;
  /** The other messages of its batch, which share its fate. */
  readonly others: number;
}

/** One message of a batch. */
export type MessageName = Pick<RaftMessageRow, 'seq' | 'region' | 'label'>;
