import { captureSentences } from './capture.ts';
import { clusterSentences } from './cluster.ts';
import { logSentences } from './logs.ts';
import { inputSentences } from './inputs.ts';
import { lossSentences } from './losses.ts';
import { placementSentences } from './placement.ts';
import { planSentences } from './plan.ts';
import { schedulingSentences } from './scheduling.ts';
import { importSentences } from './texts.ts';

/**
 * All English sentences about imported clusters, by id. Commands and settings are in backquotes. A sentence named `all.…` is about all
 * Regions, and, except for `all.halted`, requires the complete list.
 */
export const englishSentences = {
  ...importSentences,
  ...planSentences,
  ...clusterSentences,
  ...schedulingSentences,
  ...captureSentences,
  ...placementSentences,
  ...inputSentences,
  ...lossSentences,
  ...logSentences,
};

export type SentenceCatalogue = typeof englishSentences;

/** A sentence's message id followed by its parameters, to be formatted in the user's language. */
export type Sentence = {
  [K in keyof SentenceCatalogue]: SentenceCatalogue[K] extends (...about: infer P) => string
    ? readonly [K, ...P]
    : readonly [K];
}[keyof SentenceCatalogue];
