import type { ChangefeedDdlFields } from './events/ddl.ts';
import { APPEND_LIST_TABLE_ID } from './record-key.ts';
import { ACCOUNTS_TABLE, INITIAL_COLUMNS } from './table-row.ts';
import type { Table } from './table-row.ts';
import type { Ts } from './ts.ts';

/** These fields describe a table that exists from the start of the run. */
export interface TableSpec {
  /** The table's name without its database, which is always `bank`. */
  readonly name: string;
  /** The number of rows that building an index has to process. These rows cannot be read. */
  readonly rows?: number;
}

export const DDL_OPS = [
  'addColumn',
  'dropColumn',
  'addIndex',
  'createTable',
  'truncateTable',
  'renameTable',
  'dropTable',
] as const;
export type DdlOp = (typeof DDL_OPS)[number];

/** A schema change, as its row in the job table has it (TiDB: Job and its BinlogInfo). */
export interface DdlJob {
  /** The schema version. Jobs are numbered as they are submitted, and those of different tables may commit in another order. */
  readonly version: number;
  readonly op: DdlOp;
  /** The column that is added, dropped or indexed. */
  readonly column?: string;
  /** The table before the job; null if the job creates it. */
  readonly before: Table | null;
  /** The table after the job; null if the job drops it. After TRUNCATE the table has a new id. */
  readonly after: Table | null;
  /** The other tables of a multi-table RENAME, in order. Each takes the next schema version. */
  readonly more?: readonly Pick<DdlJob, 'before' | 'after'>[];
}

/** A DDL job whose row was committed at `ts`. Data rows with the same commit ts are ordered before the job. */
export interface CommittedDdlJob extends DdlJob {
  readonly ts: Ts;
}

/** The schema history: every definition that any table ever had. Immutable. */
export interface Catalogue {
  readonly initial: readonly Table[];
  /** The finished DDL jobs, ascending by ts. A multi-table RENAME appears as one job for each table. */
  readonly jobs: readonly CommittedDdlJob[];
}

/** The catalogue of a scenario without `cluster.tables`: only the accounts table. */
export const ACCOUNTS_ONLY_CATALOGUE: Catalogue = { initial: [ACCOUNTS_TABLE], jobs: [] };

export function qualifiedTableName(name: string): string {
  return `bank.${name}`;
}

/** Returns the tables that a run starts with. The accounts table always exists; `specs` lists it only to set its `rows`. */
export function initialTables(specs: readonly TableSpec[] = []): readonly Table[] {
  const tables = [ACCOUNTS_TABLE];
  for (const { name, rows } of specs) {
    const size = rows === undefined ? {} : { rows };
    if (qualifiedTableName(name) === ACCOUNTS_TABLE.name) tables[0] = { ...ACCOUNTS_TABLE, ...size };
    else
      tables.push({
        id: APPEND_LIST_TABLE_ID + tables.length,
        name: qualifiedTableName(name),
        columns: INITIAL_COLUMNS,
        ...size,
      });
  }
  return tables;
}

export function encodeJob(job: DdlJob): string {
  return JSON.stringify(job);
}

export function decodeJob(value: string): DdlJob {
  return JSON.parse(value) as DdlJob;
}

/** Splits a multi-table RENAME into one job for each table, which is how a changefeed executes it (tiflow: cdc/entry/schema_storage.go). */
export function splitIntoSingleTableJobs({ more = [], ...first }: DdlJob): readonly DdlJob[] {
  return [first, ...more.map((step, i) => ({ ...first, ...step, version: first.version + 1 + i }))];
}

export function lastSchemaVersionOf({ version, more = [] }: DdlJob): number {
  return version + more.length;
}

/** Returns the catalogue with `job` committed at `ts`. Adding the same job again changes nothing. */
export function withCommittedJob(catalogue: Catalogue, job: DdlJob, ts: Ts): Catalogue {
  if (catalogue.jobs.some(({ version }) => version === job.version)) return catalogue;
  const committedJobs = splitIntoSingleTableJobs(job).map((step) => ({
    ...step,
    ts,
    after: step.after && { ...step.after, changedTs: ts },
  }));
  return { ...catalogue, jobs: [...catalogue.jobs, ...committedJobs].toSorted((a, b) => a.ts - b.ts) };
}

/** Returns the tables after `job` has run, ascending by id. */
export function tablesAfterDdlJob(tables: readonly Table[], job: DdlJob): readonly Table[] {
  if (job.more !== undefined) return splitIntoSingleTableJobs(job).reduce(tablesAfterDdlJob, tables);
  const { before, after } = job;
  const otherTables = tables.filter(({ id }) => id !== before?.id);
  return after === null ? otherTables : [...otherTables, after].toSorted((a, b) => a.id - b.id);
}

/** Returns the id of every table so far, including dropped tables. */
export function tableIdsOf({ initial, jobs }: Catalogue): number[] {
  return [...new Set([...initial, ...jobs.flatMap(({ after }) => after ?? [])].map(({ id }) => id))];
}

/** Returns the tables as they are after all DDL jobs up to and including `ts`. */
export function tablesAt({ initial, jobs }: Catalogue, ts: number): readonly Table[] {
  return jobs.filter((job) => job.ts <= ts).reduce(tablesAfterDdlJob, initial);
}

/** Returns a table's definition after all DDL jobs up to and including `ts`; null before it is created, and once it is dropped or truncated. */
export function tableAt({ initial, jobs }: Catalogue, id: number, ts: number): Table | null {
  const last = jobs.findLast((job) => job.ts <= ts && jobTouchesTable(job, id));
  if (last === undefined) return initial.find((table) => table.id === id) ?? null;
  return last.after?.id === id ? last.after : null;
}

/** The newest definition of the table with this id, also if it was dropped or truncated since. */
export function lastTableDefinition({ initial, jobs }: Catalogue, id: number): Table | undefined {
  return jobs.findLast(({ after }) => after?.id === id)?.after ?? initial.find((table) => table.id === id);
}

/**
 * Names a span after its table: `bank.journal` for `[t3_r0, t4_r0)`, and the name plus the range for any other span that starts in the
 * table. Null without a catalogue, or if the span starts in none of its tables.
 */
export function nameOfSpan(catalogue: Catalogue | undefined, span: string): string | null {
  const id = Number(/^\[t(\d+)_r/.exec(span)?.[1]);
  const table = catalogue && lastTableDefinition(catalogue, id);
  if (table === undefined) return null;
  return span === `[t${id}_r0, t${id + 1}_r0)` ? table.name : `${table.name} ${span}`;
}

function jobTouchesTable({ before, after }: DdlJob, id: number): boolean {
  return before?.id === id || after?.id === id;
}

/** The job that dropped or truncated the table with this id, if one did. */
export function jobThatEndedTable({ jobs }: Catalogue, id: number): CommittedDdlJob | undefined {
  return jobs.find(({ before, after }) => before?.id === id && after?.id !== id);
}

/** True if the job creates a table id, which no span replicates yet (CREATE or TRUNCATE). */
export function createsTableId({ before, after }: DdlJob): boolean {
  return after !== null && after.id !== before?.id;
}

/** True if the operation introduces a table name (CREATE or RENAME), so that every table must wait for it. */
export function isGlobalBarrier(op: DdlOp): boolean {
  return op === 'createTable' || op === 'renameTable';
}

const DDL_VERBS: Readonly<Record<DdlOp, string>> = {
  addColumn: 'ADD COLUMN',
  dropColumn: 'DROP COLUMN',
  addIndex: 'ADD INDEX',
  createTable: 'CREATE TABLE',
  truncateTable: 'TRUNCATE TABLE',
  renameTable: 'RENAME TABLE',
  dropTable: 'DROP TABLE',
};

export function ddlVerbOf(op: DdlOp): string {
  return DDL_VERBS[op];
}

/** Returns the verb and table by which messages name a DDL job, such as `ADD INDEX` and `bank.journal`. */
export function ddlVerbAndTable({ op, before, after }: DdlJob): readonly [verb: string, table: string] {
  return [DDL_VERBS[op], (before ?? after)?.name ?? ''];
}

/** Returns the pseudo changefeed id under which a capture subscribes to the DDL job table. A real changefeed id has no slash. */
export function ddlSubscriptionIdOf(changefeed: string): string {
  return `${changefeed}/ddl`;
}

export function isDdlSubscriptionId(name: string): boolean {
  return name.endsWith('/ddl');
}

/** Returns the fields by which trace events identify a DDL job of a changefeed. */
export function changefeedDdlFields(changefeed: string, job: CommittedDdlJob): ChangefeedDdlFields {
  const [verb, table] = ddlVerbAndTable(job);
  return { changefeed, version: job.version, verb, table, ts: job.ts };
}
