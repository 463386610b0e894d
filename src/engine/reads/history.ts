import type { LagPoint } from '../../model/journal.ts';
import { readerOverlapsRange, readOutageThresholdUs } from '../../model/read-rows.ts';
import type { ReadClientHistory, ReadClientRow, ReadRow } from '../../model/read-rows.ts';
import { US_PER_S } from '../../model/time.ts';
import type { SimTime } from '../../model/time.ts';
import { minTs, TS_MAX, TS_ZERO } from '../../model/ts.ts';
import type { Ts } from '../../model/ts.ts';
import { slowWriteThresholdUs } from '../../scenario/document/distances.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { readWorkloadsOf } from '../../scenario/workloads/traits.ts';
import type { World } from '../../sim/world.ts';
import { usdPerMonth } from '../analysis/bill.ts';
import type { Run } from '../run/run.ts';
import { tsLagUs, pdTimeUs } from '../run/monitors.ts';
import { storeIds, storeProcess } from '../servers/stores.ts';
import { readerActor } from './readers.ts';
import { crossAzBytesOf } from './tallies.ts';
import { readClientRowOf, replicaSafeTsOf } from './rows.ts';

/** How many samples are kept per read client: from this many to twice as many, which is five to ten minutes. */
const SAMPLES_KEPT = 3_000;
/** The most reads that are sent to the page for a read client's chart. More dots would merge into a band anyway. */
const READS_SHOWN = 400;
const RATES_OVER_US = 2 * US_PER_S;

interface Sample {
  readonly at: SimTime;
  /** The reads that have ended since the previous sample. */
  readonly reads: readonly ReadRow[];
  readonly silentSince: SimTime | null;
  readonly safeTs: Ts;
  /** The age of the safe ts in µs; NaN if there is none. */
  readonly safeAgeUs: number;
  readonly answered: number;
  readonly crossAzBytes: number;
}

/** The reads, outages and safe ts that each read client experienced, sampled ten times a second. */
export class ReadHistory {
  private readonly readers: Map<string, Sample[]>;

  constructor(private readonly scenario: ScenarioDoc) {
    this.readers = new Map(readWorkloadsOf(scenario).map(({ id }) => [id, []]));
  }

  /** Takes a sample of each read client. Samples that a replay repeats are ignored. */
  sample(run: Run): void {
    const { world } = run;
    for (const spec of readWorkloadsOf(this.scenario)) {
      const samples = this.readers.get(spec.id) ?? [];
      const lastSampleAt = samples.at(-1)?.at ?? -1;
      if (world.now <= lastSampleAt) return;
      const row = readClientRowOf(spec, run);
      const process = world.process(row.process);
      const safeTs = safeTsOfZone(row, world);
      samples.push({
        at: world.now,
        reads: row.ended.filter(({ until }) => (until ?? 0) > lastSampleAt),
        silentSince: row.silentSince,
        safeTs,
        safeAgeUs: safeTs === TS_ZERO ? NaN : Math.max(0, tsLagUs(pdTimeUs(world), safeTs)),
        answered: readerActor(process).tally.answered,
        crossAzBytes: crossAzBytesOf(process, world),
      });
      if (samples.length > 2 * SAMPLES_KEPT) samples.splice(0, SAMPLES_KEPT);
    }
  }

  /** Discards the samples after `at`. */
  truncate(at: SimTime): void {
    for (const samples of this.readers.values()) while ((samples.at(-1)?.at ?? -1) > at) samples.pop();
  }

  between(from: SimTime, to: SimTime): ReadClientHistory[] {
    return [...this.readers].map(([id, all]) => {
      const samplesSoFar = all.slice(0, all.findLastIndex(({ at }) => at <= to) + 1);
      const samples = samplesSoFar.slice(
        Math.max(
          0,
          samplesSoFar.findLastIndex(({ at }) => at < from),
        ),
      );
      return {
        id,
        reads: thinned(samples.flatMap(({ reads }) => reads)),
        silences: silencesIn(samples, readOutageThresholdUs(slowWriteThresholdUs(this.scenario))),
        safeAges: sawtoothOf(samples),
        rates: this.ratesOf(samplesSoFar),
      };
    });
  }

  private ratesOf(samples: readonly Sample[]): ReadClientHistory['rates'] {
    const last = samples.at(-1);
    if (last === undefined) return null;
    // The rates of a read client that has just begun are not averaged with the time before it began.
    const first = samples.findLast(({ at, answered }) => at <= last.at - RATES_OVER_US || answered === 0);
    if (first === undefined || first === last) return null;
    const perS = (count: number) => (count * US_PER_S) / (last.at - first.at);
    const crossAzBytesPerS = perS(last.crossAzBytes - first.crossAzBytes);
    return {
      answeredPerS: perS(last.answered - first.answered),
      crossAzBytesPerS,
      usdPerMonth: usdPerMonth(crossAzBytesPerS, this.scenario),
    };
  }
}

/**
 * The lowest safe ts among the replicas in a read client's zone that hold its keys; TS_ZERO if one of them has none, or there is no such
 * replica.
 */
function safeTsOfZone(reader: ReadClientRow, world: World): Ts {
  const lowestTs = storeIds(world)
    .filter((store) => world.process(storeProcess(store, world)).zone === reader.az)
    .flatMap((store) => replicaSafeTsOf(store, world))
    .filter(({ region }) => readerOverlapsRange(reader, region))
    .reduce((ts, replica) => minTs(ts, replica.ts), TS_MAX);
  return lowestTs === TS_MAX ? TS_ZERO : lowestTs;
}

/** Samples the reads by a hash of each one's start time, so that a read stays in the sample while the window slides. */
function thinned(reads: readonly ReadRow[]): readonly ReadRow[] {
  let stride = 1;
  while (reads.length / stride > READS_SHOWN) stride *= 2;
  return reads.filter(({ at }) => (Math.imul(at, 0x9e3779b1) >>> 12) % stride === 0);
}

function silencesIn(samples: readonly Sample[], leastUs: number): ReadClientHistory['silences'] {
  return samples.flatMap(({ at, silentSince }, i) => {
    const from = samples[i - 1]?.silentSince ?? null;
    return from !== null && from !== silentSince && at - from > leastUs ? [{ from, to: at }] : [];
  });
}

/**
 * Returns the age of the safe ts as a sawtooth. Each advance gives two points: the age that the former safe ts had reached, then the new
 * age.
 */
function sawtoothOf(samples: readonly Sample[]): LagPoint[] {
  return samples.flatMap(({ at, safeTs, safeAgeUs: us }, i) => {
    const previousSample = samples[i - 1];
    if (previousSample === undefined) return [{ at, us }];
    if (previousSample.safeTs === safeTs) return i === samples.length - 1 ? [{ at, us }] : [];
    return [
      { at, us: previousSample.safeAgeUs + at - previousSample.at },
      { at, us },
    ];
  });
}
