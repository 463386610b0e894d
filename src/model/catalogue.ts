import type { CarriedJob } from './events/ddl.ts';
import { LIST_TABLE } from './record-key.ts';
import { ACCOUNTS, FIRST_COLUMNS } from './table-row.ts';
import type { Table } from './table-row.ts';
import type { Ts } from './ts.ts';

/** A table that a document has from the start. */
export interface TableSpec {
  /** The table's name without its database, which is always `bank`. */
  readonly name: string;
  /** Rows that count when an index is built. Nobody can read them. */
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
  /** Null: it creates the table. */
  readonly before: Table | null;
  /** Null: it drops the table. After TRUNCATE the table has another id. */
  readonly after: Table | null;
  /** The further tables of a RENAME, in their order. Each takes the next version. */
  readonly more?: readonly Pick<DdlJob, 'before' | 'after'>[];
}

/** A job whose row was committed at `ts`. Rows with that very commit ts still come before it. */
export interface DoneJob extends DdlJob {
  readonly ts: Ts;
}

/** Every definition that a table ever had. Frozen. */
export interface Catalogue {
  readonly initial: readonly Table[];
  /** Ascending by ts. A RENAME of several tables is here as its steps. */
  readonly jobs: readonly DoneJob[];
}

/** Of a document without `cluster.tables`. */
export const ACCOUNTS_ONLY: Catalogue = { initial: [ACCOUNTS], jobs: [] };

export function qualified(name: string): string {
  return `bank.${name}`;
}

/** The accounts are always there, and are listed only to give them `rows`. */
export function initialTables(specs: readonly TableSpec[] = []): readonly Table[] {
  const tables = [ACCOUNTS];
  for (const { name, rows } of specs) {
    const size = rows === undefined ? {} : { rows };
    if (qualified(name) === ACCOUNTS.name) tables[0] = { ...ACCOUNTS, ...size };
    else
      tables.push({ id: LIST_TABLE + tables.length, name: qualified(name), columns: FIRST_COLUMNS, ...size });
  }
  return tables;
}

export function encodeJob(job: DdlJob): string {
  return JSON.stringify(job);
}

export function decodeJob(value: string): DdlJob {
  return JSON.parse(value) as DdlJob;
}

/** A RENAME of several tables as one job for each, which is how a changefeed executes it (tiflow: cdc/entry/schema_storage.go). */
export function stepsOf({ more = [], ...first }: DdlJob): readonly DdlJob[] {
  return [first, ...more.map((step, i) => ({ ...first, ...step, version: first.version + 1 + i }))];
}

export function lastVersionOf({ version, more = [] }: DdlJob): number {
  return version + more.length;
}

/** The same job again changes nothing. */
export function withJob(catalogue: Catalogue, job: DdlJob, ts: Ts): Catalogue {
  if (catalogue.jobs.some(({ version }) => version === job.version)) return catalogue;
  const done = stepsOf(job).map((step) => ({
    ...step,
    ts,
    after: step.after && { ...step.after, changedTs: ts },
  }));
  return { ...catalogue, jobs: [...catalogue.jobs, ...done].toSorted((a, b) => a.ts - b.ts) };
}

/** Ascending by id. */
export function tablesAfter(tables: readonly Table[], job: DdlJob): readonly Table[] {
  if (job.more !== undefined) return stepsOf(job).reduce(tablesAfter, tables);
  const { before, after } = job;
  const others = tables.filter(({ id }) => id !== before?.id);
  return after === null ? others : [...others, after].toSorted((a, b) => a.id - b.id);
}

/** Of every table so far, dropped ones included. */
export function tableIdsOf({ initial, jobs }: Catalogue): number[] {
  return [...new Set([...initial, ...jobs.flatMap(({ after }) => after ?? [])].map(({ id }) => id))];
}

/** With the jobs up to and including `ts`. */
export function tablesAt({ initial, jobs }: Catalogue, ts: number): readonly Table[] {
  return jobs.filter((job) => job.ts <= ts).reduce(tablesAfter, initial);
}

/** With the jobs up to and including `ts`; null before the table is created, and once it is dropped or truncated. */
export function tableAt({ initial, jobs }: Catalogue, id: number, ts: number): Table | null {
  const last = jobs.findLast((job) => job.ts <= ts && touches(job, id));
  if (last === undefined) return initial.find((table) => table.id === id) ?? null;
  return last.after?.id === id ? last.after : null;
}

/** The newest definition of the table with this id, also if it was dropped or truncated since. */
export function lastDefinition({ initial, jobs }: Catalogue, id: number): Table | undefined {
  return jobs.findLast(({ after }) => after?.id === id)?.after ?? initial.find((table) => table.id === id);
}

/** `bank.journal` for the span `[t3_r0, t4_r0)`, and both for a part of that table; null for a span of no table. */
export function nameOfSpan(catalogue: Catalogue | undefined, span: string): string | null {
  const id = Number(/^\[t(\d+)_r/.exec(span)?.[1]);
  const table = catalogue && lastDefinition(catalogue, id);
  if (table === undefined) return null;
  return span === `[t${id}_r0, t${id + 1}_r0)` ? table.name : `${table.name} ${span}`;
}

export function touches({ before, after }: DdlJob, id: number): boolean {
  return before?.id === id || after?.id === id;
}

/** The job that dropped or truncated the table with this id, if one did. */
export function endOfTable({ jobs }: Catalogue, id: number): DoneJob | undefined {
  return jobs.find(({ before, after }) => before?.id === id && after?.id !== id);
}

/** It gives a table an id that no span pulls yet. */
export function makesTable({ before, after }: DdlJob): boolean {
  return after !== null && after.id !== before?.id;
}

/** It changes which tables there are by name, so all of them wait for it. */
export function barsAllTables(op: DdlOp): boolean {
  return op === 'createTable' || op === 'renameTable';
}

const VERBS: Readonly<Record<DdlOp, string>> = {
  addColumn: 'ADD COLUMN',
  dropColumn: 'DROP COLUMN',
  addIndex: 'ADD INDEX',
  createTable: 'CREATE TABLE',
  truncateTable: 'TRUNCATE TABLE',
  renameTable: 'RENAME TABLE',
  dropTable: 'DROP TABLE',
};

export function verbOf(op: DdlOp): string {
  return VERBS[op];
}

/** How sentences name a job: `ADD INDEX` and `bank.journal`. */
export function nameOfJob({ op, before, after }: DdlJob): readonly [verb: string, table: string] {
  return [VERBS[op], (before ?? after)?.name ?? ''];
}

/** A capture subscribes the job table under this name, beside the spans of a changefeed. No id of a changefeed has a slash. */
export function jobChangefeedOf(changefeed: string): string {
  return `${changefeed}/ddl`;
}

export function isJobChangefeed(name: string): boolean {
  return name.endsWith('/ddl');
}

/** The fields by which events name a job in a changefeed. */
export function carriedJob(changefeed: string, job: DoneJob): CarriedJob {
  const [verb, table] = nameOfJob(job);
  return { changefeed, version: job.version, verb, table, ts: job.ts };
}
