import { compareStrings } from '../../base/compare.ts';
import { encodeRawKey } from '../../model/key.ts';
import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import type { SimTime } from '../../model/time.ts';
import type { TraceRecord } from '../../model/trace.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { medianOf } from '../../scenario/layouts/cells.ts';

interface Write {
  readonly at: SimTime;
  readonly us: number;
  /** The index of the write's Region in key order. */
  readonly region: number;
}

/** The writes that were acknowledged to the application. */
export class AckedWrites {
  private readonly writes: Write[] = [];
  private readonly splitKeys: readonly string[];

  constructor({ cluster }: ScenarioDoc) {
    this.splitKeys = cluster.splitKeys.map(encodeRawKey);
  }

  get count(): number {
    return this.writes.length;
  }

  note({ at, event }: TraceRecord): void {
    if (event.kind !== 'txn.committed' && event.kind !== 'client.acked') return;
    const key = encodeRawKey(event.kind === 'client.acked' ? event.key : (event.keys[0] ?? ''));
    const region = this.splitKeys.filter((split) => compareStrings(split, key) <= 0).length;
    this.writes.push({ at, us: event.latencyUs, region });
  }

  /** The median latency of the writes that ended in `[from, to)`; null if there are none. */
  medianMs(from: SimTime, to: SimTime): number | null {
    return medianMsOf(this.between(from, to));
  }

  /** The largest of the Regions' median write latencies in `[from, to)`; null if there are no writes. */
  slowestMs(from: SimTime, to: SimTime): number | null {
    const writes = this.between(from, to);
    const regions = new Set(writes.map(({ region }) => region));
    const medians = [...regions].map(
      (region) => medianMsOf(writes.filter((write) => write.region === region)) ?? 0,
    );
    return medians.length === 0 ? null : Math.max(...medians);
  }

  curve(until: SimTime): (number | null)[] {
    return Array.from({ length: until / US_PER_S }, (_, second) =>
      this.slowestMs(second * US_PER_S, (second + 1) * US_PER_S),
    );
  }

  /** The indexes, in key order, of the Regions that accepted a write from `from` on. */
  regionsServedAfter(from: SimTime): ReadonlySet<number> {
    return new Set(this.between(from, Infinity).map(({ region }) => region));
  }

  /** The time by which every Region had accepted a write after `from`; null if some Region has not. */
  allServedAfter(from: SimTime): SimTime | null {
    const waitingRanges = new Set([0, ...this.splitKeys.map((_, i) => i + 1)]);
    return (
      this.writes.find(
        ({ at, region }) => at > from && waitingRanges.delete(region) && waitingRanges.size === 0,
      )?.at ?? null
    );
  }

  private between(from: SimTime, to: SimTime): Write[] {
    return this.writes.filter(({ at }) => at >= from && at < to);
  }
}

/** The median latency in ms, rounded to a tenth. */
function medianMsOf(writes: readonly Write[]): number | null {
  const median = medianOf(writes.map(({ us }) => us));
  return median === null ? null : Math.round((10 * median) / US_PER_MS) / 10;
}
