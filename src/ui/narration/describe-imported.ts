import type { ImportedRegionCounts } from '../../model/imported-counts.ts';
import type { Frame } from '../../model/frame.ts';
import type { StoreId } from '../../model/ids.ts';
import type { RehearsalProgress, RehearsalSpec } from '../../model/rehearsal.ts';
import { describeOpenOutages } from '../../model/describe-outcome.ts';
import { US_PER_S } from '../../model/time.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { simulatesRollingRestart } from '../../scenario/document/imported.ts';
import { unavailableRegions, zonesWithStores } from '../base/lookup.ts';
import { say, tell, namesOf } from '../strings/index.ts';
import { realRegionCount, plannedStepCount, upstreamStores } from '../subjects/imported.ts';
import { describePdOutage } from './situation.ts';
import type { TimedSentence } from './describe-episode.ts';
import { worstProblemOfRun } from './run-problems.ts';
import { storeSpecOf } from '../../scenario/document/ids.ts';

/** A sentence names at most this many stores. Beyond that it gives their number. */
const NAMES_MAX = 3;
/**
 * If the number of replicas moved or stores restarted differs from the plan by more than this fraction, the sentence gives the planned
 * number too.
 */
const STEP_COUNT_TOLERANCE = 0.1;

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
  const sentence = parts.filter((part) => part !== null).join(say.story.space);
  const { since = 0, until = null } = counts.outage ?? {};
  return sentence === ''
    ? null
    : { at: frame.run === 'running' ? (until ?? since) : frame.at, words: sentence };
}

function listStores(stores: readonly StoreId[]): string {
  const words = say.imported;
  return stores.length > NAMES_MAX
    ? words.stores(stores.length)
    : words.list(stores.map((id) => say.map.storeName(id)));
}

function tellOutage(
  scenario: ScenarioDoc,
  frame: Frame,
  counts: ImportedRegionCounts,
  isBrief: boolean,
): string | null {
  const words = say.imported;
  const { outage, regions } = counts;
  const stoppedRegions = unavailableRegions(frame);
  const stores = upstreamStores(frame).filter(({ service }) => service !== 'Tombstone');
  const unhealthyStores = stores.filter(({ health }) => health !== 'up');
  const zones = zonesWithStores(frame).filter(({ id }) =>
    unhealthyStores.some(({ az: zone }) => zone === id),
  );
  const isWholeZoneOut =
    unhealthyStores.length > zones.length &&
    stores.every(({ az: zone, health }) => health !== 'up' || zones.every(({ id }) => id !== zone));
  const subjectText = isWholeZoneOut
    ? words.list(zones.map(({ id }) => namesOf(frame).bareZone(id)))
    : listStores(unhealthyStores.map(({ id }) => id));
  const isDown = unhealthyStores.every(({ health }) => health === 'down');
  const cause =
    unhealthyStores.length === 0
      ? null
      : words.away(subjectText, (isWholeZoneOut ? zones : unhealthyStores).length, isDown);
  const stoppedCount = realRegionCount(scenario, stoppedRegions);
  const lostCount = realRegionCount(
    scenario,
    stoppedRegions.filter(({ hasMajority }) => !hasMajority),
  );
  if (stoppedCount > 0) return words.standStill(cause, stoppedCount, regions, lostCount);
  // Clients can be stalled although every Region is available, if they cannot reach a Region.
  if (frame.outcome.service.stalled)
    return describeOpenOutages(frame.outcome)
      .map((each) => tell(each, namesOf(frame)))
      .join(say.story.space);
  // In a rolling restart, a store that is down is expected and is not reported.
  if (isBrief) return cause === null || simulatesRollingRestart(scenario) ? null : words.unharmed(cause);
  if (outage !== null) return words.recovered(cause, outage.peak, (outage.until ?? frame.at) - outage.since);
  return cause === null ? null : words.unharmed(cause);
}

/** Describes the progress of emptying Offline stores, in a run that has no rehearsal plan. */
function tellEmptying(scenario: ScenarioDoc, frame: Frame, counts: ImportedRegionCounts): string | null {
  const words = say.imported;
  const { leaving, done, doneAt, obstacle } = counts;
  const plannedSteps = plannedStepCount(scenario, counts);
  if (plannedSteps === 0) return null;
  const storeNames = listStores(leaving.map(({ id }) => id));
  if (done === plannedSteps) return words.emptied(storeNames, leaving.length, plannedSteps, doneAt);
  if (frame.run !== 'running' && obstacle === null)
    return words.notEmptied(storeNames, plannedSteps - done, plannedSteps);
  const reasonText = describePdOutage(frame) ?? (obstacle && words.because(tell(obstacle, namesOf(frame))));
  return reasonText === null
    ? words.emptying(storeNames, leaving.length, percentOf(done, plannedSteps), plannedSteps)
    : `${words.stalledEmptying(storeNames, plannedSteps - done)}${say.story.space}${reasonText}`;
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
  const plannedSteps = plannedStepCount(scenario, counts);
  const doneSteps = isRestart ? restarted : moved + dropped;
  const keptStores = upstreamStores(frame).flatMap(({ id, service }) =>
    service === 'Up' && storeSpecOf(scenario.cluster, id)?.offline === true && frame.at >= US_PER_S ? id : [],
  );
  const keptStoresText =
    keptStores.length === 0 ? null : words.kept(listStores(keptStores), keptStores.length);
  const joinSentences = (...parts: (string | null)[]) =>
    parts.filter((part) => part !== null).join(say.story.space);
  if (state === 'done') {
    const progressClauses = [
      ...(restarted > 0 ? [words.restarted(restarted)] : []),
      ...(dropped > 0 ? [words.dropped(dropped)] : []),
      ...(moved > 0 ? [words.moved(moved, bytes, crossZoneBytes)] : []),
    ];
    const deviatesFromPlan = Math.abs(doneSteps - plannedSteps) > STEP_COUNT_TOLERANCE * plannedSteps;
    return joinSentences(
      keptStoresText,
      progressClauses.length === 0
        ? words.nothingDone
        : words.done(lastAt * speedup, progressClauses, keptStoresText === null),
      keptStoresText === null && deviatesFromPlan ? words.planHad(plannedSteps) : null,
      isRestart && counts.outage === null ? words.noneStopped : null,
    );
  }
  if (state === 'stalled') {
    const { obstacle } = counts;
    const reasonText = obstacle === null ? words.waits : words.because(tell(obstacle, namesOf(frame)));
    return joinSentences(
      keptStoresText,
      words.stalled(doneSteps, plannedSteps, isRestart),
      describePdOutage(frame) ?? reasonText,
    );
  }
  if (frame.run !== 'running')
    return words.unfinished(frame.at * speedup, doneSteps, plannedSteps, isRestart);
  return joinSentences(
    keptStoresText ??
      (isRestart
        ? words.restarting(doneSteps, plannedSteps)
        : words.moving(percentOf(doneSteps, plannedSteps), plannedSteps, scenario.rehearsal?.replicas === 0)),
    words.clock(speedup),
  );
}

/** Returns the last multiple of 10 percent that the progress has passed, so that the sentence stays unchanged long enough to be read. */
function percentOf(done: number, planned: number): number {
  return planned === 0 || done === 0 ? 0 : Math.min(100, 10 * Math.floor((10 * done - 1) / planned));
}
