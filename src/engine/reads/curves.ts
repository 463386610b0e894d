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
    const before = previous[i] ?? { answered: 0, latencySumUs: 0 };
    const silentUs = tally.currentOutage(world.now)?.lengthUs ?? 0;
    if (answered > before.answered)
      series.onPeak(
        world.now,
        `read:${id}`,
        (latencySumUs - before.latencySumUs) / (answered - before.answered),
      );
    if (silentUs > waitsUs) series.onPeak(world.now, `read:${id}`, silentUs);
    return { answered, latencySumUs };
  });
}
