import type { SimTime } from '../../model/time.ts';
import type { TraceKind, TraceRecord } from '../../model/trace.ts';

/**
 * The most records of each kind that are kept after each command. A protocol's steps are among the first of their kind, even if a thousand
 * Regions elect at once.
 */
const RECORDS_PER_KIND = 120;
/** The most election wins that the log keeps. They are counted, so they have their own limit: a third of the builder's largest cluster. */
const WINS_MAX = 400;
const RECORDS_MAX = 2_000;

/** The kinds of record that the page may present as steps of a protocol. */
const STEP_KINDS: ReadonlySet<TraceKind> = new Set<TraceKind>([
  'backup.began',
  'backup.ended',
  'backup.restored',
  'capture.gone',
  'capture.registered',
  'cdc.initialized',
  'cdc.subscribed',
  'changefeed.state-changed',
  'client.answered',
  'command.applied',
  'command.refused',
  'ddl.submitted',
  'ddl.done',
  'ddl.pulled',
  'ddl.sent',
  'ddl.finished',
  'etcd.lease-expired',
  'owner.elected',
  'pd.elected',
  'pd.operator-cancelled',
  'pd.operator-created',
  'pd.operator-finished',
  'process.crashed',
  'raft.agent-changed',
  'raft.role-changed',
  'raft.snapshot-sent',
  'raft.transfer-started',
  'recovery.ended',
  'recovery.failed',
  'recovery.phase',
  'recovery.refused',
  'recovery.served',
  'redo.meta-read',
  'region.merge-committed',
  'region.merge-prepared',
  'region.split-proposed',
  'region.updated',
  'span.state-changed',
  'stream.answered',
  'stream.committed',
  'stream.injected',
  'stream.passed',
  'stream.restarting',
  'stream.moved',
  'stream.running',
  'ts.led',
  'ts.synced',
  'txn.locks-lost',
  'txn.locks-moved',
]);

/** Records the protocol events of the run with the measured commands, and tracks the PD operators and DDL jobs that those commands started. */
export class ProtocolStepLog {
  readonly records: TraceRecord[] = [];
  private readonly counts = new Map<TraceKind | 'win', number>();
  /** PD's operators that the commands created, and that have not ended. */
  private readonly operators = new Set<number>();
  /** The schema versions of the DDL jobs that the measured commands submitted, and that no changefeed has finished yet. */
  private readonly jobs = new Set<number>();

  constructor(
    private readonly commandTimes: readonly SimTime[],
    /** The values of the test writes that were sent along with the commands. */
    private readonly testValues: readonly string[],
  ) {}

  get isPending(): boolean {
    return this.operators.size + this.jobs.size > 0;
  }

  note(record: TraceRecord, hasChangefeeds: boolean): void {
    const { event } = record;
    if (!STEP_KINDS.has(event.kind)) return;
    // Skip the answer to an automatic test write, which would be mistaken for the answer to the user's next request.
    if (event.kind === 'client.answered' && this.testValues.some((value) => event.typed.includes(value)))
      return;
    this.trackWork(record, hasChangefeeds);
    if (event.kind === 'command.applied') this.counts.clear();
    const kind = event.kind === 'raft.role-changed' && event.role === 'leader' ? 'win' : event.kind;
    const count = this.counts.get(kind) ?? 0;
    if (count >= (kind === 'win' ? WINS_MAX : RECORDS_PER_KIND) || this.records.length >= RECORDS_MAX) return;
    this.counts.set(kind, count + 1);
    this.records.push(record);
  }

  private trackWork({ at, event }: TraceRecord, hasChangefeeds: boolean): void {
    const isCommandTime = this.commandTimes.includes(at);
    if (event.kind === 'pd.operator-created' && isCommandTime) this.operators.add(event.operator);
    if (event.kind === 'pd.operator-finished' || event.kind === 'pd.operator-cancelled')
      this.operators.delete(event.operator);
    if (event.kind === 'ddl.submitted' && isCommandTime) this.jobs.add(event.version);
    if (event.kind === 'ddl.finished' || (event.kind === 'ddl.done' && !hasChangefeeds))
      this.jobs.delete(event.version);
  }
}
