import type { RegionRow, FollowerRelayRow } from '../../model/frame.ts';
import type { World } from '../../sim/world.ts';
import type { LogRead } from '../../systems/tikv/index.ts';
import type { RaftBatch, RegionRaftMessage } from '../../systems/tikv/msg.ts';
import { storeActor, storeOf, storeProcess } from '../servers/stores.ts';

/** What the leader of one Region, and the followers that relay its entries within their zones (agents), are doing now. */
export function followerRelayRowOf(world: World, { id, leader, stores }: RegionRow): FollowerRelayRow {
  const storeIdOf = (process: string) => storeActor(world.process(process)).storeId;
  const messages = world
    .flights()
    .flatMap(({ from, to, message }) =>
      (message.kind === 'raft.batch' ? (message as RaftBatch).items : [])
        .filter((item) => item.region === id && isRelayed(item, storeIdOf(from)))
        .map((item) => ({ from: storeIdOf(from), to: storeIdOf(to), ...contentOf(item) })),
    );
  const reads = stores.flatMap((store) => {
    const read = world.process(storeProcess(store, world)).lanes.get('log-read')?.first()?.work as
      | LogRead
      | undefined;
    if (read?.region !== id || read.fetch.relay === undefined) return [];
    return { store, first: read.fetch.low, last: read.fetch.high - 1 };
  });
  return { zones: leader === 0 ? [] : storeOf(world, leader).zoneTable(id), messages, reads };
}

/** True for a leader's broadcast to a relaying follower (an agent), or for an append that such a follower sends in the leader's name. */
function isRelayed({ message: { type, entries }, fromStore }: RegionRaftMessage, sender: number): boolean {
  return type === 'MsgBroadcast' || (type === 'MsgApp' && fromStore !== sender && entries.length > 0);
}

function contentOf({ message: { type, index, entries, responses }, targets = [] }: RegionRaftMessage) {
  const last = index + entries.length;
  return {
    isBroadcast: type === 'MsgBroadcast',
    first: index + 1,
    last,
    ranges: responses.map((head, i) => ({ store: targets[i] ?? 0, first: head.index + 1, last })),
  };
}
