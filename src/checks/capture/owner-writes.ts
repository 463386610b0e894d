import type { ChangefeedId, ProcessId } from '../../model/ids.ts';
import { clusterOf } from '../../model/ids.ts';
import type { EventOf, TraceRecord } from '../../model/trace.ts';
import type { Ts } from '../../model/ts.ts';
import type { CheckInfo, CheckSpec, CheckedRecord, ReportViolation } from '../check.ts';
import { CheckBase } from '../check.ts';

const INFO = {
  id: 'owner-writes',
  title: 'One owner writes the checkpoint',
  words:
    'Once a newly elected owner has written a changefeed’s status to etcd, no write from an earlier owner takes effect there. The checkpoint stored in etcd never regresses.',
  source: 'tiflow: pkg/orchestrator/etcd_worker.go',
  noticeable: false,
  only: 'changefeeds',
  kinds: ['owner.elected', 'changefeed.persisted', 'changefeed.overwritten'],
} as const satisfies CheckInfo;

/** One term of a capture as TiCDC's owner, identified by the etcd revision of its election. */
interface OwnerTerm {
  readonly revision: number;
  readonly process: ProcessId;
}

const NO_OWNER: OwnerTerm = { revision: -1, process: '' };

class OwnerWrites extends CheckBase {
  /** For each capture process: the etcd revision at which it was last elected owner. */
  private elected = new Map<ProcessId, number>();
  /** The newest owner that has written a status, by cluster. Each cluster has an etcd of its own, with its own revisions. */
  private newest = { upstream: NO_OWNER, recovery: NO_OWNER };
  private checkpoints = new Map<ChangefeedId, Ts>();
  private revision = { upstream: 0, recovery: 0 };

  constructor() {
    super(INFO);
  }

  observe(record: CheckedRecord<typeof INFO>, report: ReportViolation): void {
    const { event } = record;
    if (event.kind === 'owner.elected') this.elected.set(event.process, event.revision);
    else if (event.kind === 'changefeed.persisted') this.onPersisted(event, record, report);
    else if (event.kind === 'changefeed.overwritten') this.checkpoints.delete(event.changefeed);
  }

  clone(): OwnerWrites {
    const copy = new OwnerWrites();
    copy.evaluations = this.evaluations;
    copy.elected = new Map(this.elected);
    copy.newest = { ...this.newest };
    copy.checkpoints = new Map(this.checkpoints);
    copy.revision = { ...this.revision };
    return copy;
  }

  private onPersisted(
    event: EventOf<'changefeed.persisted'>,
    record: TraceRecord,
    report: ReportViolation,
  ): void {
    const { changefeed, process, checkpoint, fresh } = event;
    const cluster = clusterOf(process);
    // A new etcd leader traces the last writes again when it cannot know whether its predecessor did. Skip those repeats.
    if (event.revision <= this.revision[cluster]) return;
    this.revision[cluster] = event.revision;
    this.evaluations++;
    const revision = this.elected.get(process) ?? -1;
    if (revision < this.newest[cluster].revision) {
      const { process: owner } = this.newest[cluster];
      const statement = ['owner-writes.former-owner', process, checkpoint, changefeed, owner] as const;
      report(this.violation(record, 0, 0, statement));
    } else {
      this.newest[cluster] = { revision, process };
    }
    const previousCheckpoint = this.checkpoints.get(changefeed);
    this.checkpoints.set(changefeed, checkpoint);
    if (fresh || previousCheckpoint === undefined || checkpoint >= previousCheckpoint) return;
    const statement = [
      'owner-writes.went-back',
      changefeed,
      previousCheckpoint,
      checkpoint,
      process,
    ] as const;
    report(this.violation(record, 0, 0, statement));
  }
}

export const ownerWritesCheck: CheckSpec = { ...INFO, create: () => new OwnerWrites() };
