import type { ProcessId } from '../../../model/ids.ts';
import type { ActorId, Change, ChannelItem, Outlet } from '../msg.ts';

/** The sending end of a channel. Each row that it sends uses up credit, which the receiver returns when it has processed the row. */
export class Output {
  readonly waiting: ChannelItem[] = [];
  sent = 0;

  constructor(
    readonly to: Outlet,
    public credit: number,
  ) {}

  pushRows(changes: readonly Change[]): void {
    if (changes.length > 0) this.waiting.push({ is: 'rows', changes });
  }

  /** Removes and returns the next item that may be sent now. Rows need credit. */
  next(): ChannelItem | undefined {
    if (this.waiting[0]?.is !== 'rows') return this.waiting.shift();
    if (this.credit === 0) return undefined;
    const changes = takeRows(this.waiting, 0, this.credit);
    this.credit -= changes.length;
    return { is: 'rows', changes };
  }
}

/**
 * An item in an actor's input queue. An `object` stands for one epoch of an upstream view's log, until the actor has fetched its rows from
 * the object store.
 */
export type InputItem =
  | ChannelItem
  | { readonly is: 'object'; readonly path: string; readonly changes: number };

/** One input queue of an actor. It is fed by an upstream view: through a channel, from that view's change log, or from its snapshot. */
export class Input {
  readonly items: InputItem[] = [];
  /** The sending actor, or null until something has arrived through a channel. */
  sender: { readonly process: ProcessId; readonly actor: ActorId } | null = null;
  received = 0;
  /**
   * True if barrier alignment has seen a barrier at the head of this queue. The actor passes the barrier once that holds for all inputs.
   */
  arrived = false;

  get rows(): number {
    return rowsIn(this.items);
  }
}

function rowsIn(items: readonly InputItem[]): number {
  let rows = 0;
  for (const item of items) {
    if (item.is === 'rows') rows += item.changes.length;
    else if (item.is === 'object') rows += item.changes;
  }
  return rows;
}

/** Removes and returns at most `count` rows of the item at index `place`. */
export function takeRows(items: InputItem[], place: number, count: number): readonly Change[] {
  const item = items[place];
  if (item?.is !== 'rows') return [];
  if (count >= item.changes.length) items.splice(place, 1);
  else items[place] = { is: 'rows', changes: item.changes.slice(count) };
  return item.changes.slice(0, count);
}
