import { computeProcessesOf } from '../../model/streaming/spec.ts';
import { US_PER_S } from '../../model/time.ts';
import type { ScenarioCommand, ScenarioDoc } from './document.ts';

/** How long a run must be watched after a command. These times follow from the run's timers, and never from its playback speed. */

const DETECTION_MIN_US = 3 * US_PER_S;
/** Materialized views take this many checkpoints to fall behind. */
const VIEW_CHECKPOINTS = 6;
const HORIZON_MIN_US = 8 * US_PER_S;
/** An election takes up to two election timeouts, and after a split vote another follows. */
const HORIZON_ELECTIONS = 6;

/** How long a fault or a pause among these commands can stay without effect; 0 if there is none. */
export function faultDelayUs(scenario: ScenarioDoc, commands: readonly ScenarioCommand[]): number {
  return commands.some((command) => command.do === 'fault' || command.do === 'pause')
    ? detectionUs(scenario)
    : 0;
}

/** The longest time until a silent process is noticed: an election begins, or a lease expires. */
function detectionUs({ config: { raft, ticdc, pd } }: ScenarioDoc): number {
  return Math.max(
    DETECTION_MIN_US,
    2 * raft.electionTicks * raft.tickUs,
    ticdc.sessionTtlUs,
    pd.leaderLeaseUs,
  );
}

/** How long materialized views can take to show the effect of a command; 0 without views. */
export function viewDelayUs({ cluster: { streaming = [] } }: ScenarioDoc): number {
  const periodsUs = streaming.map((spec) => spec.barrierIntervalUs * spec.checkpointFrequency);
  return VIEW_CHECKPOINTS * Math.max(0, ...periodsUs);
}

/** How long a run can take to recover from these commands by itself. If it has not settled by then, their effects are reported as they stand. */
export function recoveryHorizonUs(scenario: ScenarioDoc, commands: readonly ScenarioCommand[]): number {
  const { raft, client, txn } = scenario.config;
  const timeoutsUs = [detectionUs(scenario), viewDelayUs(scenario), client.rpcTimeoutUs, txn.managedTtlUs];
  return (
    nodeTimeoutUs(scenario, commands) +
    Math.max(
      HORIZON_MIN_US,
      HORIZON_ELECTIONS * raft.electionTicks * raft.tickUs,
      2 * Math.max(...timeoutsUs),
    )
  );
}

/** How long the views of a compute node that these commands stop wait for it; 0 if they stop none. */
function nodeTimeoutUs(
  { cluster: { streaming = [] } }: ScenarioDoc,
  commands: readonly ScenarioCommand[],
): number {
  const stoppedProcesses = commands.flatMap((command) =>
    command.do === 'kill' || command.do === 'pause' ? command.process : [],
  );
  const affectedStreams = streaming.filter((spec) =>
    computeProcessesOf(spec).some((node) => stoppedProcesses.includes(node)),
  );
  return Math.max(0, ...affectedStreams.map((spec) => spec.nodeTimeoutUs));
}
