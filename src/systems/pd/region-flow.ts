import type { RegionId } from '../../model/ids.ts';
import type { RegionHeartbeat } from './msg.ts';

/** The immutable traffic statistics of one Region. */
export interface Flow {
  /** Written keys plus read requests per second, smoothed over the newest heartbeats. */
  readonly opsPerS: number;
  /** Keys written between the two newest heartbeats. */
  readonly writtenKeys: number;
  /** The number of consecutive heartbeats in which the Region was hot. PD ignores short bursts. */
  readonly hotDegree: number;
}

/** The shortest heartbeat interval from which a rate is computed. Shorter samples are too noisy. */
const SAMPLE_MIN_US = 50_000;

/** Tracks each Region's traffic from the counters in its leader's heartbeats (PD's hot cache). */
export class RegionFlow {
  private readonly hotOpsPerS: number;
  private flows = new Map<RegionId, Flow>();

  constructor(hotOpsPerS: number) {
    this.hotOpsPerS = hotOpsPerS;
  }

  onHeartbeat(beat: RegionHeartbeat): void {
    if (beat.intervalUs < SAMPLE_MIN_US) return;
    const now = Math.floor(((beat.keysWritten + beat.keysRead) * 1_000_000) / beat.intervalUs);
    const previousFlow = this.flows.get(beat.region.id);
    // The rate is smoothed, so that a single burst does not cause a move.
    const opsPerS = previousFlow === undefined ? now : Math.floor((previousFlow.opsPerS + now) / 2);
    const hotDegree = opsPerS >= this.hotOpsPerS ? (previousFlow?.hotDegree ?? 0) + 1 : 0;
    this.flows.set(beat.region.id, { opsPerS, hotDegree, writtenKeys: beat.keysWritten });
  }

  of(region: RegionId): Flow {
    return this.flows.get(region) ?? { opsPerS: 0, hotDegree: 0, writtenKeys: 0 };
  }

  regions(): IterableIterator<RegionId> {
    return this.flows.keys();
  }

  forget(region: RegionId): void {
    this.flows.delete(region);
  }

  clone(): RegionFlow {
    const copy = new RegionFlow(this.hotOpsPerS);
    copy.flows = new Map(this.flows);
    return copy;
  }
}
