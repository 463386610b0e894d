import type { StoreId } from '../../model/ids.ts';
import { maxTs, minTs, TS_MAX, TS_ZERO } from '../../model/ts.ts';
import type { Ts } from '../../model/ts.ts';
import type { GetReadState, GetReadStateResponse } from './msg.ts';
import { ANSWER_BYTES } from './msg.ts';
import type { RegionRow } from './operators.ts';

/**
 * The PD leader's in-memory state for read-only clients: the lowest safe ts, and the GC safe points that these clients can already learn of
 * but that are still withheld from the stores.
 */
export class ReaderService {
  readonly reported = new Map<StoreId, Ts>();
  private lowest = TS_ZERO;
  /** The GC safe points announced to read-only clients, oldest first. The first may already have been released to the stores. */
  private announced: readonly { readonly ts: Ts; readonly atUs: number }[] = [];

  constructor(readonly gcNoticeUs: number) {}

  answer({ askedUs }: GetReadState, regions: Iterable<RegionRow>, gcSafePoint: Ts): GetReadStateResponse {
    const lowestSafeTs = this.lowestSafeTs(regions);
    return { kind: 'pd.get-read-state-response', bytes: ANSWER_BYTES, askedUs, lowestSafeTs, gcSafePoint };
  }

  /**
   * Returns the lowest safe ts of the stores with leaders. It never decreases (pd: server/cluster/cluster.go, CheckAndUpdateMinResolvedTS).
   */
  private lowestSafeTs(regions: Iterable<RegionRow>): Ts {
    let ts = TS_MAX;
    for (const { leaderStore } of regions)
      if (leaderStore !== 0) ts = minTs(ts, this.reported.get(leaderStore) ?? TS_ZERO);
    if (ts !== TS_MAX) this.lowest = maxTs(this.lowest, ts);
    return this.lowest;
  }

  /** Records a new GC safe point, and the time from which read-only clients can learn of it. */
  announce(ts: Ts, atUs: number): void {
    this.announced = [...this.announced, { ts, atUs }];
  }

  /**
   * Returns the newest GC safe point announced at least `gcNoticeUs` ago, and forgets older ones. The stores may use it, since by now every
   * read-only client has learned of it or has stopped reading.
   */
  safePointForStores(nowUs: number): Ts {
    const index = this.announced.findLastIndex(({ atUs }) => atUs + this.gcNoticeUs <= nowUs);
    if (index < 0) return TS_ZERO;
    this.announced = this.announced.slice(index);
    return this.announced[0]?.ts ?? TS_ZERO;
  }

  clone(): ReaderService {
    return Object.assign(new ReaderService(0), this, { reported: new Map(this.reported) });
  }
}
