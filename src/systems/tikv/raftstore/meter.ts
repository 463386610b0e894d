import type { StoreId } from '../../../model/ids.ts';
import type { DirectReason, Message as RaftMessage } from '../../../raft/index.ts';

/** The size of a Raft message, excluding its entries. */
export const MESSAGE_OVERHEAD_BYTES = 64;
/** The size of an entry, excluding its data. */
const ENTRY_OVERHEAD_BYTES = 16;
/** The bytes that a MsgBroadcast needs for each peer that it is to be forwarded to: peer, store, term and index, as varints. */
const TARGET_BYTES = 16;

/**
 * The reason why a leader sent entries to a follower directly instead of through a forwarding follower (agent). `catching-up` means that
 * the receiver lags the other followers.
 */
export type DirectCause = DirectReason | 'catching-up';

interface Relayed {
  readonly entries: number;
  readonly bytes: number;
}

/** Raft traffic from one store to another, in bytes. Entries and snapshots are counted without their messages' headers. */
export class StoreTraffic {
  payload = 0;
  snapshots = 0;
  /** The bytes of append responses. */
  acks = 0;
  /** The bytes of heartbeats and their responses. */
  heartbeats = 0;
  /** The header bytes of appends, votes and all other messages. */
  rest = 0;
  /** The number of entries sent, including repeats. */
  copies = 0;
  /** By cause, the number of appends that a leader sent directly although follower replication is on. */
  readonly direct = new Map<DirectCause, number>();
  /** The entries forwarded on behalf of a leader, by that leader's store. */
  readonly relayed = new Map<StoreId, Relayed>();

  /** Counts a message and returns its size in bytes. */
  count({ type, entries, snapshot, responses }: RaftMessage): number {
    const payload = payloadOf(entries);
    const snapshotBytes = snapshot?.data?.bytes ?? 0;
    const headerBytes = MESSAGE_OVERHEAD_BYTES + responses.length * TARGET_BYTES;
    this.payload += payload;
    this.copies += entries.length;
    this.snapshots += snapshotBytes;
    if (type === 'MsgAppResp') this.acks += headerBytes;
    else if (type === 'MsgHeartbeat' || type === 'MsgHeartbeatResp') this.heartbeats += headerBytes;
    else this.rest += headerBytes;
    return headerBytes + payload + snapshotBytes;
  }

  countDirect(cause: DirectCause): void {
    this.direct.set(cause, (this.direct.get(cause) ?? 0) + 1);
  }

  countRelayed(leader: StoreId, { entries }: RaftMessage): void {
    const previousTotals = this.relayed.get(leader) ?? { entries: 0, bytes: 0 };
    this.relayed.set(leader, {
      entries: previousTotals.entries + entries.length,
      bytes: previousTotals.bytes + payloadOf(entries),
    });
  }

  clone(): StoreTraffic {
    const copy = Object.assign(new StoreTraffic(), {
      payload: this.payload,
      snapshots: this.snapshots,
      acks: this.acks,
      heartbeats: this.heartbeats,
      rest: this.rest,
      copies: this.copies,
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
 * An action of a forwarding follower (agent) other than forwarding entries immediately: reading entries from disk, finishing such a read
 * after the leader that requested it was deposed, sending a snapshot to a peer in its zone, or refusing to send one.
 */
export type AgentAction = 'disk-read' | 'late-read' | 'snapshot' | 'snapshot-refused';

/** A store's sent traffic, by receiving store. Zones and prices are left to the code that computes the bill. */
export class Meter {
  readonly stores = new Map<StoreId, StoreTraffic>();
  /** The number of entries that this store's leaders appended. */
  entries = 0;
  /** The number of times that a peer was given its own table of the stores' zones: once per peer for each reply from PD. */
  zoneNews = 0;
  /** By action, the number of times that this store's peers took it as forwarding followers (agents). */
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
