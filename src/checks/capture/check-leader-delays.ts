import type { ProcessId, RegionId, StoreId } from '../../model/ids.ts';
import type { SimTime } from '../../model/time.ts';
import type { EventOf } from '../../model/trace.ts';
import type { PeerColumn, RegionStateTable } from '../shared/region-state-table.ts';
import { storeName } from '../shared/store-name.ts';

/**
 * Determines whether a round of CheckLeader had to wait for its time-out. One round covers all Regions of a store, so one Region whose
 * majority depends on an unresponsive store holds back the others too (tikv: components/resolved_ts/src/advance.rs).
 */
export class CheckLeaderDelays {
  /** The voters of a Region, as each of its stores knows them. */
  private readonly voters: PeerColumn<readonly StoreId[]>;
  /** By Region and asking store: the stores whose last answer to its CheckLeader was a refusal. */
  private readonly refusers: PeerColumn<readonly StoreId[]>;
  /** When a CheckLeader request or its response was last lost or held up, by `ASKER>ASKED`. */
  private lostAt = new Map<string, SimTime>();
  private paused: readonly ProcessId[] = [];

  constructor(rows: RegionStateTable) {
    this.voters = rows.byPeer('silent-stores voters');
    this.refusers = rows.byPeer('silent-stores refusers');
  }

  onRegion({ region, store, stores, voters = stores }: EventOf<'region.updated'>): void {
    this.voters.set(region, store, voters);
  }

  onDestroyed({ region, store }: EventOf<'region.destroyed'>): void {
    this.voters.delete(region, store);
    this.refusers.delete(region, store);
  }

  onAnswer({ what, region, asker, store, reason }: EventOf<'quorum.answered'>): void {
    if (what !== 'check-leader') return;
    const otherRefusers = this.refusers.get(region, asker)?.filter((each) => each !== store) ?? [];
    this.refusers.set(region, asker, reason === null ? otherRefusers : [...otherRefusers, store]);
  }

  onUndelivered({ message, ...ends }: EventOf<'net.waiting' | 'net.dropped'>, at: SimTime): void {
    const [from, to] = [storeName(ends.from), storeName(ends.to)];
    if (message === 'cdc.check-leader') this.lostAt.set(`${from}>${to}`, at);
    else if (message === 'cdc.check-leader-response') this.lostAt.set(`${to}>${from}`, at);
  }

  onProcess(process: ProcessId, isPaused: boolean): void {
    this.paused = this.paused.filter((each) => each !== process).concat(isPaused ? [process] : []);
  }

  /**
   * True if a CheckLeader round of the store `asker` may have timed out. That needs a voter that has been silent at some time after
   * `since`, and one of `regions` without a responsive majority to end the round early.
   */
  delayRoundOf(asker: StoreId, since: SimTime, regions: readonly RegionId[]): boolean {
    const isSilent = (store: StoreId) =>
      this.paused.includes(`store-${store}`) ||
      (this.lostAt.get(`store-${asker}>store-${store}`) ?? -Infinity) >= since;
    let [isWaiting, lacksMajority] = [false, false];
    for (const region of regions) {
      const voters = this.voters.get(region, asker);
      if (voters === undefined) continue;
      const refusers = this.refusers.get(region, asker) ?? [];
      const agreeingVoters = voters.filter((store) => !isSilent(store) && !refusers.includes(store));
      isWaiting ||= voters.some(isSilent);
      lacksMajority ||= 2 * agreeingVoters.length <= voters.length;
    }
    return isWaiting && lacksMajority;
  }

  clone(rows: RegionStateTable): CheckLeaderDelays {
    const copy = new CheckLeaderDelays(rows);
    copy.lostAt = new Map(this.lostAt);
    copy.paused = this.paused;
    return copy;
  }
}
