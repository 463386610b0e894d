import { AssertionError } from '../../base/assert.ts';
import type { CaptureRow } from '../../model/frame.ts';
import { type ZoneId, captureProcess, type ChangefeedId, type ProcessId } from '../../model/ids.ts';
import { TS_ZERO } from '../../model/ts.ts';
import { captureConfig } from '../../scenario/document/capture-config.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { rawKvLagSourcesOf, usesRawKeys } from '../../scenario/document/rawkv-lag.ts';
import type { Process } from '../../sim/process.ts';
import type { World } from '../../sim/world.ts';
import { CaptureActor } from '../../systems/ticdc/index.ts';
import type { CaptureOptions } from '../../systems/ticdc/options.ts';
import type { WorldBuilder } from './builder.ts';
import { etcdMembersOf, pdMemberIdsOf, RECOVERY_PD, UPSTREAM_PD } from './members.ts';
import { initialTablesOption } from './tables.ts';

/** True if the captures create this changefeed themselves when they start. The engine creates the others when they are due. */
export function isInitialChangefeed(changefeed: ScenarioDoc['cluster']['changefeeds'][number]): boolean {
  return changefeed.atUs === 0 && changefeed.after === undefined;
}

export function addCaptures(builder: WorldBuilder): void {
  const { cluster } = builder.scenario;
  const changefeeds = cluster.changefeeds.filter(isInitialChangefeed);
  cluster.captures.forEach(({ az: zone }, i) => addCapture(builder, i, zone, changefeeds));
}

/** Adds a capture to a running cluster. It finds the changefeeds in etcd, and the owner discovers it there. */
export function addCaptureToRunningCluster(zone: ZoneId, builder: WorldBuilder): void {
  addCapture(builder, captureProcesses(builder.world).length, zone, []);
}

/** The name that the next capture to join will have. */
export function nextCaptureId(world: World): ProcessId {
  return captureProcess(captureProcesses(world).length);
}

function addCapture(
  builder: WorldBuilder,
  index: number,
  zone: ZoneId,
  changefeeds: CaptureOptions['changefeeds'],
): void {
  const { scenario } = builder;
  const process = captureProcess(index);
  const pdMembers = pdMemberIdsOf('upstream', scenario);
  const etcdMembers = etcdMembersOf(scenario);
  // Each capture starts with a different etcd member, as etcd's clients spread over its members.
  const rotatedMembers = etcdMembers.map((_, n) => etcdMembers[(index + n) % etcdMembers.length] ?? '');
  const actor = new CaptureActor({
    process,
    zone,
    config: captureConfig(scenario),
    isTikvCdc: usesRawKeys(scenario),
    rules: scenario.rules,
    changefeeds,
    etcd: rotatedMembers[0] ?? '',
    etcdMembers: rotatedMembers,
    upstreamPd: UPSTREAM_PD,
    recoveryPd: RECOVERY_PD,
    safeIntervalFor: rawKvLagSourcesOf(scenario).safeIntervalFor,
    ...initialTablesOption(scenario),
    ...(pdMembers.length > 1 ? { upstreamPdMembers: pdMembers } : {}),
  });
  builder.add(process, 'capture', 'upstream', zone, actor);
}

/**
 * Returns the active capture clusters, the primary one first. The downstream cluster's capture runs beside it in BDR mode, and replaces it
 * in a switchover.
 */
export function capturesByCluster(world: World): Process[][] {
  const allCaptures = [...world.allProcesses()].filter((process) => process.kind === 'capture');
  const recoveryCapture = allCaptures.find(({ cluster }) => cluster === 'recovery');
  if (recoveryCapture === undefined) return [allCaptures];
  return captureActor(recoveryCapture).options.changefeeds[0]?.bdrMode === true
    ? [allCaptures.filter((each) => each !== recoveryCapture), [recoveryCapture]]
    : [[recoveryCapture]];
}

/** Returns the captures of the cluster that runs `changefeed`; by default, those that read the primary cluster. */
export function captureProcesses(world: World, changefeed?: ChangefeedId): Process[] {
  const [primary = [], second = []] = capturesByCluster(world);
  return second.some((each) => captureActor(each).options.changefeeds[0]?.id === changefeed)
    ? second
    : primary;
}

/** Returns a running capture that can take a request; null if there is none. */
export function liveCapture(world: World, changefeed?: ChangefeedId): Process | null {
  return captureProcesses(world, changefeed).find((process) => process.health === 'up') ?? null;
}

export function captureActor(process: Process): CaptureActor {
  if (process.actor instanceof CaptureActor) return process.actor;
  throw new AssertionError(`${process.id} is no capture`);
}

/** Returns how many rows a changefeed's sinks have accepted but not yet written. */
export function sinkRowsOf(changefeed: ChangefeedId, world: World): number {
  return captureProcesses(world, changefeed)
    .flatMap((process) => (process.health === 'up' ? captureActor(process).waits(changefeed).spans : []))
    .reduce((sum, { sinkRows }) => sum + sinkRows, 0);
}

export function captureRows(world: World): CaptureRow[] {
  return capturesByCluster(world)
    .flat()
    .map((process) => {
      const { capture } = captureActor(process).status();
      if (process.health !== 'down') return { ...capture, health: process.health };
      return {
        ...capture,
        health: process.health,
        capture: '',
        owner: false,
        drained: false,
        spans: [],
        sorterDepth: 0,
        sinkInFlight: 0,
        gateTs: TS_ZERO,
        eventsPerS: 0,
      };
    });
}

/** Returns the captures that consider themselves the owner, the most recently elected first. */
export function capturesClaimingOwnership(world: World, changefeed?: ChangefeedId): Process[] {
  const revisionOf = (process: Process) => captureActor(process).ownerRevision;
  return captureProcesses(world, changefeed)
    .filter((process) => revisionOf(process) > 0)
    .sort((a, b) => revisionOf(b) - revisionOf(a));
}

/** The running capture that is the owner; undefined if there is none. */
export function cdcOwner(world: World, changefeed?: ChangefeedId): ProcessId | undefined {
  return capturesClaimingOwnership(world, changefeed).find(({ health }) => health === 'up')?.id;
}
