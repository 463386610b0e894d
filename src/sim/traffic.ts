import type { ZoneId } from '../model/ids.ts';

export interface LinkTotals {
  readonly from: ZoneId;
  readonly to: ZoneId;
  bytes: number;
  messages: number;
}

/** The bytes and messages sent over the network since the start, by ordered pair of zones and by kind of message. */
export class Traffic {
  private readonly links = new Map<ZoneId, Map<ZoneId, LinkTotals>>();
  private readonly kinds = new Map<string, number>();

  count(from: ZoneId, to: ZoneId, kind: string, bytes: number): void {
    let row = this.links.get(from);
    if (row === undefined) {
      row = new Map();
      this.links.set(from, row);
    }
    let link = row.get(to);
    if (link === undefined) {
      link = { from, to, bytes: 0, messages: 0 };
      row.set(to, link);
    }
    link.bytes += bytes;
    link.messages++;
    this.kinds.set(kind, (this.kinds.get(kind) ?? 0) + bytes);
  }

  /** Returns the totals for each pair of zones, grouped by the sending zone. Groups and their pairs are in order of first use. */
  byLink(): LinkTotals[] {
    const allTotals: LinkTotals[] = [];
    for (const row of this.links.values()) for (const link of row.values()) allTotals.push(link);
    return allTotals;
  }

  byKind(): ReadonlyMap<string, number> {
    return this.kinds;
  }

  clone(): Traffic {
    const copy = new Traffic();
    for (const [from, row] of this.links) {
      const copiedTotals = new Map<ZoneId, LinkTotals>();
      for (const [to, link] of row) copiedTotals.set(to, { ...link });
      copy.links.set(from, copiedTotals);
    }
    for (const [kind, bytes] of this.kinds) copy.kinds.set(kind, bytes);
    return copy;
  }
}
