import type { ProcessId } from '../../../model/ids.ts';
import type { ActorId, Change, ChannelItem, Outlet } from '../msg.ts';

/** The sending end of a channel. It sends rows only for credit, which the receiver gives back when it has processed them. */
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

  /** What may leave now. */
  next(): ChannelItem | undefined {
    if (this.waiting[0]?.is !== 'rows') return this.waiting.shift();
    if (this.credit === 0) return undefined;
    const changes = takeRows(this.waiting, 0, this.credit);
    this.credit -= changes.length;
    return { is: 'rows', changes };
  }
}

/** Of a log, an epoch is only named until the reader has fetched it. */
export type InputItem =
  | ChannelItem
  | { readonly is: 'object'; readonly path: string; readonly changes: number };

/** What waits in front of an actor, whether it comes from a channel, a log or a snapshot. */
export class Input {
  readonly items: InputItem[] = [];
  /** The other end, once something has come through a channel. */
  sender: { readonly process: ProcessId; readonly actor: ActorId } | null = null;
  received = 0;
  /** The barrier at its head has been traced. */
  arrived = false;

  get rows(): number {
    return rowsIn(this.items);
  }
}

export function rowsIn(items: readonly InputItem[]): number {
  let rows = 0;
  for (const item of items) {
    if (item.is === 'rows') rows += item.changes.length;
    else if (item.is === 'object') rows += item.changes;
  }
  return rows;
}

/** Removes at most `count` rows from the item at `place`. */
export function takeRows(items: InputItem[], place: number, count: number): readonly Change[] {
  const item = items[place];
  if (item?.is !== 'rows') return [];
  if (count >= item.changes.length) items.splice(place, 1);
  else items[place] = { is: 'rows', changes: item.changes.slice(count) };
  return item.changes.slice(0, count);
}
