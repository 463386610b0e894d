import { lastTableDefinition, tableAt } from '../../model/catalogue.ts';
import type { Catalogue, CommittedDdlJob } from '../../model/catalogue.ts';
import type { TablesRow } from '../../model/frame.ts';
import type { ChangefeedId } from '../../model/ids.ts';
import { encodeRawKey } from '../../model/key.ts';
import { recordKey, tableOfKey } from '../../model/record-key.ts';
import { writesToTikv } from '../../model/sink-uri.ts';
import { filterAccepts, filterAcceptsJob } from '../../model/table-filter.ts';
import type { TableFilter } from '../../model/table-filter.ts';
import type { Table } from '../../model/table-row.ts';
import type { EventOf, TraceEvent } from '../../model/trace.ts';

/** A table filter, which applies to the changes after `fromTs`: the checkpoint at which an operator set it. */
interface Period {
  readonly fromTs: number;
  readonly filter: TableFilter;
}

type RangeAndFilter = Pick<EventOf<'ddl.followed'>, 'startKey' | 'endKey' | 'filter'>;

/** The key range and the filters that an operator has given a changefeed. The keys are encoded. */
interface Scope {
  readonly startKey: string;
  readonly endKey: string;
  /**
   * The changefeed's table filters over time, by ascending `fromTs`. The newest has `fromTs` Infinity until the changefeed status that was
   * written with it has reached etcd.
   */
  readonly periods: readonly Period[];
  /** Every table filter that the changefeed has had. */
  readonly filters: readonly TableFilter[];
  /** False before the changefeed is created, and after it is removed: a new changefeed may then take its name. */
  readonly exists: boolean;
}

/**
 * Which rows and schema changes each changefeed must replicate, in a document with tables. This follows from the requested range and filter
 * and from upstream's catalogue, never from what captures subscribe to. The maps are replaced, never mutated, so that clones share them.
 */
export class ReplicatedTables {
  private scopes: ReadonlyMap<ChangefeedId, Scope>;
  private withNonTikvSink: readonly ChangefeedId[] = [];

  /** `planned` has the changefeeds that the scenario defines. */
  constructor(
    private readonly upstream: { readonly catalogue: Catalogue },
    planned: readonly (RangeAndFilter & { readonly id: ChangefeedId })[] = [],
  ) {
    this.scopes = new Map(planned.map((each) => [each.id, scopeOf(each, false)]));
  }

  /** Everything that this object's answers depend on, for use as a cache key: each element is replaced when it changes. */
  get inputs(): readonly unknown[] {
    return [this.scopes, this.withNonTikvSink, this.upstream.catalogue];
  }

  /** Tracks the changefeeds' table filters and sinks. Call with each trace event, before any check sees it. */
  observe(event: TraceEvent): void {
    switch (event.kind) {
      case 'ddl.followed':
        this.onFollowed(event);
        return;
      case 'changefeed.writes-to':
        this.withNonTikvSink = this.withNonTikvSink.filter((id) => id !== event.changefeed);
        if (!writesToTikv(event.sink)) this.withNonTikvSink = [...this.withNonTikvSink, event.changefeed];
        return;
      case 'changefeed.persisted':
      case 'changefeed.overwritten':
        this.onCheckpoint(event);
        return;
      case 'changefeed.state-changed': {
        const scope = this.scopes.get(event.changefeed);
        if (scope === undefined || event.state !== 'removed') return;
        this.set(event.changefeed, { ...scope, exists: false });
        this.withNonTikvSink = this.withNonTikvSink.filter((id) => id !== event.changefeed);
        return;
      }
      default:
    }
  }

  /**
   * True if the changefeed must replicate the change of a row that was committed at `ts`. Null for a raw key or an unknown changefeed, and
   * in a document without tables.
   */
  row(changefeed: ChangefeedId, key: string, ts: number): boolean | null {
    const scope = this.scopes.get(changefeed);
    const id = scope === undefined ? 0 : tableOfKey(key);
    if (scope === undefined || id === 0) return null;
    const encodedKey = encodeRawKey(key);
    if (encodedKey < scope.startKey || (scope.endKey !== '' && encodedKey >= scope.endKey)) return false;
    const filter = filterAt(scope, ts);
    return filter === undefined || filterAccepts(filter, this.nameAt(id, ts));
  }

  /** True if the changefeed must replicate the changes committed at `ts` to a table with this id and name. */
  table(changefeed: ChangefeedId, { id, name }: Table, ts: number): boolean {
    const scope = this.scopes.get(changefeed);
    return scope !== undefined && overlaps(scope, id) && filterAccepts(filterAt(scope, ts), name);
  }

  /**
   * True if the changefeed must replicate this schema change. One exactly at the checkpoint where the filter was changed counts only if
   * both filters accept it.
   */
  job(changefeed: ChangefeedId, job: CommittedDdlJob): boolean {
    const scope = this.scopes.get(changefeed);
    return (
      scope !== undefined &&
      [job.before, job.after].some((table) => table !== null && overlaps(scope, table.id)) &&
      [job.ts, job.ts + 1].every((ts) => filterAcceptsJob(filterAt(scope, ts), job))
    );
  }

  /**
   * True if no filter that the changefeed ever had accepts this table name. Old filters count because rows can be in flight, or beyond the
   * checkpoint, when a filter is changed.
   */
  neverChose(changefeed: ChangefeedId, name: string): boolean {
    return this.scopes.get(changefeed)?.filters.every((filter) => !filterAccepts(filter, name)) === true;
  }

  /** Returns the checkpoint at which a change of filter last added this row's table to the changefeed; 0 if none did. */
  takenInAt(changefeed: ChangefeedId, key: string): number {
    const periods = this.scopes.get(changefeed)?.periods ?? [];
    const takesIn = ({ fromTs, filter }: Period, i: number) => {
      const name = this.nameAt(tableOfKey(key), fromTs + 1);
      return i > 0 && filterAccepts(filter, name) && !filterAccepts(periods[i - 1]?.filter, name);
    };
    return periods.findLast(takesIn)?.fromTs ?? 0;
  }

  /**
   * True if the table filter of `changefeed` excludes this row. If `changefeed` is null: true if there are changefeeds to the downstream
   * cluster, and all their filters exclude the row.
   */
  leaveOut(changefeed: ChangefeedId | null, key: string, ts: number): boolean {
    const id = this.scopes.size === 0 ? 0 : tableOfKey(key);
    if (id === 0) return false;
    const writers = [...this.scopes].filter(([each, { exists }]) =>
      changefeed === null ? exists && !this.withNonTikvSink.includes(each) : each === changefeed,
    );
    const name = this.nameAt(id, ts);
    return writers.length > 0 && writers.every(([, scope]) => !filterAccepts(filterAt(scope, ts), name));
  }

  /** The current filter of each changefeed that has one. */
  get filters(): TablesRow['filters'] {
    return [...this.scopes].flatMap(([changefeed, { filters, exists }]) => {
      const rules = filters.at(-1);
      return rules === undefined || !exists ? [] : [{ changefeed, rules }];
    });
  }

  /** True if no changefeed has to replicate this change of a row. Always false in a document without tables. */
  nobodyOwes(key: string, ts: number): boolean {
    const allScopes = [...this.scopes];
    return (
      allScopes.length > 0 &&
      allScopes.every(([id, { exists }]) => !exists || this.row(id, key, ts) === false)
    );
  }

  hasFilter(changefeed: ChangefeedId): boolean {
    return this.scopes.get(changefeed)?.filters.some((filter) => filter !== undefined) === true;
  }

  /** True if at least one of two changefeeds has had a filter, and they now share none of the tables that have existed so far. */
  areApart(a: ChangefeedId, b: ChangefeedId): boolean {
    const { initial, jobs } = this.upstream.catalogue;
    const tables = [...initial, ...jobs.flatMap(({ after }) => after ?? [])];
    return (
      (this.hasFilter(a) || this.hasFilter(b)) &&
      !tables.some((table) => this.table(a, table, Infinity) && this.table(b, table, Infinity))
    );
  }

  /** Returns the table name that a changefeed's filter sees for a row of this table committed at `ts`. */
  nameAt(id: number, ts: number): string {
    const { catalogue } = this.upstream;
    return (tableAt(catalogue, id, ts - 1) ?? lastTableDefinition(catalogue, id))?.name ?? '';
  }

  clone(upstream: { readonly catalogue: Catalogue }): ReplicatedTables {
    const copy = new ReplicatedTables(upstream);
    copy.scopes = this.scopes;
    copy.withNonTikvSink = this.withNonTikvSink;
    return copy;
  }

  private onFollowed(event: EventOf<'ddl.followed'>): void {
    const { changefeed, filter } = event;
    const knownScope = this.scopes.get(changefeed);
    if (knownScope?.exists !== true) this.set(changefeed, scopeOf(event, true));
    else if (String(filter) !== String(knownScope.filters.at(-1)))
      this.set(changefeed, {
        ...knownScope,
        periods: [...knownScope.periods, { fromTs: Infinity, filter }],
        filters: [...knownScope.filters, filter],
      });
  }

  /**
   * Sets the timestamp from which a changefeed's newest table filter applies: the checkpoint that is stored with the filter, or an earlier
   * one that an operator sets.
   */
  private onCheckpoint(event: EventOf<'changefeed.persisted' | 'changefeed.overwritten'>): void {
    const { kind, changefeed, checkpoint } = event;
    const scope = this.scopes.get(changefeed);
    const newestPeriod = scope?.periods.at(-1);
    if (scope === undefined || newestPeriod === undefined || newestPeriod.fromTs <= checkpoint) return;
    if (kind === 'changefeed.persisted' && newestPeriod.fromTs !== Infinity) return;
    const earlierPeriods = scope.periods.filter(({ fromTs }) => fromTs < checkpoint);
    this.set(changefeed, { ...scope, periods: [...earlierPeriods, { ...newestPeriod, fromTs: checkpoint }] });
  }

  private set(changefeed: ChangefeedId, scope: Scope): void {
    this.scopes = new Map(this.scopes).set(changefeed, scope);
  }
}

function scopeOf({ startKey, endKey, filter }: RangeAndFilter, exists: boolean): Scope {
  return {
    startKey: startKey && encodeRawKey(startKey),
    endKey: endKey && encodeRawKey(endKey),
    periods: [{ fromTs: 0, filter }],
    filters: [filter],
    exists,
  };
}

function filterAt({ periods }: Scope, ts: number): TableFilter {
  return (periods.findLast(({ fromTs }) => fromTs < ts) ?? periods[0])?.filter;
}

function overlaps({ startKey, endKey }: Scope, table: number): boolean {
  return (
    startKey < encodeRawKey(recordKey(table + 1, 0)) &&
    (endKey === '' || endKey > encodeRawKey(recordKey(table, 0)))
  );
}
