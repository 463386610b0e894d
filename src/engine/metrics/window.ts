import { METRIC_FAMILIES, labelsText } from './families.ts';
import type { FamilyName, Sample, Scrape } from './families.ts';

/** A metric's value, and the time of its scrape in seconds. */
interface Point {
  readonly at: number;
  readonly value: number;
}

/** A series with its newest points, oldest first. */
export interface Series {
  readonly labels: Sample['labels'];
  readonly points: readonly Point[];
}

/** The longest time that an alert rule looks back, in seconds. */
const KEPT_S = 240;

/** The metric values of the last few minutes, kept as Prometheus does, for the alert rules to read. */
export class ScrapeWindow {
  private series = new Map<FamilyName, ReadonlyMap<string, Series>>();
  private now = 0;

  /**
   * Adds a scrape. `at` and all durations are in seconds of the production clock that the rules assume, which is `factor` times simulated
   * time.
   */
  add(at: number, { samples }: Scrape, factor: number): void {
    this.now = at;
    for (const { name, labels, value } of samples) {
      const family = new Map(this.series.get(name));
      this.series.set(name, family);
      const key = labelsText(labels);
      const point = { at, value: 'seconds' in METRIC_FAMILIES[name] ? value * factor : value };
      family.set(key, { labels, points: [...(family.get(key)?.points ?? []), point] });
    }
    for (const [name, family] of this.series)
      this.series.set(
        name,
        new Map(
          [...family].flatMap(([key, { labels, points }]) => {
            const kept = points.filter((point) => at - point.at <= KEPT_S);
            return kept.length === 0 ? [] : [[key, { labels, points: kept }] as const];
          }),
        ),
      );
  }

  /** Returns each series' points of the last `seconds`, like PromQL's `name[60s]`. */
  last(name: FamilyName, seconds: number): readonly Series[] {
    return [...(this.series.get(name)?.values() ?? [])].flatMap(({ labels, points }) => {
      const pointsInWindow = points.filter(({ at }) => this.now - at <= seconds);
      return pointsInWindow.length === 0 ? [] : [{ labels, points: pointsInWindow }];
    });
  }

  /** Returns each series' value at the newest scrape, like PromQL's `name`. A server that did not answer has no value. */
  newest(name: FamilyName): readonly { readonly labels: Sample['labels']; readonly value: number }[] {
    return this.last(name, 0).flatMap(({ labels, points }) => points.map(({ value }) => ({ labels, value })));
  }

  /** Returns each series' rate, like PromQL's `rate(name[240s])` (prometheus: promql/functions.go, `extrapolatedRate`). */
  rates(name: FamilyName, seconds: number): readonly number[] {
    return this.last(name, seconds).flatMap(({ points }) => {
      const rate = rateOf(points, this.now, seconds);
      return rate === null ? [] : [rate];
    });
  }

  clone(): ScrapeWindow {
    const copy = new ScrapeWindow();
    copy.series = new Map(this.series);
    copy.now = this.now;
    return copy;
  }
}

function rateOf(points: readonly Point[], now: number, seconds: number): number | null {
  const first = points[0];
  const last = points[points.length - 1];
  if (first === undefined || last === undefined || points.length < 2) return null;
  let increase = last.value - first.value;
  // Handle counter resets: a restarted server counts from 0.
  points.forEach(({ value }, i) => {
    const previousValue = points[i - 1]?.value ?? 0;
    if (value < previousValue) increase += previousValue;
  });
  const sampledSeconds = last.at - first.at;
  const sampleInterval = sampledSeconds / (points.length - 1);
  let toStart = first.at - (now - seconds);
  if (increase > 0 && first.value >= 0)
    toStart = Math.min(toStart, sampledSeconds * (first.value / increase));
  const toEnd = now - last.at;
  const extrapolationThreshold = sampleInterval * 1.1;
  const extrapolatedSeconds =
    sampledSeconds +
    (toStart < extrapolationThreshold ? toStart : sampleInterval / 2) +
    (toEnd < extrapolationThreshold ? toEnd : sampleInterval / 2);
  return increase * (extrapolatedSeconds / sampledSeconds / seconds);
}
