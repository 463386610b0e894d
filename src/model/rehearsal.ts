import type { SimTime } from './time.ts';

/** These fields describe the cluster change that a dry run simulates (docs/guides/your-cluster.md#plan-a-change). */
export interface RehearsalSpec {
  /** How many seconds in the real cluster one second of the run stands for. */
  readonly speedup: number;
  /** The number of replicas that the maintenance plan copies to other stores in the real cluster. */
  readonly replicas: number;
  /** The number of replicas that the maintenance plan removes from the real cluster without a replacement. */
  readonly dropped: number;
  /** The minimum time that the maintenance plan takes in the real cluster, in seconds. */
  readonly leastS: number;
}

/** The progress of a planned change to a real cluster, as simulated. A simulated Region counts for all the real Regions that it represents. */
export interface RehearsalProgress {
  /**
   * The state of the simulated cluster change. `stalled`: PD has work left, but has made no progress for a long time. The run ends at
   * `done`.
   */
  readonly state: 'moving' | 'stalled' | 'done';
  readonly moved: number;
  readonly dropped: number;
  /** The bytes of snapshots that were sent, in all and across zones. */
  readonly bytes: number;
  readonly crossZoneBytes: number;
  /** The number of stores that were restarted. */
  readonly restarted: number;
  /** When the maintenance plan's latest replica move, replica removal or store restart finished. */
  readonly lastAt: SimTime;
}
