import type { EventOf, TraceEvent } from '../../model/trace.ts';
import { AppliedProposalTracker } from './applied-writes.ts';
import type { RegionStateTable } from './region-state-table.ts';

/** A Raft proposal of a transaction for one key: a lock, prewrite, commit, rollback or heartbeat. */
export type TxnProposal =
  | EventOf<'txn.lock-proposed'>
  | EventOf<'txn.prewrite-proposed'>
  | EventOf<'txn.commit-proposed'>
  | EventOf<'txn.rollback-proposed'>
  | EventOf<'txn.heart-beat-proposed'>;

/** Determines which proposed locks, commits, rollbacks and heartbeats took effect. */
export class AppliedTxnTracker extends AppliedProposalTracker<TxnProposal> {
  constructor(rows: RegionStateTable) {
    super(rows, 'txns');
  }

  protected wanted(event: TraceEvent): TxnProposal | null {
    switch (event.kind) {
      case 'txn.lock-proposed':
      case 'txn.prewrite-proposed':
      case 'txn.commit-proposed':
      case 'txn.rollback-proposed':
      case 'txn.heart-beat-proposed':
        return event;
      default:
        return null;
    }
  }

  override clone(rows: RegionStateTable): AppliedTxnTracker {
    const copy = new AppliedTxnTracker(rows);
    this.copyInto(copy);
    return copy;
  }
}
