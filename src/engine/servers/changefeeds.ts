import type { ChangefeedId } from '../../model/ids.ts';
import { DEFAULT_SINK } from '../../model/sink-uri.ts';
import type { World } from '../../sim/world.ts';
import type { ChangefeedSpec } from '../../systems/ticdc/msg.ts';
import { captureActor, captures } from './captures.ts';

/** What the captures know of the changefeed; null before they do. */
export function infoOfChangefeed(changefeed: ChangefeedId, world: World): ChangefeedSpec | null {
  for (const process of captures(world, changefeed)) {
    const known = captureActor(process).changefeed(changefeed);
    if (process.health !== 'down' && known !== null) return known;
  }
  return null;
}

export function sinkOfChangefeed(changefeed: ChangefeedId, world: World): string {
  return infoOfChangefeed(changefeed, world)?.sink ?? DEFAULT_SINK;
}

/** As the owner shows it; '' while there is none. */
export function stateOfChangefeed(changefeed: ChangefeedId, world: World): string {
  return ownerRow(changefeed, world)?.state ?? '';
}

export function ownerRow(changefeed: ChangefeedId, world: World) {
  for (const process of captures(world, changefeed)) {
    if (process.health === 'down') continue;
    const { changefeeds } = captureActor(process).status();
    if (changefeeds !== null) return changefeeds.find(({ id }) => id === changefeed);
  }
  return undefined;
}
