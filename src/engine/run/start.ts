import type { Result } from '../../base/result.ts';
import { ok } from '../../base/result.ts';
import { sortCommands } from '../../scenario/document/commands.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { buildWorld } from '../servers/build.ts';
import { Run } from './run.ts';
import { RunMonitors } from './monitors.ts';

/** Creates the run of a document at time 0, with its commands sorted. Fails with a one-line message if the cluster cannot be built. */
export function startRun(scenario: ScenarioDoc, forPage: boolean, memoryBytes?: number): Result<Run> {
  const worldResult = buildWorld(scenario);
  if (!worldResult.ok) return worldResult;
  const sortedScenario = { ...scenario, commands: sortCommands(scenario.commands) };
  return ok(
    new Run(sortedScenario, worldResult.value, new RunMonitors(sortedScenario, forPage, memoryBytes)),
  );
}
