import type { SimTime } from './time.ts';

/** What a document says of the plan that it rehearses (docs/guides/your-cluster.md#plan-a-change). */
export interface RehearsalSpec {
  /** One second of the run stands for so many in the real cluster. */
  readonly speedup: number;
  /** The real replicas that the plan copies to other stores, and those that it removes without a replacement. */
  readonly replicas: number;
  readonly dropped: number;
  /** The plan's least time, in the real cluster's seconds. */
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
