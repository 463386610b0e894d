import type { RegionId, StoreId } from '../../model/ids.ts';
import type { EventOf, TraceRecord } from '../../model/trace.ts';
import type { ViolationStatement } from '../../model/words/violations/index.ts';
import type { EpochRule } from '../../model/words/violations/regions.ts';
import type { CheckInfo, CheckSpec, CheckedRecord, ReportViolation } from '../check.ts';
import { CheckBase } from '../check.ts';

const INFO = {
  id: 'epoch-arithmetic',
  title: 'Region epochs increase correctly',
  words:
    'A split increases a Region’s version, and a membership change increases its confVer. PrepareMerge adds 1 to both, a rollback adds 1 to the version, and CommitMerge sets the version to the larger of the two Regions’ versions plus 1. The same log entry results in the same epoch on every store.',
  source: 'tikv: components/raftstore/src/store/fsm/apply.rs',
  noticeable: false,
  kinds: ['region.merge-committed', 'region.updated', 'region.destroyed', 'raft.forced'],
} as const satisfies CheckInfo;

interface Epoch {
  readonly version: number;
  readonly confVer: number;
  readonly stores: readonly StoreId[];
}

type Updated = EventOf<'region.updated'>;

class EpochArithmetic extends CheckBase {
  /** The current epoch of each peer, by store and Region. */
  private epochs = new Map<string, Epoch>();
  /** The epoch after each log entry that changed it, by Region and index. It must be the same on every store. */
  private byEntry = new Map<string, string>();
  /** By store: the source Region of the merge that the store is committing right now. */
  private absorbing = new Map<StoreId, RegionId>();

  constructor() {
    super(INFO);
  }

  observe(record: CheckedRecord<typeof INFO>, report: ReportViolation): void {
    const { event } = record;
    if (event.kind === 'region.merge-committed') this.absorbing.set(event.store, event.source);
    else if (event.kind === 'region.updated') this.onUpdated(event, record, report);
    else if (event.kind === 'region.destroyed') this.epochs.delete(`${event.store}/${event.region}`);
    else if (event.kind === 'raft.forced')
      for (const entry of this.byEntry.keys())
        if (entry.startsWith(`${event.region}/`)) this.byEntry.delete(entry);
  }

  clone(): EpochArithmetic {
    const copy = new EpochArithmetic();
    copy.evaluations = this.evaluations;
    copy.epochs = new Map(this.epochs);
    copy.byEntry = new Map(this.byEntry);
    copy.absorbing = new Map(this.absorbing);
    return copy;
  }

  private onUpdated(event: Updated, record: TraceRecord, report: ReportViolation): void {
    const key = `${event.store}/${event.region}`;
    const previousEpoch = this.epochs.get(key) ?? null;
    this.epochs.set(key, { version: event.version, confVer: event.confVer, stores: event.stores });
    this.evaluations++;
    const rule =
      (previousEpoch === null ? null : this.brokenStep(previousEpoch, event)) ?? this.brokenEntry(event);
    if (rule === null) return;
    const { region, store, reason, index } = event;
    const changeDetails = [region, store, reason, index] as const;
    const statement: ViolationStatement =
      previousEpoch === null
        ? ['epoch-arithmetic.first', ...changeDetails, shown(event), rule]
        : ['epoch-arithmetic.step', ...changeDetails, shown(previousEpoch), shown(event), rule];
    report(this.violation(record, region, store, statement));
  }

  private brokenStep(before: Epoch, event: Updated): EpochRule | null {
    const version = event.version - before.version;
    const confVer = event.confVer - before.confVer;
    switch (event.reason) {
      case 'split':
        return version >= 1 && confVer === 0 ? null : ['epoch.split'];
      case 'conf-change': {
        const addedStoreCount = event.stores.filter((store) => !before.stores.includes(store)).length;
        const removedStoreCount = before.stores.filter((store) => !event.stores.includes(store)).length;
        return version === 0 && confVer >= Math.max(1, addedStoreCount + removedStoreCount)
          ? null
          : ['epoch.change-of-peers'];
      }
      case 'prepare-merge':
        return version === 1 && confVer === 1 ? null : ['epoch.prepare-merge'];
      case 'rollback-merge':
        return version === 1 && confVer === 0 ? null : ['epoch.rollback'];
      case 'commit-merge': {
        const sourceEpoch = this.epochs.get(`${event.store}/${this.absorbing.get(event.store) ?? 0}`);
        const expectedVersion = Math.max(before.version, sourceEpoch?.version ?? 0) + 1;
        return event.version === expectedVersion && confVer === 0
          ? null
          : ['epoch.commit-merge', expectedVersion];
      }
      case 'recovered':
        return version === 0 && confVer === 0 ? null : ['epoch.restart'];
      default:
        return version >= 0 && confVer >= 0 ? null : ['epoch.never-falls'];
    }
  }

  /** Returns the violated epoch rule if another replica got a different Region epoch from the same log entry; otherwise null. */
  private brokenEntry(event: Updated): EpochRule | null {
    if (['bootstrap', 'recovered', 'snapshot', 'split-new', 'created'].includes(event.reason)) return null;
    const entry = `${event.region}/${event.index}`;
    const epoch = shown(event);
    const known = this.byEntry.get(entry);
    if (known === undefined) this.byEntry.set(entry, epoch);
    return known === undefined || known === epoch ? null : ['epoch.same-everywhere', known];
  }
}

function shown({ version, confVer }: Pick<Epoch, 'version' | 'confVer'>): string {
  return `${version}/${confVer}`;
}

export const epochArithmeticCheck: CheckSpec = { ...INFO, create: () => new EpochArithmetic() };
