import type { ImportedRegionCounts } from '../../model/imported-counts.ts';
import type { Frame } from '../../model/frame.ts';
import type { StoreId } from '../../model/ids.ts';
import type { RehearsalProgress, RehearsalSpec } from '../../model/rehearsal.ts';
import { describeOpenOutages } from '../../model/describe-outcome.ts';
import { US_PER_S } from '../../model/time.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { simulatesRollingRestart } from '../../scenario/document/imported.ts';
import { unavailableRegions, zonesWithStores } from '../base/lookup.ts';
import { zoneInSentence } from '../base/zone-name.ts';
import { say, tell } from '../strings/index.ts';
import {
  realRegionCount,
  plannedStepCount,
  realStoreName,
  upstreamStores,
  withRealIds,
  withRealRegions,
} from '../subjects/imported.ts';
import { describePdOutage } from './situation.ts';
import type { TimedSentence } from './describe-episode.ts';
import { worstProblemOfRun } from './run-problems.ts';

/** A sentence names at most this many stores. Beyond that it gives their number. */
const NAMES_MAX = 3;
/**
 * If the number of replicas moved or stores restarted differs from the plan by more than this fraction, the sentence gives the planned
 * number too.
 */
const TOLERANCE = 0.1;

/**
 * Describes what is unavailable in an imported cluster and how far its planned change has got; null while there is nothing to say. Only the
 * present frame is used, so the text is true whatever the user has done.
 */
export function describeImportedCluster(scenario: ScenarioDoc, frame: Frame): TimedSentence | null {
  const { census: counts, rehearsal } = frame;
  if (counts === null) return null;
  const change =
    scenario.rehearsal === undefined || rehearsal === null
      ? tellEmptying(scenario, frame, counts)
      : tellRehearsal(scenario, scenario.rehearsal, rehearsal, frame, counts);
  const parts = [
    tellOutage(scenario, frame, counts, change !== null),
    change,
    change === null ? describePdOutage(frame) : null,
    // A stall of writes is already described by `tellOutage`.
    frame.outcome.service.stalled ? null : (worstProblemOfRun(frame.outcome)?.words ?? null),
  ];
  const words = parts.filter((part) => part !== null).join(say.story.space);
  const { since = 0, until = null } = counts.outage ?? {};
  return words === '' ? null : { at: frame.run === 'running' ? (until ?? since) : frame.at, words };
}

function namesOf(scenario: ScenarioDoc, stores: readonly StoreId[]): string {
  const words = say.imported;
  return stores.length > NAMES_MAX
    ? words.stores(stores.length)
    : words.list(stores.map((id) => realStoreName(scenario, id)));
}

function tellOutage(
  scenario: ScenarioDoc,
  frame: Frame,
  counts: ImportedRegionCounts,
  isBrief: boolean,
): string | null {
  const words = say.imported;
  const { outage, regions } = counts;
  const stopped = unavailableRegions(frame);
  const stores = upstreamStores(frame).filter(({ service }) => service !== 'Tombstone');
  const away = stores.filter(({ health }) => health !== 'up');
  const zones = zonesWithStores(frame).filter(({ id }) => away.some(({ az: zone }) => zone === id));
  const isWhole =
    away.length > zones.length &&
    stores.every(({ az: zone, health }) => health !== 'up' || zones.every(({ id }) => id !== zone));
  const who = isWhole
    ? words.list(zones.map(({ id }) => zoneInSentence(frame, id)))
    : namesOf(
        scenario,
        away.map(({ id }) => id),
      );
  const isDown = away.every(({ health }) => health === 'down');
  const cause = away.length === 0 ? null : words.away(who, (isWhole ? zones : away).length, isDown);
  const all = realRegionCount(scenario, stopped);
  const lost = realRegionCount(
    scenario,
    stopped.filter(({ hasMajority }) => !hasMajority),
  );
  if (all > 0) return words.standStill(cause, all, regions, lost);
  // Clients can be stalled although every Region is available, if they cannot reach a Region.
  if (frame.outcome.service.stalled)
    return describeOpenOutages(withRealRegions(frame.outcome, scenario)).map(tell).join(say.story.space);
  // In a rolling restart, a store that is down is expected and is not reported.
  if (isBrief) return cause === null || simulatesRollingRestart(scenario) ? null : words.unharmed(cause);
  if (outage !== null) return words.recovered(cause, outage.peak, (outage.until ?? frame.at) - outage.since);
  return cause === null ? null : words.unharmed(cause);
}

/** Describes the progress of emptying Offline stores, in a run that has no rehearsal plan. */
function tellEmptying(scenario: ScenarioDoc, frame: Frame, counts: ImportedRegionCounts): string | null {
  const words = say.imported;
  const { leaving, done, doneAt, obstacle } = counts;
  const planned = plannedStepCount(scenario, counts);
  if (planned === 0) return null;
  const who = namesOf(
    scenario,
    leaving.map(({ id }) => id),
  );
  if (done === planned) return words.emptied(who, leaving.length, planned, doneAt);
  if (frame.run !== 'running' && obstacle === null) return words.notEmptied(who, planned - done, planned);
  const why = describePdOutage(frame) ?? (obstacle && words.because(withRealIds(tell(obstacle), scenario)));
  return why === null
    ? words.emptying(who, leaving.length, percentOf(done, planned), planned)
    : `${words.stalledEmptying(who, planned - done)}${say.story.space}${why}`;
}

function tellRehearsal(
  scenario: ScenarioDoc,
  { speedup }: RehearsalSpec,
  progress: RehearsalProgress,
  frame: Frame,
  counts: ImportedRegionCounts,
): string {
  const words = say.imported;
  const { state, moved, dropped, restarted, bytes, crossZoneBytes, lastAt } = progress;
  const isRestart = simulatesRollingRestart(scenario);
  const planned = plannedStepCount(scenario, counts);
  const done = isRestart ? restarted : moved + dropped;
  const kept = upstreamStores(frame).flatMap(({ id, service }) =>
    service === 'Up' && scenario.cluster.stores[id - 1]?.offline === true && frame.at >= US_PER_S ? id : [],
  );
  const stays = kept.length === 0 ? null : words.kept(namesOf(scenario, kept), kept.length);
  const said = (...parts: (string | null)[]) => parts.filter((part) => part !== null).join(say.story.space);
  if (state === 'done') {
    const work = [
      ...(restarted > 0 ? [words.restarted(restarted)] : []),
      ...(dropped > 0 ? [words.dropped(dropped)] : []),
      ...(moved > 0 ? [words.moved(moved, bytes, crossZoneBytes)] : []),
    ];
    const isOff = Math.abs(done - planned) > TOLERANCE * planned;
    return said(
      stays,
      work.length === 0 ? words.nothingDone : words.done(lastAt * speedup, work, stays === null),
      stays === null && isOff ? words.planHad(planned) : null,
      isRestart && counts.outage === null ? words.noneStopped : null,
    );
  }
  if (state === 'stalled') {
    const { obstacle } = counts;
    const why = obstacle === null ? words.waits : words.because(withRealIds(tell(obstacle), scenario));
    return said(stays, words.stalled(done, planned, isRestart), describePdOutage(frame) ?? why);
  }
  if (frame.run !== 'running') return words.unfinished(frame.at * speedup, done, planned, isRestart);
  return said(
    stays ??
      (isRestart
        ? words.restarting(done, planned)
        : words.moving(percentOf(done, planned), planned, scenario.rehearsal?.replicas === 0)),
    words.clock(speedup),
  );
}

/** Returns the last multiple of 10 percent that the progress has passed, so that the sentence stays unchanged long enough to be read. */
function percentOf(done: number, planned: number): number {
  return planned === 0 || done === 0 ? 0 : Math.min(100, 10 * Math.floor((10 * done - 1) / planned));
}
