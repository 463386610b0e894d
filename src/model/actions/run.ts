import type { WordsFor } from '../words/statement.ts';
import { action, choiceParam, optional } from './declaration.ts';

/** What concerns the run itself, and no server. */
export const RUN_ACTIONS = {
  continueRun: action({
    words: 'Keep the run going past its end, under its steady load. A run without a load gets a light one.',
    params: {
      script: optional(
        choiceParam(
          ['unfinished'],
          'commands were still to come, so the run has not drained before; the engine fills it in',
        ),
      ),
    },
    says: () => ['do.continue-run'],
    example: 'continueRun',
    source: 'RaftScope, “state.js”, whose run has no end',
  }),
};

export type RunActionSentences = { 'do.continue-run': [] };

export const runActionWords: WordsFor<RunActionSentences> = { 'do.continue-run': 'keep the run going' };
