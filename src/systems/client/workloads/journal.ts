import type { Rng } from '../../../base/rng.ts';
import { decodeJob, lastSchemaVersionOf, tablesAfterDdlJob } from '../../../model/catalogue.ts';
import { ddlJobKey, recordKey } from '../../../model/record-key.ts';
import { tablesPassingFilter } from '../../../model/table-filter.ts';
import { ACCOUNTS_TABLE, encodeRow } from '../../../model/table-row.ts';
import type { Table } from '../../../model/table-row.ts';
import type { TxnMode } from '../../../model/txn.ts';
import type { WorkloadStatement } from '../../../model/words/workloads.ts';
import type { TxnWork } from '../../tikv-client/txn/work.ts';
import type { Ending } from '../operation.ts';
import type { TxnSpec } from '../operations/txn-program.ts';
import type { OpSpec } from '../client-thread.ts';
import { DONE, Workload } from '../workload.ts';
import type { ThreadStep, WorkloadBase, WorkloadContext } from '../workload.ts';

/** The journal workload. It inserts, updates and deletes rows, using a schema that it reloads periodically, as a TiDB server does. */
export interface JournalSpec extends WorkloadBase {
  readonly kind: 'journal';
  /** The filter rules that select the tables, by default all. The accounts table is always left out. */
  readonly tables?: readonly string[];
  readonly rows: number;
  readonly deletePercent: number;
  /** The time at which the workload ends, or 0 for never. */
  readonly endAtUs: number;
  readonly thinkUs: number;
  readonly reloadUs: number;
  readonly lockTtlMs: number;
  readonly asyncCommit: boolean;
  readonly mode: TxnMode;
  readonly onePc: boolean;
}

const AMOUNT_MAX = 100;

export class JournalWorkload extends Workload {
  readonly total = 0;
  private tables: readonly Table[];
  private version = 0;
  /**
   * The time of the next schema reload, or Infinity while one thread is reloading. The other threads keep writing meanwhile, so a lock in
   * the DDL job table does not stop them.
   */
  private reloadAtUs = 0;
  private reloadedAtUs = 0;
  /**
   * The result of a schema reload, which looks for a new DDL job. It is kept until the reloading thread picks its next operation. The
   * thread does so without a pause, since a reload is not a statement of the application.
   */
  private reloaded: 'found a job' | 'up to date' | null = null;

  constructor(
    private readonly spec: JournalSpec,
    place: WorkloadContext,
  ) {
    super(spec, place);
    this.tables = place.tables ?? [];
  }

  get says(): WorkloadStatement {
    const { rows, tables } = this.spec;
    return tables === undefined
      ? ['workload.journal', this.threads, rows]
      : ['workload.journal-of', this.threads, rows, tables.join(', ')];
  }

  next(thread: number, opsStarted: number, nowUs: number, rng: () => Rng): ThreadStep {
    const { spec, reloaded, ownTables } = this;
    this.reloaded = null;
    if (this.isOver(spec.endAtUs, nowUs)) return DONE;
    const random = rng();
    const table = ownTables[random.below(Math.max(1, ownTables.length))];
    // A reload that takes longer than `reloadUs` must not keep the thread from writing.
    if (table === undefined || (nowUs >= this.reloadAtUs && reloaded !== 'up to date'))
      return this.reload(nowUs);
    const handles = [...new Set([random.below(spec.rows), random.below(spec.rows)])].toSorted(
      (a, b) => a - b,
    );
    const note = `${this.context.run}.${this.context.firstThread + thread}.${opsStarted}`;
    const rows = handles.map(() => ({
      value: encodeRow(
        table,
        table.columns.map(({ type }) => (type === 'int' ? random.below(AMOUNT_MAX) : note)),
      ),
      deletes: random.below(100) < spec.deletePercent,
    }));
    const reads = handles.map((handle) => recordKey(table.id, handle));
    return this.move({
      purpose: ['journal.write', rows.length, table.name],
      reads,
      program: { type: 'rows', rows },
      mode: spec.mode,
    });
  }

  override nextDueUs(thread: number, dueUs: number, nowUs: number, rng: () => Rng): number {
    if (this.reloaded === 'up to date' && this.ownTables.length === 0) {
      this.reloaded = null;
      return nowUs + this.spec.reloadUs;
    }
    return this.reloaded === null ? super.nextDueUs(thread, dueUs, nowUs, rng) : nowUs;
  }

  override onEnded(_thread: number, op: OpSpec, how: Ending, result: object | null): void {
    if ((op as TxnSpec).program.type !== 'read') return;
    const [value = null] = how === 'acked' ? (result as TxnWork).values : [];
    const job = value === null ? null : decodeJob(value);
    this.reloaded = job === null ? 'up to date' : 'found a job';
    // After a schema reload finds a DDL job, the next reload is due at once, since more jobs may follow.
    this.reloadAtUs = this.reloadedAtUs + (job === null ? this.spec.reloadUs : 0);
    if (job?.version !== this.version + 1) return;
    this.version = lastSchemaVersionOf(job);
    this.tables = tablesAfterDdlJob(this.tables, job);
  }

  override clone(): Workload {
    const { tables, version, reloadAtUs, reloadedAtUs } = this;
    return Object.assign(super.clone(), { tables, version, reloadAtUs, reloadedAtUs });
  }

  protected override mustContinue(): boolean {
    return this.reloaded !== null;
  }

  protected fresh(place: WorkloadContext): Workload {
    return new JournalWorkload(this.spec, place);
  }

  /** The tables that the workload writes to. Like an application, it selects them by name, so a rename can remove a table or add one. */
  private get ownTables(): readonly Table[] {
    return tablesPassingFilter(this.spec.tables, this.tables).filter(({ id }) => id !== ACCOUNTS_TABLE.id);
  }

  private reload(nowUs: number): ThreadStep {
    this.reloadAtUs = Infinity;
    this.reloadedAtUs = nowUs;
    return this.move({
      purpose: ['ddl.reload'],
      reads: [ddlJobKey(this.version + 1)],
      program: { type: 'read' },
    });
  }

  private move(what: Pick<TxnSpec, 'purpose' | 'reads' | 'program' | 'mode'>): ThreadStep {
    const { lockTtlMs, asyncCommit, onePc } = this.spec;
    const op: TxnSpec = { op: 'txn', ...what, lockTtlMs, asyncCommit, onePc, keepAlive: false };
    return { type: 'op', op };
  }
}
