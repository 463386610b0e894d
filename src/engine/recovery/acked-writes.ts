import { CopyOnWriteNumbers } from '../../checks/index.ts';
import type { SharedCheckState } from '../../checks/index.ts';
import type { MissingTxn } from '../../model/drill.ts';
import { clusterOf } from '../../model/ids.ts';
import type { ChangefeedId } from '../../model/ids.ts';
import { isDdlJobKey, isSyncpointKey } from '../../model/record-key.ts';
import type { EventOf, TraceEvent } from '../../model/trace.ts';
import { maxTs, TS_ZERO } from '../../model/ts.ts';
import type { Ts } from '../../model/ts.ts';

/** A write that was acknowledged to a client. The pairs of a raw batch get a timestamp per Region, and share `unit`. */
interface AckedWrite {
  readonly unit: number;
  readonly key: string;
  readonly ts: Ts;
  readonly deletes: boolean;
}

interface Written {
  readonly key: string;
  readonly ts: Ts;
  readonly value: string | null;
}

/**
 * A transaction's lock in the downstream cluster. Once the primary is committed, `before` is the timestamp of the version that the key
 * showed until then; before that it is null.
 */
interface Locked extends Written {
  readonly before: number | null;
}

const TIDY_FROM = 256;

/** Compares acknowledged writes with what a reader of the downstream cluster sees, whichever process wrote it. */
export class AckedWrites {
  /** The acknowledged writes that are not yet known to be downstream permanently. */
  private acked: AckedWrite[] = [];
  /** The upstream versions of table rows. They are kept because an undo or a flashback does not say which version it restores. */
  private versions: Written[] = [];
  /** For each key, the upstream timestamp of the version that the downstream cluster shows. */
  private downstreamTsByKey = new CopyOnWriteNumbers();
  private locks = new Map<string, Locked>();
  private batches = new Map<number, number>();
  private tidyAt = TIDY_FROM;
  /** Counts the changes to the acknowledged writes (`acked`) and the downstream versions (`downstreamTsByKey`), so that caches can detect them. */
  private changes = 0;
  /** The timestamp of the newest change that has arrived downstream. */
  applied = TS_ZERO;

  /** `database` is the changefeed whose SQL database takes the place of the downstream cluster, if any. */
  constructor(
    private readonly shared: Pick<SharedCheckState, 'keys' | 'writes' | 'replicated'>,
    readonly database: ChangefeedId | null = null,
  ) {}

  /** Processes a trace event. `horizon` is the oldest timestamp that a recovery can go back to. */
  observe(event: TraceEvent, horizon: Ts): void {
    switch (event.kind) {
      case 'txn.committed':
        if (clusterOf(event.client) === 'recovery') return;
        for (const key of event.keys)
          if (!isDdlJobKey(key))
            this.acked.push({ unit: event.request, key, ts: event.commitTs, deletes: false });
        break;
      case 'client.invoked':
        if (event.batch !== undefined && event.op !== 'get') this.batches.set(event.request, event.batch);
        return;
      case 'client.acked': {
        const { request, op, key, ts } = event;
        if (op !== 'get' && ts > 0)
          this.acked.push({ unit: this.batches.get(request) ?? request, key, ts, deletes: op === 'delete' });
        this.batches.delete(request);
        break;
      }
      case 'raw.proposed':
        if (event.cluster === 'recovery') this.show(event.key, event.sourceTs);
        return;
      case 'txn.prewrite-proposed':
      case 'txn.commit-proposed':
      case 'txn.rollback-proposed':
        if (event.cluster === 'recovery') this.onDownstream(event);
        else if (event.kind === 'txn.commit-proposed')
          this.versions.push({ key: event.key, ts: event.ts, value: event.value });
        return;
      case 'sql.committed':
        if (event.changefeed === this.database)
          for (const [i, key] of event.keys.entries()) this.show(key, event.tss[i] ?? TS_ZERO);
        return;
      case 'recovery.ended':
        this.onRecovered(event.claimedTs);
        return;
      case 'backup.restored':
        this.onRestored();
        return;
      default:
        return;
    }
    this.changes++;
    if (this.acked.length >= this.tidyAt) this.tidy(horizon);
  }

  /** The values that `missing()` depends on, for use as a cache key. */
  get inputs(): readonly unknown[] {
    return [this.changes, ...this.shared.replicated.inputs];
  }

  /**
   * Returns the transactions that the downstream cluster lacks, oldest first; with `ts`, those that it would lack as a copy of that moment.
   * Tables that a filter leaves out do not count.
   */
  missing(ts: Ts | null = null): readonly MissingTxn[] {
    const isMissing = (row: AckedWrite): boolean =>
      row.ts > (ts ?? this.shownOf(row.key)) &&
      !this.shared.writes.isLate(row.key, row.ts) &&
      !this.shared.replicated.leaveOut(this.database, row.key, row.ts);
    const units = new Map(
      this.acked
        .filter(isMissing)
        .map((row) => [row.unit, { ts: row.ts, keys: [] as string[], missing: [] as string[] }]),
    );
    for (const row of this.acked) {
      const unit = units.get(row.unit);
      unit?.keys.push(row.key);
      if (unit !== undefined && isMissing(row)) unit.missing.push(row.key);
    }
    return [...units.values()].toSorted((a, b) => a.ts - b.ts);
  }

  clone(shared: SharedCheckState): AckedWrites {
    const copy = new AckedWrites(shared, this.database);
    copy.acked = this.acked.slice();
    copy.versions = this.versions.slice();
    copy.downstreamTsByKey = this.downstreamTsByKey.clone();
    copy.locks = new Map(this.locks);
    copy.batches = new Map(this.batches);
    copy.tidyAt = this.tidyAt;
    copy.applied = this.applied;
    return copy;
  }

  /** Tracks a transaction's step downstream. Committing the first key commits the whole transaction, since readers resolve the other locks. */
  private onDownstream(
    event: EventOf<'txn.prewrite-proposed' | 'txn.commit-proposed' | 'txn.rollback-proposed'>,
  ): void {
    const { key, startTs } = event;
    if (isSyncpointKey(key) || isDdlJobKey(key)) return;
    if (event.kind === 'txn.prewrite-proposed') {
      this.locks.set(key, { key, ts: startTs, value: event.value, before: null });
      return;
    }
    const before = this.locks.get(key)?.before ?? null;
    this.locks.delete(key);
    if (event.kind === 'txn.rollback-proposed') {
      if (before !== null) this.show(key, before as Ts);
      return;
    }
    this.show(key, event.sourceTs > 0 ? event.sourceTs : this.sourceOf(event));
    if (before !== null) return;
    for (const lock of this.locks.values()) {
      if (lock.ts !== startTs || lock.before !== null) continue;
      this.locks.set(lock.key, { ...lock, before: this.shownOf(lock.key) });
      this.show(lock.key, lock.value === null ? this.nextDeletion(lock.key) : this.sourceOf(lock));
    }
  }

  /**
   * Handles the end of a disaster recovery to `claimedTs`. A row that was both inserted and deleted after that ts needs no write to undo,
   * so it counts as restored.
   */
  private onRecovered(claimedTs: Ts): void {
    for (const { key, ts, value } of this.versions)
      if (value === null && ts > claimedTs && ts === this.shownOf(key)) this.show(key, claimedTs);
  }

  /** Handles a restore. A backup has no deletions, so a deleted key that is simply absent counts as deleted. */
  private onRestored(): void {
    for (const { key, ts, deletes } of this.acked.toReversed())
      if (deletes && this.shownOf(key) === 0) this.show(key, ts);
  }

  private sourceOf({ key, value }: Written): Ts {
    return this.versions.findLast((each) => each.key === key && each.value === value)?.ts ?? TS_ZERO;
  }

  /**
   * Returns the ts of the upstream delete that a downstream lock stands for. Deletes cannot be told apart by value, so this picks the
   * oldest that the downstream does not show yet.
   */
  private nextDeletion(key: string): Ts {
    const downstreamTs = this.shownOf(key) as Ts;
    return (
      this.versions.find((each) => each.key === key && each.value === null && each.ts > downstreamTs)?.ts ??
      downstreamTs
    );
  }

  private shownOf(key: string): number {
    return this.downstreamTsByKey.get(this.shared.keys.idOf(key));
  }

  private show(key: string, ts: Ts): void {
    this.downstreamTsByKey.set(this.shared.keys.idOf(key), ts);
    this.applied = maxTs(this.applied, ts);
    this.changes++;
  }

  /**
   * Forgets the writes that have reached the downstream for good. Runs only when the list of writes has doubled, so that a stalled
   * changefeed adds no cost per write.
   */
  private tidy(horizon: Ts): void {
    const isUnsettled = ({ key, ts }: AckedWrite | Written): boolean =>
      ts > horizon || ts > this.shownOf(key);
    const unsettledUnits = new Set(this.acked.filter(isUnsettled).map(({ unit }) => unit));
    this.acked = this.acked.filter(({ unit }) => unsettledUnits.has(unit));
    const settledVersions = new Map(
      this.versions.filter((each) => !isUnsettled(each)).map((each) => [each.key, each]),
    );
    this.versions = [...settledVersions.values(), ...this.versions.filter(isUnsettled)];
    this.tidyAt = Math.max(TIDY_FROM, 2 * this.acked.length);
  }
}
