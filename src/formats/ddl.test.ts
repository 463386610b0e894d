import { expect, test } from 'vitest';
import { initialTables, withCommittedJob } from '../model/catalogue.ts';
import type { CommittedDdlJob } from '../model/catalogue.ts';
import { must } from '../base/assert.ts';
import { initialSchema, planDdlJob } from '../model/schema.ts';
import type { DdlRequest } from '../model/schema.ts';
import { composeTs } from '../model/ts.ts';
import { formatRealTso } from '../model/wire-time.ts';
import { canalDdl } from './canal-json.ts';
import { ddlStatement, tableAfterDdlJob } from './ddl.ts';
import { encodeOpenDdl } from './open-protocol.ts';
import { schemaFile } from './storage-paths.ts';

const TS = composeTs(1_234, 56);
const FEE = { op: 'addColumn', table: 'journal', column: 'fee', default: 7 } as const;
const ADD_FEE = 'ALTER TABLE `bank`.`journal` ADD COLUMN `fee` BIGINT DEFAULT 7';

function jobOf(request: DdlRequest): CommittedDdlJob {
  const initial = initialTables([{ name: 'journal' }]);
  const job = planDdlJob(initialSchema(initial), request);
  if (!job.ok) throw new Error(job.error[0]);
  return must(withCommittedJob({ initial, jobs: [] }, job.value, TS).jobs[0], 'job');
}

test('a schema change in Canal-JSON has the fields of the example in the documentation, in their order', () => {
  const start = Date.UTC(2026, 0, 1);
  const plain =
    `{"id":0,"database":"bank","table":"journal","pkNames":null,"isDdl":true,"type":"ALTER","es":${start + 1_234},"ts":${start + 2_000},` +
    `"sql":"${ADD_FEE}","sqlType":null,"mysqlType":null,"data":null,"old":null`;
  expect(canalDdl(jobOf(FEE), 2_000, false)).toBe(`${plain}}`);
  expect(canalDdl(jobOf(FEE), 2_000, true)).toBe(`${plain},"_tidb":{"commitTs":${formatRealTso(TS)}}}`);
});

// The expected statements follow TestAddSpecialComment in tiflow: cdc/owner/ddl_sink_test.go.
test.each<[DdlRequest, string]>([
  [FEE, ADD_FEE],
  [
    { op: 'addIndex', table: 'journal', column: 'amount' },
    'ALTER TABLE `bank`.`journal` ADD INDEX `by_amount`(`amount`)',
  ],
  [
    { op: 'createTable', table: 'audit' },
    'CREATE TABLE `bank`.`audit` (`id` BIGINT NOT NULL,`amount` BIGINT,`note` VARCHAR(255),PRIMARY KEY(`id`))',
  ],
])('%j is written as TiCDC writes it', (request, statement) => {
  expect(ddlStatement(jobOf(request))).toBe(statement);
});

// The types are those of convertDdlEventType in tiflow, and the numbers those of "DDL Type Code" in the documentation of Open Protocol.
test.each<[DdlRequest, string, number, string]>([
  [{ op: 'createTable', table: 'audit' }, 'CREATE', 3, 'audit'],
  [{ op: 'dropTable', table: 'journal' }, 'ERASE', 4, 'journal'],
  [FEE, 'ALTER', 5, 'journal'],
  [{ op: 'dropColumn', table: 'journal', column: 'note' }, 'ALTER', 6, 'journal'],
  [{ op: 'addIndex', table: 'journal', column: 'note' }, 'CINDEX', 7, 'journal'],
  [{ op: 'truncateTable', table: 'journal' }, 'TRUNCATE', 11, 'journal'],
  [{ op: 'renameTable', table: 'journal', to: 'ledger' }, 'RENAME', 14, 'ledger'],
])('%j is %s in Canal-JSON and %i in Open Protocol', (request, type, code, table) => {
  const job = jobOf(request);
  const canal = JSON.parse(canalDdl(job, 0, false)) as { readonly sql: string };
  expect(canal).toMatchObject({ type, table });
  expect(encodeOpenDdl(job)).toEqual({
    key: `{"ts":${formatRealTso(TS)},"scm":"bank","tbl":"${table}","t":2}`,
    value: JSON.stringify({ q: canal.sql, t: code }),
  });
});

// The documentation's example says ColumnLength where TiCDC writes ColumnPrecision (tiflow: pkg/sink/cloudstorage/table_definition.go).
test('the schema file of a change has its statement, its commit ts as the version, and the columns after it', () => {
  const job = jobOf(FEE);
  const { path, body } = schemaFile(tableAfterDdlJob(job), 'bucket', job);
  expect(path).toMatch(new RegExp(`^bucket/bank/journal/meta/schema_${formatRealTso(TS)}_\\d{10}\\.json$`));
  const expected = {
    Table: 'journal',
    Schema: 'bank',
    Version: 1,
    TableVersion: 'D',
    Query: ADD_FEE,
    Type: 5,
    TableColumns: [
      {
        ColumnName: 'id',
        ColumnType: 'BIGINT',
        ColumnPrecision: '20',
        ColumnNullable: 'false',
        ColumnIsPk: 'true',
      },
      { ColumnName: 'amount', ColumnType: 'BIGINT', ColumnPrecision: '20' },
      { ColumnName: 'note', ColumnType: 'VARCHAR', ColumnPrecision: '255' },
      { ColumnName: 'fee', ColumnType: 'BIGINT', ColumnDefault: '7', ColumnPrecision: '20' },
    ],
    TableColumnsTotal: 4,
  };
  expect(body).toBe(JSON.stringify(expected, null, 4).replace('"D"', formatRealTso(TS)));
});
