import { hash32 } from '../../base/hash.ts';
import { TimedHeap } from '../../base/heap.ts';
import type { ChangefeedId } from '../../model/ids.ts';
import { encodeRawKey } from '../../model/key.ts';
import { rangeContains } from '../../model/region.ts';
import type { SimTime } from '../../model/time.ts';
import { US_PER_S } from '../../model/time.ts';
import { TS_ZERO } from '../../model/ts.ts';
import type { Ts } from '../../model/ts.ts';
import type { EventOf, TraceRecord } from '../../model/trace.ts';
import type { CausingCommand, Caveat } from '../../model/verdict.ts';
import { firstKeysSorted, formatFirstKeys } from '../../model/verdict.ts';
import type { KeyDifference } from '../../model/words/violations/capture.ts';
import { ChangefeedScopes, scopeCoversChange, coversAllKeys } from '../shared/changefeed-scopes.ts';
import type { ChangefeedScope } from '../shared/changefeed-scopes.ts';
import type { SharedCheckState } from '../shared/shared-state.ts';
import type {
  TargetBacklog,
  CheckInfo,
  CheckSpec,
  KeyComparison,
  CheckedRecord,
  ReportViolation,
} from '../check.ts';
import { CheckBase, keyComparisonOf } from '../check.ts';
import type { ForfeitedGuarantees } from '../shared/forfeited-guarantees.ts';
import { CopyOnWriteNumbers } from '../shared/copy-on-write.ts';
import type { AppliedWriteTracker, WriteProposal } from '../shared/applied-writes.ts';
import type { KeyIdTable } from '../shared/key-table.ts';
import { KeyStatusTally } from '../shared/key-tally.ts';
import { TtlVersions } from '../shared/ttl-versions.ts';
import type { TtlVersion } from '../shared/ttl-versions.ts';
import type { ReplicatedTables } from '../shared/replicated-tables.ts';

const INFO = {
  id: 'downstream-equality',
  title: 'Downstream equality',
  words:
    'Once writes have stopped and the checkpoint has passed them, the downstream cluster has the same keys and values as upstream. While writes continue, no key that the checkpoint has passed is overwritten with another value. Changes that an operator skipped, or that a backup missed because it started too early, are reported as damage.',
  source: 'rfcs: text/0083-rawkv-change-data-capture.md',
  noticeable: true,
  kinds: [
    ...ChangefeedScopes.kinds,
    'raw.proposed',
    'run.drained',
    'backup.began',
    'backup.restored',
    'recovery.began',
  ],
} as const satisfies CheckInfo;

interface Early extends TtlVersion {
  readonly ts: number;
}

interface LateWrite {
  readonly ts: number;
  /** The command that started the backup which missed this write. */
  readonly cause: CausingCommand;
}

type Status = 'none' | 'equal' | 'missing' | 'stale' | 'extra';

/** Why a changefeed's target lacks the upstream value of a key. See `TargetBacklog`. */
type Lack = 'on-its-way' | 'overtaken' | 'wrong' | 'lost';

class Counts {
  none = 0;
  equal = 0;
  missing = 0;
  stale = 0;
  extra = 0;

  comparison(): KeyComparison {
    return keyComparisonOf((status) => this[status]);
  }

  clone(): Counts {
    return Object.assign(new Counts(), this);
  }
}

/** The version of each key that a reader of one cluster gets. */
class Visible {
  ts = new CopyOnWriteNumbers();
  /** Per key: 0 if it is absent or deleted, else its value's hash + 1. */
  code = new CopyOnWriteNumbers();
  /** Per key: the UNIX second at which its value expires, or 0 if it never does. */
  expireS = new CopyOnWriteNumbers();

  /** Records a version of the key. Returns false, and changes nothing, if the key already has a newer version. */
  write(key: number, ts: number, value: string | null, expireS = 0): boolean {
    // Equal timestamps come from one batch: the last write of a key wins (docs/protocols/raw-writes.md#one-timestamp-per-batch).
    if (ts < this.ts.get(key)) return false;
    this.ts.set(key, ts);
    this.code.set(key, value === null ? 0 : hash32(value) + 1);
    if (expireS !== this.expireS.get(key)) this.expireS.set(key, expireS);
    return true;
  }

  isAbsent(key: number, nowS: number): boolean {
    const expireS = this.expireS.get(key);
    return this.code.get(key) === 0 || (expireS > 0 && expireS <= nowS);
  }

  clone(): Visible {
    const copy = new Visible();
    copy.ts = this.ts.clone();
    copy.code = this.code.clone();
    copy.expireS = this.expireS.clone();
    return copy;
  }
}

/**
 * True if the version may count as expired at `at`. Allows one second: expiry is in whole seconds, and healthy clocks differ by less than
 * one.
 */
function isOver({ expireS }: TtlVersion, at: number): boolean {
  return (expireS - 1) * US_PER_S <= at;
}

/** Checks that the downstream cluster ends up with upstream's keys and values. Values are compared by hash, so a key costs only a few bytes. */
export class DownstreamEquality extends CheckBase {
  private readonly keys: KeyIdTable;
  private readonly writes: AppliedWriteTracker;
  private readonly replicated: ReplicatedTables;
  private readonly forfeited: ForfeitedGuarantees;
  private ttlVersions = new TtlVersions();
  /** Keys that the sink deleted before their time to live was over, possibly because of a wrong clock. */
  private earlyDeletes = new Map<number, Early>();
  private scopes = new ChangefeedScopes();
  private upstream = new Visible();
  private downstream = new Visible();
  /** Per key: the upstream timestamp of the version that the downstream cluster has a copy of. */
  private carried = new CopyOnWriteNumbers();
  /** The keys that a downstream write has reverted or given a wrong value. Each stays until it matches upstream again or is reported. */
  private spoiled = new Set<number>();
  /** The checkpoint at which a corrupted key was last reported, so that each checkpoint gives at most one violation. */
  private spoiledAt: Ts | undefined;
  /** For each key that differs between the clusters: the timestamp of the oldest upstream version that is known to be missing. */
  private missedTs = new CopyOnWriteNumbers();
  /**
   * How many keys are equal, missing, stale or extra downstream. The counts cover the whole key space, so they are valid as they are only
   * if a changefeed replicates all keys.
   */
  private counts = new Counts();
  private firstUpstreamTs = Infinity;
  private recoveryWritten = false;
  private restored = false;
  /**
   * The backup with the latest timestamp. With too short a safe interval, a write below that timestamp can take effect after the backup
   * began. `tooLate` has such writes by key, and `notRestored` those that a restore then lacked.
   */
  private backup: { readonly ts: Ts; readonly cause: CausingCommand } | null = null;
  private tooLate: ReadonlyMap<number, LateWrite> = new Map();
  private notRestored: ReadonlyMap<number, LateWrite> = new Map();
  private changes = 0;
  private hasExpiries = false;
  /** The earliest start ts of any changefeed so far. */
  private firstStartTs = Infinity;
  /**
   * The status of each compared key in the downstream cluster: equal, missing, stale or extra. Used instead of the simpler `counts` when
   * some keys are not replicated or can expire.
   */
  private readonly surveyed: KeyStatusTally<Status>;
  /** The keys that differ between the clusters because an operator made a changefeed skip changes. */
  private readonly leftBehind: KeyStatusTally<true>;
  private readonly missingKeyTallies = new Map<ChangefeedId, KeyStatusTally<Lack>>();
  /**
   * The keys whose value had a TTL while it differed between the upstream and downstream clusters, ordered by the second in which the value
   * expires.
   */
  private expiring = new TimedHeap<number>(0);
  private checkpoints = new Map<ChangefeedId, Ts>();
  /** The value of `changes` when `compareAtRest` last compared the clusters, so that it does not repeat a comparison. */
  private comparedAt = -1;
  /** True if clients write to both clusters, so a difference may be a change in flight in either direction. */
  private readonly isTwoWay: boolean;

  constructor({ keys, writes, forfeited, replicated, bdrMode }: SharedCheckState) {
    super(INFO, writes);
    this.isTwoWay = bdrMode;
    this.keys = keys;
    this.writes = writes;
    this.replicated = replicated;
    this.forfeited = forfeited;
    this.surveyed = new KeyStatusTally(keys);
    this.leftBehind = new KeyStatusTally(keys);
  }

  observe(record: CheckedRecord<typeof INFO>, report: ReportViolation): void {
    this.writes.observe(record, (write) => {
      this.onEffective(write, record.at);
      if (this.spoiled.size > 0) this.judgeSpoiled([this.keys.idOf(write.key)], record, report);
    });
    const { event } = record;
    const { kind } = event;
    this.scopes.observe(event);
    if (kind === 'cdc.subscribed' && this.scopes.get(event.changefeed) !== null)
      this.firstStartTs = Math.min(this.firstStartTs, event.checkpointTs);
    if (kind === 'raw.proposed') this.ttlVersions.onProposed(event);
    if (kind === 'recovery.reversed') this.onReversed();
    if (kind === 'backup.began') this.onBackup(event.backupTs);
    if (kind === 'backup.restored') this.onRestored(event, record, report);
    if (kind === 'changefeed.checkpoint') {
      this.setCheckpoint(event.changefeed, event.checkpoint);
      this.judgeSpoiled([...this.spoiled], record, report);
    }
    // A recovery, an overwritten checkpoint or a removal may lead to older versions being written again, so forget the checkpoint.
    const isRemoval = kind === 'changefeed.state-changed' && event.state === 'removed';
    if (kind === 'recovery.began' || kind === 'changefeed.overwritten' || isRemoval)
      this.setCheckpoint(event.changefeed, TS_ZERO);
    if (kind === 'run.drained') this.compareAtRest(record, report);
  }

  onComplete(changefeed: ChangefeedId, record: TraceRecord, report: ReportViolation): void {
    if (this.scopes.get(changefeed) !== null) this.compareAtRest(record, report);
  }

  arrivals(now: SimTime): readonly TargetBacklog[] {
    const nowS = this.expireUntil(now);
    const scopes = this.scopes.all();
    return scopes.map((scope) => {
      const { changefeed } = scope;
      const tally = this.missingKeyTallies.get(changefeed) ?? new KeyStatusTally(this.keys);
      this.missingKeyTallies.set(changefeed, tally);
      tally.update(this.inputs(), (key) =>
        this.differsAt(key, nowS) && this.holds(scope, key) && this.inScope(key, scopes)
          ? this.lackOf(scope, key)
          : null,
      );
      const [wrong, keys] = [tally.count('wrong'), tally.count('overtaken')];
      const missingCount = tally.count('on-its-way') + tally.count('lost') + keys + wrong;
      if (this.isTwoWay) return { changefeed, lacking: missingCount, wrong: 0 };
      let oldest = Infinity;
      for (const key of tally.keysWith('overtaken')) oldest = Math.min(oldest, this.missedTs.get(key));
      return {
        changefeed,
        lacking: missingCount,
        wrong,
        ...(keys > 0 && { overtaken: { keys, oldestTs: oldest as Ts } }),
      };
    });
  }

  /**
   * Compares, key by key, what a read returns upstream and downstream, including keys that an operator skipped. Null while there is no
   * changefeed, unless the downstream cluster was written and no changefeed has left stale rows there.
   */
  comparison(now = 0): KeyComparison | null {
    if (!this.hasSomethingToCompare()) return null;
    if (this.carriesEverything() && !this.hasExpiries) return this.counts.comparison();
    const nowS = this.expireUntil(now);
    const scopes = this.scopes.all();
    const skips = this.forfeited.newestSkip() !== null;
    this.surveyed.update([skips, ...this.inputs()], (key) => {
      if (!this.inScope(key, scopes) && !(skips && this.wasSkipped(key))) return null;
      return this.differs(key) && !this.differsAt(key, nowS) ? null : this.status(key);
    });
    return keyComparisonOf((status) => this.surveyed.count(status));
  }

  caveats(now: SimTime): readonly Caveat[] {
    return [...this.skipCaveats(now), ...this.backupCaveats()];
  }

  private backupCaveats(): readonly Caveat[] {
    const cause = [...this.notRestored.values()].at(-1)?.cause;
    if (cause === undefined) return [];
    const { size } = this.notRestored;
    const keys = firstKeysSorted([...this.notRestored.keys()].map((key) => this.keys.keyOf(key)));
    return [
      {
        id: `${this.id}/backup`,
        kind: 'damage',
        check: this.id,
        cause,
        size,
        unit: 'writes',
        keys,
        says: ['damage.not-backed-up', size, formatFirstKeys(keys, size)],
      },
    ];
  }

  private skipCaveats(now: SimTime): readonly Caveat[] {
    const cause = this.forfeited.newestSkip();
    if (cause === null || !this.hasSomethingToCompare()) return [];
    const nowS = this.expireUntil(now);
    this.leftBehind.update(this.inputs(), (key) =>
      this.differsAt(key, nowS) && !this.inScope(key) && this.wasSkipped(key) ? true : null,
    );
    const size = this.leftBehind.count(true);
    if (size === 0) return [];
    const keys = this.leftBehind.named(true);
    return [
      {
        id: this.id,
        kind: 'damage',
        check: this.id,
        cause,
        size,
        unit: 'keys',
        keys,
        says: ['damage.left-behind', size, formatFirstKeys(keys, size)],
      },
    ];
  }

  clone(shared: SharedCheckState): DownstreamEquality {
    const copy = new DownstreamEquality(shared);
    copy.evaluations = this.evaluations;
    copy.ttlVersions = this.ttlVersions.clone();
    copy.earlyDeletes = new Map(this.earlyDeletes);
    copy.scopes = this.scopes.clone();
    copy.upstream = this.upstream.clone();
    copy.downstream = this.downstream.clone();
    copy.carried = this.carried.clone();
    copy.spoiled = new Set(this.spoiled);
    copy.spoiledAt = this.spoiledAt;
    copy.missedTs = this.missedTs.clone();
    copy.counts = this.counts.clone();
    copy.firstUpstreamTs = this.firstUpstreamTs;
    copy.recoveryWritten = this.recoveryWritten;
    copy.changes = this.changes;
    copy.restored = this.restored;
    copy.backup = this.backup;
    copy.tooLate = this.tooLate;
    copy.notRestored = this.notRestored;
    copy.hasExpiries = this.hasExpiries;
    copy.firstStartTs = this.firstStartTs;
    copy.expiring = this.expiring.clone();
    copy.checkpoints = new Map(this.checkpoints);
    copy.comparedAt = this.comparedAt;
    return copy;
  }

  private onEffective(write: WriteProposal, at: number): void {
    const key = this.keys.idOf(write.key);
    const previousStatus = this.status(key);
    const expireS = write.kind === 'raw.proposed' ? write.expireS : undefined;
    if (expireS !== undefined) this.hasExpiries = true;
    if (write.cluster === this.scopes.source) {
      if (!this.differs(key) || this.missedTs.get(key) <= this.firstStartTs) this.missedTs.set(key, write.ts);
      this.upstream.write(key, write.ts, write.value, expireS);
      if (this.backup !== null && write.ts <= this.backup.ts)
        this.tooLate = new Map(this.tooLate).set(key, { ts: write.ts, cause: this.backup.cause });
      if (write.ts < this.firstUpstreamTs) this.firstUpstreamTs = write.ts;
    } else {
      this.recoveryWritten = true;
      // The sink writes a delete for a value that has already expired. That delete counts as a copy of the value.
      const ttlVersion = write.value === null ? this.ttlVersions.find(write.key, write.sourceTs) : null;
      const isExpired = ttlVersion !== null && isOver(ttlVersion, at);
      if (
        this.downstream.write(
          key,
          write.ts,
          isExpired ? ttlVersion.value : write.value,
          isExpired ? ttlVersion.expireS : expireS,
        )
      ) {
        // Replaying an intermediate version, newer than the last one copied but older than upstream's newest, is not corruption.
        const isStep = write.sourceTs > this.carried.get(key) && write.sourceTs < this.upstream.ts.get(key);
        if (!isStep && !this.isTwoWay && this.differs(key)) this.spoiled.add(key);
        this.carried.set(key, write.sourceTs);
        this.missedTs.set(key, this.upstream.ts.get(key));
        if (ttlVersion === null || isExpired) this.earlyDeletes.delete(key);
        else this.earlyDeletes.set(key, { ts: write.ts, ...ttlVersion });
      }
    }
    this.recount(key, previousStatus);
  }

  private recount(key: number, before: Status): void {
    this.counts[before]--;
    this.counts[this.status(key)]++;
    this.changes++;
    this.touch(key);
    if (!this.hasExpiries || !this.differs(key)) return;
    for (const { expireS } of [this.upstream, this.downstream])
      if (expireS.get(key) > 0) this.expiring.push(expireS.get(key), key, key);
  }

  private touch(key: number): void {
    this.surveyed.touch(key);
    this.leftBehind.touch(key);
    for (const tally of this.missingKeyTallies.values()) tally.touch(key);
  }

  /**
   * Returns the cache key for the comparison of the two clusters: everything that it depends on besides each key's versions, the
   * checkpoints and the time.
   */
  private inputs(): readonly unknown[] {
    return [
      this.upstream,
      this.scopes.version,
      this.scopes.leftovers,
      this.firstStartTs,
      ...this.replicated.inputs,
    ];
  }

  /** Marks for re-examination the keys whose values have expired by `now`, which never decreases. Returns `now` in whole seconds. */
  private expireUntil(now: SimTime): number {
    const nowS = Math.floor(now / US_PER_S);
    while (this.expiring.firstKey <= nowS) this.touch(this.expiring.pop());
    return nowS;
  }

  private setCheckpoint(changefeed: ChangefeedId, checkpoint: Ts): void {
    if (checkpoint !== this.checkpoints.get(changefeed))
      this.missingKeyTallies.get(changefeed)?.touchCounted();
    this.checkpoints.set(changefeed, checkpoint);
  }

  /** Reports a violation for any of `keys` that is wrong downstream although a changefeed's checkpoint has passed its newest change. */
  private judgeSpoiled(keys: readonly number[], record: TraceRecord, report: ReportViolation): void {
    const nowS = Math.floor(record.at / US_PER_S);
    for (const key of keys) {
      if (!this.differsAt(key, nowS)) this.spoiled.delete(key);
      if (!this.spoiled.has(key) || !this.inScope(key)) continue;
      const scope = this.scopes
        .all()
        .find((each) => this.holds(each, key) && this.lackOf(each, key) === 'wrong');
      if (scope === undefined) continue;
      this.evaluations++;
      this.spoiled.delete(key);
      if (this.spoiledAt === this.checkpoints.get(scope.changefeed)) continue;
      this.spoiledAt = this.checkpoints.get(scope.changefeed);
      report(
        this.violation(record, 0, 0, [
          'downstream-equality.spoiled',
          scope.changefeed,
          this.differenceOf(key),
        ]),
      );
    }
  }

  private lackOf({ changefeed, startTs }: ChangefeedScope, key: number): Lack {
    const checkpoint = this.checkpoints.get(changefeed) ?? 0;
    if (this.isNotRestored(key)) return 'lost';
    if (this.upstream.ts.get(key) <= checkpoint) return this.earlyDeletes.has(key) ? 'on-its-way' : 'wrong';
    const missedTs = this.missedTs.get(key);
    return missedTs > startTs && missedTs <= checkpoint ? 'overtaken' : 'on-its-way';
  }

  /** True if readers see a difference in the key at second `nowS`. They see none once it is deleted or expired in both clusters. */
  private differsAt(key: number, nowS: number): boolean {
    return this.differs(key) && !(this.upstream.isAbsent(key, nowS) && this.downstream.isAbsent(key, nowS));
  }

  private differs(key: number): boolean {
    return this.upstream.code.get(key) !== this.downstream.code.get(key);
  }

  /**
   * Handles values that the sink deleted downstream before their TTL ran out. Once a TTL has expired, by the time `at`, the key is rightly
   * absent.
   */
  private forgive(at: number): void {
    for (const [key, deleted] of this.earlyDeletes) {
      if (!isOver(deleted, at)) continue;
      this.earlyDeletes.delete(key);
      const previousStatus = this.status(key);
      this.downstream.write(key, deleted.ts, deleted.value, deleted.expireS);
      this.recount(key, previousStatus);
    }
  }

  private onReversed(): void {
    [this.upstream, this.downstream] = [this.downstream, this.upstream];
    [this.counts.missing, this.counts.extra] = [this.counts.extra, this.counts.missing];
  }

  private onBackup(ts: Ts): void {
    const cause = this.forfeited.command('backup');
    if (cause !== null && ts > (this.backup?.ts ?? 0)) this.backup = { ts, cause };
  }

  /**
   * Checks that a restore has every key of its range that has not changed since the backup ts, because no changefeed that starts there will
   * copy it. Keys with a time to live are not checked.
   */
  private onRestored(event: EventOf<'backup.restored'>, record: TraceRecord, report: ReportViolation): void {
    this.restored = true;
    for (let key = 0; key < this.keys.size; key++) {
      const name = this.keys.keyOf(key);
      const ts = this.upstream.ts.get(key) as Ts;
      if (
        this.upstream.code.get(key) === 0 ||
        ts > event.backupTs ||
        this.ttlVersions.find(name, ts) !== null
      )
        continue;
      if (!rangeContains(event, encodeRawKey(name))) continue;
      this.evaluations++;
      if (this.status(key) === 'equal') continue;
      const lateWrite = this.tooLate.get(key);
      if (lateWrite?.ts === ts) this.notRestored = new Map(this.notRestored).set(key, lateWrite);
      else
        report(this.violation(record, 0, 0, ['downstream-equality.not-restored', event.backupTs, name, ts]));
    }
  }

  private compareAtRest(record: TraceRecord, report: ReportViolation): void {
    // A restore without a changefeed promises nothing about later changes.
    if (this.restored && this.scopes.size === 0) return;
    this.forgive(record.at);
    if (!this.hasSomethingToCompare() || this.comparedAt === this.changes) return;
    this.comparedAt = this.changes;
    const comparedKeyIds = Array.from({ length: this.keys.size }, (_, id) => id).filter(
      (id) => this.status(id) !== 'none' && this.inScope(id),
    );
    this.evaluations += comparedKeyIds.length;
    const wrong = comparedKeyIds
      .filter((id) => this.differs(id) && !this.isNotRestored(id))
      .sort((a, b) => (this.keys.keyOf(a) < this.keys.keyOf(b) ? -1 : 1));
    const [first] = wrong;
    if (first === undefined) return;
    const count = (status: Status) => wrong.filter((id) => this.status(id) === status).length;
    const counts = [
      wrong.length,
      comparedKeyIds.length,
      count('missing'),
      count('stale'),
      count('extra'),
    ] as const;
    report(
      this.violation(record, 0, 0, ['downstream-equality.differs', ...counts, this.differenceOf(first)]),
    );
  }

  /** True if the key's newest upstream version is a write that the restored backup missed. */
  private isNotRestored(key: number): boolean {
    return this.notRestored.get(key)?.ts === this.upstream.ts.get(key);
  }

  private differenceOf(found: number): KeyDifference {
    const name = this.keys.keyOf(found);
    const writtenTs = this.upstream.ts.get(found) as Ts;
    switch (this.status(found)) {
      case 'missing':
        return ['difference.missing', name, writtenTs];
      case 'extra':
        return ['difference.extra', name];
      default:
        return ['difference.stale', name, writtenTs, this.carried.get(found) as Ts];
    }
  }

  private status(key: number): Status {
    const upstream = this.upstream.code.get(key);
    const downstream = this.downstream.code.get(key);
    if (upstream === 0) return downstream === 0 ? 'none' : 'extra';
    if (downstream === 0) return 'missing';
    return upstream === downstream ? 'equal' : 'stale';
  }

  private hasSomethingToCompare(): boolean {
    return this.scopes.size > 0 || (this.recoveryWritten && !this.scopes.leftovers);
  }

  /** True if a key that no changefeed has to replicate would have to be replicated, had an operator not skipped changes. */
  private wasSkipped(key: number): boolean {
    return (
      (this.upstream.ts.get(key) > this.firstStartTs || this.downstream.ts.get(key) > 0) &&
      this.scopes.all().some((scope) => this.holds(scope, key))
    );
  }

  private carriesEverything(): boolean {
    const scopes = this.scopes.all();
    return (
      scopes.length === 0 ||
      scopes.some(
        (scope) =>
          coversAllKeys(scope) &&
          !this.replicated.hasFilter(scope.changefeed) &&
          scope.startTs < this.firstUpstreamTs,
      )
    );
  }

  /**
   * True if the two clusters are compared at this key. Without changefeeds, all keys are. Otherwise a changefeed must cover the key, and
   * must have started before the key's last change. An older key counts too if the downstream cluster has it, unless it may be left over
   * from an earlier changefeed.
   */
  private inScope(key: number, scopes = this.scopes.all()): boolean {
    if (scopes.length === 0) return true;
    const name = this.keys.keyOf(key);
    const ts = this.upstream.ts.get(key);
    if (this.writes.isLate(name, Infinity)) return false;
    const isCopied = !this.scopes.leftovers && this.downstream.ts.get(key) > 0;
    return scopes.some((scope) => (ts > scope.startTs || isCopied) && this.holds(scope, key));
  }

  private holds(scope: ChangefeedScope, key: number): boolean {
    return scopeCoversChange(scope, this.keys.keyOf(key), this.upstream.ts.get(key), this.replicated);
  }
}

export const downstreamEqualityCheck: CheckSpec = {
  ...INFO,
  create: (shared) => new DownstreamEquality(shared),
};
