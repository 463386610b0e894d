/** The engine's entry point. */

export { createEngine } from './engine.ts';
export type * from './api.ts';
export { runFailureSearchJob } from './hunt/job.ts';
export { shrinkFailingScenario } from './hunt/shrink.ts';
export { simulateLayoutJob } from './layouts/play.ts';
export { playUntilViolation, type RuleOffRunResult } from './sweep/rule-off-run.ts';
export { runTrial, type SeedTrialResult } from './sweep/trial.ts';
export { runToCompletion, DisasterDrill } from './drill/drill.ts';
export { differencesBetweenRuns, type ComparedRun } from './outcome/comparison.ts';
