import { must } from '../../base/assert.ts';
import type { ChartLineId, SeriesWindow } from '../../model/series.ts';
import type { Sample } from './chart.ts';

/** Returns a sample for each bucket of a series whose value is above 0, at the middle of the bucket. */
export function measuredSamples({ t, values, bucketUs }: SeriesWindow, id: ChartLineId): Sample[] {
  const samples = Array.from(values[id] ?? [], (value, i) => ({
    at: must(t[i], 'the start of a bucket') + bucketUs / 2,
    value,
  }));
  const positiveSamples = samples.filter(({ value }) => value > 0);
  if (id !== 'oldest-waiting') return positiveSamples;
  // A write's age only rises. When the value falls, another write is the oldest, so a NaN starts a new line.
  return positiveSamples.flatMap((sample, i) =>
    sample.value < (positiveSamples[i - 1]?.value ?? 0)
      ? [{ ...sample, value: Number.NaN }, sample]
      : [sample],
  );
}
