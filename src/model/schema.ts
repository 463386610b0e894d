import { must } from '../base/assert.ts';
import { fail, ok } from '../base/result.ts';
import type { Result } from '../base/result.ts';
import { lastSchemaVersionOf, qualifiedTableName, tablesAfterDdlJob } from './catalogue.ts';
import type { DdlJob, DdlOp } from './catalogue.ts';
import { DDL_JOB_TABLE_ID, APPEND_LIST_TABLE_ID } from './record-key.ts';
import { ACCOUNTS_TABLE, INITIAL_COLUMNS } from './table-row.ts';
import type { Table } from './table-row.ts';
import type { RefusalStatement } from './words/refusals.ts';

/** The tables as they will be once all submitted DDL jobs are done. Frozen. */
export interface Schema {
  readonly version: number;
  readonly tables: readonly Table[];
  /** The highest table id so far. Ids are never reused. */
  readonly tableIdMax: number;
}

/** A schema change that a user requests. Table names omit the database. A RENAME takes lists: `a,b` to `old,a`. */
export interface DdlRequest {
  readonly op: DdlOp;
  readonly table: string;
  readonly column?: string;
  readonly default?: number;
  readonly to?: string;
}

/** The highest column id. TiDB's small row format has one byte for a column id. */
const COLUMN_ID_MAX = 250;

const PARAMETERS_BY_DDL_OP: Readonly<Record<DdlOp, readonly ('column' | 'default' | 'to')[]>> = {
  addColumn: ['column', 'default'],
  dropColumn: ['column'],
  addIndex: ['column'],
  createTable: [],
  truncateTable: [],
  renameTable: ['to'],
  dropTable: [],
};

export function initialSchema(tables: readonly Table[]): Schema {
  return { version: 0, tables, tableIdMax: Math.max(APPEND_LIST_TABLE_ID, ...tables.map(({ id }) => id)) };
}

export function schemaAfterDdlJob({ tables, tableIdMax }: Schema, job: DdlJob): Schema {
  return {
    version: lastSchemaVersionOf(job),
    tables: tablesAfterDdlJob(tables, job),
    tableIdMax: Math.max(tableIdMax, job.after?.id ?? 0),
  };
}

/** Returns the DDL job for a request, or why TiDB would refuse the statement. */
export function planDdlJob(schema: Schema, request: DdlRequest): Result<DdlJob, RefusalStatement> {
  const { op, table, to } = request;
  for (const parameter of ['column', 'default', 'to'] as const) {
    const takesParameter = PARAMETERS_BY_DDL_OP[op].includes(parameter);
    if (!takesParameter && request[parameter] !== undefined) return fail(['no.ddl-takes', op, parameter]);
    if (takesParameter && parameter !== 'default' && request[parameter] === undefined)
      return fail(['no.ddl-needs', op, parameter]);
  }
  const [tables, names] = [table.split(','), to?.split(',') ?? ['']];
  if (tables.length !== names.length) return fail(['no.ddl-tables', op]);
  const steps: DdlJob[] = [];
  for (const [i, each] of tables.entries()) {
    const step = planStep(steps.reduce(schemaAfterDdlJob, schema), {
      ...request,
      table: each,
      to: names[i] ?? '',
    });
    if (!step.ok) return step;
    steps.push(step.value);
  }
  const extraTableChanges = steps.slice(1).map(({ before, after }) => ({ before, after }));
  return ok({
    ...must(steps[0], 'first step'),
    ...(extraTableChanges.length === 0 ? {} : { more: extraTableChanges }),
  });
}

function planStep(schema: Schema, request: DdlRequest): Result<DdlJob, RefusalStatement> {
  const { op, column } = request;
  const name = qualifiedTableName(request.table);
  const tableBefore = schema.tables.find((table) => table.name === name) ?? null;
  if (op === 'createTable' && tableBefore !== null) return fail(['no.table-twice', name]);
  if (op !== 'createTable' && tableBefore === null)
    return fail(['no.table', name, schema.tables.map((table) => table.name).join(', ')]);
  const tableAfter = changed(tableBefore ?? { id: 0, name, columns: INITIAL_COLUMNS }, request, schema);
  if (!tableAfter.ok) return tableAfter;
  return ok({
    version: schema.version + 1,
    op,
    ...(column === undefined ? {} : { column }),
    before: tableBefore,
    after: tableAfter.value,
  });
}

function changed(table: Table, request: DdlRequest, schema: Schema): Result<Table | null, RefusalStatement> {
  const { op, to = '' } = request;
  if (op === 'addColumn' || op === 'dropColumn' || op === 'addIndex') return altered(table, request);
  if (table.id === ACCOUNTS_TABLE.id) return fail(['no.accounts-needed']);
  if (op === 'dropTable') return ok(null);
  if (op === 'renameTable') {
    const name = qualifiedTableName(to);
    return schema.tables.some((other) => other.name === name)
      ? fail(['no.table-twice', name])
      : ok({ ...table, name });
  }
  const id = schema.tableIdMax + 1;
  const { rows: _, ...empty } = table;
  return id < DDL_JOB_TABLE_ID ? ok({ ...empty, id }) : fail(['no.more-ids']);
}

function altered(table: Table, request: DdlRequest): Result<Table, RefusalStatement> {
  const { op, column: name = '' } = request;
  const { columns, indexes = [], columnIdMax = columns.at(-1)?.id ?? 0 } = table;
  const column = columns.find((each) => each.name === name);
  if (op === 'addColumn') {
    if (column !== undefined || name === 'id') return fail(['no.column-twice', table.name, name]);
    if (columnIdMax === COLUMN_ID_MAX) return fail(['no.more-ids']);
    const id = columnIdMax + 1;
    const defaultField = request.default === undefined ? {} : { default: request.default };
    return ok({
      ...table,
      columnIdMax: id,
      columns: [...columns, { id, name, type: 'int', ...defaultField }],
    });
  }
  if (column === undefined)
    return fail(['no.column', table.name, name, columns.map((each) => each.name).join(', ')]);
  if (op === 'addIndex')
    return indexes.includes(name)
      ? fail(['no.index-twice', table.name, name])
      : ok({ ...table, indexes: [...indexes, name] });
  if (table.id === ACCOUNTS_TABLE.id && ACCOUNTS_TABLE.columns.some(({ id }) => id === column.id))
    return fail(['no.accounts-needed']);
  if (columns.length === 1) return fail(['no.last-column', table.name]);
  return ok({
    ...table,
    columnIdMax,
    columns: columns.filter((each) => each !== column),
    indexes: indexes.filter((each) => each !== name),
  });
}
