import type { ScenarioDoc } from '../../scenario/document/document.ts';
import type { World } from '../../sim/world.ts';
import type { MetricSeries } from '../analysis/series.ts';
import { readClientTallies } from './tallies.ts';

/** Each read client's totals at the previous sample, in the order of the document. */
export type ReaderTotals = readonly { readonly answered: number; readonly latencySumUs: number }[];

/**
 * Adds each read client's mean latency since the previous sample to its chart series. If a client has had no answer for longer than
 * `waitsUs`, its time without an answer is added too.
 */
export function sampleReadLatencies(
  scenario: ScenarioDoc,
  world: World,
  waitsUs: number,
  series: MetricSeries,
  previous: ReaderTotals,
): ReaderTotals {
  return readClientTallies({ scenario, world }).map(({ id, tally }, i) => {
    const { answered, latencySumUs } = tally;
    const previousTotals = previous[i] ?? { answered: 0, latencySumUs: 0 };
    const outageUs = tally.currentOutage(world.now)?.lengthUs ?? 0;
    if (answered > previousTotals.answered)
      series.onPeak(
        world.now,
        `read:${id}`,
        (latencySumUs - previousTotals.latencySumUs) / (answered - previousTotals.answered),
      );
    if (outageUs > waitsUs) series.onPeak(world.now, `read:${id}`, outageUs);
    return { answered, latencySumUs };
  });
}
