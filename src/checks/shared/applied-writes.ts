import { SHARED_EMPTY_LIST, appendedTo, sliceOrSharedEmpty } from '../../base/lists.ts';
import {
  ACCOUNTS_ONLY_CATALOGUE,
  decodeJob,
  jobThatEndedTable,
  withCommittedJob,
} from '../../model/catalogue.ts';
import type { Catalogue } from '../../model/catalogue.ts';
import type { RegionId, StoreId } from '../../model/ids.ts';
import { isDdlJobKey, isSyncpointKey, tableOfKey } from '../../model/record-key.ts';
import type { EventOf, TraceEvent, TraceKind, TraceRecord } from '../../model/trace.ts';
import type { RegionColumn, RegionStateTable } from './region-state-table.ts';

/** A proposed write: a RawKV write, or the commit of a transaction at one key. */
export type WriteProposal = EventOf<'raw.proposed'> | EventOf<'txn.commit-proposed'>;

/** A proposal of any kind, which takes effect only if its log entry does. */
interface Entry {
  readonly region: RegionId;
  readonly index: number;
  readonly term: number;
  readonly version: number;
}

/** When, in which trace record and on which store a write first took effect. */
export interface FirstApplyOfWrite {
  readonly at: number;
  readonly n: number;
  readonly store: StoreId;
}

/** A change of a Region's epoch: entries after `index` see `version`. */
interface Step {
  readonly index: number;
  readonly version: number;
  readonly before: Step | null;
}

interface RegionWrites<P> {
  /** The highest log index of the Region that any store has applied. */
  applied: number;
  /** The Region's proposals that no store has applied yet, in order of log index. One index may have proposals from several leaders. */
  pending: readonly P[];
  /** The newest epoch version; null until the Region is known. */
  step: Step | null;
}

interface Effective<P> {
  readonly write: P;
  readonly applied: FirstApplyOfWrite;
}

/** The kinds of event that decide whether a proposal takes effect. */
const DECIDING_EVENT_KINDS = [
  'raft.applied',
  'region.updated',
  'run.drained',
  'raft.forced',
] as const satisfies readonly TraceKind[];

interface Batch {
  readonly record: TraceRecord;
  readonly event: EventOf<'raft.applied'>;
}

/**
 * Determines which proposals took effect: the first store applied their index with their term, and their epoch was still the Region's at
 * that index (a write behind a split or merge in the log is refused when it is applied). Each is reported once, in apply order.
 *
 * A batch of applied entries is judged only after the simulation step that applied it, because the epoch change of the same batch may come
 * before or after it in the trace.
 */
export abstract class AppliedProposalTracker<P extends Entry> {
  /** The number of the last trace record observed. `effectiveWrites` lists the Raft proposals that this record showed to have taken effect. */
  private newest = -1;
  private effectiveWrites: readonly Effective<P>[] = [];
  private readonly regions: RegionColumn<RegionWrites<P>>;
  private heldBatches: readonly Batch[] = SHARED_EMPTY_LIST;

  constructor(rows: RegionStateTable, name: string) {
    this.regions = rows.byRegion(name, (region) => ({
      applied: region.applied,
      pending: sliceOrSharedEmpty(region.pending),
      step: region.step,
    }));
  }

  /** True while some applied log entries have not been examined yet, so that the next trace record may show that a proposal took effect. */
  get waits(): boolean {
    return this.heldBatches.length > 0;
  }

  /** Returns the event if it is a proposal of the kind that this class tracks, and null otherwise. */
  protected abstract wanted(event: TraceEvent): P | null;

  /** Called for each proposal that took effect. Returns false for one that is not user data and should not be reported. */
  protected tells(_write: P): boolean {
    return true;
  }

  abstract clone(rows: RegionStateTable): AppliedProposalTracker<P>;

  /**
   * Call with each trace record before examining it; `visit` gets the writes that took effect in finished simulation steps. Several checks
   * may pass the same record: each gets the same writes, and the work is done once.
   */
  observe(record: TraceRecord, visit: (write: P, applied: FirstApplyOfWrite) => void): void {
    if (this.tookEffect(record)) for (const { write, applied } of this.effectiveWrites) visit(write, applied);
  }

  /** True if this trace record shows that a Raft proposal took effect. Call with each record in order; repeating the last one is allowed. */
  tookEffect(record: TraceRecord): boolean {
    if (record.n !== this.newest) {
      this.newest = record.n;
      this.effectiveWrites = this.take(record);
    }
    return this.effectiveWrites.length > 0;
  }

  private take(record: TraceRecord): readonly Effective<P>[] {
    let effectiveWrites: readonly Effective<P>[] = SHARED_EMPTY_LIST;
    if (
      this.waits &&
      (this.heldBatches[0]?.record.item !== record.item || record.event.kind === 'run.drained')
    ) {
      effectiveWrites = this.flush();
    }
    const event = record.event;
    switch (event.kind) {
      case 'raft.applied': {
        const region = this.regions.get(event.region);
        const last = event.from + event.terms.length - 1;
        if (region === undefined || last <= region.applied) return effectiveWrites;
        if (region.pending.length === 0) region.applied = last;
        else this.heldBatches = appendedTo(this.heldBatches, { record, event });
        return effectiveWrites;
      }
      case 'region.updated': {
        const region = this.regionOf(event.region);
        const previousStep = region.step;
        if (previousStep === null || event.version > previousStep.version)
          region.step = {
            index: previousStep === null ? 0 : event.index,
            version: event.version,
            before: previousStep,
          };
        return effectiveWrites;
      }
      case 'raft.forced': {
        // After an unsafe recovery, the Region's history is this surviving peer's log.
        const region = this.regionOf(event.region);
        const last = event.committed + event.terms.length;
        region.applied = Math.min(region.applied, last);
        region.pending = region.pending.filter(({ index }) => index <= last);
        while (region.step !== null && region.step.index > last) region.step = region.step.before;
        return effectiveWrites;
      }
      default: {
        const proposal = this.wanted(event);
        if (proposal === null) return effectiveWrites;
        const region = this.regionOf(proposal.region);
        if (proposal.index <= region.applied) return effectiveWrites;
        const inOrder = proposal.index >= (region.pending.at(-1)?.index ?? 0);
        region.pending = appendedTo(region.pending, proposal);
        if (!inOrder) region.pending = region.pending.toSorted((a, b) => a.index - b.index);
        return effectiveWrites;
      }
    }
  }

  protected copyInto(copy: AppliedProposalTracker<P>): void {
    copy.newest = this.newest;
    copy.effectiveWrites = this.effectiveWrites;
    copy.heldBatches = sliceOrSharedEmpty(this.heldBatches);
  }

  private flush(): readonly Effective<P>[] {
    let effectiveWrites: readonly Effective<P>[] = SHARED_EMPTY_LIST;
    const { heldBatches } = this;
    this.heldBatches = SHARED_EMPTY_LIST;
    for (const { record, event } of heldBatches) {
      const region = this.regionOf(event.region);
      const end = event.from + event.terms.length - 1;
      let decidedCount = 0;
      for (const write of region.pending) {
        if (write.index > end) break;
        decidedCount++;
        if (
          write.term === event.terms[write.index - event.from] &&
          epochHolds(region.step, write) &&
          this.tells(write)
        )
          effectiveWrites = appendedTo(effectiveWrites, {
            write,
            applied: { at: record.at, n: record.n, store: event.store },
          });
      }
      region.pending = sliceOrSharedEmpty(region.pending, decidedCount);
      if (end > region.applied) region.applied = end;
    }
    return effectiveWrites;
  }

  private regionOf(id: RegionId): RegionWrites<P> {
    let region = this.regions.get(id);
    if (region === undefined) {
      region = { applied: 0, pending: SHARED_EMPTY_LIST, step: null };
      this.regions.set(id, region);
    }
    return region;
  }
}

function epochHolds(newest: Step | null, proposal: Entry): boolean {
  for (let step = newest; step !== null; step = step.before) {
    if (step.index < proposal.index) return step.version === proposal.version;
  }
  return true;
}

/** Determines which proposed writes took effect. */
export class AppliedWriteTracker extends AppliedProposalTracker<WriteProposal> {
  static readonly kinds = [...DECIDING_EVENT_KINDS, 'raw.proposed', 'txn.commit-proposed'] as const;

  constructor(
    rows: RegionStateTable,
    private knownCatalogue = ACCOUNTS_ONLY_CATALOGUE,
  ) {
    super(rows, 'writes');
  }

  /** The table catalogue, with the schema changes whose job rows took effect upstream. */
  get catalogue(): Catalogue {
    return this.knownCatalogue;
  }

  /** True if the row was committed after its table was dropped or truncated: nobody reads it, and no changefeed has to replicate it. */
  isLate(key: string, ts: number): boolean {
    return (
      this.knownCatalogue.jobs.length > 0 &&
      (jobThatEndedTable(this.knownCatalogue, tableOfKey(key))?.ts ?? Infinity) < ts
    );
  }

  protected override tells({ cluster, key, value, ts }: WriteProposal): boolean {
    if (this.knownCatalogue === ACCOUNTS_ONLY_CATALOGUE || !isDdlJobKey(key)) return true;
    if (cluster === 'upstream' && value?.startsWith('{"version"') === true)
      this.knownCatalogue = withCommittedJob(this.knownCatalogue, decodeJob(value), ts);
    return false;
  }

  protected wanted(event: TraceEvent): WriteProposal | null {
    const { kind } = event;
    if (kind !== 'raw.proposed' && kind !== 'txn.commit-proposed') return null;
    // The syncpoint rows that TiCDC keeps downstream are not user data.
    return isSyncpointKey(event.key) ? null : event;
  }

  override clone(rows: RegionStateTable): AppliedWriteTracker {
    const copy = new AppliedWriteTracker(rows, this.knownCatalogue);
    this.copyInto(copy);
    return copy;
  }
}
