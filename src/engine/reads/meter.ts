import { must } from '../../base/assert.ts';
import type { ReadClientFigures } from '../../model/experiment.ts';
import type { Run } from '../run/run.ts';
import { crossAzBytesOf, readClientTallies } from './tallies.ts';

/** The fewest reads for which a mean is reported. A mean of fewer says more about jitter than about the run. */
const READS_MIN = 6;

/** Measures each read client from one moment on, for the comparison of two runs. */
export class ReadsMeter {
  private readonly before: ReturnType<typeof countsOf>;
  private readonly worstGaps = new Map<string, number>();
  private readonly stopped = new Set<string>();

  constructor(private readonly run: Run) {
    this.before = countsOf(run);
  }

  /** Returns each read client's metrics so far. Its worst time without an answer is the worst seen at any call of this method. */
  sample(): ReadClientFigures[] {
    return countsOf(this.run).map(({ id, isUp, gapUs, ages, ...now }, i) => {
      const before = must(this.before[i], `reader ${id}`);
      const worstGapUs = Math.max(gapUs, this.worstGaps.get(id) ?? 0);
      this.worstGaps.set(id, worstGapUs);
      if (!isUp) this.stopped.add(id);
      const answeredCount = now.answered - before.answered;
      // Include the reads that still wait, or a read client with one stuck thread would look as fast as ever.
      const tookUs = ages.reduce((sum, us) => sum + us, now.tookUs - before.tookUs);
      const hasTooFewReads = answeredCount < READS_MIN;
      return {
        id,
        answered: answeredCount,
        failed: now.failed - before.failed,
        gapUs,
        worstGapUs,
        hasStopped: this.stopped.has(id),
        latencyUs: hasTooFewReads ? null : tookUs / (answeredCount + ages.length),
        bytesPerRead: hasTooFewReads ? null : (now.bytes - before.bytes) / answeredCount,
      };
    });
  }
}

function countsOf(run: Run) {
  const { world, watch } = run;
  const isLongWait = (us: number) => us > watch.thresholds.waitsUs;
  return readClientTallies(run).map(({ id, process, tally, ages }) => {
    const outageUs = tally.currentOutage(world.now)?.lengthUs ?? 0;
    return {
      id,
      answered: tally.answered,
      failed: tally.failed,
      tookUs: tally.latencySumUs,
      isUp: process.health === 'up',
      ages: ages.filter(isLongWait),
      gapUs: isLongWait(outageUs) ? outageUs : 0,
      bytes: crossAzBytesOf(process, world),
    };
  });
}
