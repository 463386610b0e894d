import type { Rng } from '../../base/rng.ts';
import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import type { ScenarioDoc, WorkloadSpec } from '../../scenario/document/document.ts';
import { scenarioFromDefinition } from '../../scenario/library/story.ts';
import { DEFAULT_RANGES } from '../../scenario/workloads/ranges.ts';
import { pick } from '../random-draws.ts';
import { drawRaceCommands } from '../incidents/race.ts';
import { ZONES } from './cluster.ts';
import { drawLoweredServerLimits, withRandomConfig } from './settings.ts';

/** When the overlapping Region operations and faults of a race scenario begin. The cluster has elected its leaders by then. */
const FAULTS_START_US = 600 * US_PER_MS;
/**
 * The time limit of a scenario that races Region operations against faults. A trial ends when the cluster has recovered, so only a hang
 * takes this long.
 */
const RUN_END_US = 80 * US_PER_S;

/** A workload with just enough writes for the log of every Region to grow. */
const LIGHT_LOAD = {
  ...DEFAULT_RANGES,
  kind: 'ranges',
  id: 'keys',
  threads: 4,
  thinkUs: 150 * US_PER_MS,
  valueBytes: 16,
  ranges: ['a', 'k', 'x'].map((from) => ({ from, puts: 4, gets: 1 })),
} as const satisfies WorkloadSpec;

/**
 * Draws a race of Region operations and faults, in the smallest cluster that can have one. Some states of a replica need three or four
 * events in one place. A full scenario seldom has those, and costs as much as a dozen races.
 */
export function drawRegionRaceScenario(rng: Rng): ScenarioDoc {
  const replicas = pick([3, 3, 3, 5], rng);
  const limits = drawLoweredServerLimits(rng.fork('limits'));
  const faultFreeScenario = scenarioFromDefinition({
    id: 'drawn-race',
    title: 'A race drawn by a hunt',
    shows:
      'Operations on neighbouring Regions overlap with each other and with faults, all chosen by chance.',
    cluster: {
      // Every store gets every Region, because only Regions on the same stores can merge.
      stores: Array.from({ length: replicas }, (_, i) => ({ az: ZONES[i % ZONES.length] ?? ZONES[0] })),
      replicas,
      splitKeys: pick([['m'], ['m'], ['i', 'r']], rng),
    },
    ...(limits !== null && { limits }),
    untilUs: RUN_END_US,
  });
  const commands = drawRaceCommands(faultFreeScenario, rng.fork('race')).map((command) => ({
    ...command,
    at: FAULTS_START_US + command.at,
  }));
  const endAtUs = commands.at(-1)?.at ?? FAULTS_START_US;
  const { config, ...drawn } = withRandomConfig(faultFreeScenario, rng);
  return {
    ...drawn,
    // With a short Raft log, a replica that was away has to catch up by a snapshot.
    config: { ...config, raft: { ...config.raft, logGcCountLimit: pick([3, 6, 1_000], rng) } },
    workload: [{ ...LIGHT_LOAD, endAtUs }],
    commands: [...commands, { at: endAtUs, do: 'expectRecovery' }],
  };
}
