import type { RegionId, StoreId } from '../../model/ids.ts';
import type { EventOf, TraceRecord } from '../../model/trace.ts';
import type { ViolationStatement } from '../../model/words/violations/index.ts';
import type { SharedCheckState } from '../shared/shared-state.ts';
import type { CheckInfo, CheckSpec, CheckedRecord, ReportViolation } from '../check.ts';
import { CheckBase } from '../check.ts';
import { CopyOnWriteTriples } from '../shared/copy-on-write.ts';
import type { PeerColumn, RegionColumn } from '../shared/region-state-table.ts';

const INFO = {
  id: 'state-machine-safety',
  title: 'State machine safety',
  words:
    'All stores apply the same command at the same index of a Region, in order and without gaps; only a snapshot jumps ahead.',
  source: 'Raft paper, 5.4.3',
  noticeable: false,
  kinds: ['raft.applied', 'raft.snapshot-applied', 'raft.recovered', 'region.destroyed', 'raft.forced'],
} as const satisfies CheckInfo;

class StateMachineSafety extends CheckBase {
  /** For each log index: the applied entry's term and digest, and the store that applied it first. */
  private readonly entries: RegionColumn<CopyOnWriteTriples>;
  /** The first log index that any peer of the Region applied. */
  private readonly first: RegionColumn<number>;
  /** Last applied index of each peer. */
  private readonly applied: PeerColumn<number>;

  constructor({ rows }: SharedCheckState) {
    super(INFO);
    this.entries = rows.byRegion(`${INFO.id} entries`, (entries) => entries.clone());
    this.first = rows.byRegion(`${INFO.id} first`);
    this.applied = rows.byPeer(INFO.id);
  }

  observe(record: CheckedRecord<typeof INFO>, report: ReportViolation): void {
    const event = record.event;
    switch (event.kind) {
      case 'raft.applied':
        this.onApplied(event, record, report);
        return;
      case 'raft.snapshot-applied':
        this.onSnapshot(event, record, report);
        return;
      case 'raft.recovered': {
        const previousApplied = this.applied.get(event.region, event.store);
        if (previousApplied !== undefined) {
          this.evaluations++;
          if (event.applied > previousApplied) {
            const appliedIndexes = [event.applied, previousApplied] as const;
            const regionAndStore = [event.region, event.store] as const;
            const statement = [
              'state-machine-safety.restarted-ahead',
              ...regionAndStore,
              ...appliedIndexes,
            ] as const;
            report(this.violation(record, ...regionAndStore, statement));
          }
          this.applied.set(event.region, event.store, event.applied);
        }
        return;
      }
      case 'raft.forced':
        this.entries.delete(event.region);
        return;
      case 'region.destroyed':
        this.applied.delete(event.region, event.store);
        return;
    }
  }

  clone(shared: SharedCheckState): StateMachineSafety {
    const copy = new StateMachineSafety(shared);
    copy.evaluations = this.evaluations;
    return copy;
  }

  private onApplied(event: EventOf<'raft.applied'>, record: TraceRecord, report: ReportViolation): void {
    const { from, terms, digests, store } = event;
    if (terms.length === 0) return;
    const entries = this.entriesOf(event.region);
    const first = this.first.get(event.region) ?? this.first.set(event.region, from);
    const previousApplied = this.applied.get(event.region, store);
    // The first index that a peer applies must be the first that any peer of the Region applied, unless the peer began with a snapshot.
    const expectedIndex = previousApplied === undefined ? first : previousApplied + 1;
    this.evaluations++;
    if (from !== expectedIndex) {
      const statement: ViolationStatement =
        from > expectedIndex
          ? ['state-machine-safety.skipped', event.region, store, expectedIndex, from - 1, from]
          : ['state-machine-safety.out-of-order', event.region, store, from, expectedIndex];
      report(this.violation(record, event.region, store, statement));
    }
    for (let i = 0; i < terms.length; i++) {
      const term = terms[i] as number;
      const digest = (digests[i] as number) | 0;
      const index = from + i;
      const knownTerm = entries.get(index, 0);
      if (knownTerm === 0) {
        entries.set(index, term, digest, store);
        continue;
      }
      this.evaluations++;
      if (knownTerm === term && entries.get(index, 1) === digest) continue;
      const other = entries.get(index, 2) as StoreId;
      const entry = [event.region, store, index] as const;
      const statement: ViolationStatement =
        other === store
          ? ['state-machine-safety.other-than-before', ...entry]
          : ['state-machine-safety.other-command', ...entry, term, other, knownTerm];
      report(this.violation(record, event.region, store, statement));
    }
    this.applied.set(event.region, store, from + terms.length - 1);
  }

  private onSnapshot(
    event: EventOf<'raft.snapshot-applied'>,
    record: TraceRecord,
    report: ReportViolation,
  ): void {
    const entries = this.entriesOf(event.region);
    const { store, index, term } = event;
    const previousApplied = this.applied.get(event.region, store);
    this.applied.set(event.region, store, index);
    if (previousApplied !== undefined) {
      this.evaluations++;
      if (index < previousApplied) {
        const statement = [
          'state-machine-safety.snapshot-goes-back',
          event.region,
          store,
          previousApplied,
          index,
        ] as const;
        report(this.violation(record, event.region, store, statement));
      }
    }
    const knownTerm = entries.get(index, 0);
    if (knownTerm === 0) return;
    this.evaluations++;
    if (knownTerm !== term) {
      const entry = [event.region, store, index, term, knownTerm] as const;
      report(
        this.violation(record, event.region, store, [
          'state-machine-safety.snapshot-of-other-term',
          ...entry,
        ]),
      );
    }
  }

  private entriesOf(region: RegionId): CopyOnWriteTriples {
    return this.entries.get(region) ?? this.entries.set(region, new CopyOnWriteTriples());
  }
}

export const stateMachineSafetyCheck: CheckSpec = {
  ...INFO,
  create: (shared) => new StateMachineSafety(shared),
};
