import type { RegionId } from '../ids.ts';
import { US_PER_MS, US_PER_S } from '../time.ts';
import type { TranslationsFor } from '../words/statement.ts';
import { declareAction, choiceParam, optional, param, rangeParam } from './declaration.ts';

/** Actions that act on the simulation rather than on a server: continuing a run, and changing its load. */
export const RUN_ACTIONS = {
  continueRun: declareAction({
    words: 'Keep the run going past its end, under its steady load. A run without a load gets a light one.',
    params: {
      script: optional(
        choiceParam(
          ['unfinished'],
          'commands were still pending, so the run has not drained yet; the engine fills it in',
        ),
      ),
    },
    says: () => ['do.continue-run'],
    example: 'continueRun',
    source: 'RaftScope, “state.js”, whose run has no end',
  }),
  setLoad: declareAction({
    words:
      'Run the workloads at a multiple of their planned rate, with shorter pauses and more threads. The factor replaces any previous factor and survives a client restart. Readers and hot Regions keep their own rate.',
    params: {
      times: rangeParam('number', 0, 100, 'the factor: 1 is the load of the document, and 0 is none'),
    },
    says: ({ times }) => ['do.set-load', times],
    example: 'setLoad times=10',
    source: 'YCSB, “Running a Workload”',
  }),
  hotRegion: declareAction({
    words: 'Make a Region hot: for a while, a client also writes to 16 raw keys at its start.',
    params: {
      region: param('region', 'the Region'),
      perSecond: rangeParam('number', 10, 2_000, 'writes per second, as long as the Region keeps up'),
      forUs: rangeParam('duration', 100 * US_PER_MS, 600 * US_PER_S, 'for how long, for example 10s'),
    },
    says: ({ region, perSecond, forUs }) => ['do.hot-region', region, perSecond, forUs],
    example: 'hotRegion region=3 perSecond=200 forUs=10000000',
    source: 'TiDB, “Troubleshoot Hotspot Issues”',
  }),
};

export type RunActionSentences = {
  'do.continue-run': [];
  'do.set-load': [times: number];
  'do.hot-region': [region: RegionId, perSecond: number, forUs: number];
};

export const runActionWords: TranslationsFor<RunActionSentences> = {
  'do.continue-run': 'keep the run going',
  'do.set-load': (times) => (times === 0 ? 'stop the load' : `set the load to × ${times}`),
  'do.hot-region': (region, perSecond, forUs) => (n) =>
    `make ${n.region(region)} hot with ${perSecond} writes per second for ${forUs / US_PER_S} s`,
};
