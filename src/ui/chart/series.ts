import type { LineId, SeriesWindow } from '../../model/series.ts';
import type { SimTime } from '../../model/time.ts';
import type { Sample } from './chart.ts';

/** The buckets in which something was measured, each at its middle. */
export function measuredIn({ t, values, bucketUs }: SeriesWindow, id: LineId): Sample[] {
  const samples = Array.from(values[id] ?? [], (value, i) => ({ at: (t[i] ?? 0) + bucketUs / 2, value }));
  const measured = samples.filter(({ value }) => value > 0);
  if (id !== 'oldest-waiting') return measured;
  // An age only rises. Where it falls another write is the oldest, and NaN begins a line of its own.
  return measured.flatMap((sample, i) =>
    sample.value < (measured[i - 1]?.value ?? 0) ? [{ ...sample, value: Number.NaN }, sample] : [sample],
  );
}

/** Index of the bucket that `at` falls into, null outside the window. */
export function bucketAt(series: SeriesWindow, at: SimTime): number | null {
  const first = series.t[0];
  if (first === undefined) return null;
  const index = Math.floor((at - first) / series.bucketUs);
  return index >= 0 && index < series.t.length ? index : null;
}

/** Value of a series at a moment, or the last one before it within a few buckets; NaN when there is none. */
export function valueAt(series: SeriesWindow, id: LineId, at: SimTime): number {
  const index = bucketAt(series, at) ?? (at > 0 ? series.t.length - 1 : null);
  if (index === null) return Number.NaN;
  const values = series.values[id] ?? [];
  // A wait that has ended must not linger.
  const buckets = id === 'oldest-waiting' ? 1 : 8;
  for (let i = index; i >= 0 && i > index - buckets; i--) {
    const value = values[i];
    if (value !== undefined && !Number.isNaN(value)) return value;
  }
  return Number.NaN;
}
