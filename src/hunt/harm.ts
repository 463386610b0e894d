import { Rng } from '../base/rng.ts';
import { trialBranchingFrom } from './corpus.ts';
import { TRIALS_PER_ROUND, type HuntJobRunner } from './runner.ts';
import { shrinkFailure } from './shrink.ts';
import {
  DEFAULT_EVENT_BUDGET,
  type FailingRun,
  type FailingTrial,
  type UserVisibleHarmSearch,
  type HuntPlan,
} from './state.ts';
import type { PlannedTrial, TrialPlanner } from './trials.ts';
import { withSomeLoad } from './vary.ts';

/** The budget for finding a user-visible violation, as a percentage of the smaller of the hunt's budget and the default budget. */
const BUDGET_PERCENT = 25;

/**
 * Continues a search for failures with only the checks of user-visible guarantees, since a check of an internal invariant often just
 * restates its rule. Half of the trials branch off the run that broke the invariant, at that moment or earlier, with clients that could
 * notice. The others continue the normal series from trial `from`. Pass the run as it was found: shrinking removes whatever the invariant
 * does not need, and a visible violation needs more.
 */
export async function huntUserVisibleHarm(
  { scenario, finding }: FailingRun,
  from: number,
  plan: HuntPlan,
  trials: TrialPlanner,
  runner: HuntJobRunner,
  onHarm: (harm: UserVisibleHarmSearch) => void,
): Promise<void> {
  let harm: UserVisibleHarmSearch = { runs: 0, find: null, shrunk: null };
  let budgetLeft = (Math.min(plan.budget, DEFAULT_EVENT_BUDGET) * BUDGET_PERCENT) / 100;
  let last: Omit<PlannedTrial, 'hear'> | undefined;
  const update = (change: Partial<UserVisibleHarmSearch>) => {
    harm = { ...harm, ...change };
    onHarm(harm);
  };
  const shouldKeepSearching = () => harm.find === null && budgetLeft > 0 && !runner.halted;
  const planTrial = (trial: number): Omit<PlannedTrial, 'hear'> => {
    const rng = Rng.fromSeed(plan.seed).fork(`harm/${trial}`);
    const branchPoint = { at: rng.below(finding.at + 1) >> rng.below(2), process: null, region: null };
    const { job, plain } =
      trial % 2 === 0
        ? trials.next(trial)
        : trials.branching(
            trialBranchingFrom(
              withSomeLoad(scenario, rng),
              rng.chance(1, 2) ? branchPoint : { ...branchPoint, at: finding.at },
              rng,
            ),
          );
    return { job: { ...job, harmOnly: true }, plain };
  };

  update({});
  while (shouldKeepSearching()) {
    const first = from + harm.runs;
    const round = Array.from({ length: TRIALS_PER_ROUND }, (_, i) => planTrial(first + i));
    const jobs = round.map(({ job }) => job);
    await runner.each(jobs, (played, i) => {
      last = round[i];
      budgetLeft -= Math.max(1, played.events);
      const { finding: failure, control, linkFingerprint } = played;
      // A failed assertion (a failure without `says`) breaks only an internal invariant, so it does not count as a user-visible violation.
      const isUserVisibleHarm =
        failure !== null && failure.says !== null && failure.check !== 'replicas-differ' && control === null;
      const harmfulTrial: FailingTrial | null = isUserVisibleHarm
        ? {
            trial: first + i,
            base: played.scenario.id,
            scenario: played.scenario,
            finding: failure,
            linkFingerprint,
            control: 'clean',
          }
        : null;
      update({ runs: harm.runs + 1, find: harmfulTrial });
      return shouldKeepSearching();
    });
  }
  if (harm.find !== null && last !== undefined)
    await shrinkFailure(harm.find, last, runner, (shrunk) => update({ shrunk }));
}
