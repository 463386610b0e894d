import { AssertionError, must } from '../../base/assert.ts';
import type { StoreId } from '../../model/ids.ts';
import type { SimTime } from '../../model/time.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { isLeaseCheck } from './history/states.ts';
import { RuleTrialRecording, type RuleFlagRead } from './recording.ts';
import { RunWithRuleSwitch } from './trial.ts';
import { gallopToLastPassing, type TimeSlicedTask } from './time-slicing.ts';
import { VIOLATION_GRACE_US } from '../../model/fork.ts';
import type { ForkExplanation, TimedViolation } from '../../model/fork.ts';

export interface DecisiveStepSearchResult {
  /** The recording of the run with the protocol rule off, up to the violation. */
  readonly broken: Pick<RuleTrialRecording, 'records' | 'items' | 'leases'>;
  /** The simulation step at which switching the protocol rule on prevents the violation; null if no such step was confirmed. */
  readonly step: RuleFlagRead | null;
  /** The recording of the rerun with the protocol rule switched on from `step`. If `step` is null, the recording has nothing after time 0. */
  readonly saved: Pick<RuleTrialRecording, 'records' | 'leases'>;
  readonly ending: ForkExplanation['ending'];
}

const PORTION_ITEMS = 256;
const KEYFRAME_COUNT = 12;

/**
 * Advances a rerun up to a time, or until `isDone` holds. The rerun also ends if a server's assertion fails, which a disabled protocol rule
 * can cause.
 */
export function* advanceRuleTrial(
  trial: RunWithRuleSwitch,
  until: SimTime,
  isDone: () => boolean,
  share: number,
): TimeSlicedTask<void> {
  try {
    while (!isDone() && trial.run.state === 'running' && !trial.advance(until, PORTION_ITEMS)) yield share;
  } catch (error) {
    if (!(error instanceof AssertionError)) throw error;
    trial.run.state = 'ended';
  }
}

/** Records the run up to a violation, for the case that no disabled protocol rule would have prevented it. */
export function* recordRunUntilViolation(
  scenario: ScenarioDoc,
  violation: TimedViolation,
): TimeSlicedTask<DecisiveStepSearchResult> {
  const { at: violationAt, check } = violation;
  const trial = RunWithRuleSwitch.of(scenario, '', false);
  const ruleOffRecording = new RuleTrialRecording(trial, violationAt, isLeaseCheck(check));
  while (!trial.advance(violationAt, PORTION_ITEMS)) yield trial.run.world.now / violationAt;
  return { broken: ruleOffRecording, step: null, saved: { records: [], leases: [] }, ending: 'harmed' };
}

/**
 * Finds the last moment at which switching a disabled protocol rule on still prevents a violation. Servers check the rule many times:
 * switching it on at the step found prevents the violation, and at the next check it does not. A violation of any of `checks` counts;
 * `origin` is the first one.
 */
export function* findStepWhereRuleMatters(
  scenario: ScenarioDoc,
  rule: string,
  checks: readonly string[],
  origin: TimedViolation,
): TimeSlicedTask<DecisiveStepSearchResult & { readonly broken: RuleTrialRecording }> {
  const violationAt = origin.at;
  const first = RunWithRuleSwitch.of(scenario, rule, false);
  const probesLeases = checks.some(isLeaseCheck);
  const ruleOffRecording = new RuleTrialRecording(first, violationAt, probesLeases);
  const keyframes: RunWithRuleSwitch[] = [];
  for (let part = 1; part <= KEYFRAME_COUNT; part++) {
    // Drop the last snapshot if no process has checked the protocol rule since it was taken, because no rerun would start from it.
    if ((keyframes.at(-1)?.steps ?? 0) > (ruleOffRecording.consultations.at(-1)?.step ?? -1)) keyframes.pop();
    keyframes.push(first.fork(Infinity));
    while (!first.advance(Math.floor((violationAt * part) / KEYFRAME_COUNT), PORTION_ITEMS))
      yield (0.4 * part) / KEYFRAME_COUNT;
  }

  let remainingShare = 0.6;
  function* isSaved(trial: RunWithRuleSwitch, until: SimTime, store?: StoreId): TimeSlicedTask<boolean> {
    remainingShare *= 0.85;
    try {
      while (!trial.violates(checks, store) && !trial.advance(until, PORTION_ITEMS)) yield 1 - remainingShare;
    } catch (error) {
      // A server may assert an invariant that the protocol rule ensures, and fail on state from before the rule was switched on. Such a
      // rerun does not count as preventing the violation.
      if (error instanceof AssertionError && trial.onFrom > 0) return false;
      throw error;
    }
    return !trial.violates(checks, store);
  }
  const forkAt = ({ step }: RuleFlagRead) =>
    must(
      keyframes.findLast(({ steps }) => steps <= step),
      'keyframe',
    ).fork(step);

  /**
   * Finds the step at which the rule matters on the store that the violation blames. If several stores lack the rule and each violates the
   * check, the step that prevents all the violations may be on another store.
   */
  function* stepOfCulprit(
    step: RuleFlagRead,
  ): TimeSlicedTask<Pick<DecisiveStepSearchResult, 'step' | 'saved'> | null> {
    const store = first.culprit(checks);
    const laterFlagReads = ruleOffRecording.consultations.filter(
      (each) => each.step > step.step && isOfStore(each, store),
    );
    if (laterFlagReads.length === 0 || isOfStore(step, store)) return null;
    const forkAfterStep = forkAt({ ...step, step: step.step + 1 });
    yield* isSaved(forkAfterStep, Infinity);
    if (!isOfStore(step, forkAfterStep.culprit(checks))) return null;
    const storeFlagRead =
      laterFlagReads[
        yield* gallopToLastPassing(laterFlagReads, (each) =>
          isSaved(forkAt(each), violationAt + VIOLATION_GRACE_US, store),
        )
      ];
    if (storeFlagRead === undefined) return null;
    const trial = forkAt(storeFlagRead);
    const ruleOnRecording = new RuleTrialRecording(trial, violationAt + VIOLATION_GRACE_US, probesLeases);
    yield* isSaved(trial, violationAt + VIOLATION_GRACE_US, store);
    return { step: storeFlagRead, saved: ruleOnRecording };
  }

  let candidates = ruleOffRecording.consultations;
  let putOff: Pick<DecisiveStepSearchResult, 'step' | 'saved'> | null = null;
  // First search with short reruns, which nearly always find the step at which the rule matters. If switching the rule on there only delays
  // the violation, search the earlier steps with full runs.
  for (const until of [violationAt + VIOLATION_GRACE_US, Infinity]) {
    const index = yield* gallopToLastPassing(candidates, (each) => isSaved(forkAt(each), until));
    const step = candidates[index];
    if (step === undefined) break;
    const trial = forkAt(step);
    const ruleOnRecording = new RuleTrialRecording(trial, violationAt + VIOLATION_GRACE_US, probesLeases);
    if (yield* isSaved(trial, Infinity)) {
      const culpritStep = yield* stepOfCulprit(step);
      return culpritStep === null
        ? { broken: ruleOffRecording, step, saved: ruleOnRecording, ending: endingOf(trial) }
        : { broken: ruleOffRecording, ...culpritStep, ending: 'later' };
    }
    putOff ??= { step, saved: ruleOnRecording };
    candidates = candidates.slice(0, index);
  }
  const alwaysOnRun = RunWithRuleSwitch.of(scenario, rule, true);
  const saved = new RuleTrialRecording(alwaysOnRun, 0);
  const failedSearch = { broken: ruleOffRecording, step: null, saved, ending: 'harmed' } as const;
  if (!(yield* isSaved(alwaysOnRun, violationAt + VIOLATION_GRACE_US))) return failedSearch;
  if (yield* isSaved(alwaysOnRun, Infinity)) return { ...failedSearch, ending: endingOf(alwaysOnRun) };
  // With the rule on, the same check still fails later, for another reason such as a second disabled rule.
  return { ...failedSearch, ...putOff, ending: 'later' };
}

const isOfStore = ({ by }: RuleFlagRead, store: StoreId) => by.endsWith(`store-${store}`);

const endingOf = ({ isClean }: RunWithRuleSwitch) => (isClean ? 'clean' : 'spared');
