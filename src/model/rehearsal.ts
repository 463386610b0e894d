import type { SimTime } from './time.ts';

/** What a document says of the plan that it rehearses (docs/guides/your-cluster.md#plan-a-change). */
export interface RehearsalSpec {
  /** How many seconds in the real cluster one second of the run stands for. */
  readonly speedup: number;
  /** The real replicas that the plan copies to other stores. */
  readonly replicas: number;
  /** The real replicas that the plan removes without a replacement. */
  readonly dropped: number;
  /** The least time that the plan takes in the real cluster, in seconds. */
  readonly leastS: number;
}

/** How far a rehearsal has come. A joined Region counts for all that it stands for. */
export interface RehearsalProgress {
  /** `stalled`: PD has work left, and has long done none. The run ends when it is `done`. */
  readonly state: 'moving' | 'stalled' | 'done';
  readonly moved: number;
  readonly dropped: number;
  /** Of snapshots. */
  readonly bytes: number;
  readonly crossZoneBytes: number;
  /** Stores that were started again. */
  readonly restarted: number;
  /** When the last of all this was finished. */
  readonly lastAt: SimTime;
}
