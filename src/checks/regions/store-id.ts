import type { ProcessId, RegionId, StoreId } from '../../model/ids.ts';
import type { SimTime } from '../../model/time.ts';
import { US_PER_S } from '../../model/time.ts';
import type { EventOf, TraceRecord } from '../../model/trace.ts';
import type { SharedCheckState } from '../shared/shared-state.ts';
import type { CheckInfo, CheckSpec, CheckedRecord, ReportViolation } from '../check.ts';
import { CheckBase } from '../check.ts';
import type { RegionColumn } from '../shared/region-state-table.ts';

const INFO = {
  id: 'store-id',
  title: 'Captures stop using a removed store’s ID',
  words:
    'When a capture finds that an address now belongs to a new store, it stops using the old store’s ID within a second. This is checked only while no fault is active and the Region has a leader that has been able to report to PD.',
  source: 'tiflow#12162',
  noticeable: false,
  only: 'a new store at an old address',
  kinds: [
    'region.store-not-match',
    'raft.role-changed',
    'region.destroyed',
    'process.crashed',
    'net.waiting',
    'net.dropped',
    'fault.began',
    'fault.healed',
  ],
} as const satisfies CheckInfo;

/** A series of StoreNotMatch refusals with at most a second between them. */
interface Streak {
  readonly since: SimTime;
  readonly last: SimTime;
}

class StoreIdCheck extends CheckBase {
  /** The current streak of rejected CDC requests, keyed by capture, Region and the store id that the capture addresses. */
  private streaks = new Map<string, Streak>();
  private readonly leaders: RegionColumn<{ readonly store: StoreId; readonly since: SimTime }>;
  /** When each process last crashed, or had a Region heartbeat to PD lost or held up. */
  private unheardAt = new Map<ProcessId, SimTime>();
  private faults = 0;

  constructor(shared: SharedCheckState) {
    super(INFO);
    this.leaders = shared.rows.byRegion(`${INFO.id} leaders`);
  }

  observe(record: CheckedRecord<typeof INFO>, report: ReportViolation): void {
    const { at, event } = record;
    switch (event.kind) {
      case 'fault.began':
        this.faults++;
        return;
      case 'fault.healed':
        this.faults--;
        return;
      case 'process.crashed':
        this.unheardAt.set(event.process, at);
        return;
      case 'net.waiting':
      case 'net.dropped':
        if (event.message === 'pd.region-heartbeat') this.unheardAt.set(event.from, at);
        return;
      case 'raft.role-changed':
        if (event.role === 'leader') this.leaders.set(event.region, { store: event.store, since: at });
        else this.depose(event);
        return;
      case 'region.destroyed':
        this.depose(event);
        return;
      case 'region.store-not-match':
        if (event.message === 'cdc.register' && this.isLeaderKnownToPd(event.region))
          this.judge(event, record, report);
        return;
    }
  }

  clone(shared: SharedCheckState): StoreIdCheck {
    const copy = new StoreIdCheck(shared);
    copy.evaluations = this.evaluations;
    copy.streaks = new Map(this.streaks);
    copy.unheardAt = new Map(this.unheardAt);
    copy.faults = this.faults;
    return copy;
  }

  private depose({ region, store }: { readonly region: RegionId; readonly store: StoreId }): void {
    if (this.leaders.get(region)?.store === store) this.leaders.delete(region);
  }

  /**
   * True if PD must have heard of the Region's current leader. Until then PD names the former leader, and a capture is right to ask for
   * that one.
   */
  private isLeaderKnownToPd(region: RegionId): boolean {
    const leader = this.leaders.get(region);
    if (leader === undefined || this.faults > 0) return false;
    return (this.unheardAt.get(`store-${leader.store}`) ?? -Infinity) < leader.since;
  }

  private judge(
    event: EventOf<'region.store-not-match'>,
    record: TraceRecord,
    report: ReportViolation,
  ): void {
    const { at } = record;
    const { from, region, meantFor, store } = event;
    const name = `${from} ${region} ${meantFor}`;
    const streak = this.streaks.get(name);
    const since = streak === undefined || at - streak.last > US_PER_S ? at : streak.since;
    const tooLong = at - since > US_PER_S;
    this.streaks.set(name, { since: tooLong ? at : since, last: at });
    this.evaluations++;
    if (tooLong)
      report(this.violation(record, region, store, ['store-id.outdated', region, from, meantFor, store]));
  }
}

export const staleStoreIdCheck: CheckSpec = { ...INFO, create: (shared) => new StoreIdCheck(shared) };
