import { SHARED_EMPTY_LIST, appendedTo } from '../../base/lists.ts';
import type { RegionId } from '../../model/ids.ts';
import type { RaftMessageRef, RaftMessageContent, RaftMessageRow } from '../../model/journal.ts';
import type { SimTime } from '../../model/time.ts';
import type { Delivery } from '../../sim/item.ts';
import type { DeliveryForecast } from '../../sim/delivery-forecast.ts';
import type { World } from '../../sim/world.ts';
import type { RaftBatch, RegionRaftMessage } from '../../systems/tikv/msg.ts';
import { isRaftMessageRejected, messageDeliveryFlags, raftLabel } from '../servers/in-flight-messages.ts';
import { tikvRaftNameOf } from '../servers/message-names.ts';

const BATCHES_KEPT = 512;
/** The most messages returned per Region. The page shows one exchange at a time in a Region's column, so a few are enough to choose from. */
const ROWS_PER_REGION = 24;
const ROWS_MAX = 400;

/**
 * The most recent Raft batches that were delivered, held up or dropped. A message is in flight for about a millisecond, so frames alone
 * would miss most.
 */
export class RecentRaftBatches {
  private readonly batches: Delivery[] = [];
  private readonly forecasts: DeliveryForecast[] = [];
  private readonly refused: (readonly RegionRaftMessage[])[] = [];
  private count = 0;

  /** Records a batch. Call before the receiver handles it. */
  note(delivery: Delivery, forecast: DeliveryForecast, world: World): void {
    if (delivery.message.kind !== 'raft.batch') return;
    const slot = this.count++ % BATCHES_KEPT;
    this.batches[slot] = delivery;
    this.forecasts[slot] = forecast;
    let refusedMessages: readonly RegionRaftMessage[] = SHARED_EMPTY_LIST;
    for (const item of (delivery.message as RaftBatch).items)
      if (isRaftMessageRejected(item, delivery.to, world))
        refusedMessages = appendedTo(refusedMessages, item);
    this.refused[slot] = refusedMessages;
  }

  clear(): void {
    this.count = 0;
  }

  /** Returns the content of a Raft message that is in flight or was recently recorded; null otherwise. */
  contentOf({ seq, region, label }: RaftMessageRef, world: World): RaftMessageContent | null {
    const delivery =
      world.flight(seq) ?? this.batches.find((each, slot) => slot < this.count && each.seq === seq);
    const items = delivery?.message.kind === 'raft.batch' ? (delivery.message as RaftBatch).items : [];
    const message = items.find(
      (item) => item.region === region && raftLabel(item.message) === label,
    )?.message;
    if (message === undefined) return null;
    const { type, term, index, entries, commit, reject, snapshot } = message;
    return {
      type: tikvRaftNameOf(type) || type,
      term,
      index: snapshot?.index ?? index,
      entries: entries.length,
      commit,
      reject,
      others: items.length - 1,
    };
  }

  /**
   * Returns the newest stored Raft messages that were delivered, held up or dropped after `after`, oldest first. Their number is limited
   * per Region and overall; the Region `preferred` is exempt from the overall limit.
   */
  since(after: SimTime, preferred: RegionId): RaftMessageRow[] {
    const rows: RaftMessageRow[] = [];
    const countByRegion = new Map<RegionId, number>();
    for (let i = this.count - 1; i >= Math.max(0, this.count - BATCHES_KEPT); i--) {
      const { seq, from, to, sentAt, dueAt, message } = this.batches[i % BATCHES_KEPT] as Delivery;
      if (dueAt <= after) break;
      const deliveryFlags = messageDeliveryFlags(this.forecasts[i % BATCHES_KEPT] as DeliveryForecast);
      const refusedMessages = new Set(this.refused[i % BATCHES_KEPT]);
      for (const item of (message as RaftBatch).items) {
        const { region, message: raft } = item;
        const count = countByRegion.get(region) ?? 0;
        if (count >= ROWS_PER_REGION || (rows.length >= ROWS_MAX && region !== preferred)) continue;
        countByRegion.set(region, count + 1);
        rows.push({
          seq,
          region,
          from,
          to,
          label: raftLabel(raft),
          sentAt,
          dueAt,
          ...deliveryFlags,
          ...(refusedMessages.has(item) && { refused: true }),
        });
      }
    }
    return rows.reverse();
  }
}
