import type { StoreId } from '../../../model/ids.ts';
import type { DirectReason, Message as RaftMessage } from '../../../raft/index.ts';

/** Headers of a raft message besides its entries. */
export const MESSAGE_OVERHEAD_BYTES = 64;
/** Headers of an entry besides its data. */
const ENTRY_OVERHEAD_BYTES = 16;
/** What a broadcast says of each target: peer, store, term and index, as varints. */
const TARGET_BYTES = 16;

/** Why a leader sent entries itself where agents relay; `catching-up`: behind the others, so alone. */
export type DirectCause = DirectReason | 'catching-up';

interface Relayed {
  readonly entries: number;
  readonly bytes: number;
}

/** Raft traffic from one store to another, in bytes. Entries and snapshots count without the message around them. */
export class StoreTraffic {
  payload = 0;
  snapshots = 0;
  /** Answers to appends. */
  acks = 0;
  /** Heartbeats and their answers. */
  heartbeats = 0;
  /** Headers of appends, votes and everything else. */
  rest = 0;
  /** How often an entry was sent there. */
  copies = 0;
  /** Appends that a leader here sent there itself although agents relay. */
  readonly direct = new Map<DirectCause, number>();
  /** What was passed on there in the name of a leader, by its store. */
  readonly relayed = new Map<StoreId, Relayed>();

  /** Adds a message and says how long it is. */
  count({ type, entries, snapshot, responses }: RaftMessage): number {
    const payload = payloadOf(entries);
    const picture = snapshot?.data?.bytes ?? 0;
    const header = MESSAGE_OVERHEAD_BYTES + responses.length * TARGET_BYTES;
    this.payload += payload;
    this.copies += entries.length;
    this.snapshots += picture;
    if (type === 'MsgAppResp') this.acks += header;
    else if (type === 'MsgHeartbeat' || type === 'MsgHeartbeatResp') this.heartbeats += header;
    else this.rest += header;
    return header + payload + picture;
  }

  countDirect(cause: DirectCause): void {
    this.direct.set(cause, (this.direct.get(cause) ?? 0) + 1);
  }

  countRelayed(leader: StoreId, { entries }: RaftMessage): void {
    const before = this.relayed.get(leader) ?? { entries: 0, bytes: 0 };
    this.relayed.set(leader, {
      entries: before.entries + entries.length,
      bytes: before.bytes + payloadOf(entries),
    });
  }

  clone(): StoreTraffic {
    const copy = Object.assign(new StoreTraffic(), {
      ...{ payload: this.payload, snapshots: this.snapshots, acks: this.acks },
      ...{ heartbeats: this.heartbeats, rest: this.rest, copies: this.copies },
    });
    for (const [cause, count] of this.direct) copy.direct.set(cause, count);
    for (const [leader, sum] of this.relayed) copy.relayed.set(leader, sum);
    return copy;
  }
}

function payloadOf(entries: RaftMessage['entries']): number {
  let bytes = 0;
  for (const entry of entries) bytes += ENTRY_OVERHEAD_BYTES + (entry.data?.bytes ?? 0);
  return bytes;
}

/**
 * What an agent does besides passing on at once what it got: it reads entries from its disk, finds after that that their leader is
 * deposed, sends a snapshot to a neighbour, or cannot.
 */
export type AgentAction = 'disk-read' | 'late-read' | 'snapshot' | 'snapshot-refused';

/** What a store has sent, by receiver. Where those are, and what it costs, is for who makes the bill. */
export class Meter {
  readonly stores = new Map<StoreId, StoreTraffic>();
  /** Entries that leaders here took in. */
  entries = 0;
  /** Messages within the store that told a peer of zones. */
  zoneNews = 0;
  /** What agents here did, and how often. */
  readonly actions = new Map<AgentAction, number>();

  countAction(action: AgentAction): void {
    this.actions.set(action, (this.actions.get(action) ?? 0) + 1);
  }

  to(store: StoreId): StoreTraffic {
    let traffic = this.stores.get(store);
    if (traffic === undefined) {
      traffic = new StoreTraffic();
      this.stores.set(store, traffic);
    }
    return traffic;
  }

  clone(): Meter {
    const copy = new Meter();
    for (const [store, traffic] of this.stores) copy.stores.set(store, traffic.clone());
    copy.entries = this.entries;
    copy.zoneNews = this.zoneNews;
    for (const [action, count] of this.actions) copy.actions.set(action, count);
    return copy;
  }
}
