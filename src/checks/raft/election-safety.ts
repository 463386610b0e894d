import type { PeerId, RegionId, StoreId } from '../../model/ids.ts';
import type { EventOf, TraceRecord } from '../../model/trace.ts';
import type { CheckInfo, CheckSpec, CheckedRecord, ReportViolation } from '../check.ts';
import { CheckBase } from '../check.ts';

const INFO = {
  id: 'election-safety',
  title: 'Election safety',
  words: 'A Region has at most one leader in a term, and all followers in that term follow the same leader.',
  source: 'Raft paper, 5.2',
  noticeable: false,
  kinds: ['raft.role-changed', 'raft.forced'],
} as const satisfies CheckInfo;

interface Leader {
  readonly store: StoreId;
  readonly peer: PeerId;
}

class ElectionSafety extends CheckBase {
  /** The elected leaders by Region, then term. */
  private leaders = new Map<RegionId, Map<number, Leader>>();

  constructor() {
    super(INFO);
  }

  observe(record: CheckedRecord<typeof INFO>, report: ReportViolation): void {
    const event = record.event;
    // Forget the leaders after an unsafe recovery: the lost replicas may have been in terms that the survivors reach only now.
    if (event.kind === 'raft.forced') this.leaders.delete(event.region);
    if (event.kind !== 'raft.role-changed') return;
    if (event.role === 'leader') this.onLeader(event, record, report);
    else if (event.lead !== 0) this.onFollower(event, record, report);
  }

  clone(): ElectionSafety {
    const copy = new ElectionSafety();
    copy.evaluations = this.evaluations;
    for (const [region, terms] of this.leaders) copy.leaders.set(region, new Map(terms));
    return copy;
  }

  private onLeader(event: EventOf<'raft.role-changed'>, record: TraceRecord, report: ReportViolation): void {
    let leadersByTerm = this.leaders.get(event.region);
    if (leadersByTerm === undefined) {
      leadersByTerm = new Map();
      this.leaders.set(event.region, leadersByTerm);
    }
    this.evaluations++;
    const otherLeader = leadersByTerm.get(event.term);
    if (otherLeader === undefined) {
      leadersByTerm.set(event.term, { store: event.store, peer: event.peer });
    } else if (otherLeader.peer !== event.peer || otherLeader.store !== event.store) {
      const { region, store, term } = event;
      const stores =
        otherLeader.store < store
          ? ([otherLeader.store, store] as const)
          : ([store, otherLeader.store] as const);
      const statement = ['election-safety.two-leaders', region, ...stores, term] as const;
      report(this.violation(record, region, store, statement));
    }
  }

  private onFollower(
    event: EventOf<'raft.role-changed'>,
    record: TraceRecord,
    report: ReportViolation,
  ): void {
    const leader = this.leaders.get(event.region)?.get(event.term);
    if (leader === undefined) return;
    this.evaluations++;
    if (leader.peer === event.lead) return;
    const { region, store, lead, term } = event;
    const leaderDetails = [leader.peer, leader.store] as const;
    const statement = ['election-safety.other-leader', region, store, lead, term, ...leaderDetails] as const;
    report(this.violation(record, region, store, statement));
  }
}

export const electionSafetyCheck: CheckSpec = { ...INFO, create: () => new ElectionSafety() };
