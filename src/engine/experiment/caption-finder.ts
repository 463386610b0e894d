import type { CaptionTimes } from '../../model/experiment.ts';
import type { SimTime } from '../../model/time.ts';
import type { Run } from '../run/run.ts';

/** Runs a copy ahead, to find when the captions that wait for an event will come. */
export class CaptionFinder {
  private run: Run | null = null;

  constructor(private readonly copyAt: (at: SimTime) => Run) {}

  /** Runs at most `itemsMax` items towards `until`. A copy that a seek to `now` has left behind is replaced. */
  advance(now: SimTime, until: SimTime, itemsMax: number): CaptionTimes {
    if (this.run === null || timesOf(this.run).reached < now - 1) this.run = this.copyAt(now);
    const { reached } = timesOf(this.run);
    if (reached < until) this.run.advance(until + 1, itemsMax);
    return timesOf(this.run);
  }
}

function timesOf({ scenario, state, world, watch: { beats } }: Run): CaptionTimes {
  const at = beats.moments(scenario.beats);
  // Further items may be due at the present moment.
  return { at, reached: state === 'running' && at.includes(null) ? world.now - 1 : Infinity };
}
