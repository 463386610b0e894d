/** The engine's entry point. */

export { createEngine } from './engine.ts';
export type * from './api.ts';
export { doHuntJob } from './hunt/job.ts';
export { shrink, type ShrinkResult } from './hunt/shrink.ts';
export { playLayoutJob } from './layouts/play.ts';
export { exhibitRun, type ExhibitResult } from './sweep/exhibit.ts';
export { runTrial, type Failure, type Trial, type TrialOptions } from './sweep/trial.ts';
export { runToCompletion, Drill } from './drill/drill.ts';
export { effectsBetween, type ComparedRun } from './outcome/comparison.ts';
