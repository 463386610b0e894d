import type { RegionId, StoreId } from '../../model/ids.ts';
import type { EventOf } from '../../model/trace.ts';
import type { ViolationStatement } from '../../model/words/violations/index.ts';
import type { SharedCheckState } from '../shared/shared-state.ts';
import type { CheckInfo, CheckSpec, CheckedRecord, ReportViolation } from '../check.ts';
import { CheckBase } from '../check.ts';
import type { PeerColumn } from '../shared/region-state-table.ts';

const INFO = {
  id: 'commit-order',
  title: 'Commit and apply indexes never regress',
  words:
    'On each peer the commit index never decreases, and entries are applied once, in order, and only after they are committed. A follower applies only entries that are on its own disk; a leader may apply any entry that a majority has on disk.',
  source: 'Raft paper, figure 2',
  noticeable: false,
  kinds: [
    'raft.role-changed',
    'raft.committed',
    'raft.persisted',
    'raft.applied',
    'raft.snapshot-applied',
    'raft.recovered',
    'region.destroyed',
  ],
} as const satisfies CheckInfo;

/** One peer's commit, apply and disk indexes, as traced. */
interface Position {
  committed: number;
  applied: number;
  persisted: number;
  leads: boolean;
  /** The highest index that the peer committed as leader. Entries up to it may be applied before the peer's own disk has them. */
  ledTo: number;
}

class CommitOrder extends CheckBase {
  private readonly positions: PeerColumn<Position>;

  constructor({ rows }: SharedCheckState) {
    super(INFO);
    this.positions = rows.byPeer(INFO.id, (position) => ({ ...position }));
  }

  observe(record: CheckedRecord<typeof INFO>, report: ReportViolation): void {
    const { event } = record;
    const { region, store } = event;
    const position = this.positions.get(region, store) ?? this.begin(region, store, 0, 0, 0);
    switch (event.kind) {
      case 'raft.committed':
        this.evaluations++;
        if (event.index < position.committed) {
          const statement = [
            'commit-order.commit-fell',
            region,
            store,
            position.committed,
            event.index,
          ] as const;
          report(this.violation(record, region, store, statement));
        }
        position.committed = event.index;
        if (position.leads) position.ledTo = event.index;
        return;
      case 'raft.role-changed':
        position.leads = event.role === 'leader';
        return;
      case 'raft.persisted':
        position.persisted = event.index;
        return;
      case 'raft.applied': {
        const last = event.from + event.terms.length - 1;
        this.evaluations++;
        const statement = complaintAbout(event, last, position);
        if (statement !== null) report(this.violation(record, region, store, statement));
        position.applied = last;
        return;
      }
      case 'raft.snapshot-applied':
        // While the snapshot was being written to disk, later entries may have arrived and been committed.
        this.begin(region, store, Math.max(position.committed, event.index), event.index, event.index);
        return;
      case 'raft.recovered':
        this.begin(region, store, event.commit, event.applied, event.last);
        return;
      case 'region.destroyed':
        this.positions.delete(region, store);
        return;
    }
  }

  clone(shared: SharedCheckState): CommitOrder {
    const copy = new CommitOrder(shared);
    copy.evaluations = this.evaluations;
    return copy;
  }

  private begin(
    region: RegionId,
    store: StoreId,
    committed: number,
    applied: number,
    persisted: number,
  ): Position {
    return this.positions.set(region, store, { committed, applied, persisted, leads: false, ledTo: 0 });
  }
}

/** Returns why a peer must not apply the log entries up to `last` now; null if it may. */
function complaintAbout(
  { region, store, from }: EventOf<'raft.applied'>,
  last: number,
  { applied, committed, persisted, ledTo }: Position,
): ViolationStatement | null {
  if (from !== applied + 1) return ['commit-order.out-of-order', region, store, from, applied];
  if (last > committed) return ['commit-order.not-committed', region, store, last, committed];
  return last > persisted && last > ledTo
    ? ['commit-order.not-persisted', region, store, last, persisted]
    : null;
}

export const commitOrderCheck: CheckSpec = { ...INFO, create: (shared) => new CommitOrder(shared) };
