import { waitsUsOf } from '../../scenario/document/distances.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { rawDelaysUs } from '../../scenario/document/raw-delays.ts';

/** A new owner or leader takes about this many election timeouts to get a changefeed going again. */
const ELECTIONS = 3;

/** The times by which a run is judged. They follow from its distances and its timers. */
export interface Patience {
  /** A write that takes longer has waited for something other than distance. */
  readonly waitsUs: number;
  /** The shortest election timeout. Service that is away for longer has stalled. */
  readonly electionUs: number;
  /** With a greater lag than this and two of its usual steps, a changefeed or view is behind. */
  readonly lagUs: number;
}

export function patienceOf(scenario: ScenarioDoc): Patience {
  const { raft } = scenario.config;
  const { cachedUs, safeIntervalUs } = rawDelaysUs(scenario);
  const electionUs = raft.electionTicks * raft.tickUs;
  // These two hold a healthy changefeed back. They decide only where they are long and Raft's timers are short.
  const heldBackUs = safeIntervalUs + cachedUs;
  return {
    waitsUs: waitsUsOf(scenario),
    electionUs,
    lagUs: Math.max(ELECTIONS * electionUs, 2 * heldBackUs),
  };
}
