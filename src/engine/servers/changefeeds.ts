import type { ChangefeedId } from '../../model/ids.ts';
import { DEFAULT_SINK } from '../../model/sink-uri.ts';
import type { World } from '../../sim/world.ts';
import type { CaptureActor } from '../../systems/ticdc/index.ts';
import type { ChangefeedSpec } from '../../systems/ticdc/msg.ts';
import { captureActor, captureProcesses, capturesClaimingOwnership } from './captures.ts';

/** A changefeed's definition in etcd, as far as any capture has seen it; null until one has. */
export function infoOfChangefeed(changefeed: ChangefeedId, world: World): ChangefeedSpec | null {
  return bestInformed(changefeed, world)?.changefeed(changefeed) ?? null;
}

export function sinkOfChangefeed(changefeed: ChangefeedId, world: World): string {
  return infoOfChangefeed(changefeed, world)?.sink ?? DEFAULT_SINK;
}

/** A changefeed's state as etcd holds it, and so available without an owner; '' until it has a state. */
export function stateOfChangefeed(changefeed: ChangefeedId, world: World): string {
  return statusOfChangefeed(changefeed, world)?.state ?? '';
}

export function statusOfChangefeed(changefeed: ChangefeedId, world: World) {
  return bestInformed(changefeed, world)?.statusOf(changefeed) ?? null;
}

export function changefeedRowAtOwner(changefeed: ChangefeedId, world: World) {
  const owner = capturesClaimingOwnership(world, changefeed).find(({ health }) => health !== 'down');
  if (owner === undefined) return undefined;
  return captureActor(owner)
    .status()
    .changefeeds?.find(({ id }) => id === changefeed);
}

function bestInformed(changefeed: ChangefeedId, world: World): CaptureActor | undefined {
  const captures = captureProcesses(world, changefeed).map(captureActor);
  return captures.toSorted((a, b) => b.seenRevision - a.seenRevision)[0];
}
