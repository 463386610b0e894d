import { must } from '../../base/assert.ts';
import type { LineId, SeriesWindow } from '../../model/series.ts';
import type { Sample } from './chart.ts';

/** The buckets in which something was measured, each at its middle. */
export function measuredIn({ t, values, bucketUs }: SeriesWindow, id: LineId): Sample[] {
  const samples = Array.from(values[id] ?? [], (value, i) => ({
    at: must(t[i], 'the start of a bucket') + bucketUs / 2,
    value,
  }));
  const measured = samples.filter(({ value }) => value > 0);
  if (id !== 'oldest-waiting') return measured;
  // An age only rises. Where it falls another write is the oldest, and NaN begins a line of its own.
  return measured.flatMap((sample, i) =>
    sample.value < (measured[i - 1]?.value ?? 0) ? [{ ...sample, value: Number.NaN }, sample] : [sample],
  );
}
