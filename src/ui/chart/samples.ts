import type { LagPoint } from '../../model/journal.ts';
import type { Sample } from './chart.ts';

/** A chart's line is interrupted wherever nothing was measured for this long. */
export const LINE_BREAK_US = 1_000_000;

/** Splits samples into the unbroken segments of a line. The duration that a sample covers, `bucketUs`, does not count as a gap. */
export function lineSegmentsOf(samples: readonly Sample[], bucketUs = 0): Sample[][] {
  const runs: Sample[][] = [];
  let last: Sample | null = null;
  for (const sample of samples) {
    if (Number.isNaN(sample.value)) {
      last = null;
      continue;
    }
    if (last === null || sample.at - last.at - bucketUs >= LINE_BREAK_US) runs.push([sample]);
    else runs.at(-1)?.push(sample);
    last = sample;
  }
  return runs;
}

/** Turns samples into a step line, in which each value holds until the next sample. */
export function toStepLine(samples: readonly Sample[]): Sample[] {
  return samples.flatMap((sample, i) => {
    const previousSample = samples[i - 1];
    return previousSample === undefined ? [sample] : [{ at: sample.at, value: previousSample.value }, sample];
  });
}

export function lagPointsToSamples(points: readonly LagPoint[]): Sample[] {
  return points.map(({ at, us }) => ({ at, value: us }));
}
