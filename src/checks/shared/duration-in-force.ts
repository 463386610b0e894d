import type { StoreId } from '../../model/ids.ts';
import type { SimTime } from '../../model/time.ts';
import type { EventOf } from '../../model/trace.ts';

/**
 * Follows a duration that `storeConfig` can change on each store, such as an interval or a timeout. A timer that is running keeps the value
 * with which it was set, so a replaced value stays in force for one more period of its own length. Immutable.
 */
export class DurationInForce {
  constructor(
    private readonly initialUs: number,
    private readonly present: ReadonlyMap<StoreId, number> = new Map(),
    private readonly replaced: readonly { store: StoreId; us: number; until: SimTime }[] = [],
  ) {}

  /** Returns a copy that also tracks `store`. A store that has only restarted keeps its value. */
  withStore(store: StoreId): DurationInForce {
    if (this.present.has(store)) return this;
    return new DurationInForce(
      this.initialUs,
      new Map(this.present).set(store, this.initialUs),
      this.replaced,
    );
  }

  withChange({ store, value, was }: EventOf<'store.configured'>, at: SimTime): DurationInForce {
    const stillLonger = this.replaced.filter((each) => each.store !== store || each.us > was);
    return new DurationInForce(this.initialUs, new Map(this.present).set(store, value), [
      ...stillLonger,
      { store, us: was, until: at + was },
    ]);
  }

  /** The shortest value of the duration that any store has now. */
  get shortest(): number {
    return this.present.size === 0 ? this.initialUs : Math.min(...this.present.values());
  }

  /** The longest value of the duration that any store has now. */
  get longest(): number {
    return this.longestSince(Infinity);
  }

  /** The longest value that has been in force since `since`: on `store`, or without one on any store. */
  longestSince(since: SimTime, store?: StoreId): number {
    const presentValues =
      store === undefined ? this.present.values() : [this.present.get(store) ?? this.initialUs];
    let longestUs = Math.max(0, ...presentValues) || this.initialUs;
    for (const each of this.replaced)
      if (each.until > since && (store ?? each.store) === each.store)
        longestUs = Math.max(longestUs, each.us);
    return longestUs;
  }
}
