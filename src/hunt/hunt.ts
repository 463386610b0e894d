import type { Result } from '../base/result.ts';
import { fail, ok } from '../base/result.ts';
import { rerunFromBranchPoints } from './branched-reruns.ts';
import { huntUserVisibleHarm } from './harm.ts';
import type { TrialResult, HuntJobExecutor, StopFlag } from './job.ts';
import { isHang } from './job.ts';
import { TRIALS_PER_ROUND, HuntJobRunner } from './runner.ts';
import { shrinkFailure } from './shrink.ts';
import type { TrialSummary, FailingRun, FailingTrial, HuntPlan, HuntState } from './state.ts';
import { runsGivenScenarioUnchanged } from './state.ts';
import type { PlannedTrial } from './trials.ts';
import { TrialPlanner } from './trials.ts';
import { addCoverage, EMPTY_COVERAGE, coverageOfTrial } from './coverage.ts';

/**
 * Searches for a run that fails, shrinks it, and optionally reruns it with other random draws. `onState` is called after every step, and
 * the last state is also the result. The search ends when its budget is used up or `isSpent` returns true. Fails with a one-line message if
 * the plan names an unknown rule, or its cluster cannot be built.
 */
export async function hunt(
  plan: HuntPlan,
  runJobs: HuntJobExecutor,
  onState: (state: HuntState) => void,
  stop: StopFlag = { aborted: false },
  isSpent: () => boolean = () => false,
): Promise<Result<HuntState>> {
  const trials = TrialPlanner.of(plan);
  if (!trials.ok) return trials;
  const runner = new HuntJobRunner(runJobs, stop);
  let state = initialHuntState(plan);
  const update = (change: Partial<HuntState>) => {
    state = { ...state, ...change };
    onState(state);
  };
  const shouldKeepSearching = () =>
    state.find === null && state.tried.events < plan.budget && !isSpent() && !runner.halted;

  update({});
  let last: PlannedTrial | undefined;
  while (shouldKeepSearching()) {
    const from = state.next;
    const round = Array.from({ length: TRIALS_PER_ROUND }, (_, i) => trials.value.next(from + i));
    const jobs = round.map(({ job }) => job);
    await runner.each(jobs, (played, i) => {
      last = round[i];
      last?.hear(played);
      update(afterTrial(state, played, plan));
      return shouldKeepSearching();
    });
  }

  const { find } = state;
  if (find !== null && last !== undefined) {
    const { goal, checks } = last.job;
    update({ phase: 'shrinking' });
    const shrunkRun = await shrinkFailure(find, last, runner, (shrunk) => update({ shrunk }));
    const shrunk = await withNoticed(shrunkRun, plan, runner);
    update({ shrunk });
    // If the given scenario failed unchanged, search from that same trial: shrinking cut the run off at its first violation, and a
    // user-visible one may come later.
    const harmFrom = runsGivenScenarioUnchanged(plan, find.trial) ? find.trial : state.next;
    if (plan.harm && plan.off.length > 0 && goal.on === 'violation' && shrunk.noticed?.length === 0)
      await huntUserVisibleHarm(find, harmFrom, plan, trials.value, runner, (harm) =>
        update({ phase: 'harm', harm }),
      );
    if (plan.futures && !runner.halted)
      await rerunFromBranchPoints(shrunkRun, { goal, checks }, runner, (futures) =>
        update({ phase: 'futures', futures }),
      );
  }
  const unrelatedFailures: FailingTrial[] = [];
  for (const each of state.unrelated) unrelatedFailures.push(await withNoticed(each, plan, runner));
  if (runner.problem !== null) return fail(runner.problem);
  update({ phase: 'done', unrelated: unrelatedFailures, stopped: runner.halted });
  return ok(state);
}

async function withNoticed<F extends FailingRun>(
  failing: F,
  { goal }: HuntPlan,
  runner: HuntJobRunner,
): Promise<F> {
  let noticed: FailingRun['noticed'];
  if (runner.halted) return failing;
  await runner.each(
    [{ scenario: failing.scenario, goal, nemesis: false, control: null, toEnd: true }],
    (played) => {
      noticed = played.noticed;
      return true;
    },
  );
  return { ...failing, noticed };
}

/** Returns a hunt's state before its first trial. */
export function initialHuntState(plan: HuntPlan): HuntState {
  return {
    phase: 'hunting',
    stopped: false,
    dots: [],
    next: plan.from,
    tried: EMPTY_COVERAGE,
    find: null,
    unrelated: [],
    shrunk: null,
    harm: null,
    futures: null,
  };
}

function afterTrial(state: HuntState, played: TrialResult, plan: HuntPlan): Partial<HuntState> {
  const { tried, next: trial, unrelated } = state;
  const { scenario, finding, linkFingerprint } = played;
  const outcome = outcomeOf(played);
  const withTrialCounted = {
    dots: [...state.dots, { trial, base: scenario.id, outcome, scenario, finding }],
    next: trial + 1,
    tried: addCoverage(tried, coverageOfTrial(played)),
  };
  if (finding === null || outcome === 'not-at-rest') return withTrialCounted;
  const defaultControl = plan.off.length > 0 ? 'clean' : 'none';
  const control = outcome === 'unrelated' ? 'fails' : defaultControl;
  const find: FailingTrial = { trial, base: scenario.id, scenario, finding, linkFingerprint, control };
  if (outcome === 'failed') {
    const keptIndexes = scenario.commands.map((_, i) => i);
    return {
      ...withTrialCounted,
      find,
      shrunk: { scenario, finding, linkFingerprint, kept: keptIndexes, tries: 0, events: 0 },
    };
  }
  const isKnown = unrelated.some((each) => each.finding.check === finding.check);
  return isKnown ? withTrialCounted : { ...withTrialCounted, unrelated: [...unrelated, find] };
}

function outcomeOf({ finding, control, isJudged }: TrialResult): TrialSummary['outcome'] {
  if (finding === null) return isJudged ? 'clean' : 'not-at-rest';
  // Randomly varied commands may well leave something broken, so a hang that also occurs with the safety rule on proves nothing.
  if (isHang(finding) && control !== null) return 'not-at-rest';
  return control === null ? 'failed' : 'unrelated';
}
