import { must } from '../base/assert.ts';
import { splitIntoSingleTableJobs } from '../model/catalogue.ts';
import type { DdlJob, DdlOp, CommittedDdlJob } from '../model/catalogue.ts';
import { ACCOUNTS_TABLE } from '../model/table-row.ts';
import type { Table } from '../model/table-row.ts';
import { columnsOf, tableInfoOf } from './row-change.ts';
import type { ColumnInfo, TableInfo } from './row-change.ts';
import { quoteIdentifier } from './sql.ts';

const TEXT_SQL_TYPE = 'VARCHAR(255)';

/** TiDB's codes for the kinds of DDL job (ActionType). */
export const TIDB_DDL_ACTION_CODES: Readonly<Record<DdlOp, number>> = {
  createTable: 3,
  dropTable: 4,
  addColumn: 5,
  dropColumn: 6,
  addIndex: 7,
  truncateTable: 11,
  renameTable: 14,
};

/** Returns the table's definition after a DDL job; for a dropped table, its last definition. */
export function tableAfterDdlJob({ before, after, ts }: CommittedDdlJob): TableInfo {
  return { ...tableInfoOf(must(after ?? before, 'table of a job')), tableVersion: ts };
}

/**
 * Returns a DDL job's SQL as every sink gets it: TiCDC's owner parses the user's text and writes it out again (tiflow:
 * cdc/owner/ddl_sink.go).
 */
export function ddlStatement(job: DdlJob): string {
  const { op, column = '', before, after } = job;
  const table = nameOf(must(before ?? after, 'table of a job'));
  switch (op) {
    case 'addColumn': {
      const addedColumn = columnsOf(must(after, 'altered table')).find(({ name }) => name === column);
      return `ALTER TABLE ${table} ADD COLUMN ${field(must(addedColumn, 'added column'), TEXT_SQL_TYPE)}`;
    }
    case 'dropColumn':
      return `ALTER TABLE ${table} DROP COLUMN ${quoteIdentifier(column)}`;
    case 'addIndex':
      return `ALTER TABLE ${table} ADD ${index(column)}`;
    case 'createTable':
      return `CREATE TABLE ${definition(must(after, 'created table'), TEXT_SQL_TYPE)}`;
    case 'truncateTable':
      return `TRUNCATE TABLE ${table}`;
    case 'renameTable':
      return `RENAME TABLE ${splitIntoSingleTableJobs(job).map(renaming).join(', ')}`;
    case 'dropTable':
      return `DROP TABLE ${table}`;
  }
}

/**
 * Returns the SQL that creates the schema in a target database. It must run before a changefeed begins, which replicates only later schema
 * changes (docs.pingcap.com: Replicate Data to MySQL). Text columns are `varchar(255)` as in messages and schema files, unless the bank
 * workload writes `longText`.
 */
export function createSchemaStatements(
  tables: readonly Table[] = [ACCOUNTS_TABLE],
  longText = false,
): readonly string[] {
  const schemas = new Set([ACCOUNTS_TABLE, ...tables].map(({ name }) => name.split('.')[0] ?? ''));
  return [
    ...[...schemas].map((schema) => `CREATE DATABASE IF NOT EXISTS ${quoteIdentifier(schema)}`),
    ...tables.flatMap((table) => [
      `CREATE TABLE IF NOT EXISTS ${definition(table, longText ? 'LONGTEXT' : TEXT_SQL_TYPE)}`,
      ...(table.indexes ?? []).map((column) => `ALTER TABLE ${nameOf(table)} ADD ${index(column)}`),
    ]),
  ];
}

function renaming({ before, after }: DdlJob): string {
  return [before, after].map((table) => nameOf(must(table, 'renamed table'))).join(' TO ');
}

function definition(table: Table, text: string): string {
  const columns = columnsOf(table);
  const key = columns.filter((column) => column.key).map((column) => quoteIdentifier(column.name));
  return `${nameOf(table)} (${columns.map((column) => field(column, text)).join(',')},PRIMARY KEY(${key.join(', ')}))`;
}

function field(column: ColumnInfo, text: string): string {
  const type = column.type === 'int' ? 'BIGINT' : text;
  const defaultClause = column.default === undefined ? '' : ` DEFAULT ${column.default}`;
  return `${quoteIdentifier(column.name)} ${type}${column.key ? ' NOT NULL' : defaultClause}`;
}

function index(column: string): string {
  return `INDEX ${quoteIdentifier(`by_${column}`)}(${quoteIdentifier(column)})`;
}

function nameOf({ name }: Table): string {
  return quoteIdentifier(...name.split('.'));
}
