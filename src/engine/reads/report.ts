import type { ProcessId, StoreId } from '../../model/ids.ts';
import type { ReadsOutcome } from '../../model/outcome.ts';
import { quantilesOf } from '../../model/quantiles.ts';
import { readerProcess } from '../../model/reads.ts';
import type { ReaderReport } from '../../model/reads.ts';
import { formatDuration, formatMoment, US_PER_MS } from '../../model/time.ts';
import { counted } from '../../model/words/amounts.ts';
import type { Failure } from '../../model/words/clients.ts';
import { readersOf } from '../../scenario/workloads/traits.ts';
import type { World } from '../../sim/world.ts';
import { usdOf } from '../analysis/bill.ts';
import type { Run } from '../run/run.ts';
import { storeIds, storeOf, storeProcess } from '../servers/stores.ts';
import { readerActor } from './readers.ts';
import type { Process } from '../../sim/process.ts';

/** A reader without an answer for so many election timeouts gets a warning. */
const SILENT_ELECTIONS = 2;

/** One that is down has lost its open reads, though its actor learns that only at the restart. */
function readersIn({ scenario, world }: Run) {
  return readersOf(scenario).map(({ id }) => {
    const process = world.process(readerProcess(id));
    const actor = readerActor(process);
    const isDown = process.health === 'down';
    const tally = isDown ? actor.tally.afterCrash() : actor.tally;
    return { id, process, tally, ages: isDown ? [] : actor.ages(world.now) };
  });
}

export function readsOutcome(run: Run): ReadsOutcome {
  const sum = { answered: 0, failed: 0, waiting: 0, stuck: 0 };
  for (const { tally, ages } of readersIn(run)) {
    sum.answered += tally.answered;
    sum.failed += tally.failed;
    sum.waiting += tally.waiting;
    sum.stuck += ages.filter((us) => us > run.watch.patience.electionUs).length;
  }
  return sum;
}

export function readerReports(run: Run): ReaderReport[] {
  return readersIn(run).map(({ id, process, tally }) => {
    const { issued, answered, failed, waiting, served, fallbacks } = tally;
    const crossAzBytes = crossAzBytesOf(process, run.world);
    return {
      ...{ id, az: process.zone, issued, answered, failed, waiting },
      longestGapMs: tally.longestSilence(run.world.now).lengthUs / US_PER_MS,
      latency: quantilesOf(tally.latency),
      staleness: quantilesOf(tally.staleness),
      ...{ served: { ...served }, fallbacks, crossAzBytes, costUsd: usdOf(crossAzBytes, run.scenario) },
    };
  });
}

export function crossAzBytesOf({ id, crossZoneBytes }: Process, world: World): number {
  return crossZoneBytes + readIndexBytes(id, world);
}

/** Those that crossed zones. */
function readIndexBytes(reader: ProcessId, world: World): number {
  const zoneOf = (store: StoreId) => world.process(storeProcess(store)).zone;
  let bytes = 0;
  for (const store of storeIds(world))
    for (const each of storeOf(world, store).replicaReads?.followers.traffic.values() ?? [])
      if (each.reader === reader && zoneOf(each.store) !== zoneOf(store)) bytes += each.bytes;
  return bytes;
}

/** `told` gives the English, which the page's engine does not load with this part. */
export function readerWarnings(run: Run, told: (cause: Failure) => string): string[] {
  return readersIn(run).flatMap(({ id, process, tally }) => {
    const { issued, failed, lastFailure, served, fallbacks } = tally;
    const { sinceUs, lengthUs, cause } = tally.longestSilence(run.world.now);
    const why = cause === null ? 'no store answered' : told(cause);
    const warnings = [
      issued === 0 && 'has made no read',
      lengthUs > SILENT_ELECTIONS * run.watch.patience.electionUs &&
        `had no answer for ${formatDuration(lengthUs)} from ${formatMoment(sinceUs)} on: ${why}`,
      fallbacks > served.stale &&
        `got ${fallbacks} of ${counted(fallbacks + served.stale, 'key')} of its stale reads another way: the replica that it asked first was away, had a lock, or had a safe ts older than the read`,
      lastFailure !== null &&
        `gave up ${counted(failed, 'read')} of ${issued}; the last one: ${told(lastFailure)}`,
    ];
    return warnings.flatMap((each) => (each === false ? [] : `reader ${id} in ${process.zone} ${each}`));
  });
}
