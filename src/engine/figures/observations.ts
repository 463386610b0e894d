import { QuantileSketch } from '../../base/quantile-sketch.ts';
import type { SimTime } from '../../model/time.ts';

const BLOCK_SIZE = 1_024;
/**
 * How many of the newest blocks of samples keep their exact values (about 4 MB). An older block keeps only its quantile sketch, and is
 * counted in full by any time range that contains its last sample.
 */
const EXACT_BLOCKS = 256;

interface Values {
  readonly moments: SimTime[];
  readonly values: number[];
}

interface Block extends Values {
  readonly from: SimTime;
  readonly to: SimTime;
  readonly sketch: QuantileSketch;
}

/** The observations in a time range, and the times of the first and the last. If there are none, `from` is greater than `to`. */
export interface SamplesInTimeRange {
  readonly sketch: QuantileSketch;
  readonly from: SimTime;
  readonly to: SimTime;
}

/**
 * A time series of integers. A query over a time range merges the sketches of whole blocks, which clones share, and adds single values at
 * the range's ends.
 */
export class SketchedTimeSeries {
  private blocks: readonly Block[] = [];
  private newest: Values = { moments: [], values: [] };

  add(at: SimTime, value = 0): void {
    const { moments, values } = this.newest;
    moments.push(at);
    values.push(value);
    if (values.length < BLOCK_SIZE) return;
    const sketch = new QuantileSketch();
    for (const each of values) sketch.add(each);
    this.blocks = [...this.blocks, { moments, values, from: moments[0] ?? at, to: at, sketch }].map(
      (block, i, all) =>
        i === all.length - 1 - EXACT_BLOCKS ? { ...block, moments: [], values: [] } : block,
    );
    this.newest = { moments: [], values: [] };
  }

  /** Returns the observations from `from` to `to`, both included. */
  between(from: SimTime, to: SimTime): SamplesInTimeRange {
    const samplesInRange = { sketch: new QuantileSketch(), from: Infinity, to: -Infinity };
    const addEach = ({ moments, values }: Values) =>
      moments.forEach((at, i) => {
        if (at < from || at > to) return;
        samplesInRange.sketch.add(values[i] ?? 0);
        samplesInRange.from = Math.min(samplesInRange.from, at);
        samplesInRange.to = at;
      });
    for (const block of this.blocks) {
      if (block.to < from || block.from > to) continue;
      if (block.to > to || (block.from < from && block.values.length > 0)) addEach(block);
      else {
        samplesInRange.sketch.merge(block.sketch);
        samplesInRange.from = Math.min(samplesInRange.from, block.from);
        samplesInRange.to = block.to;
      }
    }
    addEach(this.newest);
    return samplesInRange;
  }

  /** Visits the observations from `from` to `to`. An old block that has only its quantile sketch left stands in with its extremes. */
  forEach(from: SimTime, to: SimTime, visit: (at: SimTime, value: number) => void): void {
    const visitEach = ({ moments, values }: Values) =>
      moments.forEach((at, i) => at >= from && at <= to && visit(at, values[i] ?? 0));
    for (const block of this.blocks) {
      if (block.to < from || block.from > to) continue;
      if (block.values.length > 0) visitEach(block);
      else if (block.to <= to)
        for (const percent of [0, 100]) visit(block.to, block.sketch.quantile(percent) ?? 0);
    }
    visitEach(this.newest);
  }

  /** False if an end of the time range lies inside an old block that has only its quantile sketch left, so that the result is approximate. */
  isExact(from: SimTime, to: SimTime): boolean {
    return !this.blocks.some(
      (block) =>
        block.values.length === 0 &&
        ((block.from < from && from <= block.to) || (block.from <= to && to < block.to)),
    );
  }

  /** Discards the observations after `at`. */
  truncate(at: SimTime): void {
    const { moments, values } = this.blocks.find(({ to }) => to > at) ?? this.newest;
    const length = moments.findLastIndex((each) => each <= at) + 1;
    this.blocks = this.blocks.filter(({ to }) => to <= at);
    this.newest = { moments: moments.slice(0, length), values: values.slice(0, length) };
  }

  clone(): SketchedTimeSeries {
    const copy = new SketchedTimeSeries();
    copy.blocks = this.blocks;
    copy.newest = { moments: this.newest.moments.slice(), values: this.newest.values.slice() };
    return copy;
  }
}
