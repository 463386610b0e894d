import type { LostMessageRecovery } from '../../model/experiment.ts';
import type { ProcessId } from '../../model/ids.ts';
import type { Message as RaftMessage } from '../../raft/index.ts';
import type { Delivery } from '../../sim/item.ts';
import type { SimTime } from '../../model/time.ts';
import type { TraceRecord } from '../../model/trace.ts';
import type { World } from '../../sim/world.ts';
import type { RegionRaftMessage } from '../../systems/tikv/msg.ts';
import { raftBatchOf } from '../frames/inspect-message.ts';
import { raftLabel } from '../servers/in-flight-messages.ts';
import { storeActor } from '../servers/stores.ts';
import { clusterOf, storeProcessIn } from '../../model/ids.ts';

type Ending = NonNullable<LostMessageRecovery['end']>['how'];

/** Watches the Raft traffic after one message was dropped or delayed, until it arrives or later messages make up for it. */
export class LostMessageWatcher {
  outcome: LostMessageRecovery;
  /** True once the candidate has begun another round of its election. */
  private isRepeated = false;

  /**
   * Creates a watcher for a dropped or delayed message; null unless message `seq` is a Raft batch in flight. Within the batch it watches a
   * vote, else an append with entries, else the first message.
   */
  static of(seq: number, world: World): LostMessageWatcher | null {
    const delivery = world.flight(seq);
    const items = (delivery && raftBatchOf(delivery.message)?.items) ?? [];
    const item =
      items.find(({ message }) => isOfElection(message)) ??
      items.find(({ message }) => message.entries.length > 0) ??
      items[0];
    return delivery === null || item === undefined ? null : new LostMessageWatcher(delivery, item, world);
  }

  private constructor(
    private readonly flight: Delivery,
    private readonly item: RegionRaftMessage,
    world: World,
  ) {
    this.outcome = {
      at: world.now,
      label: raftLabel(item.message),
      from: flight.from,
      to: flight.to,
      rejectedAt: null,
      end: null,
    };
    const { candidate } = this;
    if (candidate !== null && storeActor(world.process(candidate)).replica(item.region)?.isLeader === true)
      this.end('won', world.now, candidate);
  }

  onRecord({ at, event }: TraceRecord): void {
    if (event.kind !== 'raft.role-changed' || event.role !== 'leader' || event.region !== this.item.region)
      return;
    const winner = storeProcessIn(clusterOf(this.flight.from), event.store);
    this.end(winner === this.candidate && !this.isRepeated ? 'won' : 'elected', at, winner);
  }

  onDelivered({ seq, from, to, sentAt, message: batch }: Delivery, at: SimTime): void {
    const { flight, item } = this;
    if (seq === flight.seq) this.end('arrived', at, from);
    if (this.outcome.end !== null || seq < flight.seq) return;
    for (const { region, message } of raftBatchOf(batch)?.items ?? []) {
      if (region !== item.region) continue;
      if (
        sentAt > this.outcome.at &&
        `${message.type}Resp`.startsWith(item.message.type) &&
        from === this.candidate
      )
        this.isRepeated = true;
      if (message.type === 'MsgAppResp' && message.reject && from === flight.to)
        this.outcome = { ...this.outcome, rejectedAt: this.outcome.rejectedAt ?? at };
      const replacementKind =
        to === flight.to ? replacing(item.message, message, from === flight.from) : null;
      if (replacementKind !== null) this.end(replacementKind, at, from);
    }
  }

  private get candidate(): ProcessId | null {
    const { message } = this.item;
    if (!isOfElection(message)) return null;
    return message.type.endsWith('Resp') ? this.flight.to : this.flight.from;
  }

  private end(how: Ending, at: SimTime, by: ProcessId): void {
    if (this.outcome.end === null) this.outcome = { ...this.outcome, end: { how, at, by } };
  }
}

function isOfElection({ type }: RaftMessage): boolean {
  return type.includes('Vote');
}

/** How a later message to the same replica makes up for a lost one; null if it does not. */
function replacing(lost: RaftMessage, later: RaftMessage, hasSameSender: boolean): Ending | null {
  if (isOfElection(lost)) return null;
  const [first] = lost.entries;
  if (first !== undefined && (lost.type === 'MsgApp' || lost.type === 'MsgBroadcast'))
    return later.type === 'MsgSnap' || later.entries.some(({ index }) => index === first.index)
      ? 'resent'
      : null;
  // An append without entries carries only the commit index, as a heartbeat does.
  const isFromLeader = ({ type }: RaftMessage) => ['MsgApp', 'MsgBroadcast', 'MsgHeartbeat'].includes(type);
  return hasSameSender && (later.type === lost.type || (isFromLeader(lost) && isFromLeader(later)))
    ? 'superseded'
    : null;
}
