import { hash32 } from '../../base/hash.ts';
import { ddlVerbAndTable } from '../../model/catalogue.ts';
import type { ChangefeedId } from '../../model/ids.ts';
import { isRecordKey } from '../../model/record-key.ts';
import { FLASHBACK_SYNCPOINTS_MAX } from '../../model/recovery.ts';
import type { SyncpointPair } from '../../model/recovery.ts';
import type { EventOf, TraceRecord } from '../../model/trace.ts';
import { minTs, TS_MAX, TS_ZERO, type Ts } from '../../model/ts.ts';
import type { SharedCheckState, PlannedChangefeed } from '../shared/shared-state.ts';
import { changefeedCoversChange } from '../shared/shared-state.ts';
import type { CheckInfo, CheckSpec, CheckedRecord, ReportViolation } from '../check.ts';
import { CheckBase, NoopCheck } from '../check.ts';
import type { FirstApplyOfWrite, AppliedWriteTracker, WriteProposal } from '../shared/applied-writes.ts';
import type { KeyIdTable } from '../shared/key-table.ts';
import type { ReplicatedTables } from '../shared/replicated-tables.ts';

const INFO = {
  id: 'point-in-time',
  title: 'Downstream matches upstream at a point in time',
  words:
    'At each syncpoint, and after a recovery, the downstream tables are exactly the upstream tables as of the reported timestamp: they contain every transaction up to it, and none after it. Later writes do not change that snapshot.',
  source: 'tiflow: cdc/syncpointstore/mysql_syncpoint_store.go',
  noticeable: true,
  only: 'syncpoints or a recovery',
  kinds: [
    'syncpoint.written',
    'redo.durable',
    'recovery.began',
    'recovery.ended',
    'recovery.reversed',
    'sql.committed',
    'ddl.applied',
    'changefeed.state-changed',
  ],
} as const satisfies CheckInfo;

interface Version {
  readonly ts: Ts;
  /** 0 if the version is a delete, else the value's hash + 1. */
  readonly code: number;
}

/** The versions of each key in one cluster, as far back as a recovery can go. Lists are replaced, never mutated, so clones share them. */
class Past {
  private versions = new Map<number, readonly Version[]>();

  /** Adds a version of the key, and drops the versions that no read at or after `horizon` can see. */
  write(key: number, { ts, value }: WriteProposal, horizon: Ts): void {
    const previousVersions = this.versions.get(key) ?? [];
    const index = previousVersions.findLastIndex((each) => each.ts <= ts) + 1;
    const allVersions = previousVersions.toSpliced(index, 0, {
      ts,
      code: value === null ? 0 : hash32(value) + 1,
    });
    const horizonIndex = allVersions.findLastIndex((each) => each.ts <= horizon);
    this.versions.set(key, horizonIndex > 0 ? allVersions.slice(horizonIndex) : allVersions);
  }

  replace(key: number, code: number): void {
    this.versions.set(key, [{ ts: TS_ZERO, code }]);
  }

  /** Returns the hash code of the value that a reader at `ts` gets; 0 if the key is absent. */
  codeAt(key: number, ts: Ts): number {
    return this.versions.get(key)?.findLast((each) => each.ts <= ts)?.code ?? 0;
  }

  clone(): Past {
    const copy = new Past();
    copy.versions = new Map(this.versions);
    return copy;
  }
}

/** The claim of a syncpoint or a recovery: downstream at `secondaryTs` has the changefeed's keys as upstream had them at `primaryTs`. */
interface Claim extends SyncpointPair {
  readonly changefeed: ChangefeedId;
}

class PointInTime extends CheckBase {
  private readonly keys: KeyIdTable;
  private readonly writes: AppliedWriteTracker;
  private readonly replicated: ReplicatedTables;
  private upstream = new Past();
  private downstream = new Past();
  /** The newest syncpoints of each changefeed. `logged` has the checkpoint of each changefeed's redo log. */
  private points = new Map<ChangefeedId, readonly Claim[]>();
  private logged = new Map<ChangefeedId, Ts>();
  /** The schema changes that were executed downstream, each as its changefeed and schema version. */
  private executed: readonly string[] = [];
  private recovering: ChangefeedId = '';
  /**
   * The point in time that the last disaster recovery claims to have restored. Reset to null when the next recovery begins, a changefeed
   * enters any state but `stopped`, or the application switches over.
   */
  private recovered: Claim | null = null;

  constructor(
    { keys, writes, replicated }: SharedCheckState,
    private changefeeds: readonly PlannedChangefeed[],
  ) {
    super(INFO, writes);
    this.keys = keys;
    this.writes = writes;
    this.replicated = replicated;
  }

  observe(record: CheckedRecord<typeof INFO>, report: ReportViolation): void {
    this.writes.observe(record, (write, applied) => this.onEffective(write, applied, report));
    const { event } = record;
    switch (event.kind) {
      case 'syncpoint.written':
        this.points.set(
          event.changefeed,
          [...(this.points.get(event.changefeed) ?? []), event].slice(-FLASHBACK_SYNCPOINTS_MAX),
        );
        this.compare(event, this.records(), record, report);
        return;
      case 'redo.durable':
        this.logged.set(event.changefeed, event.checkpoint);
        return;
      case 'ddl.applied':
        this.executed = [...this.executed, `${event.changefeed} ${event.version}`];
        return;
      case 'sql.committed':
        this.onStatements(event, record, report);
        return;
      case 'changefeed.state-changed':
        // A changefeed that resumes after a recovery drill writes again from its checkpoint, so stop checking that downstream matches the
        // recovered snapshot.
        if (event.state !== 'stopped') this.recovered = null;
        return;
      case 'recovery.began':
        this.recovering = event.changefeed;
        this.recovered = null;
        return;
      case 'recovery.ended':
        this.recovered = { changefeed: this.recovering, primaryTs: event.claimedTs, secondaryTs: TS_MAX };
        this.compare(this.recovered, this.records(), record, report);
        this.compareSchema(event, record, report);
        return;
      case 'recovery.reversed':
        this.recovered = null;
        this.changefeeds = [];
        this.points.clear();
    }
  }

  clone(shared: SharedCheckState): PointInTime {
    const copy = new PointInTime(shared, this.changefeeds);
    copy.evaluations = this.evaluations;
    copy.upstream = this.upstream.clone();
    copy.downstream = this.downstream.clone();
    copy.points = new Map(this.points);
    copy.logged = new Map(this.logged);
    copy.executed = this.executed;
    copy.recovering = this.recovering;
    copy.recovered = this.recovered;
    return copy;
  }

  /** Records a write, and re-checks each syncpoint or recovery whose snapshot it changes by being at or below that snapshot's timestamp. */
  private onEffective(write: WriteProposal, applied: FirstApplyOfWrite, report: ReportViolation): void {
    if (!isRecordKey(write.key)) return;
    const tsField = write.cluster === 'upstream' ? 'primaryTs' : 'secondaryTs';
    (write.cluster === 'upstream' ? this.upstream : this.downstream).write(
      this.keys.idOf(write.key),
      write,
      this.horizon(tsField),
    );
    for (const claim of [...this.points.values(), this.recovered ?? []].flat())
      if (write.ts <= claim[tsField]) this.compare(claim, [write.key], applied, report);
  }

  /**
   * Checks the downstream schema after a disaster recovery. Redo must have executed the DDL jobs from its log's checkpoint on, and no
   * recovery method may leave a job that is later than the timestamp it claims to have restored.
   */
  private compareSchema(
    { way, claimedTs }: EventOf<'recovery.ended'>,
    record: TraceRecord,
    report: ReportViolation,
  ): void {
    const changefeed = this.changefeeds.find(({ id }) => id === this.recovering);
    if (changefeed === undefined) return;
    for (const job of this.writes.catalogue.jobs.filter((each) => this.replicated.job(changefeed.id, each))) {
      const name = `${changefeed.id} ${job.version}`;
      const isAfterClaim = job.ts > claimedTs;
      // A flashback rewrites the table of DDL jobs like any other table, which undoes the later jobs.
      if (isAfterClaim && way === 'flashback') this.executed = this.executed.filter((each) => each !== name);
      if (!isAfterClaim && (way !== 'redo' || job.ts < (this.logged.get(changefeed.id) ?? TS_ZERO))) continue;
      this.evaluations++;
      if (this.executed.includes(name) !== isAfterClaim) continue;
      const statement = ['point-in-time.schema', claimedTs, ...ddlVerbAndTable(job), job.ts] as const;
      report(this.violation(record, 0, 0, statement));
    }
  }

  /**
   * Records the rows that a changefeed with a redo log commits to a SQL database. Such a target has no timestamps of its own: each row
   * replaces the one before.
   */
  private onStatements(
    { changefeed, keys, tss }: EventOf<'sql.committed'>,
    record: TraceRecord,
    report: ReportViolation,
  ): void {
    if (!this.changefeeds.some(({ id, redo }) => id === changefeed && redo !== undefined)) return;
    for (const [i, key] of keys.entries()) {
      const id = this.keys.idOf(key);
      this.downstream.replace(id, this.upstream.codeAt(id, tss[i] ?? TS_ZERO));
    }
    if (this.recovered !== null) this.compare(this.recovered, keys, record, report);
  }

  /** Returns the earliest timestamp that a syncpoint or a recovery can still refer to, on the upstream or the downstream side. */
  private horizon(side: keyof SyncpointPair): Ts {
    let horizonTs = TS_MAX;
    for (const { id, syncpointIntervalUs, redo } of this.changefeeds) {
      if (syncpointIntervalUs !== undefined)
        horizonTs = minTs(horizonTs, this.points.get(id)?.[0]?.[side] ?? TS_ZERO);
      if (redo !== undefined && side === 'primaryTs')
        horizonTs = minTs(horizonTs, this.logged.get(id) ?? TS_ZERO);
    }
    return horizonTs;
  }

  private records(): readonly string[] {
    return Array.from({ length: this.keys.size }, (_, id) => this.keys.keyOf(id)).filter(isRecordKey);
  }

  private compare(
    { changefeed, primaryTs, secondaryTs }: Claim,
    keys: readonly string[],
    where: Omit<FirstApplyOfWrite, 'store'>,
    report: ReportViolation,
  ): void {
    const plannedFeed = this.changefeeds.find(({ id }) => id === changefeed);
    // Compare only the keys that the changefeed replicates, and leave out tables that were dropped or truncated before `primaryTs`.
    const expectedKeys = keys.filter(
      (key) =>
        (plannedFeed === undefined || changefeedCoversChange(plannedFeed, key, primaryTs, this.replicated)) &&
        !this.writes.isLate(key, primaryTs),
    );
    this.evaluations += expectedKeys.length;
    const differingKeys = expectedKeys
      .filter(
        (key) =>
          this.upstream.codeAt(this.keys.idOf(key), primaryTs) !==
          this.downstream.codeAt(this.keys.idOf(key), secondaryTs),
      )
      .toSorted();
    const [first] = differingKeys;
    if (first !== undefined)
      report(
        this.violation(where, 0, 0, ['point-in-time.differs', primaryTs, first, differingKeys.length - 1]),
      );
  }
}

export const pointInTimeConsistencyCheck: CheckSpec = {
  ...INFO,
  create: (shared) => (shared.hasPoints ? new PointInTime(shared, shared.changefeeds) : new NoopCheck(INFO)),
};
