import { ByteReader, ByteWriter } from '../../base/bytes.ts';

/** The number of lists that are encoded together, each as its difference from the one before. */
const LISTS_PER_GROUP = 32;

/**
 * A compact sequence of equally long lists of integers that change little from one list to the next, such as one list per sample of a run.
 *
 *     packed   ▒▒▒▒▒▒▒▒ ▒▒▒▒▒▒▒▒ …   groups: the first list, then differences
 *     open     ┊┊┊┊                  the newest, until there are enough for a group
 */
export class DeltaEncodedLists {
  private readonly packed: Uint8Array[] = [];
  private open: (readonly number[])[] = [];

  get count(): number {
    return this.packed.length * LISTS_PER_GROUP + this.open.length;
  }

  push(counts: readonly number[]): void {
    this.open.push(counts);
    if (this.open.length < LISTS_PER_GROUP) return;
    this.packed.push(encodeGroup(this.open));
    this.open = [];
  }

  at(place: number): readonly number[] {
    const group = this.packed[Math.floor(place / LISTS_PER_GROUP)];
    const counts =
      group === undefined ? this.open[place % LISTS_PER_GROUP] : decodeGroup(group)[place % LISTS_PER_GROUP];
    return counts ?? [];
  }

  /** Keeps only the first `count` lists. */
  truncate(count: number): void {
    if (count >= this.count) return;
    const truncatedGroup = this.packed[Math.floor(count / LISTS_PER_GROUP)];
    if (truncatedGroup !== undefined) this.open = decodeGroup(truncatedGroup);
    this.packed.length = Math.min(this.packed.length, Math.floor(count / LISTS_PER_GROUP));
    this.open.length = count % LISTS_PER_GROUP;
  }
}

function encodeGroup(lists: readonly (readonly number[])[]): Uint8Array {
  const out = new ByteWriter();
  out.varint(lists[0]?.length ?? 0);
  lists.forEach((list, i) => {
    const previousList = lists[i - 1];
    list.forEach((value, j) => out.signed(value - (previousList?.[j] ?? 0)));
  });
  return out.take();
}

function decodeGroup(group: Uint8Array): (readonly number[])[] {
  const from = new ByteReader(group);
  const length = from.varint();
  const lists: (readonly number[])[] = [];
  let list: readonly number[] = Array.from({ length }, () => 0);
  while (!from.done) {
    list = list.map((before) => before + from.signed());
    lists.push(list);
  }
  return lists;
}
