import type { CaptionTimes } from '../../model/experiment.ts';
import type { SimTime } from '../../model/time.ts';
import type { Run } from '../run/run.ts';

/** Runs a copy ahead, to find when the captions that wait for an event will appear. */
export class CaptionFinder {
  private run: Run | null = null;

  constructor(private readonly copyAt: (at: SimTime) => Run) {}

  /**
   * Advances the look-ahead copy of the run towards `until`, by at most `itemsMax` queue items. Makes a new copy first if the main run, at
   * `now`, has overtaken it.
   */
  advance(now: SimTime, until: SimTime, itemsMax: number): CaptionTimes {
    if (this.run === null || timesOf(this.run).reached < now - 1) this.run = this.copyAt(now);
    const { reached } = timesOf(this.run);
    if (reached < until) this.run.advance(until + 1, itemsMax);
    return timesOf(this.run);
  }
}

function timesOf({ scenario, state, world, watch: { beats } }: Run): CaptionTimes {
  const at = beats.moments(scenario.beats);
  // Report the microsecond before now as reached, since more queue items may be due at the current time.
  return { at, reached: state === 'running' && at.includes(null) ? world.now - 1 : Infinity };
}
