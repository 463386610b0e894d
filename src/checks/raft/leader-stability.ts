import type { ProcessId, RegionId, StoreId } from '../../model/ids.ts';
import type { SimTime } from '../../model/time.ts';
import type { EventOf, TraceRecord } from '../../model/trace.ts';
import type { SharedCheckState } from '../shared/shared-state.ts';
import type { CheckInfo, CheckSpec, CheckedRecord, ReportViolation } from '../check.ts';
import { CheckBase } from '../check.ts';
import type { RegionColumn } from '../shared/region-state-table.ts';
import { storeName } from '../shared/store-name.ts';

const INFO = {
  id: 'leader-calm',
  title: 'Leadership is stable',
  words:
    'An isolated peer does not keep raising its term: it starts at most three elections in a row in which no other peer votes. A replaced leader steps down within eight election timeouts, or within eight times as long as it took to replace it, whichever is longer. Time during which it is down or paused does not count.',
  source: 'Raft thesis, 6.2 and 9.6',
  noticeable: false,
  kinds: [
    'raft.role-changed',
    'raft.voted',
    'raft.committed',
    'region.destroyed',
    'process.crashed',
    'process.paused',
    'process.started',
    'process.resumed',
  ],
} as const satisfies CheckInfo;

/** The most elections in a row, each in a newer term, that a peer may start without any other peer voting. */
const LONELY_MAX = 3;
/**
 * How long an old leader may stay leader after a new one is elected, as a multiple of that election's duration or of the election timeout,
 * whichever is longer. CheckQuorum ends the overlap within an election timeout or two.
 */
const OVERLAP_FACTOR = 8;

interface Lonely {
  readonly store: StoreId;
  readonly terms: number;
  readonly newest: number;
}

interface Leader {
  readonly store: StoreId;
  readonly term: number;
  /** The last time at which the leader committed an entry, or else the time of its election. */
  heardAt: SimTime;
}

/** A leader that was replaced and has not stepped down yet. */
interface Replaced {
  readonly region: RegionId;
  readonly store: StoreId;
  readonly by: StoreId;
  readonly deadline: SimTime;
}

/**
 * Checks that an isolated peer does not keep raising its term, and that a replaced leader steps down. This is availability, not safety:
 * both happen briefly in any cluster. A process that is down or paused cannot notice anything, so its time does not count.
 */
class LeaderCalm extends CheckBase {
  private lonely = new Map<RegionId, Lonely>();
  private readonly leaders: RegionColumn<Leader>;
  private replaced = new Map<RegionId, Replaced>();
  private stopped = new Set<ProcessId>();

  private readonly electionUs: number;

  constructor({ rows, electionUs }: SharedCheckState) {
    super(INFO);
    this.electionUs = electionUs;
    this.leaders = rows.byRegion(INFO.id, (leader) => ({ ...leader }));
  }

  get waits(): boolean {
    return this.replaced.size > 0;
  }

  observe(record: CheckedRecord<typeof INFO>, report: ReportViolation): void {
    const { event } = record;
    switch (event.kind) {
      case 'raft.role-changed':
        this.onRole(event, record, report);
        return;
      case 'raft.voted':
        // Another peer voted, so the candidate is not isolated.
        if (this.lonely.get(event.region)?.store !== event.store) this.lonely.delete(event.region);
        return;
      case 'raft.committed': {
        const leader = this.leaders.get(event.region);
        if (leader?.store === event.store) leader.heardAt = record.at;
        break;
      }
      case 'region.destroyed':
        // A destroyed peer no longer counts as leader. A peer can be destroyed while it leads, if it commits its own removal that the
        // previous leader proposed.
        if (this.leaders.get(event.region)?.store === event.store) this.leaders.delete(event.region);
        if (this.replaced.get(event.region)?.store === event.store) this.replaced.delete(event.region);
        break;
      case 'process.crashed':
      case 'process.paused':
        this.stopped.add(storeName(event.process));
        break;
      case 'process.started':
      case 'process.resumed':
        this.stopped.delete(storeName(event.process));
        // A store that was restarted or resumed must first handle its queued work and learn of the new leader, so drop the deadlines by
        // which its old leaders must step down.
        for (const [region, old] of this.replaced)
          if (`store-${old.store}` === storeName(event.process)) this.replaced.delete(region);
        break;
      default:
        break;
    }
    if (this.replaced.size > 0) this.onTime(record, report);
  }

  clone(shared: SharedCheckState): LeaderCalm {
    const copy = new LeaderCalm(shared);
    copy.evaluations = this.evaluations;
    copy.lonely = new Map(this.lonely);
    copy.replaced = new Map(this.replaced);
    copy.stopped = new Set(this.stopped);
    return copy;
  }

  private onRole(event: EventOf<'raft.role-changed'>, record: TraceRecord, report: ReportViolation): void {
    const { region, store, role, term } = event;
    if (role === 'candidate') this.onCandidate(event, record, report);
    const oldLeader = this.leaders.get(region);
    if (role === 'leader') {
      this.lonely.delete(region);
      if (
        oldLeader !== undefined &&
        oldLeader.store !== store &&
        !this.stopped.has(`store-${oldLeader.store}`)
      ) {
        // Give the old leader at least an election timeout to step down. A leader transfer is instant, but an old leader that does not hear
        // of it needs that long.
        const tookUs = Math.max(this.electionUs, record.at - oldLeader.heardAt);
        const deadline = record.at + OVERLAP_FACTOR * tookUs;
        this.replaced.set(region, { region, store: oldLeader.store, by: store, deadline });
      }
      this.leaders.set(region, { store, term, heardAt: record.at });
      return;
    }
    if (this.replaced.get(region)?.store === store) {
      this.evaluations++;
      this.replaced.delete(region);
    }
    if (oldLeader?.store === store) this.leaders.delete(region);
  }

  private onCandidate(
    event: EventOf<'raft.role-changed'>,
    record: TraceRecord,
    report: ReportViolation,
  ): void {
    const { region, store, term } = event;
    this.evaluations++;
    const previousCandidacy = this.lonely.get(region);
    // A crash before the term is on disk undoes the candidacy, so the same term comes again.
    if (previousCandidacy?.store === store && term <= previousCandidacy.newest) return;
    const terms = previousCandidacy?.store === store ? previousCandidacy.terms + 1 : 1;
    this.lonely.set(region, { store, terms, newest: term });
    if (terms !== LONELY_MAX + 1) return;
    report(this.violation(record, region, store, ['leader-calm.lonely', region, store, term, LONELY_MAX]));
  }

  private onTime(record: TraceRecord, report: ReportViolation): void {
    for (const [region, old] of this.replaced) {
      if (record.at <= old.deadline) continue;
      this.replaced.delete(region);
      if (this.stopped.has(`store-${old.store}`)) continue;
      this.evaluations++;
      const statement = ['leader-calm.still-leads', region, old.store, old.by] as const;
      report(this.violation(record, region, old.store, statement));
    }
  }
}

export const leaderStabilityCheck: CheckSpec = { ...INFO, create: (shared) => new LeaderCalm(shared) };
