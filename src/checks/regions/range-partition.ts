import { compareStrings } from '../../base/compare.ts';
import type { ClusterName, ProcessId, RegionId, StoreId } from '../../model/ids.ts';
import type { KeyRange } from '../../model/region.ts';
import { endsBefore, rangesOverlap } from '../../model/region.ts';
import type { EventOf, TraceRecord } from '../../model/trace.ts';
import { formatKeyRange } from '../../model/words/formats.ts';
import type { ViolationStatement } from '../../model/words/violations/index.ts';
import type { CheckInfo, CheckSpec, CheckedRecord, ReportViolation } from '../check.ts';
import { CheckBase } from '../check.ts';

const INFO = {
  id: 'range-partition',
  title: 'Regions partition the key space',
  words:
    'At their latest epochs, a cluster’s Regions cover every key exactly once. A Region has the same range on all stores that have it at the same epoch, and the peers on one store do not overlap.',
  source: 'kvproto: proto/metapb.proto',
  noticeable: false,
  kinds: [
    'region.updated',
    'region.merge-committed',
    'region.destroyed',
    'raw.proposed',
    'process.crashed',
    'run.drained',
    'raft.forced',
    'pd.unsafe-recovery',
  ],
} as const satisfies CheckInfo;

/** Up to this many changed Regions are each compared with all others on their store. With more, one pass in key order is tried first. */
const PAIRWISE_REGIONS_MAX = 8;

/** A Region's range at its newest epoch that any store has applied. */
interface Authority extends KeyRange {
  readonly id: RegionId;
  readonly cluster: ClusterName;
  readonly version: number;
  readonly confVer: number;
  /** The store that first traced this epoch of the Region. */
  readonly store: StoreId;
  /** True if the Region was merged into another. */
  readonly merged: boolean;
}

/** A Region as one store knows it. A merge's source that waits to be absorbed (`merging`) is not checked for overlaps. */
interface LocalRegion extends KeyRange {
  readonly merging: boolean;
  readonly authority: Authority;
}

interface Touched {
  readonly store: StoreId;
  readonly region: RegionId;
}

/**
 * Checks that Regions cover every key exactly once. A split or merge is one simulation step but several trace records, so the check runs at
 * the end of each step that changed a Region. Gaps are ignored while the stores are starting: until the cluster's first write, or its first
 * Region change after bootstrap.
 */
class RangePartition extends CheckBase {
  private regions = new Map<RegionId, Authority>();
  private local = new Map<StoreId, Map<RegionId, LocalRegion>>();
  private storeOf = new Map<ProcessId, StoreId>();
  private serving: Record<ClusterName, boolean> = { upstream: false, recovery: false };
  private changed: Record<ClusterName, boolean> = { upstream: false, recovery: false };
  private touched: Touched[] = [];
  /** The last trace record with a Region change that is not checked yet; null if all changes are checked. */
  private pending: TraceRecord | null = null;
  /** The gaps and overlaps that each cluster has at present, so that each is reported only once. */
  private open: Record<ClusterName, ReadonlySet<string>> = { upstream: new Set(), recovery: new Set() };

  /** The stores that an unsafe recovery declared lost. Until the recovery has finished, upstream may have gaps and overlaps. */
  private failed: readonly StoreId[] = [];
  private recovering = false;

  constructor() {
    super(INFO);
  }

  get waits(): boolean {
    return this.pending !== null;
  }

  observe(record: CheckedRecord<typeof INFO>, report: ReportViolation): void {
    const event = record.event;
    if (this.pending !== null && (record.item !== this.pending.item || event.kind === 'run.drained')) {
      this.judge(this.pending, report);
    }
    switch (event.kind) {
      case 'region.updated':
        this.onUpdated(event, record, report);
        return;
      case 'region.merge-committed':
        this.onMergeCommitted(event, record);
        return;
      case 'region.destroyed':
        this.local.get(event.store)?.delete(event.region);
        return;
      case 'raft.forced':
        this.regions.delete(event.region);
        return;
      case 'pd.unsafe-recovery':
        this.onRecovery(event, record);
        return;
      case 'raw.proposed':
        this.serve(event.cluster, record);
        return;
      case 'process.crashed': {
        // Forget a crashed store's Regions. It traces those on its disk again when it recovers, and they may be older than what it traced
        // before.
        const store = this.storeOf.get(event.process);
        if (store !== undefined) this.local.delete(store);
        return;
      }
    }
  }

  clone(): RangePartition {
    const copy = new RangePartition();
    copy.evaluations = this.evaluations;
    copy.regions = new Map(this.regions);
    for (const [store, locals] of this.local) copy.local.set(store, new Map(locals));
    copy.storeOf = new Map(this.storeOf);
    copy.serving = { ...this.serving };
    copy.changed = { ...this.changed };
    copy.touched = this.touched.slice();
    copy.failed = this.failed;
    copy.recovering = this.recovering;
    copy.pending = this.pending;
    copy.open = { ...this.open };
    return copy;
  }

  private onUpdated(event: EventOf<'region.updated'>, record: TraceRecord, report: ReportViolation): void {
    this.storeOf.set(record.by, event.store);
    this.pending = record;
    if (event.reason !== 'bootstrap') this.serve(event.cluster, record);
    let locals = this.local.get(event.store);
    if (locals === undefined) {
      locals = new Map();
      this.local.set(event.store, locals);
    }
    const previousRegion = locals.get(event.region);
    const isMerging =
      event.reason === 'prepare-merge' ||
      (event.reason === 'conf-change' && previousRegion?.merging === true);
    const { region: id, cluster, startKey, endKey, version, confVer } = event;
    const newestRange = {
      id,
      cluster,
      startKey,
      endKey,
      version,
      confVer,
      store: event.store,
      merged: false,
    };
    locals.set(id, { startKey, endKey, merging: isMerging, authority: newestRange });
    if (
      previousRegion === undefined ||
      previousRegion.startKey !== event.startKey ||
      previousRegion.endKey !== event.endKey ||
      previousRegion.merging !== isMerging
    )
      this.touched.push({ store: event.store, region: event.region });

    const knownRegion = this.regions.get(event.region);
    const epochOrder = knownRegion === undefined ? 1 : compareEpochs(event, knownRegion);
    if (epochOrder > 0) {
      this.regions.set(event.region, newestRange);
      if (
        knownRegion?.startKey !== event.startKey ||
        knownRegion.endKey !== event.endKey ||
        knownRegion.merged
      ) {
        this.changed[event.cluster] = true;
      }
    } else if (epochOrder === 0 && knownRegion !== undefined) {
      this.evaluations++;
      if (knownRegion.startKey !== event.startKey || knownRegion.endKey !== event.endKey) {
        const { region, store } = event;
        const ranges = [
          formatKeyRange(event),
          store,
          formatKeyRange(knownRegion),
          knownRegion.store,
        ] as const;
        const statement = ['range-partition.two-ranges', region, version, ...ranges] as const;
        report(this.violation(record, region, store, statement));
      }
    }
  }

  /**
   * Handles a step of an unsafe recovery. When the recovery has finished, the upstream Regions are the newest that the surviving stores
   * have.
   */
  private onRecovery({ named, says }: EventOf<'pd.unsafe-recovery'>, record: TraceRecord): void {
    this.failed = [...this.failed, ...(named ?? [])];
    this.recovering = says[0] !== 'recovery.finished';
    if (this.recovering) return;
    const survivors = [...this.local]
      .flatMap(([store, locals]) => (this.failed.includes(store) ? [] : [...locals.values()]))
      .map(({ authority }) => authority)
      .filter(({ cluster }) => cluster === 'upstream')
      .sort((a, b) => compareEpochs(b, a));
    for (const [id, { cluster }] of this.regions) if (cluster === 'upstream') this.regions.delete(id);
    const keptRegions: Authority[] = [];
    for (const region of survivors) {
      if (this.regions.has(region.id)) continue;
      const isMerged = keptRegions.some((newer) => rangesOverlap(newer, region));
      this.regions.set(region.id, { ...region, merged: isMerged });
      if (!isMerged) keptRegions.push(region);
    }
    this.changed.upstream = true;
    this.pending = record;
  }

  private onMergeCommitted(event: EventOf<'region.merge-committed'>, record: TraceRecord): void {
    this.pending = record;
    const source = this.regions.get(event.source);
    if (source === undefined || source.merged) return;
    this.regions.set(event.source, { ...source, merged: true });
    this.changed[source.cluster] = true;
  }

  private serve(cluster: ClusterName, record: TraceRecord): void {
    if (this.serving[cluster]) return;
    this.serving[cluster] = true;
    this.changed[cluster] = true;
    this.pending = record;
  }

  private judge(record: TraceRecord, report: ReportViolation): void {
    this.pending = null;
    for (const cluster of ['upstream', 'recovery'] as const) {
      if (!this.serving[cluster] || !this.changed[cluster]) continue;
      if (this.recovering && cluster === 'upstream') continue;
      this.changed[cluster] = false;
      this.judgeCluster(cluster, record, report);
    }
    const touchedRegions = this.touched;
    this.touched = [];
    if (touchedRegions.length > PAIRWISE_REGIONS_MAX && this.areApart(touchedRegions)) return;
    for (const { store, region } of touchedRegions) this.judgeStore(store, region, record, report);
  }

  /**
   * True if the changed Regions are all on one store, none of them is merging, and no Regions there overlap. A fast path for a starting
   * store, which traces all its Regions at once: in key order, only neighbours need comparing.
   */
  private areApart(touched: RangePartition['touched']): boolean {
    const store = touched[0]?.store ?? 0;
    const local = this.local.get(store);
    if (
      local === undefined ||
      touched.some((each) => each.store !== store || local.get(each.region)?.merging !== false)
    )
      return false;
    const locals = [...local.values()]
      .filter(({ merging }) => !merging)
      .sort((a, b) => (a.startKey < b.startKey ? -1 : 1));
    if (locals.some((next, i) => i > 0 && rangesOverlap(locals[i - 1] as LocalRegion, next))) return false;
    this.evaluations += touched.length * (locals.length - 1);
    return true;
  }

  private judgeCluster(cluster: ClusterName, record: TraceRecord, report: ReportViolation): void {
    const regions: Authority[] = [];
    for (const region of this.regions.values()) {
      if (region.cluster === cluster && !region.merged) regions.push(region);
    }
    if (regions.length === 0) return;
    regions.sort((a, b) => compareStrings(a.startKey, b.startKey) || a.id - b.id);
    this.evaluations++;
    const openViolations = new Set<string>();
    for (const { says, region, store } of gapsAndOverlaps(cluster, regions)) {
      const name = says.join(' ');
      openViolations.add(name);
      if (!this.open[cluster].has(name)) report(this.violation(record, region, store, says));
    }
    this.open[cluster] = openViolations;
  }

  private judgeStore(store: StoreId, id: RegionId, record: TraceRecord, report: ReportViolation): void {
    const locals = this.local.get(store);
    const local = locals?.get(id);
    if (locals === undefined || local === undefined || local.merging) return;
    for (const [otherId, other] of locals) {
      if (otherId === id || other.merging) continue;
      this.evaluations++;
      if (!rangesOverlap(local, other)) continue;
      const ranges = [id, formatKeyRange(local), otherId, formatKeyRange(other)] as const;
      report(this.violation(record, id, store, ['range-partition.overlap-on-store', store, ...ranges]));
      return;
    }
  }
}

interface Flaw {
  readonly says: ViolationStatement;
  readonly region: RegionId;
  readonly store: StoreId;
}

/** Returns the gaps and overlaps among `regions`, which must be sorted by start key. */
function gapsAndOverlaps(cluster: ClusterName, regions: readonly Authority[]): readonly Flaw[] {
  const flaws: Flaw[] = [];
  /** The Region with the largest end key so far. */
  let furthestRegion: Authority | null = null;
  for (const region of regions) {
    if (
      furthestRegion === null
        ? region.startKey !== ''
        : furthestRegion.endKey !== '' && furthestRegion.endKey < region.startKey
    ) {
      flaws.push(gapAt(region, cluster, { startKey: furthestRegion?.endKey ?? '', endKey: region.startKey }));
    } else if (furthestRegion !== null && rangesOverlap(furthestRegion, region)) {
      const overlapDetails = [
        furthestRegion.id,
        formatKeyRange(furthestRegion),
        region.id,
        formatKeyRange(region),
      ] as const;
      flaws.push({
        says: ['range-partition.overlap', cluster, ...overlapDetails],
        region: region.id,
        store: region.store,
      });
    }
    if (furthestRegion === null || endsBefore(furthestRegion, region)) furthestRegion = region;
  }
  if (furthestRegion !== null && furthestRegion.endKey !== '')
    flaws.push(gapAt(furthestRegion, cluster, { startKey: furthestRegion.endKey, endKey: '' }));
  return flaws;
}

function gapAt({ id, store }: Authority, cluster: ClusterName, gap: KeyRange): Flaw {
  return { says: ['range-partition.gap', cluster, formatKeyRange(gap)], region: id, store };
}

function compareEpochs(
  a: { readonly version: number; readonly confVer: number },
  b: { readonly version: number; readonly confVer: number },
): number {
  return a.version !== b.version ? a.version - b.version : a.confVer - b.confVer;
}

export const rangePartitionCheck: CheckSpec = { ...INFO, create: () => new RangePartition() };
