import type { ClusterName, ProcessId, RegionId, StoreId } from '../../model/ids.ts';
import { encodeRawKey } from '../../model/key.ts';
import { recordKey } from '../../model/record-key.ts';
import { coveringRange, rangeContains, rangesOverlap } from '../../model/region.ts';
import type { KeyRange } from '../../model/region.ts';
import type { EventOf, TraceEvent, TraceRecord } from '../../model/trace.ts';
import type { CausingCommand } from '../../model/verdict.ts';
import type { RegionColumn, RegionStateTable } from './region-state-table.ts';
import { storeName } from './store-name.ts';

/** What a check's finding is about. `region` and `store` are 0, and `key` is null, where it names none. */
export interface FindingSubject {
  readonly check: string;
  readonly region: RegionId;
  readonly store: StoreId;
  readonly key: string | null;
  /** The parameters of the finding's message, which name its processes. */
  readonly names: readonly unknown[];
}

/** The checks of single Regions' logs and ranges. */
const OF_REGIONS =
  /^(election-safety|log-.*|leader-.*|state-machine-safety|commit-order|lease-disjoint|range-partition|epoch-arithmetic|split-keys|merge-.*)$/;

/** The checks that do not depend on what any store keeps: those of PD's timestamps, of captures and of the streaming database's insides. */
const OF_OTHER_SERVERS =
  /^(tso-.*|provider-order|sink-memory|sink-order|single-writer|owner-writes|no-loop|stream-(?!content|answer).*)$/;

/** The checks that the servers go on keeping after an unsafe recovery, whatever was written before it. */
const OF_LIVE_SERVERS =
  /^(write-availability|stamped-under-leadership|key-guard|resolved-ts-quorum|gc-safe-point|store-id|not-drained|replicas-differ)$/;

/** The checks that read the downstream cluster without naming one of its Regions. */
const OF_DOWNSTREAM =
  /^(checkpoint-soundness|downstream-equality|point-in-time|redo-coverage|txn-atomicity|snapshot-isolation|bank-sum|ddl-.*|not-drained)$/;

/** The checks that a store fails by itself while it lacks entries that it had acknowledged. */
const OF_STUCK_REPLICA = /^(not-drained|replicas-differ)$/;

/** The checks of what PD and etcd save. */
const OF_SAVED_DECISIONS =
  /^(tso-.*|log-kept|owner-writes|single-writer|watermark-order|gc-safe-point|ddl-once|not-drained)$/;

/** The checks that read what a server outside TiKV stores, by the record of a write to it. */
const READERS_OF_WRITE: Readonly<Partial<Record<TraceEvent['kind'], RegExp>>> = {
  'queue.appended': /^(target-contents|stream-.*|not-drained)$/,
  'storage.put': /^(target-contents|redo-coverage|point-in-time|stream-.*|not-drained)$/,
  'sql.committed': /^(target-contents|point-in-time|ddl-.*|not-drained)$/,
  'stream.committed': /^(stream-.*|not-drained)$/,
};

/** The keys of all tables. They sort after the raw keys. */
const TABLE_KEYS: KeyRange = { startKey: encodeRawKey(recordKey(0, 0)), endKey: '' };

interface RegionKeys {
  readonly cluster: ClusterName;
  readonly version: number;
  readonly now: KeyRange;
  /** Covers every range that the Region has had. A replica that is behind may still have one of them. */
  readonly ever: KeyRange;
}

/** A disk that acknowledges writes without keeping them, and what it has acknowledged so far. */
interface LyingDisk {
  readonly fault: string;
  readonly process: ProcessId;
  readonly cause: CausingCommand;
  readonly since: number;
  /** For a store: the highest log index that it has acknowledged in each Region. Infinity where it also wrote a vote or a range. */
  readonly regions: ReadonlyMap<RegionId, number>;
  /** For another server: the checks that read what it has written. */
  readonly readers: readonly RegExp[];
}

interface Entry {
  readonly index: number;
  readonly term: number;
}

/** A Region whose history may no longer be what its clients were told. */
interface RegionLoss {
  readonly kind: 'forgotten' | 'given-up' | 'split-brain';
  readonly cause: CausingCommand;
  readonly region: RegionId;
  readonly cluster: ClusterName;
  readonly range: KeyRange;
  /** The store that forgot its writes, or that serves although it was declared failed. */
  readonly process?: ProcessId;
  /**
   * Of a store that forgot only entries, while they may still be copied again: the last of them, and the newest entry that was committed
   * on the strength of them.
   */
  readonly atRisk?: { readonly lastIndex: number; readonly commit: Entry | undefined } | undefined;
  /** True once a majority has the forgotten entries again. Only the store that forgot them can still be wrong. */
  readonly isRepaired?: boolean;
}

interface ServerLoss {
  readonly cause: CausingCommand;
  readonly process: ProcessId;
  readonly checks: RegExp;
}

/**
 * Tracks which history was lost through an operator's commands: by a lying disk's crash, an unsafe recovery, or stores that go on serving
 * after one. Its lists and maps are replaced, never mutated, so that clones share them.
 */
export class LostHistory {
  private readonly keys: RegionColumn<RegionKeys>;
  private disks: readonly LyingDisk[] = [];
  /** By Region, the newest entry that was committed while a disk lied. */
  private commits: ReadonlyMap<RegionId, Entry> = new Map();
  private regions: readonly RegionLoss[] = [];
  private servers: readonly ServerLoss[] = [];
  /** The lying disk after which PD gave a timestamp out again. */
  private reusedTimestamps: CausingCommand | null = null;
  private failed: readonly StoreId[] = [];
  /** The command that started the newest unsafe recovery. */
  private recovery: CausingCommand | null = null;

  constructor(rows: RegionStateTable) {
    this.keys = rows.byRegion('lost-history keys');
  }

  /** Call with each trace record, before any check sees it. `commands` finds the newest command of an action. */
  observe(
    { at, by, event }: TraceRecord,
    commands: { command(action: 'fault' | 'removeFailedStores'): CausingCommand | null },
  ): void {
    if (this.disks.length > 0) this.whileLying(by, event, at);
    if (this.regions.length > 0) this.followRepairs(event);
    if (this.recovery !== null) this.afterRecovery(event, this.recovery);
    if (event.kind === 'region.updated') this.onUpdated(event);
    else if (event.kind === 'fault.began' && event.says[0] === 'fault.disk-lies') {
      const cause = commands.command('fault');
      const disk = { fault: event.id, process: event.says[1], since: at, regions: new Map(), readers: [] };
      if (cause !== null) this.disks = [...this.disks, { ...disk, cause }];
    } else if (event.kind === 'pd.unsafe-recovery' && event.named !== undefined) {
      this.failed = [...this.failed, ...event.named];
      this.recovery = commands.command('removeFailedStores');
    }
  }

  /** Records that the current unsafe recovery has lost applied entries of a Region, and returns that recovery's command. */
  giveUp(region: RegionId): CausingCommand | null {
    const keys = this.keys.get(region);
    const cause = this.recovery;
    if (cause !== null && keys !== undefined)
      this.add({ kind: 'given-up', cause, region, cluster: keys.cluster, range: keys.ever });
    return cause;
  }

  /** Returns the command whose loss can have caused a finding; null if there is none. */
  causeOf(subject: FindingSubject): CausingCommand | null {
    const { check, names } = subject;
    // These two checks also judge other servers, and name the one that they mean.
    const isAboutProcess = (process: ProcessId) =>
      check === 'log-kept'
        ? !isStore(String(names[1]))
        : check !== 'target-contents' || names.includes(process);
    const server = this.servers.find(({ checks, process }) => checks.test(check) && isAboutProcess(process));
    if (server !== undefined && check.startsWith('tso-')) this.reusedTimestamps ??= server.cause;
    return (
      (server ?? this.regions.find((loss) => this.canCause(loss, subject)))?.cause ??
      (OF_REGIONS.test(check) ? null : this.reusedTimestamps)
    );
  }

  clone(rows: RegionStateTable): LostHistory {
    const copy = new LostHistory(rows);
    return Object.assign(copy, this, { keys: copy.keys });
  }

  private canCause(loss: RegionLoss, subject: FindingSubject): boolean {
    const { check, store, names } = subject;
    if (OF_OTHER_SERVERS.test(check)) return false;
    if (loss.kind === 'given-up' && (OF_REGIONS.test(check) || OF_LIVE_SERVERS.test(check))) return false;
    if (check === 'log-kept' && loss.process !== undefined && names.includes(loss.process)) return true;
    const isSameStore = loss.process !== undefined && storeName(loss.process) === `store-${store}`;
    if (loss.isRepaired === true && !isSameStore && !OF_STUCK_REPLICA.test(check)) return false;
    return this.isWithin(loss, subject);
  }

  /** True if a finding is about keys of the Region that lost history, or names neither a key nor a Region. */
  private isWithin(loss: RegionLoss, { check, region, key }: FindingSubject): boolean {
    // A transaction that loses its primary key changes the rows of other Regions too.
    const affectsAllTables = !OF_REGIONS.test(check) && rangesOverlap(loss.range, TABLE_KEYS);
    const range = affectsAllTables ? coveringRange(loss.range, TABLE_KEYS) : loss.range;
    const regionKeys = this.keys.get(region);
    const readsCluster = loss.cluster === (regionKeys?.cluster ?? 'upstream') || OF_DOWNSTREAM.test(check);
    if (!readsCluster) return false;
    if (key !== null) return rangeContains(range, encodeRawKey(key));
    return regionKeys === undefined || region === loss.region || rangesOverlap(range, regionKeys.now);
  }

  private onUpdated({ region, cluster, version, startKey, endKey }: EventOf<'region.updated'>): void {
    const knownKeys = this.keys.get(region);
    if (knownKeys !== undefined && version <= knownKeys.version) return;
    const now = { startKey, endKey };
    this.keys.set(region, { cluster, version, now, ever: coveringRange(knownKeys?.ever ?? now, now) });
  }

  private afterRecovery(event: TraceEvent, cause: CausingCommand): void {
    if (event.kind !== 'raft.committed' && event.kind !== 'raft.lease-read') return;
    const { region, store } = event;
    const keys = this.failed.includes(store) ? this.keys.get(region) : undefined;
    if (keys !== undefined)
      this.add({ kind: 'split-brain', cause, region, cluster: keys.cluster, range: keys.ever });
  }

  private add(loss: RegionLoss): void {
    const isSameLoss = ({ kind, cause, region }: RegionLoss) =>
      kind === loss.kind && cause === loss.cause && region === loss.region;
    if (!this.regions.some(isSameLoss)) this.regions = [...this.regions, loss];
  }

  private whileLying(by: ProcessId, event: TraceEvent, at: number): void {
    switch (event.kind) {
      case 'fault.healed':
        this.disks = this.disks.filter(({ fault }) => fault !== event.id);
        return;
      case 'process.crashed':
        for (const disk of this.disks) if (disk.process === event.process) this.forget(disk, at);
        return;
      case 'raft.committed':
        this.onCommitted(event);
        return;
      case 'raft.persisted':
      case 'raft.snapshot-applied':
        this.onStoreWrite(by, event.region, event.index);
        return;
      case 'raft.role-changed':
      case 'raft.voted':
      case 'region.updated':
      case 'region.destroyed':
        this.onStoreWrite(by, event.region, Infinity);
        return;
      default:
    }
    const checkIdPattern = READERS_OF_WRITE[event.kind];
    if (checkIdPattern === undefined) return;
    this.disks = this.disks.map((disk) =>
      // The streaming database keeps a commit on several of its servers.
      (disk.process === by || event.kind === 'stream.committed') && !disk.readers.includes(checkIdPattern)
        ? { ...disk, readers: [...disk.readers, checkIdPattern] }
        : disk,
    );
  }

  private onStoreWrite(by: ProcessId, region: RegionId, index: number): void {
    this.disks = this.disks.map((disk) =>
      disk.process === by && index > (disk.regions.get(region) ?? -1)
        ? { ...disk, regions: new Map(disk.regions).set(region, index) }
        : disk,
    );
  }

  private onCommitted({ region, index, term }: EventOf<'raft.committed'>): void {
    if (index > (this.commits.get(region)?.index ?? 0))
      this.commits = new Map(this.commits).set(region, { index, term });
  }

  private forget({ process, cause, since, regions, readers }: LyingDisk, at: number): void {
    for (const [region, lastIndex] of regions) {
      const keys = this.keys.get(region);
      if (keys === undefined) continue;
      const atRisk = { lastIndex, commit: this.commits.get(region) };
      const { cluster, now: range } = keys;
      this.regions = [...this.regions, { kind: 'forgotten', cause, region, cluster, range, process, atRisk }];
    }
    // PD and etcd leave no record of most of their writes.
    const savesDecisions = /(^|-)(pd|etcd)(-|$)/.test(process) && at > since;
    if (!isStore(process))
      for (const checkIdPattern of savesDecisions ? [OF_SAVED_DECISIONS] : readers)
        this.servers = [...this.servers, { cause, process, checks: checkIdPattern }];
  }

  private followRepairs(event: TraceEvent): void {
    if (event.kind !== 'raft.applied' && event.kind !== 'raft.committed') return;
    if (this.regions.some(({ region, atRisk }) => region === event.region && atRisk !== undefined))
      this.regions = this.regions.map((loss) =>
        loss.region === event.region ? afterStep(loss, event) : loss,
      );
  }
}

function isStore(process: ProcessId): boolean {
  return storeName(process).startsWith('store-');
}

/**
 * Follows forgotten entries. They are safe once a later entry is applied from a log that still has the newest committed one, since a
 * majority then holds that log. They are gone for good if another entry is applied in its place.
 */
function afterStep(loss: RegionLoss, event: EventOf<'raft.applied' | 'raft.committed'>): RegionLoss {
  if (loss.atRisk === undefined) return loss;
  const { lastIndex, commit } = loss.atRisk;
  if (event.kind === 'raft.committed') {
    // The leader may count an acknowledgement only after the store that gave it has crashed.
    const { index, term } = event;
    const commitsAtRiskEntry =
      index <= lastIndex && index > (commit?.index ?? 0) && term === (commit?.term ?? term);
    return commitsAtRiskEntry ? { ...loss, atRisk: { lastIndex, commit: { index, term } } } : loss;
  }
  const { from, terms } = event;
  if (commit !== undefined && (terms[commit.index - from] ?? commit.term) !== commit.term)
    return { ...loss, atRisk: undefined };
  const isRepaired = from + terms.length - 1 > Math.max(lastIndex, commit?.index ?? 0);
  return isRepaired ? { ...loss, atRisk: undefined, isRepaired } : loss;
}
