import type { UndoRecoveryRow } from '../../model/frame.ts';
import type { ZoneId, ClusterName, ProcessId } from '../../model/ids.ts';
import { captureConfig } from '../../scenario/document/capture-config.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { rawKvLagSourcesOf } from '../../scenario/document/rawkv-lag.ts';
import type { Process } from '../../sim/process.ts';
import type { World } from '../../sim/world.ts';
import { ClientActor } from '../../systems/client/actor.ts';
import type { WorkloadSpec as ClientWorkload } from '../../systems/client/index.ts';
import { EtcdActor } from '../../systems/etcd/actor.ts';
import { Flashback } from '../../systems/recovery/flashback.ts';
import type { RewindState } from '../../systems/recovery/rewind.ts';
import { Tool } from '../../systems/recovery/tool.ts';
import { Undo } from '../../systems/recovery/undo.ts';
import { CaptureActor } from '../../systems/ticdc/capture.ts';
import type { ConfiguredChangefeed } from '../../systems/ticdc/options.ts';
import { StatusTap } from '../../systems/ticdc/status-tap.ts';
import { WorldBuilder } from '../servers/builder.ts';
import { pdMemberIdsOf, RECOVERY_PD, UPSTREAM_PD } from '../servers/members.ts';

/** The processes of disaster recovery. Except in BDR mode, none of them exists until an action starts it. */

/** The client that represents the application once it has moved to the downstream cluster. */
export const DOWNSTREAM_CLIENT: ProcessId = 'r-client-1';
const SECOND_ETCD: ProcessId = 'r-etcd-1';
const SECOND_CAPTURE: ProcessId = 'r-capture-a';
/** The downstream client's first request id, above all those of upstream clients. */
const FIRST_REQUEST = 100_000_000_001;

/** The changefeed whose syncpoints a recovery uses; null if no changefeed has syncpoints. */
export function changefeedWithSyncpoints({ cluster }: ScenarioDoc) {
  return cluster.changefeeds.find(({ syncpointIntervalUs }) => syncpointIntervalUs !== undefined) ?? null;
}

/** The changefeed whose redo log a recovery applies; null if no changefeed has one. */
export function changefeedWithRedo({ cluster }: ScenarioDoc) {
  return cluster.changefeeds.find(({ redo }) => redo !== undefined) ?? null;
}

/** The changefeed whose SQL database takes the place of the downstream cluster in a recovery; null if there is none. */
export function changefeedIntoDatabase(scenario: ScenarioDoc) {
  return scenario.cluster.recovery === null ? changefeedWithRedo(scenario) : null;
}

/** Returns the recovery and backup tools, in the order in which they were started. */
export function recoveryToolsOf(
  world: World,
): { readonly id: ProcessId; readonly tool: Tool; readonly working: boolean }[] {
  return [...world.allProcesses()].flatMap(({ id, actor, health }) =>
    actor instanceof Tool ? [{ id, tool: actor, working: health !== 'down' && !actor.hasExited }] : [],
  );
}

/** The state of a flashback that has begun and not ended; null if there is none. */
export function flashbackJob(world: World): RewindState | null {
  const tools = recoveryToolsOf(world).map(({ tool }) => tool);
  return tools.findLast((tool) => tool instanceof Flashback)?.job ?? null;
}

/** The SQL that an undo tool writes; '' for any other process. */
export function undoSqlOf({ actor }: Process): string {
  return actor instanceof Undo ? actor.sql : '';
}

export function startDownstreamClient(
  workloads: readonly ClientWorkload[],
  scenario: ScenarioDoc,
  world: World,
): void {
  const { config, rules } = scenario;
  const actor = new ClientActor(
    { process: DOWNSTREAM_CLIENT, pd: RECOVERY_PD, config, rules, workloads },
    0,
    FIRST_REQUEST,
  );
  new WorldBuilder(scenario, world).add(
    DOWNSTREAM_CLIENT,
    'client',
    'recovery',
    zoneOfCluster('recovery', scenario),
    actor,
  );
}

/** Starts a capture and an etcd for the downstream cluster, with one changefeed back into the upstream cluster. */
export function startReversedChangefeed(
  changefeed: Omit<ConfiguredChangefeed, 'atUs' | 'endKey' | 'spans'>,
  scenario: ScenarioDoc,
  world: World,
): void {
  const { rules } = scenario;
  const config = captureConfig(scenario);
  const zone = zoneOfCluster('recovery', scenario);
  const builder = new WorldBuilder(scenario, world);
  const capture = new CaptureActor({
    process: SECOND_CAPTURE,
    zone,
    config,
    rules,
    etcd: SECOND_ETCD,
    upstreamPd: RECOVERY_PD,
    recoveryPd: UPSTREAM_PD,
    recoveryPdMembers: pdMemberIdsOf('upstream', scenario),
    safeIntervalFor: rawKvLagSourcesOf(scenario).safeIntervalFor,
    changefeeds: [{ ...changefeed, atUs: 0, endKey: '', spans: 1 }],
  });
  builder.add(SECOND_ETCD, 'etcd', 'recovery', zone, new EtcdActor(SECOND_ETCD, new StatusTap()));
  builder.add(SECOND_CAPTURE, 'capture', 'recovery', zone, capture);
}

export function zoneOfCluster(cluster: ClusterName, scenario: ScenarioDoc): ZoneId {
  return cluster === 'upstream'
    ? scenario.cluster.pd.az
    : (scenario.cluster.recovery?.az ?? scenario.cluster.clientAz);
}

/** The progress of the newest recovery tool if it is an undo tool; otherwise null. */
export function undoProgressOf(world: World): UndoRecoveryRow | null {
  const newestTool = recoveryToolsOf(world).at(-1);
  return newestTool?.tool instanceof Undo ? newestTool.tool.progress(newestTool.working) : null;
}
