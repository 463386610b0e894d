import { Shrinker } from '../../hunt/shrink.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import type { TrialFailure } from '../sweep/trial.ts';
import { runFailureSearchJob } from './job.ts';

export interface ShrinkResult {
  readonly scenario: ScenarioDoc;
  readonly failure: TrialFailure;
  readonly tries: number;
}

/** Shrinks a failing scenario on this thread, as the random search for failures does with its workers. */
export function shrinkFailingScenario(
  scenario: ScenarioDoc,
  failure: TrialFailure,
  checks?: readonly string[],
): ShrinkResult {
  const searchCriteria = { goal: { on: 'violation' }, checks, control: null } as const;
  const first = runFailureSearchJob({ ...searchCriteria, scenario, nemesis: false });
  if (!first.ok || first.value.finding?.check !== failure.id) return { scenario, failure, tries: 1 };
  const shrinker = new Shrinker({ ...first.value, finding: first.value.finding }, searchCriteria);
  for (const jobs of shrinker.steps())
    for (const [i, job] of jobs.entries()) {
      const answer = runFailureSearchJob(job);
      if (answer.ok && !shrinker.hear(answer.value, i)) break;
    }
  const { finding, tries } = shrinker.best;
  return {
    scenario: shrinker.best.scenario,
    failure: { id: finding.check, words: finding.words, at: finding.at },
    tries,
  };
}
