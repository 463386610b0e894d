/** The door of the engine: a scenario in, a run that can be moved, asked and acted on. */
export { createEngine } from './engine.ts';
export type {
  Advanced,
  Caption,
  Engine,
  EngineOptions,
  Refusal,
  TraceFilter,
  TraceWindow,
  WrittenFile,
} from './api.ts';
export { shrink, type Shrunk } from './sweep/shrink.ts';
export { violatedIn } from './sweep/exhibit.ts';
export { runTrial, type Failure, type Trial, type TrialOptions } from './sweep/trial.ts';
export { atOnce, Drill } from './drill/drill.ts';
