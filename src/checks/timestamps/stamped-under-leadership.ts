import { InFlightMap } from '../../base/in-flight.ts';
import type { RegionId, StoreId } from '../../model/ids.ts';
import type { EventOf, TraceRecord } from '../../model/trace.ts';
import type { Ts } from '../../model/ts.ts';
import type { ViolationStatement } from '../../model/words/violations/index.ts';
import type { SharedCheckState } from '../shared/shared-state.ts';
import type { CheckInfo, CheckSpec, CheckedRecord, ReportViolation } from '../check.ts';
import { CheckBase } from '../check.ts';
import type { PeerColumn } from '../shared/region-state-table.ts';

const INFO = {
  id: 'stamped-under-leadership',
  title: 'Writes get their timestamps from a valid leader',
  words:
    'A write enters the log only if its store was the Region’s leader when it assigned the timestamp, had synced its timestamps for that term, and no other store can have been leader since.',
  source: 'tikv#13520',
  noticeable: false,
  kinds: [
    'raft.role-changed',
    'ts.synced',
    'ts.led',
    'region.destroyed',
    'raw.locked',
    'raw.stamped',
    'client.acked',
    'client.failed',
    'raw.proposed',
  ],
} as const satisfies CheckInfo;

/** A store's role and term in a Region. Immutable. */
interface Leadership {
  readonly leads: boolean;
  readonly term: number;
  /** True if the store has synced its timestamps for this term. */
  readonly synced: boolean;
}

interface Stamp {
  readonly store: StoreId;
  readonly ts: Ts;
  readonly leads: boolean;
  readonly synced: boolean;
  readonly term: number;
}

/** The most attempts of one request that are tracked at once. A client would have more in flight only if it retried without waiting. */
const ATTEMPTS_KEPT = 16;

const NO_LEADERSHIP: Leadership = { leads: false, term: 0, synced: false };

class StampedUnderLeadership extends CheckBase {
  private readonly leaderships: PeerColumn<Leadership>;
  /**
   * For each write request: the timestamps given to its attempts that have not entered a Raft log, each with the store's Raft role at that
   * time.
   */
  private stamps = new InFlightMap<number, readonly Stamp[]>();
  /** The proposal that was checked last, so that the other keys of the same batch are skipped. */
  private lastProposal: EventOf<'raw.proposed'> | null = null;

  constructor({ rows }: SharedCheckState) {
    super(INFO);
    this.leaderships = rows.byPeer(INFO.id);
  }

  observe(record: CheckedRecord<typeof INFO>, report: ReportViolation): void {
    const { event } = record;
    switch (event.kind) {
      case 'raft.role-changed': {
        const previousLeadership = this.leadershipOf(event.region, event.store);
        const isLeader = event.role === 'leader';
        const isStillLeader = isLeader && previousLeadership.leads && previousLeadership.term === event.term;
        if (!isStillLeader)
          this.leaderships.set(event.region, event.store, {
            leads: isLeader,
            term: event.term,
            synced: false,
          });
        return;
      }
      case 'ts.synced':
      case 'ts.led': {
        const leadership = this.leadershipOf(event.region, event.store);
        if (leadership.leads && leadership.term === event.term)
          this.leaderships.set(event.region, event.store, { ...leadership, synced: true });
        return;
      }
      case 'region.destroyed':
        this.leaderships.delete(event.region, event.store);
        return;
      case 'raw.stamped':
      case 'raw.locked': {
        // Skip `raw.stamped` for a write with a memory lock: it took its first timestamp for that lock, which was recorded at `raw.locked`.
        if (event.kind === 'raw.stamped' && event.lockFree !== true) return;
        const { leads, synced, term } = this.leadershipOf(event.region, event.store);
        const stamp: Stamp = { store: event.store, ts: event.ts, leads, synced, term };
        const otherStamps = this.stamps.get(event.request);
        this.stamps.set(event.request, otherStamps?.concat(stamp).slice(-ATTEMPTS_KEPT) ?? [stamp]);
        return;
      }
      case 'client.acked':
      case 'client.failed':
        this.stamps.delete(event.request);
        return;
      case 'raw.proposed':
        this.onProposed(event, record, report);
        return;
    }
  }

  clone(shared: SharedCheckState): StampedUnderLeadership {
    const copy = new StampedUnderLeadership(shared);
    copy.evaluations = this.evaluations;
    copy.stamps = new InFlightMap(this.stamps);
    copy.lastProposal = this.lastProposal;
    return copy;
  }

  private onProposed(event: EventOf<'raw.proposed'>, record: TraceRecord, report: ReportViolation): void {
    const { lastProposal } = this;
    if (
      lastProposal?.request === event.request &&
      lastProposal.store === event.store &&
      lastProposal.ts === event.ts
    )
      return;
    const stamps = this.stamps.get(event.request) ?? [];
    // Find the timestamp that belongs to this attempt of the write: the closest one at or below the data's timestamp. That of another
    // attempt is further below, or above.
    let newestStamp: Stamp | null = null;
    for (const stamp of stamps)
      if (
        stamp.store === event.store &&
        stamp.ts <= event.ts &&
        (newestStamp === null || stamp.ts > newestStamp.ts)
      )
        newestStamp = stamp;
    if (newestStamp === null) return;
    const otherStamps = stamps.filter((stamp) => stamp !== newestStamp);
    if (otherStamps.length === 0) this.stamps.delete(event.request);
    else this.stamps.set(event.request, otherStamps);
    this.lastProposal = event;
    this.evaluations++;
    const statement = fault(newestStamp, event);
    if (statement !== null) report(this.violation(record, event.region, event.store, statement));
  }

  private leadershipOf(region: RegionId, store: StoreId): Leadership {
    return this.leaderships.get(region, store) ?? NO_LEADERSHIP;
  }
}

/** Returns what was wrong with the store's leadership when the write got its timestamp; null if nothing was. */
function fault(
  stamp: Stamp,
  { region, key, ts, store, term }: EventOf<'raw.proposed'>,
): ViolationStatement | null {
  const writeDetails = [region, key, ts, store, term] as const;
  if (!stamp.leads) return ['stamped-under-leadership.not-leader', ...writeDetails];
  // A timestamp from the previous term is allowed: if the same store leads in the next term, no other can have led in between.
  if (term > stamp.term + 1) return ['stamped-under-leadership.earlier-term', ...writeDetails, stamp.term];
  return stamp.synced ? null : ['stamped-under-leadership.not-synced', ...writeDetails];
}

export const stampedUnderLeadershipCheck: CheckSpec = {
  ...INFO,
  create: (shared) => new StampedUnderLeadership(shared),
};
