import { slowWriteThresholdUs } from '../../scenario/document/distances.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { rawKvExtraLagUs } from '../../scenario/document/rawkv-lag.ts';

/** A new owner or leader takes about this many election timeouts to get a changefeed running again. */
const FAILOVER_ELECTIONS = 3;

/** The time thresholds by which a run is judged. They follow from its distances and its timers. */
export interface TimeThresholds {
  /** A write that takes longer than this has waited for something other than network distance. */
  readonly waitsUs: number;
  /** The shortest election timeout. Service that is unavailable for longer has stalled. */
  readonly electionUs: number;
  /**
   * A changefeed or view counts as behind only if its lag exceeds this plus two of its normal intervals between advances, or if it is in
   * error.
   */
  readonly lagUs: number;
}

export function timeThresholdsOf(scenario: ScenarioDoc): TimeThresholds {
  const { raft } = scenario.config;
  const { cachedUs, safeIntervalUs } = rawKvExtraLagUs(scenario);
  const electionUs = raft.electionTicks * raft.tickUs;
  // The safe interval and cached timestamps delay even a healthy changefeed. They set the threshold for its lag only if they are long and
  // Raft's timers are short.
  const heldBackUs = safeIntervalUs + cachedUs;
  return {
    waitsUs: slowWriteThresholdUs(scenario),
    electionUs,
    lagUs: Math.max(FAILOVER_ELECTIONS * electionUs, 2 * heldBackUs),
  };
}
