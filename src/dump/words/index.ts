import { captureWords } from './capture.ts';
import { clusterWords } from './cluster.ts';
import { logWords } from './logs.ts';
import { inputWords } from './inputs.ts';
import { lossWords } from './losses.ts';
import { placementWords } from './placement.ts';
import { planWords } from './plan.ts';
import { schedulingWords } from './scheduling.ts';
import { textWords } from './texts.ts';

/**
 * All English sentences about imported clusters, by id. Commands and settings are in backquotes. A sentence named `all.…` is about all
 * Regions, and requires the complete list.
 */
export const english = {
  ...textWords,
  ...planWords,
  ...clusterWords,
  ...schedulingWords,
  ...captureWords,
  ...placementWords,
  ...inputWords,
  ...lossWords,
  ...logWords,
};

export type Words = typeof english;

/** A sentence's id followed by its parameters, like the engine's statements. */
export type Sentence = {
  [K in keyof Words]: Words[K] extends (...about: infer P) => string ? readonly [K, ...P] : readonly [K];
}[keyof Words];
