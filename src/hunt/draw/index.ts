import type { Rng } from '../../base/rng.ts';
import { US_PER_S } from '../../model/time.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { scenarioFromDefinition } from '../../scenario/library/story.ts';
import { drawCluster } from './cluster.ts';
import { drawWorkloads } from './load.ts';
import type { RandomScenarioOutline } from './outlines.ts';
import { withRareFeatures } from './rare-features.ts';
import { drawRegionChurn, drawMigrationCommands } from './script.ts';
import {
  drawLoweredServerLimits,
  withRandomConfig,
  withGcSafeForLateFeeds,
  withDefaultTsBatches,
} from './settings.ts';
import { drawChangefeedsAndSinks } from './targets.ts';

/**
 * The length of a random scenario. The nemesis (the random fault injector) acts only in the first half, and its longest fault lasts twenty
 * seconds.
 */
const RUN_END_US = 42 * US_PER_S;

/** Draws a random scenario for fault injection from independent choices (Groce et al., "Swarm Testing", ISSTA 2012). */
export function drawScenario(plot: RandomScenarioOutline, rng: Rng): ScenarioDoc {
  const limits = drawLoweredServerLimits(rng.fork('limits'));
  // Turn fencing on if the target is a cluster: without it, a capture that wakes up after its lease has expired breaks guarantees, as in
  // the real system (tiflow#9440).
  const hasClusterTarget = plot.target === 'cluster' || plot.target === 'both-ways';
  const scenario = scenarioFromDefinition({
    id: `drawn-${plot.name}`,
    title: 'A cluster drawn by a hunt',
    shows: 'Its stores, load, targets, settings and faults are all chosen by chance.',
    cluster: {
      ...drawCluster(plot, rng.fork('cluster')),
      ...drawChangefeedsAndSinks(plot, rng.fork('targets')),
    },
    rules: hasClusterTarget ? { off: [], on: ['R-FENCE'] } : { off: [] },
    ...(limits !== null && { limits }),
    workload: drawWorkloads(plot, rng.fork('load')),
    commands: drawMigrationCommands(plot, rng.fork('ending')),
    churn: drawRegionChurn(rng.fork('churn')),
    untilUs: RUN_END_US,
  });
  const drawnScenario = withRandomConfig(scenario, rng);
  return withDefaultTsBatches(
    withGcSafeForLateFeeds(withRareFeatures(drawnScenario, plot, rng.fork('rarities'))),
  );
}
