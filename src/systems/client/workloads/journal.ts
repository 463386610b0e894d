import type { Rng } from '../../../base/rng.ts';

import { decodeJob, tablesAfter } from '../../../model/catalogue.ts';
import { jobKey, recordKey } from '../../../model/record-key.ts';
import { ACCOUNTS, encodeRow } from '../../../model/table-row.ts';
import type { Table } from '../../../model/table-row.ts';
import type { WorkloadStatement } from '../../../model/words/workloads.ts';
import { exponential } from '../../../sim/draw.ts';
import type { TxnWork } from '../../tikv-client/txn/work.ts';
import type { Ending } from '../operation.ts';
import type { TxnSpec } from '../operations/txn-program.ts';
import type { OpSpec } from '../slot.ts';
import { DONE, Workload } from '../workload.ts';
import type { Move, WorkloadBase, WorkloadPlace } from '../workload.ts';

/** Inserts, updates and deletes in all tables but the accounts, by a schema that it reloads now and then, as a TiDB server does. */
export interface JournalSpec extends WorkloadBase {
  readonly kind: 'journal';
  readonly rows: number;
  readonly deletePercent: number;
  /** 0: never. */
  readonly endAtUs: number;
  readonly thinkUs: number;
  readonly reloadUs: number;
  readonly lockTtlMs: number;
  readonly asyncCommit: boolean;
}

const AMOUNT_MAX = 100;

export class JournalWorkload extends Workload {
  readonly total = 0;
  private tables: readonly Table[];
  private version = 0;
  /** Infinity while a thread reloads: the others write on, so a lock in the job table does not stop them. */
  private reloadAtUs = 0;
  private reloadedAtUs = 0;

  constructor(
    private readonly spec: JournalSpec,
    place: WorkloadPlace,
  ) {
    super(spec, place);
    this.tables = (place.tables ?? []).filter(({ id }) => id !== ACCOUNTS.id);
  }

  get says(): WorkloadStatement {
    return ['workload.journal', this.threads, this.spec.rows];
  }

  next(thread: number, made: number, nowUs: number, rng: () => Rng): Move {
    const { spec } = this;
    if (this.stopped || (spec.endAtUs > 0 && nowUs >= spec.endAtUs)) return DONE;
    const chance = rng();
    const table = this.tables[chance.below(Math.max(1, this.tables.length))];
    if (table === undefined || nowUs >= this.reloadAtUs) return this.reload(nowUs);
    const handles = [...new Set([chance.below(spec.rows), chance.below(spec.rows)])].toSorted(
      (a, b) => a - b,
    );
    const note = `${this.place.run}.${this.place.firstThread + thread}.${made}`;
    const rows = handles.map(() => ({
      value: encodeRow(
        table,
        table.columns.map(({ type }) => (type === 'int' ? chance.below(AMOUNT_MAX) : note)),
      ),
      deletes: chance.below(100) < spec.deletePercent,
    }));
    const reads = handles.map((handle) => recordKey(table.id, handle));
    return this.move({
      purpose: ['journal.write', rows.length, table.name],
      reads,
      program: { type: 'rows', rows },
    });
  }

  nextDueUs(_dueUs: number, nowUs: number, rng: () => Rng): number {
    return this.spec.thinkUs === 0 ? nowUs : nowUs + exponential(rng(), this.spec.thinkUs);
  }

  override onEnded(_thread: number, op: OpSpec, how: Ending, result: object | null): void {
    if ((op as TxnSpec).program.type !== 'read') return;
    const [value = null] = how === 'acked' ? (result as TxnWork).values : [];
    const job = value === null ? null : decodeJob(value);
    // After one job it looks for the next at once.
    this.reloadAtUs = this.reloadedAtUs + (job === null ? this.spec.reloadUs : 0);
    if (job?.version !== this.version + 1) return;
    this.version = job.version;
    this.tables = tablesAfter(this.tables, job).filter(({ id }) => id !== ACCOUNTS.id);
  }

  override clone(): Workload {
    const { tables, version, reloadAtUs, reloadedAtUs } = this;
    return Object.assign(super.clone(), { tables, version, reloadAtUs, reloadedAtUs });
  }

  protected fresh(place: WorkloadPlace): Workload {
    return new JournalWorkload(this.spec, place);
  }

  private reload(nowUs: number): Move {
    this.reloadAtUs = Infinity;
    this.reloadedAtUs = nowUs;
    return this.move({
      purpose: ['ddl.reload'],
      reads: [jobKey(this.version + 1)],
      program: { type: 'read' },
    });
  }

  private move(what: Pick<TxnSpec, 'purpose' | 'reads' | 'program'>): Move {
    const { lockTtlMs, asyncCommit } = this.spec;
    const op: TxnSpec = { op: 'txn', ...what, lockTtlMs, asyncCommit, keepAlive: false };
    return { type: 'op', op };
  }
}
