import { captureWords } from './capture.ts';
import { clusterWords } from './cluster.ts';
import { logWords } from './logs.ts';
import { inputWords } from './inputs.ts';
import { lossWords } from './losses.ts';
import { placementWords } from './placement.ts';
import { planWords } from './plan.ts';
import { schedulingWords } from './scheduling.ts';
import { textWords } from './texts.ts';

/** Commands and settings stand in backquotes. A sentence named `all.…` speaks of all Regions, and needs all of them. */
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

/** The name of a sentence and what it speaks of, as the engine's statements are. */
export type Sentence = {
  [K in keyof Words]: Words[K] extends (...about: infer P) => string ? readonly [K, ...P] : readonly [K];
}[keyof Words];
