import { must } from '../../base/assert.ts';
import type { ConnectionBacklogRow, InFlightMessageRow, MessageIconShape } from '../../model/frame.ts';
import type { ProcessId, RegionId } from '../../model/ids.ts';
import { SERVER_TRAITS } from '../../model/servers.ts';
import type { Message } from '../../sim/actor.ts';
import type { Delivery } from '../../sim/item.ts';
import { isLossForecast, isReconnecting, type DeliveryForecast } from '../../sim/delivery-forecast.ts';
import type { World } from '../../sim/world.ts';
import type { Message as RaftMessage } from '../../raft/index.ts';
import type { RaftBatch, RegionRaftMessage } from '../../systems/tikv/msg.ts';
import { refusalIn } from './message-refusal.ts';
import { storeActor } from './stores.ts';

/** The most messages in flight that a frame lists. More moving dots could not be followed; the rest are only counted. */
const FLIGHTS_SHOWN_MAX = 400;
/** The most separately displayed messages that one Raft batch becomes; the last represents all the remaining ones. A power of two. */
const ROWS_PER_BATCH = 4;

/**
 * Returns the messages in flight as the page draws them. A Raft batch becomes a few rows, one per Region. A row's id is the queue number
 * plus a fraction, so that its integer part identifies the message.
 */
export function inFlightMessageRows(world: World): {
  readonly flights: InFlightMessageRow[];
  readonly flightsTotal: number;
} {
  const deliveries = world.flights();
  const flights: InFlightMessageRow[] = [];
  for (const delivery of deliveries) {
    if (flights.length >= FLIGHTS_SHOWN_MAX) break;
    if (delivery.message.kind === 'raft.batch')
      pushBatch(flights, delivery, delivery.message as RaftBatch, world);
    else flights.push(rowOf(delivery, world));
  }
  return { flights: flights.slice(0, FLIGHTS_SHOWN_MAX), flightsTotal: deliveries.length };
}

export function connectionBacklogRows(world: World): ConnectionBacklogRow[] {
  const rows: ConnectionBacklogRow[] = [];
  for (const from of world.allProcesses())
    for (const [to, direction] of from.out) {
      const messages = direction.backlog.length;
      if (messages === 0) continue;
      rows.push({
        from: from.id,
        to,
        messages,
        isReconnecting: isReconnecting(world, from, world.process(to), direction),
      });
    }
  return rows;
}

/** Returns the flags that mark a displayed message as one that will be lost, or has to wait. */
export function messageDeliveryFlags(
  forecast: DeliveryForecast,
): Pick<InFlightMessageRow, 'doomed' | 'waits'> {
  return { doomed: isLossForecast(forecast), ...(forecast === 'waits' && { waits: true }) };
}

/** Converts the id of a displayed message, or of a `message:` reference, to the message's sequence number in the event queue. */
export function messageSeqOfRowId(id: number): number {
  return Math.floor(id);
}

/** A short label for a message; for a Raft batch, that of its first message. */
export function messageLabelOf(message: Message): string {
  if (message.kind === 'raft.batch') {
    const first = (message as RaftBatch).items[0];
    return first === undefined ? 'raft' : raftLabel(first.message);
  }
  return message.kind.replace(/^(ticdc|client)\./, '');
}

type Family = InFlightMessageRow['family'];

/**
 * Maps the prefix of a message's kind (before the dot) to its family, which sets its colour. `asked by` means that the family depends on
 * the caller, since a sink writes with the same requests as a client.
 */
const FAMILIES: ReadonlyMap<string, Family | 'asked by'> = new Map<string, Family | 'asked by'>([
  ...Object.values(SERVER_TRAITS).flatMap(({ messages }) => Object.entries(messages)),
  ['raw', 'asked by'],
  ['kv', 'asked by'],
]);

export function messageFamilyOf({ from, to, message }: Delivery, world: World): Family {
  if (message.kind.startsWith('cdc.check-leader')) return 'check-leader';
  const family = must(
    FAMILIES.get(message.kind.slice(0, message.kind.indexOf('.'))),
    `family of ${message.kind}`,
  );
  if (family !== 'asked by') return family;
  const isCapture = (process: ProcessId): boolean => world.process(process).kind === 'capture';
  return isCapture(from) || isCapture(to) ? 'sink' : 'client';
}

function pushBatch(rows: InFlightMessageRow[], delivery: Delivery, batch: RaftBatch, world: World): void {
  const baseRow = rowOf(delivery, world);
  const groups = new Map<RegionId, RegionRaftMessage[]>();
  for (const item of batch.items) {
    const group = groups.get(item.region);
    if (group === undefined) groups.set(item.region, [item]);
    else group.push(item);
  }
  let k = 0;
  let itemsLeft = batch.items.length;
  for (const [region, items] of groups) {
    const first = items[0] as RegionRaftMessage;
    const isOverflowRow = k === ROWS_PER_BATCH - 1 && groups.size > ROWS_PER_BATCH;
    rows.push({
      ...baseRow,
      id: delivery.seq + k / ROWS_PER_BATCH,
      label: raftLabel(first.message),
      shape: raftShape(first.message),
      region: isOverflowRow ? 0 : region,
      count: isOverflowRow ? itemsLeft : items.length,
      ...(!isOverflowRow && isRaftMessageRejected(first, delivery.to, world) && { refused: true }),
    });
    if (isOverflowRow) return;
    itemsLeft -= items.length;
    k++;
  }
}

export function isRaftMessageRejected(item: RegionRaftMessage, to: ProcessId, world: World): boolean {
  return item.message.reject || storeActor(world.process(to)).dropsRaftMessage(item);
}

function rowOf(delivery: Delivery, world: World): InFlightMessageRow {
  const { seq, from, to, message, sentAt, dueAt } = delivery;
  return {
    id: seq,
    from,
    to,
    label: messageLabelOf(message),
    shape: messageIconShapeOf(message),
    family: messageFamilyOf(delivery, world),
    region: regionOfMessage(message),
    count: 1,
    sentAt,
    dueAt,
    bytes: message.bytes,
    ...messageDeliveryFlags(world.forecast(delivery)),
  };
}

const RAFT_LABELS: Readonly<Record<string, string>> = {
  MsgApp: 'append',
  MsgBroadcast: 'broadcast',
  MsgBroadcastResp: 'broadcast reply',
  MsgAppResp: 'append reply',
  MsgVote: 'vote',
  MsgVoteResp: 'vote reply',
  MsgPreVote: 'pre-vote',
  MsgPreVoteResp: 'pre-vote reply',
  MsgSnap: 'snapshot',
  MsgHeartbeat: 'heartbeat',
  MsgHeartbeatResp: 'heartbeat reply',
  MsgTimeoutNow: 'campaign now',
  MsgReadIndex: 'read index',
  MsgReadIndexResp: 'read index reply',
};

export function raftLabel(message: RaftMessage): string {
  return RAFT_LABELS[message.type] ?? message.type;
}

function raftShape(message: RaftMessage): MessageIconShape {
  if (!message.type.endsWith('Resp')) return 'request';
  return message.reject ? 'rejected' : 'accepted';
}

const STREAM_MESSAGE_KINDS: readonly string[] = ['cdc.events', 'cdc.resolved', 'etcd.watch-events'];

/** The shape in which a message is drawn; for a Raft batch, that of its first message. */
export function messageIconShapeOf(message: Message): MessageIconShape {
  if (message.kind === 'raft.batch') {
    const first = (message as RaftBatch).items[0];
    return first === undefined ? 'request' : raftShape(first.message);
  }
  if (STREAM_MESSAGE_KINDS.includes(message.kind)) return 'stream';
  if (!message.kind.endsWith('-response')) return 'request';
  return refusalIn(message) === null ? 'accepted' : 'rejected';
}

/** Reduces a Raft batch to its messages for `region`. Any other message, and a batch with none for that Region, is returned unchanged. */
export function raftBatchPartForRegion(message: Message, region: RegionId): Message {
  if (message.kind !== 'raft.batch') return message;
  const batch = message as RaftBatch;
  const regionBatch: RaftBatch = { ...batch, items: batch.items.filter((item) => item.region === region) };
  return regionBatch.items.length === 0 ? message : regionBatch;
}

/** The Region that a message concerns; 0 if it concerns none, or several. */
export function regionOfMessage(message: Message): RegionId {
  if (message.kind === 'raft.batch') {
    const { items } = message as RaftBatch;
    const first = items[0]?.region ?? 0;
    return items.every((item) => item.region === first) ? first : 0;
  }
  const region = 'region' in message ? message.region : 0;
  if (typeof region === 'number') return region as RegionId;
  return typeof region === 'object' && region !== null && 'id' in region && typeof region.id === 'number'
    ? (region.id as RegionId)
    : 0;
}
