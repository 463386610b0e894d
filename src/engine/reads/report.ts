import type { QuantileSketch } from '../../base/quantile-sketch.ts';
import type { ProcessId } from '../../model/ids.ts';
import type { ReadGap, ReadsOutcome } from '../../model/outcome.ts';
import { quantilesOf } from '../../model/quantiles.ts';
import type { ReaderReport } from '../../model/reads.ts';
import { formatDuration, formatTimeToMs, US_PER_MS } from '../../model/time.ts';
import { countWithNoun } from '../../model/words/amounts.ts';
import type { ClientFailure } from '../../model/words/clients.ts';
import { crossZoneCostUsd } from '../analysis/bill.ts';
import { readClientWaitCause } from '../causes/clients.ts';
import type { CauseSearchContext } from '../causes/search-context.ts';
import type { Run } from '../run/run.ts';
import { crossAzBytesOf, readClientTallies } from './tallies.ts';

/** A read client without an answer for this many election timeouts gets a warning in the report. */
const SILENT_ELECTIONS = 2;

export function readsOutcome(run: Run, ctx: CauseSearchContext): ReadsOutcome {
  const { world, watch } = run;
  const readers = readClientTallies(run);
  const sum = { answered: 0, failed: 0, waiting: 0, stuck: 0, stopped: 0 };
  for (const { process, tally, ages } of readers) {
    if (
      stopsOf(process.id, run).some(
        ({ isOpen, lengthUs }) => isOpen && lengthUs > watch.thresholds.electionUs,
      )
    )
      sum.stopped++;
    sum.answered += tally.answered;
    sum.failed += tally.failed;
    sum.waiting += tally.waiting;
    sum.stuck += ages.filter((us) => us > watch.thresholds.electionUs).length;
  }
  const gapsOf = (isOpen: boolean) =>
    readers
      .flatMap(({ id: reader, process, tally }): ReadGap[] => {
        const outage = isOpen ? tally.currentOutage(world.now) : tally.longestOutage(world.now);
        const stops = stopsOf(process.id, run).filter((stop) => stop.isOpen || !isOpen);
        const [longest] = [...stops, ...(outage === null ? [] : [outage])].sort(
          (a, b) => b.lengthUs - a.lengthUs,
        );
        if (longest === undefined || longest.lengthUs <= watch.thresholds.waitsUs) return [];
        return [{ reader, fromMs: longest.sinceUs / US_PER_MS, lengthMs: longest.lengthUs / US_PER_MS }];
      })
      .sort((a, b) => b.lengthMs - a.lengthMs);
  return {
    ...sum,
    waits: readClientWaitCauses(ctx),
    longestGap: gapsOf(false)[0] ?? null,
    openGaps: gapsOf(true),
  };
}

export function readClientWaitCauses(ctx: CauseSearchContext) {
  return readClientTallies(ctx.run).flatMap(({ id: reader, process }) => {
    const cause = readClientWaitCause(process, ctx);
    return cause === null ? [] : [{ reader, cause }];
  });
}

function stopsOf(reader: ProcessId, { watch, world }: Run) {
  return watch.service.readerStops
    .filter(({ process }) => process === reader)
    .map(({ from, until }) => ({
      sinceUs: from,
      lengthUs: (until ?? world.now) - from,
      isOpen: until === null,
    }));
}

/**
 * Returns the latencies `others` plus those of the read clients, which come from the clients' own counters because no trace record shows
 * their wait for a timestamp.
 */
export function withReadClientLatencies(others: QuantileSketch, run: Run): QuantileSketch {
  const combinedSketch = others.clone();
  for (const { tally } of readClientTallies(run)) combinedSketch.merge(tally.latency);
  return combinedSketch;
}

export function readerReports(run: Run): ReaderReport[] {
  return readClientTallies(run).map(({ id, process, tally }) => {
    const { issued, answered, failed, waiting, served, fallbacks } = tally;
    const crossAzBytes = crossAzBytesOf(process, run.world);
    return {
      id,
      az: process.zone,
      issued,
      answered,
      failed,
      waiting,
      longestGapMs:
        Math.max(
          ...[tally.longestOutage(run.world.now), ...stopsOf(process.id, run)].map(
            ({ lengthUs }) => lengthUs,
          ),
        ) / US_PER_MS,
      latency: quantilesOf(tally.latency),
      staleness: quantilesOf(tally.staleness),
      served: { ...served },
      fallbacks,
      crossAzBytes,
      costUsd: crossZoneCostUsd(crossAzBytes, run.scenario),
    };
  });
}

/**
 * Returns the report's warnings about read clients. `format` formats a failure in English; it is passed in because the UI loads this module
 * without the English text.
 */
export function readerWarnings(run: Run, format: (cause: ClientFailure) => string): string[] {
  return readClientTallies(run).flatMap(({ id, process, tally }) => {
    const { issued, failed, lastFailure, served, fallbacks } = tally;
    const { sinceUs, lengthUs, cause } = tally.longestOutage(run.world.now);
    const reasonText = cause === null ? 'no store answered' : format(cause);
    const stop = stopsOf(process.id, run).find(({ isOpen }) => isOpen);
    const warnings = [
      stop !== undefined && `has been ${process.health} since ${formatTimeToMs(stop.sinceUs)}`,
      issued === 0 && 'has made no read',
      lengthUs > SILENT_ELECTIONS * run.watch.thresholds.electionUs &&
        `had no response for ${formatDuration(lengthUs)}, starting at ${formatTimeToMs(sinceUs)}: ${reasonText}`,
      fallbacks > served.stale &&
        `got ${fallbacks} of ${countWithNoun(fallbacks + served.stale, 'key')} of its stale reads another way: the replica that it asked first was away, had a lock, or had a safe ts older than the read`,
      lastFailure !== null &&
        `gave up ${countWithNoun(failed, 'read')} of ${issued}; the last one: ${format(lastFailure)}`,
    ];
    return warnings.flatMap((each) => (each === false ? [] : `reader ${id} in ${process.zone} ${each}`));
  });
}
