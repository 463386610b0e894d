import type { ProcessId } from '../../model/ids.ts';
import type { EventOf } from '../../model/trace.ts';
import type { CausingCommand, Caveat } from '../../model/verdict.ts';
import type { PeerColumn } from '../shared/region-state-table.ts';
import type { SharedCheckState } from '../shared/shared-state.ts';
import type { CheckInfo, CheckSpec, CheckedRecord, ReportViolation } from '../check.ts';
import { CheckBase } from '../check.ts';

const INFO = {
  id: 'log-kept',
  title: 'A store’s log keeps committed entries',
  words:
    'A process never finds that its own log lacks or contradicts a committed entry. A real process would panic at that point, and again at every restart, while the others keep running. If the panic is caused only by entries that a faulty disk acknowledged and then lost, it is reported as data loss (damage) rather than as a violation.',
  source: 'raft-rs: src/raft_log.rs (commit_to)',
  noticeable: false,
  kinds: ['raft.committed', 'raft.persisted', 'process.crashed'],
} as const satisfies CheckInfo;

/** Matches the panic of a peer that is told to commit entries that it lacks. */
const ENTRIES_LACKING = /commit (\d+) is beyond the last index (\d+)/;

/** The range of a Region's log indexes, `first` to `last`, that a lying disk has acknowledged without saving them. */
interface Unsaved {
  readonly process: ProcessId;
  readonly cause: CausingCommand;
  /** The last log index that the disk really saved before it began to lie. */
  readonly saved: number;
  readonly first: number;
  readonly last: number;
  /** True once the process has crashed, and so lost the unsaved entries. */
  readonly isForgotten: boolean;
}

/**
 * Reports a process's panic as a violation. The actual test is in the process, which verifies its Raft log whenever it learns a commit
 * index.
 */
class LogKept extends CheckBase {
  /** The log entries that lying disks have not saved, by process and Region. */
  private unsaved = new Map<string, Unsaved>();
  private damage = new Map<ProcessId, Caveat>();
  /** The index of each peer's last write to an honest disk. */
  private readonly saved: PeerColumn<number>;

  constructor(private readonly shared: SharedCheckState) {
    super(INFO);
    this.saved = shared.rows.byPeer(INFO.id);
  }

  observe(record: CheckedRecord<typeof INFO>, report: ReportViolation): void {
    const { event } = record;
    if (event.kind === 'raft.committed') this.evaluations++;
    if (event.kind === 'raft.persisted') this.onPersisted(record.by, event);
    if (event.kind !== 'process.crashed') return;
    const { process, panic } = event;
    if (panic !== undefined && !this.countAsDamage(process, panic))
      report(this.violation(record, 0, 0, ['log-kept', process, panic]));
    const cause = this.shared.forfeited.lyingDiskOf(process);
    for (const [peer, entries] of this.unsaved)
      if (entries.cause === cause) this.unsaved.set(peer, { ...entries, isForgotten: true });
  }

  caveats(): readonly Caveat[] {
    return [...this.damage.values()];
  }

  clone(shared: SharedCheckState): LogKept {
    const copy = new LogKept(shared);
    copy.evaluations = this.evaluations;
    copy.unsaved = new Map(this.unsaved);
    copy.damage = new Map(this.damage);
    return copy;
  }

  private onPersisted(process: ProcessId, { region, store, index }: EventOf<'raft.persisted'>): void {
    const cause = this.shared.forfeited.lyingDiskOf(process);
    if (cause === null) this.saved.set(region, store, index);
    if (cause === null && this.unsaved.size === 0) return;
    const peer = `${process} ${region}`;
    const known = this.unsaved.get(peer);
    if (known?.isForgotten === true && index < known.last) return;
    const first = known?.cause === cause ? known.first : index;
    const saved = this.saved.get(region, store) ?? 0;
    if (cause === null) this.unsaved.delete(peer);
    else this.unsaved.set(peer, { process, cause, saved, first, last: index, isForgotten: false });
  }

  /**
   * Records a panic as damage from a lying disk, and returns true, if the disk lost every entry that the panic says is missing. The panic
   * names no Region, so the Region is matched by its last log index.
   */
  private countAsDamage(process: ProcessId, panic: string): boolean {
    const match = ENTRIES_LACKING.exec(panic);
    const [commit, lastIndex] = [Number(match?.[1]), Number(match?.[2])];
    const cause = [...this.unsaved.values()].find(
      (each) =>
        each.process === process &&
        each.isForgotten &&
        lastIndex >= each.saved &&
        lastIndex <= each.first &&
        commit <= each.last,
    )?.cause;
    if (cause === undefined) return false;
    const size = commit - lastIndex;
    this.damage.set(process, {
      id: `${this.id}/${process}`,
      kind: 'damage',
      check: this.id,
      cause,
      size,
      unit: 'entries',
      keys: [],
      says: ['damage.entries-forgotten', process, size],
    });
    return true;
  }
}

export const committedLogKeptCheck: CheckSpec = { ...INFO, create: (shared) => new LogKept(shared) };
