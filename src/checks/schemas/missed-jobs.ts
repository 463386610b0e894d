import { ddlVerbAndTable, tablesAt } from '../../model/catalogue.ts';
import type { Catalogue, CommittedDdlJob } from '../../model/catalogue.ts';
import type { ChangefeedId } from '../../model/ids.ts';
import { DEFAULT_SINK } from '../../model/sink-uri.ts';
import type { Table } from '../../model/table-row.ts';
import type { TraceEvent } from '../../model/trace.ts';
import { formatFirstKeys } from '../../model/verdict.ts';
import type { CausingCommand, Caveat } from '../../model/verdict.ts';
import type { SharedCheckState } from '../shared/shared-state.ts';
import type { TargetBacklog } from '../check.ts';
import { sinkTargetOf } from '../shared/forfeited-guarantees.ts';

/** The id, columns and indexes of each table, by table name. */
type Tables = ReadonlyMap<string, readonly string[]>;

/** A changefeed for as long as it writes to one target. */
interface Writer {
  readonly target: string;
  /** The changefeed replicates the schema changes after this timestamp. Null until etcd has its next status. */
  readonly fromTs: number | null;
}

interface Target {
  /**
   * The start ts of the first changefeed that wrote to this destination. The destination's tables began as copies of upstream's at that
   * time.
   */
  readonly baseTs: number;
  readonly got: ReadonlySet<number>;
  /**
   * The schema changes that the target missed, by schema version, each with the changefeed that skipped it and the command that caused
   * that.
   */
  readonly missed: ReadonlyMap<
    number,
    { readonly changefeed: ChangefeedId; readonly cause: CausingCommand | null }
  >;
}

/**
 * Tracks the schema changes that a target will never get, because an operator let its changefeed begin after them or filtered their table
 * out. Its maps are replaced, never mutated, so that clones share them.
 */
export class MissedDdlJobs {
  constructor(
    private readonly shared: SharedCheckState,
    private writers: ReadonlyMap<ChangefeedId, Writer> = new Map(),
    private targets: ReadonlyMap<string, Target> = new Map(),
  ) {}

  observe(event: TraceEvent): void {
    if (!('changefeed' in event)) return;
    const id = event.changefeed;
    const writer = this.writers.get(id);
    if (event.kind === 'changefeed.writes-to' || (event.kind === 'ddl.followed' && writer === undefined)) {
      const target = sinkTargetOf(event.kind === 'ddl.followed' ? DEFAULT_SINK : event.sink);
      if (target !== writer?.target) this.writers = new Map(this.writers).set(id, { target, fromTs: null });
    }
    if (writer === undefined) return;
    if (event.kind === 'changefeed.state-changed' && event.state === 'removed')
      this.writers = new Map([...this.writers].filter(([each]) => each !== id));
    else if (event.kind === 'ddl.applied' || event.kind === 'ddl.finished') this.onGot(writer, event.version);
    else if (event.kind === 'changefeed.overwritten' || event.kind === 'changefeed.persisted') {
      const isFreshStart = event.kind === 'changefeed.overwritten' || writer.fromTs === null;
      if (isFreshStart) this.writers = new Map(this.writers).set(id, { ...writer, fromTs: event.checkpoint });
      if (writer.target !== 'blackhole') this.onCheckpoint(id, writer.target, event.checkpoint);
    }
  }

  caveats(check: string): Caveat[] {
    return [...this.targets].flatMap(([name, { missed }]): Caveat[] => {
      const newestMissedJob = [...missed.values()].at(-1);
      if (newestMissedJob === undefined) return [];
      const jobs = this.catalogue.jobs.filter(({ version }) => missed.has(version));
      const jobListText = formatFirstKeys(
        jobs.map((job) => ddlVerbAndTable(job).join(' ')),
        jobs.length,
      );
      return [
        {
          id: `${check}/missed/${name}`,
          kind: 'damage',
          check,
          cause: newestMissedJob.cause,
          size: jobs.length,
          unit: 'changes',
          keys: [],
          says: ['damage.ddl-skipped', newestMissedJob.changefeed, jobs.length, jobListText],
        },
      ];
    });
  }

  arrivals(): TargetBacklog[] {
    return [...this.writers].flatMap(([changefeed, writer]) => {
      const target = this.targets.get(writer.target);
      return target === undefined || target.missed.size === 0
        ? []
        : { changefeed, wrongTables: wrongTables(this.catalogue, target) };
    });
  }

  clone(shared: SharedCheckState): MissedDdlJobs {
    return new MissedDdlJobs(shared, this.writers, this.targets);
  }

  private get catalogue(): Catalogue {
    return this.shared.writes.catalogue;
  }

  private onGot({ target: name }: Writer, version: number): void {
    const target = this.targets.get(name);
    if (target === undefined) return;
    const missedJobs = new Map([...target.missed].filter(([each]) => each !== version));
    this.targets = new Map(this.targets).set(name, {
      ...target,
      got: new Set(target.got).add(version),
      missed: missedJobs,
    });
  }

  private onCheckpoint(id: ChangefeedId, name: string, checkpoint: number): void {
    const { forfeited } = this.shared;
    const target: Target = this.targets.get(name) ?? {
      baseTs: checkpoint,
      got: new Set(),
      missed: new Map(),
    };
    const passedJobs = this.catalogue.jobs.filter(
      (job) =>
        job.ts > target.baseTs &&
        job.ts < checkpoint &&
        !target.got.has(job.version) &&
        !target.missed.has(job.version) &&
        this.isNeeded(id, job, target) &&
        !this.isOnItsWay(name, job),
    );
    if (passedJobs.length === 0 && this.targets.has(name)) return;
    const cause =
      forfeited.newestSkip(id) ??
      forfeited.command('updateChangefeed', id) ??
      forfeited.command('createChangefeed', id);
    const missedJobs = new Map([
      ...target.missed,
      ...passedJobs.map(({ version }) => [version, { changefeed: id, cause }] as const),
    ]);
    this.targets = new Map(this.targets).set(name, { ...target, missed: missedJobs });
  }

  /**
   * True if a changefeed's destination needs this DDL job. That includes a job on a replicated table from a time when the filter excluded
   * the table. A table that is new to the destination starts with its current schema.
   */
  private isNeeded(id: ChangefeedId, job: CommittedDdlJob, { baseTs }: Target): boolean {
    const { replicated } = this.shared;
    const { after } = job;
    return (
      replicated.job(id, job) ||
      (after !== null && [baseTs + 1, Infinity].every((ts) => replicated.table(id, after, ts)))
    );
  }

  /** True if some changefeed to this destination must still deliver the DDL job. It would be a violation if the job then never arrived. */
  private isOnItsWay(target: string, job: CommittedDdlJob): boolean {
    return [...this.writers].some(
      ([id, writer]) =>
        writer.target === target &&
        job.ts > (writer.fromTs ?? Infinity) &&
        this.shared.replicated.job(id, job),
    );
  }
}

/**
 * Returns the names of the target's tables that differ from upstream's because of missed schema changes. Two changes can cancel each other
 * out.
 */
function wrongTables(catalogue: Catalogue, { baseTs, missed }: Target): string[] {
  const laterJobs = catalogue.jobs.filter(({ ts }) => ts > baseTs);
  const base: Tables = new Map(tablesAt(catalogue, baseTs).map((table) => [table.name, partsOf(table)]));
  const upstreamTables = laterJobs.reduce(execute, base);
  const downstreamTables = laterJobs.filter(({ version }) => !missed.has(version)).reduce(execute, base);
  const names = new Set([...upstreamTables.keys(), ...downstreamTables.keys()]);
  return [...names]
    .filter((name) => String(upstreamTables.get(name)) !== String(downstreamTables.get(name)))
    .sort();
}

/** Lists a table's id, columns and indexes, for comparison. The id counts because a table that missed its TRUNCATE keeps its old rows. */
function partsOf({ id, columns, indexes = [] }: Table): readonly string[] {
  return [
    `id ${id}`,
    ...columns.map(({ name }) => `column ${name}`),
    ...indexes.map((name) => `index ${name}`),
  ].sort();
}

/** Applies a schema change to `tables` as a database would: it finds the table by name, and changes only what the statement says. */
function execute(tables: Tables, { before, after }: CommittedDdlJob): Tables {
  const next = new Map(tables);
  const currentParts = before === null ? [] : tables.get(before.name);
  if (currentParts === undefined) return tables;
  if (before !== null) next.delete(before.name);
  if (after === null) return next;
  const [was, partsAfter] = [before === null ? [] : partsOf(before), partsOf(after)];
  const addedParts = partsAfter.filter((part) => !was.includes(part));
  const isReplaced = (part: string) => part.startsWith('id ') && before?.id !== after.id;
  const keptParts = currentParts.filter(
    (part) => !isReplaced(part) && (partsAfter.includes(part) || !was.includes(part)),
  );
  return next.set(after.name, [...new Set([...keptParts, ...addedParts])].sort());
}
