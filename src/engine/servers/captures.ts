import { AssertionError } from '../../base/assert.ts';
import type { CaptureRow } from '../../model/frame.ts';
import { type ZoneId, captureProcess, type ChangefeedId, type ProcessId } from '../../model/ids.ts';
import { TS_ZERO } from '../../model/ts.ts';
import { captureConfig } from '../../scenario/document/capture-config.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { rawDelaysOf } from '../../scenario/document/raw-delays.ts';
import type { Process } from '../../sim/process.ts';
import type { World } from '../../sim/world.ts';
import { CaptureActor } from '../../systems/ticdc/index.ts';
import type { CaptureOptions } from '../../systems/ticdc/options.ts';
import type { Builder } from './builder.ts';
import { etcdMembersOf, membersOf, RECOVERY_PD, UPSTREAM_PD } from './members.ts';
import { tablesOf } from './tables.ts';

/** Created by the captures themselves when they start; the others are the conductor's business. */
export function fromTheStart(changefeed: ScenarioDoc['cluster']['changefeeds'][number]): boolean {
  return changefeed.atUs === 0 && changefeed.after === undefined;
}

export function addCaptures(builder: Builder): void {
  const { cluster } = builder.scenario;
  const changefeeds = cluster.changefeeds.filter(fromTheStart);
  cluster.captures.forEach(({ az: zone }, i) => addCapture(builder, i, zone, changefeeds));
}

/** It finds the changefeeds in etcd, and the owner finds it there. */
export function joinCapture(zone: ZoneId, builder: Builder): void {
  addCapture(builder, captures(builder.world).length, zone, []);
}

/** The name that the next capture to join will have. */
export function nextCapture(world: World): ProcessId {
  return captureProcess(captures(world).length);
}

function addCapture(
  builder: Builder,
  index: number,
  zone: ZoneId,
  changefeeds: CaptureOptions['changefeeds'],
): void {
  const { scenario } = builder;
  const process = captureProcess(index);
  const pdMembers = membersOf('upstream', scenario);
  const etcdMembers = etcdMembersOf(scenario);
  // Each begins with another one, as clients of etcd spread over its members.
  const turned = etcdMembers.map((_, n) => etcdMembers[(index + n) % etcdMembers.length] ?? '');
  const actor = new CaptureActor({
    ...{ process, zone, config: captureConfig(scenario), rules: scenario.rules, changefeeds },
    ...{ etcd: turned[0] ?? '', etcdMembers: turned },
    ...{ upstreamPd: UPSTREAM_PD, recoveryPd: RECOVERY_PD },
    safeIntervalFor: rawDelaysOf(scenario).safeIntervalFor,
    ...tablesOf(scenario),
    ...(pdMembers.length > 1 ? { upstreamPdMembers: pdMembers } : {}),
  });
  builder.add(process, 'capture', 'upstream', zone, actor);
}

/** The capture clusters at work, the primary one first: that of the second cluster works beside it in BDR mode, and replaces it in a switchover. */
export function captureClusters(world: World): Process[][] {
  const all = [...world.allProcesses()].filter((process) => process.kind === 'capture');
  const second = all.find(({ cluster }) => cluster === 'recovery');
  if (second === undefined) return [all];
  return captureActor(second).options.changefeeds[0]?.bdrMode === true
    ? [all.filter((each) => each !== second), [second]]
    : [[second]];
}

/** Those that run a changefeed; without one, those that read the primary cluster. */
export function captures(world: World, changefeed?: ChangefeedId): Process[] {
  const [primary = [], second = []] = captureClusters(world);
  return second.some((each) => captureActor(each).options.changefeeds[0]?.id === changefeed)
    ? second
    : primary;
}

/** A capture that can take an order, null when none can. */
export function liveCapture(world: World, changefeed?: ChangefeedId): Process | null {
  return captures(world, changefeed).find((process) => process.health === 'up') ?? null;
}

export function captureActor(process: Process): CaptureActor {
  if (process.actor instanceof CaptureActor) return process.actor;
  throw new AssertionError(`${process.id} is no capture`);
}

export function captureRows(world: World): CaptureRow[] {
  return captureClusters(world)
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

/** The captures that take themselves for the owner, the one that was elected last first. */
export function owners(world: World, changefeed?: ChangefeedId): Process[] {
  const revisionOf = (process: Process) => captureActor(process).ownerRevision;
  return captures(world, changefeed)
    .filter((process) => revisionOf(process) > 0)
    .sort((a, b) => revisionOf(b) - revisionOf(a));
}

/** The running capture that is the owner, if one is. */
export function cdcOwner(world: World, changefeed?: ChangefeedId): ProcessId | undefined {
  return owners(world, changefeed).find(({ health }) => health === 'up')?.id;
}
