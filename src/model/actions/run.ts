import type { RegionId } from '../ids.ts';
import { US_PER_MS, US_PER_S } from '../time.ts';
import type { TranslationsFor } from '../words/statement.ts';
import { declareAction, choiceParam, optional, param, rangeParam } from './declaration.ts';

/** Actions that act on the simulation rather than on a server: continuing a run, and adding load. */
export const RUN_ACTIONS = {
  continueRun: declareAction({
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
  hotRegion: declareAction({
    words: 'Make a Region hot: for a while, a client also writes to 16 raw keys at its start.',
    params: {
      region: param('region', 'the Region'),
      perSecond: rangeParam('number', 10, 2_000, 'writes a second, as long as the Region keeps up'),
      forUs: rangeParam('duration', 100 * US_PER_MS, 600 * US_PER_S, 'for how long, for example 10s'),
    },
    says: ({ region, perSecond, forUs }) => ['do.hot-region', region, perSecond, forUs],
    example: 'hotRegion region=3 perSecond=200 forUs=10000000',
    source: 'TiDB, “Troubleshoot Hotspot Issues”',
  }),
};

export type RunActionSentences = {
  'do.continue-run': [];
  'do.hot-region': [region: RegionId, perSecond: number, forUs: number];
};

export const runActionWords: TranslationsFor<RunActionSentences> = {
  'do.continue-run': 'keep the run going',
  'do.hot-region': (region, perSecond, forUs) =>
    `make Region ${region} hot with ${perSecond} writes a second for ${forUs / US_PER_S} s`,
};
