import { waitsUsOf } from '../../scenario/document/distances.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';

/** The two times by which a run is judged. They follow from its distances and its timers. */
export interface Patience {
  /** A write that takes longer has waited for something other than distance. */
  readonly waitsUs: number;
  /** The shortest election timeout. Service that is away for longer has stalled. */
  readonly electionUs: number;
}

export function patienceOf(scenario: ScenarioDoc): Patience {
  const { electionTicks, tickUs } = scenario.config.raft;
  return { waitsUs: waitsUsOf(scenario), electionUs: electionTicks * tickUs };
}
